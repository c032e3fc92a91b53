"""Cautions in the terminal. A command shows each of them once, whether before, during or after its runs."""

import warnings
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from typing import Any

import typer
from accord.core.cautions import CautionKind
from accord.core.errors import SettingWarning
lazy from accord.experiments.user_code.file_paths import without_folders

__all__ = ["show_warnings_briefly", "take_unseen_cautions"]

# A folder has at most one of each, and its first message has more details than the result keeps.
_SINGLE_KINDS = (CautionKind.OUTDATED_RUNS, CautionKind.DIFFERING_REPEAT, CautionKind.FAILED_RUNS)

_seen: set[str] = set()


def take_unseen_cautions(cautions: Iterable[str]) -> list[str]:
    """Return the cautions that this command has not shown yet, and count them as shown."""
    unseen = []
    for caution in cautions:
        kind = getattr(caution, "kind", "")
        key = kind if kind in _SINGLE_KINDS else without_folders(caution)
        if key not in _seen:
            _seen.add(key)
            unseen.append(caution)
    return unseen


@contextmanager
def show_warnings_briefly() -> Iterator[None]:
    """Show each warning about a setting in one line, without the place in the source code."""
    show_as_usual = warnings.showwarning

    def show_warning(message: Warning | str, category: type[Warning], *where: Any) -> None:
        if isinstance(message, SettingWarning):
            for caution in take_unseen_cautions(message.args[:1]):
                typer.echo(f"warning  {caution}", err=True)
        else:
            show_as_usual(message, category, *where)

    _seen.clear()
    warnings.showwarning = show_warning  # type: ignore[assignment]  # it forwards all arguments
    try:
        yield
    finally:
        warnings.showwarning = show_as_usual
