"""Predictions for bargaining: the division of a pie, the price of sealed offers, and the share of a first proposer."""

from math import inf, nan
from typing import Literal, NamedTuple

import numpy as np
from pandas import isna

from ...agents.bargaining.tactics import Tactic
from ...agents.bargaining.tactics.chatterjee_samuelson import ChatterjeeSamuelson
from ...agents.bargaining.tactics.equilibrium import Equilibrium
from ...models.bargaining.domains import Domain, one_each
from ...models.bargaining.domains.pie import Pie
from ...models.bargaining.domains.trade import Trade
from ...models.bargaining.impatience import derive_steps
from ...models.bargaining.legislature.continuation import Recognition
from ...models.bargaining.legislature.per_member import PerMember
from ...models.bargaining.legislature.scenario import LegislatureScenario
from ...models.bargaining.legislature.weighted import WeightedContinuation
from ...models.bargaining.procedures import Procedure
from ...models.bargaining.procedures.alternating_offers import AlternatingOffers
from ...models.bargaining.procedures.sealed_offers import SealedOffers
from ...models.bargaining.tactics import OwnTactics
from ...models.declarations import Theory
from ...models.networks.topologies import Topology
from ...models.networks.topologies.complete import Complete
from ..theory.bargaining import rubinstein, stahl
from ..theory.legislative_bargaining import one_proposer, proposers_by_lot, proposers_in_turn
from . import prediction

__all__ = ["Division", "auction_weight", "division", "first_share", "is_equilibrium", "proposer_share"]

# `@prediction` lets a function be applied to a table of runs, whose settings become its arguments. `otherwise` is the
# result for runs to which the theory does not apply. The setting `tactic` belongs to the party that speaks first, and
# `rivals` is the tactic of the other party.

_NO_OWN_TACTICS = OwnTactics()
_EQUAL_MEMBERS = PerMember()
# For each way to choose the proposer, the function that returns the equilibrium shares of equal members.
_SHARES_BY_RECOGNITION = {
    "random": proposers_by_lot,
    "proportional": proposers_by_lot,
    "rotating": proposers_in_turn,
    "fixed": one_proposer,
}


class Division(NamedTuple):
    """The equilibrium division of a pie.

    Parameters
    ----------
    discounts
        Discount factors per round of the first and the second proposer, including the risk that the negotiation breaks
        off.
    share
        Share of the first proposer.
    error
        Greatest difference between a simulated share and `share`. It arises because simulated shares are multiples of
        a step. In each round, the proposer therefore leaves the other party up to one step too much. Discounted to the
        first round, these errors add up to at most step / (1 - d1 d2), where d1 and d2 are the discount factors.
    """

    discounts: tuple[float, float]
    share: float
    error: float


def first_share(first: float, second: float, deadline: int | None) -> float:
    """Return the first proposer's share of a pie, given the discount factors of both parties.

    >>> first_share(0.5, 0.5, 1), round(first_share(0.5, 0.5, None), 4)
    (1.0, 0.6667)
    """
    return rubinstein(first, second) if deadline is None else stahl(deadline, first, second)


@prediction(Theory.BARGAINING, otherwise=False)
def is_equilibrium(
    tactic: Tactic, rivals: Tactic, procedure: Procedure, tactics: OwnTactics = _NO_OWN_TACTICS
) -> bool:
    """Return True if both parties play the equilibrium of alternating offers."""
    both_play_equilibrium = isinstance(tactic, Equilibrium) and isinstance(rivals, Equilibrium)
    # `tactics.by_name` has the parties with a tactic of their own, in place of `tactic` or `rivals`
    return both_play_equilibrium and not tactics.by_name and isinstance(procedure, AlternatingOffers)


@prediction(Theory.BARGAINING, otherwise=None)
def division(domain: Domain, deadline: int | None, break_off: float = 0.0) -> Division | None:
    """Return the equilibrium division of a pie with alternating offers.

    The probability that the negotiation breaks off after a round reduces both discount factors.

    Returns
    -------
    Division or None
        None unless the domain is a pie with linear utilities and without reservation values. Also None if both discount
        factors are 1 and there is no deadline.

    Examples
    --------
    >>> round(division(Pie(steps=1000, discount=[0.9, 0.8]), None).share, 5)
    0.71429
    >>> round(division(Pie(discount=0.9), 3).share, 9)
    0.91
    """
    if not isinstance(domain, Pie) or domain.powers != (1, 1):  # other powers make utilities nonlinear
        return None
    # `one_each` returns the value of a parameter for each of the two parties.
    if any(one_each("reservation", domain.reservation, 2)):
        return None
    discounts = one_each("discount", domain.discount, 2)
    first_discount, second_discount = (discount * (1 - break_off) for discount in discounts)
    is_waiting_free = first_discount == second_discount == 1
    if is_waiting_free and deadline is None:
        return None

    if not is_waiting_free:
        domain = domain.with_default_steps(derive_steps(domain, first_discount * second_discount))

    # A simulated share is a multiple of 1 / domain.steps, so each round can add an error of this size. The number of
    # such errors is limited by the deadline, and by the discounted sum that `Division` explains.
    discounted_rounds = inf if is_waiting_free else 1 / (1 - first_discount * second_discount)
    rounds = inf if deadline is None else deadline
    error = min(discounted_rounds, rounds) / domain.steps
    share = first_share(first_discount, second_discount, deadline)
    return Division((first_discount, second_discount), share, error)


