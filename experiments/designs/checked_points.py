"""The validation of all points of a design, and what it finds out about them."""

from bisect import bisect_left
from collections.abc import Callable
from dataclasses import dataclass, field
from itertools import pairwise
from typing import Any

import numpy as np

from ...agents.language.speaker import Speaker, find_language_model_parts
from ...core.errors import InputError
from ...core.parameters import Parameters, has_own_code, is_of_accord
from ...models.agreement import AgreementModel
from ...models.networks.topologies import Topology
from ...models.scenario import Scenario
from ..user_code.built_parts import MAX_BUILDERS, Builder, find_builders
from .design import Design
from .resolved_settings import ResolvedSettings
from .setting_cautions import SettingCautions

__all__ = ["MAX_KEPT_SCENARIOS", "CheckedPoints", "SomePointsError", "check_points", "has_other_valid_point"]

MAX_KEPT_SCENARIOS = 20_000  # they need about 20 MB
_PROBED_POINTS = 20  # number of points, spread over a large design, that are checked early
_MAX_OTHER_POINTS = 50  # number of points among which a valid one is sought after a refusal


class SomePointsError(InputError):
    """The refusal of a point in a design that also has valid points."""


@dataclass(frozen=True)
class CheckedPoints:
    """What the validation has found, by the numbers of the points.

    Parameters
    ----------
    scenarios : dict
        The scenarios of the design's first points, for the runs. Scenarios with code of the user are left out: its
        objects can have a state, so each block needs new ones.
    speakers : dict
        The speakers of each point that has some.
    cautions : SettingCautions
        The cautions about the settings of all points.
    resized : dict
        The network of each point at which the model chose its size.
    drawn : list
        The points whose network is random.
    builders : dict
        The parts of the user that build something, such as a network, by their keys.
    settings : ResolvedSettings
        The values of the parameters that are no factors.
    """

    scenarios: dict[int, Scenario] = field(default_factory=dict)
    speakers: dict[int, list[Speaker]] = field(default_factory=dict)
    cautions: SettingCautions = field(default_factory=SettingCautions)
    resized: dict[int, Parameters] = field(default_factory=dict)
    drawn: list[int] = field(default_factory=list)
    builders: dict[str, Builder] = field(default_factory=dict)
    settings: ResolvedSettings = field(default_factory=ResolvedSettings)


def check_points(
    model: type[AgreementModel], design: Design, build_scenario: Callable[[int], Scenario]
) -> CheckedPoints:
    """Construct the scenarios of all points, to find an invalid point before any run starts."""
    size = len(design)

    def build_checked_scenario(point: int) -> Scenario:
        scenario = build_scenario(point)
        model._check_before_sweep(scenario)
        return scenario

    def is_valid(point: int) -> bool:
        try:
            build_checked_scenario(point)
        except Exception:  # the user's code can raise any error, which must not hide the first refusal
            return False
        return True

    checked = CheckedPoints(cautions=SettingCautions(model), settings=ResolvedSettings(design.levels))
    is_built_in = is_of_accord(model)
    first_with_default: dict[str, Scenario] = {}
    for point in range(size):
        try:
            if point == _PROBED_POINTS and size > 50 * _PROBED_POINTS:
                _probe_later_points(point, size, build_scenario)
            scenario = build_checked_scenario(point)
        except InputError as error:
            if point > 0 or has_other_valid_point(size, point, is_valid):
                raise SomePointsError.of(error) from None
            raise

        for name in scenario._list_decisive_defaults():
            scenario._check_comparable_with(first_with_default.setdefault(name, scenario), name)

        if point < MAX_KEPT_SCENARIOS and is_built_in and not has_own_code(scenario):
            checked.scenarios[point] = scenario
        if found := find_language_model_parts(scenario):
            checked.speakers[point] = found
        checked.cautions.add(scenario)
        checked.settings.add(scenario)
        if len(checked.builders) < MAX_BUILDERS:
            checked.builders.update({builder.key: builder for builder in find_builders(scenario)})

        network: Any = scenario.__dict__.get("network")
        if getattr(scenario, "is_resized", False):
            checked.resized[point] = network
        if isinstance(network, Topology) and network.is_random:
            checked.drawn.append(point)
    return checked


def has_other_valid_point(size: int, refused: int, is_valid: Callable[[int], bool]) -> bool:
    """Return whether a design of `size` points has a valid one. In a large design, only some points are tried."""
    points = np.random.default_rng(0).choice(size, min(size, _MAX_OTHER_POINTS), replace=False)
    return any(is_valid(point) for point in points.tolist() if point != refused)


def _probe_later_points(first: int, size: int, build_scenario: Callable[[int], Scenario]) -> None:
    """Check some of the points from `first` to the last. If one is invalid, name the point where this begins.

    A range that is too long can have so many valid points that the user would wait minutes for its refusal.
    """

    def is_invalid(point: int) -> bool:
        try:
            build_scenario(point)
        except InputError:
            return True
        return False

    probes = np.unique(np.geomspace(first, size - 1, _PROBED_POINTS).astype(int)).tolist()
    for valid, probe in pairwise([first - 1, *probes]):
        if is_invalid(probe):
            first_invalid = bisect_left(range(size), True, valid + 1, probe, key=is_invalid)
            build_scenario(first_invalid)  # raises the error
