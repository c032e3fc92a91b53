"""Old functions of quorum systems."""

from itertools import chain, combinations

from ...agents.stores.registers.quorums import Listed, Purpose, Quorums, Threshold
from ...core.errors import InputError


def bears(self: Quorums, f: int, purpose: Purpose) -> bool:
    """Return whether the quorums tolerate f parties with this kind of fault."""
    one, other = self.closest
    return len(one & other) >= purpose.shared(f) and self.transversal(f) is None


def majority(n: int) -> Threshold:
    """Return the quorum system of all smallest majorities of n parties."""
    return Threshold(n, n // 2 + 1)


def grid(rows: int, columns: int, lines: int = 1) -> Listed:
    """Return the system whose quorums are one column and some rows of a grid. Party k is in row k // columns."""
    if columns < 1 or not 1 <= lines <= rows:
        raise InputError(f"rows={rows}, columns={columns}, lines={lines}: use columns >= 1 and lines=1..rows")
    n = rows * columns
    all_rows = [range(start, start + columns) for start in range(0, n, columns)]
    return Listed(
        n,
        [
            chain(range(column, n, columns), *chosen)
            for chosen in combinations(all_rows, lines)
            for column in range(columns)
        ],
    )
