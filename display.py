"""Display: how models and results are drawn, and what they show in notebooks.

The layers `models` and `experiments` cannot import `analysis`, which draws. The classes here are the only exception:
their methods import `accord.analysis` when they are called. A class that users see can therefore inherit from them.
"""

from collections.abc import Mapping
from importlib import import_module
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from pathlib import Path

    import pandas as pd

__all__ = ["Displayed", "Summarised"]


def _analysis(module: str) -> Any:
    return import_module(f"accord.analysis.{module}")


class Displayed:
    """Gives a class the method `plot`, and a display in notebooks."""

    def plot(self, *columns: Any, **options: Any) -> Any:
        """Draw this object. See `accord.plot`."""
        return _analysis("pictures").plot(self, *columns, **options)

    def _repr_html_(self) -> str:
        """Return the display in a notebook."""
        html: str = _analysis("pictures").html(self)
        return html


class Summarised(Displayed):
    """Gives the result of a sweep its tables and its report."""

    def summary(self, *columns: str, against: Mapping[str, Any] | None = None) -> "pd.DataFrame":
        """Return the means of some results with their 95 % intervals, in one row for each setting.

        Parameters
        ----------
        *columns
            Columns with numbers, properties such as "agreement", or quantities such as "tolerated". By default, these
            are the headline results of the model.
        against
            The level of a factor, such as ``{"traitors": 0}``. The table then has the paired differences to this level:
            each run minus the run with this level, the same other settings and the same random numbers.

        Returns
        -------
        DataFrame
            The factors that vary, the numbers of finished `runs` and of `failed` runs, and `name`, `name_low` and
            `name_high` for each result. Further columns count runs that did not end normally, if there are any: `cut`
            by a limit, and `name_untested`, `name_inconclusive` and `name_missing`, which the mean leaves out.
            `name_unfinished` counts durations that had not ended. Their mean is a lower bound.

        Raises
        ------
        InputError
            If a result, a factor or a level is unknown, or if no run has a partner.

        Examples
        --------
        >>> from accord import sweep
        >>> result = sweep("market", {"conduct": "breach", "traitors": [0, 8]}, replicates=20)
        >>> result.summary("efficiency", against={"traitors": 0}).round(2)
           traitors  runs  failed  efficiency  efficiency_low  efficiency_high
        0         8    20       0       -0.55           -0.63            -0.48
        """
        table: pd.DataFrame = _analysis("statistics.of_result").summary_of(self, columns, against)
        return table

    def latex(self, *columns: str, against: Mapping[str, Any] | None = None) -> str:
        """Return the table of `summary` in LaTeX, with one column for each result. It needs the package booktabs."""
        text: str = _analysis("reports.overview").latex_of(self, columns, against)
        return text

    def report(self, folder: "Path | str | None" = None) -> "Path":
        """Write the report with its tables and figures, as `accord plot` does, and return the path of `report.md`.

        A notebook shows the report if this call is the last line of a cell.

        Parameters
        ----------
        folder
            The folder for the report. By default, this is the folder of the results. If that folder is temporary, it is
            a new folder in `results`.
        """
        path: Path = _analysis("reports.shown").report_of(self, folder)
        return path
