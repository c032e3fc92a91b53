"""Vectors: parties on a network agree on several numbers at once, such as a position or the weights of a model.

In each step, all parties update their opinions with a rule. The rule `median` takes the median of each coordinate. The
rule `geometric-median` treats the coordinates together. Traitors quote a false value for each coordinate. A run ends
when all coordinates of the honest opinions have settled, when one of them has diverged, or at the step limit.

**Emergence.** The rule, the network and the traitors determine together whether parties agree, and on which vector.
**Objectives.** Parties pursue no goal. They apply their rule in every step, and do not learn.
**Sensing.** A party hears the opinions that its neighbours quote. It does not know which neighbours are traitors.
"""

from collections.abc import Collection, Hashable, Sequence
from dataclasses import replace
from typing import Annotated, Any, ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ...agents.opinions.rules import Coordinates, Rule, rules
from ...core.columns import Column
from ...core.errors import InputError
from ..deals.quotes import average_quotes
from ..declarations import Feature
from ..limits import PLACED, Sizes
from ..networks.network import Network
from ..openings.attribute import Attribute
from ..opinions.assumptions import OpinionAssumptions
from ..opinions.batch import Batch
from ..opinions.columns import measure_message_size
from ..opinions.final_wait import FinalWait
from ..opinions.finality import has_own_steps
from ..opinions.harm import Harm, measure_harm
from ..opinions.headlines import HEADLINES, choose_headlines, choose_lead
from ..opinions.judge import PROPERTIES, judge
from ..opinions.result_rules import OpinionRules
from ..opinions.scenario import AveragingScenario
from ..opinions.setup import Setting, draw_initial_settings
from ..opinions.sizes import estimate_run_sizes
from ..opinions.waiting_models import WaitingModel
from ..placements import Placement
from ..placements._search import draw_candidates, find_worst_placement
from ..records import PARTY_POSITION, TRAITOR_NODES
from ..seeds import Purpose
from ..verdict import Judgement, Property, Status

__all__ = ["Vectors"]


class VectorsScenario(AveragingScenario):
    """Parameters of `Vectors`."""

    rule: Annotated[Rule, *rules.choice] = rules.option(
        "median", "rule by which honest parties update their opinions"
    )
    dimensions: int = Field(
        2,
        ge=1,
        le=1000,
        description="number of coordinates of an opinion; if `initial` reads several columns, their number",
    )

    acting: ClassVar[tuple[str, ...]] = ()  # no parameter accepts a class of agents
    # the rule must work on each coordinate separately, or on all of them together
    usable: ClassVar[Collection[Coordinates]] = (Coordinates.SEPARATELY, Coordinates.TOGETHER)
    briefs_traitors: ClassVar[bool] = False  # conducts that need the rules in words are refused
    has_coordinates: ClassVar[bool] = True

    def _assign_party_values(self) -> None:
        """Also take the number of dimensions from `initial`, if it reads several columns of a table."""
        column_count = len(self.initial.columns) if isinstance(self.initial, Attribute) else 1
        if column_count > 1:
            self._set_default("dimensions", column_count)
            if self.dimensions != column_count:
                raise InputError(
                    f"dimensions={self.dimensions}, but initial={self.initial} has {column_count} columns",
                    "omit dimensions",
                )
            self._check_size_limits()
        super()._assign_party_values()

    def limited_sizes(self) -> Sizes:
        # `PLACED` is the limit for the number of traitors in all placements that a run tries. The run tries them one
        # after the other, so the other sizes do not grow with the number of placements.
        return {
            **estimate_run_sizes(self.network, self.rule, self.traitors, self.dimensions),
            PLACED: self._placements * self.traitors,
        }


class _VectorRules(OpinionRules):
    def merge_party_rows(self, parties: Any) -> Any:
        """Give each coordinate of the opinions its own column."""
        keys = ["run", "party"]
        opinions = parties.pivot(index=keys, columns="coordinate", values="opinion").add_prefix("opinion_")
        return parties.drop(columns=["coordinate", "opinion"]).join(opinions, on=keys)


