"""Optimisation: parties on a network minimise the sum of their private losses, without showing each other their data.

Each party has samples, from which its loss follows. It has an estimate of the best coefficients, and sends it to its
neighbours in every step. An algorithm determines how parties combine the estimates that they hear with the gradients of
their own losses. Some parties can be traitors, which send false vectors. The model compares the estimates with the
central optimum, which minimises the mean loss of all honest parties.

**Emergence.** The algorithm, the network and the traitors determine whether parties find the common optimum.
**Objectives.** Each party reduces its own loss, and stays close to its neighbours.
**Sensing.** A party knows its own samples, and hears the vectors that its neighbours send. It does not know which
neighbours are traitors.
"""

from collections.abc import Collection, Hashable
from typing import Annotated, Any, ClassVar, NamedTuple

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, PositiveFloat, model_validator
from scipy.sparse import csr_array
lazy from scipy.linalg import eigvalsh
lazy from scipy.sparse.linalg import eigsh

from ...agents.conducts import Conduct, conducts
from ...agents.opinions.rules import Contact, Rule, rules
from ...agents.optimisation.algorithms import Algorithm, State, algorithms
from ...agents.optimisation.losses import Loss, losses
from ...core.columns import Column
from ...core.errors import InputError
from ...core.parameters import has_own_code
from ..declarations import Assumptions, Feature, ResultRules, Theory
from ..limits import HEARD, PRODUCTS, Sizes
from ..mesa_bridge.held_values import Reading
from ..networks.built import build_undirected_network, check_enough_honest_parties, count_nodes_and_edges
from ..networks.network import Network
from ..networks.schemes import Scheme, schemes
from ..networks.topologies import Topology, topologies
from ..openings import Opening, openings
from ..opinions.changing_lies import has_recurring_lies
from ..opinions.final_wait import LEEWAY
from ..opinions.patience import declare_patience_field, list_idle_patience, may_act_later, may_lie_later
from ..opinions.reductions import disagreement
from ..opinions.waiting_models import SingleWaitModel
from ..optimisation.data_sets import DataSet, data_sets
from ..optimisation.exchange import Exchange
from ..optimisation.judge import PROPERTIES, Account, judge
from ..optimisation.private_losses import Optimum, PrivateLosses
from ..parties.scenario import PartyScenario
from ..parties.tables import Parties, declare_parties_field
from ..placements import Placement, placements
from ..placements._search import choose_traitor_nodes, draw_candidates
from ..records import PARTY_POSITION, TRAITOR_NODES, rows_to_step_columns
from ..seeds import Purpose
from ..verdict import Judgement, Property

__all__ = ["Optimisation"]

Values = NDArray[np.float64]

_ROUNDING = 1e-9
_DIVERGED = 1e12  # an error is infinite if it is greater than the first error by this factor


