"""Findings: the reasons why the numbers of `Result.tolerance` can be too high."""

from typing import NamedTuple

__all__ = ["Finding"]


class Finding(NamedTuple):
    """A clause, and the `fix` that follows it in the console. A paper has only the clause.

    >>> str(Finding("the sender was always honest", fix='also try placement="first"'))
    'The sender was always honest; also try placement="first".'
    """

    clause: str
    fix: str = ""

    def __str__(self) -> str:
        text = self.join_fix()
        return f"{text[0].upper()}{text[1:]}."

    def join_fix(self) -> str:
        """Return the clause with any fix."""
        return f"{self.clause}; {self.fix}" if self.fix else self.clause

    def drop_fix(self) -> Finding:
        """Return the finding without its fix."""
        return Finding(self.clause)
