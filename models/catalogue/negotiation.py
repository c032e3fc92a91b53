"""Negotiation: parties with private preferences bargain over one or several issues.

A domain defines the issues and the preferences, a procedure defines who can make offers and when, and tactics choose
the offers. On a complete network with one node for each party of the domain, all parties bargain in one session. On any
other network, each link has its own session, in which the two neighbours bargain about a separate deal. One step of the
model is one round of every open session. A run ends when all sessions are closed, or at the step limit. If the nodes
have roles, each node plays one party of the domain, and only neighbours with different roles have a session.

With a `capacity`, a party can sign only some deals. Its best offers in other sessions are then its outside option, and
its other sessions end when it is full. Such deals need not be stable, unlike those of `deferred-acceptance`.

The reservation value of a party is its utility without a deal. A traitor can claim a false reservation value, ask for a
different utility than an honest party would, or break a deal that it has signed.

**Emergence.** The deal, and the utility that it gives to each party, result from the offers of all parties.
**Objectives.** Each party wants a deal with a high utility. Its tactic defines how far it concedes.
**Sensing.** A party knows its own preferences and the offers in its sessions. With complete information, it also knows
the preferences of the others.

**Names.** Bargaining, haggling.
"""

from collections.abc import Collection, Sequence
from itertools import chain
from math import inf, nan
from operator import attrgetter
from typing import Any, Self

import numpy as np
from numpy.typing import NDArray

from ...agents.bargaining.tactics import Tactic
from ...agents.bargaining.view import Act
from ...agents.conducts._several import map_nodes_to_conducts
from ...agents.negotiator import Bargainer
from ...agents.party.deal_stage import DealStage
from ...agents.party.parts import Agents
from ...core.cautions import Caution, issue_caution
from ...core.errors import InputError, quote_value
from ..bargaining import columns
from ..bargaining.alternatives import Alternatives, has_binding_capacity
from ..bargaining.asking import let_agent_play_seat
from ..bargaining.assumptions import NegotiationAssumptions, describe_earlier_node
from ..bargaining.claim_cautions import generate_claim_cautions
from ..bargaining.deadlock_cautions import list_deadlock_cautions
from ..bargaining.deal_quality import compute_nash_gains
from ..bargaining.equal_sessions import measure_each_session
from ..bargaining.headlines import choose_headlines, choose_lead
from ..bargaining.history import RecordedSession
from ..bargaining.judge import PROPERTIES, Account, judge
from ..bargaining.mild_bluffs import list_mild_bluff_cautions
from ..bargaining.offers import build_offer_columns, describe_outcome
from ..bargaining.result_rules import RESULT_RULES
from ..bargaining.robustness import ALTERNATIVES
from ..bargaining.rounds import Rounds
from ..bargaining.scenario import NegotiationScenario
from ..bargaining.seating import Seating
from ..bargaining.session import OpenMove, Waiting
from ..bargaining.setup import Luck, open_sessions
from ..bargaining.stability import list_price_war_warnings
from ..deals.base import DealingModel
from ..deals.deal import Deal
from ..deals.party_gains import Parties, describe_parties
from ..declarations import Theory
from ..records import Detail
from ..seeds import Purpose
from ..verdict import DealCounts, Judgement
lazy from ..mesa_model.values import add_reporter_columns

__all__ = ["Negotiation"]


