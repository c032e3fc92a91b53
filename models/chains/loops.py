"""The functions of `mining`, compiled. Import this module only if `accord.core.compiled.is_fast` returns true."""

from ...core.compiled import compiled
from . import mining

__all__ = ["mine", "settle"]

mine = compiled(mining.mine)
settle = compiled(mining.settle)
