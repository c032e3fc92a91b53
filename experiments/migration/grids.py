"""Forget a typed `steps=100` of a stored `pie` or `trade`.

Its label omits it, so a row of `FORMER_DEFAULTS` gives such a level `domain.steps=100` where this matters. A parameter
must not be set in both places.
"""

import re

from ..folders.manifest_keys import Manifest

__all__ = ["forget_typed_grids"]

_TYPED_GRID = re.compile(r"(pie|trade)\(.*\bsteps=100[,)]")


def forget_typed_grids(manifest: Manifest) -> None:
    """Change the typed forms of the levels of `domain` in memory."""
    forms = manifest["plan"].get("typed", {}).get("domain", [])
    forms[:] = [None if _TYPED_GRID.match(str(form)) else form for form in forms]
