"""Settings: the fixed parameters and the ranges of one explanation of the data."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

import numpy as np

from ....core.errors import InputError, quote_value
from ....core.shell import format_shell_command
from ....experiments.designs.design import Design, paired
from ....experiments.designs.level_forms import level_to_label
from ....experiments.designs.rounding import round_sample
from ....experiments.stored_code.stored_files import StoredFiles
from ....models.agreement import AgreementModel
from ..ranges import Range, ranges_of
from .surface import Floats

__all__ = ["Setting", "settings_of"]

_MOST_PARAMETERS = 6


@dataclass(frozen=True)
class Setting:
    """The parameters of a model, of which some are free.

    The `name` distinguishes the setting from the competing ones. The range of a fixed parameter has one value.
    """

    name: str
    ranges: Mapping[str, Range]

    @property
    def free(self) -> dict[str, Range]:
        """The ranges of the parameters that are fitted."""
        return {name: span for name, span in self.ranges.items() if span.varies}

    def values(self, places: Floats) -> dict[str, list[Any]]:
        """Return the values of the free parameters at places of the unit cube."""
        # `places` has a row for each place, and a column for each free parameter. In a column, 0 stands for the start
        # of the parameter's range, and 1 for its end.
        return {
            name: span.at(column) for (name, span), column in zip(self.free.items(), places.T, strict=True)
        }

    def nearest(self, places: Floats) -> Floats:
        """Move each place to the exact place of the parameter values that it selects."""
        # A range with a few listed values maps a whole interval of places to each value. The exact places of these
        # values are evenly spaced from 0 to 1. Continuous ranges keep their places.
        columns = [span.nearest(column) for span, column in zip(self.free.values(), places.T, strict=True)]
        return np.column_stack(columns) if columns else places

    def design(
        self, model: type[AgreementModel], places: Floats, conditions: Sequence[Mapping[str, Any]]
    ) -> Design:
        """Return a design with all places for the first condition, then all for the second, and so on."""
        # A condition has the parameters that the data set for a group. All conditions have the same names.
        factors = {}
        for name in conditions[0]:
            factors[name] = [condition[name] for condition in conditions for _ in places]
        # Every parameter first gets its fixed value. The next line replaces it for the free parameters.
        factors |= {name: [span.values[0]] for name, span in self.ranges.items()}
        factors |= {name: column * len(conditions) for name, column in self.values(places).items()}
        # `numbers` is None for a range with listed values
        continuous_ranges = {name: span.numbers for name, span in self.ranges.items()}
        # Each point gets its own seeds. With common random numbers, all points would repeat the same few runs, and
        # their scatter would be misjudged.
        return round_sample(
            model, factors, continuous_ranges, lambda columns: replace(paired(columns), own_seeds=True)
        )


def settings_of(
    model: type[AgreementModel],
    parameters: Mapping[str, Any],
    against: Sequence[Mapping[str, Any]],
    condition: Mapping[str, Any],
) -> list[Setting]:
    """Return the first setting and the competing ones.

    `condition` has the parameters that the data set, with the values of one group. `fit` explains the other arguments.
    Raises InputError if a range is invalid or has no numbers, if the data set a parameter, too, or if two settings are
    equal.

    Examples
    --------
    >>> from accord.models import Averaging
    >>> settings = settings_of(Averaging, {"rule": "deffuant", "rule.mu": "0.1..0.5"}, [{"rule": "median"}], {})
    >>> [(setting.name, list(setting.free)) for setting in settings]
    [('rule=deffuant rule.mu=0.1..0.5', ['rule.mu']), ('rule=median', [])]
    """
    if not isinstance(against, list | tuple) or not all(isinstance(changes, Mapping) for changes in against):
        raise InputError(
            f"against={quote_value(against)} must be a list with a dict for each competing setting, such as "
            "[{'trader': 'zip'}]"
        )

    all_ranges = [_read_ranges(model, parameters, condition)]
    for changes in against:
        # A change of "trader" also drops its parameters, such as "trader.spread".
        unchanged = {name: parameters[name] for name in parameters if name.partition(".")[0] not in changes}
        all_ranges.append(_read_ranges(model, {**unchanged, **changes}, condition))

    # Each setting is described by a list of texts such as "rule.mu=0.1..0.5".
    descriptions = [
        [f"{name}={_format_range(span)}" for name, span in ranges.items()] for ranges in all_ranges
    ]
    for index, changes in enumerate(against, start=1):
        earlier_settings = [set(description) for description in descriptions[:index]]
        if set(descriptions[index]) in earlier_settings:
            raise InputError(
                f"the competing setting {quote_value(dict(changes))} equals an earlier setting",
                "change a parameter in it, or leave it out",
            )

    # The name of a setting leaves out what all settings have in common, and the folders of files.
    shared = set(descriptions[0]).intersection(*descriptions) if against else set()
    values = (value for ranges in all_ranges for span in ranges.values() for value in span.values)
    files = StoredFiles.named_in(str(level_to_label(value)) for value in values)
    names = []
    for description in descriptions:
        distinctive = [parameter for parameter in description if parameter not in shared]
        names.append(files.shown(" ".join(distinctive)) or "defaults")
    return [Setting(name, ranges) for name, ranges in zip(names, all_ranges, strict=True)]


def _read_ranges(
    model: type[AgreementModel], parameters: Mapping[str, Any], condition: Mapping[str, Any]
) -> dict[str, Range]:
    """Return the range of each parameter of one setting. Raise InputError if they cannot be fitted."""
    if not isinstance(parameters, Mapping):
        raise InputError(
            f"parameters={quote_value(parameters)} must be a dict with values and ranges, "
            f"such as {{'traitors': '0..6'}}"
        )
    given_twice = parameters.keys() & condition.keys()
    if given_twice:
        name = min(given_twice)
        raise InputError(
            f"{name} is a column of the data, and is also given as a parameter",
            "leave the parameter out, or ignore the column",
        )

    # The condition is needed to read the ranges, because it can set "rule" while a range belongs to "rule.mu".
    condition_levels = {name: [value] for name, value in condition.items()}
    ranges = ranges_of(model, {**condition_levels, **parameters})
    ranges = {name: ranges[name] for name in parameters}
    free = {name: span for name, span in ranges.items() if span.varies}
    for name, span in free.items():
        if not span.is_numeric:
            raise InputError(
                f"{name} has several values that are not numbers",
                f"give it one value, and let each other value compete "
                f"against it, such as {format_shell_command('--against', f'{name}={level_to_label(span.values[1])}')}",
            )
        # The fit approximates the runs by a smooth surface, so neighbouring places must have neighbouring values.
        ranges[name] = replace(span, values=tuple(sorted(span.values)))
    if len(free) > _MOST_PARAMETERS:
        raise InputError(
            f"{len(free)} parameters have a range, but at most {_MOST_PARAMETERS} can be fitted",
            "find the important ones with `accord sensitivity`, and give each other one a single value",
        )
    return ranges


def _format_range(span: Range) -> str:
    """Return a range as users type it."""
    first, last = span.values[0], span.values[-1]
    if span.numbers is not None:  # a continuous range, whose `values` are its two ends
        suffix = "..log" if span.numbers.is_log else ""
        return f"{first}..{last}{suffix}"
    has_integer_ends = type(first) is int and type(last) is int
    if span.varies and has_integer_ends and span.values == tuple(range(first, last + 1)):
        return f"{first}..{last}"
    return ",".join(str(level_to_label(value)) for value in span.values)
