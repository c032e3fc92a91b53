"""Legislature: members divide a dollar by majority vote.

In each round, one member is recognised as proposer and proposes a share for each member. Then all members vote. The
proposal passes if the votes for it, including the proposer's own, reach the quota. Otherwise, the dollar is discounted,
and the next round begins. By default, members play the equilibrium of Baron and Ferejohn's closed rule, in which the
proposer buys the cheapest votes that it needs. The price of a member's vote is its continuation value: the share that
it expects if the proposal fails. Parameters can make proposers more or less generous, make members more or less
demanding, or add errors to votes. A proposer can only give a share to its neighbours in the network. Members
can differ in their number of votes, in their probability to be recognised, and in their discount factor.

**Emergence.** The shares of the members and the winning coalition result from proposals and votes.
**Objectives.** Each member wants the largest possible share for itself.
**Prediction.** Members know which share they can expect if a proposal fails. They compute it from the equilibrium.
**Sensing.** All members know the rules and the proposal.
"""

from collections.abc import Collection
from math import nan
from typing import Any, ClassVar

import numpy as np
from numpy.typing import NDArray

from ...agents.negotiator import Legislator
from ...core.columns import Column
from ..agreement import AgreementModel
from ..bargaining.legislature.columns import DEALS, PARTIES, RUNS, STEPS
from ..bargaining.legislature.judge import PROPERTIES, Account, Proposal, judge
from ..bargaining.legislature.scenario import LegislatureScenario
from ..deals.deal import Deal, Ending
from ..deals.frame import build_deal_columns
from ..deals.inequality import gini
from ..declarations import Assumptions, Feature, ResultRules, Theory
from ..networks.network import Network
from ..parties.numbering import declare_shuffling
from ..records import Detail
from ..seeds import Purpose
from ..verdict import Judgement, Property

__all__ = ["Legislature"]

_ROUNDING = 1e-9  # a share still meets a demand if it is smaller by this fraction


def _describe_first_node(scenario: LegislatureScenario) -> str:
    """Return the special role of node 0, which reports mention; empty if the order of the nodes gives it none."""
    return "the first node proposes" if scenario.recognition in ("fixed", "rotating") else ""


