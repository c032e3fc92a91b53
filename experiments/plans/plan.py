"""Plans: the complete description of a sweep. A plan is validated before any run starts."""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass, field, replace
from functools import lru_cache
from typing import Any, Self

import numpy as np
from pydantic.json_schema import GenerateJsonSchema

from ...core.columns import Column
from ...core.errors import InputError, quote_value, shorten_text
from ...core.parameters import get_public_name, has_own_code
from ...core.side_effects import guard_repeat
from ...models.agreement import AgreementModel
from ...models.mesa_model import add_open_parameters
from ...models.records import Detail, parse_details
from ...models.scenario import Scenario
from ...models.seeds import ListedSeed, Seed, defer_restoring_generators
from ..designs.checked_points import CheckedPoints, check_points
from ..designs.design import Design, grid
from ..designs.factors import add_control_defaults, add_suffixes_to_design, build_levels
from ..designs.level_forms import (
    PLAIN,
    convert_levels,
    level_to_json,
    level_to_label,
    level_to_manifest,
    levels_to_labels,
)
from ..designs.parts import Needed, Part
from ..designs.plan_context import FolderHistory, Origin
from ..designs.plan_inputs import PlanInputs
from ..designs.seats import add_traitor_seats_to_controls
from ..designs.shared_defaults import add_shared_defaults
from ..designs.typed_levels import describe_typed_levels
from ..folders.layout import Layout
from ..frames.columns import schema
from ..user_code.loading import (
    check_sweeps_are_allowed,
    get_model_address,
    load_model,
    name_model_for_results,
)
from ..user_code.origins import DECISIVE
from ..user_code.provenance import fingerprint_accord_code, read_package_versions
from ..user_code.read_values import ReadValues
from .job import Job
from .precision import Precision

__all__ = ["MOST_RUNS", "Plan", "check_integer", "check_seed"]

MOST_RUNS = 100_000_000
# details that only some models can record, each with such a model
_MODELS_WITH_DETAIL: dict[str, str] = {
    Detail.OPERATIONS: "a model such as servers",
    Detail.LEADERS: "a model such as servers",
    Detail.EVIDENCE: "a model such as settlement",
    Detail.DEALS: "a model such as market",
    Detail.OFFERS: "a model such as negotiation or market",
    Detail.ACCUSATIONS: "a model such as market",
    Detail.TABLES: "a Mesa model whose DataCollector has tables",
}
_LISTED_SEED_COLUMNS = {
    "seed": Column.of_integer("seed of the replicate, which determines all random numbers of the run"),
    "origin_of_seed": Column.of_text("'list', because the sweep has listed its seeds"),
}


