"""The columns of the frames of the model `Negotiation`: their meanings and their values."""

from collections.abc import Sequence
from functools import partial
from itertools import chain
from math import isnan, nan
from statistics import fmean
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...agents.bargaining.outcomes import Issue
from ...agents.bargaining.tactics import Tactic
from ...core.columns import Column, Duration, Endings
from ..deals.base import DealingModel
from ..deals.deal import Ending
from ..deals.frame import build_deal_columns, deal_outcomes
from .deal_quality import GAINED, measure_session, solve_bargain
from .equal_sessions import identify_history, identify_offers, measure_each_session
from .history import HISTORY, RecordedSession
from .offers import OFFERS, describe_outcome
from .session import Table
from .stability import PARTY_RANGE, REALISED, STABILITY, find_stable_range, realised_efficiency, stability
lazy from ..catalogue.negotiation import Negotiation

__all__ = [
    "FRAME_OUTCOMES",
    "OUTCOMES",
    "PARTY_OUTCOMES",
    "STEP_OUTCOMES",
    "build_negotiated_deal_columns",
    "compute_issue_means",
    "demands",
    "has_numbers",
    "party_columns",
    "run_columns",
    "step_columns",
]

_NASH_GAIN = "the gain in the Nash solutions if no party lies, whatever the procedure, tactics and discount"

_declare_sessions = partial(Column, "int64", "sessions")

OUTCOMES: dict[str, Column] = {
    **DealingModel.shared_outcomes,
    "honest_due": Column.of_value(
        f"benchmark of `honest_gain`: {_NASH_GAIN}; missing if a capacity binds",
        title="Nash benchmark per honest party",
        worse="neither",
        definition="the gain in the Nash solutions if no party lies, whatever the procedure, tactics and discount",
    ),
    "traitor_due": Column.of_value(
        f"benchmark of `traitor_gain`: {_NASH_GAIN}; missing without traitors, or if a capacity binds",
        title="Nash benchmark per traitor",
        worse="neither",
        definition="the gain in the Nash solutions if no party lies, whatever the procedure, tactics and discount",
    ),
    "tables": _declare_sessions(
        "number of bargaining sessions, without those that were outbid",
        title="Number of sessions",
        worse="neither",
    ),
    "outbid": _declare_sessions(
        "sessions that ended because a party had signed with others as many deals as it can; means over sessions "
        "leave them out",
        title="Number of outbid sessions",
        worse="neither",
    ),
    "total_gain": Column.of_value(
        "sum of the gains of all parties, computed from their true values", title="Total gain", worse="lower"
    ),
    "first_role_gain": Column.of_value(
        "mean gain of the nodes whose role comes first in the domain, such as the buyers; missing without roles",
        title="Mean gain in the first role",
        worse="neither",
    ),
    "other_roles_gain": Column.of_value(
        "mean gain of the nodes with all other roles, such as the sellers, including those without a deal; missing "
        "without roles",
        title="Mean gain in the other roles",
        worse="neither",
    ),
    "first_party_gain": Column.of_value(
        "gain of the first party of a session, such as the buyer; mean over sessions",
        title="Gain of the first party",
        worse="neither",
    ),
    "other_parties_gain": Column.of_value(
        "gain of all parties except the first, such as the seller; mean over parties and sessions",
        title="Mean gain of the other parties",
        worse="neither",
    ),
    "outcome_count": Column(
        "int64",
        "outcomes",
        "number of possible outcomes",
        title="Number of possible outcomes",
        worse="neither",
    ),
    "deals": _declare_sessions(
        "sessions that ended with a deal that no party broke",
        title="Number of deals kept",
        worse="lower",
        heading="Deals kept",
    ),
    "ended": Column.of_text(
        "endings of the sessions: agreed, breached (a party broke the deal), deadline, left (a party left), broken "
        "off (at random), stuck (the procedure ended without a deal), invalid (a party gave no valid answer), "
        "refused (a language model refused), filtered (a filter stopped its answer), "
        "outbid (a party signed with others) or open (the run reached the step limit)",
        endings=Endings(cut=("open",)),
    ),
    "deal": Column.of_text(
        "agreed value of each issue; each numeric issue also has a column `issue_NAME`, with its mean over the "
        "unbroken deals of all sessions; empty without a deal, or if `tables` is more than 1"
    ),
    "round": Column.of_rounds(
        "mean round in which deals were made; the first round is 0; missing without deals, and a lower bound if "
        "some sessions had no deal (see `deals` and `tables`)",
        title="Number of rounds before the deal",
        worse="neither",
        duration=Duration(waits="tables", ended_waits="deals"),
        heading="Rounds before the deal",
    ),
    "offers": Column("int64", "offers", "number of offers", title="Number of offers", worse="neither"),
    "opposition": Column.of_number(
        "mean opposition of the sessions; opposition is the smallest distance between an outcome and the ideal "
        "point, at which every party has its greatest utility, after each party's utilities are divided by this "
        "maximum; missing if the greatest utility of some party is not positive",
        title="Opposition of preferences",
        worse="neither",
    ),
    "zone": Column.of_number(
        "share of the sessions with a zone of agreement; such a zone exists if at least one outcome gives every "
        "party at least the utility that it has without a deal",
        title="Share of sessions with possible agreement",
        worse="neither",
    ),
    **GAINED,
    "realised_efficiency": REALISED,
    **STABILITY,
}

