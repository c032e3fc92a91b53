"""Swarm: robots in the plane move according to the robots that they see.

At the start, the robots are at random positions in a square. In every step, each robot sees all robots within its
sight, and chooses its velocity by its behaviour. Depending on the behaviour, the robots meet at a point, take a
formation, fly in the same direction, or spread over the square. Some robots can be traitors, which move differently.
Robots can also avoid collisions.

**Emergence.** The behaviour, the sight, the noise and the traitors determine whether the robots reach their common
goal.
**Objectives.** Robots pursue no own goal. They apply their behaviour in every step, and do not learn.
**Sensing.** A robot sees the positions and velocities of the robots within its sight. It does not know which of them
are traitors.
"""

from collections.abc import Collection
from typing import Annotated, Any, ClassVar, NamedTuple

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, NonNegativeFloat, PositiveFloat, model_validator

from ...agents.conducts import Conduct, View, conducts
from ...agents.conducts._each_traitor import quote_for_traitors
from ...agents.negotiator import Negotiator
from ...agents.swarm.behaviours import Behaviour, Scene, behaviours
from ...agents.traitor import Traitor
from ...core.columns import Column
from ...core.errors import InputError
from ..declarations import Assumptions, Feature, ResultRules, Theory
from ..limits import PARTIES, SEEN, Sizes
from ..networks.built import check_enough_honest_parties
from ..opinions.final_wait import LEEWAY
from ..opinions.patience import declare_patience_field, list_idle_patience, may_act_later, may_lie_later
from ..opinions.reductions import disagreement
from ..opinions.waiting_models import SingleWaitModel
from ..parties.hooks import conduct_calls, ignored_hooks
from ..records import list_entry_names, rows_to_step_columns
from ..scenario import Scenario
from ..seeds import Purpose
from ..swarm.judge import PROPERTIES, Account, judge
from ..swarm.plane import Plane, keep_apart
from ..verdict import Judgement, Property

__all__ = ["Swarm"]

Values = NDArray[np.float64]

_REST_SHARE = 1e-3  # a robot rests if it moves less than this share of the tolerance


class SwarmScenario(Scenario):
    """Parameters of `Swarm`."""

    behaviour: Annotated[Behaviour, *behaviours.choice] = behaviours.option(
        "vicsek", "how robots choose their motion"
    )
    robots: int = Field(100, ge=2, le=10_000_000, description="number of robots")
    side: float = Field(5.0, gt=0, le=1e9, description="side length of the square in which the robots start")
    sight: float = Field(1.0, gt=0, le=1e9, description="greatest distance at which robots see each other")
    speed: float = Field(0.1, gt=0, le=1e9, description="greatest distance that a robot moves in a step")
    noise: float = Field(
        0.0,
        ge=0,
        le=2 * np.pi,
        description="in each step, each robot turns by a random angle of at most half of this number",
        json_schema_extra={"unit": "rad"},
    )
    clearance: NonNegativeFloat = Field(
        0.0, description="smallest distance that robots keep, traitors too; 0: they do not avoid collisions"
    )
    traitors: int = Field(0, ge=0, description="number of traitors: robots that move differently")
    conduct: Annotated[Conduct, *conducts.choice] = conducts.option(
        "stubborn", "behaviour of the traitors: it chooses both parts of their velocity"
    )
    tolerance: PositiveFloat = Field(
        1e-3, description="largest difference between robots that counts as agreement on their goal"
    )
    patience: int = declare_patience_field()
    max_steps: int = Field(500, ge=1, le=10_000_000, description="maximal number of steps in a run")

    sometimes_idle: ClassVar[tuple[str, ...]] = ("patience",)

    @property
    def waits_at_rest(self) -> bool:
        """Whether code of the user may act after a quiet step, so that a run needs `patience` such steps."""
        return may_act_later(self.behaviour, "velocities") or (
            self.traitors > 0 and may_lie_later(self.conduct)
        )

    def idle_settings(self) -> list[str]:
        """Return a sentence if the user's conduct has hooks that robots never call, and for needless patience."""
        calls = conduct_calls(self.conduct, "check", "quote") if self.traitors else []
        return [*ignored_hooks(calls), *list_idle_patience(self, waits=self.waits_at_rest)]

    @classmethod
    def accepts(cls, parameter: str, entry: str) -> bool:
        """Return whether a parameter accepts a catalogue entry. A conduct must be able to quote opinions."""
        return parameter != "conduct" or conducts[entry].works_on("opinions")

    def limited_sizes(self) -> Sizes:
        """Return the robots, and the pairs that see each other at the start. `Plane.pairs` checks later steps."""
        # A robot sees a disc, which covers this share of the square.
        seen_share = min(np.pi * min(self.sight / self.side, 1) ** 2, 1)
        if not self.behaviour.wraps:  # the square has borders, instead of being a torus
            # robots near the border see fewer others, but at least a quarter as many
            seen_share /= 4
        all_pairs = self.robots * (self.robots - 1) / 2
        return {PARTIES: self.robots, SEEN: all_pairs * seen_share}

    @model_validator(mode="after")
    def _fits(self) -> SwarmScenario:
        """Check that the numbers fit together."""
        self.conduct.check(opinions=True)
        check_enough_honest_parties(self.traitors, f"robots={self.robots}", self.robots)
        if self.behaviour.wraps and self.sight > self.side / 2:
            raise InputError(
                f"sight={self.sight:g}: behaviour={self.behaviour} needs a side of at least twice the sight, "
                "because robots would see each other on both sides",
                f"use side={2 * self.sight:g}",
                setting="sight",
                changes=[("side", f"{2 * self.sight:g}")],
            )
        if self.clearance and self.sight < self.clearance + 2 * self.speed:
            raise InputError(
                f"clearance={self.clearance:g}: robots see others too late to avoid them",
                f"use a sight of at least {self.clearance + 2 * self.speed:g}, which is the clearance plus twice "
                "the speed",
                setting="clearance",
            )
        return self


