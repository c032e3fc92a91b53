"""The step from the edges or the matrix in a file to a network: choose the weights, and keep or drop the directions.

These rules are the same for all formats:

* **Weights** come from the column or attribute that the user names. By default, this is `weight`, `weights`, `w` or
  `value`, in upper or lower case.
* **Directions** are those of the file. If only some edges have a direction, the others become two arcs. A matrix is
  undirected if it is symmetric.
"""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any, Final

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import coo_array, csr_array
lazy import pandas as pd

from ....core.errors import InputError, quote_value
from ....core.frame_types import AnySeries
from ....core.notes import Note, NoteKind
from ....core.text_form import written
from ...spreadsheets.choice import choose, in_condition
from ...spreadsheets.column_use import ColumnUse
from ...spreadsheets.decimals import currency_of, is_amount, reason_against_comma, with_points
from ...spreadsheets.header import note_unused_columns
from ...spreadsheets.spelling import notes_on_spelling
from ..laplacian import drop_own_weights
from ..network import Network
from ..phrases import MATRIX_WEIGHTS, arcs_as_edges, count
from .columns import FRAME, Asked

__all__ = ["WEIGHTS", "Edges", "as_numbers", "has_numbers", "is_symmetric", "of_ids", "of_matrix"]

WEIGHTS: Final = ("weight", "weights", "w", "value")
_NON_FINITE: Final = ("nan", "inf", "-inf")
# A column with only these numbers may have kinds of links, and not weights. For example, CAIDA's maps of the Internet
# use them for providers, peers, customers and siblings.
_LINK_KIND_CODES: Final = frozenset({-1, 0, 1, 2})
_DIRECTED_SURVEY_NOTE: Final = (
    "the named person listens to the respondent, unless reverse=true turns this around"
)
_UNDIRECTED_SURVEY_NOTE: Final = (
    "the respondent and the named person listen to each other; with directed=true and reverse=true only the respondent "
    "listens"
)


