"""Biased averaging: parties average their opinions, but a bias disturbs some of them.

Some parties have a fault. In every step, a constant or growing bias changes their opinions, or their sensors measure
their own opinions with a constant error. Plain averaging then ends with a persistent disagreement. A controller with an
integrator can remove it.

**Emergence.** The controller and the kind of bias determine whether parties agree, and whether their mean opinion stays
the same.
**Objectives.** Each party reduces its disagreement with its neighbours.
**Sensing.** A party knows the differences between its own opinion and those of its neighbours. It knows nothing about
the bias.
"""

from collections.abc import Collection
from typing import Annotated, Any, ClassVar, Literal

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, PositiveFloat, model_validator
from scipy.sparse import csr_array

from ...agents.regulation.controllers import Controller, State, controllers
from ...agents.regulation.controllers.average_estimator import AverageEstimator
from ...core.columns import Column
from ...core.errors import InputError
from ...core.fields import Number
from ..declarations import Assumptions, Feature, Theory
from ..limits import PLACED, Sizes
from ..networks.built import build_undirected_network
from ..networks.laplacian import laplacian
from ..networks.network import Network
from ..networks.spectrum import spectrum
from ..networks.topologies import Topology, topologies
from ..openings import Opening, openings
from ..opinions.columns import sd, sd_column
from ..opinions.final_wait import LEEWAY
from ..opinions.patience import declare_patience_field, list_idle_patience, may_act_later
from ..opinions.reductions import disagreement
from ..opinions.rounding import advise_on_rounding
from ..opinions.waiting_models import SingleWaitModel
from ..parties.scenario import PartyScenario
from ..parties.tables import Parties, declare_parties_field
from ..placements import Placement, placements
from ..placements._search import choose_traitor_nodes
from ..records import PARTY_POSITION, rows_to_step_columns
from ..seeds import Purpose
from ..verdict import Judgement, Kind, Property, Status

__all__ = ["BiasedAveraging"]

Values = NDArray[np.float64]

_REST = 1e-4  # deviations rest if they change by less than this share of the tolerance
_DIVERGED = 1e12


class BiasedAveragingScenario(PartyScenario):
    """Parameters of `BiasedAveraging`."""

    controller: Annotated[Controller, *controllers.choice] = controllers.option(
        "integral", "rule by which parties average their opinions"
    )
    network: Annotated[Topology, *topologies.choice] = topologies.option(
        "petersen", "network of the parties; directions are ignored"
    )
    initial: Annotated[Opening, *openings.choice] = openings.option("uniform", "initial opinions")
    biased: int = Field(1, ge=0, description="number of parties with a bias")
    placement: Annotated[Placement, *placements.choice] = placements.option(
        "random", "placement of the parties with a bias"
    )
    kind: Literal["constant", "growing", "sensor"] = Field(
        "constant",
        description="kind of bias: it changes the opinion by the same amount in each step (constant), by an amount "
        "that grows in each step (growing), or it is a constant error of the party's sensor (sensor)",
    )
    bias: Number = Field(
        0.1,
        description="size of the bias: change of the opinion in each step, growth of this change in each step, or "
        "error of the sensor",
    )
    allow_unstable: bool = Field(
        False, description="whether to allow gains with which the disagreement does not vanish"
    )
    tolerance: PositiveFloat = Field(
        1e-6, description="largest range of opinions that counts as agreement, in units of opinion"
    )
    patience: int = declare_patience_field()
    max_steps: int = Field(5000, ge=1, le=10_000_000, description="maximal number of steps in a run")
    parties: Parties = declare_parties_field()

    keeps_directions: ClassVar[bool] = False
    per_party: ClassVar[tuple[str, ...]] = ()
    sometimes_idle: ClassVar[tuple[str, ...]] = ("patience",)

    @property
    def waits_at_rest(self) -> bool:
        """Whether code of the user may act after a quiet step, so that a run needs `patience` such steps."""
        return may_act_later(self.controller, "advance")

    def idle_settings(self) -> list[str]:
        """Also return a sentence for needless patience."""
        return super().idle_settings() + list_idle_patience(self, waits=self.waits_at_rest)

    def limited_sizes(self) -> Sizes:
        return {PLACED: self.placement.tried * self.biased}

    @model_validator(mode="after")
    def _fits(self) -> BiasedAveragingScenario:
        """Check the gains and the placement, if the network is the same in every replicate."""
        if not self.network.is_random:
            rng = np.random.default_rng(0)
            network = self.build(rng)
            self.placement.check_fit(network, self.biased)
            self.initial.opinions(network, rng)
            self.tuned(network)
        return self

    def build(self, rng: np.random.Generator) -> Network:
        """Return the network, which must be connected and have enough parties."""
        network = build_undirected_network(self.topology, rng).require_connected(offers_any=False)
        if self.biased > network.n:
            raise InputError(
                f"biased={self.biased}, but {network.name} has {network.n} nodes",
                f"use biased <= {network.n}",
            )
        return network

    def tuned(self, network: Network) -> Controller:
        """Return the controller with all gains.

        Raises
        ------
        InputError
            If the gains are not stable on this network, unless `allow_unstable` is true.
        """
        modes = spectrum(network)
        controller = self.controller.tuned(modes.lambda_2, modes.lambda_n)
        eigenvalues = (
            np.array([modes.lambda_2, modes.lambda_n]) if modes.eigenvalues is None else modes.eigenvalues[1:]
        )
        if not self.allow_unstable and not controller.is_stable(eigenvalues):
            raise InputError(
                f"controller={self.controller}: with these gains, the opinions on {network.name} diverge",
                "use smaller gains, leave them out to get stable ones, or set allow_unstable=true to see the "
                "divergence",
                changes=[("allow_unstable", "true")],
            )
        return controller


