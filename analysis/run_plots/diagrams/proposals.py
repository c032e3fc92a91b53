"""Proposals: the share and the vote of each member of a legislature, and the votes for earlier proposals."""

from typing import TYPE_CHECKING, Any

import numpy as np

from ...labels import plural
from ...styles.style import BLUE, GREEN, GREY, ORANGE
from . import diagram
from .plots import NAMED, Axis, Mark, Plot, rows, some
from .shares import POINTS, course

if TYPE_CHECKING:
    from ....models.catalogue.legislature import Legislature

__all__ = ["proposals"]


@diagram("Proposals", model="legislature", place=0, main=True)
def proposals(model: "Legislature") -> list[Plot]:
    """Bars show the share that each member would get from the latest proposal, and how it votes."""
    n = model.network.n
    history = model.proposals
    weights = model.continuation.weights.tolist()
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
        wanted_shares = np.where(is_proposer, np.nan, wanted_shares)
        bar_groups = {
            "Proposer": (GREEN, is_proposer),
            "Votes yes": (BLUE, latest.votes & ~is_proposer),
            "Votes no": (GREY, ~latest.votes),
        }
        should_vote_yes = is_proposer | (shares >= wanted_shares - 1e-6)
        notes = {}
        for node, vote in enumerate(latest.votes.tolist()):
            notes[node] = " %, yes" if vote else " %, no"
            if vote != should_vote_yes[node]:
                notes[node] += " by mistake"

    benchmarks: Any = [("diamond", "Least share that it wants", ORANGE, wanted_shares)]
    bars = rows(title, "Share (%)", model, shares, bar_groups, benchmarks, role="member", notes=notes)
    if set(weights) != {1} and n <= NAMED:
        members = zip(bars.y.names, weights, strict=True)
        names = [f"{name} ({plural(weight, 'vote')})" for name, weight in members]
        bars = bars._replace(y=Axis("", names=names))
    if len(history) < 2:
        return [bars]

    shown = some(len(history), POINTS).tolist()  # evenly spaced indices
    votes = [(index + 1, model.count(history[index].votes)) for index in shown]
    marks = [
        Mark("dashed", "Votes needed", GREY, [(0, model.quota), (max(len(history), 4), model.quota)]),
        Mark("dot", "Votes for a proposal", BLUE, votes, size=0.7),
    ]
    failures = len(history) - 1 if model.passed else len(history)
    story = f"{plural(failures, 'proposal')} failed"
    # The second panel runs over the proposals, and its vertical axis reaches from 0 to the number of all votes.
    return [bars, course(story, "Votes", marks, len(history), 0, sum(weights), counts=True)]
