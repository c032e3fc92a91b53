"""Treaty: n countries vote on a deal that one of them drafts, and a quorum of votes makes it binding for all.

The countries have different preferences. An honest country never votes for a deal that is worth less to it than no
deal. Country 0, the proposer, drafts the deal. Votes are messages, and the protocol counts them. The network can fail,
and some countries can be traitors. Two things can go wrong. First, some countries can ratify one deal, and other
countries a different deal. This is worse than no deal. Second, the countries can fail to ratify a deal that all honest
countries want.

**Emergence.** Preferences, votes, the network and the traitors determine together whether a deal becomes binding.
**Objectives.** Each country wants a deal that is worth more to it than no deal.
**Sensing.** A country knows its own preferences and the messages that it received. The proposer also knows which deals
the others would accept.
"""

from collections.abc import Collection, Sequence
from math import ceil
from typing import Annotated, Any, ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ...agents.messages.faulty_machine import honest_state
from ...agents.messages.protocols import Problem, Protocol, protocols
from ...agents.server import Country
from ...core.columns import Column, Duration
from ..bargaining.domains import Domain, domains
from ..deals.base import DealingModel, summarise_gains, tabulate_gains
from ..deals.deal import Catch, Deal, Ending
from ..deals.frame import build_deal_columns, deal_outcomes
from ..declarations import AGREEMENT, Event, Feature, ResultRules, Theory, ToleranceCriterion
from ..limits import UTILITIES, Sizes
from ..messages.assumptions import MessageAssumptions
from ..messages.base import CONNECTIVITY, ENDINGS, MessageModel
from ..messages.scenario import MessageScenario, declare_relay_field
from ..messages.simulation import Decision
from ..networks.built import build
from ..parties.fitted import FittedScenario
from ..parties.ids_from_zero import declare_node_ids_field
from ..parties.numbering import declare_shuffling
from ..records import rows_to_step_columns
from ..treaties.judge import PROPERTIES, Account, judge
from ..treaties.setup import Drafting, TreatySetup
from ..verdict import Judgement, Property, Status

__all__ = ["Treaty"]

_PROPOSER = 0  # the node of the country that drafts the deal
_FIRST_DRAFT = 0  # the number of the draft that an honest proposer sends

# the columns that a treaty shares with the other models of deals
_SHARED_COLUMNS = (
    "nodes",
    "edges",
    "traitor_nodes",
    "honest_gain",
    "honest_due",
    "traitor_gain",
    "traitor_due",
)


