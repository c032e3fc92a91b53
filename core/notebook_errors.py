"""Errors in notebooks: the user's lines and the message, without the frames of accord and other libraries."""

import linecache
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from traceback import walk_tb
from typing import Any

from .code_owners import is_user_code

__all__ = ["mark_as_refusal", "render_refusal", "shorten_traceback", "shorten_tracebacks"]


def mark_as_refusal(error: Exception) -> Exception:
    """Let notebooks show an error as briefly as an InputError, where Python requires a type such as AttributeError."""
    vars(error)["_render_traceback_"] = partial(render_refusal, error)
    return error


def shorten_traceback(error: object) -> None:
    """Let notebooks show a caught error briefly, if it is an interruption or comes from code that the user wrote.

    The traceback itself does not change, so ``%debug`` has all frames. An error of accord's own code keeps its long
    form for a bug report, and so does a recursion, whose repeated frames IPython folds.
    """
    if "IPython" not in sys.modules or not isinstance(error, Exception | KeyboardInterrupt):
        return
    if isinstance(error, RecursionError) or hasattr(type(error), "_render_traceback_"):
        return
    # the traceback of a caught error begins at the handler, so it lacks the user's call of accord
    if isinstance(error, KeyboardInterrupt) or _format_user_frames(error):
        vars(error)["_render_traceback_"] = partial(render_refusal, error)


@contextmanager
def shorten_tracebacks() -> Iterator[None]:
    """Apply `shorten_traceback` to the error that ends a block or a decorated function."""
    try:
        yield
    except BaseException as error:
        shorten_traceback(error)
        raise


def render_refusal(error: BaseException) -> list[str]:
    """Return what IPython shows in place of a traceback, which is the full traceback after ``%xmode Verbose``."""
    formatter = getattr(_get_shell(), "InteractiveTB", None)
    if formatter is not None and formatter.mode == "Verbose":
        return list(formatter.structured_traceback(type(error), error, error.__traceback__))
    return ["\n".join(_format_refusal(error))]  # some modes put no line break between entries


def _get_shell() -> Any:
    """Return the running shell of IPython, or None."""
    ipython = sys.modules.get("IPython")
    return ipython.get_ipython() if ipython else None


def _format_refusal(error: BaseException) -> list[str]:
    """Return the lines that IPython shows for an error. An error of the user's code that led to it comes first."""
    lines = []
    cause = error.__cause__ if error.__suppress_context__ else error.__context__
    if cause is not None and (places := _format_user_frames(cause)):
        lines = [*places, f"{type(cause).__name__}: {cause}", ""]

    notes = getattr(error, "__notes__", ())
    return [*lines, *_format_user_frames(error), f"{type(error).__name__}: {error}", *notes]


def _format_user_frames(error: BaseException) -> list[str]:
    """Return the place and the source line of each call in the user's code."""
    lines = []
    for frame, number in walk_tb(error.__traceback__):
        if not is_user_code(frame.f_globals.get("__name__", "")):
            continue
        file = frame.f_code.co_filename
        lines.append(f"{_name_source(file)}, line {number}")
        if source := linecache.getline(file, number).strip():
            lines.append(f"    {source}")
    return lines


def _name_source(file: str) -> str:
    """Return a name such as "Cell In[3]" for the temporary file of a cell, and otherwise the path."""
    try:
        name = _get_shell().compile.format_code_name(file)
    except AttributeError:  # no shell runs
        name = None
    return " ".join(name or ("File", file))