class OptimisationScenario(PartyScenario):
    """Parameters of `Optimisation`."""

    data: Annotated[DataSet, *data_sets.choice] = data_sets.option("random", "samples of the parties")
    loss: Annotated[Loss, *losses.choice] = losses.option("quadratic", "loss of a prediction")
    ridge: float = Field(
        0.0,
        ge=0,
        le=1e50,
        description="penalty for large coefficients: each party's loss contains this number times half of the sum of "
        "the squared coefficients",
    )
    algorithm: Annotated[Algorithm, *algorithms.choice] = algorithms.option(
        "extra", "algorithm of the parties"
    )
    allow_unstable: bool = Field(
        False, description="whether to allow step sizes with which the estimates can diverge"
    )
    network: Annotated[Topology, *topologies.choice] = topologies.option(
        "petersen", "network of the parties; neighbours hear each other's estimates; directions are ignored"
    )
    weights: Annotated[Scheme, *schemes.choice] = schemes.option(
        "metropolis", "weights that parties give to their neighbours; they must be symmetric"
    )
    rule: Annotated[Rule, *rules.choice] = rules.option(
        "linear",
        "rule by which honest parties combine what they hear; only geometric-median treats the coefficients together",
    )
    initial: Annotated[Opening, *openings.choice] = openings.option(
        "uniform", "initial estimates of each coefficient"
    )
    traitors: int = Field(0, ge=0, description="number of traitors: parties that lie or stay silent")
    conduct: Annotated[Conduct, *conducts.choice] = conducts.option(
        "stubborn", "behaviour of the traitors: which vectors they send"
    )
    placement: Annotated[Placement, *placements.choice] = placements.option(
        "random", "placement of the traitors in the network"
    )
    tolerance: PositiveFloat = Field(
        1e-6,
        description="largest distance between estimates that counts as zero, in units of opinion; a tighter tolerance "
        "needs a smaller rest, or else the run ends too early to meet it",
    )
    rest: PositiveFloat = Field(
        1e-10,
        description="the run ends when every honest estimate changes by at most this number in a step, in units of "
        "opinion",
    )
    patience: int = declare_patience_field()
    max_steps: int = Field(10_000, ge=1, le=10_000_000, description="maximal number of steps in a run")
    parties: Parties = declare_parties_field()

    keeps_directions: ClassVar[bool] = False
    conduct_hooks: ClassVar[tuple[str, ...]] = ("check", "quote")
    sometimes_idle: ClassVar[tuple[str, ...]] = ("patience",)

    @property
    def waits_at_rest(self) -> bool:
        """Whether code of the user may act after a quiet step, so that a run needs `patience` such steps."""
        if may_act_later(self.algorithm, "advance"):
            return True
        return may_act_later(self.rule, "__call__") or (self.traitors > 0 and may_lie_later(self.conduct))

    def idle_settings(self) -> list[str]:
        """Also return a sentence for needless patience."""
        return super().idle_settings() + list_idle_patience(self, waits=self.waits_at_rest)

    @classmethod
    def accepts(cls, parameter: str, entry: str) -> bool:
        """Return whether a parameter accepts a catalogue entry.

        A conduct must be able to quote opinions, and a rule must need only the current estimates of all neighbours.
        """
        if parameter == "rule":
            return rules[entry].contact is Contact.ALL and not rules[entry].needs()
        return parameter != "conduct" or conducts[entry].works_on("opinions")

    def _describe_use_of_link_weights(self) -> str:
        return "" if self.weights.reads_link_weights else "weights not used"

    def limited_sizes(self) -> Sizes:
        nodes, edges = count_nodes_and_edges(self.network)
        rows, coefficients = self.data.shape(int(nodes))
        return {**super().limited_sizes(), PRODUCTS: rows * coefficients**2, HEARD: edges * coefficients}

    @model_validator(mode="after")
    def _fits(self) -> OptimisationScenario:
        """Check all parameters that do not depend on random numbers."""
        self.conduct.check(opinions=True)
        if self.rule.requires() or self.rule.contact is not Contact.ALL:
            raise InputError(
                f"rule={self.rule} needs random neighbours, random numbers or earlier opinions, which optimisation "
                f"does not have",
                f"use one of {', '.join(self.choices('rule'))}",
            )
        # A trial would advance the state and the random numbers of a user's part, so each run checks such a part.
        if self.network.is_random or has_own_code(self.weights):
            return self
        rng = np.random.default_rng(0)
        network, matrix = self.build(rng)
        self.placement.check_fit(network, self.traitors)
        if not has_own_code(self.initial):
            self.initial.opinions(network, rng)
        if self.data.has_same_features and not has_own_code(self.data):
            self.step_size(matrix, self.private_losses(network, rng))
        return self

    def build(self, rng: np.random.Generator) -> tuple[Network, csr_array]:
        """Return the network and its symmetric matrix of weights.

        Raises
        ------
        InputError
            If the network is not connected, has too few nodes for the traitors, or its weights are not symmetric.
        """
        network = build_undirected_network(self.topology, rng).require_connected(offers_any=False)
        check_enough_honest_parties(self.traitors, network.name, network.n)
        matrix = self.weights.matrix(network)
        if abs(matrix - matrix.T).max() > _ROUNDING:
            raise InputError(
                f"weights={self.weights} are not symmetric on {network.name}, so parties would minimise a "
                "weighted sum of their losses",
                "use weights=metropolis",
                setting="weights",
                changes=[("weights", "metropolis")],
            )
        return network, matrix

    def private_losses(self, network: Network, rng: np.random.Generator) -> PrivateLosses:
        """Return the private losses of the parties."""
        return PrivateLosses(self.data.samples(network, rng), network.n, self.loss, self.ridge)

    def step_size(self, matrix: csr_array, private: PrivateLosses) -> float:
        """Return the step size of the algorithm.

        Raises
        ------
        InputError
            If it is not stable, unless `allow_unstable` is true.
        """
        smallest, curvature = smallest_eigenvalue(matrix), private.curvature
        limit = self.algorithm.largest_step(smallest, curvature)
        if limit < _ROUNDING / curvature:
            raise InputError(
                f"weights={self.weights}: on this network, averaging oscillates forever, so no step size is stable",
                "use weights=metropolis",
                changes=[("weights", "metropolis")],
            )
        if self.algorithm.step is None:
            return self.algorithm.default_step(smallest, curvature)
        if self.algorithm.step >= limit and not self.allow_unstable:
            raise InputError(
                f"algorithm={self.algorithm}: with this step size, the estimates diverge",
                f"use a step below {limit:.6g}, or allow_unstable=true to see the divergence",
                changes=[("allow_unstable", "true")],
            )
        return self.algorithm.step


