"""Evidence: two signed statements that contradict each other convict their signer.

An honest party signs at most one statement of each kind with each number, such as one transfer with the number 3 in a
period. Two different ones are a proof that the signer lied. Anybody who can verify signatures can check this proof, and
need not trust the accuser.
"""

from ast import literal_eval
from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple, Self

from ...core.errors import InputError
from ..messages.keys import Keys, Signature

__all__ = ["Evidence", "Statement", "contradictions", "convicted"]


class Statement(NamedTuple):
    """A signed statement.

    Parameters
    ----------
    kind
        What the statement is about, such as "transfer" or "block".
    number
        Number of the statement among those of the same kind and signer.
    content
        The content: numbers and texts, also in tuples. Two contents are equal if their `repr` is equal.
    signature
        The signature of the other fields.
    """

    kind: str
    number: int
    content: Any
    signature: Signature

    @classmethod
    def signed(cls, keys: Keys, signer: int, kind: str, number: int, content: Any) -> Self:
        """Return a statement with the signature of a party.

        Raises
        ------
        PermissionError
            If the keys do not sign for that party.
        """
        return cls(kind, number, content, keys.sign(signer, (kind, number, content)))

    def is_genuine(self, keys: Keys) -> bool:
        """Return whether the signer really signed this statement."""
        return keys.verify(self.signature, (self.kind, self.number, self.content))


class Evidence(NamedTuple):
    """Two signed statements that contradict each other. `convicted` checks them.

    Examples
    --------
    >>> keys = Keys((7,), b"run")
    >>> evidence = Evidence(*(Statement.signed(keys, 7, "block", 3, content) for content in ("a1", "b2")))
    >>> row = evidence.row()
    >>> row["party"], row["kind"], row["number"], row["first"], row["second"]
    (7, 'block', 3, "'a1'", "'b2'")
    >>> Evidence.from_row(row) == evidence
    True
    """

    first: Statement
    second: Statement

    def row(self) -> dict[str, int | str]:
        """Return the evidence as numbers and texts: a row of the frame `evidence`."""
        first, second = self
        return {
            "party": first.signature.signer,
            "kind": first.kind,
            "number": first.number,
            "first": repr(first.content),
            "second": repr(second.content),
            "first_signature": first.signature.tag.hex(),
            "second_signature": second.signature.tag.hex(),
        }

    @classmethod
    def from_row(cls, row: Mapping[str, Any]) -> Self:
        """Return the evidence in a row of the frame `evidence`. Other columns of the row are ignored.

        Raises
        ------
        InputError
            If a column is missing or does not contain such a value.
        """
        try:
            party = int(row["party"])
            number = int(row["number"])
            first, second = (
                Statement(
                    str(row["kind"]),
                    number,
                    literal_eval(row[name]),
                    Signature(party, bytes.fromhex(row[f"{name}_signature"])),
                )
                for name in ("first", "second")
            )
        except (KeyError, TypeError, ValueError, SyntaxError) as error:
            raise InputError(
                f"this row contains no evidence ({type(error).__name__}: {error})",
                "use a row of the frame 'evidence'",
            ) from None
        return cls(first, second)


def convicted(first: Statement, second: Statement, keys: Keys) -> int | None:
    """Return the party that two statements convict of a lie; None if they prove nothing.

    Examples
    --------
    >>> keys = Keys((7,), b"run")
    >>> one, other = (Statement.signed(keys, 7, "transfer", 3, payee) for payee in (1, 2))
    >>> convicted(one, other, Keys((), b"run")), convicted(one, one, keys)
    (7, None)
    """
    same_topic = (first.kind, first.number) == (second.kind, second.number)
    same_signer = first.signature.signer == second.signature.signer
    if not (same_topic and same_signer) or repr(first.content) == repr(second.content):
        return None
    return first.signature.signer if first.is_genuine(keys) and second.is_genuine(keys) else None


def contradictions(statements: Iterable[Statement], keys: Keys) -> dict[int, Evidence]:
    """Return the first evidence against each liar, by party.

    Examples
    --------
    >>> keys = Keys((7, 8), b"run")
    >>> signed = [(7, 3, "to 1"), (8, 3, "to 1"), (7, 3, "to 2"), (8, 4, "to 2")]
    >>> found = contradictions([Statement.signed(keys, by, "transfer", *rest) for by, *rest in signed], keys)
    >>> {party: [message.content for message in pair] for party, pair in found.items()}
    {7: ['to 1', 'to 2']}
    """
    first_statements: dict[tuple[int, str, int], Statement] = {}  # by signer, kind and number
    evidence: dict[int, Evidence] = {}
    for statement in statements:
        signer = statement.signature.signer
        topic = signer, statement.kind, statement.number
        if topic not in first_statements:
            first_statements[topic] = statement
            continue

        earlier = first_statements[topic]
        if earlier is statement or signer in evidence:
            continue
        if not earlier.is_genuine(keys):
            # A forged statement must not hide a contradiction between later ones, so it is replaced.
            first_statements[topic] = statement
        elif convicted(earlier, statement, keys) is not None:
            evidence[signer] = Evidence(earlier, statement)
    return evidence
