"""Matching: each party on a network makes at most one deal, with one of its neighbours.

The value of a deal is the weight of the link, and each party contributes half of it. The two parties bargain over the
division of this value. An institution defines how they reach an agreement. It also defines whether new parties take the
places of the two parties after a deal. The gains show how much bargaining power each position in the network gives.

A traitor can claim a false value for its contribution. The parties then divide the claimed value, and the traitor keeps
the difference between the true and the claimed value. A traitor can also lie about its alternatives (how much it could
get from its other neighbours), or stay silent. If it breaks a signed deal, both parties gain nothing.

**Emergence.** The gain of a party results from its position in the network and from the institution.
**Objectives.** Each party wants the largest possible gain from its deal.
**Sensing.** A party knows the values of its own links, and what its neighbours claim about their alternatives.
"""

from functools import cached_property, lru_cache
from math import inf, nan
from typing import Annotated, Any, ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, model_validator

from ...agents.conducts import Claims, Conduct
from ...agents.conducts._several import claims_of, honoured_by
from ...agents.conducts.extreme import Extreme
from ...agents.conducts.stubborn import Stubborn
from ...agents.negotiator import Negotiator
from ...core.cautions import Caution, Hindrance
from ...core.columns import Column
from ...core.errors import InputError
from ...core.notes import NoteKind, find_note
from ..deals.assumptions import DealingAssumptions, declare_wider_rings
from ..deals.base import DealingModel, DealingScenario
from ..deals.deal import Catch, Deal
from ..deals.frame import build_deal_columns, deal_outcomes
from ..deals.quotes import Lies
from ..declarations import AGREEMENT, Event, ResultRules
from ..matching.deals import Deals
from ..matching.judge import PROPERTIES, Account, judge
from ..matching.links import Links
from ..matching.matchings import Institution, Signed, Theory, matchings
from ..matching.matchings.leaving import Leaving
from ..matching.matchings.replacement import Replacement
from ..networks.built import Same, build_undirected_network
from ..networks.topologies import Topology, topologies
from ..parties.tables import Parties, declare_parties_field
from ..records import Detail, rows_to_step_columns
from ..seeds import Purpose
from ..verdict import DealCounts, Judgement, Property

__all__ = ["Matching"]

Values = NDArray[np.float64]

# Statements count as equal if they differ by at most this share of the greatest value of a deal.
_ROUNDING = 1e-9

_TIES = Caution.decisive(
    "network",
    "ties between matchings kept the parties from a stable outcome",
    consequence="their gains can hide their bargaining power",
    fix="let the weights of the links differ by a few per cent, or record the parties and read their column due",
    plain="ties between matchings kept the parties from a stable outcome, so their gains can hide their bargaining "
    "power",
)


class MatchingScenario(DealingScenario):
    """Parameters of `Matching`."""

    network: Annotated[Topology, *topologies.choice] = topologies.option(
        "florentine-families",
        "network in which only neighbours can deal with each other; the value of a deal is the weight of the link, or "
        "1 if links have no weights; directions are ignored",
    )
    matching: Annotated[Institution, *matchings.choice] = matchings.option(
        "replacement", "bargaining institution; it also defines whether parties are replaced after a deal"
    )
    max_steps: int = Field(10_000, ge=1, le=10_000_000, description="maximum number of rounds")
    parties: Parties = declare_parties_field()

    keeps_directions: ClassVar[bool] = False

    @model_validator(mode="after")
    def _fits(self) -> MatchingScenario:
        """Check everything that can be checked before a run."""
        if not self.network.is_random:
            network = build_undirected_network(self.topology, np.random.default_rng(0))
            self.check_parties_fit_network(network)
            unused_columns = find_note(network.notes, NoteKind.UNUSED_COLUMNS)
            # If a file lacks the expected column of weights but has others, the values are probably in one of those.
            lacks_weights = network.edge_weights is None and getattr(self.network, "weight", None)
            if unused_columns and lacks_weights:
                raise InputError(
                    f"network={self.network}: there is no column 'weight' with the values of deals "
                    f"({unused_columns})",
                    "name the column, as in file(path=..., weight=price), or use weight=none if "
                    "all values are 1",
                )
        return self

    def count_planned_steps(self) -> dict[str, int]:
        """Return one step for each round, if the institution has a fixed number of them."""
        return {"matching": self.matching.rounds} if isinstance(self.matching, Replacement) else {}

    def hinders(self, conduct: Conduct) -> Hindrance | None:
        """Return why a single conduct cannot act, with a fix; None if it can act."""
        repeats_first_quote = isinstance(conduct, Stubborn) and conduct.value is None
        if repeats_first_quote and type(self.matching) is Replacement:
            return Hindrance(
                "it repeats its first quote, which stays true if parties are replaced after a deal",
                "use conduct='stubborn(value=0.9)', or conduct=bluff",
            )
        return super().hinders(conduct)

    def find_idle_parameters(self, conduct: Conduct) -> dict[str, Hindrance]:
        """Return the parameters of a single conduct that change no run, each with the reason and a fix."""
        if isinstance(conduct, Extreme) and conduct.side == "low" and not conduct.reach:
            return {}  # only this lie is the same on links of different values, so no comparison exposes it
        return super().find_idle_parameters(conduct)

    def describe_quote_range(self) -> str:
        """Return the range of a false quote."""
        return "between 0 and the value of the deal"

    def count_listeners(self) -> float:
        """Return the greatest number of neighbours of a traitor."""
        if self.network.is_random:
            return inf
        network = build_undirected_network(self.topology, np.random.default_rng(0))
        return self.find_largest_count(network.degrees, network)

    def largest_ring(self) -> float:
        """Return the greatest number of the traitors' links, because they claim a value for each link."""
        # A ring is a group of traitors that collude. Here its size is counted in claims, and inf means no known limit.
        if self.network.is_random:
            return inf
        network = build_undirected_network(self.topology, np.random.default_rng(0))
        return self.most_of_traitors(network.degrees, network)