def smallest_eigenvalue(matrix: csr_array) -> float:
    """Return the smallest eigenvalue of a symmetric matrix of weights."""
    n = matrix.shape[0]
    if n <= _DENSE:
        return float(eigvalsh(matrix.toarray(), subset_by_index=[0, 0])[0])
    return float(eigsh(matrix, k=1, which="SA", v0=np.random.default_rng(0).standard_normal(n))[0][0])


_DENSE = 1000  # largest number of nodes for which a dense matrix is faster


class _Progress(NamedTuple):
    """What the results need of a step."""

    estimates: Values
    messages: int
    lied: bool


class Optimisation(SingleWaitModel[OptimisationScenario, _Progress]):
    """Distributed optimisation of the sum of private losses, with traitors.

    Attributes
    ----------
    network : Network
    matrix : (n, n) CSR
        The weights that parties give to their neighbours and to themselves.
    losses : PrivateLosses
        The losses of all parties.
    best : Optimum
        The coefficients that minimise the mean loss of all honest parties, and this loss.
    step_size : float
        The step size of the algorithm.
    estimates : (n, coefficients) array
        The current estimates. A traitor can send other vectors.
    traitors : (k,) array
        The traitors' node ids, ascending.

    References
    ----------
    .. [1] S. Sundaram, B. Gharesifard, "Distributed optimization under adversarial nodes", IEEE Transactions on
           Automatic Control 64 (2019) 1063-1076, doi:10.1109/TAC.2018.2836919.

    Examples
    --------
    Three parties find the mean of their private numbers.

    >>> model = Optimisation(data="given(targets=[1, 2, 6])", network="complete(n=3)", rng=1).run()
    >>> model.estimates.ravel().round(6), model.best.coefficients
    (array([3., 3., 3.]), array([3.]))
    """

    Scenario = OptimisationScenario
    headlines = ("distance", "steps")
    result_rules = ResultRules(plain_names={"loss": "loss_function"})
    reported_assumptions = Assumptions(choices=("algorithm", "rule"))
    has: ClassVar[Collection[str]] = (Feature.NETWORK, Feature.OPINIONS)
    _draws_values = True
    theory: ClassVar[Collection[str]] = (Theory.OPTIMISATION,)
    quantity = ("estimates", "1")
    properties: ClassVar[tuple[Property, ...]] = PROPERTIES
    outcomes: ClassVar[dict[str, Column]] = {
        "nodes": Column.of_parties("parties in the network", worse="neither"),
        "messages": Column.of_messages(
            "vectors that parties sent to their neighbours; those that silent traitors withheld count too",
            worse="neither",
        ),
        "step_size": Column.of_number("step size of the algorithm", worse="neither"),
        "distance": Column.of_opinion(
            "largest distance of a final honest estimate from the optimum, over all coefficients",
            worse="higher",
            is_magnitude=True,
        ),
        "range": Column.of_opinion(
            "largest range of the final honest estimates, over all coefficients",
            worse="higher",
            is_magnitude=True,
        ),
        "excess_loss": Column.of_number(
            "mean honest loss at the mean of the final honest estimates, minus its minimum", worse="higher"
        ),
        "optimal_steps": Column(
            "Int64",
            "steps",
            "first step from which all honest estimates were within the tolerance of the optimum; missing if they were "
            "not at the end",
            worse="neither",
        ),
        "traitor_nodes": TRAITOR_NODES,
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        "disagreement": Column.of_opinion(
            "Euclidean norm of the honest estimates' deviations from their mean", is_magnitude=True
        ),
        "distance": Column.of_opinion(
            "largest distance of an honest estimate from the optimum, over all coefficients",
            is_magnitude=True,
        ),
    }
    party_outcomes: ClassVar[dict[str, Column]] = {
        "party": PARTY_POSITION,
        "label": Column.of_text("the node's name"),
        "role": Column.of_text("negotiator or traitor"),
        "estimate": Column.of_opinion("the party's estimate of the constant term"),
        "distance": Column.of_opinion(
            "distance of the party's estimate from the optimum, over all coefficients", is_magnitude=True
        ),
        "loss": Column.of_number("the party's own loss at its estimate"),
    }

    def setup(self) -> None:
        """Build the network, the private losses and the initial estimates, and compute the central optimum."""
        scenario = self.scenario
        self.network, self.matrix = scenario.build(self.seed.stream(Purpose.NETWORK))
        self.losses: PrivateLosses = scenario.private_losses(self.network, self.seed.stream(Purpose.DATA))
        self.step_size = scenario.step_size(self.matrix, self.losses)
        self.traitors = choose_traitor_nodes(
            self, self.network, scenario.placement, scenario.traitors, Optimisation._measure_harm
        )
        self._is_honest = ~np.isin(np.arange(self.network.n), self.traitors)
        self._honest_losses = self.losses.of(self._is_honest)
        self.best: Optimum = self._honest_losses.optimum()
        initial = self.seed.stream(Purpose.INITIAL)
        self._first = np.column_stack(
            [scenario.initial.opinions(self.network, initial) for _ in self.best.coefficients]
        ).astype(float)
        rule = scenario.rule.facing(scenario.traitors)
        self._exchange = Exchange(
            self.losses,
            self.network,
            self.matrix,
            rule,
            self.traitors,
            scenario.conduct,
            self.seed.stream(Purpose.CONDUCT),
        )
        self._state: State = scenario.algorithm.start(self._first, self._exchange)
        self._still = 0  # number of the last steps in which the estimates did not change
        self._end = "running"
        self._steps = [self._distances()]

    def _locate_traitors(self, placement: Placement) -> Hashable:
        [nodes] = draw_candidates(self, self.network, placement, self.scenario.traitors)
        return frozenset(nodes.tolist())

    def _measure_harm(self) -> tuple[float]:
        """Return the final distance from the optimum, which is infinite after an overflow."""
        distance = self._steps[self.counted_steps][1]
        return (np.inf if np.isnan(distance) else distance,)

    def advance(self) -> None:
        """Make one step of the algorithm, and end the run if the honest estimates are at rest or diverge."""
        before = self.estimates
        with np.errstate(over="ignore", invalid="ignore"):  # estimates can diverge
            self._state = self.scenario.algorithm.advance(
                self._state, self._exchange, self.step_size, self.clock
            )
            changes = np.abs(self.estimates - before)[self._is_honest]
            self._steps.append(self._distances())
        error, first = self._steps[-1][1], self._steps[0][1]
        if self._ends_at_rest(float(changes.max())):
            self._end = "settled"
        elif not error <= _DIVERGED * max(first, 1.0):
            self._end = "diverged"
        elif self.clock >= self.scenario.max_steps:
            self._end = "limit"
        self.running = self._end == "running"

    def _ends_at_rest(self, move: float) -> bool:
        """Note the greatest move of an honest estimate in this step, and return whether the run ends at rest."""
        scenario, exchange, wait = self.scenario, self._exchange, self._wait
        self._still = self._still + 1 if move <= scenario.rest else 0
        if wait.start and not move <= LEEWAY * scenario.rest:
            wait.interrupt()
        # estimates can pause while other parts of the state still change, but not for more steps than there are parts
        if not wait.start and self._still < len(self._state):
            return False

        # Only the run itself can show what a rule that cannot be tried does with later lies.
        is_tried = scenario.rule.takes_arrays
        watches_lies = not is_tried and scenario.traitors > 0 and has_recurring_lies(scenario.conduct)
        if not wait.start:
            if is_tried and exchange.can_later_lies_move_parties(scenario.rest):
                return False
            progress = _Progress(self.estimates.copy(), exchange.messages, exchange.lied)
            wait.begin(self.clock, progress, lasts_until_limit=watches_lies)

        if not (is_tried or watches_lies) and exchange.can_later_lies_move_parties(scenario.rest):
            return False
        return wait.try_to_end(self.clock, is_at_limit=self.clock >= scenario.max_steps)

    def _end_at_rest(self) -> None:
        self._end = "settled"
        self.running = False

    @property
    def _has_ended_itself(self) -> bool:
        return self._end != "running"

    @property
    def _counted(self) -> _Progress:
        """The progress after the steps that count."""
        return self._wait.counted or _Progress(self.estimates, self._exchange.messages, self._exchange.lied)

    def _distances(self) -> tuple[float, float]:
        """Return the disagreement of the honest estimates, and their largest distance from the optimum."""
        honest = self.estimates[self._is_honest]
        error = float(np.abs(honest - self.best.coefficients).max())
        return disagreement(honest), error

    @property
    def estimates(self) -> Values:
        """The current estimates, (n, coefficients)."""
        return self._state[0]

    @property
    def opinions(self) -> Values:
        """The estimate of the constant term of each party, (n,)."""
        return self.estimates[:, 0].copy()

    @property
    def mean_quotes(self) -> Values:
        """The mean of the constant terms that each traitor sent in the last step, (n,); NaN means silence."""
        return self._exchange.stated(self.opinions)

    def _read_values(self) -> Reading:
        speakers, quotes = self._exchange.get_latest_quotes()
        return self.opinions, (speakers, speakers, quotes)

    def judge(self) -> list[Judgement]:
        last = self._counted.estimates[self._is_honest]
        gradients, curvature = self._honest_losses.scale_gradients(last.mean(axis=0))
        account = Account(
            steps=self.counted_steps,
            end=self._end,
            tolerance=self.scenario.tolerance,
            first=self._first[self._is_honest],
            last=last,
            nodes=np.flatnonzero(self._is_honest),
            optimum=self.best.coefficients,
            gradients=gradients,
            curvature=curvature,
            lied=self._counted.lied,
            awaits_lie=self._end in ("limit", "running") and self._still >= len(self._state),
        )
        return judge(account)

    # Columns ------------------------------------------------------------------------------------

    def outcome(self) -> dict[str, Any]:
        honest = self._counted.estimates[self._is_honest]
        distances = np.array([distance for _, distance in self._steps[: self.counted_steps + 1]])
        outside = np.flatnonzero(~(distances <= self.scenario.tolerance))
        since = int(outside[-1]) + 1 if len(outside) else 0
        return {
            "nodes": self.network.n,
            "messages": self._counted.messages,
            "step_size": self.step_size,
            "distance": float(distances[-1]),
            "range": float(np.ptp(honest, axis=0).max()),
            "excess_loss": self._honest_losses.mean(honest.mean(axis=0)) - self.best.loss,
            "optimal_steps": since if since < len(distances) else None,
            "traitor_nodes": self.format_party_names(self.traitors),
        }

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, disagreement and distance."""
        return rows_to_step_columns(self._steps[: self.counted_steps + 1], Optimisation.step_outcomes)

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return each party's estimate, its distance from the optimum, and its loss, at the last step that counts."""
        estimates = self._counted.estimates
        return {
            **self.build_identity_columns(self.network.n, self.traitors),
            "estimate": estimates[:, 0].copy(),
            "distance": np.abs(estimates - self.best.coefficients).max(axis=1),
            "loss": self.losses.values(estimates),
        }
