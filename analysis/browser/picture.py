"""Pictures: figures of the selected runs of a sweep, as images on a page."""

from io import BytesIO
from threading import Lock
from typing import Literal

from ...agents.errors import InputError
from ...experiments.result import Result
from ..drawing.style import style
from ..figures import figures
from ..labels import heading

__all__ = ["offered", "picture"]

_DRAWING = Lock()  # one figure at a time, because all threads share the settings of matplotlib


def offered(result: Result) -> tuple[list[str], list[str]]:
    """Return the names of the figures that the study of a result declares, and the names of all other figures."""
    study = result.manifest.get("study") or {}
    own = [figures.listed_name(name) for name in study.get("figures", ()) if name in figures]
    return own, [name for name in figures if name not in own]


def picture(result: Result, name: str, form: Literal["png", "svg"] = "png") -> bytes:
    """Return a figure of a result as the bytes of an image.

    Raises InputError if the figure does not exist, or if it cannot show these runs.
    """
    figure = figures[name]
    try:
        with _DRAWING, style():
            whole = BytesIO()
            figure.page(result).savefig(
                whole, format=form, metadata={"Date": None} if form == "svg" else None
            )
    except InputError as error:
        raise InputError(f"{heading(name)} does not fit these runs: {error}") from None
    return whole.getvalue()