class Matching(DealingModel[MatchingScenario]):
    """Bargaining on a network.

    Attributes
    ----------
    links : Links
        The links of the network with the true values of deals.
    claimed : Links
        The same links with the claimed values.
    play : Play
        The current state of the institution.

    References
    ----------
    .. [1] M. Manea, "Bargaining in stationary networks", American Economic Review 101 (2011) 2042-2080,
           doi:10.1257/aer.101.5.2042.
    .. [2] Y. Kanoria, M. Bayati, C. Borgs, J. Chayes, A. Montanari, "Fast convergence of natural bargaining dynamics
           in exchange networks", SODA 2011, 1518-1537 (arXiv:1004.2079).

    Examples
    --------
    >>> model = Matching(network="path(n=4)", matching="leaving", rng=1).run()
    >>> model.gains().round(3).tolist()
    [0.333, 0.667, 0.667, 0.333]
    """

    Scenario = MatchingScenario
    headlines = ("honest_gain", "traitor_gain", "deals")
    result_rules = ResultRules(events=(Event.counted_by("deals", "a deal"), AGREEMENT), kept_deals="deals")
    reported_assumptions = DealingAssumptions(choices=("matching",), alternatives=declare_wider_rings())
    quantity = ("shares that the parties ask for", "1")
    properties: ClassVar[tuple[Property, ...]] = PROPERTIES
    outcomes: ClassVar[dict[str, Column]] = {
        **DealingModel.shared_outcomes,
        "deals": Column.of_deals(
            "signed deals that both parties honoured",
            title="Number of deals kept",
            worse="lower",
            heading="Deals kept",
        ),
        "odd_cycle": Column(
            "string",
            "1",
            "names of the parties in an odd cycle (a closed chain with an odd number of parties) that makes stable "
            "outcomes impossible, or their node ids if they have no names; empty if there is no such cycle, or if "
            "parties are replaced after a deal",
        ),
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        "disagreement": Column.of_value(
            "if parties are replaced after a deal, the greatest change of a node's mean gain in the round; otherwise, "
            "the greatest change of a message about a party's alternatives; missing at step 0",
            is_magnitude=True,
        ),
        "deals": Column.of_deals("signed deals that both parties honoured so far"),
    }
    party_outcomes: ClassVar[dict[str, Column]] = {
        **DealingModel.shared_party_outcomes,
        "asked": Column.of_value(
            "share that the party asks for: if parties are replaced after a deal, the gain that it expects from "
            "waiting; otherwise, the best offer that it received"
        ),
    }
    frame_outcomes: ClassVar[dict[str, dict[str, Column]]] = {
        "deals": {
            **deal_outcomes(Column.of_value("amount that the first party gets")),
            "rest": Column.of_value("amount that the second party gets"),
        }
    }

    def setup(self) -> None:
        """Build the network, and let the parties claim the values of their contributions."""
        scenario = self.scenario
        self.place(build_undirected_network(scenario.topology, self.seed.stream(Purpose.NETWORK)))
        self._deals = Deals()
        self.links = Links.of(self.network)

        self._luck = self.seed.stream(Purpose.CONDUCT)
        # For m links, arrays of the shape (2m,) have an entry for both directions of each link. `links.reverse` has
        # the index of the opposite direction, and `links.worths` the value of a deal. The source of a link contributes
        # half of this value, but a liar can claim otherwise.
        sources = self.links.sources
        self._links_of_liars = np.flatnonzero(np.isin(sources, self.liars))  # indices into such arrays
        claimed_contributions = self._claim_contributions()
        self._hidden_values = self.links.worths / 2 - claimed_contributions
        claimed_worths = claimed_contributions + claimed_contributions[self.links.reverse]
        self.claimed = self.links.but(worths=claimed_worths)
        self.play = scenario.matching.begin(self.claimed, self.seed.stream(Purpose.SCHEDULE))

        # Some liars, the `speakers`, also lie about their alternatives.
        self._lies = Lies(self.network, self.liars, self.conduct, self._luck)
        starts_at_speaker = np.isin(sources[self._links_of_liars], self._lies.speakers)
        self._links_of_speakers = self._links_of_liars[starts_at_speaker]
        self._opening: Values | None = None  # the first honest statements on their links; None before round 1

        self._steps = [(nan, 0)]  # for each step: disagreement, and honoured deals so far
        records_parties = bool(self.record & {Detail.PARTIES, Detail.TRAJECTORIES})
        self._snapshots = [self._take_snapshot()] if records_parties else []
        self.running = not self.play.over

    def _claim_contributions(self) -> Values:
        """Return the contribution that the source of each link claims, (2m,). Each link occurs in both directions."""
        contributions = self.links.worths / 2
        if len(self._links_of_liars):
            truth = contributions[self._links_of_liars]
            count = len(truth)
            # Like a buyer, a liar gains from a low claim. It can claim up to the greatest value of any deal.
            claims = Claims(
                truth,
                buys=np.ones(count, dtype=bool),
                low=np.zeros(count),
                high=np.full(count, self.links.top),
            )
            contributions = contributions.copy()
            contributions[self._links_of_liars] = claims_of(
                self.conduct, self.links.sources[self._links_of_liars], claims
            )
        return contributions

    def advance(self) -> None:
        """Play one round."""
        signed = self.play.round(self._make_statements)
        gains, newly_honoured = self._settle_deals(signed)
        self.play.book(signed, gains)  # the institution keeps the account of each party's gains
        self.running = not self.play.over
        if self.play.over:
            for node in self._lies.silent:
                self.catch(node, Catch.SILENCE)
        disagreement = self.play.moved  # the greatest change of a statement or a gain in this round
        self._steps.append((disagreement, self._honoured_deals + newly_honoured))
        if Detail.TRAJECTORIES in self.record:
            self._snapshots.append(self._take_snapshot())

    @property
    def _honoured_deals(self) -> int:
        """The number of deals so far that both parties have honoured."""
        _, count = self._steps[-1]
        return count

    def _make_statements(self, truthful: Values) -> Values:
        """Return the statements of all parties to their neighbours, (2m,).

        In a statement, a party tells a neighbour how much it could get without this neighbour. The array `truthful`
        has the statements that the parties would make if they were honest.
        """
        if not len(self._lies.speakers):
            return truthful
        speaker_links = self._links_of_speakers
        links = self.links
        if self._opening is None:
            self._opening = truthful[speaker_links].copy()

        quotes = self._lies.tell(
            self.clock,
            own=truthful[speaker_links],
            opening=self._opening,
            listener=truthful[links.reverse[speaker_links]],  # what the neighbour would honestly say
            believed=(0.0, self.claimed.worths[speaker_links]),  # the range of credible statements
            honest=np.delete(truthful, self._links_of_liars),
            seen=_ROUNDING * links.top,  # two statements that differ by more expose their speaker
        )

        # Different statements prove a lie only if the institution lets honest parties tell all neighbours the same.
        if self.scenario.matching.same_to_all:
            for node in sorted(self._lies.exposed):
                self.catch(node, Catch.COMPARISON)
        statements = truthful.copy()
        # a credible statement lies between 0 and the claimed value of the link
        statements[speaker_links] = np.clip(quotes, 0.0, self.claimed.worths[speaker_links])
        return statements

    def _settle_deals(self, signed: Signed) -> tuple[Values, int]:
        """Record the signed deals, and catch traitors that break one.

        Return the true gains of the two parties of each deal, (k, 2), and the number of deals that both honoured.
        """
        links = self.links
        reverse_links = links.reverse[signed.links]
        # For k deals, `ends` has the nodes of the two parties, (k, 2).
        ends = np.stack([links.sources[signed.links], links.targets[signed.links]], axis=1)
        # each party gets its agreed share, and the value that it has hidden
        own_links = np.stack([signed.links, reverse_links], axis=1)  # the direction that starts at each party
        gains = signed.shares + self._hidden_values[own_links]
        is_honoured = np.ones(len(ends), dtype=bool)

        is_liar = np.isin(ends, self.liars)
        if is_liar.any():
            would_honour = honoured_by(self.conduct, ends, self._luck.random(ends.shape), is_liar)
            breaks = is_liar & ~would_honour
            is_honoured[breaks.any(axis=1)] = False
            has_honest_partner = ~is_liar[:, ::-1]  # this swaps the two parties of each deal
            for node in np.unique(ends[breaks & has_honest_partner]).tolist():
                self.catch(node, Catch.SETTLEMENT)
            gains[~is_honoured] = 0.0
        self._deals.add(ends, signed.shares, signed.periods, is_honoured)
        return gains, int(is_honoured.sum())

    @property
    def deals(self) -> list[Deal]:  # type: ignore[override]  # other models assign a list
        """The signed deals in order of time, including deals that a party broke."""
        return self._deals.listed()

    def latest_deals(self, least: int) -> list[Deal]:
        """Return at least `least` of the latest deals, or all. For a long run, this is faster than `deals`."""
        return self._deals.latest(least)

    def frame_columns(self, frame: str) -> dict[str, NDArray[Any]]:
        """Return the columns of the frame `deals`."""
        # `_deals` yields one entry for each round, whose array `kept` has a flag for each signed deal
        deals_per_round = [len(round_deals.kept) for round_deals in self._deals]
        steps = np.repeat(np.arange(1, self.clock + 1), deals_per_round)
        columns = build_deal_columns(self, self.deals, steps)
        # the outcome of a deal is a pair of amounts, which becomes two columns
        columns["outcome"], columns["rest"] = columns["outcome"].reshape(-1, 2).T
        return columns

    @property
    def breached(self) -> int:
        return self._deals.broken

    def gains(self) -> Values:
        """Return each party's gain, (n,).

        If parties are replaced after a deal, this is the mean gain of all parties that left the node.
        """
        return self.play.gains

    def dues(self) -> Values:
        """Return the theoretical gain of each party if no party lies, (n,)."""
        return self._theory.dues.copy()

    @cached_property
    def _theory(self) -> Theory:
        """The theoretical results. Runs share them, unless the network is random or code of the user is involved."""
        scenario = self.scenario
        if scenario.network.is_random or self.has_own_code:
            return scenario.matching.theory(self.links)
        # `Same` turns a part of the scenario into a key for the cache
        return _compute_cached_theory(Same(scenario.topology), Same(scenario.matching))

    @property
    def opinions(self) -> Values:
        """The share that each party asks for now, (n,)."""
        return self.play.asked

    def parties(self) -> None:
        """Create a `Negotiator` for each node. Its opinion is the share that it asks for."""
        for node in range(self.network.n):
            Negotiator(self, node)

    def cautions_of_run(self) -> tuple[str, ...]:
        """Also warn if honest parties missed a stable outcome that exists."""
        cautions = super().cautions_of_run()
        has_left = isinstance(self.scenario.matching, Leaving) and self.play.over
        if not has_left or len(self.liars) or not self.play.blocking(self.links):
            return cautions
        has_stable_outcome = not np.isnan(self._theory.dues).any()
        return (*cautions, _TIES) if has_stable_outcome else cautions

    def judge(self) -> list[Judgement]:
        account = Account(
            links=self.links,
            claimed=self.claimed,
            play=self.play,
            deals=self._deals,
            traitors=self.traitors,
            clock=self.clock,
            odd_cycle=self.format_party_names(self._theory.odd_cycle if self.play.over else ()),
        )
        return judge(account)

    # Columns ------------------------------------------------------------------------------------

    def count_deals(self) -> DealCounts:
        return DealCounts(self._honoured_deals, self.breached)

    def outcome(self) -> dict[str, Any]:
        return {
            **self.shared(),
            "deals": self._honoured_deals,
            "odd_cycle": self.format_party_names(self._theory.odd_cycle),
        }

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, disagreement and deals."""
        return rows_to_step_columns(self._steps, Matching.step_outcomes)

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return the columns of the frame `parties`.

        There are rows for the first and the last step, or for all steps if `record` contains "trajectories". If the
        model does not record parties, there are only rows for the current step.
        """
        snapshots = self._snapshots
        has_current_step = bool(snapshots) and snapshots[-1]["step"][0] == self.clock
        if not has_current_step:
            snapshots = [*snapshots, self._take_snapshot()]
        return {name: np.concatenate([snapshot[name] for snapshot in snapshots]) for name in snapshots[0]}

    def _take_snapshot(self) -> dict[str, NDArray[Any]]:
        return {**self.build_shared_party_columns(), "asked": self.play.asked}


@lru_cache(maxsize=32)
def _compute_cached_theory(topology: Same, matching: Same) -> Theory:
    """Return the theoretical results for a network that is the same in every run."""
    network = build_undirected_network(topology.part, np.random.default_rng(0))
    theory: Theory = matching.part.theory(Links.of(network))
    return theory
