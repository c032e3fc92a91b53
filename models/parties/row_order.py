"""Find the pandas objects whose rows would reach other parties than those that their index names."""

from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from ...core.by_party import GivenNumbers, walk_named_parts
from ...core.cautions import Caution
from ...core.parameters import Parameters
from ...core.row_labels import get_row_labels
from ..networks.names import spelled_like
from ..networks.trust_matrix import TrustMatrix
from .gaps import listed
from .keys import is_id
from .tables import NAMES
lazy from .scenario import PartyScenario

__all__ = ["Mismatch", "describe_ignored_index", "find_mismatches", "is_reordering"]


class Mismatch(NamedTuple):
    """A caution about an index that contradicts the order of the nodes, and whether its labels are surely ids."""

    caution: Caution
    is_certain: bool


def find_mismatches(scenario: PartyScenario) -> Iterator[Mismatch]:
    """Yield a mismatch for each parameter whose values go to other parties by position than they would by label."""
    for part_name, part in (("", scenario), *walk_named_parts(scenario)):
        for field, row_labels in get_row_labels(part).items():
            recipients = _list_recipients(scenario, part, field)
            labels = spelled_like(row_labels.labels, recipients)
            if not is_reordering(labels, recipients):
                continue
            row_by_label = {label: row for row, label in enumerate(labels)}
            rows = [row_by_label[party] for party in recipients]
            if not _does_order_matter(vars(part)[field], rows):
                continue

            parameter = f"{part_name}.{field}" if part_name else field
            caution = Caution.decisive(
                parameter,
                f"{parameter} is read by position, but its index ({listed(labels, 6)}) is not in the order of the "
                f"nodes ({listed(recipients, 6)})",
                fix=f"to follow these ids, {part._advice_on_ids[field]}; to keep the positions, use "
                ".to_numpy().tolist()",
                plain="some data were assigned to the parties by position, although their labels are in another order",
            )
            yield Mismatch(caution, is_certain=not row_labels.could_be_row_numbers)


def describe_ignored_index(scenario: PartyScenario) -> list[Caution]:
    """Return a caution if `parties` is joined by a column that could be an answer, although its index would fit too."""
    table: Any = scenario.table
    row_labels = None if table is None else get_row_labels(table).get("frame")
    if row_labels is None or table.names is not None:
        return []

    key = scenario._joined().key_column
    has_names = any(column.lower() in NAMES for column in table.roster.columns)
    if is_id(key) or has_names:
        return []
    keys = [str(entry) for entry in table.roster.columns[key]]
    if not is_reordering(spelled_like(row_labels.labels, keys), keys):
        return []
    return [
        Caution.decisive(
            "parties",
            f"parties is joined to the nodes by the column {key!r}, but its index has the same ids in another order",
            fix=f"to follow the index, {table._advice_on_ids['frame']}; to keep the column, set parties.names={key!r}",
            plain="the data were joined to the nodes by a column, although their row labels give another order",
        )
    ]


def _list_recipients(scenario: PartyScenario, part: Parameters, field: str) -> Sequence[str]:
    """Return the name of the party that gets each row of a field; empty if the field is not read by position."""
    value = vars(part)[field]
    if isinstance(value, GivenNumbers):
        return list(value.by_name) if value.names is None else []
    has_names = vars(part).get("nodes") is not None
    if has_names or not isinstance(value, tuple | TrustMatrix):
        return []
    return scenario._list_names_by_position()


def is_reordering(labels: Sequence[str], names: Sequence[str]) -> bool:
    """Return whether the labels are exactly the names, in another order."""
    return list(labels) != list(names) and sorted(labels) == sorted(names)


def _does_order_matter(value: Any, rows: list[int]) -> bool:
    """Return whether some numbers or a trust matrix change if their rows are taken in this order."""
    if isinstance(value, TrustMatrix):
        reordered = value.entries[rows][:, rows]
        return bool((reordered != value.entries).nnz)
    numbers = value.numbers if isinstance(value, GivenNumbers) else value
    return [numbers[row] for row in rows] != list(numbers)
