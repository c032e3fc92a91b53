"""The weights of a trust matrix that the user gives, as in DeGroot's model.

**Weights.** Entry (i, j) of the matrix is the weight that party i gives to the opinion of party j. It belongs to the
arc j→i. Each row must sum to one, apart from rounding to two or more digits.
Without a matrix, the weights come from the network: party i gives neighbour j the
weight a_ij / s_i. Here a_ij is the weight of the arc j→i, and s_i is the sum of these weights over all neighbours that
party i hears. A party then gives weight to its own opinion only if the network has a weight for its link to itself,
which also counts in s_i.
**Guarantee.** If the parties reach agreement, they agree on the mean of their initial opinions, weighted by their
social influence. The average is conserved only if the columns of the matrix also sum to one. Agreement is certain if
one party influences all others and every party gives some weight to its own opinion. Negative weights are possible only
with the rule `linear`.
**Cost.** Each party only needs to know its own row.
**Names.** DeGroot model, row-stochastic matrix, influence matrix.

References
----------
.. [1] M. H. DeGroot, "Reaching a consensus", Journal of the American Statistical Association 69 (1974)
       118-121, doi:10.1080/01621459.1974.10480137.

Examples
--------
The parties agree on 1/3 and 2/3 of their initial opinions.

>>> from accord.models import Averaging
>>> model = Averaging(weights=[[1/2, 1/2], [1/4, 3/4]], initial=[0, 3], rng=1).run()
>>> round(model.outcome()["value"], 5)
2.0
"""

from collections.abc import Mapping
from typing import Annotated, Any, ClassVar, Self

import numpy as np
from numpy.typing import NDArray
from pydantic import BeforeValidator, Field, PlainSerializer, WithJsonSchema, model_validator

from ....core.errors import InputError
from ...files.checksums import require_checksum
from ...spreadsheets import SheetName, Where
from ...spreadsheets.sources import refuse_sheet
from ..formats.columns import Asked
from ..laplacian import own_weights, strengths
from ..network import Network
from ..trust_matrix import TrustMatrix, digest, of_frame, read
from . import Scheme

__all__ = ["Trust"]


class Trust(Scheme):
    """W is the user's matrix."""

    is_symmetric: ClassVar[bool] = False
    conserves_average: ClassVar[bool | None] = None
    keeps_directions: ClassVar[bool] = True

    values: Annotated[
        TrustMatrix | None,
        BeforeValidator(TrustMatrix.of),
        PlainSerializer(lambda matrix: None if matrix is None else matrix.canonical()),
        WithJsonSchema({"type": "string"}),
    ] = Field(
        None,
        title="Trust matrix",
        description="trust matrix, dense or sparse; none: the weights come from the network",
    )
    nodes: tuple[str, ...] | None = Field(
        None,
        title="Node names",
        description="names of the nodes, in the order of the rows of `values`; none: the order of the nodes",
    )
    path: str | None = Field(
        None,
        title="Trust matrix file",
        description="path of a file with the trust matrix (a table, .mtx, .npy or .npz)",
    )
    sha256: str | None = Field(
        None,
        title="File checksum",
        description="SHA-256 checksum that the file must have; none: the content is not checked",
    )
    sheet: SheetName = None
    where: Where = None

    _advice_on_ids: ClassVar[Mapping[str, str]] = {
        "values": "put the rows and the columns in the order of the nodes, with .loc"
    }

    @model_validator(mode="before")
    @classmethod
    def _with_names(cls, given: Any) -> Any:
        """Read the names in a data frame of pandas."""
        values = given.get("values") if isinstance(given, dict) else None
        if not hasattr(values, "columns"):
            return given
        entries, names = of_frame(values, given.get("where"))
        return {"nodes": names, **given, "values": entries, "where": None}

    @model_validator(mode="after")
    def _is_there(self) -> Self:
        if self.path is not None and self.values is not None:
            raise InputError(f"values and path={self.path} both give a trust matrix", "use only one of them")
        if self.path is None:
            refuse_sheet("trust", self.sheet)
            Asked(where=self.where).refuse("trust", "no table")
        else:
            digest(self.path)  # this checks the path
            require_checksum(self.path, self.sha256)
        return self

    @property
    def given(self) -> TrustMatrix | None:
        """The user's matrix, from Python or from a file; None if the weights come from the network."""
        if self.path is not None:
            return read(self.path, self.sheet, self.where)
        if self.values is None or self.nodes is None:
            return self.values
        return TrustMatrix(self.values.entries, labels=self.nodes)

    def neighbour_weights(self, network: Network) -> NDArray[np.float64]:
        """Return the matrix entries of the network's links, or the shares of the network's own weights.

        Raises
        ------
        InputError
            If the matrix does not have one row for each node, or if a party trusts a party that it does not hear.
        """
        if self.given is not None:
            return self.given.on(network)
        total = strengths(network) + own_weights(network)
        share = np.repeat(1 / np.maximum(total, np.finfo(float).tiny), network.in_degrees)
        weights: NDArray[np.float64] = network.heard.data * share
        return weights

    def canonical(self) -> dict[str, Any]:
        """Return all parameters. `sheet` and `where` count only if they are used, as in stored identities."""
        unused = {name for name in ("sheet", "where") if getattr(self, name) is None}
        used = {name: value for name, value in super().canonical().items() if name not in unused}
        return {**used, "sha256": None if self.path is None else digest(self.path)}
