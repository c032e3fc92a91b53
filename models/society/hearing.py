"""The general path of `Society.hear`: choose the topic of an attribute, ask the speaker, and apply the channel."""

from contextlib import suppress
from copy import copy
from typing import Any

from ...agents.merkle.ledger import Ledger
from ...core.errors import InputError
from ..mesa_bridge.versions import count_steps_begun
from .channel import PERFECT, Losses
from .conduct_attribute import read_conduct
from .declared_topic import DeclaredTopic
from .guessed_topic import GuessedTopic, have_numbers, select_holders
from .observers import ObserversWith
from .says import find_says_declaration
from .state import Member, SocietyState, is_born_traitor
from .topic import Topic
from .undeclared_topics import OpaqueTopic, state_omitted_attribute

__all__ = ["transmit_statement"]


def transmit_statement(society: SocietyState, listener: Member, speaker: Member, name: str) -> Any:
    """Return what the listener hears, and note whether later calls for this attribute may take the shortcut."""
    if speaker in society._roster_of_accord.departed:
        return None

    losses = society._losses_of_accord
    if losses is None and society._channel_of_accord is not PERFECT:
        losses = Losses(society._channel_of_accord, society.initial_network.n, society._channel_luck)
        society._losses_of_accord = losses
        society._has_used_channel = True

    if read_conduct(speaker) or is_born_traitor(speaker):
        society._acts_of_accord.note_question(speaker, name, can_lie=is_born_traitor(speaker))
    if society._is_agent_on_a_node(speaker):
        said = _ask_member(society, listener, speaker, name)
    else:
        said = _ask_observer(society, listener, speaker, name)
    if isinstance(said, Ledger):  # or else the listener could change the speaker's entries
        said = copy(said)
    if losses is not None:
        return None if losses.drops_statement(listener, speaker, count_steps_begun(society)) else said

    topic = society._topics.get(name)
    if topic is None or topic.checks_honest:
        society._direct_topics.pop(name, None)
    else:
        society._direct_topics[name] = topic
    return said


def _ask_member(society: SocietyState, listener: Member, speaker: Member, name: str) -> Any:
    topic = society._topics.get(name)
    if topic is None and not hasattr(speaker, name):
        raise InputError(f"agent {speaker.label} has no {name}", "give it this attribute before it is asked")
    topic = topic or _create_topic_if_lies_apply(society, name, name)
    if topic is None:
        return state_omitted_attribute(society, listener, speaker, name)
    return topic.make_statement(listener, speaker)


def _ask_observer(society: SocietyState, listener: Member, speaker: Member, name: str) -> Any:
    """Return a statement. Like any first call of `hear`, this one fixes the initial values, if there are any."""
    if name not in society._topics and name not in society._topics_of_observers:
        society._topics_of_observers.add(name)
        # the agents on the nodes need not have this attribute yet
        if find_says_declaration(society) or have_numbers(select_holders(name, society), name):
            with suppress(InputError):
                _create_topic_if_lies_apply(society, name, name)
    if not (read_conduct(speaker) or is_born_traitor(speaker)):
        return getattr(speaker, name)

    # the observers' own range must not become that of the agents on the nodes
    key = f"{name} of observers"
    topic = society._topics.get(key) or society._topics.get(name)
    topic = topic or _create_topic_if_lies_apply(society, name, key, ObserversWith(society, name))
    if topic is None:
        return state_omitted_attribute(society, listener, speaker, name)
    return topic.make_statement(listener, speaker)


def _create_topic_if_lies_apply(
    society: SocietyState, name: str, key: str, observers: ObserversWith | None = None
) -> Topic | None:
    """Return a new topic of the members or of some observers, and store it; None if `says` omits the attribute."""
    says = find_says_declaration(society)
    if says is not None and name not in says.spaces:
        return None

    topic: Topic
    if says is not None:
        topic = DeclaredTopic(name, society, says)
    elif have_numbers(holders := observers or select_holders(name, society), name):
        topic = GuessedTopic(name, society, holders)
    else:
        topic = OpaqueTopic(name, society)
    society._topics[key] = topic
    if not isinstance(topic, OpaqueTopic):
        society._acts_of_accord.occasions.update(("quote", "misreport"))
    return topic
