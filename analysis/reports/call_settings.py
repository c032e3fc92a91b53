"""The sentences of summaries and reports on the settings of a society's calls of `spread` and `bargain`."""

from collections import defaultdict
from typing import Any

from ...core.errors import escape_control_characters
from ...experiments.result import Result
from ...models.mesa_model.call_settings import HEAD_START, MAX_VALUES, PRICES
from ..vocabulary.call_settings import select_stated_settings, write_call_value
from .escaping import format_code

__all__ = ["describe_call_settings"]

_MEANINGS = {
    (HEAD_START.name, True): "liars speak first",
    (PRICES.name, None): "offers lie between cost and value",
}


def describe_call_settings(*results: Result) -> list[str]:
    """Return a sentence for each of the two calls, such as "In `bargain`: `deadline=100`."; none for other models."""
    texts_by_call: defaultdict[str, list[str]] = defaultdict(list)
    for name, setting in select_stated_settings(*results).items():
        texts_by_call[name.partition(".")[0]].append(_describe_setting(name, setting.values))
    return [f"In `{call}`: {', '.join(texts)}." for call, texts in texts_by_call.items()]


def _describe_setting(name: str, values: list[Any]) -> str:
    argument = name.partition(".")[2]
    if len(values) > MAX_VALUES:
        return f"varying `{argument}`"
    settings = [escape_control_characters(f"{argument}={write_call_value(value)}") for value in values]
    text = " or ".join(map(format_code, settings))
    meaning = _MEANINGS.get((name, values[0])) if len(values) == 1 else None
    return f"{meaning} ({text})" if meaning else text