class BiasedAveraging(SingleWaitModel[BiasedAveragingScenario, Values]):
    """Distributed averaging with a bias, and controllers that remove its effect.

    Attributes
    ----------
    network : Network
    laplacian : (n, n) CSR
        The Laplacian matrix of the network.
    controller : Controller
        The controller with all gains.
    bias : (n,) array
        The bias of each party.
    opinions : (n,) array

    Examples
    --------
    An integrator removes the disagreement, but the mean opinion moves by 0.01 in each step.

    >>> for controller in "proportional", "integral":
    ...     run = BiasedAveraging(controller=controller, rng=1).run()
    ...     print(controller, run.verdict.agreement, round(run.outcome()["drift"], 4))
    proportional violated 0.01
    integral held 0.01
    """

    Scenario = BiasedAveragingScenario
    headlines = ("final_disagreement", "mean_error", "drift")
    reported_assumptions = Assumptions(choices=("controller", "kind"))
    has: ClassVar[Collection[str]] = (Feature.NETWORK, Feature.OPINIONS)
    _draws_values = True
    theory: ClassVar[Collection[str]] = (Theory.INTEGRAL_ACTION,)
    properties: ClassVar[tuple[Property, ...]] = (
        Property(
            "agreement",
            Kind.SAFETY,
            "at the end of the run, the range of the opinions is within the tolerance",
            "a party has a bias",
            violation="the run ended, and the opinions still differed",
            success="all parties agreed",
            dates_violation=False,
        ),
        Property(
            "validity",
            Kind.SAFETY,
            "at the end of the run, the mean opinion is the mean of the initial opinions, up to the tolerance",
            "a party has a bias",
            violation="the parties had moved away from their first mean opinion",
        ),
        Property(
            "termination",
            Kind.LIVENESS,
            "the differences between the opinions come to rest",
            "an opinion changed",
            violation="the differences between the opinions still changed",
            success="the differences between the opinions came to rest",
        ),
    )
    outcomes: ClassVar[dict[str, Column]] = {
        "nodes": Column.of_parties("parties in the network", worse="neither"),
        "largest_eigenvalue": Column.of_number(
            "largest eigenvalue lambda_n of the network's Laplacian matrix", worse="neither"
        ),
        "proportional_gain": Column.of_number("gain a of the controller", worse="neither"),
        "integral_gain": Column.of_number(
            "gain b of the controller; missing if it has none", worse="neither"
        ),
        "initial_disagreement": Column.of_opinion(
            "Euclidean norm of the initial opinions' deviations from their mean",
            worse="neither",
            is_magnitude=True,
        ),
        "final_disagreement": Column.of_opinion(
            "Euclidean norm of the final opinions' deviations from their mean",
            worse="higher",
            is_magnitude=True,
        ),
        "initial_sd": sd_column("initial opinions", worse="neither"),
        "final_sd": sd_column("final opinions", worse="higher"),
        "range": Column.of_opinion("range of the final opinions", worse="higher", is_magnitude=True),
        "mean_error": Column.of_opinion(
            "final mean opinion minus the mean of the initial opinions", worse="neither"
        ),
        "drift": Column.of_opinion("change of the mean opinion in the last step", worse="neither"),
        "biased_nodes": Column(
            "string",
            "1",
            "names of the parties with a bias, or their node ids if the parties have no names; empty if there are none",
        ),
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        "disagreement": Column.of_opinion(
            "Euclidean norm of the opinions' deviations from their mean", is_magnitude=True
        ),
        "mean": Column.of_opinion("mean opinion"),
        "sd": sd_column("opinions", worse="higher"),
    }
    party_outcomes: ClassVar[dict[str, Column]] = {
        "party": PARTY_POSITION,
        "label": Column.of_text("the node's name"),
        "opinion": Column.of_opinion("the party's opinion"),
        "bias": Column.of_opinion("the party's bias"),
    }

    def setup(self) -> None:
        """Build the network, and choose the parties with a bias."""
        scenario = self.scenario
        self.network = scenario.build(self.seed.stream(Purpose.NETWORK))
        self.laplacian: csr_array = laplacian(self.network)
        self.controller = scenario.tuned(self.network)
        self._nodes = choose_traitor_nodes(
            self, self.network, scenario.placement, scenario.biased, BiasedAveraging._measure_harm
        )
        sizes = np.zeros(self.network.n)
        sizes[self._nodes] = scenario.bias
        self.bias: Values = sizes
        initial_rng = self.seed.stream(Purpose.INITIAL)
        self._initial = scenario.initial.opinions(self.network, initial_rng).astype(float)
        self._state: State = self.controller.start(self._initial)
        self._steps = [self._measured()]
        self._still = 0  # number of the last steps in which the deviations did not change
        self._end = "running"

    def _measure_harm(self) -> tuple[int, float]:
        """Return the number of violated properties and the final range."""
        return len(self.verdict.violated), float(np.ptp(self._counted_opinions))

    def advance(self) -> None:
        """Let the controller change the opinions, and add the bias."""
        scenario = self.scenario
        before, is_error = self._deviations(), scenario.kind == "sensor"
        error = self.bias if is_error else np.zeros_like(self.bias)
        opinions, *memory = self.controller.advance(self._state, self.laplacian, self._initial, error)
        if not is_error:
            opinions = opinions + self.bias * (self.clock if scenario.kind == "growing" else 1)
        self._state = opinions, *memory
        self._steps.append(self._measured())
        move = float(np.abs(self._deviations() - before).max())
        self._still = self._still + 1 if move <= _REST * scenario.tolerance else 0

        wait = self._wait
        if wait.start and not self._is_quiet(move):
            wait.interrupt()
        # Deviations can pause while an integrator still changes. They follow a linear recurrence, with one order for
        # each part of the state and one for the bias, so after as many steps without a change they rest.
        if not wait.start and self._still > len(self._state) and self._is_validity_decided():
            wait.begin(self.clock, self.opinions)

        if wait.try_to_end(self.clock, is_at_limit=self.clock >= scenario.max_steps):
            self._end = "settled"
        elif self._steps[-1][0] > _DIVERGED * max(self._steps[0][0], scenario.tolerance, abs(scenario.bias)):
            self._end = "diverged"
        elif self.clock >= scenario.max_steps:
            self._end = "limit"
        self.running = self._end == "running"

    def _is_quiet(self, move: float) -> bool:
        """Return whether the deviations still rest, and the mean has neither left nor entered its tolerance."""
        tolerance, first_mean = self.scenario.tolerance, self._steps[0][1]
        was_valid, is_valid = (abs(mean - first_mean) <= tolerance for _, mean in self._steps[-2:])
        return move <= LEEWAY * _REST * tolerance and was_valid == is_valid

    def _end_at_rest(self) -> None:
        self._end = "settled"
        self.running = False

    @property
    def _has_ended_itself(self) -> bool:
        return self._end != "running"

    @property
    def _counted_opinions(self) -> Values:
        """The opinions after the steps that count, (n,)."""
        return self.opinions if self._wait.counted is None else self._wait.counted

    def _is_validity_decided(self) -> bool:
        """Return whether the mean opinion is at rest, or has left its tolerance and will move on for ever."""
        scenario = self.scenario
        if scenario.kind == "sensor" or not self.bias.any():  # nothing moves the mean
            return True

        earlier, mean = (mean for _, mean in self._steps[-2:])
        # with this controller and this bias, the mean has a limit
        if isinstance(self.controller, AverageEstimator) and scenario.kind == "constant":
            return abs(mean - earlier) <= _REST * scenario.tolerance
        return abs(mean - float(self._initial.mean())) > scenario.tolerance

    @property
    def opinions(self) -> Values:
        """The current opinions, (n,)."""
        return self._state[0].copy()

    def _deviations(self) -> Values:
        """Return the difference between each opinion and their mean, (n,)."""
        deviations: Values = self._state[0] - self._state[0].mean()
        return deviations

    def _measured(self) -> tuple[float, float]:
        """Return the disagreement and the mean opinion."""
        return disagreement(self._state[0]), float(self._state[0].mean())

    def judge(self) -> list[Judgement]:
        opinions, steps = self._counted_opinions, self.counted_steps
        spread, shift = float(np.ptp(opinions)), self._steps[steps][1] - float(self._initial.mean())
        vacuous = not self.bias.any()
        extremes = int(np.argmin(opinions)), int(np.argmax(opinions))
        agreed = self._judged(spread, f"the opinions differ by {spread:.3g}", extremes, vacuous=vacuous)
        valid = self._judged(abs(shift), f"the mean moved by {shift:.3g}", (), vacuous=vacuous)
        ended = Judgement(Status.INCONCLUSIVE, reason=f"not finished after {self.clock} steps")
        if self._end == "settled":
            ended = Judgement(Status.HELD, steps, vacuous=bool((opinions == self._initial).all()))
        elif self._end == "diverged":
            ended = Judgement(Status.VIOLATED, self.clock, reason="the opinions diverged")
        return [agreed, valid, ended]

    def _judged(
        self, difference: float, reason: str, witnesses: tuple[int, ...], *, vacuous: bool
    ) -> Judgement:
        steps = self.counted_steps
        if difference <= self.scenario.tolerance:
            return Judgement(Status.HELD, steps, vacuous=vacuous)

        size = float(np.abs([self._initial, self._counted_opinions]).max())
        advice = advise_on_rounding(difference, size=size, steps=steps)
        reason += advice
        if advice and self._end == "settled":
            return Judgement(Status.INCONCLUSIVE, reason=reason)
        if self._end in ("running", "limit"):
            return Judgement(Status.INCONCLUSIVE, reason=f"not finished after {self.clock} steps; {reason}")
        return Judgement(Status.VIOLATED, steps, witnesses, reason)

    # Columns ------------------------------------------------------------------------------------

    def outcome(self) -> dict[str, Any]:
        steps = self._steps[: self.counted_steps + 1]
        means = [mean for _, mean in steps]
        return {
            "nodes": self.network.n,
            "largest_eigenvalue": spectrum(self.network).lambda_n,
            "proportional_gain": self.controller.proportional,
            "integral_gain": getattr(self.controller, "integral", np.nan),
            "initial_disagreement": self._steps[0][0],
            "final_disagreement": steps[-1][0],
            "initial_sd": sd(self._steps[0][0], self.network.n),
            "final_sd": sd(steps[-1][0], self.network.n),
            "range": float(np.ptp(self._counted_opinions)),
            "mean_error": means[-1] - float(self._initial.mean()),
            "drift": means[-1] - means[-2] if self.clock else 0.0,
            "biased_nodes": self.format_party_names(self._nodes),
        }

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, disagreement, mean and standard deviation."""
        rows = [
            (norm, mean, sd(norm, self.network.n)) for norm, mean in self._steps[: self.counted_steps + 1]
        ]
        return rows_to_step_columns(rows, BiasedAveraging.step_outcomes)

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return the opinion and the bias of each party, at the last step that counts."""
        identities = self.build_identity_columns(self.network.n)
        return {**identities, "opinion": self._counted_opinions, "bias": self.bias}
