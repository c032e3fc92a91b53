"""Data sets: the samples of all parties. Each file defines one kind of data set.

A sample has features and a target. The first feature is always 1, so the first coefficient is the constant term. The
catalogue also accepts the path of a user's own file, and a data frame.
"""

from ....core.catalogue import Catalogue, FileCatalogue
from ...spreadsheets import SUFFIXES
from ._base import DataSet, Samples

__all__ = ["DataSet", "Samples", "data_sets"]


data_sets: Catalogue[type[DataSet]] = FileCatalogue(__name__, "data set", SUFFIXES, frames=True)
