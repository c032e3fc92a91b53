"""The named studies. Each file defines one study: a question, a design, measures and figures."""

from typing import TYPE_CHECKING

from ...core.catalogue import Catalogue

if TYPE_CHECKING:
    from ..study import Study

__all__ = ["studies"]

studies: "Catalogue[Study]" = Catalogue(__name__, "study")
