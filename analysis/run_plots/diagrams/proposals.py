"""Proposals: the share and the vote of each member of a legislature, and the votes for earlier proposals."""

from typing import Any

import numpy as np

from ...labels import plural
from ...styles.style import BLUE, GREEN, GREY, ORANGE
from . import diagram
from .plots import NAMED, Axis, Mark, Plot, rows, some
from .shares import POINTS, course
lazy from ....models.catalogue.legislature import Legislature

__all__ = ["proposals"]


@diagram("Proposals", model="legislature", place=0, main=True)
def proposals(model: Legislature) -> list[Plot]:
    """Bars show each member's share and vote in the latest proposal. Proposal 1 is round 0 in the data."""
    bars = _plot_shares(model)
    if len(model.proposals) < 2:
        return [bars]
    return [bars, _plot_votes(model)]


def _plot_shares(model: Legislature) -> Plot:
    """Return the panel with a bar for each member, which shows its share in the latest proposal."""
    n = model.network.n
    history = model.proposals
    # A member wants a multiple of its continuation value, which is what it expects if the proposal fails. Shares are
    # in per cent.
    latest_round = max(len(history) - 1, 0)
    wanted_shares = 100 * model.scenario.demand * model.continuation.after(latest_round)

    title = f"No proposal yet; it needs {plural(model.quota, 'vote')}"
    bar_groups = {}
    shares = np.zeros(n)
    notes = dict.fromkeys(range(n), " %")  # the text after the number at each bar
    if history:
        latest = history[-1]
        is_proposer = np.arange(n) == latest.proposer
        title = f"Proposal {len(history)} {'passes' if model.passed else 'fails'} with "
        title += f"{plural(model.count(latest.votes), 'vote')}; it needs {model.quota}"
        shares = 100 * latest.shares
        wanted_shares = np.where(is_proposer, np.nan, wanted_shares)  # the proposer gets no mark
        bar_groups = {
            "Proposer": (GREEN, is_proposer),
            "Votes yes": (BLUE, latest.votes & ~is_proposer),
            "Votes no": (GREY, ~latest.votes),
        }
        should_vote_yes = is_proposer | (shares >= wanted_shares - 1e-6)  # allows for rounding errors
        notes = {}
        for node, vote in enumerate(latest.votes.tolist()):
            notes[node] = " %, yes" if vote else " %, no"
            if vote != should_vote_yes[node]:
                notes[node] += " by mistake"

    benchmarks: Any = [("diamond", "Least share that it wants", ORANGE, wanted_shares)]
    bars = rows(title, "Share (%)", model, shares, bar_groups, benchmarks, role="member", notes=notes)

    # Unless each member has one vote, the name of each row states its member's votes. Many rows have no names.
    weights = model.continuation.weights.tolist()
    has_weighted_votes = set(weights) != {1}
    if has_weighted_votes and n <= NAMED:
        members = zip(bars.y.names, weights, strict=True)
        names = [f"{name} ({plural(weight, 'vote')})" for name, weight in members]
        bars = bars._replace(y=Axis("", names=names))
    return bars


def _plot_votes(model: Legislature) -> Plot:
    """Return the panel with the number of votes for each proposal so far."""
    history = model.proposals
    shown = some(len(history), POINTS).tolist()  # evenly spaced indices
    votes = [(index + 1, model.count(history[index].votes)) for index in shown]
    axis_end = max(len(history), 4)  # `course` shows at least 4 steps
    marks = [
        Mark("dashed", "Votes needed", GREY, [(0, model.quota), (axis_end, model.quota)]),
        Mark("dot", "Votes for a proposal", BLUE, votes, size=0.7),
    ]
    failures = len(history) - 1 if model.passed else len(history)
    title = f"{plural(failures, 'proposal')} failed"
    y_limits = (0, sum(model.continuation.weights.tolist()))  # up to the number of all votes
    return course(title, "Votes", marks, len(history), *y_limits, counts=True)
