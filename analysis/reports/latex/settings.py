"""The exact settings in the comments above a table: the factors, the networks, the traitors and the assumptions."""

from ....core.parameters import Parameters
from ....experiments.result import Result
from ....experiments.user_code.file_paths import without_folders
from ...labels import shortened
from ...runs.points import rebuild_points
from ...runs.replicates import describe_replicates
from ...runs.setting_columns import find_model_class
from ...runs.spelling import spell_out_defaults
from ...vocabulary.factor_labels import define_named_levels, factor_labels
from ...vocabulary.levels import name_levels_in_words
from ..choices import find_choices
from ..circumstances import describe_networks, describe_runs_outside_bounds

__all__ = ["list_exact_settings", "list_factors"]

_MAX_LISTED_LEVELS = 20
_MAX_LISTED_PARTS = 6
_MAX_VALUE_LENGTH = 200


def list_exact_settings(result: Result) -> list[str]:
    """Return the lines of `list_factors`, and those on the circumstances of the runs."""
    outside = describe_runs_outside_bounds(result, columns=())
    return [*list_factors(result), *describe_networks(result), *outside, *find_choices(result)]


def list_factors(result: Result) -> list[str]:
    """Return a line with the model, and one with the levels of each factor, as they are typed."""
    lines = [f"Model {result.manifest['plan']['model_name']}, with {describe_replicates(result)}."]
    for factor in result.factors:
        labels = factor_labels(result, factor, keeps_typed=True)
        definitions = define_named_levels(result, factor)
        texts = [
            f"{label} = {definitions[label]}" if label in definitions else label for label in labels.values()
        ]
        # the checksum of an object from Python means nothing to a reader
        if any("#" in text for text in texts):
            texts = list(name_levels_in_words(result, factor).values())
        count = f" ({len(texts):,} levels)" if len(texts) > _MAX_LISTED_LEVELS else ""
        lines.append(f"{factor}{count}: {'; '.join(texts[:_MAX_LISTED_LEVELS])}")
    return [*lines, _list_defaults(result)]


def _list_defaults(result: Result) -> str:
    """Return a line with the values that no factor shows: the unvaried parameters, and all those of the parts."""
    model = find_model_class(result.runs)
    if model is None:
        return ""
    points = rebuild_points(model, result.runs)
    settings = []
    for field in model.Scenario.model_fields:
        values = [getattr(scenario, field) for scenario in points.scenarios.values()]
        is_known = not any(field in unknown for unknown in points.unknown.values())
        texts = [
            text for text in dict.fromkeys(map(spell_out_defaults, values)) if text not in ("None", "{}", "")
        ]
        texts = [text for text in texts if "#" not in text]
        has_parts = any(isinstance(value, Parameters) for value in values)
        if is_known and 0 < len(texts) <= _MAX_LISTED_PARTS and (has_parts or field not in result.factors):
            shown = [shortened(without_folders(text), _MAX_VALUE_LENGTH) for text in texts]
            settings.append(f"{field}={' or '.join(shown)}")
    return f"With defaults: {', '.join(settings)}." if settings else ""
