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
    least = 100 * model.scenario.demand * model.continuation.after(max(len(history) - 1, 0))

    title = f"No proposal yet; it needs {plural(model.quota, 'vote')}"
    kinds = {}
    shares = np.zeros(n)
    notes = dict.fromkeys(range(n), " %")
    if history:
        latest = history[-1]
        proposes = np.arange(n) == latest.proposer
        title = f"Proposal {len(history)} {'passes' if model.passed else 'fails'} with "
        title += f"{plural(model.count(latest.votes), 'vote')}; it needs {model.quota}"
        shares = 100 * latest.shares
        least = np.where(proposes, np.nan, least)
        kinds = {
            "Proposer": (GREEN, proposes),
            "Votes yes": (BLUE, latest.votes & ~proposes),
            "Votes no": (GREY, ~latest.votes),
        }
        is_due = proposes | (shares >= least - 1e-6)
        notes = {}
        for node, vote in enumerate(latest.votes.tolist()):
            notes[node] = " %, yes" if vote else " %, no"
            if vote != is_due[node]:
                notes[node] += " by mistake"

    asked: Any = [("diamond", "Least share that it wants", ORANGE, least)]
    bars = rows(title, "Share (%)", model, shares, kinds, asked, role="member", notes=notes)
    if set(weights) != {1} and n <= NAMED:
        members = zip(bars.y.names, weights, strict=True)
        names = [f"{name} ({plural(weight, 'vote')})" for name, weight in members]
        bars = bars._replace(y=Axis("", names=names))
    if len(history) < 2:
        return [bars]

    votes = [(at + 1, model.count(history[at].votes)) for at in some(len(history), POINTS).tolist()]
    marks = [
        Mark("dashed", "Votes needed", GREY, [(0, model.quota), (max(len(history), 4), model.quota)]),
        Mark("dot", "Votes for a proposal", BLUE, votes, size=0.7),
    ]
    failures = len(history) - 1 if model.passed else len(history)
    story = f"{plural(failures, 'proposal')} failed"
    return [bars, course(story, "Votes", marks, len(history), 0, sum(weights), counts=True)]
