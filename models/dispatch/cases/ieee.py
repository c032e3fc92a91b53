"""Units of an IEEE or MATPOWER test case, read from pypower.

**Case.** The units are the generators that are in service in the test case, with their cost curves and limits. All of
them are always on. The demand is the total active demand of the buses. The model ignores the grid, its losses and its
line limits. This case needs pypower, which ``pip install "pypower>=5.1.21"`` installs. The default, `case30`, has 30
buses and six generators, but differs from the IEEE 30-bus system. MATPOWER combined it from two publications.
**Known.** Lambda (the price per MWh) and the total cost per hour are 11.898949 and 3046.4125 in case6ww, 24.044190 and
5216.0266 in case9, 39.016168 and 7642.5937 in case14, and 3.789196 and 565.2060 in case30.
**Names.** IEEE 14-, 57-, 118- and 300-bus systems; IEEE reliability test system (24 buses); New England system (39
buses); MATPOWER and PYPOWER cases.

References
----------
.. [1] R. D. Zimmerman, C. E. Murillo-Sanchez, R. J. Thomas, "MATPOWER: steady-state operations, planning, and analysis
       tools for power systems research and education", IEEE Transactions on Power Systems 26 (2011) 12-19,
       doi:10.1109/TPWRS.2010.2051168.

Examples
--------
>>> IEEE("case30")
<ieee>
"""

import re
from importlib import import_module
from importlib.util import find_spec
from pathlib import Path
from typing import Any

import numpy as np
from pydantic import Field

from ....core.errors import MissingPackageError, UnknownNameError, optional
from .. import power_cases
from ..units import Units
from . import Case, Quadratic

__all__ = ["IEEE"]


class IEEE(Case):
    """Units of a test case in pypower."""

    case: str = Field("case30", description="name of the case in pypower")
    quadratic: Quadratic = False

    def build(self, rng: np.random.Generator | None = None) -> Units:
        """Return the units.

        Raises
        ------
        InputError
            If pypower is not installed or has no such case, or if the costs of the case are missing or not convex.
        """
        units = power_cases.units(self._read(), str(self))
        return units.quadratic() if self.quadratic else units

    def _read(self) -> dict[str, Any]:
        found = find_spec("pypower")
        if found is None:
            raise MissingPackageError(f"{self}: this case needs pypower", "grid")
        files = (
            file for place in found.submodule_search_locations or () for file in Path(place).glob("case*.py")
        )
        known = sorted(file.stem for file in files if re.match(r"case\d", file.stem))
        if self.case not in known:
            raise UnknownNameError("case of pypower", self.case, known)
        with optional("pypower", f"{self}: this case needs pypower", "grid"):
            module = import_module(f"pypower.{self.case}")
        made: dict[str, Any] = getattr(module, self.case)()
        return made
