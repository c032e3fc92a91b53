"""The threads of compiled libraries, such as those for linear algebra."""

import sys
from contextlib import AbstractContextManager
from functools import lru_cache

from threadpoolctl import ThreadpoolController

__all__ = ["limit_native_threads"]


def limit_native_threads() -> AbstractContextManager[object]:
    """Let each loaded library use one thread inside a `with` block."""
    limit: AbstractContextManager[object] = _find_libraries(len(sys.modules)).limit(limits=1)
    return limit


@lru_cache(maxsize=1)  # the search takes longer than a short run
def _find_libraries(_module_count: int) -> ThreadpoolController:
    """Return the loaded libraries that have threads. The argument renews the search after an import."""
    return ThreadpoolController()
