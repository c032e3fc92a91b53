"""Pictures: figures of the selected runs of a sweep, as images on a page."""

from io import BytesIO
from threading import Lock
from typing import Literal

from ...core.errors import InputError
from ...experiments.result import Result
from ..figures import figures
from ..labels import heading
from ..styles.style import style

__all__ = ["offered", "picture"]

_DRAWING = Lock()  # one figure at a time, because all threads share the settings of matplotlib


def offered(result: Result) -> tuple[list[str], list[str]]:
    """Return the names of the figures that fit a result: those that its study declares, and the others."""
    study = result.manifest.get("study") or {}
    own = study.get("figures", ())
    fitting = [name for name in figures if _fits(result, name)]
    return [name for name in own if name in fitting], [name for name in fitting if name not in own]


def _fits(result: Result, name: str) -> bool:
    try:
        with _DRAWING:
            figures[name].page(result)  # some figures refuse runs only while they draw them
    except Exception as error:  # a figure with a bug stays, so that the user sees its error
        return not isinstance(error, InputError)
    return True


def picture(result: Result, name: str, form: Literal["png", "svg"] = "png") -> bytes:
    """Return a figure of a result as the bytes of an image.

    Raises InputError if the figure does not exist, or if it cannot show these runs.
    """
    figure = figures[name]
    try:
        with _DRAWING, style():
            whole = BytesIO()
            metadata = {"Date": None} if form == "svg" else None
            figure.page(result).savefig(whole, format=form, metadata=metadata)
    except InputError as error:
        raise InputError(f"{heading(name)} does not fit these runs: {error}") from None
    return whole.getvalue()