STEP_OUTCOMES: dict[str, Column] = {
    "disagreement": Column.of_utility(
        "utility that a party asks for minus the utility that it is offered; 0 if the offer is higher; mean over "
        "sessions and parties",
        title="Gap between demanded and offered utility",
        is_magnitude=True,
    ),
    "open": _declare_sessions("sessions that are still open", title="Number of open sessions"),
}

PARTY_OUTCOMES: dict[str, Column] = {
    **{name: DealingModel.shared_party_outcomes[name] for name in ("party", "label", "traitor", "caught")},
    "table": Column.of_integer("index of the session, from 0; a party can be in several sessions"),
    "side": Column.of_text(
        "party of the domain that the node plays in this session, such as buyer; empty if this party has no name"
    ),
    "tactic": Column.of_text("tactic of the party"),
    **HISTORY,
    **PARTY_RANGE,
}

FRAME_OUTCOMES: dict[str, dict[str, Column]] = {
    "deals": deal_outcomes(
        Column.of_text(
            "value of each issue, which also has its own column `issue_NAME`; empty without an agreement"
        )
    ),
    "offers": OFFERS,
}


def run_columns(
    model: Negotiation, tables: Sequence[Table], roles: Sequence[int], capacities: Sequence[float]
) -> dict[str, Any]:
    """Return the values of the `OUTCOMES` that only negotiations have. `roles` has the role of each node, if any."""
    counted = [table for table in tables if table.ending is not Ending.OUTBID]
    gains = model.gains()
    first_role = min(roles, default=0)
    first_role_gains = [gains[node] for node, role in enumerate(roles) if role == first_role]
    other_roles_gains = [gains[node] for node, role in enumerate(roles) if role != first_role]

    standings = [solve_bargain(table.bargain) for table in counted]
    endings = {"open" if table.deal is None else table.deal.ending.value for table in tables}
    agreed = [deal.round for deal in model.deals if deal.ending is Ending.AGREED]
    qualities = measure_each_session(measure_session, counted)
    splits = measure_each_session(lambda table: table.gains().tolist(), counted)
    names = qualities[0] if qualities else measure_session(tables[0])  # capacities of 0 can end all sessions
    stable = stability(model)

    return {
        "tables": len(counted),
        "outbid": len(tables) - len(counted),
        "total_gain": float(gains.sum()),
        "first_role_gain": _average_known(first_role_gains),
        "other_roles_gain": _average_known(other_roles_gains),
        "first_party_gain": _average_known([split[0] for split in splits]),
        "other_parties_gain": _average_known([fmean(split[1:]) for split in splits]),
        "outcome_count": tables[0].space.size,
        "deals": len(agreed),
        "ended": " ".join(sorted(endings)),
        "deal": describe_outcome(counted[0], counted[0].agreed) if len(counted) == 1 else "",
        "round": _average_known(agreed),
        "offers": sum(map(len, tables)),
        "opposition": _average_known([session.opposition for session in standings]),
        "zone": _average_known([session.zone for session in standings]),
        **{name: _average_known([quality[name] for quality in qualities]) for name in names},
        "realised_efficiency": realised_efficiency(tables, stable["best_gain"] if capacities else None),
        **stable,
    }


def step_columns(tables: Sequence[Table], steps: int) -> dict[str, NDArray[Any]]:
    """Return `step` and the values of `STEP_OUTCOMES` for a number of steps, which includes step 0."""
    gaps = measure_each_session(partial(_measure_gaps, steps=steps), tables, identify_offers)
    apart = np.array(gaps)  # (sessions, steps)
    closed = [table.deal.round + 1 if table.deal else steps for table in tables]
    is_open = np.arange(steps) < np.array(closed)[:, None]
    is_counted = is_open | np.array([[table.ending is not Ending.OUTBID] for table in tables])
    return {
        "step": np.arange(steps),
        "disagreement": (apart * is_counted).sum(axis=0) / np.maximum(is_counted.sum(axis=0), 1),
        "open": is_open.sum(axis=0),
    }


def party_columns(
    model: Negotiation,
    tables: Sequence[Table],
    tactics: Sequence[Sequence[Tactic]],
    steps: NDArray[np.intp],
) -> dict[str, NDArray[Any]]:
    """Return `step` and the values of `PARTY_OUTCOMES` at some steps. `tactics` has the honest tactic of each seat."""
    constants = _build_seat_columns(model, tables, tactics)
    by_session = measure_each_session(partial(_trace_seats, steps=steps), tables, identify_history)
    histories = list(chain(*by_session))

    columns: dict[str, NDArray[Any]] = {"step": np.tile(steps, len(histories))}
    columns |= {name: values.repeat(len(steps)) for name, values in constants.items()}
    columns |= {name: np.concatenate([history[name] for history in histories]) for name in histories[0]}
    columns |= {name: ends[columns["party"]] for name, ends in find_stable_range(model).items()}
    order = np.argsort(columns["step"], kind="stable")
    return {name: values[order] for name, values in columns.items()}


