"""Short names for the types of arrays. Docstrings give the shapes."""

import numpy as np
from numpy.typing import NDArray

__all__ = ["Flags", "Indices", "Values"]

Values = NDArray[np.float64]
Indices = NDArray[np.intp]
Flags = NDArray[np.bool_]