@dataclass(frozen=True, kw_only=True)
class Edges:
    """The nodes and edges of a file.

    Parameters
    ----------
    file
    labels
        Names of the nodes; None if the names are the ids.
    n
        Number of nodes.
    sources, targets : (m,) int
    arcs
        Whether each edge has a direction, or one value for all edges.
    columns
        Further data of the edges, as numbers or texts. A missing value is None, and counts as the weight 1.
    numbers
        The names of these columns, by their numbers in a table.
    weights
        The column with the weights if the user names none; None to choose it by its name.
    times
        The columns with times.
    attributes
        Further data of the nodes.
    are_nominations
        Whether the sources are the respondents of a survey, and the targets are the persons whom they name.
    column_use
        The columns that are already read, such as the ends, and the skipped data that are not in `columns`.
    notes
        What the user must know about the reading of the file.
    place
        A function that returns the place of an edge in the file, such as "line 5".
    """

    file: Path
    n: int
    sources: NDArray[np.int64]
    targets: NDArray[np.int64]
    labels: Sequence[str] | None = None
    arcs: bool | NDArray[np.bool_] = False
    columns: Mapping[str, Any] = field(default_factory=dict)
    numbers: Mapping[str, str] = field(default_factory=dict)
    weights: str | None = None
    times: frozenset[str] = frozenset()
    attributes: Mapping[str, Sequence[Any]] | None = None
    are_nominations: bool = False
    column_use: ColumnUse = field(default_factory=ColumnUse)
    notes: tuple[str, ...] = ()
    place: Callable[[int], str]

    def network(self, weight: str | None, directed: bool | None) -> Network:
        """Return the network.

        Parameters
        ----------
        weight
            The column with the weights; "weight" applies the default rule, and None gives all edges the weight 1.
        directed
            True: each edge is an arc from its source to its target. False: arcs become edges. None: as in the file.

        Raises
        ------
        InputError
            If the column does not exist, or a weight is not a positive number.
        """
        weight_column = None if weight is None else self.weight_column(weight)
        weights = None if weight_column is None else self._read_weights(weight_column)
        notes = list(self.notes)
        if weights is not None and (weights != 1).any():
            notes.append(Note(f"weights from `{weight_column}`", NoteKind.WEIGHTS))
        if weight is not None:
            notes.extend(self.unused(weight_column))

        is_arc = np.broadcast_to(self.arcs, self.sources.shape)
        sources, targets = self.sources, self.targets
        follows_file = directed is None
        if directed is None:
            directed = bool(is_arc.any())
            if directed and not is_arc.all():
                # Only some edges have a direction. Each of the others also gets an arc in the opposite direction.
                is_two_way = ~is_arc
                sources = np.concatenate([self.sources, self.targets[is_two_way]])
                targets = np.concatenate([self.targets, self.sources[is_two_way]])
                weights = None if weights is None else np.concatenate([weights, weights[is_two_way]])
                notes.append(f"{count(int(is_two_way.sum()), 'undirected edge')} read as two arcs each")
        elif not directed and is_arc.any():
            notes.append(arcs_as_edges(int(is_arc.sum())))

        # In an undirected network, the weights of repeated edges add up.
        is_undirected_file = follows_file and not directed
        if is_undirected_file and weights is not None and _lists_both_ways(sources, targets, weights):
            notes.append(
                "weights doubled, because each link is listed both ways (directed=true and link-delay keep them)"
            )
        if self.are_nominations and (directed or follows_file):
            notes.append(_DIRECTED_SURVEY_NOTE if directed else _UNDIRECTED_SURVEY_NOTE)
        notes.extend(notes_on_spelling(() if self.labels is None else self.labels))
        network = Network.from_edges(
            self.n,
            sources,
            targets,
            weights,
            labels=_drop_labels_if_ids(self.labels),
            name=str(self.file),
            notes=tuple(notes),
            directed=directed,
            attributes=self.attributes,
        )
        column_use = self.column_use.add_unread(self.columns)
        if weight_column is not None:
            column_use = column_use.add_read([weight_column])
        return replace(network, column_use=column_use)

    def unused(self, chosen: str | None) -> tuple[str, ...]:
        """Return the note that names all other columns than the chosen one, if there are any."""
        # The columns id and label have the number and the name of the edge.
        data_columns = [name for name in self.columns if name.lower() not in ("id", "label")]
        unused_names = [name for name in data_columns if name != chosen]
        descriptions = [
            f"{name:.40} (times)" if name in self.times else f"{name:.40}" for name in unused_names
        ]
        return note_unused_columns(descriptions)

    def weight_column(self, weight: str) -> str | None:
        """Return the name of the column with the weights; None if the edges have no weights."""
        # A simple name has lower case, no punctuation and no leading "edge". If two are equal, the first column counts.
        by_simple_name = {
            re.sub(r"[\W_]|^edge", "", name.lower()): name for name in reversed([*self.columns])
        }
        # `weight` can be the name or the number of a column. A column without a name is called "column 3", for example.
        name_for_number = self.numbers.get(weight, f"column {weight}")
        for candidate in (weight, name_for_number):
            if candidate in self.columns:
                return candidate
            if candidate.lower() in by_simple_name:
                return by_simple_name[candidate.lower()]

        if weight != "weight":
            available = ", ".join(f"{name:.40}" for name in self.columns) or "none"
            raise InputError(
                f"there is no column {weight!r:.80} with the weights of edges",
                f"use one of the columns ({available}), or weight=none",
                owners=[self.file],
            )

        # The user has named no column, so the default rule applies.
        if self.weights is not None:
            return self.weights
        if "value" in by_simple_name and not has_numbers(self.columns[by_simple_name["value"]]):
            del by_simple_name["value"]  # it describes the edge in words
        return next((by_simple_name[usual] for usual in WEIGHTS if usual in by_simple_name), None)

    def _read_weights(self, column: str) -> NDArray[np.float64]:
        """Return the weights in a column, or raise an error that names the first wrong one and its line."""
        numbers = as_numbers(self.columns[column])
        is_invalid = ~(np.isfinite(numbers) & (numbers > 0))
        if is_invalid.any():
            edge = int(np.argmax(is_invalid))
            entry = _read_entry(self.columns[column], edge)
            reason = _explain_link_kind_codes(self.file, column, numbers)
            if reason is None:
                reason = _explain_wrong_weight(column, entry, numbers[edge])
            raise InputError(f"{self.file}, {self.place(edge)}: {reason}")
        return numbers


