"""Factors with a dot that reach only some levels of their part, such as `rule.f` among linear and w-msr.

Such a factor becomes a part of the levels that it reaches: ``w-msr(f=2)``. The other levels stay as they are, and the
user is told so. For `network.n`, this is a warning, because networks of different sizes are not comparable.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from itertools import product
from typing import Any, Self

from ...core.cautions import Caution
from ...core.errors import InputError, shorten_text
from ...core.parameters import Parameters, list_changed_parameters
from ...models.agreement import AgreementModel
from ...models.networks.topologies import Topology, find_innermost_topology, topologies
from .factors import build_part
from .level_forms import level_to_label
from .levels import expand_levels

__all__ = ["Reach"]

_SIZE = "network.n"
_INNER = "network.of"
_CONNECTED = "network.connected"


@dataclass
class Reach:
    """The factors of a grid that miss some levels, and the sentences that say so.

    >>> from accord.models import Averaging
    >>> reach = Reach.find_partly_applicable_factors(Averaging, {"rule": ["linear", "w-msr"], "rule.f": [1, 2]}, {})
    >>> reach.factors, reach.notes
    ({'rule.f': (1, 2)}, ['rule.f does not apply to linear (it has no f)'])
    """

    factors: dict[str, tuple[Any, ...]] = field(default_factory=dict)
    notes: list[str] = field(default_factory=list)
    warnings: list[Caution] = field(default_factory=list)
    _networks: Sequence[Any] = ()

    @classmethod
    def find_partly_applicable_factors(
        cls,
        model: type[AgreementModel],
        factors: Mapping[str, Any],
        control: Mapping[str, Any],
    ) -> Self:
        """Find these factors among those of a grid."""
        reach = cls()
        for part, info in model.Scenario.model_fields.items():
            names = [name for name in map(str, factors) if name.startswith(f"{part}.") and part in factors]
            if not names:
                continue
            dotted = {name: expand_levels(factors[name], name) for name in names}
            treated, controls = (
                [build_part(info, level) for level in expand_levels(given[part], part)]
                if part in given
                else []
                for given in (factors, control)
            )
            if _SIZE in dotted and any(isinstance(level, Topology) for level in treated):
                reach._networks = treated
                reach._add_size(dotted, controls)
                del dotted[_SIZE]
            if _INNER in dotted and _CONNECTED in dotted:
                reach._add_inner_networks(dotted.pop(_INNER), dotted.pop(_CONNECTED), treated, controls)
            for factor, values in dotted.items():
                reach._add(factor, values, treated, controls)
        reach.factors = {name: reach.factors[name] for name in factors if name in reach.factors}
        return reach

    def _add(self, factor: str, values: tuple[Any, ...], treated: list[Any], controls: list[Any]) -> None:
        parameter = factor.partition(".")[2]
        reasons = [_obstacle(level, parameter) for level in (*treated, *controls)]
        if any(reasons) and not all(reasons):
            self.factors[factor] = values
            # a control such as conduct=honest is meant to lack the parameters of the treatments
            missed = [
                f"{shorten_text(level_to_label(level))} ({reason})"
                for level, reason in zip(treated, reasons, strict=False)
                if reason and level not in controls
            ]
            missed += [f"the control {level}" for level in controls if not _obstacle(level, parameter)]
            if missed:
                self.notes.append(f"{factor} does not apply to {', '.join(missed)}")

    def _add_inner_networks(
        self, inner: tuple[Any, ...], connected: tuple[Any, ...], treated: list[Any], controls: list[Any]
    ) -> None:
        """Add `network.of` and `network.connected`. The latter concerns the networks that the former puts in place."""
        self._add(_INNER, inner, treated, controls)
        if _INNER not in self.factors:  # its column would replace the inner network of a changed level
            return
        kept = [level for level in treated if _obstacle(level, "of")]
        self._add(_CONNECTED, connected, [*kept, *map(topologies.choose, inner)], controls)

    def _add_size(self, dotted: dict[str, tuple[Any, ...]], controls: list[Any]) -> None:
        networks = [*self._networks, *controls]
        free = [network for network in networks if _is_free(network)]
        refused = [
            [not _fits(network, {**dotted, _SIZE: (size,)}) for network in free]
            for size in (dotted[_SIZE] if len(networks) > 1 else ())
        ]
        if not free or (len(free) == len(networks) and any(map(all, refused))):
            return  # the error of the scenario explains the size, and names the point
        if len(free) < len(networks) or any(map(any, refused)):
            # the size must be set together with the parameters on which it depends
            own = {f"network.{name}" for network in free for name in network.size_parameters}
            is_plain = all("n" in getattr(type(network), "model_fields", ()) for network in networks)
            self.factors |= {
                name: values for name, values in dotted.items() if name in {_SIZE, *own} or is_plain
            }
            for network in controls:
                self._warn(network, dotted[_SIZE], "it is the control", "write its size into its level")

    def at(self, point: Mapping[str, Any]) -> list[dict[str, Any]]:
        """Return the combinations of levels of `factors` that apply to a point of the other factors."""
        taken = {
            factor: values
            for factor, values in self.factors.items()
            if factor == _SIZE or not _obstacle(point[factor.partition(".")[0]], factor.partition(".")[2])
        }
        is_inner_replaced = _INNER in taken and _CONNECTED in self.factors
        if is_inner_replaced:
            taken[_CONNECTED] = self.factors[_CONNECTED]
        combinations = [dict(zip(taken, values, strict=True)) for values in product(*taken.values())]
        if is_inner_replaced:
            combinations = _drop_inapplicable_connected(combinations)
        if _SIZE not in taken or not self._networks:
            return combinations
        kept: dict[str, dict[str, Any]] = {}
        for combination in combinations:
            if not self._resizes(point["network"], combination):
                del combination[_SIZE]
            kept.setdefault(repr(combination), combination)
        return [*kept.values()]

    def _resizes(self, network: Any, combination: Mapping[str, Any]) -> bool:
        """Return whether a network takes a size. If not, warn, or raise InputError if no other network takes it."""
        size = combination[_SIZE]
        if not _is_free(network):
            source = find_innermost_topology(network)
            is_stated = isinstance(source, Topology) and source.size_parameters
            reason = (
                "it already has a size"
                if is_stated
                else f"{shorten_text(level_to_label(source))} has a fixed size"
            )
            self._warn(network, self.factors[_SIZE], reason, "compare it only with networks of its size")
            return False
        given = {factor: (value,) for factor, value in combination.items()}
        try:
            network.but(**_changes(network, given)[0])
        except InputError as error:
            if not any(_fits(other, given) for other in filter(_is_free, self._networks)):
                raise
            self._warn(network, (size,), str(error), fix="")  # the error has a fix of its own
            return False
        return True

    def _warn(self, network: Any, sizes: Sequence[Any], reason: str, fix: str) -> None:
        size = getattr(network, "size", None)
        if size is not None and all(size[0] == asked for asked in sizes):
            return
        kept = "its size" if size is None else f"its {size[0]:.0f} nodes"
        name = shorten_text(level_to_label(network))
        caution = Caution.decisive(
            _SIZE,
            f"{_SIZE} does not apply to {name}, which keeps {kept}: {reason}",
            fix=fix,
            caption=f"{_SIZE} does not apply to {name}",
            plain="one of the networks keeps its own size, whatever number of nodes is stated",
        )
        if caution not in self.warnings:
            self.warnings.append(caution)


def _obstacle(level: Any, parameter: str) -> str:
    """Return why a factor cannot set a parameter of a level; empty if it can."""
    if parameter == "connected" and isinstance(level, Topology) and level._forwards_connected():
        return _obstacle(vars(level)["of"], parameter)
    if not isinstance(level, Parameters) or parameter not in type(level).model_fields:
        return f"it has no {parameter}"
    return f"it has its own {parameter}" if parameter in list_changed_parameters(level) else ""


def _drop_inapplicable_connected(combinations: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return combinations of levels, without `network.connected` where it cannot apply to `network.of`."""
    kept: dict[tuple[int, ...], dict[str, Any]] = {}
    for combination in combinations:
        if _obstacle(topologies.choose(combination[_INNER]), "connected"):
            del combination[_CONNECTED]
        kept.setdefault(tuple(map(id, combination.values())), combination)
    return [*kept.values()]


def _is_free(network: Any) -> bool:
    """Return whether a level is a topology whose size is still open."""
    if not isinstance(network, Topology):
        return False
    source = find_innermost_topology(network)
    return not source.model_fields_set.issuperset(source.size_parameters)


def _changes(network: Topology, factors: Mapping[str, Sequence[Any]]) -> list[dict[str, Any]]:
    """Return the parameters that factors give to a network, for each combination of their levels."""
    taken = {
        factor.removeprefix("network."): values
        for factor, values in factors.items()
        if factor == _SIZE
        or (factor.startswith("network.") and not _obstacle(network, factor.partition(".")[2]))
    }
    return [dict(zip(taken, values, strict=True)) for values in product(*taken.values())]


def _fits(network: Topology, factors: Mapping[str, Sequence[Any]]) -> bool:
    """Return whether a network accepts all combinations of the levels of some factors."""
    try:
        for changes in _changes(network, factors):
            network.but(**changes)
    except InputError:
        return False
    return True
