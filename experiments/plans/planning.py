"""Planning: the plan of a sweep from the arguments that users give in Python, in a study or on the command line.

A sweep runs the full grid of its factors, unless the user names another design:

===================  ===================================================================================================
``grid``             every combination of levels
``paired``           the first levels of all factors, then the second levels, and so on
a sample             points that a method of `sampling.METHODS` spreads over the ranges of the factors
a table              the points that a DataFrame or a file lists
===================  ===================================================================================================

The points of all designs except the grid become paired levels. Results have therefore the same form for all designs.
"""

from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

import numpy as np

from ...core.cautions import Caution
from ...core.errors import ErrorKind, InputError, UnknownNameError, quote_value
from ...core.misspelt_keys import reject_misspelt_keys
from ...core.parameter_names import add_suffixes
from ...core.standard_attacks import LATER_ATTACKS, SHORTHANDS
from ...models.agreement import AgreementModel
from ...models.mesa_model import add_open_parameters
from ...models.mesa_model.scenario_names import reject_misspelt_scenario_fields
from ...models.scenario import Scenario
from ...models.shares import adapt_baseline_to_traitor_factor, has_traitor_share
from ..designs.attack_levels import (
    check_condition_names_real_conducts,
    expand_attacks,
    has_byzantine_level,
    has_shorthand,
    list_added_levels,
)
from ..designs.checked_points import SomePointsError
from ..designs.design import Design, paired
from ..designs.doubtful_ranges import describe_doubtful_range
from ..designs.factors import (
    add_control_defaults,
    add_network_sizes,
    find_field_of_factor,
    takes_only_integers,
)
from ..designs.given_factors import (
    label_finished_design,
    parse_control,
    prepare_factors,
    resolve_control_level_names,
)
from ..designs.labelled_levels import join_levels, list_levels, parse_levels
from ..designs.level_forms import are_equivalent_levels
from ..designs.levels import expand_levels
from ..designs.nesting import expand_nested_factors
from ..designs.plan_context import Origin
from ..designs.reach import Reach
from ..designs.rounding import round_sample
from ..designs.sampling import METHODS, draw_sample, read_range
from ..designs.tables import Points, is_table, read_table_points
from ..designs.unmatched_levels import reject_unmatched_levels
from ..designs.wording import build_wording
from ..user_code.loading import load_model
from .draws import check_random_network_can_fit
from .listed_seeds import add_listed_seeds, read_listed_seeds
from .plan import Plan, check_integer, check_seed
from .precision import Precision
lazy from ..designs.own_levels import import_classes_and_rename_levels

__all__ = ["DESIGNS", "build_plan"]

DESIGNS = ("grid", "paired", *METHODS)
"""The names of the designs."""
_EXAMPLES = {
    "control": "{'conduct': 'honest'}",
    "nested": "{'traitors > 0': {'placement': ['first', 'last']}}",
}
_MAX_ENTRIES_OF_LEVEL = 10_000  # largest length of a list that could be a single level


@dataclass(frozen=True)
class _Space:
    """The arguments of a sweep that describe its points."""

    factors: Mapping[str, Any]
    nested: Mapping[str, Mapping[str, Any]]
    where: str | None
    control: Mapping[str, Any]
    reach: Reach
    asks_for_attacks: bool = False
    later_attacks: tuple[str, ...] = ()

    @property
    def common_factors(self) -> dict[str, Any]:
        """The factors that apply to all points."""
        return {name: levels for name, levels in self.factors.items() if name not in self.reach.factors}


