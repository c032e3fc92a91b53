"""The check of the signatures and proofs that messages carry in `spread`.

accord knows what its own mechanisms sign. The user's code can sign anything, so a signature that does not fit the value
is not yet a false one. The result is then unknown, because a false accusation would hit an honest agent.
"""

from collections.abc import Iterator
from typing import Any, NamedTuple

from ...agents.mechanisms.merkle import Merkle
from ...agents.mechanisms.signed_quorum import SignedQuorum
from ...agents.merkle.ledger import Ledger
from ...agents.messages.keys import Keys, Signature
from ...agents.messages.mail import Mail
from ...core.parameters import is_of_accord
from ..dissemination.evidence import WRONG_SECRET
from ..dissemination.forgery.signatures import has_imitated_signature
from ..dissemination.task import Task

__all__ = ["EvidenceCheck", "EvidenceFinding"]

_FORGED_KEYS = Keys((), WRONG_SECRET)


class EvidenceFinding(NamedTuple):
    """Whether the evidence of a message holds, or None if this is unknown, and the node that has signed its value."""

    is_valid: bool | None = None
    signer: int | None = None


class EvidenceCheck:
    """Checks the messages of one task. It keeps no class of the user's servers, which pickle may not find.

    Attributes
    ----------
    keys : Keys
        They verify all signatures, and sign for nobody.
    """

    def __init__(self, task: Task) -> None:
        mechanism = task.mechanism
        self.keys = Keys((), task.secret)
        self._observed = (task.prices, *task.observations.values())
        self._commitment = task.commitment

        announces_as_usual = is_of_accord(mechanism.announce) and is_of_accord(mechanism.relay)
        has_usual_votes = announces_as_usual and isinstance(mechanism, SignedQuorum)
        self._voters = task.witnesses if has_usual_votes else frozenset()  # they sign nothing but their votes
        merkle = mechanism if isinstance(mechanism, Merkle) else None
        self._merkle = merkle if announces_as_usual else None

    def judge_message(self, mail: Mail) -> EvidenceFinding:
        """Return the finding on the evidence of a message. Of several signatures, all must hold."""
        if self._merkle is not None and _has_form_of_proof(mail.data):
            position, proof = mail.data
            leaf = self._merkle.leaf(0, mail.value)
            return EvidenceFinding(Ledger.check(self._commitment, position, leaf, proof))

        checked = [
            (signature, self._judge_signature(signature, mail)) for signature in _find_signatures(mail.data)
        ]
        signer = next((signature.signer for signature, holds in checked if holds), None)
        results = {holds for _, holds in checked}
        if False in results:
            return EvidenceFinding(False, signer)
        return EvidenceFinding(True if results == {True} else None, signer)

    def _judge_signature(self, signature: Signature, mail: Mail) -> bool | None:
        """Return whether a signature is genuine and covers the value of a message; None if this is unknown."""
        if _does_signature_cover(self.keys, signature, mail.value, mail.topic):
            return True
        if signature.signer in self._voters or has_imitated_signature(signature):
            return False
        if _does_signature_cover(_FORGED_KEYS, signature, mail.value, mail.topic):
            return False
        for (price,) in self._observed:
            if price != mail.value and _does_signature_cover(self.keys, signature, price, mail.topic):
                return False
        return None


def _has_form_of_proof(data: Any) -> bool:
    """Return whether some data are the position and the proof of the only deal, as `Merkle` sends them."""
    if type(data) is not tuple:
        return False
    return [*map(type, data)] == [int, tuple] and data[0] == 0


def _find_signatures(data: Any) -> Iterator[Signature]:
    if isinstance(data, Signature):
        yield data
    elif isinstance(data, tuple | list):
        for item in data:
            yield from _find_signatures(item)


def _does_signature_cover(keys: Keys, signature: Signature, value: Any, topic: str) -> bool:
    """Return whether some keys accept a signature for one of the usual ways to sign a value. The deal is 0."""
    contents = ((0, value), value, (value,), (topic, value))
    return any(keys.verify(signature, content) for content in contents)
