"""A button that makes a file in the background, shows the progress, and says what the file lacks."""

from collections.abc import Callable
from threading import Event, Thread

import solara

from .error_messages import message_of
from .saving import Saving

__all__ = ["SaveButton"]

_REFRESH_SECONDS = 0.25


@solara.component_vue("save_button.vue")
def _Button(
    label: str,
    icon: str,
    hint: str,
    file: str,
    progress: str,
    notes: list[str],
    content: bytes | None,
    event_start: Callable[[object], None],
    event_stop: Callable[[object], None],
    event_saved: Callable[[object], None],
    event_close: Callable[[object], None],
) -> None: ...


@solara.component
def SaveButton(
    label: str, icon: str, hint: str, file: str, make_file: Callable[[Saving], bytes], run: object
) -> None:
    """Show a button that saves the result of `make_file` under the name `file`. Another `run` closes its notes."""
    saving, set_saving = solara.use_state(None)
    progress, set_progress = solara.use_state("")
    notes, set_notes = solara.use_state(list[str]())
    content, set_content = solara.use_state(None)

    def start_saving(_: object) -> None:
        if not progress:
            set_notes([])
            set_progress("Starting")
            set_saving(Saving())

    def stop_saving(_: object) -> None:
        if saving is not None:
            saving.stopped.set()

    def follow_worker(cancelled: Event) -> None:
        if saving is None:
            return
        made: list[bytes] = []
        # The worker must not draw the page, because it runs under the guard against side effects of the user's code.
        worker = Thread(target=_try_to_make_file, args=(make_file, saving, made), daemon=True)
        worker.start()
        while worker.is_alive():
            if cancelled.is_set():  # the user has left the page
                saving.stopped.set()
                return
            set_progress(f"Making {file}: {saving.progress}")
            worker.join(_REFRESH_SECONDS)
        set_notes(saving.notes)
        set_content(made[0] if made else None)
        set_progress("")

    solara.use_effect(lambda: set_notes([]), [run])
    solara.use_thread(follow_worker, dependencies=[saving], intrusive_cancel=False)
    _Button(
        label=label,
        icon=icon,
        hint=hint,
        file=file,
        progress=progress,
        notes=notes,
        content=content,
        event_start=start_saving,
        event_stop=stop_saving,
        event_saved=lambda _: set_content(None),
        event_close=lambda _: set_notes([]),
    )


def _try_to_make_file(make_file: Callable[[Saving], bytes], saving: Saving, made: list[bytes]) -> None:
    try:
        made.append(make_file(saving))
    except Exception as error:  # a bug in the model must not break the page
        saving.notes = [f"Nothing was saved: {message_of(error)}"]
