"""Play a whole task on arrays: prepare the input of the compiled loops, and turn their output into a history."""

import numpy as np

from ....agents.mechanisms.merkle import Merkle
from ....agents.mechanisms.quorum import Quorum
from ..audit import Tally
from ..convergence import estimate_duration_of_movements
from ..history import Ending, History
from ..task import NEVER, Task
from .claims import Claims, are_witnesses_believed
from .layout import MAX_LIE, Servers, Spread, Truth, Values, build_truth, get_trim, order_by_first_hearing
lazy from .opinions import average_opinions
lazy from .signatures import spread_signatures
lazy from .tallies import tally_spread
lazy from .votes import spread_votes

__all__ = ["play_on_arrays"]


def play_on_arrays(task: Task, max_rounds: int) -> History | None:
    """Return the history that `Rounds` would have at its end, or after `max_rounds`.

    The task must fit the arrays. The result is None in the cases that only `Rounds` handles.
    """
    if not task.prices or max_rounds <= task.first_honest_round:
        return None
    if task.observations and not task.mechanism.converges:
        return None  # the loops for votes assume that all honest witnesses name the same price

    audit = task.audit_ledgers(np.full(task.guesses.shape, np.nan))
    claims = Claims(task, audit)
    if (np.abs(claims.prices) > MAX_LIE).any():
        return None

    network = task.network
    servers = Servers(
        starts=network.indptr.astype(np.uint32),
        speakers=network.indices.astype(np.uint32),
        claims=claims.of_links,
        audiences=network.out_degrees.astype(np.int64),
        is_witness=task.is_witness,
        last_rounds=np.where(claims.is_liar, 0, task.last_rounds),
        first_round=task.first_honest_round,
        max_rounds=max_rounds,
    )
    truth = build_truth(task, audit)
    play = _play_opinions if task.mechanism.converges else _play_records
    return play(task, servers, truth, claims)


def _play_opinions(task: Task, servers: Servers, truth: Truth, claims: Claims) -> History:
    opening = np.where(task.is_witness, task.tabulate_observations().T, task.guesses.T)
    opening = np.where(servers.last_rounds >= servers.first_round, opening, np.nan)
    opinions = np.ascontiguousarray(np.hstack([opening, claims.prices.T]))

    is_lie = servers.claims >= 0
    places = np.where(is_lie, task.network.n + servers.claims, task.network.indices)
    first_heard = np.where(is_lie, 2, servers.first_round + 1)
    first_heard[np.isnan(opinions[0]).take(places)] = NEVER
    hearing = order_by_first_hearing(task.network.rows, first_heard, task.network.n)
    starts = hearing.starts.astype(np.uint32)
    sources = places[hearing.sources].astype(np.uint32)
    duration = estimate_duration_of_movements(task)
    opinions, rows, is_at_rest = average_opinions(
        servers, truth, opinions, starts, sources, get_trim(task), task.tolerance, duration
    )

    # a witness speaks once, and any other server in every round of its life
    last_turns = np.minimum(servers.last_rounds, np.where(task.is_witness, servers.first_round, len(rows)))
    turns = np.maximum(last_turns - servers.first_round + 1, 0)
    messages = int(turns @ servers.audiences) * len(task.prices)
    tallies = list(map(Tally._make, rows))
    return _write_history(task, claims, opinions[:, : task.network.n], tallies, messages, is_at_rest)


def _play_records(task: Task, servers: Servers, truth: Truth, claims: Claims) -> History | None:
    spread = _spread_prices(task, servers, truth, claims)
    if spread is None:
        return None
    rows, is_at_rest = tally_spread(truth, spread, servers.first_round, servers.max_rounds)
    tallies = list(map(Tally._make, rows))
    history = _write_history(task, claims, spread.entries, tallies, int(spread.messages.sum()), is_at_rest)
    history.recorded_at = spread.recorded_at.take(truth.learners, axis=1).T

    if not history.is_tested:  # unless a false price has reached a learner
        is_heard = task.is_learner[task.network.rows]
        told = claims.prices[claims.of_links[is_heard & (claims.of_links >= 0)]]
        was_told = (np.abs(told - truth.prices) > truth.limits).any()
        was_passed_on = (spread.misled_at[servers.speakers[is_heard]] < history.clock).any()
        history.is_tested = bool(was_told or was_passed_on)
    return history


def _spread_prices(task: Task, servers: Servers, truth: Truth, claims: Claims) -> Spread | None:
    """Verify the evidence, and let the accepted prices spread. Return None if true evidence is rejected."""
    shape = len(task.prices), task.network.n
    spread = Spread(
        entries=np.full(shape, np.nan),
        recorded_at=np.full(shape, NEVER, dtype=np.int64),
        misled_at=np.full(task.network.n, NEVER, dtype=np.int64),
        messages=np.zeros(task.network.n + 4, dtype=np.int64),  # news reaches a further server in each round
    )
    if isinstance(task.mechanism, Quorum):
        spread_votes(servers, truth, claims.prices, min(task.mechanism.size, NEVER), spread)
        return spread

    announcers = np.flatnonzero(task.is_witness & ~claims.is_liar).tolist()
    if isinstance(task.mechanism, Merkle):
        spread_votes(servers, truth, claims.verify_proofs(), 0, spread)
        announcers = announcers[:1]  # all witnesses send the same proof
    else:
        for deal in range(len(task.prices)):
            doubtful, is_signed = claims.verify_votes(deal)
            signers = np.array([*doubtful, *task.witnesses.difference(doubtful)], dtype=np.int64)
            spread_signatures(servers, truth, deal, signers, claims.prices, is_signed, spread)
    return spread if are_witnesses_believed(task, announcers) else None


def _write_history(
    task: Task, claims: Claims, entries: Values, tallies: list[Tally], messages: int, is_at_rest: bool
) -> History:
    """Return the history of a run whose final `entries` have one row for each deal."""
    ledgers = entries.T.copy()
    keeps_observation = task.is_witness & ~claims.is_liar
    ledgers[keeps_observation] = task.tabulate_observations()[keeps_observation]
    return History(
        ledgers=ledgers,
        audit=task.audit_ledgers(ledgers),
        tallies=tallies,
        messages=messages,
        is_tested=tallies[-1].true + tallies[-1].false > 0,
        ending=Ending.AT_REST if is_at_rest else None,
    )