def build_plan(
    model: object,
    factors: Mapping[str, Any] | Design,
    replicates: int,
    seed: Any,
    record: Iterable[str],
    *,
    where: str | None = None,
    control: Mapping[str, Any] | None = None,
    design: Any = "grid",
    points: int | None = None,
    nested: Mapping[str, Mapping[str, Any]] | None = None,
    until: Mapping[str, float] | None = None,
    most: int | None = None,
) -> Plan:
    """Return the plan for a user's arguments, which `accord.sweep` documents.

    An invalid argument raises InputError before any run starts.
    """
    _check_dicts(control, nested)
    listed_seeds = read_listed_seeds(seed, replicates)
    method = _read_design_name(design, points, nested)
    plan_seed = 0 if listed_seeds else seed
    plan_points = partial(
        Plan.of, model, replicates=len(listed_seeds) or replicates, seed=plan_seed, record=record
    )

    if not isinstance(factors, Mapping):
        plan = plan_points(_prepare_finished_design(factors, method, nested), where=where, control=control)
        check_random_network_can_fit(plan)
        return _complete_plan(plan, Origin(), until, most, listed_seeds)

    space = _prepare_space(model, factors, nested or {}, where, control or {})
    if method not in ("paired", "table"):  # there, a level belongs to a single point
        space = _expand_attacks_in_space(load_model(model).Scenario, space)
    if method == "grid" and any("." in str(factor) for factor in factors):
        space = _import_classes(space)
        space = replace(space, reach=_find_factors_to_nest(load_model(model), space))

    listed_points = _list_points(model, space, method, design, points, plan_seed)
    try:
        if listed_points is None:
            plan = plan_points(space.factors, where=where, control=space.control)
        else:
            plan = plan_points(listed_points)
        check_random_network_can_fit(plan)
    except InputError as error:
        refusal = _add_bracket_hint_to_error(error, model, space.common_factors)
        if isinstance(refusal, SomePointsError):
            names = space.factors if listed_points is None else listed_points.levels
            refusal = InputError.of(refusal).add_fix(_advise_on_refused_point(refusal, names, space.control))
        raise refusal from None

    origin = Origin(space.reach, asks_for_attacks=space.asks_for_attacks, later_attacks=space.later_attacks)
    return _complete_plan(plan, origin, until, most, listed_seeds)


def _advise_on_refused_point(error: InputError, factors: Iterable[str], control: Mapping[str, Any]) -> str:
    """Return the fix for a refused point. A condition cannot remove a control that lacks a parameter of the design."""
    unknown = [
        reported.values for reported in error.list_errors() if reported.kind == ErrorKind.UNKNOWN_PARAMETER
    ]
    lacking = {(values["owner"], values["name"]) for values in unknown}
    for factor in factors:
        part, _, parameter = str(factor).partition(".")
        if part in control and (str(control[part]), parameter) in lacking:
            alternative = ", or traitors=0" if part == "conduct" else ""
            return f"the control runs keep {factor}, so use one of its values as the control{alternative}"
    return "to leave out such points, use where (--where in the shell)"


def _check_dicts(control: Mapping[str, Any] | None, nested: Mapping[str, Any] | None) -> None:
    """Raise InputError unless the control and the nested factors are dicts."""
    for name, given in (("control", control), ("nested", nested)):
        if given is not None and not isinstance(given, Mapping):
            raise InputError(f"{name}={quote_value(given)} must be a dict, such as {_EXAMPLES[name]}")
    for condition, below in (nested or {}).items():
        if not isinstance(below, Mapping):
            raise InputError(
                f"nested[{quote_value(condition)}]={quote_value(below)} must be a dict with the levels of each "
                "factor, such as {'traitors': [1, 2]}"
            )


def _read_design_name(design: Any, points: int | None, nested: Mapping[str, object] | None) -> str:
    """Return one of `DESIGNS`, or "table". Raise InputError unless the other arguments fit the design."""
    if isinstance(design, str) and design in DESIGNS:
        name = design
    elif is_table(design):
        name = "table"
    else:
        raise UnknownNameError("design", design, [*DESIGNS, "FILE.csv"])

    if points is not None and name not in METHODS:
        raise InputError(
            f"points={points} is the size of a sample", f"choose one with design={' or '.join(METHODS)}"
        )
    if nested and name != "grid":
        raise InputError(
            "nested factors need a full grid", "remove the argument design, or list all points in a table"
        )
    return name


def _prepare_finished_design(factors: Any, method: str, nested: Mapping[str, object] | None) -> Any:
    """Return a design that the user has built, with labels. Any other value is left for `Plan.of` to refuse."""
    if method != "grid" or nested:
        raise InputError(
            f"factors={quote_value(factors)} must be a dict with the levels of each factor; "
            "a finished design cannot be combined with design or nested"
        )
    if not isinstance(factors, Design):
        return factors
    return label_finished_design(factors.repeat_levels())  # a manifest stores one level for each point


def _prepare_space(
    model: object,
    factors: Mapping[str, Any],
    nested: Mapping[str, Mapping[str, Any]],
    where: str | None,
    control: Mapping[str, Any],
) -> _Space:
    """Return a space whose levels can be read twice, and whose control refers to these factors and levels."""
    baseline = control
    if control and has_traitor_share(load_model(model).Scenario):
        baseline = adapt_baseline_to_traitor_factor(control, factors)
    baseline = add_suffixes(baseline, load_model(model).Scenario.model_fields)
    outer = prepare_factors(model, factors)
    inner = {condition: prepare_factors(model, below) for condition, below in nested.items()}
    return _Space(outer, inner, where, resolve_control_level_names(baseline, outer), Reach())


