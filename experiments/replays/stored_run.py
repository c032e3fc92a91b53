"""A run in a results folder: rebuild its plan, so that it can be repeated."""

import json
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from ...agents.language.records import recorded_in
from ...core.by_party import walk_named_parts
from ...core.dotted_parameters import get_default_or_none
from ...core.errors import InputError
from ...core.parameters import Parameters
from ...models.agreement import AgreementModel
from ...models.networks.topologies._function import FromFunction, is_function
from ..designs.design import Design
from ..folders.identities import describe_identity_difference
from ..folders.layout import Layout
from ..folders.manifest_keys import Manifest
from ..folders.restored_levels import keep_known_parameters, read_former_settings
from ..maintenance.stored_networks import StoredNetworks
from ..plans.plan import Plan
from ..storage.manifest import get_stored_files
from ..storage.revisions import advise_first_version, has_other_revision
from ..stored_code.class_loading import ClassLoader
from ..stored_code.fingerprints import has_fingerprints
from ..stored_code.given_classes import describe_unlisted_code
from ..user_code.built_parts import find_builders
from ..user_code.loading import get_model_address
from ..user_code.model_source import ModelSource
from ..user_code.origins import VALUE
from ..user_code.own_parts import import_trusted_parts, select_named_parts
from ..user_code.read_values import ReadValues
from .cut_runs import read_former_limit
from .replaying import warn_of_changed_builders

__all__ = ["StoredRun", "read_point_levels"]


def read_point_levels(manifest: Manifest, layout: Layout, point: int) -> dict[str, Any]:
    """Return the levels of a point of the design as plain JSON values, with all parameters of objects."""
    recorded = manifest["identity"]["factors"]
    places = layout.design.find_level_indices([point])
    return {factor: recorded[factor][place] for factor, (place,) in places.items()}


