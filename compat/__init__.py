"""Compatibility: programs that were written for a released version keep working.

- `moved.py` keeps the old paths of whole modules.
- `old_names.py` keeps the old names inside modules. `tables/` lists them, with one file for each layer, and
  `entries.py` explains the kinds of entries. `wrappers/` has the code of the names that need more than an alias.
- `modules.py`, `members.py` and `calls.py` add the placeholders to modules, classes and functions.
- `pickles/` lets the pickled models of earlier versions continue.

The import of this package installs both import hooks. Only `core` imports from it, and only the paths in `moved.py`.
"""

from . import moved as moved
from .old_names import LAYERS as LAYERS
from .old_names import table as table