def _expand_attacks_in_space(scenario_class: type[Scenario], space: _Space) -> _Space:
    """Return the space with the standard levels in the place of the shorthands, also among nested factors."""
    grids = [space.factors, *space.nested.values()]
    if not any(has_shorthand(scenario_class, grid, factor) for grid in grids for factor in SHORTHANDS):
        return space

    for condition in (space.where, *space.nested):
        check_condition_names_real_conducts(scenario_class, condition)
    added = {attack for grid in grids for attack in list_added_levels(scenario_class, grid, "conduct")}
    return replace(
        space,
        factors=expand_attacks(scenario_class, space.factors),
        nested={
            condition: expand_attacks(scenario_class, below) for condition, below in space.nested.items()
        },
        asks_for_attacks=any(map(has_byzantine_level, grids)),
        later_attacks=tuple(sorted(added & LATER_ATTACKS)),
    )


def _import_classes(space: _Space) -> _Space:
    """Import the classes that levels name, because only a class shows which parameters it has."""
    if ".py:" not in repr((space.factors, space.nested, space.control)):
        return space
    # the import shortens the paths, so the typed texts must be read first
    factors = import_classes_and_rename_levels(_parse_factors(space.factors))
    nested = {condition: _parse_factors(below) for condition, below in space.nested.items()}
    control = parse_control(space.control, factors)
    return replace(
        space,
        factors=factors,
        nested=import_classes_and_rename_levels(nested),
        control=import_classes_and_rename_levels(control),
    )


def _parse_factors(factors: Mapping[str, Any]) -> dict[str, tuple[Any, ...]]:
    return {factor: parse_levels(given, str(factor)) for factor, given in factors.items()}


def _find_factors_to_nest(model: type[AgreementModel], space: _Space) -> Reach:
    """Return the factors of a grid that need nesting, such as `rule.f` if only some rules have it."""
    reach = Reach.find_partly_applicable_factors(model, space.factors, space.control)
    if not reach.factors or space.where is None:
        return reach
    if any(f"`{factor}`" in str(space.where) for factor in reach.factors):
        return Reach()  # the condition needs the factor as a column

    plan_points = partial(Plan.of, model, replicates=1, seed=0, record=())
    try:
        if space.nested:
            levels = expand_nested_factors(model, space.factors, space.nested)
            plan_points(paired(levels, where=space.where, control=space.control))
        else:
            plan_points(space.factors, where=space.where, control=space.control)
    except InputError:
        return reach
    return Reach()  # the condition excludes the points that lack the factor


def _list_points(
    model: object, space: _Space, method: str, design: Any, points: int | None, seed: Any
) -> Design | None:
    """Return the points as a design with paired levels; None if they form a full grid."""
    if method == "grid" and not space.nested and not space.reach.factors:
        return None

    inner = [name for below in space.nested.values() for name in below]
    model_class = add_open_parameters(
        load_model(model), [*space.common_factors, *space.reach.factors, *inner]
    )
    table = read_table_points(design, model_class.Scenario.model_fields) if method == "table" else Points()
    if table and has_traitor_share(model_class.Scenario):
        baseline = adapt_baseline_to_traitor_factor(space.control, [*table, *space.factors])
        space = replace(space, control=baseline)
    outer_control = [factor for factor in space.control if factor not in inner and factor not in table]
    factors = add_control_defaults(model_class, space.common_factors, outer_control)

    if method == "grid":
        outer = _parse_factors(factors)
        levels = expand_nested_factors(model_class, outer, space.nested, space.reach)
        return paired(levels, where=space.where, control=parse_control(space.control, outer))
    if method == "table":
        listed = paired(_add_constant_factors(table, factors), where=space.where, control=space.control)
        return replace(listed, sources=table.notes)
    if method == "paired":
        return paired(factors, where=space.where, control=space.control)
    sample, cautions = _build_sample_design(
        model_class, factors, space.where, space.control, points, method, seed
    )
    space.reach.warnings += cautions
    return sample


def _complete_plan(
    plan: Plan,
    origin: Origin,
    until: Mapping[str, float] | None,
    most: int | None,
    listed_seeds: tuple[int, ...],
) -> Plan:
    """Return the plan with the sizes of its networks, its wording, its precision and its seeds."""
    reject_misspelt_keys(plan.model.Scenario, plan.design.levels)
    reject_misspelt_scenario_fields(plan.model, plan.design.levels)
    reject_unmatched_levels(plan.model, plan.design)
    if plan.points.resized:
        plan = _state_network_sizes(plan)
    completed = replace(
        plan,
        origin=replace(origin, wording=build_wording(plan.design)),
        until=_read_precision(until, plan.replicates, most),
    )
    return add_listed_seeds(completed, listed_seeds) if listed_seeds else completed