class Legislature(AgreementModel[LegislatureScenario]):
    """Bargaining over the division of a dollar, decided by a quota of votes.

    Attributes
    ----------
    network : Network
    quota : int
        Number of votes that pass a proposal.
    continuation : Continuation or WeightedContinuation
        The continuation values of all members after each round, which are the prices of their votes.
    proposals : list of Proposal
        The proposals so far, one for each round.
    deal : Deal, or None
        The result; None while the negotiation is open. Its outcome is the tuple of shares, or None if no proposal
        passed.

    References
    ----------
    .. [1] D. P. Baron, J. A. Ferejohn, "Bargaining in legislatures", American Political Science Review 83 (1989)
           1181-1206, doi:10.2307/1961664.
    .. [2] S. N. Ali, B. D. Bernheim, X. Fan, "Predictability and power in legislative bargaining", Review of Economic
           Studies 86 (2019) 500-525, doi:10.1093/restud/rdy007.

    Examples
    --------
    >>> model = Legislature(network="complete(n=5)", discount=0.8, rng=1).run()
    >>> sorted(round(share, 2) for share in model.deal.outcome)
    [0.0, 0.0, 0.16, 0.16, 0.68]
    """

    Scenario = LegislatureScenario
    party_nouns = ("member", "members")
    headlines = ("proposer_share", "passed", "round")
    result_rules = ResultRules(plain_names={"proposer": "proposer_node"}, story_shares=("welfare",))
    reported_assumptions = Assumptions(
        choices=("quota", "recognition"),
        alternatives=(declare_shuffling(_describe_first_node),),
        numbered_role=_describe_first_node,
    )
    has: ClassVar[Collection[str]] = (Feature.NETWORK, Feature.DEALS)
    theory: ClassVar[Collection[str]] = (Theory.COALITIONS,)
    quantity = ("shares", "dollars")
    properties: ClassVar[tuple[Property, ...]] = PROPERTIES
    outcomes: ClassVar[dict[str, Column]] = RUNS
    step_outcomes: ClassVar[dict[str, Column]] = STEPS
    party_outcomes: ClassVar[dict[str, Column]] = PARTIES
    frame_outcomes: ClassVar[dict[str, dict[str, Column]]] = {"deals": DEALS}

    def setup(self) -> None:
        """Build the network and compute the continuation values."""
        scenario = self.scenario
        self.continuation = scenario.continuation(self.seed.stream(Purpose.NETWORK))
        self.network: Network = self.continuation.network
        self.quota = self.continuation.quota
        self._proposer_rng = self.seed.stream(Purpose.SCHEDULE)
        self._luck = self.seed.stream(Purpose.COIN)  # for partners, mistaken votes and break-offs
        self.proposals: list[Proposal] = []
        self.deal: Deal | None = None

    def advance(self) -> None:
        """Play one round: a proposal and a vote."""
        round_number = len(self.proposals)
        proposer = self.continuation.drawn_proposer(round_number, self._proposer_rng)
        proposal = self.propose(round_number, proposer)
        proposal = proposal._replace(votes=self.vote(proposal))
        self.proposals.append(proposal)
        if self.count(proposal.votes) >= self.quota:
            self._end_negotiation(Ending.AGREED, tuple(proposal.shares.tolist()))
        elif round_number + 1 == self.scenario.deadline:
            self._end_negotiation(Ending.DEADLINE)
        # `break_off` is the probability that the negotiation ends after a failed proposal
        elif self.scenario.break_off and self._luck.random() < self.scenario.break_off:
            self._end_negotiation(Ending.BROKEN_OFF)

    def propose(self, number: int, proposer: int) -> Proposal:
        """Return the proposal of a member, who buys the necessary votes and keeps the rest of the dollar.

        If waiting is better for the member, or if it has too few neighbours, it buys no votes and proposes to keep the
        whole dollar. The payments never exceed one dollar, even with a high generosity.
        """
        n = self.network.n
        # `number` is that of the round. The price of a vote is the share that the member expects if this round fails.
        prices = self.continuation.after(number)
        partners = self.continuation.drawn_partners(number, proposer, self._luck)

        shares = np.zeros(n)
        shares[partners] = self.scenario.generosity * prices[partners]
        shares /= max(shares.sum(), 1.0)  # scale the payments down if they exceed the dollar
        shares[proposer] = max(1 - shares.sum(), 0.0)
        no_votes_yet = np.zeros(n, dtype=bool)
        return Proposal(number, proposer, partners, shares, no_votes_yet)

    def vote(self, proposal: Proposal) -> NDArray[np.bool_]:
        """Return whether each member votes for a proposal, (n,).

        The proposer votes for its own proposal. Every other member votes for it if the share meets the member's demand.
        The votes of these other members can be reversed by mistake.
        """
        demands = self.scenario.demand * self.continuation.after(proposal.round)
        votes: NDArray[np.bool_] = proposal.shares >= demands * (1 - _ROUNDING)
        if self.scenario.tremble:  # the probability of a mistaken vote
            is_mistaken = self._luck.random(len(votes)) < self.scenario.tremble
            votes ^= is_mistaken
        votes[proposal.proposer] = True
        return votes

    def count(self, votes: NDArray[np.bool_]) -> int:
        """Return the number of votes for a proposal."""
        return int(self.continuation.weights[votes].sum())  # a member's weight is its number of votes

    def _end_negotiation(self, ending: Ending, division: tuple[float, ...] | None = None) -> None:
        members = tuple(range(self.network.n))
        self.deal = Deal(members, division, self.proposals[-1].round, ending)
        self.running = False

    @property
    def passed(self) -> Proposal | None:
        """The proposal that passed; None if no proposal has passed."""
        return self.proposals[-1] if self.deal and self.deal.ending is Ending.AGREED else None

    @property
    def deals(self) -> list[Deal]:
        """The result of the negotiation as a list; empty while the negotiation is open.

        A deadline or a break-off is also a result.
        """
        return [] if self.deal is None else [self.deal]

    @property
    def opinions(self) -> NDArray[np.float64]:
        """The share of each member in the latest proposal, (n,); 0 before the first proposal."""
        return self.proposals[-1].shares.copy() if self.proposals else np.zeros(self.network.n)

    def parties(self) -> None:
        """Create a `Legislator` for each node."""
        for node in range(self.network.n):
            Legislator(self, node)

    def judge(self) -> list[Judgement]:
        scenario = self.scenario
        # Equilibrium offers are accepted unless members demand more, proposers offer less, or votes are mistaken.
        in_equilibrium = scenario.demand <= 1 <= scenario.generosity and not scenario.tremble
        account = Account(
            proposals=self.proposals,
            ending=None if self.deal is None else self.deal.ending,
            quota=self.quota,
            continuation=self.continuation,
            in_equilibrium=in_equilibrium,
        )
        return judge(account)

    # Columns ------------------------------------------------------------------------------------

    def outcome(self) -> dict[str, Any]:
        common = {
            "nodes": self.network.n,
            "needed": self.quota,
            "ended": "open" if self.deal is None else self.deal.ending.value,
            "proposals": len(self.proposals),
        }
        passed = self.passed
        if passed is None:
            all_missing = dict.fromkeys(self.outcomes, nan)
            return {**all_missing, **common, "proposer_label": "", "welfare": 0.0}

        partner_shares = passed.shares[passed.partners]
        return {
            **common,
            "round": float(passed.round),
            "proposer": float(passed.proposer),
            "proposer_label": self.label(passed.proposer),
            "proposer_share": float(passed.shares[passed.proposer]),
            "partner_share": float(partner_shares.mean()) if len(partner_shares) else nan,
            "coalition": float(np.count_nonzero(passed.shares)),
            "votes": float(self.continuation.weights[passed.votes].sum()),
            "gini": gini(passed.shares),
            "welfare": self._compute_welfare(passed),
        }

    def _compute_welfare(self, passed: Proposal) -> float:
        """Return the sum of the discounted shares."""
        scenario = self.scenario
        if not scenario.discounts.by_name:  # all members have the same discount factor
            return float(scenario.discount**passed.round)
        # one factor for each member; `discount` applies to the members that `discounts` does not name
        discounts = scenario.discounts.of("discounts", self.network.node_labels, scenario.discount)
        return float(passed.shares @ np.power(discounts, passed.round))

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, disagreement, votes and the proposer's share."""
        weights = self.continuation.weights
        # Step 0 is the state before the first proposal, and step k follows round k - 1.
        votes = np.array([0, *(weights[proposal.votes].sum() for proposal in self.proposals)])
        proposer_shares = [proposal.shares[proposal.proposer] for proposal in self.proposals]
        return {
            "step": np.arange(self.clock + 1),
            "disagreement": np.maximum(self.quota - votes, 0).astype(float),  # the votes that were missing
            "votes": votes,
            "proposer_share": np.array([nan, *proposer_shares]),
        }

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, party, label, share, vote, weight and expected share.

        There are rows for the first and the last step, or for all steps if `record` contains "trajectories".
        """
        n, clock = self.network.n, self.clock
        steps = np.arange(clock + 1) if Detail.TRAJECTORIES in self.record else np.unique([0, clock])
        shares = np.array([np.zeros(n), *(proposal.shares for proposal in self.proposals)])
        votes = np.array([np.zeros(n, dtype=bool), *(proposal.votes for proposal in self.proposals)])
        return {
            "step": np.repeat(steps, n),
            "party": np.tile(np.arange(n), len(steps)),
            "label": np.tile(np.array(self.network.node_labels, dtype=object), len(steps)),
            "share": shares[steps].ravel(),
            "vote": votes[steps].ravel(),
            "weight": np.tile(self.continuation.weights, len(steps)),
            "expected_share": np.tile(self.continuation.expected, len(steps)),
        }

    def frame_columns(self, frame: str) -> dict[str, NDArray[Any]]:
        """Return the columns of the frame `deals`. It has one row if the negotiation has ended, also without a deal."""
        deals = self.deals
        outcome = self.outcome()
        divisions = [self._format_division(deal) for deal in deals]
        steps = [deal.round + 1 for deal in deals]  # rounds count from 0, and the first round is step 1
        return {
            **build_deal_columns(self, deals, steps, divisions),
            "proposer_label": np.full(len(deals), outcome["proposer_label"], dtype=object),
            "proposer_share": np.full(len(deals), outcome["proposer_share"]),
        }

    def _format_division(self, deal: Deal) -> str:
        """Return the members that get something, with their shares, as a text."""
        shares = enumerate(deal.outcome or ())
        return ", ".join(f"{self.label(node)}={share:.6g}" for node, share in shares if share)
