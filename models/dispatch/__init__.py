"""Economic dispatch: generating units that meet a demand together."""

from typing import TYPE_CHECKING

from ...lazy import attach

if TYPE_CHECKING:
    from .economic_dispatch import optimum as optimum

__getattr__, __dir__ = attach(__name__)