def _build_seat_columns(
    model: Negotiation, tables: Sequence[Table], tactics: Sequence[Sequence[Tactic]]
) -> dict[str, NDArray[Any]]:
    """Return the columns that are the same in all steps, with a row for each seat of each session."""
    nodes = [node for table in tables for node in table.nodes]
    labels = model.network.node_labels
    distinct_tactics = {id(tactic): tactic for tactic in chain(*tactics)}
    texts = {key: str(tactic) for key, tactic in distinct_tactics.items()}
    return {
        "party": np.array(nodes),
        "label": np.array([str(labels[node]) for node in nodes], dtype=object),
        "traitor": np.isin(nodes, model.traitors),
        "caught": np.array([str(model.caught.get(node, "")) for node in nodes], dtype=object),
        "table": np.array([number for number, table in enumerate(tables) for _ in table.nodes]),
        "side": np.array(
            [profile.name for table in tables for profile in table.bargain.profiles], dtype=object
        ),
        "tactic": np.array([texts[id(tactic)] for tactic in chain(*tactics)], dtype=object),
    }


def _trace_seats(table: RecordedSession, steps: NDArray[np.intp]) -> list[dict[str, NDArray[Any]]]:
    """Return the `history` of each party of a session."""
    return [table.history(seat, steps) for seat in table.seats]


def build_negotiated_deal_columns(model: DealingModel, tables: Sequence[Table]) -> dict[str, NDArray[Any]]:
    """Return the columns of the frame `deals`. The column `issue_NAME` of each issue is missing without a deal."""
    deals = model.deals
    by_nodes = {table.nodes: table for table in tables}
    closed = [(by_nodes[deal.parties], deal.outcome) for deal in deals]
    texts = [describe_outcome(table, outcome) for table, outcome in closed]
    found = build_deal_columns(model, deals, [deal.round + 1 for deal in deals], texts)
    return found | _build_issue_columns(tables, closed)


def compute_issue_means(tables: Sequence[Table]) -> dict[str, float]:
    """Return the columns `issue_NAME` of a run: the mean of each numeric issue over the deals that no party broke."""
    issues = _build_issue_columns(tables, [(table, table.agreed) for table in tables])
    return {
        name: _average_known(values.tolist()) for name, values in issues.items() if values.dtype != object
    }


def _build_issue_columns(
    tables: Sequence[Table], closed: Sequence[tuple[Table, int | None]]
) -> dict[str, NDArray[Any]]:
    """Return a column for each issue of any session, with its values in the `closed` sessions and their outcomes."""
    keys = [(id(table.space), outcome) for table, outcome in closed]
    terms = {key: _decode_outcome(*deal) for key, deal in dict(zip(keys, closed, strict=True)).items()}
    agreed = [terms[key] for key in keys]
    spaces = {id(table.space): table.space for table in tables}
    issues = [issue for space in spaces.values() for issue in space.issues]
    worded = {issue.name for issue in issues if not has_numbers(issue)}

    found: dict[str, NDArray[Any]] = {}
    for name in sorted({issue.name for issue in issues}):
        values = [outcome.get(name) for outcome in agreed]
        if name in worded:
            texts = [None if value is None else str(value) for value in values]
            found[f"issue_{name}"] = np.array(texts, dtype=object)
        else:
            found[f"issue_{name}"] = np.array(values, dtype=np.float64)
    return found


def _decode_outcome(table: Table, outcome: int | None) -> dict[str, Any]:
    """Return the value of each issue in an outcome; empty without an outcome."""
    return {} if outcome is None else table.space.outcome(outcome)


def has_numbers(issue: Issue) -> bool:
    """Return whether all values of an issue are numbers. Truth values are none."""
    return not any(isinstance(value, str | bool) for value in getattr(issue, "values", ()))


def demands(tables: Sequence[Table], n: int, *, after_failure: bool) -> NDArray[np.float64]:
    """Return each party's mean `Table.demand`, (n,). Outbid sessions count only if the party has no others."""
    asked: list[list[float]] = [[] for _ in range(n)]
    counted = {node for table in tables if table.ending is not Ending.OUTBID for node in table.nodes}
    for table in tables:
        for seat, node in enumerate(table.nodes):
            if table.ending is not Ending.OUTBID or node not in counted:
                asked[node].append(table.demand(seat, after_failure=after_failure))
    return np.array([np.mean(utilities) if utilities else nan for utilities in asked])


def _measure_gaps(table: RecordedSession, steps: int) -> NDArray[np.float64]:
    """Return `apart` of a session, extended to the end of the run by repeating the last value, (steps,)."""
    gaps = table.apart()
    return np.concatenate((gaps, np.full(steps - len(gaps), gaps[-1])))


def _average_known(values: Sequence[float]) -> float:
    """Return the mean of all values that are not NaN; NaN if there are none."""
    known = [value for value in values if not isnan(value)]
    return fmean(known) if known else nan
