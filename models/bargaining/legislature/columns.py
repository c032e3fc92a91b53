"""The columns of a legislature's results."""

from functools import partial

from ....core.columns import Column, Duration, Endings
from ...deals.frame import deal_outcomes
from ...records import PARTY_POSITION

__all__ = ["DEALS", "PARTIES", "RUNS", "STEPS"]

_declare_dollars = partial(Column, "float64", "dollars")

RUNS: dict[str, Column] = {
    "nodes": Column("int64", "members", "number of members"),
    "needed": Column("int64", "votes", "number of votes that pass a proposal"),
    "ended": Column.of_text(
        "ending of the run: agreed, deadline, broken off (at random) or open (the run reached the step limit)",
        endings=Endings(cut=("open",)),
    ),
    "proposals": Column("int64", "proposals", "number of proposals, one for each round"),
    "round": Column.of_rounds(
        "round of the proposal that passed; the first round is 0; missing if no proposal passed",
        title="Number of rounds before the deal",
        duration=Duration(),
        heading="Rounds before the deal",
    ),
    "proposer": Column.of_number("node of the member whose proposal passed; missing if no proposal passed"),
    "proposer_label": Column.of_text("name of this member; empty if no proposal passed"),
    "proposer_share": _declare_dollars(
        "share of the member whose proposal passed; missing if no proposal passed"
    ),
    "partner_share": _declare_dollars(
        "mean share of the members whose votes the proposer bought; missing if it bought no votes, or if no "
        "proposal passed"
    ),
    "coalition": Column(
        "float64",
        "members",
        "number of members with a positive share in the proposal that passed; missing if no proposal passed",
        is_count=True,
    ),
    "votes": Column(
        "float64",
        "votes",
        "votes for the proposal that passed, including the proposer's vote; missing if no proposal passed",
    ),
    "gini": Column.of_number("Gini coefficient of the shares; missing if no proposal passed"),
    "welfare": _declare_dollars(
        "sum of the shares, discounted to the first round; 0 if the dollar was not divided"
    ),
}
STEPS: dict[str, Column] = {
    "disagreement": Column(
        "float64",
        "votes",
        "number of votes that the latest proposal lacked to pass; the quota before the first proposal",
    ),
    "votes": Column("int64", "votes", "votes for the latest proposal; 0 before the first proposal"),
    "proposer_share": _declare_dollars(
        "share that the latest proposer proposed for itself; missing before the first proposal"
    ),
}
PARTIES: dict[str, Column] = {
    "party": PARTY_POSITION,
    "label": Column.of_text("name of the node"),
    "share": _declare_dollars("share of the member in the latest proposal; 0 before the first proposal"),
    "vote": Column.of_flag("whether the member voted for the latest proposal", is_outcome=True),
    "weight": Column("int64", "votes", "number of votes that the member has"),
    "expected_share": _declare_dollars(
        "share that the member expects before the first round, if all play the equilibrium"
    ),
}
DEALS: dict[str, Column] = {
    **deal_outcomes(Column.of_text("share of each member that gets something; empty if no proposal passed")),
    "proposer_label": Column.of_text("name of the proposer; empty if no proposal passed"),
    "proposer_share": RUNS["proposer_share"],
}
