"""Opening: start the run that the address of a page names, and start it again after an edit of the user's files."""

from collections.abc import Callable
from dataclasses import dataclass

import solara

from ...models.agreement import AgreementModel
from .address import Address
from .error_messages import message_of
from .playback import Playback
from .puzzle import find_attempted_scene
from .scenes import Scene, side_of
from .settings import Habits
from .site import SITE

__all__ = ["Opening", "use_opening"]


@dataclass(frozen=True, kw_only=True)
class Opening:
    """The run of a page, or the reason why it cannot start.

    `earlier` is the run before the last change, and `scene` is the scene from which the user has come. `key` changes
    whenever a run starts. `show` goes to another run, and `load_edits` restarts this one with the user's present code.

    `get_latest` returns the run that the user has asked for last. A click must change this run, because it can arrive
    while another thread still draws the page for the previous click.
    """

    playback: Playback | str
    earlier: Playback | None
    scene: Scene | None
    key: str
    show: Callable[[Playback], None]
    load_edits: Callable[[], None]
    get_latest: Callable[[], Playback]


def use_opening(kind: type[AgreementModel], address: Address, habits: Habits, *, plays: bool) -> Opening:
    """Open the run of an address in a component. `plays` says whether a run from a link starts at once."""
    router = solara.use_router()
    # the runs that the controls have created to check new settings, by address
    made: dict[str, Playback] = solara.use_memo(dict, [])
    latest = solara.use_ref(None)
    shown = solara.use_ref(None)
    scene = solara.use_ref(None)
    # the scene of each visited run, for going back
    origins: dict[str, Scene | None] = solara.use_memo(dict, [])
    edits, set_edits = solara.use_state(0)

    def load_edits() -> None:
        latest.current = _start_playback(kind, address.at(None))
        made[str(address)] = latest.current
        set_edits(edits + 1)

    def show(playback: Playback) -> None:
        latest.current = playback
        made[playback.address.link] = playback
        router.push(playback.address.link)

    def open_run() -> tuple[Playback | str, Playback | None]:
        prepared = made.pop(str(address), None)
        playback = prepared
        if playback is None or playback.is_outdated:
            try:
                playback = _start_playback(kind, address)
            except Exception as error:  # invalid input, or a bug in the model
                return message_of(error), None
            habits.plays = plays
            latest.current = playback
        is_from_link = playback is not prepared
        if playback is latest.current:  # forget the runs that quick clicks have skipped
            made.clear()

        earlier = None if shown.current and shown.current.is_secret else shown.current
        shown.current = playback

        if own_scene := _find_scene(playback):
            scene.current = own_scene
            if is_from_link and earlier and _find_scene(earlier) is not own_scene:
                earlier = None  # a link to another scene is no change of the earlier run
        elif is_from_link:
            scene.current = origins.get(str(playback.canonical)) or find_attempted_scene(playback)
        origins[str(playback.canonical)] = scene.current
        return playback, earlier

    key = f"{address} {edits}"
    opened, earlier = solara.use_memo(open_run, [key])

    def repeat_latest_request() -> None:
        # While Solara draws an address, it sets this address again, which can overwrite that of a quick second click.
        wanted = latest.current
        if isinstance(opened, Playback) and wanted is not opened:
            router.push(wanted.address.link)

    solara.use_effect(repeat_latest_request, [key])
    return Opening(
        playback=opened,
        earlier=earlier,
        scene=scene.current,
        key=key,
        show=show,
        load_edits=load_edits,
        get_latest=lambda: latest.current,
    )


def _find_scene(playback: Playback) -> Scene | None:
    """Return the scene that has this run as one of its two sides."""
    told = side_of(playback.canonical)
    return told[0] if told else None


def _start_playback(kind: type[AgreementModel], address: Address) -> Playback:
    """Return a run with the present code of the user's files."""
    if SITE.code.is_used_by(address):
        SITE.load_edits()
        kind = SITE.model(address.model)
    return Playback(kind, address)