class Negotiation(DealingModel[NegotiationScenario]):
    """Bargaining over several issues.

    Attributes
    ----------
    network : Network
    seating : Seating
        The roles of the nodes, and their sessions.
    tables : tuple of Table
        The bargaining sessions with all their offers: one session for all parties, or one session for each link.
    deals : list of Deal
        The results of the closed sessions, in the order in which they closed.

    References
    ----------
    .. [1] P. Faratin, C. Sierra, N. R. Jennings, "Negotiation decision functions for autonomous agents", Robotics and
           Autonomous Systems 24 (1998) 159-182, doi:10.1016/S0921-8890(98)00029-3.

    Examples
    --------
    >>> model = Negotiation(domain="pie(steps=10)", tactic="time-dependent(beta=1)", rivals="time-dependent(beta=1)")
    >>> model.run().deals
    [Deal(parties=(0, 1), outcome=5, round=50, ending=<Ending.AGREED: 'agreed'>)]
    """

    Scenario = NegotiationScenario  # the parameters
    headlines = ("realised_efficiency", "deal_share", "honest_gain", "traitor_gain")
    result_rules = RESULT_RULES
    reported_assumptions = NegotiationAssumptions(
        choices=("procedure", "tactic", "rivals", "domain", "deadline", "break_off"),
        alternatives=ALTERNATIVES,
        numbered_role=describe_earlier_node,
        neutral_values={"break_off": 0},
    )
    theory = (Theory.BARGAINING,)
    quantity = ("utilities that the parties ask for", "1")
    step_noun = "round"
    properties = PROPERTIES
    outcomes = columns.OUTCOMES
    step_outcomes = columns.STEP_OUTCOMES
    party_outcomes = columns.PARTY_OUTCOMES
    frame_outcomes = columns.FRAME_OUTCOMES
    _compares_gains = True

    def setup(self) -> None:
        """Build the network and the bargains, and open all sessions."""
        scenario = self.scenario
        seating = self.seating = Seating(scenario, self.seed)
        seating.check_parties_with_tactics_exist()
        self.place(seating.network, seating.node_roles)
        self.deals = []
        self.bargains = seating.bargains

        seats = seating.seats
        capacities = scenario.list_deal_capacities(self.network)
        is_binding = scenario.capacity is not None and has_binding_capacity(seats, capacities)
        self._binding_capacities = capacities if is_binding else []
        order = self.seed.stream(Purpose.SCHEDULE) if is_binding else None
        if order is not None and seating.roles is None:  # no node is favoured by its number
            heads = order.random(len(seats)) < 0.5
            seats = [nodes[::-1] if head else nodes for nodes, head in zip(seats, heads, strict=True)]

        self._tactics = seating.tactics(seats)
        liars = self.conducts = map_nodes_to_conducts(self.conduct, self.liars)
        luck = Luck(self.seed)
        self.tables = open_sessions(
            scenario, seats, self.bargains, self._tactics, liars, luck.draw, self.seed
        )
        if scenario.agent_classes:
            self._create_acting_agents()

        alternatives = None
        if is_binding or scenario.inventions:
            lies = {node: conduct.singles for node, conduct in liars.items()}
            alternatives = Alternatives(self.tables, capacities, scenario.rival_offers, lies)
        self._rounds = Rounds(self, self.tables, alternatives, order, luck)
        self._awaited: Collection[int] = ()

    def _create_acting_agents(self) -> None:
        """Create the acting agents. A node has one agent for all its sessions."""
        seats = [(table, seat, node) for table in self.tables for seat, node in enumerate(table.nodes)]
        honest: dict[int, Tactic] = {}
        for (_, _, node), tactic in zip(seats, chain(*self._tactics), strict=True):
            first = honest.setdefault(node, tactic)
            if first != tactic and (isinstance(first, Agents) or isinstance(tactic, Agents)):
                raise InputError(
                    f"party {self.label(node)} would be {first} in one session and {tactic} in another",
                    "give the class as both tactic and rivals, or use roles, or tactics={NAME: CLASS}",
                )

        self.stage = DealStage(self, honest, "answer_offer")
        for table, seat, node in seats:
            let_agent_play_seat(table, seat, self.stage.followers.get(node))

    def advance(self) -> None:
        """Play a round of every open session, or the rest of a round that has waited for a move."""
        # `bargaining/rounds.py` describes a step, and where a new rule belongs.
        are_all_closed = self._rounds.complete_round()
        if are_all_closed:
            self.running = False
            if self.stage is not None:
                self.stage.check_names()
            if self.issues_warnings:
                for caution in list_price_war_warnings(self):
                    issue_caution(caution)

    def cautions_of_run(self) -> tuple[str, ...]:
        return (*super().cautions_of_run(), *list_price_war_warnings(self), *generate_claim_cautions(self))

    def run(self) -> Self:
        """Run the model to its end and return it.

        The result is that of single steps. But a session whose offers depend only on time is computed directly, so that
        only the other sessions play each round.
        """
        deadline = self.scenario.deadline or inf
        with self._numbers:
            is_new = self.clock == 0 and all(table.state is None for table in self.tables)
            can_skip_rounds = is_new and deadline <= self.scenario.max_steps and self.can_skip_steps
            if can_skip_rounds and self._rounds.settle_sessions():
                self._end_run_at_step(1 + max(deal.round for deal in self.deals))
            return super().run()

    # Moves from outside -------------------------------------------------------------------------

    def wait_for(self, parties: Collection[int]) -> OpenMove | None:
        """Run until one of these nodes must move, and return what it sees. Return None when the run is over.

        `move` supplies the move. `step` and `run` let the party's tactic make it instead.

        Raises
        ------
        InputError
            If a party is not in the network, or the procedure is not alternating offers.

        Examples
        --------
        >>> model = Negotiation(domain="pie(steps=10)", rivals="time-dependent(beta=1)")
        >>> turn = model.wait_for([0])
        >>> while turn:
        ...     turn = model.move(7)
        >>> model.gains().round(2), model.clock
        (array([0.7, 0.3]), 71)
        """
        self.scenario.check_outside_moves_allowed()
        if not isinstance(parties, Collection) or any(node not in range(self.network.n) for node in parties):
            raise InputError(
                f"parties={quote_value(parties)} must list nodes from 0 to {self.network.n - 1}",
                "use a list such as [0]",
            )

        self.__dict__["_awaited"] = frozenset(parties)
        table = self._rounds.waiting
        if table is not None and table.open_move and table.open_move.party in parties:
            return table.open_move
        return self._run_until_outside_move()

    def move(self, act: Act) -> OpenMove | None:
        """Make the move for which the run waits, and then continue like `wait_for`.

        The act is `Answer.ACCEPT`, `Answer.LEAVE` or the number of an outcome. It has the same effect as if the party's
        tactic had returned it from `respond`.

        Raises
        ------
        InputError
            If the run does not wait, or the act is not possible. The run then stays as it is.
        """
        table = self._rounds.waiting
        if table is None or table.open_move is None:
            raise InputError(
                "the run waits for no move", "call wait_for, and move only while it returns a move"
            )
        table.supplied = table.checked(act, table.open_move.offer)
        return self._run_until_outside_move()

    def _run_until_outside_move(self) -> OpenMove | None:
        """Play each round ahead of its step, because Mesa cannot interrupt a step. The step then completes it."""
        attributes = self.__dict__
        with self._numbers:
            while self.running:
                attributes["clock"] += 1  # the parties see the time of the step to which the round belongs
                self._rounds.outside.update(self._awaited)
                try:
                    self._rounds.play_round()
                except Waiting:
                    table = self._rounds.waiting
                    return None if table is None else table.open_move
                finally:
                    attributes["clock"] -= 1
                    self._rounds.outside.clear()
                self.step()
        return None

    # Results ------------------------------------------------------------------------------------

    def deal_text(self, deal: Deal) -> str:
        """Return a deal as text, with the names of its parties, the value of each issue, and its round from 1."""
        terms = describe_outcome(self.tables[0], deal.outcome) or None
        return super().deal_text(deal._replace(outcome=terms, round=deal.round + 1))

    def gains(self) -> NDArray[np.float64]:
        """Return the gain of each party, (n,): its discounted utility minus that of no deal at that time."""
        return self._sum_by_party(measure_each_session(RecordedSession.gains, self.tables))

    def _describe_parties(self) -> Parties:
        groups = () if self.seating.roles is None else self.node_roles
        return describe_parties(self.network, self.node_roles, groups)

    def dues(self) -> NDArray[np.float64]:
        """Return the gain of each party in the Nash bargaining solutions of its sessions, (n,).

        The gains are NaN if a capacity binds, because these solutions know no alternatives.
        """
        if self._binding_capacities:
            return np.full(self.network.n, nan)

        return self._sum_by_party(
            measure_each_session(compute_nash_gains, self.tables, attrgetter("bargain"))
        )

    def _sum_by_party(self, by_table: Sequence[NDArray[np.float64]]) -> NDArray[np.float64]:
        """Return the sum of each party's values over all its sessions, (n,)."""
        sums = np.zeros(self.network.n)
        nodes = [node for table in self.tables for node in table.nodes]
        np.add.at(sums, nodes, np.concatenate(by_table))
        return sums

    @property
    def opinions(self) -> NDArray[np.float64]:
        """The utility that each party asks for now, or has obtained, (n,); the mean if it has several sessions."""
        return columns.demands(self.tables, self.network.n, after_failure=True)

    @property
    def demands(self) -> NDArray[np.float64]:
        """The same as `opinions`, but a party keeps its last demand if its session ends without a deal."""
        return columns.demands(self.tables, self.network.n, after_failure=False)

    def parties(self) -> None:
        """Create a `Bargainer` for each node that has no acting agent."""
        if self.stage is not None:
            self.stage.register(lambda node: Bargainer)
            return
        for node in range(self.network.n):
            Bargainer(self, node)

    def judge(self) -> list[Judgement]:
        account = Account(
            tables=self.tables,
            deals=self.deals,
            traitors=frozenset(self.traitors.tolist()),
            has_deadline=self.scenario.deadline is not None,
            clock=self.clock,
            capacities=self._binding_capacities,
        )
        return judge(account)

    def count_deals(self) -> DealCounts:
        return DealCounts.of(self.deals, len(self.tables))

    def outcome(self) -> dict[str, Any]:
        roles = self.seating.roles or []
        own = self.shared() | columns.run_columns(self, self.tables, roles, self._binding_capacities)
        reported = self.add_reporter_means(own, self.stage.average_reporters() if self.stage else {})
        return own | columns.compute_issue_means(self.tables) | reported  # a reporter keeps its name

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, disagreement and number of open sessions."""
        return columns.step_columns(self.tables, self.clock + 1)

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return one row for each party, session and recorded step.

        The recorded steps are the first and the last step, or all steps if `record` contains "trajectories".
        """
        steps = (
            np.arange(self.clock + 1) if Detail.TRAJECTORIES in self.record else np.unique([0, self.clock])
        )
        own = columns.party_columns(self, self.tables, self._tactics, steps)
        if self.stage is None:
            return own
        nodes = np.where(own["step"] == self.clock, own["party"], -1)  # -1 selects None for earlier steps
        reported = {name: [*values, None] for name, values in self.stage.read_reporters().items()}
        reported_by_row = {name: [values[node] for node in nodes] for name, values in reported.items()}
        return add_reporter_columns(own, [reported_by_row])

    def frame_columns(self, frame: str) -> dict[str, NDArray[Any]]:
        """Return the columns of the frame `offers` or `deals` so far. The latter includes sessions without a deal."""
        if frame == "offers":
            return build_offer_columns(self.tables, self.network.node_labels)
        return columns.build_negotiated_deal_columns(self, self.tables)

    @classmethod
    def list_outcome_cautions(cls, runs: Any) -> list[Caution]:
        """Return the cautions about settings that prevent deals, and about a bluff that changes none."""
        return [*list_deadlock_cautions(runs, cls.Scenario), *list_mild_bluff_cautions(runs, cls.Scenario)]

    @classmethod
    def headlines_of(cls, runs: Any) -> tuple[str, ...]:
        """Return the headlines that suit the settings of the runs."""
        return choose_headlines(runs, cls.headlines)

    @classmethod
    def choose_lead(cls, runs: Any) -> str | None:
        """Lead with the split if all parties play the equilibrium."""
        return choose_lead(runs)
