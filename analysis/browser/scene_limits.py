"""The step limit of a scene, which suits only the scene's own two runs.

A scene may stop its run soon after it has shown its idea. With other settings, this limit could cut a healthy run. A
changed scene therefore gets the model's own limit, unless the user has typed one.
"""

from dataclasses import replace
from weakref import WeakKeyDictionary

from ...models.scenario import Scenario
from .address import Address
from .playback import Playback
from .scenes import Scene, side_of

__all__ = ["drop_scene_limit", "has_lost_limit", "open_changed_run", "remove_limit"]

_LIMIT = "max_steps"
# For each run that a change has opened: the scene that decides its limit, if there is one.
_ORIGINS: WeakKeyDictionary[Playback, Scene | None] = WeakKeyDictionary()


def open_changed_run(before: Playback, scenario: Scenario, seed: int) -> Playback:
    """Return the start of the run that follows a change. A change back to the scene also restores its limit."""
    address = Address.of(before.address.model, scenario, seed, before.address.replicate)
    has_typed_limit = address.settings.get(_LIMIT) != before.canonical.settings.get(_LIMIT)
    scene = None if has_typed_limit else _find_origin(before)
    if scene is not None:
        unlimited = remove_limit(address)
        of_scene = (scene.side.address, scene.counterpart.address)
        address = next((run for run in of_scene if remove_limit(run) == unlimited), unlimited)

    changed = Playback(before.kind, address)
    _ORIGINS[changed] = scene
    return changed


def drop_scene_limit(playback: Playback) -> Address:
    """Return the canonical address of a run, without a limit that comes from its scene."""
    address = playback.canonical
    return address if _find_origin(playback) is None else remove_limit(address)


def has_lost_limit(scene: Scene, playback: Playback) -> bool:
    """Return whether a run differs from a scene that has a limit, and has the model's own limit instead."""
    first = scene.side.address
    address = playback.canonical
    return _LIMIT in first.settings and _LIMIT not in address.settings and remove_limit(first) != address


def remove_limit(address: Address) -> Address:
    """Return the address of the same run with the model's own limit."""
    return replace(
        address, settings={name: text for name, text in address.settings.items() if name != _LIMIT}
    )


def _find_origin(playback: Playback) -> Scene | None:
    """Return the scene that decides the limit of a run; None if there is none, or if the user has decided it."""
    if playback in _ORIGINS:
        return _ORIGINS[playback]
    told = side_of(playback.canonical)
    return told[0] if told else None
