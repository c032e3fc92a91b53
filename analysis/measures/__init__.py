"""Measures: each file defines a function that computes a table from the results of a sweep.

The first parameter of the function is the DataFrame `runs`, which has one row for each run. If the function has a
second parameter, it must be `steps` or `parties`, and the function gets the DataFrame with this name. The decorator
`measure` states which columns the function reads, and which part of the table a report shows::

    @measure(needs=("seconds",), digest=lambda table: table[["rule", "seconds"]])
    def my_measure(runs):
        return ...

In the tables of accord's measures, `runs` is the number of finished runs, and `failed` the number of all others.
Runs that did not end normally follow the rule of `accord.analysis.statistics.endings`. A table has columns such as
`cut` and `agreed_inconclusive` if it has such runs.

Each measure has the name of its file. The names can therefore be listed without importing the files and pandas.
"""

from ...core.catalogue import Catalogue
from ._base import Measure, measure

__all__ = ["Measure", "measure", "measures"]


measures: Catalogue[Measure] = Catalogue(__name__, "measure")
