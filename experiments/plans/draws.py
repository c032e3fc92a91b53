"""The check of the points of a sweep whose network is random.

A scenario checks its settings against a network only if this network is the same in all runs. For a random network, a
sweep therefore tries the settings on a ring and on a complete network, which is quick. If one of them is refused, or
if the network is larger or has no links, the model is set up on real draws. The sweep is refused only if all these
draws fail, and if no other draw could fit: even a complete network is refused, or the number of links is fixed. If a
lucky draw could fit, the sweep only warns.
"""

from traceback import walk_tb
from typing import Any
from warnings import catch_warnings

import numpy as np

from ...core.debugging import interrupt_on_quit
from ...core.errors import InputError, SettingWarning
from ...core.parameters import get_public_name
from ...core.user_line import warn_at_user_line
from ...models.networks.built import count_nodes_and_edges
from ...models.networks.topologies import Topology
from ...models.placements.worst import Worst
from ...models.scenario import Scenario
from ...models.seeds import Seed, defer_restoring_generators
from ..designs.checked_points import SomePointsError, has_other_valid_point
from .plan import Plan

__all__ = ["check_random_network_can_fit"]

_POINTS = 100  # number of points that are tried in a large sweep, besides the first and the last one
_NODES = 50  # size of the networks that stand for larger ones, whose checks can take minutes
_COMPLETE = 500  # size of the largest complete network that is tried after real draws have failed
_DRAWS = 100  # least number of draws that must fail, unless the network is large
_DRAWN = 1_000_000  # largest number of nodes and links in all draws, unless three draws have more
# the networks whose number of links is fixed
_NEVER_DENSER = ("barabasi-albert", "gnm", "random-regular", "watts-strogatz")


def check_random_network_can_fit(plan: Plan) -> None:
    """Raise InputError if no draw of the random network can fit the settings of some point."""
    points = np.random.default_rng(0).permutation(plan.points.drawn)[:_POINTS].tolist()
    tried = set[tuple[Any, ...]]()  # the cases that were checked on real draws
    for point in sorted({*plan.points.drawn[:1], *points, *plan.points.drawn[-1:]}):
        scenario = plan.points.scenarios.get(point) or plan.scenario(point)
        network = _get_network(scenario)
        traitors = scenario.count_traitors_by_parameter().get("traitors", 0)
        nodes, links = count_nodes_and_edges(network)
        nodes, is_empty = int(nodes), nodes > 0 and not links
        fewer = {"traitors": 1} if nodes > _NODES and 1 < traitors < nodes - 1 else {}
        # warnings about other networks would mislead
        with defer_restoring_generators(), catch_warnings(action="ignore"):
            ring, complete = (
                _refusal(scenario, shape, min(nodes, _NODES), fewer) for shape in ("ring", "complete")
            )
            is_unusable = hasattr(network, "of") and not scenario.has_dynamic_links
            case = type(network), nodes, is_empty, str(ring), str(complete), max(traitors, nodes - 2)
            if not (ring or complete or is_unusable or is_empty or nodes > _NODES) or case in tried:
                continue
            errors = _errors(plan, point)
            if errors and _NODES < nodes <= _COMPLETE:
                complete = _refusal(scenario, "complete", nodes, {})
        if len(errors) == 1 and (
            complete or is_unusable or is_empty or get_public_name(type(network)) in _NEVER_DENSER
        ):
            raise _build_refusal(plan, point, errors[0])
        if errors and complete and 2 <= nodes <= _COMPLETE:
            finding = f"no draw of {network} fits the settings, and neither does a complete network"
            raise _build_refusal(plan, point, complete.add_owners(finding))
        if errors:
            sentence = f"all tried draws of the network fail: {plan.add_point_to_error(errors[0], point)}"
            warn_at_user_line(sentence, SettingWarning)
        tried.add(case)


def _build_refusal(plan: Plan, point: int, reason: InputError) -> InputError:
    """Return the error for a point, whose type says whether the plan also has valid points."""

    def is_valid(other: int) -> bool:
        return other not in plan.points.drawn or not _errors(plan, other)

    error = plan.add_point_to_error(reason, point)
    with defer_restoring_generators(), catch_warnings(action="ignore"):
        has_valid_point = has_other_valid_point(len(plan.design), point, is_valid)
    return SomePointsError.of(error) if has_valid_point else error


def _get_network(scenario: Scenario) -> Topology:
    """Return the network of a scenario that is known to have a random one."""
    network: Topology = vars(scenario)["network"]
    return network


def _refusal(scenario: Scenario, shape: str, nodes: int, changes: dict[str, int]) -> InputError | None:
    """Return why the changed scenario is refused on a network of this shape; None if it is not."""
    try:
        scenario.but(network=f"{shape}(n={nodes})", **changes)
    except InputError as error:
        return error
    return None


def _errors(plan: Plan, point: int) -> list[InputError]:
    """Return one error for each reason for which draws fail; empty if some draw does not fail."""
    scenario = plan.scenario(point)
    if point in plan.points.speakers and isinstance(vars(scenario).get("placement"), Worst):
        return []  # the search for this placement would ask questions
    network = _get_network(scenario)
    affordable = max(3, int(_DRAWN // (1 + sum(count_nodes_and_edges(network)))))
    is_giant = str(getattr(network, "connected", "")).startswith("giant")  # its size differs between draws
    errors: dict[object, InputError] = {}
    for replicate in range(min(max(plan.replicates, _DRAWS), affordable)):
        seed = Seed(int(plan.design.derive_point_seeds(point, plan.seed)), replicate)
        try:
            with interrupt_on_quit():
                plan.model(scenario, rng=seed)
        except InputError as error:
            errors.setdefault(_locate_check(error) if is_giant else str(error), error)
        except Exception:  # the run will record this failure
            return []
        else:
            return []
    return [*errors.values()]


def _locate_check(error: InputError) -> tuple[str, int]:
    """Return the file and the line that raised an error. They identify its reason, whatever numbers it states."""
    *_, (frame, line) = walk_tb(error.__traceback__)
    return frame.f_code.co_filename, line