class TreatyScenario(MessageScenario, FittedScenario):
    """Parameters of `Treaty`."""

    problems: ClassVar[frozenset[Problem]] = frozenset({Problem.BROADCAST})
    has_sender: ClassVar[bool] = True  # the proposer is the sender of the broadcast
    # Only some protocols promise an optional property, so a run does not fail if it is inconclusive.
    tolerance_criterion: ClassVar[ToleranceCriterion] = ToleranceCriterion(optional=("consent",))
    liars: ClassVar[int] = 0  # the number of faulty clients; a treaty has no clients

    protocol: Annotated[Protocol, *protocols.choice] = protocols.option(
        "ratification", "protocol by which countries vote; its parameters define how many votes a deal needs"
    )
    domain: Annotated[Domain, *domains.choice] = domains.option(
        "random(parties=4, reservation=0.4)",
        "issues of the deal and preferences of the countries; the domain needs one party for each node, and its "
        "discount is ignored",
    )
    draft: Drafting = Field(
        "passable",
        description="deal that country 0 drafts: its best deal among those that a quorum would accept (passable), its "
        "best deal of all (selfish), or the deal with the greatest sum of utilities (utilitarian)",
    )
    relay: bool | None = declare_relay_field()
    node_ids: bool | None = declare_node_ids_field()

    # These settings and the three private methods below are for `FittedScenario`. If the user omits the domain, it gets
    # one party for each node of the network. The nodes are sorted like the parties of the domain.
    fitted: ClassVar[str] = "domain"
    sorts_nodes: ClassVar[bool] = True
    setup_class: ClassVar[type[TreatySetup]] = TreatySetup

    @classmethod
    def accepts(cls, parameter: str, entry: str) -> bool:
        """Return whether a parameter accepts a catalogue entry. The protocol must be a broadcast that counts votes."""
        fits = super().accepts(parameter, entry)
        if not fits or parameter != "protocol":
            return fits
        # `needed` returns the votes for a deal, here among 4 parties with 0 traitors. Any numbers would do, because
        # the result is always None for a protocol without votes.
        protocol = protocols[entry]()
        return protocol.needed(4, 0) is not None

    def limited_sizes(self) -> Sizes:
        return {**super().limited_sizes(), UTILITIES: self.domain.number_of_utilities}

    def _fit_default(self, nodes: int) -> Domain:
        """Return the default domain with one party for each node."""
        domain: Domain = self.domain.but(parties=nodes)
        return domain

    def _list_seated_names(self) -> Sequence[str]:
        return self.domain.party_names

    def _find_fixed_labels(self) -> Sequence[str]:
        """Return the names of the nodes. Those of the domain have priority, because the nodes follow its order."""
        return self.domain.party_names or super()._find_fixed_labels()

    def _needed_nodes(self) -> int:
        """Return the number of parties in the domain, which has one profile of preferences for each."""
        return len(build(self.domain, np.random.default_rng(0)).profiles)


class _TreatyRules(ResultRules):
    def mark_faulty_senders(self, runs: Any) -> Any:
        """Mark the runs in which a traitor drafts the deal."""
        return runs["proposer"].eq("traitor")