@dataclass(frozen=True)
class StoredRun:
    """The run with a `number` in a folder."""

    folder: Path
    manifest: Manifest
    layout: Layout
    number: int

    def prepare_repetition(
        self, sweep_plan: Plan | None, model: type[AgreementModel] | str | None
    ) -> tuple[Callable[[], AgreementModel], dict[str, Any]]:
        """Return a function that repeats the run, and the identity of this repetition.

        `sweep_plan` is the plan of the whole sweep, if this process still has it. A given `model` takes precedence.
        """
        plan, identity = self.prepare_plan(sweep_plan, model)
        stored = StoredNetworks(self.folder, self.manifest, self.layout, lambda _: plan.scenario(0))
        stored.require_same(self.number)
        if has_fingerprints(self.manifest):
            warn_of_changed_builders(self.manifest, find_builders(plan.scenario(0)))

        def repeat_run() -> AgreementModel:
            with recorded_in(self.folder):
                return plan.start(self.number % self.layout.replicates).run()

        return repeat_run, identity

    def prepare_plan(
        self, sweep_plan: Plan | None, model: type[AgreementModel] | str | None
    ) -> tuple[Plan, dict[str, Any]]:
        """Return a plan that has only the run's point, and its identity."""
        if model is not None:
            sweep_plan = None
        point = self.number // self.layout.replicates
        files = get_stored_files(self.folder, self.manifest)

        contents = read_point_levels(self.manifest, self.layout, point)
        seed = int(self.layout.design.derive_point_seeds(point, self.layout.seed))

        if sweep_plan is None:
            plan = replace(self._rebuild_plan(model, seed), listed_seeds=self.layout.listed_seeds)
        else:
            settings = files.replace_changed_files_by_copies(sweep_plan.design.point(point))
            design = Design({factor: (level,) for factor, level in settings.items()})
            points = replace(sweep_plan.points, scenarios={})
            plan = replace(sweep_plan, design=design, seed=seed, points=points)

        code = (sweep_plan or plan).hash_code()
        identity = files.restore_original_paths(json.loads(json.dumps({**plan.identity(), "code": code})))
        self._check_network_functions(plan, contents)
        former = {name: identity["factors"][name][0] for name in self._read_former_settings(plan.model)}
        self._check_identity(identity, keep_known_parameters(plan.model, contents) | former, seed)
        return plan, identity

    def _rebuild_plan(self, model: type[AgreementModel] | str | None, seed: int) -> Plan:
        """Return the plan of the run's point, with the given model or the one that the folder names."""
        point = self.number // self.layout.replicates
        contents = read_point_levels(self.manifest, self.layout, point)
        import_trusted_parts(select_named_parts(self.manifest.get("parts", {}), contents), self.folder)
        loader = ClassLoader(self.manifest, self.folder)
        loader.remember_named_files()
        model_class = loader.load_model(model)
        if ":" in get_model_address(model_class):
            ModelSource.of(get_model_address(model_class), loaded=True).remember()

        places = keep_known_parameters(model_class, self.layout.design.find_level_indices([point]))
        settings = {factor: loader.restore_level(factor, place) for factor, (place,) in places.items()}
        settings = get_stored_files(self.folder, self.manifest).replace_changed_files_by_copies(settings)
        levels = {
            factor: (loader.rebuild_level(model_class, factor, place, settings[factor], contents[factor]),)
            for factor, (place,) in places.items()
        }
        levels |= {name: (value,) for name, value in self._read_former_settings(model_class).items()}

        record = self.manifest["identity"]["record"]
        try:
            return Plan.of(model_class, Design(levels), self.layout.replicates, seed, record)
        except InputError as error:
            advice = describe_unlisted_code(self.manifest) or self._advise_other_way()
            raise InputError(
                f"run {self.number} cannot be repeated from the settings in its folder: {error}", advice
            ) from None

    def _read_former_settings(self, model: type[AgreementModel]) -> dict[str, Any]:
        """Return what the author of an old folder would have to type today, in order to get this run."""
        point = self.number // self.layout.replicates
        former = read_former_settings(self.manifest, point)
        settings = read_point_levels(self.manifest, self.layout, point) | former
        if settings.get("max_steps") is not None:
            return former
        limit = read_former_limit(self.folder, self.manifest, model, self.number)
        return former if limit is None else former | {"max_steps": limit}

    def _advise_other_way(self) -> str:
        """Return what the user can do if the stored settings are refused."""
        if has_other_revision(self.manifest):
            return advise_first_version(self.manifest)
        return "use the Result that sweep() returned"

    def _check_network_functions(self, plan: Plan, contents: Mapping[str, Any]) -> None:
        """Raise InputError if a function draws other networks now, as it can after a global variable has changed."""
        levels = plan.design.point(0)
        if "network" in plan.model.Scenario.model_fields:
            default = get_default_or_none(plan.model.Scenario.model_fields["network"])
            levels = {"network": getattr(default, "function", default), **levels}

        for factor, level in levels.items():
            if self._draws_other_networks(factor, level, contents.get(factor)):
                raise InputError(
                    f"run {self.number} cannot be repeated, because the function in {factor} no longer draws the "
                    "networks of the sweep",
                    "restore the variables that it reads, and take its random numbers from seed",
                )

    def _draws_other_networks(self, factor: str, level: Any, content: Any) -> bool:
        """Return whether the functions in a level have changed. `content` is its recorded form; None for a default."""
        if isinstance(level, Parameters):
            parts = [level, *(part for _, part in walk_named_parts(level))]
            drawing = [part for part in parts if isinstance(part, FromFunction)]
            if content is None:
                return any(self._reads_other_values(part.function) for part in drawing)
            return any(
                json.dumps(part.canonical()["examples"]) not in json.dumps(content) for part in drawing
            )
        return (
            factor.partition(".")[0] == "network" and is_function(level) and self._reads_other_values(level)
        )

    def _reads_other_values(self, function: Callable[..., Any]) -> bool:
        """Compare the variables of a function. A default and the level of a dotted factor have no recorded examples."""
        recorded = self.manifest["identity"]["code"]
        values = ReadValues(None, [function], []).code
        names = [name for name in values.keys() & recorded.keys() if name.startswith(VALUE)]
        return any(values[name] != recorded[name] for name in names)

    def _check_identity(self, identity: Mapping[str, Any], levels: Mapping[str, Any], seed: int) -> None:
        """Raise InputError if an identity is not that of a sweep with only the recorded levels of this run."""
        factors = {factor: [level] for factor, level in levels.items()}
        expected = {
            **self.manifest["identity"],
            "factors": factors,
            "side_by_side": False,
            "where": None,
            "seed": seed,
        }
        for name in ("control", "seeds", "block"):
            expected.pop(name, None)

        difference = describe_identity_difference(expected, identity)
        if difference:
            raise InputError(
                f"run {self.number} cannot be repeated: {difference}", "undo this change, or repeat the sweep"
            )
