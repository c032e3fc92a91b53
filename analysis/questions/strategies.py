"""Strategies: what the traitors of a model can choose, as a space in which an optimiser can search.

A strategy consists of a conduct with its parameters, and of the nodes of the traitors. The user can also let the
traitors choose the level of any other factor.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import product
from typing import Any, Self

import numpy as np
from numpy.typing import NDArray

from ...agents.conducts import conducts
from ...agents.conducts.crash import Crash
from ...agents.conducts.replaying import Replaying
from ...core.cautions import Caution
from ...core.errors import InputError
from ...core.parameters import get_name_for_errors
from ...core.standard_attacks import explain_misplaced_byzantine
from ...experiments.designs.attack_levels import has_byzantine_level
from ...experiments.designs.design import Design
from ...experiments.designs.doubtful_ranges import describe_range_of_two_values
from ...experiments.designs.level_forms import levels_to_labels
from ...experiments.designs.levels import expand_levels
from ...experiments.designs.own_levels import import_classes_and_rename_levels
from ...experiments.designs.shared_defaults import build_with_plain_default, list_followers_of_conduct
from ...models.agreement import AgreementModel
from ...models.messages.scenario import MessageScenario
from ...models.networks.built import build
from ...models.networks.network import Network
from ...models.networks.topologies import topologies
from ...models.placements import placements
from ...models.placements.given import Given
from ...models.scenario import Scenario
from ...models.shares import SHARE, has_traitor_share
from ...models.society.run import SocietyRun
from ..reports.catalogue_entries import list_accepting_models
from .conduct_space import ConductSpace, is_continuous
from .corruptible_nodes import find_fixed_corruptible_nodes, read_group
from .market_lies import takes_accusations

__all__ = ["Strategies", "Strategy"]

Strategy = dict[str, Any]
"""The level of each factor that the traitors choose, such as their conduct and their placement."""

# Another entry or another order would change the searches in existing folders. Four of these fit every network, whereas
# `attribute` needs one that marks its traitors.
_PLACEMENTS = ("random", "attribute", "first", "highest-degree", "last")
# The name of the candidate "slander + breach". With default parameters, it repeats "breach + slander".
_SLANDERERS_FIRST = "slanderers first"
# Each example changes parameters that a model without a message protocol can refuse.
_MESSAGE_OPTIONS = (
    Crash(recover=1, loses="disk", every=2),
    Crash(reach=0.5),
    Crash(stagger=1),
    Replaying(after=1, most=1),
)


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
    cautions
        The cautions about ranges of which only the ends are tried.
    weak_spots
        The placements at which each conduct is also tried.
    omitted
        A sentence for each conduct that would be a candidate with another setting.
    """

    model: type[AgreementModel]
    settings: Mapping[str, Any]
    candidates: Mapping[str, ConductSpace] = field(default_factory=dict)
    levels: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    nodes: NDArray[np.intp] = field(default_factory=lambda: np.empty(0, dtype=np.intp))
    network: Network | None = None
    cautions: Sequence[Caution] = ()
    weak_spots: Sequence[str] = ()
    omitted: tuple[str, ...] = ()

    @classmethod
    def of(cls, model: type[AgreementModel], factors: Mapping[str, Any]) -> Self:
        """Return the strategies for the factors of a search.

        A factor with one level is a setting. If it has several levels, the traitors choose one of them. The traitors
        also choose their conduct and their placement, unless these have one level. If the network is the same in all
        runs, they choose nodes, and otherwise one of the placements in the catalogue.

        Raises
        ------
        InputError
            If the model has no traitors, or a level is invalid.
        """
        fields = model.Scenario.model_fields
        if not {"traitors", "conduct"} <= set(fields):
            raise InputError(
                f"{get_name_for_errors(model.Scenario)} has no traitors that follow a conduct",
                f"use one of {', '.join(list_accepting_models('conduct', 'silent'))}",
            )
        if has_byzantine_level(factors):
            attacks = model.Scenario.standard_attacks
            raise InputError(explain_misplaced_byzantine(attacks, model.Scenario.choices("conduct")))

        # A range such as "conduct.share": "0..0.5" is searched continuously. Every other factor gets a list of levels.
        continuous = [
            name for name in factors if name.startswith("conduct.") and is_continuous(factors[name])
        ]
        conduct_ranges = {name.removeprefix("conduct."): factors[name] for name in continuous}
        levels_by_factor = {
            factor: import_classes_and_rename_levels(expand_levels(levels, factor))
            for factor, levels in factors.items()
            if factor not in continuous
        }
        listed = Design(dict(levels_by_factor))

        # The user gives either the number of traitors or their share of the parties.
        has_share = SHARE in levels_by_factor and has_traitor_share(model.Scenario)
        count_factor = SHARE if has_share else "traitors"
        level_count = len(levels_by_factor.get(count_factor, ()))
        if level_count > 1:
            problem = f"{count_factor} has {level_count} levels, but the number of traitors is not part of a strategy"
            raise InputError(f"{problem}", "give one level")

        # A factor such as "conduct.share" becomes part of the conducts, because the search replaces the whole conduct.
        conduct_factors = [factor for factor in levels_by_factor if factor.partition(".")[0] == "conduct"]
        conduct_levels = {factor: levels_by_factor.pop(factor) for factor in conduct_factors}
        named_conducts = (
            _combine_conduct_levels(model, conduct_levels) if conduct_levels or conduct_ranges else None
        )

        settings = {factor: levels[0] for factor, levels in levels_by_factor.items() if len(levels) == 1}
        choices = {
            factor: dict(zip(map(str, levels_to_labels(levels)), levels, strict=True))
            for factor, levels in levels_by_factor.items()
            if len(levels) > 1
        }
        first_settings = settings | _select_first_levels(choices)
        scenario, candidates = _find_candidates(model, first_settings, named_conducts, conduct_ranges)
        if shared := _choose_shared_defaults(model, first_settings, candidates):
            settings |= shared
            first_settings |= shared
            scenario, candidates = _find_candidates(model, first_settings, named_conducts, conduct_ranges)
        assert hasattr(scenario, "traitors")
        # with a share and a number, the model refuses any strategy that would change the number
        if has_share:
            settings["traitors"] = scenario.traitors

        cautions: list[Caution] = []
        for factor in listed.levels:
            cautions += describe_range_of_two_values(model, listed, factor, factors[factor])

        omitted = _describe_omitted_conducts(model, first_settings) if named_conducts is None else ()
        is_placed = "placement" not in fields or "placement" in levels_by_factor
        group = read_group(scenario)
        if group is not None and not is_placed and "corruptible" not in choices:
            settings["corruptible"] = group  # the chosen nodes would replace a default
        space = cls(model, settings, candidates, choices, cautions=cautions, omitted=omitted)
        if is_placed:
            return space

        # If a scenario has a `topology`, this is its `network` with the changes that a table of parties makes.
        topology = getattr(scenario, "topology", getattr(scenario, "network", None))
        is_fixed = topology is not None and not topology.is_random and "corruptible" not in choices
        if is_fixed and group is not None:
            if corruptible := find_fixed_corruptible_nodes(model, scenario):
                network, nodes = corruptible
                return replace(space, nodes=nodes, network=network)
        elif is_fixed:
            network = build(topology, np.random.default_rng(0), changing=True)
            nodes = np.argsort(-network.out_degrees, kind="stable")
            return replace(space, nodes=nodes, network=network)

        placement_levels = {name: name for name in _list_placements(topology, scenario.traitors)}
        return replace(space, levels={**choices, "placement": placement_levels})

    @property
    def traitors(self) -> int:
        """The number of traitors."""
        return int(self.settings["traitors"])

    @property
    def defaults(self) -> list[Strategy]:
        """Each conduct with its default parameters. All other factors have their first or default level."""
        other_levels = _select_first_levels(self.levels)
        if "placement" in self.model.Scenario.model_fields and "placement" not in self.settings:
            has_group = "corruptible" in {*self.settings, *self.levels}  # the default can name another one
            default = "random" if has_group else self.model.Scenario.model_fields["placement"].default
            other_levels.setdefault("placement", default)
        spaces = [space for name, space in self.candidates.items() if name != _SLANDERERS_FIRST]
        return [{"conduct": space.default, **other_levels} for space in spaces]

    @property
    def defaults_at_weak_spots(self) -> list[Strategy]:
        """Each of the `defaults` at each weak spot, unless the model refuses it."""
        moved = [{**strategy, "placement": name} for name in self.weak_spots for strategy in self.defaults]
        return [strategy for strategy in moved if self._is_accepted(strategy)]

    @property
    def starts(self) -> list[dict[str, Any]]:
        """The parameters of the first Optuna trials: known attacks, if there are any, and then each conduct once."""
        known_attacks = [
            {"conduct": name, **start}
            for name, space in self.candidates.items()
            for start in space.starts(name)
        ]
        return known_attacks + [{"conduct": name} for name in self.candidates]

    def suggest(self, trial: Any) -> Strategy:
        """Return the strategy that an Optuna trial suggests. It can be invalid; see `check`."""
        name = trial.suggest_categorical("conduct", list(self.candidates))
        strategy: Strategy = {"conduct": self.candidates[name].suggest(trial, name)}
        for factor, levels in self.levels.items():
            strategy[factor] = levels[trial.suggest_categorical(factor, list(levels))]
        if self.network is None:
            return strategy

        # The nodes of these weak spots can differ between runs, so no choice of nodes replaces them.
        moving = [name for name in self.weak_spots if not placements[name]().is_fixed]
        if moving and trial.suggest_categorical("place", ["weak spot", "nodes"]) == "weak spot":
            strategy["placement"] = trial.suggest_categorical("placement", moving)
            return strategy

        # The nodes are sorted by degree, so the optimiser finds similar nodes at similar indices.
        free_nodes = self.nodes.tolist()
        traitor_nodes = []
        for traitor in range(self.traitors):
            index = trial.suggest_int(f"node {traitor}", 0, len(free_nodes) - 1)
            traitor_nodes.append(free_nodes.pop(index))
        strategy["placement"] = Given.at(sorted(traitor_nodes), self.network)
        return strategy

    def beyond(self, strategy: Strategy) -> tuple[str, ...]:
        """Return conducts with a wider range that may be more harmful than a strategy; see `ConductSpace`."""
        wider = (text for space in self.candidates.values() for text in space.beyond(strategy["conduct"]))
        return tuple(dict.fromkeys(wider))

    def check(self, strategy: Strategy) -> Scenario:
        """Return the scenario of a strategy. Raise InputError if the model refuses it."""
        return self.model.Scenario(**self.settings, **strategy)

    def _is_accepted(self, strategy: Strategy) -> bool:
        try:
            self.check(strategy)
        except InputError:
            return False
        return True


