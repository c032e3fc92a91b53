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
from dataclasses import replace
from functools import partial
from types import UnionType
from typing import Annotated, Any, Union, get_args, get_origin

from pydantic.fields import FieldInfo

from ...core.errors import InputError, UnknownNameError, quote_value
from ...models.agreement import AgreementModel
from ...models.mesa_model import add_open_parameters
from ...models.shares import adapt_baseline_to_traitor_factor, has_traitor_share
from ..user_code.loading import load_model
from .design import Design, paired
from .draws import check_random_network_can_fit
from .factors import add_control_defaults, add_network_sizes, find_field_of_factor
from .given_factors import label_finished_design, parse_control, prepare_factors, resolve_control_level_names
from .labelled_levels import (
    join_levels,
    list_levels,
    parse_levels,
)
from .levels import are_equivalent_levels, expand_levels
from .listed_seeds import add_listed_seeds, read_listed_seeds
from .nesting import expand_nested_factors
from .plan import Plan, check_integer, check_seed
from .plan_context import Origin
from .precision import Precision
from .reach import SIZE, Reach
from .rounding import round_sample
from .sampling import METHODS, draw_sample, read_range
from .tables import is_table, read_table_points
from .wording import build_wording

__all__ = ["DESIGNS", "build_plan"]

DESIGNS = ("grid", "paired", *METHODS)
"""The names of the designs."""
_EXAMPLES = {
    "control": "{'conduct': 'honest'}",
    "nested": "{'traitors > 0': {'placement': ['first', 'last']}}",
}
_MAX_ENTRIES_OF_LEVEL = 10_000  # largest length of a list that could be a single level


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
    sizes_in_levels: bool = False,
) -> Plan:
    """Return the plan for a user's arguments, which `accord.sweep` documents.

    An invalid argument raises InputError before any run starts. With `sizes_in_levels`, `network.n` becomes a part of
    the levels of `network`, as in folders from the time when it did not reach a grid.
    """
    for name, given in (("control", control), ("nested", nested)):
        if given is not None and not isinstance(given, Mapping):
            raise InputError(f"{name}={quote_value(given)} must be a dict, such as {_EXAMPLES[name]}")
    if control and isinstance(factors, Mapping) and has_traitor_share(load_model(model).Scenario):
        control = adapt_baseline_to_traitor_factor(control, factors)

    seed_argument = seed
    listed_seeds = read_listed_seeds(seed, replicates)
    if listed_seeds:
        seed_argument = listed_seeds
        replicates = len(listed_seeds)
        seed = 0

    if isinstance(factors, Mapping):
        factors = prepare_factors(model, factors)
        if control:
            control = resolve_control_level_names(control, factors)
        if nested:
            nested = {
                condition: prepare_factors(model, below) if isinstance(below, Mapping) else below
                for condition, below in nested.items()
            }
    elif isinstance(factors, Design):
        factors = label_finished_design(factors.repeat_levels())  # a manifest stores one level for each point

    table = _check_design_and_get_table(design, points, nested)
    is_grid = table is None and design == "grid"

    reach = Reach()
    former = None
    if is_grid and isinstance(factors, Mapping) and any("." in str(factor) for factor in factors):
        if ".py:" in repr((factors, nested, control)):  # a class shows which parameters it has
            from ..user_code.own_parts import (
                import_classes_and_rename_levels,  # this module needs designs itself
            )

            # the import shortens the paths, so the typed texts must be read first
            factors = dict(import_classes_and_rename_levels(_parse_factors(factors)))
            if nested:
                nested = {
                    condition: _parse_factors(below) if isinstance(below, Mapping) else below
                    for condition, below in nested.items()
                }
            control = control and parse_control(control, factors)
            nested, control = import_classes_and_rename_levels((nested, control))
        reach = _find_factors_to_nest(model, factors, nested, where, control, sizes_in_levels)
        if SIZE in factors and SIZE not in reach.factors:
            former = partial(
                build_plan, model, factors, replicates, seed_argument,
                where=where, control=control, nested=nested, sizes_in_levels=True,
            )  # fmt: skip
        factors = {name: values for name, values in factors.items() if name not in reach.factors}

    whole: Mapping[str, Any] | Design = factors
    if not is_grid or nested or reach.factors:
        if not isinstance(factors, Mapping):
            raise InputError(
                f"factors={quote_value(factors)} must be a dict with the levels of each factor; "
                "a finished design cannot be "
                "combined with design or nested"
            )

        nested = nested or {}
        inner = [name for below in nested.values() for name in below]
        model_class = add_open_parameters(load_model(model), [*factors, *reach.factors, *inner])
        given = add_control_defaults(model_class, factors, control or {})
        notes: tuple[str, ...] = ()
        if nested or reach.factors:
            outer = _parse_factors(given)
            given = expand_nested_factors(model_class, outer, nested, reach)
            control = control and parse_control(control, outer)
        elif table is not None:
            listed = read_table_points(table, model_class.Scenario.model_fields)
            given = _add_constant_factors(listed, given)
            notes = listed.notes

        if table is None and design in METHODS:
            whole = _build_sample_design(model_class, given, where, control or {}, points, design, seed)
        else:
            whole = replace(paired(given, where=where, control=control), sources=notes)
        where = control = None

    try:
        plan = Plan.of(model, whole, replicates, seed, record, where, control)
    except InputError as error:
        raise _add_bracket_hint_to_error(error, model, factors) from None
    plan = replace(plan, history=replace(plan.history, build_former=former))
    check_random_network_can_fit(plan)

    if plan.points.resized:
        plan = replace(plan, design=add_network_sizes(plan.design, plan.points.resized))
    plan = replace(plan, origin=Origin(reach, build_wording(plan.design)))

    if most is not None:
        check_integer("most", most, 1)
        if until is None:
            raise InputError(f"most={most} limits the replicates of a sweep with a precision; add until")
    if until is not None:
        plan = replace(plan, until=Precision.of(until, replicates, most))
    return add_listed_seeds(plan, listed_seeds) if listed_seeds else plan


