"""The named studies. Each file defines one study: a question, a design, measures and figures."""

from ...core.catalogue import Catalogue
lazy from ..study import Study

__all__ = ["studies"]

studies: Catalogue[Study] = Catalogue(__name__, "study")