def of_ids(
    file: Path, ids: NDArray[np.int64], labels: Sequence[str] | None, place: Callable[[int], str]
) -> Edges:
    """Return edges without further data. `ids` has a row of sources and a row of targets, and contains all nodes."""
    n = int(ids.max()) + 1 if labels is None else len(labels)
    return Edges(file=file, n=n, sources=ids[0], targets=ids[1], labels=labels, place=place)


def of_matrix(
    file: Path,
    matrix: Any,
    weight: str | None,
    directed: bool | None,
    *,
    labels: Sequence[str] | None = None,
    notes: tuple[str, ...] = (),
    asked: Asked | None = None,
) -> Network:
    """Return the network of an adjacency matrix, dense or sparse.

    Entry (i, j) is the weight of the arc i→j. With ``directed=None``, a symmetric matrix gives an undirected network.
    With ``weight=None``, all edges have the weight 1. `asked.where` chooses entries by source, target and weight.
    """
    if weight not in (None, "weight"):
        raise InputError(
            f"a matrix has no column {quote_value(weight)}",
            "omit `weight` to use the entries of the matrix, or use weight=none",
            owners=[file],
        )
    asked = asked or Asked()
    Asked(nobody=asked.nobody).refuse(file, "a matrix")  # raises an error if the user has given `nobody`

    if asked.where is not None:
        matrix, note = _select_entries(file, matrix, labels, asked.where)
        notes = (*notes, note)

    if directed is None:
        directed = not is_symmetric(matrix)
    network = Network.from_adjacency(matrix, name=str(file), directed=directed)
    if weight is None:
        network = replace(network if directed else drop_own_weights(network), edge_weights=None)
    elif network.edge_weights is not None:
        notes = (*notes, MATRIX_WEIGHTS)
    notes = (*notes, *notes_on_spelling(() if labels is None else labels))
    return replace(network, labels=_drop_labels_if_ids(labels), notes=(*notes, *network.notes))


def _select_entries(file: Path, matrix: Any, labels: Sequence[str] | None, where: str) -> tuple[Any, str]:
    """Return a sparse matrix with only the entries that meet the condition `where`, and a note about this."""
    # Conditions apply to tables, so write the entries as a table of links.
    links = coo_array(matrix)
    names = labels or range(max(matrix.shape))
    rows = [
        [str(names[source]), str(names[target]), f"{weight:.16e}"]
        for source, target, weight in zip(*links.coords, links.data, strict=True)
    ]
    selected_rows, _, note = choose(file, ("source", "target", "weight"), rows, where, row_noun="entries")

    is_selected = np.isin(np.arange(len(rows)), [*selected_rows])
    links.data = np.where(is_selected, links.data, 0)
    selected = links.tocsr()
    selected.eliminate_zeros()
    return selected, note


def _lists_both_ways(
    sources: NDArray[np.int64], targets: NDArray[np.int64], weights: NDArray[np.float64]
) -> bool:
    """Return whether each edge also occurs in the other direction, with the same weight."""
    if sources.sum() != targets.sum() or (sources == targets).all():  # this quickly rules out most lists
        return False
    n = int(max(sources.max(), targets.max())) + 1
    return is_symmetric(coo_array((weights, (sources, targets)), shape=(n, n)))


def is_symmetric(matrix: Any) -> bool:
    """Return whether a matrix is symmetric, except for rounding errors. Also true if it is no matrix of numbers."""
    if matrix.ndim != 2 or matrix.shape[0] != matrix.shape[1] or matrix.dtype.kind not in "biuf":
        return True  # `Network.from_adjacency` explains the mistake
    entries: Any = csr_array(matrix, dtype=np.float64)
    if not entries.nnz:
        return True
    differences = abs(entries - entries.T) > 1e-12 * abs(entries).max()
    return not differences.nnz