def _state_network_sizes(plan: Plan) -> Plan:
    """Return the plan whose networks state their sizes, unless its condition needs their labels without sizes."""
    sized = add_network_sizes(plan.design, plan.points.resized)
    with suppress(InputError):  # with the new labels, the condition can exclude all points
        if sized.where is None or np.array_equal(sized.kept, plan.design.kept):
            return replace(plan, design=sized)

    new_labels = set(map(str, sized.levels["network"])) - set(map(str, plan.design.levels["network"]))
    if any(label in str(sized.where) for label in new_labels):
        return plan.with_checked_design(sized)  # the points have other numbers now
    return plan


def _read_precision(until: Mapping[str, float] | None, replicates: int, most: int | None) -> Precision | None:
    if most is not None:
        check_integer("most", most, 1)
        if until is None:
            raise InputError(f"most={most} limits the replicates of a sweep with a precision", "add until")
    return None if until is None else Precision.of(until, replicates, most)


def _add_constant_factors(table: Mapping[str, tuple[Any, ...]], factors: Mapping[str, Any]) -> dict[str, Any]:
    """Return the levels of a table, and the constant levels of the other factors."""
    for factor, given in factors.items():
        if factor in table:
            raise InputError(f"{factor} is a column of the table and also a factor", "give it in one place")
        if len(expand_levels(given, factor)) > 1:
            raise InputError(
                f"{factor} has several levels, but a table lists all points", f"add a column {factor} to it"
            )
    return {**table, **factors}


def _build_sample_design(
    model: type[AgreementModel],
    factors: Mapping[str, Any],
    where: str | None,
    control: Mapping[str, Any],
    points: int | None,
    method: str,
    seed: Any,
) -> tuple[Design, list[Caution]]:
    """Return the design of a sample, and the cautions about its ranges."""
    check_seed(seed)
    spaces = {
        factor: given if read_range(factor, given) else parse_levels(given, factor)
        for factor, given in factors.items()
    }
    lists = {factor: space for factor, space in spaces.items() if isinstance(space, tuple)}
    labelled_control = parse_control(control, lists)

    # each point has a control run, so the sample need not contain the control
    for factor, level in control.items():
        given = spaces.get(factor)
        if isinstance(given, tuple):
            others = [other for other in list_levels(given) if not are_equivalent_levels(other.value, level)]
            if others:
                spaces[factor] = join_levels(others)

    # a parameter of a part, such as network.n, belongs to the class of the part
    listed = Design(
        {factor: tuple(space) for factor, space in spaces.items() if isinstance(space, tuple | list)}
    )
    whole = {
        factor: takes_only_integers(find_field_of_factor(model, listed, factor))
        for factor in spaces
        if factor.partition(".")[0] in model.Scenario.model_fields
    }

    def build_design(columns: Mapping[str, Any]) -> Design:
        return replace(paired(columns, where=where, control=labelled_control), own_seeds=True)

    ranges = {factor: read_range(factor, given, whole.get(factor)) for factor, given in spaces.items()}
    cautions = []
    for factor, span in ranges.items():
        cautions += describe_doubtful_range(model, listed, factor, span)

    try:
        sample = draw_sample(spaces, points, method, int(seed), whole)
    except InputError as error:  # whole numbers can leave too few combinations
        raise error.add_fix("; ".join(cautions)) from None
    return round_sample(model, sample, ranges, build_design), cautions


def _add_bracket_hint_to_error(error: InputError, model: object, factors: Mapping[str, Any]) -> InputError:
    """Return the error with one more suggestion, if a user gave a single level that is a list as several levels."""
    model_class = load_model(model)
    if any(str(factor).partition(".")[0] not in model_class.Scenario.model_fields for factor in factors):
        return error

    others = {}
    for name, given in factors.items():
        with suppress(InputError):
            others[name] = expand_levels(given, name, distinct=False)[0]
    for factor, given in factors.items():
        if isinstance(given, list | tuple) and 0 < len(given) <= _MAX_ENTRIES_OF_LEVEL:
            try:
                model_class.Scenario(**{**others, factor: list(given)})
            except InputError:
                continue
            with suppress(InputError):
                model_class.Scenario(**{**others, factor: given[0]})
                continue
            return InputError.of(error).add_fix(
                f"each item of a list is a level; if the whole list is one level of {factor}, put it "
                "in one more pair of brackets"
            )
    return error
