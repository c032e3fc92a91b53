"""Substitutes: the messages among which a traitor chooses when it replaces a message of a user's agent.

If the code names authors in the topic, the alphabet already has a message in each name. If it names them in the data,
these messages come from the rehearsals. They are in the same order, so that the same coin flip chooses the same lie.
"""

from collections import defaultdict

from ...messages.faulty_machine import Role
from ...messages.machine import Message
from ..acting import Said
from .authors import Origin
from .rehearsal import Variant
from .search import Occasion, Rehearsals

__all__ = ["list_substitutes"]

_ALL_ROUNDS = Variant(forgets=True)


def list_substitutes(rehearsals: Rehearsals, role: Role, truth: Message) -> tuple[Message, ...]:
    """Return each value under each topic, in each name that the traitor could use, ordered by topic and author."""
    plain = truth.list_substitutes(role.alphabet)
    if not isinstance(truth, Said) or truth.value not in role.values:
        return plain
    node = role.seat.node
    occasion = Occasion(node, node, rehearsals.transcript.get_latest_step(node), truth)
    if not rehearsals.forwards_data(_ALL_ROUNDS, occasion):
        return plain
    first_step = rehearsals.find_first_step(truth, _ALL_ROUNDS, occasion)
    if first_step is None:  # the round of the true message is known only from its data
        return plain

    authors_by_topic: dict[str, dict[Said, int]] = defaultdict(dict)
    for message in plain:
        assert isinstance(message, Said)
        origins = rehearsals.trace_forgeable_messages(message, _ALL_ROUNDS, occasion, role.coalition)
        authors_by_topic[message.topic] |= _choose_nearest_reports(origins, first_step) or {message: node}
    return tuple(
        message
        for authors in authors_by_topic.values()
        for message in sorted(authors, key=authors.__getitem__)
    )


def _choose_nearest_reports(origins: dict[Said, Origin], step: int) -> dict[Said, int]:
    """Return the author of each message from the nearest step in which several authors spoke; empty without one."""
    authors_by_step: dict[int, dict[Said, int]] = defaultdict(dict)
    for message, origin in origins.items():
        authors_by_step[origin.step][message] = origin.author
    steps = [at for at, authors in sorted(authors_by_step.items()) if len(set(authors.values())) > 1]
    return authors_by_step[min(steps, key=lambda at: abs(at - step))] if steps else {}