def _select_first_levels(choices: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    """Return the first level of each factor. `choices` has the form of `Strategies.levels`."""
    return {factor: next(iter(levels.values())) for factor, levels in choices.items()}


def _choose_shared_defaults(
    model: type[AgreementModel], settings: Mapping[str, Any], candidates: Mapping[str, ConductSpace]
) -> dict[str, Any]:
    """Return the defaults that would follow the conduct. All strategies meet those for the worst kind of fault."""
    worst = max((space.default for space in candidates.values()), key=lambda conduct: conduct.faults)
    levels = {**settings, "conduct": worst}
    return {
        name: getattr(build_with_plain_default(model.Scenario, levels, name), name)
        for name in list_followers_of_conduct(model.Scenario, settings)
    }


def _combine_conduct_levels(model: type[AgreementModel], levels: Mapping[str, Sequence[Any]]) -> list[Any]:
    """Return a conduct for each combination of the levels of "conduct" and of factors such as "conduct.share"."""
    default = model.Scenario.model_fields["conduct"].default
    combined = []
    for combination in product(*levels.values()):
        parameters = model.Scenario.merge_dotted_parameters(dict(zip(levels, combination, strict=True)))
        combined.append(parameters.get("conduct", default))
    return combined


def _find_candidates(
    model: type[AgreementModel],
    settings: Mapping[str, Any],
    named_conducts: Sequence[Any] | None,
    ranges: Mapping[str, str] | None = None,
) -> tuple[Scenario, dict[str, ConductSpace]]:
    """Return the scenario of one candidate, and all candidates: the dishonest conducts that the model accepts.

    If `named_conducts` is None, the candidates come from the catalogue, and those that the model refuses are left out.
    Otherwise, they are the named conducts, and a refusal raises InputError.
    """
    # A conduct that needs a briefing asks a language model. This costs time and money, so the user must name it.
    catalogue = [name for name in model.Scenario.choices("conduct") if not conducts[name].needs_briefing]
    has_messages = "channel" in model.Scenario.model_fields and not issubclass(model, SocietyRun)
    if not has_messages:  # `silent` then stands for all crashes
        catalogue = [name for name in catalogue if name != "crash"]
    # The conducts that accuse others are added at the end, if the scenario allows accusations.
    accusing = [name for name in catalogue if conducts[name].defines("accuses")]
    catalogue = [name for name in catalogue if name not in accusing]
    names = catalogue if named_conducts is None else list(named_conducts)

    errors = []
    candidates = {}
    scenario = None
    for level in names:
        space = ConductSpace(level, ranges)
        if not space.default.lies:
            continue
        strategy: Strategy = {"conduct": space.default}
        try:
            scenario = model.Scenario(**settings, **strategy)
        except InputError as error:
            errors.append(error)
            continue
        space.suit(scenario)  # adds the parameters that can act only in this scenario
        if named_conducts is not None and not isinstance(scenario, MessageScenario):
            _omit_refused_options(model, settings, space)
        candidates[str(level)] = space

    if errors and (not candidates or named_conducts is not None):
        raise errors[0]
    if scenario is None:
        raise InputError(
            f"conduct={', '.join(map(str, names))}: there is no lie to choose, because honest traitors follow the "
            "rules",
            "add another conduct, or remove this setting to search all of them",
        )
    assert hasattr(scenario, "traitors")
    if not scenario.traitors:
        raise InputError("traitors=0: nobody attacks", "use traitors=1 or more")
    if named_conducts is None and takes_accusations(scenario):
        _, accusers = _find_candidates(model, settings, [*accusing, "breach + slander", "slander + breach"])
        candidates |= accusers
        candidates[_SLANDERERS_FIRST] = candidates.pop("slander + breach")
    return scenario, candidates


def _describe_omitted_conducts(model: type[AgreementModel], settings: Mapping[str, Any]) -> tuple[str, ...]:
    """Return a sentence if the model refuses `replaying` because there is only one deal."""
    if "pairs" not in model.Scenario.model_fields:
        return ()
    strategy: Strategy = {"conduct": Replaying()}
    try:
        model.Scenario(**settings, **strategy)
    except InputError as error:
        if error.setting == "pairs":
            return ("The search left out `conduct=replaying`, which needs `pairs=2` or more.",)
    return ()


def _omit_refused_options(
    model: type[AgreementModel], settings: Mapping[str, Any], space: ConductSpace
) -> None:
    """Do not search the parameters that need a message protocol, because the model would refuse every proposal."""
    for example in _MESSAGE_OPTIONS:
        if type(example) in map(type, space.default.joined):
            strategy: Strategy = {"conduct": example}
            try:
                model.Scenario(**settings, **strategy)
            except InputError:
                space.keep_defaults(example)


def _list_placements(topology: Any, traitors: int) -> list[str]:
    """Return the placements among which a search chooses, beginning with "random".

    They are tried on an example of the topology, or on a complete network if the model has none.
    """
    rng = np.random.default_rng(0)
    if topology is None:
        topology = topologies.choose(f"complete(n={traitors + 1})")
    network = build(topology, rng, changing=True)
    usable = []
    for name in _PLACEMENTS:
        try:
            placements[name]().candidates(network, traitors, rng)
        except InputError:  # the network lacks the attribute
            continue
        usable.append(name)
    return usable