class Treaty(MessageModel[TreatyScenario]):
    """Ratification of a deal: n parties vote, and a quorum of votes makes the deal binding.

    Messages refer to deals by draft number. Draft 0 is the proposer's choice. Draft 1 is its second choice, which an
    equivocating proposer sends to some of the parties.

    Attributes
    ----------
    party_setup : TreatySetup
        The network, the traitors, the parties' preferences and the drafts.
    network : Network
    simulation : Simulation
        The event queue, with the machine and the state of each party.
    traitors : (k,) array
        The traitors' node ids, ascending. An adaptive conduct can corrupt more parties during the run.
    over : bool
        True if the run ended because no pending event concerns an honest party.

    Examples
    --------
    >>> model = Treaty(traitors=1, conduct="equivocating", placement="first", rng=1).run()
    >>> model.party_setup.needed, model.outcome()["deals"], model.verdict.agreement
    (3, 0, <Status.HELD: 'held'>)
    """

    Scenario = TreatyScenario
    headlines = ("one_deal", "agreement", "honest_gain")
    result_rules = _TreatyRules(
        events=(Event.counted_by("deals", "a deal"), AGREEMENT),
        plain_names={"deal": "deal_number"},
        kept_deals="deals",
    )
    reported_assumptions = MessageAssumptions(
        choices=("protocol", "draft"),
        # Shuffle the nodes only if the countries have no names. The user has chosen the nodes of named countries.
        alternatives=(declare_shuffling(lambda scenario: not scenario.domain.party_names),),
        numbered_role=lambda _: "the first node proposes",
    )
    has: ClassVar[Collection[str]] = (Feature.NETWORK, Feature.MESSAGES, Feature.DEALS)
    theory: ClassVar[Collection[str]] = (Theory.PROTOCOLS, Theory.RATIFICATION)
    quantity = ("ratified drafts", "1")
    properties: ClassVar[tuple[Property, ...]] = PROPERTIES
    outcomes: ClassVar[dict[str, Column]] = {
        **{name: DealingModel.shared_outcomes[name] for name in _SHARED_COLUMNS},
        "connectivity": CONNECTIVITY,
        "proposer": Column.of_text("honest, or traitor if the country that drafts the deal is a traitor"),
        "needed": Column("int64", "votes", "votes that a deal needs", worse="neither"),
        "approvals": Column.of_parties(
            "parties for which the proposer's draft is worth at least as much as no deal", worse="neither"
        ),
        "honest_approvals": Column.of_parties(
            "honest parties for which the proposer's draft is worth at least as much as no deal",
            worse="neither",
        ),
        "covered": Column.of_flag(
            "whether the run is within the proven bounds for safety",
            worse="neither",
            definition="share of runs that are within the proven bounds for safety",
        ),
        "uncovered": Column.of_text("reason why the run is outside the proven bounds; empty if it is within"),
        "ended": Column.of_text(
            "ending of the run: ratified (by all honest parties), partly (by some honest parties), rejected, "
            "conflict (several deals), step-limit, event-limit, or schedule-limit (the run was repeated from a "
            "schedule, and the schedule ended)",
            endings=ENDINGS,
        ),
        "deal": Column(
            "Int64",
            "1",
            "number of the ratified deal among the outcomes of the domain; missing if no deal or more than one deal "
            "was ratified, or if traitors invented the deal",
            worse="neither",
        ),
        "deals": Column.of_deals("different deals that honest parties ratified", worse="neither"),
        "ratified": Column.of_parties("honest parties that ratified a deal", worse="lower"),
        "votes": Column.of_parties("honest parties that voted for a deal", worse="neither"),
        "proposer_gain": Column.of_value("gain of the proposer, by its true preferences", worse="neither"),
        "first_ratification": Column.of_rounds(
            "time of the first ratification by an honest party; missing if no honest party ratified a deal",
            worse="neither",
            duration=Duration(),
        ),
        "last_ratification": Column.of_rounds(
            "time of the last ratification by an honest party; missing if no honest party ratified a deal",
            worse="neither",
            duration=Duration(ends_with_agreement=True),
        ),
        "caught": DealingModel.shared_outcomes["caught"],
        "messages": Column.of_messages("messages that parties sent to other parties", worse="neither"),
        "own_messages": Column.of_messages("messages that parties sent to themselves", worse="neither"),
        "bytes": Column(
            "int64", "bytes", "total size of the messages that parties sent to other parties", worse="neither"
        ),
        "events": Column(
            "int64", "events", "events of the run: starts, arrivals of messages and timers", worse="neither"
        ),
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        "disagreement": Column(
            "float64",
            "deals",
            "number of different deals ratified so far, minus one; 0 before the first ratification",
        ),
        "ratified": Column.of_parties("honest parties that have ratified a deal"),
        "messages": Column.of_messages("messages that parties sent to other parties so far"),
    }
    party_outcomes: ClassVar[dict[str, Column]] = {
        **DealingModel.shared_party_outcomes,
        "approves": Column.of_flag(
            "whether the proposer's draft is worth at least as much to the party as no deal", is_outcome=True
        ),
        "deal": Column.of_number(
            "number of the outcome that the party ratified; missing if it ratified no draft"
        ),
        "time": Column.of_rounds("time of the ratification; missing if the party ratified no deal"),
        "messages": Column.of_messages("messages that the party sent to other parties"),
    }
    frame_outcomes: ClassVar[dict[str, dict[str, Column]]] = {
        "deals": deal_outcomes(
            Column.of_number("number of the ratified draft; missing if traitors invented the deal")
        ),
    }

    party_setup: TreatySetup

    def setup(self) -> None:
        """Place the parties, none of which has voted yet."""
        super().setup()
        # the step in which an honest party first voted for a draft, by its node and the draft
        self._vote_steps: dict[tuple[int, Any], int] = {}

    # A party ratifies a deal when it decides in the protocol. The value of this decision is the number of a draft, or
    # any other value if traitors invented the deal. `collect_decisions().first` has the first decision of each honest
    # party that has decided, by node.

    def noted(self) -> None:
        """Record the disagreement, the number of honest parties that ratified a deal, and the number of messages."""
        ratifications = self.collect_decisions().first
        different_deals = len({decision.value for decision in ratifications.values()})
        disagreement = float(max(different_deals - 1, 0))
        self._steps.append((disagreement, len(ratifications), sum(self.simulation.sent)))
        for node in self.honest:
            for draft in self.drafts_of(node):
                self._vote_steps.setdefault((node, draft), self.clock)

    def is_done(self) -> bool:
        """Return whether all honest parties have ratified and all pending events concern traitors only."""
        _, ratified, _ = self._steps[-1]
        return ratified == len(self.honest) and self.simulation.has_events_only_at(self._traitors)

    def harm(self) -> tuple[int, ...]:
        """Return the number of violated properties, whether the run stalled, and the honest parties without a deal."""
        has_stalled = self.verdict.termination is not Status.HELD
        without_deal = len(self.honest) - len(self.collect_decisions().first)
        return len(self.verdict.violated), has_stalled, without_deal

    def host(self, node: int) -> type[Country]:
        """Return `Country`, the class of honest parties."""
        return Country

    def holding(self, node: int) -> str:
        """Return the deal that a party has ratified, as a short text. If it is not a draft, traitors invented it."""
        decisions = self.simulation.decisions[node]
        if not decisions:
            return "no draft ratified"
        deal = self._read_deal_number(decisions[0])
        return "invented deal" if np.isnan(deal) else f"deal {deal:g}"

    # Results --------------------------------------------------------------------------------------

    @property
    def opinions(self) -> NDArray[np.float64]:
        """The number of the outcome that each party has ratified, (n,); NaN if it has ratified no draft."""
        by_party = self.simulation.decisions
        drafts = [self._read_deal_number(decisions[0]) if decisions else np.nan for decisions in by_party]
        return np.array(drafts, dtype=np.float64)

    @property
    def deals(self) -> list[Deal]:
        """The ratified deals, each with its honest ratifiers, in order of time. Two or more deals are a conflict."""
        ratifications = self.collect_decisions().first
        ratifiers_by_draft: dict[Any, list[int]] = {}
        for node, decision in ratifications.items():
            ratifiers_by_draft.setdefault(decision.value, []).append(node)

        deals = []
        for nodes in ratifiers_by_draft.values():
            earliest = ratifications[nodes[0]]  # the ratifications are in order of time
            step = ceil(earliest.time)  # a step is one round, and events can happen within a round
            deals.append(Deal(tuple(sorted(nodes)), self._read_deal_number(earliest), step, Ending.AGREED))
        return deals

    def _read_deal_number(self, decision: Decision) -> float:
        """Return the number of the ratified deal; NaN if it is not a draft, because traitors invented it."""
        # `party_setup.drafts` has the index of each draft among all possible deals of the domain
        deal_by_draft: dict[Any, float] = dict(enumerate(self.party_setup.drafts))
        return deal_by_draft.get(decision.value, np.nan)

    def gains(self) -> NDArray[np.float64]:
        """Return each party's gain from the deal compared with no deal, (n,); 0 without a deal or with several."""
        ratified_drafts = {decision.value for decision in self.collect_decisions().first.values()}
        # `surplus` has a row for each draft, with each party's gain from it
        gains_by_draft: dict[Any, NDArray[np.float64]] = dict(enumerate(self.party_setup.surplus))
        zeros = np.zeros(self.network.n)
        if len(ratified_drafts) != 1:
            return zeros
        return gains_by_draft.get(ratified_drafts.pop(), zeros)  # an invented deal gains nothing

    def dues(self) -> NDArray[np.float64]:
        """Return each party's gain if all parties are honest, (n,)."""
        gains: NDArray[np.float64] = self.party_setup.surplus[_FIRST_DRAFT]
        would_pass = self.party_setup.approving(_FIRST_DRAFT) >= self.party_setup.needed
        return gains if would_pass else np.zeros_like(gains)

    @property
    def caught(self) -> dict[int, Catch]:
        """The traitors that voted for two deals and were therefore caught by honest parties.

        The dictionary maps the traitor's node to the way in which it was caught.
        """
        honest = self.honest
        accused = {node for _, accuser, node, _ in self.simulation.accusations if accuser in honest}
        return dict.fromkeys(sorted(accused), Catch.COMPARISON)

    # Judgement ------------------------------------------------------------------------------------

    def judge(self) -> list[Judgement]:
        votes = {node: self.drafts_of(node) for node in self.honest}
        return judge(Account(self.collect_decisions(), self.party_setup, votes, self.clock, self._vote_steps))

    def drafts_of(self, node: int) -> tuple[Any, ...]:
        """Return the drafts that an honest party has voted for."""
        state = honest_state(self.simulation.states[node])
        return () if state is None else state.votes

    # Records --------------------------------------------------------------------------------------

    def outcome(self) -> dict[str, Any]:
        simulation, setup = self.simulation, self.party_setup
        honest, deals = self.honest, self.deals
        times = [decision.time for decision in self.collect_decisions().first.values()]
        has_one_drafted_deal = len(deals) == 1 and not np.isnan(deals[0].outcome)  # an invented deal has NaN
        return {
            **summarise_gains(
                self.network,
                gains=self.gains(),
                dues=self.dues(),
                honest=np.asarray(self.honest, dtype=np.intp),
                traitors=self.traitors,
                traitor_names=self.format_party_names(self.traitors.tolist()),
            ),
            "connectivity": self.connectivity,
            "proposer": "traitor" if _PROPOSER in self._traitors else "honest",
            "needed": setup.needed,
            "approvals": setup.approving(_FIRST_DRAFT),
            "honest_approvals": setup.approving(_FIRST_DRAFT, honest),
            "covered": not self.uncovered,
            "uncovered": self.uncovered,
            "ended": self._describe_ending(),
            "deal": deals[0].outcome if has_one_drafted_deal else None,
            "deals": len(deals),
            "ratified": len(times),
            "votes": sum(bool(self.drafts_of(node)) for node in honest),
            "proposer_gain": float(self.gains()[_PROPOSER]),
            "first_ratification": min(times, default=np.nan),
            "last_ratification": max(times, default=np.nan),
            "caught": len(self.caught),
            "messages": sum(simulation.sent),
            "own_messages": simulation.own,
            "bytes": simulation.bytes,
            "events": simulation.events,
        }

    def _describe_ending(self) -> str:
        deals = self.deals
        if len(deals) > 1:
            return "conflict"
        if not self.over:
            return self._reached_limit  # a text such as "step-limit"
        if not deals:
            return "rejected"
        return "ratified" if len(deals[0].parties) == len(self.honest) else "partly"

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, disagreement, number of parties that have ratified and messages sent."""
        return rows_to_step_columns(self._steps, Treaty.step_outcomes)

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return each party's gain, approval, ratified deal and number of messages, at the current step."""
        times = [decisions[0].time if decisions else np.nan for decisions in self.simulation.decisions]
        return {
            **tabulate_gains(
                self.network,
                step=self.clock,
                gains=self.gains(),
                dues=self.dues(),
                traitors=self.traitors,
                caught=self.caught,
            ),
            "approves": self.party_setup.surplus[_FIRST_DRAFT] >= 0,
            "deal": self.opinions,
            "time": np.array(times, dtype=np.float64),
            "messages": np.array(self.simulation.sent, dtype=np.int64),
        }

    def frame_columns(self, frame: str) -> dict[str, NDArray[Any]]:
        """Return the columns of the frame `deals`: each ratified deal, with the honest parties that ratified it."""
        deals = self.deals
        return build_deal_columns(self, deals, [deal.round for deal in deals])
