"""Strategies: what the traitors of a model can choose, as a space in which an optimiser can search.

A strategy consists of a conduct with its parameters, and of the nodes of the traitors. The user can also let the
traitors choose the level of any other factor.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from itertools import product
from typing import Any, Self

import numpy as np
from numpy.typing import NDArray

from ...agents.conducts import conducts
from ...core.errors import InputError
from ...core.parameters import get_name_for_errors
from ...core.standard_attacks import explain_misplaced_byzantine
from ...experiments.designs.attack_levels import has_byzantine_level
from ...experiments.designs.levels import expand_levels, levels_to_labels
from ...experiments.user_code.own_parts import import_classes_and_rename_levels
from ...models.agreement import AgreementModel
from ...models.mesa_model.society_run import SocietyRun
from ...models.networks.built import build
from ...models.networks.network import Network
from ...models.networks.topologies import topologies
from ...models.placements import placements
from ...models.placements._aimed import AimedPlacement
from ...models.placements.given import Given
from ...models.placements.local import Local
from ...models.scenario import Scenario
from ...models.shares import SHARE, has_traitor_share
from ..reports.catalogue_entries import list_accepting_models
from .conduct_space import ConductSpace, is_continuous
from .market_lies import takes_accusations

__all__ = ["Strategies", "Strategy"]

Strategy = dict[str, Any]
"""The level of each factor that the traitors choose, such as their conduct and their placement."""

_WITNESSES = "witnesses"
_REVERSED = "slanderers first"  # with default parameters, this candidate repeats "breach + slander"


@dataclass(frozen=True)
class Strategies:
    """All strategies of the traitors in a model.

    Parameters
    ----------
    model
        The class of the model.
    settings
        The parameters that the traitors cannot choose.
    candidates
        The conducts among which they choose, by text form.
    levels
        The other factors that they choose, with their levels by text form.
    nodes : (n,) array
        The nodes that they can choose, in the order of their degrees; empty if they choose no nodes.
    network
        The network of these nodes.
    """

    model: type[AgreementModel]
    settings: Mapping[str, Any]
    candidates: Mapping[str, ConductSpace] = field(default_factory=dict)
    levels: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    nodes: NDArray[np.intp] = field(default_factory=lambda: np.empty(0, dtype=np.intp))
    network: Network | None = None

    @classmethod
    def of(cls, model: type[AgreementModel], factors: Mapping[str, Any]) -> Self:
        """Return the strategies for the factors of a search.

        A factor with one level is a setting. If it has several levels, the traitors choose one of them. The traitors
        also choose their conduct and their placement, unless these have one level. If the network is the same in all
        runs, they choose nodes, and otherwise one of the placements in the catalogue. In both cases, they can
        take the witnesses instead, if the model has any.

        Raises
        ------
        InputError
            If the model has no traitors, or a level is invalid.
        """
        fields = model.Scenario.model_fields
        if not {"traitors", "conduct"} <= set(fields):
            raise InputError(
                f"{get_name_for_errors(model.Scenario)} has no traitors that follow a conduct; use one of "
                f"{', '.join(list_accepting_models('conduct', 'silent'))}"
            )
        if has_byzantine_level(factors):
            attacks = model.Scenario.standard_attacks
            raise InputError(explain_misplaced_byzantine(attacks, model.Scenario.choices("conduct")))
        ranges = {
            name: levels
            for name, levels in factors.items()
            if name.startswith("conduct.") and is_continuous(levels)
        }
        expanded = {
            factor: import_classes_and_rename_levels(expand_levels(levels, factor))
            for factor, levels in factors.items()
            if factor not in ranges
        }
        ranges = {name.removeprefix("conduct."): bounds for name, bounds in ranges.items()}

        amount = SHARE if SHARE in expanded and has_traitor_share(model.Scenario) else "traitors"
        count = len(expanded.get(amount, ()))
        if count > 1:
            problem = f"{amount} has {count} levels, but the number of traitors is not part of a strategy"
            raise InputError(f"{problem}; give one level")

        # a factor such as "conduct.share" is part of the conducts, because the search replaces the whole conduct
        own = {
            factor: expanded.pop(factor) for factor in [*expanded] if factor.partition(".")[0] == "conduct"
        }
        points = (dict(zip(own, point, strict=True)) for point in product(*own.values()))
        lies = None
        if own or ranges:
            merged = map(model.Scenario.merge_dotted_parameters, points)
            lies = [parameters.get("conduct", fields["conduct"].default) for parameters in merged]

        settings = {factor: levels[0] for factor, levels in expanded.items() if len(levels) == 1}
        chosen = {
            factor: dict(zip(map(str, levels_to_labels(levels)), levels, strict=True))
            for factor, levels in expanded.items()
            if len(levels) > 1
        }
        first = {factor: next(iter(levels.values())) for factor, levels in chosen.items()}
        scenario, candidates = _candidates(model, {**settings, **first}, lies, ranges)
        assert hasattr(scenario, "traitors")
        if amount == SHARE:  # with both, the model refuses a strategy that would change the number
            settings["traitors"] = scenario.traitors

        nodes = np.empty(0, dtype=np.intp)
        network = None
        if "placement" in fields and "placement" not in expanded:
            # a table of parties can change the network
            part = getattr(scenario, "topology", getattr(scenario, "network", None))
            if part is not None and not part.is_random:
                network = build(part, np.random.default_rng(0), changing=True)
                nodes = np.argsort(-network.out_degrees, kind="stable")
            else:
                chosen["placement"] = {name: name for name in _placements(part, scenario.traitors)}
                if scenario.has_witnesses:
                    chosen["placement"][_WITNESSES] = _WITNESSES
        return cls(model, settings, candidates, chosen, nodes, network)

    @property
    def traitors(self) -> int:
        """The number of traitors."""
        return int(self.settings["traitors"])

    @property
    def defaults(self) -> list[Strategy]:
        """Each conduct with its default parameters. All other factors have their first or default level."""
        others = {factor: next(iter(levels.values())) for factor, levels in self.levels.items()}
        if "placement" in self.model.Scenario.model_fields and "placement" not in self.settings:
            others.setdefault("placement", self.model.Scenario.model_fields["placement"].default)
        lies = (space for name, space in self.candidates.items() if name != _REVERSED)
        return [{"conduct": lie.default, **others} for lie in lies]

    @property
    def starts(self) -> list[dict[str, Any]]:
        """The parameters of the first Optuna trials: known attacks, if there are any, and then each conduct once."""
        known = [
            {"conduct": name, **start}
            for name, space in self.candidates.items()
            for start in space.starts(name)
        ]
        # the strategies in `defaults` have tried each conduct at random nodes
        seats = {"placement": _WITNESSES} if self._can_take_witnesses else {}
        return [*known, *({"conduct": name, **seats} for name in self.candidates)]

    @property
    def _can_take_witnesses(self) -> bool:
        is_free = self.network is not None or _WITNESSES in self.levels.get("placement", ())
        return is_free and self.model.Scenario.has_witnesses

    def suggest(self, trial: Any) -> Strategy:
        """Return the strategy that an Optuna trial suggests. It can be invalid; see `check`."""
        name = trial.suggest_categorical("conduct", list(self.candidates))
        strategy: Strategy = {"conduct": self.candidates[name].suggest(trial, name)}
        for factor, levels in self.levels.items():
            strategy[factor] = levels[trial.suggest_categorical(factor, list(levels))]
        if self.network is None:
            return strategy

        if (
            self._can_take_witnesses
            and trial.suggest_categorical("placement", [_WITNESSES, "given"]) == _WITNESSES
        ):
            strategy["placement"] = _WITNESSES
        else:
            free = self.nodes.tolist()  # with hubs first, similar numbers stand for similar nodes
            chosen = [
                free.pop(trial.suggest_int(f"node {place}", 0, len(free) - 1))
                for place in range(self.traitors)
            ]
            strategy["placement"] = Given.at(sorted(chosen), self.network)
        return strategy

    def beyond(self, strategy: Strategy) -> tuple[str, ...]:
        """Return conducts with a wider range that may be more harmful than a strategy; see `ConductSpace`."""
        wider = (text for space in self.candidates.values() for text in space.beyond(strategy["conduct"]))
        return tuple(dict.fromkeys(wider))

    def check(self, strategy: Strategy) -> Scenario:
        """Return the scenario of a strategy. Raise InputError if the model refuses it."""
        return self.model.Scenario(**self.settings, **strategy)


def _candidates(
    model: type[AgreementModel],
    settings: Mapping[str, Any],
    lies: Sequence[Any] | None,
    ranges: Mapping[str, str] | None = None,
) -> tuple[Scenario, dict[str, ConductSpace]]:
    """Return a valid scenario, and the conducts that the model accepts with these settings and that are not honest."""
    # a language model costs time and money, so the search uses one only if the user names it
    usual = [name for name in model.Scenario.choices("conduct") if not conducts[name].needs_briefing]
    has_messages = "channel" in model.Scenario.model_fields and not issubclass(model, SocietyRun)
    if not has_messages:  # `silent` then stands for all crashes
        usual = [name for name in usual if name != "crash"]
    accusing = [name for name in usual if conducts[name].defines("accuses")]
    usual = [name for name in usual if name not in accusing]
    names = usual if lies is None else [*lies]

    errors = []
    valid = {}
    scenario = None
    for level in names:
        space = ConductSpace(level, ranges)
        if not space.default.lies:
            continue
        lie: Strategy = {"conduct": space.default}
        try:
            scenario = model.Scenario(**settings, **lie)
        except InputError as error:
            errors.append(error)
            continue
        space.suit(scenario)
        valid[str(level)] = space

    if errors and (not valid or lies is not None):
        raise errors[0]
    if scenario is None:
        raise InputError(
            f"conduct={', '.join(map(str, names))}: there is no lie to choose, because honest traitors follow the "
            "rules; add another conduct, or remove this setting to search all of them"
        )
    assert hasattr(scenario, "traitors")
    if not scenario.traitors:
        raise InputError("traitors=0: nobody attacks; use traitors=1 or more")
    if lies is None and takes_accusations(scenario):
        valid |= _candidates(model, settings, [*accusing, "breach + slander", "slander + breach"])[1]
        valid[_REVERSED] = valid.pop("slander + breach")
    return scenario, valid


def _placements(part: Any, traitors: int) -> list[str]:
    """Return the placements that need no parameters and choose a single set of nodes, beginning with the default."""
    rng = np.random.default_rng(0)
    part = topologies.choose(f"complete(n={traitors + 1})") if part is None else part
    network = build(part, rng, changing=True)
    usable = []
    for name in sorted(placements, key=lambda name: name != "random"):
        # new candidates would change stored searches
        if issubclass(placements[name], AimedPlacement | Local):
            continue
        try:
            if len(placements[name]().candidates(network, traitors, rng)) == 1:
                usable.append(name)
        except InputError:  # the placement needs parameters or an attribute of the network
            continue
    return usable