def _parse_factors(factors: Mapping[str, Any]) -> dict[str, tuple[Any, ...]]:
    return {factor: parse_levels(given, str(factor)) for factor, given in factors.items()}


def _check_design_and_get_table(design: Any, points: int | None, nested: Mapping[str, object] | None) -> Any:
    """Raise InputError unless the arguments fit the design. Return the design if it is a table, and otherwise None."""
    is_named = isinstance(design, str) and design in DESIGNS
    table = design if not is_named and is_table(design) else None
    if table is None and not is_named:
        raise UnknownNameError("design", design, [*DESIGNS, "FILE.csv"])

    if points is not None and (table is not None or design not in METHODS):
        raise InputError(
            f"points={points} is the size of a sample; choose one with design={' or '.join(METHODS)}"
        )
    if nested and (table is not None or design != "grid"):
        raise InputError(
            "nested factors need a full grid; remove the argument design, or list all points in a table"
        )
    return table


def _find_factors_to_nest(
    model: object,
    factors: Mapping[str, Any],
    nested: Mapping[str, Mapping[str, Any]] | None,
    where: str | None,
    control: Mapping[str, Any] | None,
    sizes_in_levels: bool,
) -> Reach:
    """Return the factors of a grid that need nesting, such as `rule.f` if only some rules have it."""
    model_class = load_model(model)
    reach = Reach.find_partly_applicable_factors(model_class, factors, control or {}, sizes_in_levels)
    if reach.factors and where is not None and not sizes_in_levels:
        if any(f"`{factor}`" in str(where) for factor in reach.factors):
            return Reach()  # the condition needs the factor as a column
        with suppress(InputError):  # the condition can exclude the points that lack the factor
            if nested:
                whole = paired(
                    expand_nested_factors(model_class, factors, nested), where=where, control=control
                )
                Plan.of(model_class, whole or factors, replicates=1, seed=0, record=())
            else:
                Plan.of(model_class, factors, replicates=1, seed=0, record=(), where=where, control=control)
            return Reach()
    return reach


def _add_constant_factors(table: Mapping[str, tuple[Any, ...]], factors: Mapping[str, Any]) -> dict[str, Any]:
    """Return the levels of a table, and the constant levels of the other factors."""
    for factor, given in factors.items():
        if factor in table:
            raise InputError(f"{factor} is a column of the table and also a factor; give it in one place")
        if len(expand_levels(given, factor)) > 1:
            raise InputError(
                f"{factor} has several levels, but a table lists all points; add a column {factor} to it"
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
) -> Design:
    """Return the design of a sample."""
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
        factor: _takes_only_integers(find_field_of_factor(model, listed, factor))
        for factor in spaces
        if factor.partition(".")[0] in model.Scenario.model_fields
    }

    def build_design(columns: Mapping[str, Any]) -> Design:
        return replace(paired(columns, where=where, control=labelled_control), own_seeds=True)

    sample = draw_sample(spaces, points, method, int(seed), whole)
    ranges = {factor: read_range(factor, given, whole.get(factor)) for factor, given in spaces.items()}
    return round_sample(model, sample, ranges, build_design)


def _takes_only_integers(field: FieldInfo | None) -> bool | None:
    """Return whether a field takes whole numbers, but no others; None if the ends of its range show this."""
    kinds = _list_accepted_types(None if field is None else field.annotation)
    if field is None or not kinds & {int, float}:
        return None
    # an untyped parameter of a Mesa model accepts all numbers, even if its default is a whole number
    # the same applies to a parameter such as a quota, which is a count, a share or a word
    if {int, float} <= kinds and type(field.default) in (int, str):
        return None
    return float not in kinds


def _list_accepted_types(annotation: Any) -> set[Any]:
    """Return the types that a field accepts.

    >>> _list_accepted_types(int | None) == {int, type(None)}
    True
    """
    if get_origin(annotation) is Annotated:
        return _list_accepted_types(get_args(annotation)[0])
    if get_origin(annotation) in (Union, UnionType):
        return set().union(*map(_list_accepted_types, get_args(annotation)))
    return {annotation}


def _add_bracket_hint_to_error(
    error: InputError, model: object, factors: Mapping[str, Any] | Design
) -> InputError:
    """Return the error with one more suggestion, if a user gave a single level that is a list as several levels."""
    if not isinstance(factors, Mapping):
        return error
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
            return InputError(
                f"{error}; each item of a list is a level; if the whole list is one level of {factor}, put it "
                "in one more pair of brackets"
            )
    return error
