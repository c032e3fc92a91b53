"""Cases: generating units, their costs, and the demand that they must meet. Each file defines one case.

A case has parameters, and its method `build` creates the units. The catalogue also accepts the path of a user's own
file.
"""

from ....core.catalogue import Catalogue, FileCatalogue
from ._base import Case, Quadratic

__all__ = ["Case", "Quadratic", "cases"]


cases: Catalogue[type[Case]] = FileCatalogue(__name__, "case", {".toml", ".m", ".py"})
