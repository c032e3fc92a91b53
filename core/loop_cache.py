"""The groups of compiled loops: how long their compilation takes, and whether an earlier process has stored them."""

import os
import sys
from enum import Enum
from functools import cache
from hashlib import sha1
from importlib.util import find_spec
from pathlib import Path

__all__ = ["Loops", "is_cached"]

_PACKAGE = Path(__file__).parents[1]


class Loops(Enum):
    """Loops that are compiled together, with their main file and the approximate seconds of their compilation."""

    BELIEFS = "agents/market/traders/gjerstad_dickhaut.py", 25  # including `MARKETS`, which call them
    BOUNDED_CONFIDENCE = "agents/opinions/rules/hegselmann_krause.py", 1
    CHAINS = "models/chains/mining.py", 3
    LEDGER_FORECASTS = "models/dissemination/arrays/forecasts.py", 3
    LEDGER_OPINIONS = "models/dissemination/arrays/opinions.py", 5
    LEDGER_RECORDS = "models/dissemination/arrays/tallies.py", 3
    LOCAL_MARKETS = "models/market/local_loop.py", 9
    MARKETS = "models/market/loops.py", 9
    MATCHINGS = "models/matching/cardinality.py", 3
    OPINIONS = "models/opinions/loops.py", 3

    def __init__(self, file: str, seconds: int) -> None:
        self.file = _PACKAGE / file
        self.seconds = seconds


@cache
def is_cached(file: Path) -> bool:
    """Return whether numba has stored loops of a file since the latest change of this file, of accord or of numba.

    The import of numba would noticeably slow a small sweep, so this function only looks at the files. A wrong answer
    costs time, but changes no result.
    """
    numba = find_spec("numba")
    if numba is None or numba.origin is None:
        return False

    sources = (file, _PACKAGE / "core" / "compiled.py", Path(numba.origin))
    pattern = f"{file.stem}.*.py{sys.version_info.major}{sys.version_info.minor}*.nbi"
    try:
        changed = max(source.stat().st_mtime for source in sources)
        return any(index.stat().st_mtime >= changed for index in _find_cache(file.parent).glob(pattern))
    except OSError:
        return False


def _find_cache(folder: Path) -> Path:
    """Return the place where numba stores the loops of a folder."""
    name = f"{folder.name}_{sha1(os.fsencode(folder), usedforsecurity=False).hexdigest()}"
    if chosen := os.environ.get("NUMBA_CACHE_DIR"):
        return Path(chosen) / name
    if os.access(folder, os.W_OK):
        return folder / "__pycache__"

    usual = "~/Library/Caches" if sys.platform == "darwin" else os.environ.get("XDG_CACHE_HOME", "~/.cache")
    return Path(os.path.expanduser(usual)) / "numba" / name  # noqa: PTH111 - pathlib fails without a home