@prediction(Theory.BARGAINING, otherwise=nan)
def auction_weight(
    procedure: Procedure,
    domain: Domain,
    tactic: Tactic,
    rivals: Tactic,
    tactics: OwnTactics = _NO_OWN_TACTICS,
) -> float:
    """Return the weight k of the bid in the price k bid + (1 - k) ask of a trade with sealed offers.

    The result is NaN unless both parties play the linear equilibrium of Chatterjee and Samuelson. This equilibrium is
    for values and costs that are uniform on [0, 1].

    >>> play = ChatterjeeSamuelson(k=0.25)
    >>> auction_weight(SealedOffers(k=0.25), Trade(low=0, high=1), play, play)
    0.25
    >>> auction_weight(SealedOffers(k=0.25), Pie(), play, play)
    nan
    """
    if not isinstance(procedure, SealedOffers) or not isinstance(domain, Trade):
        return nan
    # `ends` are the lowest and the highest price. A value or cost of None is drawn at random between them.
    is_uniform = tuple(domain.ends) == (0, 1) and domain.value is None and domain.cost is None
    both_play_equilibrium = all(_plays_linear_equilibrium(player, procedure.k) for player in (tactic, rivals))
    return procedure.k if is_uniform and both_play_equilibrium and not tactics.by_name else nan


def _plays_linear_equilibrium(tactic: Tactic, k: float) -> bool:
    """Return whether a tactic is the equilibrium for the weight k. Without its own k, it takes the procedure's."""
    return isinstance(tactic, ChatterjeeSamuelson) and (not tactic.has_k or tactic.k == k)


@prediction(Theory.COALITIONS, otherwise=nan)
def proposer_share(
    recognition: Recognition | Literal["proportional"],
    discount: float,
    nodes: int,
    needed: int,
    break_off: float = 0.0,
    deadline: int | None = None,
    network: Topology | None = None,
    generosity: float = 1.0,
    demand: float = 1.0,
    tremble: float = 0.0,
    weights: PerMember = _EQUAL_MEMBERS,
    probabilities: PerMember = _EQUAL_MEMBERS,
    discounts: PerMember = _EQUAL_MEMBERS,
    proposer: float = nan,
) -> float:
    """Return the first proposer's share of the pie in a legislature on a complete network.

    If the members differ, the share depends on the node of the `proposer`. If it is NaN, the result is the mean over
    the proposers, weighted with their probabilities.

    Returns
    -------
    float
        NaN if there is a deadline, if the network is not complete, or if the members do not play the equilibrium.

    Examples
    --------
    >>> proposer_share("random", 1, 3, 2)
    0.6666666666666667
    """
    # There are `nodes` members, and a proposal passes with `needed` votes. `recognition` chooses the proposers.
    # Other values of the following three settings make the members deviate from the equilibrium.
    plays_equilibrium = generosity == 1 and demand == 1 and tremble == 0
    is_complete = network is None or isinstance(network, Complete)
    if not plays_equilibrium or not is_complete or deadline is not None or needed <= 0:
        return nan

    if weights.by_name or probabilities.by_name or discounts.by_name:  # some members have values of their own
        scenario = LegislatureScenario.model_construct(  # this skips pydantic's validation
            network=Complete(n=int(nodes)),
            weights=weights,
            quota=int(needed),
            recognition=recognition,
            probabilities=probabilities,
            discount=discount,
            discounts=discounts,
            break_off=break_off,
        )
        # The continuation says what members can expect if a proposal fails. If it is not weighted, the formulas for
        # equal members apply.
        continuation = scenario.continuation(np.random.default_rng(0))
        if isinstance(continuation, WeightedContinuation):
            share_by_proposer = continuation.equilibrium.kept
            if isna(proposer):
                return float(share_by_proposer @ np.array(continuation.game.probabilities))
            return float(share_by_proposer[int(proposer)])

    compute_shares = _SHARES_BY_RECOGNITION[recognition]
    shares = compute_shares(int(nodes), int(needed), discount * (1 - break_off))
    return float(shares[0])  # the first proposer comes first
