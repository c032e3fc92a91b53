"""The user's line: the place in a script or notebook to which a warning points.

Python shows equal warnings only once for each line. If they pointed into accord, only the first of two sweeps with the
same mistake would warn.
"""

import sys
import warnings
from collections.abc import Iterator
from types import FrameType

from .code_owners import is_user_code

__all__ = ["walk_user_frames", "warn_at_user_line"]


def walk_user_frames() -> Iterator[FrameType]:
    """Yield the frames of the user's code that led to this call, beginning with the innermost one."""
    frame: FrameType | None = sys._getframe()
    while frame is not None:
        if is_user_code(_get_module_name(frame)):
            yield frame
        frame = frame.f_back


def warn_at_user_line(message: str | Warning, category: type[Warning] = UserWarning) -> None:
    """Issue a Python warning at the innermost line of the user's code. Without such a line, it points to the caller."""
    frame = next(walk_user_frames(), None) or sys._getframe(1)
    warnings.warn_explicit(
        message,
        category,
        frame.f_code.co_filename,
        frame.f_lineno,
        module=_get_module_name(frame),
        registry=frame.f_globals.setdefault("__warningregistry__", {}),
    )


def _get_module_name(frame: FrameType) -> str:
    return str(frame.f_globals.get("__name__", "<string>"))