def _drop_labels_if_ids(labels: Sequence[str] | None) -> Sequence[str] | None:
    """Return the names of the nodes, or None if they are equal to the ids."""
    if not labels or labels[-1] != str(len(labels) - 1):  # the last name settles most cases quickly
        return labels
    return None if all(label == str(node) for node, label in enumerate(labels)) else labels


def as_numbers(values: Any) -> NDArray[np.float64]:
    """Return numbers or texts as numbers. None becomes 1, and a text that is not a number becomes NaN.

    `with_points` explains how a comma is read. If it can separate decimals or thousands, the number also becomes NaN.
    """
    is_list_of_texts = isinstance(values, list) and set(map(type, values)) in ({str}, {str, type(None)})
    if is_list_of_texts:
        # Most lists have only plain numbers. Converting them all is faster than finding the distinct ones first.
        entries = np.array(values, dtype=object)
        numbers = np.ones(len(values))
        is_present = np.not_equal(entries, np.array(None))
        numbers[is_present] = pd.to_numeric(entries[is_present], errors="coerce")
        if not np.isnan(numbers).any():
            return numbers

    series: AnySeries = pd.Series(values)
    if pd.api.types.is_numeric_dtype(series):
        return series.to_numpy(dtype=np.float64)

    # Convert each distinct value only once. A missing value has the code -1, so it selects the 1 that is appended.
    codes, distinct_values = pd.factorize(series)
    texts = list(map(str, distinct_values.tolist()))
    numbers = np.asarray(pd.to_numeric(texts, errors="coerce"), dtype=np.float64)
    if np.isnan(numbers).any():
        numbers = np.asarray(pd.to_numeric(with_points(texts), errors="coerce"), dtype=np.float64)
    return np.append(numbers, 1.0)[codes]


def has_numbers(values: Any) -> bool:
    """Return whether an entry of a column is a number. Its comma can have two readings. Money does not count."""
    series: AnySeries = pd.Series(values)
    if pd.api.types.is_numeric_dtype(series):
        return len(series) > 0
    texts = map(str, series.dropna().unique())
    return any(map(_is_number, texts))


def _is_number(text: str) -> bool:
    return (is_amount(text) and not currency_of(text)) or text.lower() in _NON_FINITE


def _read_entry(values: Any, edge: int) -> str:
    return str(values.iloc[edge] if hasattr(values, "iloc") else values[edge]).strip()


def _explain_link_kind_codes(file: Path, column: str, numbers: NDArray[np.float64]) -> str | None:
    """Return the advice for a column that may have codes for kinds of links; None for other columns."""
    codes = set(np.unique(numbers).tolist())
    has_positive = max(codes) > 0
    if column.lower() in WEIGHTS and has_positive:  # the name says that these numbers are meant as weights
        return None
    are_signs = has_positive and 0 not in codes  # such as 1 for trust and -1 for distrust
    could_be_kinds = -1 in codes and codes <= _LINK_KIND_CODES and not are_signs
    if not could_be_kinds:
        return None

    first_invalid = numbers[numbers <= 0][0]
    advice = f"the weight is {first_invalid:g}; use positive numbers, or weight=none if `{column}` has kinds of links"
    if file is not FRAME:  # a data frame has no path
        advice += f', as in network="file(path={written(file.as_posix())}, weight=none)"'
    if has_positive:
        advice += f"; if it has ratings, where='{in_condition(column)} > 0' keeps only the positive ones"
    return advice


def _explain_wrong_weight(column: str, text: str, number: float) -> str:
    """Return why an entry is not a valid weight, with a fix. `number` is the value of its `text`, or NaN."""
    if not text:
        return f"{column} is empty; add it, or delete the line"
    if np.isnan(number) and text.lower() != "nan":
        return (
            reason_against_comma(text)
            or f"the weight {text!r:.80} is not a number; write a number such as 0.5, or use weight=none"
        )
    # A negative weight can mean distrust, which weight=none would turn into an ordinary link.
    other_advice = "" if number < 0 else ", and weight=none ignores all weights"
    return (
        f"the weight is {text:.80}; use positive numbers, and omit edges of weight 0; in a table, "
        f"where='{in_condition(column)} > 0' keeps only the positive ones{other_advice}"
    )
