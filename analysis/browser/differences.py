"""The settings in which the present run differs from a pinned run, or from the scene that the user has changed."""

from typing import NamedTuple

import pandas as pd

from ...core.text_form import written
from ...experiments.user_code.loading import get_model_address
from ...models.scenario import Scenario
from ..labels import shortened
from ..vocabulary.factors import name_factor
from ..vocabulary.levels import write_value
from .address import Address
from .playback import Playback
from .scene_limits import has_lost_limit, remove_limit
from .scenes import Scene

__all__ = ["describe_change", "describe_pinned"]

_MAX_VALUE_LENGTH = 60  # the list of the nodes that are traitors can be very long


class _Difference(NamedTuple):
    """The words for a setting and for its values in two runs, and the present setting as it is typed."""

    title: str
    before: str
    now: str
    typed: str


def describe_pinned(pinned: Playback, present: Playback) -> str:
    """Return the note about a pinned run. It names each differing setting, with its value in both runs."""
    if pinned is present:
        edit = ", or edit your code and press Reset" if pinned.is_watched else ""
        return f"This run is pinned. Change a setting{edit}, and the new run appears next to it."

    differences = _list_differences(pinned.canonical, pinned.scenario, present)
    clauses = [f"{title} = {before} (now {now})" for title, before, now, _ in differences]
    if pinned.address.moves != present.address.moves:
        clauses.append("other moves")
    note = f"The pinned run has {'; '.join(clauses) or 'the same settings and the same seed'}."
    if pinned.is_watched and pinned.code_version != present.code_version:
        return f"Your code has changed, and the pinned run keeps the earlier code. {note}"
    return note


def describe_change(scene: Scene, present: Playback) -> tuple[str, str]:
    """Return the changed settings in words, and as they are typed. A single change also names the earlier value."""
    first = scene.side.address
    if has_lost_limit(scene, present):  # this is no change by the user
        first = remove_limit(first)
    differences = _list_differences(first, first.scenario(present.kind), present)
    words = "; ".join(f"{title} = {shortened(now, _MAX_VALUE_LENGTH)}" for title, _, now, _ in differences)
    if len(differences) == 1:
        words += f" instead of {differences[0].before}"
    return words or "your own moves", " ".join(difference.typed for difference in differences)


def _list_differences(address: Address, scenario: Scenario, present: Playback) -> list[_Difference]:
    """Return the settings in which the run with a canonical address and its scenario differs from the present run."""
    runs = pd.DataFrame({"model": [get_model_address(present.kind)]})
    before = _list_settings(address, scenario)
    now = _list_settings(present.address, present.scenario)
    chosen = {*address.settings, *present.canonical.settings, "seed", "replicate"}

    differences = []
    for name in before | now:
        old, new = before.get(name), now.get(name)
        if name in chosen and written(old) != written(new):
            title = name_factor(runs, name).phrase
            old_words, new_words = (_write_setting_value(runs, name, value) for value in (old, new))
            differences.append(_Difference(title, old_words, new_words, f"{name}={written(new)}"))
    return differences


def _list_settings(address: Address, scenario: Scenario) -> dict[str, object]:
    settings = {name: getattr(scenario, name) for name in type(scenario).model_fields}
    return settings | {"seed": address.seed, "replicate": address.replicate}


def _write_setting_value(runs: pd.DataFrame, name: str, value: object) -> str:
    return write_value(runs, name, value if isinstance(value, int | float) else written(value))