class _SwarmRules(ResultRules):
    def mark_planned_lengths(self, runs: Any) -> Any:
        """Mark the flocks, which never rest. The default behaviour is one of them."""
        return "behaviour" not in runs or runs["behaviour"].astype(str).str.match(
            "vicsek|cucker-smale", na=False
        )


class _Progress(NamedTuple):
    """What the results need of a step."""

    scene: Scene
    positions: Values
    velocities: Values
    nearest: tuple[float, int, tuple[int, ...]]
    last_step_apart: int


class Swarm(SingleWaitModel[SwarmScenario, _Progress]):
    """Robots in the plane that meet, take a formation, fly together or cover an area.

    Attributes
    ----------
    positions : (n, 2) array
        The current positions. To start from your own positions, change this array before the first step.
    velocities : (n, 2) array
        The way that each robot wanted to move in the last step. Robots that avoid collisions can move less.
    traitors : (k,) array
        The traitors' numbers. These are the first robots; their positions are as random as those of the others.
    scene : Scene
        The robots, and the pairs that see each other now.

    Examples
    --------
    >>> model = Swarm(behaviour="rendezvous", robots=30, sight=3, rng=1).run()
    >>> str(model.verdict.agreement), bool(model.positions.std(axis=0).max() < 1e-3)
    ('held', True)
    """

    Scenario = SwarmScenario
    party_nouns = ("robot", "robots")
    headlines = ("order", "final_disagreement", "groups")
    result_rules = _SwarmRules()
    reported_assumptions = Assumptions(choices=("behaviour",))
    has: ClassVar[Collection[str]] = (Feature.OPINIONS, Feature.MOTION)
    _draws_values = True
    _common: Values | None = None
    """The goal vectors of all robots after the latest step, so that a picture need not ask the behaviour again."""
    _waiting_positions: Values | None = None
    """A copy of the positions after the latest step of a wait."""
    theory: ClassVar[Collection[str]] = (Theory.FLOCKS,)
    properties: ClassVar[tuple[Property, ...]] = PROPERTIES
    outcomes: ClassVar[dict[str, Column]] = {
        "order": Column.of_number(
            "length of the mean direction of the honest robots, as a mean over the second half of the steps: 1 if all "
            "move in the same direction, and almost 0 if directions are random; missing if no robot moves"
        ),
        "final_disagreement": Column(
            "float64",
            "distance",
            "final disagreement of the honest robots, as in the frame of steps",
            definition="final disagreement of the honest robots",
        ),
        "groups": Column("int64", "groups", "groups of honest robots at the end that do not see each other"),
        "alone": Column("int64", "robots", "honest robots that see no other honest robot at the end"),
        "nearest": Column(
            "float64",
            "distance",
            "smallest distance between two honest robots that saw each other, over all steps; missing if none did, or "
            "if robots do not avoid collisions",
        ),
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        "disagreement": Column(
            "float64",
            "distance",
            "how far the honest robots are from their common goal: Euclidean norm of the deviations from the mean of "
            "their positions (rendezvous), of the differences between positions and places (formation), of their "
            "velocities (flocks), or of their ways to the centroids of their cells (coverage)",
        ),
        "order": Column.of_number(
            "length of the mean direction of the honest robots; missing if no robot moves"
        ),
    }
    party_outcomes: ClassVar[dict[str, Column]] = {
        "party": Column.of_integer("number of the robot"),
        "label": Column.of_text("name of the robot"),
        "role": Column.of_text("negotiator or traitor"),
        "x": Column("float64", "distance", "first coordinate of the robot"),
        "y": Column("float64", "distance", "second coordinate of the robot"),
        "velocity_x": Column("float64", "distance", "first part of the velocity, per step"),
        "velocity_y": Column("float64", "distance", "second part of the velocity, per step"),
    }

    def setup(self) -> None:
        """Place the robots at random positions."""
        scenario = self.scenario
        self.quantity = (f"horizontal {scenario.behaviour.quantity}", "distance")
        n = scenario.robots
        rng = self.seed.stream(Purpose.INITIAL)
        self.plane = Plane(scenario.side, wraps=scenario.behaviour.wraps)
        self.positions: Values = self.plane.scatter(n, scenario.clearance, rng)
        self.traitors: NDArray[np.intp] = np.arange(scenario.traitors)
        self._honest: slice = slice(scenario.traitors, None)  # the traitors are the first robots
        self.velocities: Values = np.zeros((n, 2))
        if scenario.behaviour.is_flock:
            self.velocities = scenario.speed * _make_unit_vectors(rng.uniform(0, 2 * np.pi, n))
        self._opening = self.velocities[self.traitors].ravel()  # the first velocities of the traitors
        self._noise_rng = self.seed.stream(Purpose.MOTION)
        self._luck = self.seed.stream(Purpose.CONDUCT)

        # the smallest distance between two honest robots so far, its step, and the two robots
        self._nearest: tuple[float, int, tuple[int, ...]] = (np.inf, 0, ())
        self._at_rest = False
        self._update_scene()
        self._initial_goal_vectors = self._compute_goal_vectors(self.scene)
        self._last_step_apart = -1  # the latest step at which the robots were not at their goal
        self._steps = [self._measure_step()]  # for each step: the disagreement and the order

    def advance(self) -> None:
        """Let all robots choose their velocities, and move them."""
        scenario = self.scenario
        if self.clock == 1:
            self._update_scene()  # the user can have changed the positions
        elif self._wait.start and self._has_user_moved_robots():
            self._wait.interrupt()
            self._update_scene()

        scene = self.scene
        wanted = scenario.behaviour.velocities(scene)
        if scenario.noise:
            angles = scenario.noise * (self._noise_rng.random(len(wanted)) - 0.5)
            wanted = _rotate_vectors(wanted, angles)
        if scenario.traitors:
            wanted = np.concatenate([self._choose_traitor_velocities(wanted), wanted[self._honest]])
        self.velocities = _limit_lengths(wanted, scenario.speed)

        moves = self.velocities
        if scenario.clearance:
            # `scene.gaps` has the vector between the two robots of each pair
            moves = keep_apart(moves, scene.pairs, scene.gaps, scenario.clearance)
        self.positions = self.plane.inside(self.positions + moves)  # on a torus, robots wrap around

        self._update_scene()
        self._steps.append(self._measure_step())
        self._at_rest = self._ends_at_rest(float(np.abs(moves).max()))
        self.running = not self._at_rest

    def _has_user_moved_robots(self) -> bool:
        """Return whether the positions have changed since the latest step of a wait."""
        if self._waiting_positions is None:
            return False
        move = np.abs(self.positions - self._waiting_positions).max()
        return bool(move > LEEWAY * _REST_SHARE * self.scenario.tolerance)

    def _ends_at_rest(self, move: float) -> bool:
        """Note the greatest move of a robot in this step, and return whether the run ends at rest."""
        wait = self._wait
        resting_move = _REST_SHARE * self.scenario.tolerance
        if wait.start and not move <= LEEWAY * resting_move:
            wait.interrupt()
        if not wait.start and move <= resting_move:
            wait.begin(self.clock, self._counted)
        if wait.start:
            self._waiting_positions = self.positions.copy()
        return wait.try_to_end(self.clock, is_at_limit=self.clock >= self.scenario.max_steps)

    def _end_at_rest(self) -> None:
        self._at_rest = True
        self.running = False

    @property
    def _has_ended_itself(self) -> bool:
        return self._at_rest or self.clock >= self.scenario.max_steps

    @property
    def _counted(self) -> _Progress:
        """The progress after the steps that count."""
        return self._wait.counted or _Progress(
            self.scene, self.positions, self.velocities, self._nearest, self._last_step_apart
        )

    def _update_scene(self) -> None:
        """Find all pairs of robots that see each other, and note if two honest ones are nearer than any before."""
        scenario = self.scenario
        pairs = self.plane.pairs(self.positions, scenario.sight)
        self.scene = Scene(
            self.positions,
            self.velocities,
            pairs,
            scenario.sight,
            scenario.speed,
            scenario.side,
            self.plane.wraps,
        )
        if scenario.clearance:
            self._record_nearest_pair()

    def _record_nearest_pair(self) -> None:
        """Update `_nearest` if two honest robots that see each other are nearer than any two before."""
        pairs = self.scene.pairs
        is_honest_pair = (pairs >= self.scenario.traitors).all(axis=1)
        distances = np.where(is_honest_pair, np.hypot(*self.scene.gaps.T), np.inf)
        smallest_so_far, _, _ = self._nearest
        if len(distances) and distances.min() < smallest_so_far:
            index = int(distances.argmin())
            self._nearest = float(distances[index]), self.clock, tuple(sorted(pairs[index].tolist()))

    def _choose_traitor_velocities(self, wanted: Values) -> Values:
        """Return the velocities of the traitors, (k, 2). A silent traitor stands still.

        A conduct lies about single numbers. It therefore gets both parts of each traitor's velocity as separate
        quotes, in flat arrays of the length 2k. `wanted` has the velocities that all robots would choose honestly.
        """
        speed = self.scenario.speed
        own = wanted[self.traitors].ravel()
        honest = wanted[self._honest]
        # Each traitor sees the same least, greatest and mean velocity of the honest robots.
        traitors = len(self.traitors)
        honest_mean = np.tile(honest.mean(axis=0), traitors)
        luck = self._luck.random(len(own)) if self.scenario.conduct.needs_luck else np.zeros(len(own))
        view = View(
            step=self.clock,
            own=own,
            opening=self._opening,
            listener=honest_mean,  # a robot has no single listener, so the mean stands for it
            low=np.full(len(own), -speed),
            high=np.full(len(own), speed),
            honest_low=np.tile(honest.min(axis=0), traitors),
            honest_high=np.tile(honest.max(axis=0), traitors),
            honest_mean=honest_mean,
            turn=np.zeros(len(own)),  # the position of this listener among all, so always the first
            luck=luck,
        )
        quotes = quote_for_traitors(self.scenario.conduct, self.traitors.repeat(2), view)
        velocities: Values = np.nan_to_num(quotes, nan=0.0).reshape(-1, 2)  # NaN is silence
        return velocities

    def _compute_goal_vectors(self, scene: Scene) -> Values:
        """Return a vector for each of the h honest robots, (h, 2). They have reached their goal if all are equal.

        The behaviour chooses the vector: for example, the position for a rendezvous, and the velocity for a flock.
        """
        common: Values = self.scenario.behaviour.common(scene)
        if scene is self.scene:
            self._common = common
        return common[self._honest]

    def _measure_step(self) -> tuple[float, float]:
        """Return the disagreement and the order of the honest robots, and note if they are not at their goal."""
        velocities = self.velocities[self._honest]
        lengths = np.hypot(*velocities.T)
        moving = lengths > 0
        order = np.nan  # the length of the mean direction: 1 if all robots move the same way
        if moving.any():
            # `np.compress` selects the moving robots like a mask
            directions = np.compress(moving, velocities, axis=0)
            directions /= np.compress(moving, lengths)[:, None]
            order = float(np.hypot(*directions.mean(axis=0)))

        goal_vectors = self._compute_goal_vectors(self.scene)
        is_at_goal = np.ptp(goal_vectors, axis=0).max() <= self.scenario.tolerance
        if not is_at_goal:
            self._last_step_apart = self.clock
        return disagreement(goal_vectors), order

    @property
    def opinions(self) -> Values:
        """The first part of the vector that is equal for all robots if they have reached their goal, (n,).

        It is the first coordinate of the position (rendezvous), of the difference between position and place
        (formation), of the velocity (flocks), or of the way to the centroid of the cell (coverage).
        """
        common = self._common
        if common is None or self.clock == 0:  # the user can have changed the positions
            common = self.scenario.behaviour.common(self.scene)
        return common[:, 0].copy()

    def neighbours(self, node: int) -> list[int]:
        """Return the robots that a robot sees."""
        first, second = self.scene.pairs.T  # each pair occurs once, so the robot can be on either side
        return sorted([*second[first == node].tolist(), *first[second == node].tolist()])

    def parties(self) -> None:
        """Create a `Negotiator` or a `Traitor` for each robot."""
        for robot in range(len(self.positions)):
            agent_class = Traitor if robot < len(self.traitors) else Negotiator
            agent_class(self, robot)

    def _find_honest_groups(self) -> NDArray[np.int32]:
        """Return the group of each honest robot, (h,). Robots of different groups do not see each other."""
        # Number the honest robots from 0. The traitors then have negative numbers.
        counted = self._counted
        pairs = counted.scene.pairs - len(self.traitors)
        honest_pairs = pairs[(pairs >= 0).all(axis=1)]
        return self.plane.groups(counted.positions[self._honest], honest_pairs)

    def judge(self) -> list[Judgement]:
        counted = self._counted
        nearest, step, pair = counted.nearest
        account = Account(
            steps=self.counted_steps,
            running=self.running,
            tolerance=self.scenario.tolerance,
            first=self._initial_goal_vectors,
            last=self._compute_goal_vectors(counted.scene),
            nodes=np.arange(len(self.traitors), len(self.positions)),
            at_rest=self._at_rest,
            groups=int(self._find_honest_groups().max()) + 1,
            clearance=self.scenario.clearance,
            nearest=nearest,
            nearest_step=step,
            nearest_pair=pair,
            together_since=min(counted.last_step_apart + 1, self.counted_steps),
        )
        return judge(account)

    # Columns ------------------------------------------------------------------------------------

    @classmethod
    def choose_lead(cls, runs: Any) -> str | None:
        """Lead with the distance from the goal in tasks whose success is not measured by alignment."""
        # `runs` is the frame of a sweep, and the result names the outcome that its summary shows first
        used_behaviours = list_entry_names(runs, "behaviour")
        return "final_disagreement" if used_behaviours & {"formation", "rendezvous"} else None

    def outcome(self) -> dict[str, Any]:
        group_sizes = np.bincount(self._find_honest_groups())
        steps = self._steps[: self.counted_steps + 1]
        second_half = steps[len(steps) // 2 :]  # a middle entry is included
        orders = np.array([order for _, order in second_half])
        orders = orders[~np.isnan(orders)]
        final_disagreement, _ = steps[-1]
        nearest, _, nearest_pair = self._counted.nearest
        return {
            "order": float(orders.mean()) if len(orders) else np.nan,
            "final_disagreement": final_disagreement,
            "groups": len(group_sizes),
            "alone": int((group_sizes == 1).sum()),
            "nearest": nearest if nearest_pair else np.nan,
        }

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, disagreement and order."""
        return rows_to_step_columns(self._steps[: self.counted_steps + 1], Swarm.step_outcomes)

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return the position and the velocity of each robot, at the last step that counts."""
        counted = self._counted
        return {
            **self.build_identity_columns(len(self.positions), self.traitors),
            "x": counted.positions[:, 0],
            "y": counted.positions[:, 1],
            "velocity_x": counted.velocities[:, 0],
            "velocity_y": counted.velocities[:, 1],
        }


def _make_unit_vectors(angles: Values) -> Values:
    """Return vectors of length 1 with these angles, (n, 2)."""
    return np.column_stack([np.cos(angles), np.sin(angles)])


def _rotate_vectors(vectors: Values, angles: Values) -> Values:
    """Return the vectors, each turned by its angle."""
    x, y = vectors.T
    cosines, sines = _make_unit_vectors(angles).T
    return np.column_stack([cosines * x - sines * y, sines * x + cosines * y])


def _limit_lengths(vectors: Values, max_length: float) -> Values:
    """Return the vectors, shortened to a greatest length."""
    lengths = np.hypot(*vectors.T)
    factors: Values = np.divide(max_length, lengths, out=np.ones_like(lengths), where=lengths > max_length)
    return vectors * factors[:, None]