@dataclass(frozen=True)
class Plan:
    """A model, a design, the number of replicates, a seed and the details to record.

    Parameters
    ----------
    model : type[AgreementModel]
    design : Design
        If a factor is a part of the scenario, such as the network, its levels are objects, not texts.
    replicates : int
        Number of runs at each point. Replicate r uses the same random numbers at every point, unless the design is a
        sample.
    seed : int
    record : tuple of str
        The details to record, from `Detail`.
    part : Part, Needed or None
        The runs to compute; None for all runs.
    until : Precision or None
        The precision that determines the number of replicates; None if the number is fixed.
    points, origin, history
        What the validation has found, what reports say about the arguments, and the plan's past in folders. They
        affect no result.
    listed_seeds : tuple of int
        The seed of each replicate, if the user has listed them. `seed` then has no effect.
    call_defaults : tuple of pairs
        The names and values of other defaults for a society's calls of `spread` and `bargain`. No manifest stores them,
        so they suit only the temporary sweeps of `Result.robustness`.
    """

    model: type[AgreementModel]
    design: Design
    replicates: int
    seed: int
    record: tuple[str, ...]
    part: Part | Needed | None = None
    until: Precision | None = None
    points: CheckedPoints = field(default_factory=CheckedPoints, repr=False, compare=False)
    origin: Origin = field(default_factory=Origin, repr=False, compare=False)
    history: FolderHistory = field(default_factory=FolderHistory, repr=False, compare=False)
    listed_seeds: tuple[int, ...] = ()
    call_defaults: tuple[tuple[str, Any], ...] = ()

    @classmethod
    def of(
        cls,
        model: object,
        factors: Mapping[str, Any] | Design,
        replicates: int,
        seed: int,
        record: Iterable[str],
        where: str | None = None,
        control: Mapping[str, Any] | None = None,
    ) -> Self:
        """Return the plan for a user's arguments, after validation of every point.

        Raises
        ------
        InputError
            If an argument is invalid. The message names the factor or the point, the rule that it violates, and a fix.
        """
        check_sweeps_are_allowed()
        model_class = load_model(model)
        check_integer("replicates", replicates, 1)
        check_seed(seed)
        if not isinstance(factors, Mapping | Design):
            raise InputError(
                f"factors={quote_value(factors)} must be a dict with the levels of each factor, "
                f"such as {{'traitors': [0, "
                "1]}"
            )
        details = _parse_details_to_record(model_class, record)
        for name, given in (("where", where), ("control", control)):
            if isinstance(factors, Design) and given is not None:
                raise InputError(
                    f"{name}={quote_value(given)} cannot be combined with a finished design",
                    f"use grid(factors, {name}=...)",
                )

        model_class = add_open_parameters(
            model_class, factors.levels if isinstance(factors, Design) else factors
        )
        if not isinstance(factors, Design):
            design = grid(
                add_control_defaults(model_class, factors, control or ()), where=where, control=control
            )
        else:
            design = factors
        design = add_suffixes_to_design(model_class, design)
        design = replace(design, levels=build_levels(model_class, design))
        if len(design) * int(replicates) > MOST_RUNS:
            fewer = "replicates" if replicates > len(design) else "levels"
            raise InputError(
                f"{len(design)} points with {shorten_text(replicates)} replicates are more than {MOST_RUNS} runs",
                f"use fewer {fewer}, or split the sweep",
            )

        plan = cls(model_class, design, int(replicates), Seed.of(seed).number, details)
        plan._check_columns()
        with defer_restoring_generators():
            seated = add_traitor_seats_to_controls(design, plan.scenario)
            shared = add_shared_defaults(model_class.Scenario, seated)
        return plan.with_checked_design(shared)

    def with_checked_design(self, design: Design) -> Self:
        """Return the plan with exactly this design, after validation of every point."""
        plan = replace(self, design=design)
        with defer_restoring_generators():
            points = check_points(plan.model, design, plan.scenario)
        return replace(plan, points=points)

    @property
    def inputs(self) -> PlanInputs:
        """The files, networks and tables that the user has given."""
        return PlanInputs(self.model, self.design, self.points.scenarios, self.origin.wording)

    @property
    def job(self) -> Job:
        """The settings that all blocks of the plan share."""
        return Job(self.model, self.record, call_defaults=self.call_defaults)

    @property
    def layout(self) -> Layout:
        """The layout of the result frames."""
        written = {factor: self.format_levels_for_manifest(factor) for factor in self.design.levels}
        columns = schema(
            self.model,
            self.design.levels,
            controlled=bool(self.design.control),
            speaking=bool(self.points.speakers),
        )
        if self.listed_seeds:
            columns = {**columns, "runs": {**columns["runs"], **_LISTED_SEED_COLUMNS}}
        return Layout(
            replace(self.design, levels=written),
            self.replicates,
            self.seed,
            columns,
            get_model_address(self.model),
            self.part,
            name_model_for_results(get_model_address(self.model)),
            listed_seeds=self.listed_seeds,
        )

    def format_levels_for_manifest(self, factor: str) -> tuple[Any, ...]:
        """Return the levels of a factor as the manifest stores them."""
        return tuple(levels_to_labels(self.design.levels[factor], level_to_manifest))

    def start(self, run: int) -> AgreementModel:
        """Return the model of a run before its first step."""
        point, replicate = divmod(run, self.replicates)
        scenario = self.model.Scenario(**self.design.point(point))
        seed = int(self.design.derive_point_seeds(point, self.seed))
        return self.model(scenario, rng=self.build_seed(seed, replicate), record=self.record)

    def build_seed(self, point_seed: int, replicate: int) -> Seed:
        """Return the seed of a replicate at a point with the given seed."""
        if self.listed_seeds:
            return ListedSeed(self.listed_seeds[replicate])
        return Seed(point_seed, replicate)

    def guard_repeat(self, run: int) -> AbstractContextManager[None]:
        """Return the guard against side effects for a run that the user has not asked for."""
        return guard_repeat(self.model, self.design.point(run // self.replicates))

    def identity(self) -> dict[str, Any]:
        """Return everything that determines the results, as plain JSON values.

        Two sweeps with equal identities have equal results. The manifest of a folder stores the identity of its sweep,
        so that no other sweep can write to the folder.
        """
        factors = {
            factor: convert_levels(level_to_json, levels) for factor, levels in self.design.levels.items()
        }
        return {
            "model": get_public_name(self.model),
            "factors": factors,
            **self._shared_entries,
            "code": self.hash_code(),
            "versions": {
                name: version for name, version in read_package_versions().items() if name in DECISIVE
            },
        }

    def hash_code(self) -> dict[str, str | None]:
        """Return the checksums of the code that computes the runs, and of the values that the user's code reads."""
        return {"accord": fingerprint_accord_code(), **self.read_values().code}

    @contextmanager
    def search_code_once(self) -> Iterator[ReadValues]:
        """Let all calls of `read_values` in a block share one search, because large values take long to hash."""
        values = self.search_code()
        self.history.searches[id(self.design)] = values
        try:
            yield values
        finally:
            self.history.searches.pop(id(self.design), None)

    def read_values(self) -> ReadValues:
        """Return the values that the user's code reads: those that `search_code_once` keeps, or the present ones."""
        return self.history.searches.get(id(self.design)) or self.search_code()

    def search_code(self) -> ReadValues:
        """Return the values that the user's code reads, as they are now."""
        factors = self.design.levels
        objects = {}
        for levels in factors.values():
            objects.update({id(level): level for level in levels if type(level) not in PLAIN})

        # a factor such as `tactic.weights` can name a file
        own = {factor for factor, levels in factors.items() if any(map(has_own_code, levels))}
        texts = []
        for factor, levels in factors.items():
            if "." in factor and factor.partition(".")[0] in own:
                texts.append(tuple(levels))  # labels must not change the checksum
        return ReadValues(self.model, objects.values(), texts)

    def description(self) -> dict[str, Any]:
        """Return the description of the sweep for the manifest, as plain JSON values."""
        layout = self.layout
        summaries = self.inputs.describe_networks_files_and_tables()
        return {
            "model": get_model_address(self.model),
            "model_name": layout.model_name,
            "has": None if self.model.has is None else sorted(self.model.has),
            "theory": sorted(self.model.theory),
            "headlines": list(self.model.headlines),
            "counts_final_links": self.model.reported_assumptions.counts_final_links,
            "factors": {factor: list(levels) for factor, levels in layout.design.levels.items()},
            **describe_typed_levels(self.model, self.design.levels),
            **self._shared_entries,
            "runs": layout.total,
            "networks": summaries,
            "network_sizes": self.inputs.measure_network_files(summaries),
            "scenario": _build_json_schema(self.model.Scenario),
            "settings": self.points.settings.to_json(),
            "columns": layout.described,
        }

    @property
    def _shared_entries(self) -> dict[str, Any]:
        """The entries that the identity and the description share. Only some sweeps have a control or special seeds."""
        entries: dict[str, Any] = {"side_by_side": self.design.side_by_side, "where": self.design.where}
        if self.design.control:
            entries["control"] = list(self.design.control)
        if self.design.block > 1:
            entries["block"] = self.design.block
        if self.design.own_seeds:
            entries["seeds"] = "own"
        if self.listed_seeds:
            entries["listed_seeds"] = list(self.listed_seeds)
        return entries | {"replicates": self.replicates, "seed": self.seed, "record": list(self.record)}

    def _check_columns(self) -> None:
        fields = self.model.Scenario.model_fields
        # if a field is None, an outcome with the same name can report the value that the model chose
        chosen = {name for name in fields.keys() & self.model.outcomes if fields[name].default is None}
        taken = schema(self.model, controlled=bool(self.design.control))["runs"].keys() - {"model", *chosen}
        clash = next((factor for factor in self.design.levels if factor in taken), None)
        if clash is not None:
            raise InputError(
                f"factor {quote_value(clash)} has the same name as a column of the results",
                "rename the field or the outcome",
            )

    def scenario(self, point: int) -> Scenario:
        """Return the scenario of a point, or raise an InputError that names the point."""
        try:
            return self.model.Scenario(**self.design.point(point))
        except InputError as error:
            raise self.add_point_to_error(error, point) from None

    def add_point_to_error(self, error: InputError, point: int) -> InputError:
        """Return an error that also names the levels of a point."""
        values = self.design.point(point).items()
        named = ", ".join(
            f"{shorten_text(factor)}={shorten_text(level_to_label(level))}" for factor, level in values
        )
        return InputError.of(error).but(point=named)


def check_integer(name: str, value: Any, least: int) -> None:
    """Raise InputError unless an argument is an integer that is not smaller than `least`."""
    if isinstance(value, bool) or not isinstance(value, int | np.integer) or value < least:
        raise InputError(f"{name}={quote_value(value)} must be an integer of at least {least}")


def check_seed(seed: Any) -> None:
    """Raise InputError unless the seed of a sweep is a non-negative integer."""
    if seed is None:
        raise InputError(
            "seed=None is not allowed, because a sweep must be repeatable", "give an integer, such as seed=0"
        )
    several = (
        "; for runs with different random numbers, use replicates" if isinstance(seed, list | range) else ""
    )
    if isinstance(seed, bool) or not isinstance(seed, int | np.integer) or seed < 0:
        raise InputError(f"seed={quote_value(seed)} must be a non-negative integer, such as seed=1{several}")


def _parse_details_to_record(model: type[AgreementModel], record: Iterable[str]) -> tuple[str, ...]:
    asked = parse_details(record)
    for detail in sorted(asked):
        if detail in _MODELS_WITH_DETAIL and detail not in model.frame_outcomes:
            raise InputError(
                f"record={quote_value(str(detail))}: {get_public_name(model)} has no {detail}",
                f"use {_MODELS_WITH_DETAIL[detail]}",
            )
    return tuple(str(detail) for detail in Detail if detail in asked)


class _Schema(GenerateJsonSchema):
    """Leaves out a default that JSON cannot express, such as a class, without a warning."""

    ignored_warning_kinds = GenerateJsonSchema.ignored_warning_kinds | {"non-serializable-default"}


@lru_cache(maxsize=64)  # it takes longer than some short runs
def _build_json_schema(scenario: type[Scenario]) -> Any:
    try:
        return scenario.model_json_schema(schema_generator=_Schema)
    except Exception:  # the user's scenario may have a field without a JSON schema
        return {name: {"description": field.description} for name, field in scenario.model_fields.items()}