class Vectors(WaitingModel[VectorsScenario]):
    """Consensus on vectors, with traitors.

    Attributes
    ----------
    network : Network
    opinions : (n, dimensions) array
        The current opinions. A traitor's entry is its own opinion, which it updates by the rule. It can quote other
        opinions.
    traitors : (k,) array
        The traitors' node ids, ascending.

    References
    ----------
    .. [1] S. Minsker, "Geometric median and robust estimation in Banach spaces", Bernoulli 21 (2015)
           2308-2335, doi:10.3150/14-BEJ645.

    Examples
    --------
    >>> model = Vectors(network="complete(n=9)", traitors=2, conduct="stubborn(value=9)", rng=1).run()
    >>> model.verdict.agreement, model.verdict.validity
    (<Status.HELD: 'held'>, <Status.HELD: 'held'>)
    """

    Scenario = VectorsScenario
    headlines = HEADLINES
    result_rules = _VectorRules()
    reported_assumptions = OpinionAssumptions(choices=("rule",))
    has: ClassVar[Collection[str]] = (Feature.NETWORK,)
    _draws_values = True
    properties: ClassVar[tuple[Property, ...]] = PROPERTIES
    outcomes: ClassVar[dict[str, Column]] = {
        "nodes": Column.of_parties("parties in the network", worse="neither"),
        "edges": Column("int64", "edges", "links in the network", worse="neither"),
        "messages": Column.of_messages("opinions that honest parties sent or received", worse="neither"),
        "bytes": Column(
            "int64",
            "bytes",
            "size of all messages, with 8 bytes for each coordinate, and for the mass in push-sum",
            worse="neither",
        ),
        "initial_disagreement": Column.of_opinion(
            "root of the summed squared distances of the initial honest opinions to their mean",
            worse="neither",
            is_magnitude=True,
        ),
        "final_disagreement": Column.of_opinion(
            "root of the summed squared distances of the final honest opinions to their mean",
            worse="higher",
            is_magnitude=True,
        ),
        "final_range": Column.of_opinion(
            "range of the final honest opinions in the coordinate with the largest range",
            worse="higher",
            is_magnitude=True,
        ),
        "shift": Column.of_opinion(
            "distance between the mean of the final and of the initial honest opinions", worse="higher"
        ),
        "traitor_nodes": TRAITOR_NODES,
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        "disagreement": Column.of_opinion(
            "root of the summed squared distances of the honest opinions to their mean",
            worse="higher",
            is_magnitude=True,
        ),
        "range": Column.of_opinion(
            "range of the honest opinions in the coordinate with the largest range",
            worse="higher",
            is_magnitude=True,
        ),
    }
    party_outcomes: ClassVar[dict[str, Column]] = {
        "party": PARTY_POSITION,
        "label": Column.of_text("the node's name"),
        "role": Column.of_text("negotiator or traitor"),
        "coordinate": Column.of_integer("number of the coordinate, from 0"),
        "opinion": Column.of_opinion(
            "this coordinate of the party's own opinion; a traitor can quote other opinions"
        ),
    }

    def setup(self) -> None:
        """Build the network, place the traitors and draw the initial opinions."""
        scenario = self.scenario
        # A setting has the network, the traitors and the initial opinions. Usually there is only one candidate. If the
        # scenario tries several placements of the traitors, each gives a candidate, and the most harmful one is used.
        candidates = draw_initial_settings(scenario, self.seed)
        placements = [candidate.traitors for candidate in candidates]
        worst = find_worst_placement(self, candidates[0].network, placements, Vectors._measure_harm)
        setting = candidates[worst]
        self.network: Network = setting.network
        self.traitors = np.sort(setting.traitors)

        conserves_mean = self._predict_conservation_of_mean()
        rule = scenario.rule.facing(scenario.traitors)  # with its parameters set for this number of traitors

        # A batch simulates several runs of `Averaging` at once. Here, each coordinate is one run, and `joined` lets all
        # of them end together. A subclass with its own steps may disturb the runs by changing the opinions.
        self._batch = Batch(
            self._build_coordinate_settings(setting),
            rule,
            scenario.conduct,
            tolerance=scenario.tolerance,
            max_steps=scenario.max_steps,
            conserves=conserves_mean,
            record=self.record,
            joined=True,
            may_be_disturbed=has_own_steps(type(self)),
            patience=self._patience,
        )

    def _locate_traitors(self, placement: Placement) -> Hashable:
        [nodes] = draw_candidates(self, self.network, placement, self.scenario.traitors)
        return tuple(nodes.tolist())  # the traitors draw their random numbers in this order

    def _predict_conservation_of_mean(self) -> bool | None:
        """Return whether the updates conserve the mean without delays; None if the weight matrix decides."""
        rule = self.scenario.rule
        if not rule.is_linear and rule.conserves_average is not None:
            return rule.conserves_average
        if self.network.changes is not None and not self.network.directed:  # no single matrix can decide
            return self.scenario.weights.conserves_average
        return None

    def _build_coordinate_settings(self, setting: Setting) -> list[Setting]:
        """Return a setting for each coordinate.

        The coordinates share the random numbers of the rule, so that a party hears the same neighbours in all of them.
        They also share the changes of the links. In a setting, `chance` is the generator for the rule, and `luck` is
        the generator for the traitors.
        """
        scenario = self.scenario
        network = setting.network
        initial_rng = self.seed.stream(Purpose.INITIAL)
        conduct_rng = self.seed.stream(Purpose.CONDUCT)
        return [
            replace(
                setting,
                opinions=scenario.initial.coordinate(axis).opinions(network, initial_rng),
                luck=traitor_rng,
                chance=self.seed.stream(Purpose.RULE),
            )
            for axis, traitor_rng in enumerate(conduct_rng.spawn(scenario.dimensions))
        ]

    def _measure_harm(self) -> Harm:
        outcome = self.outcome()
        return measure_harm(
            self.scenario.rule, self.verdict.judgements, outcome["final_range"], outcome["shift"]
        )

    def advance(self) -> None:
        """Make one synchronous step."""
        self._batch.advance()
        if self.network.changes is not None:
            engine = self._batch.opinions
            self.network = engine.present.network  # with the links of the current step
        self.running = bool(self._batch.running)

    def _list_waits(self) -> Sequence[FinalWait[Any]]:
        return self._batch.list_waits()

    @property
    def _has_ended_itself(self) -> bool:
        return not self._batch.running

    @property
    def counted_steps(self) -> int:
        """The steps so far, without the final wait."""
        return self.clock if self.running else self._batch.steps(0)

    @property
    def opinions(self) -> NDArray[np.float64]:
        """The current opinions, (n, dimensions)."""
        return np.stack([self._batch.now(axis) for axis in self._axes], axis=1)

    @property
    def mean_quotes(self) -> NDArray[np.float64]:
        """The mean of the opinions that each traitor quoted in the last step, (n, dimensions); NaN means silence."""
        # The arrays `runs`, `speakers` and `quotes` of the engine have one entry for each quote of a traitor.
        engine = self._batch.opinions
        silence = np.full(self.network.n, np.nan)
        means = []
        for axis in self._axes:
            is_on_axis = engine.runs == axis
            means.append(average_quotes(silence, engine.speakers[is_on_axis], engine.quotes[is_on_axis]))
        return np.stack(means, axis=1)

    @property
    def _axes(self) -> range:
        """The numbers of the coordinates. Each coordinate is one run of the batch."""
        return range(self.scenario.dimensions)

    def holding(self, node: int) -> str:
        """Return a party's opinion as a short text."""
        return ", ".join(f"{self._batch.now(axis)[node]:.6g}" for axis in self._axes)

    @classmethod
    def headlines_of(cls, runs: Any) -> tuple[str, ...]:
        """Return the headlines. Agreement and validity would hide that traitors dictate the result."""
        return choose_headlines(cls.headlines, runs)

    @classmethod
    def choose_lead(cls, runs: Any) -> str | None:
        """Lead with the speed if agreement is not in question."""
        return choose_lead(runs)

    def judge(self) -> list[Judgement]:
        """Judge the four properties. A property holds if it holds in each coordinate."""
        # This calls the imported function `judge`, which returns a judgement on each property for one coordinate.
        by_axis = [judge(self._batch.build_account_for_judge(axis)) for axis in self._axes]
        by_property = zip(*by_axis, strict=True)
        agreement, *others = map(_combine_judgements, by_property)
        if agreement.status is Status.INCONCLUSIVE:  # an advised tolerance must suffice for all coordinates
            open_axes = [axis for axis in self._axes if by_axis[axis][0].status is Status.INCONCLUSIVE]
            widest_axis = max(open_axes, key=self._batch.measure_honest_opinion_range)
            agreement, *_ = by_axis[widest_axis]
        return [agreement, *others]

    def outcome(self) -> dict[str, Any]:
        outcomes = [self._batch.outcome(axis) for axis in self._axes]
        # These results are equal in all coordinates.
        shared = {name: outcomes[0][name] for name in ("nodes", "edges", "messages", "traitor_nodes")}
        initial = [outcome["initial_disagreement"] for outcome in outcomes]
        final = [outcome["final_disagreement"] for outcome in outcomes]
        shifts = [outcome["final_mean"] - outcome["initial_mean"] for outcome in outcomes]
        return {
            **shared,
            "bytes": measure_message_size(self.scenario.rule, len(outcomes)) * shared["messages"],
            "initial_disagreement": float(np.linalg.norm(initial)),
            "final_disagreement": float(np.linalg.norm(final)),
            "final_range": max(outcome["final_high"] - outcome["final_low"] for outcome in outcomes),
            "shift": float(np.linalg.norm(shifts)),
        }

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, disagreement and range of the honest opinions."""
        by_axis = [self._batch.step_columns(axis) for axis in self._axes]
        return {
            "step": by_axis[0]["step"],
            "disagreement": np.linalg.norm([columns["disagreement"] for columns in by_axis], axis=0),
            "range": np.max([columns["range"] for columns in by_axis], axis=0),
        }

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, party, label, role, coordinate and opinion."""
        by_axis = [self._batch.party_columns(axis) for axis in self._axes]
        rows_per_axis = len(by_axis[0]["step"])
        # The batch has the columns of `Averaging`. Take only those that this model declares, and the step.
        names = ("step", "party", "label", "role", "opinion")
        return {
            **{name: np.concatenate([columns[name] for columns in by_axis]) for name in names},
            "coordinate": np.repeat(np.arange(len(by_axis)), rows_per_axis),
        }


def _combine_judgements(judgements: tuple[Judgement, ...]) -> Judgement:
    """Return the judgement on a property from those on its coordinates.

    It is the first violated one, or else the first inconclusive one, or else the first that held and was not vacuous.
    A judgement is vacuous if the run never put the property to the test.
    """
    for status in (Status.VIOLATED, Status.INCONCLUSIVE):
        for judgement in judgements:
            if judgement.status is status:
                return judgement
    tested = [judgement for judgement in judgements if not judgement.vacuous]
    return tested[0] if tested else judgements[0]
