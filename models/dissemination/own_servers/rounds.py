"""The rounds of a dissemination if the mechanism is a user's class of servers, which handles one deal.

A lie must have the form that these servers expect. Each liar therefore runs a hidden server of the same class as if it
were a witness, and copies the data of its messages. For a topic that witnesses do not use, it copies overheard data.
If nobody has spoken yet, the liars begin at once with plain lies, unless the servers' code may use data. In that case
they must wait, because a message in another form could make the user's code fail.
"""

from collections import defaultdict
from collections.abc import Callable
from functools import cached_property
from math import nan
from numbers import Real
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ....agents.merkle.ledger import Ledger
from ....agents.messages.machine import Decide, Send
from ....agents.messages.mail import Mail
from ....agents.party.base import Party
from ....agents.party.groups import NodeSet
from ....agents.party.stage import Stage
from ....agents.server import Server
from ....core.errors import InputError, quote_value
from ..cautions import can_send_lies
from ..history import Ending
from ..lies import AskAgent
from ..rounds import Rounds
from ..task import Task
from .activity import ActivityWatch
from .interface import list_server_topics
from .message_data import may_use_message_data

__all__ = ["ServerRounds"]

_NO_DECISION = (
    "{} revised its opinion but never decided, so its ledger is empty; call self.decide(price), or set "
    "converges = True in the class to record the opinion"
)
_SEVERAL_DECISIONS = (
    "{} decided different prices in one step, and only the last one is judged; call decide only while self.decision is "
    "None"
)
_LIARS_WAITED = (
    "the liars waited until a server of mechanism={} had used a topic, because its messages may need data of an "
    "unknown form; to lie from round 1, use a Traitor whose step sends the messages in price-ledger"
)
_FALSE_WITNESS = (
    "a witness of the class {} ended with a false price, but the results assume that honest witnesses keep the true "
    "one; let only servers without is_witness change their price"
)
_ENDED_TOO_EARLY = (
    "settles = True in {} ended the rounds with missing entries, although a server was still drawing random numbers or "
    "changing a numeric attribute; remove settles, so that the servers have time to act"
)


class ServerRounds(Rounds):
    """Rounds in which the `step` of the user's agents takes the place of a mechanism.

    Attributes
    ----------
    have_liars_spoken_first : bool
        Whether a liar has spoken before any server of the class, including its own hidden one.
    """

    def __init__(self, task: Task, stage: Stage, max_rounds: int, ask_agent: AskAgent | None = None) -> None:
        super().__init__(task, ask_agent)
        self._ask_agent = ask_agent
        self._max_rounds = max_rounds
        self._honest = {node: agent for node, agent in stage.followers.items() if node not in task.conducts}
        self._stage = stage
        self._price = task.prices[0] if task.prices else nan
        self._topics = list_server_topics(task.mechanism)
        self._unsent: defaultdict[int, list[Any]] = defaultdict(list)  # an agent can speak in its __init__
        self._own_data: defaultdict[int, dict[str, Any]] = defaultdict(dict)  # by liar and topic
        self._overheard_data: dict[str, Any] = {}
        self._latest_lies: dict[int, list[tuple[int, Mail]]] = {}
        self._postponed_topics: set[str] = set()
        self.have_liars_spoken_first = False
        self._create_servers()

    def _create_servers(self) -> None:
        """Give each agent what it knows at the start, and call its ``__init__``."""
        task, stage = self.task, self._stage
        book = Ledger([self._price])
        root, proof = book.root, book.proof(0)
        witnesses = NodeSet(task.witnesses)
        for node, agent in stage.followers.items():
            if not hasattr(type(agent), "witnesses"):  # the class may use this name for something else
                vars(agent)["witnesses"] = witnesses

            knows_price = node in task.witnesses or node in self.lies
            guess = float(task.guesses[node, 0]) if task.prices else nan
            known: dict[str, Any] = {"root": root, "proof": proof if knows_price else None, "inbox": ()}
            known["is_witness"] = node in task.witnesses if agent is stage.liars.get(node) else knows_price
            vars(agent).update(known, decision=None, _opinion_of_accord=self._price if knows_price else guess)
            self._run_agent_code(agent, stage.initialise_agent)
            stage.names.check(agent, **known)

    def play_round(self, give_turn: Callable[[int], None]) -> None:
        """Play one round, and after the last one, warn of prices that the ledgers do not show."""
        stage, history = self._stage, self.history
        if self._rest.can_silence_leave_entries_missing() and not stage.has_fixed_steps:
            self._play_watched_round(give_turn)
        else:
            super().play_round(give_turn)

        ends_early = history.ending is not None and not stage.has_fixed_steps
        if self.task.prices and (ends_early or history.clock >= self._max_rounds):
            self._warn_of_unrecorded_prices()

    def _play_watched_round(self, give_turn: Callable[[int], None]) -> None:
        """Play one round, and warn if `settles` makes it the last one while the servers are still active."""
        watch = ActivityWatch(self._stage.model, self._honest, give_turn, self._rest.can_round_be_last)
        super().play_round(watch.give_turn)

        has_stalled = self.history.ending is Ending.AT_REST and self.history.audit.is_missing.any()
        # servers that never decide get a more precise warning
        if has_stalled and watch.has_seen_activity() and not self._list_servers_with_only_opinions():
            names = sorted({type(agent).__name__ for agent in self._honest.values()})
            self._stage.names.tell(_ENDED_TOO_EARLY.format(" and ".join(names)))

    def _warn_of_unrecorded_prices(self) -> None:
        names, limit = self._stage.names, self.history.audit.limits[0]
        for node, agent in self._honest.items():
            if node in self.task.witnesses and abs(_read_ledger_price(agent) - self._price) > limit:
                names.tell(_FALSE_WITNESS.format(type(agent).__name__))
        for agent in self._list_servers_with_only_opinions():
            names.tell(_NO_DECISION.format(type(agent).__name__))

    def _list_servers_with_only_opinions(self) -> list[Party]:
        """Return the learners that have revised an opinion which is not recorded, provided that nobody has decided."""
        if any(agent.decision is not None for agent in self._honest.values()):
            return []

        servers = []
        for node, agent in self._honest.items():
            if node in self.task.witnesses or _does_ledger_hold_opinion(agent):
                continue
            opinion = agent._opinion_of_accord
            if isinstance(opinion, Real) and opinion != self.task.guesses[node, 0]:
                servers.append(agent)
        return servers

    def follow_mechanism(self, node: int) -> None:
        """Let an honest agent make its step, and send its messages."""
        for listeners, mail in self._step_agent_and_take_outbox(node):
            self._overheard_data[mail.topic] = mail.data
            self.post.send(node, listeners, 0, [mail])

    def tell_lies(self, node: int) -> None:
        """Send the messages of a traitor's own step, or else its false prices in the form of the honest messages."""
        sent = self._step_agent_and_take_outbox(node)
        if self._stage.followers[node] is self._stage.liars.get(node):
            lies = self._rewrite_messages_with_quotes(node, sent)
        else:
            self._own_data[node] |= {mail.topic: mail.data for _, mail in sent}
            lies = self._forge_false_price_messages(node)

        self.lies[node].have_changed = lies != self._latest_lies.get(node)
        self._latest_lies[node] = lies

        lies_by_listener = defaultdict(list)
        for listener, mail in lies:
            lies_by_listener[listener].append(mail)
        for listener, messages in lies_by_listener.items():
            self.post.send_lies(listener, 0, messages)

    def _rewrite_messages_with_quotes(
        self, node: int, sent: list[tuple[list[int], Mail]]
    ) -> list[tuple[int, Mail]]:
        """Return a traitor's messages for each listener, with the values that its method `quote` chooses."""
        assert self._ask_agent is not None  # a stage with traitors can ask them
        lies = []
        for listeners, mail in sent:
            for listener in listeners:
                quote = self._ask_agent(node, listener, mail.value, self._insight.opinions[:, 0])
                if quote is not None:
                    lies.append((listener, mail._replace(value=quote)))
        return lies

    def _forge_false_price_messages(self, node: int) -> list[tuple[int, Mail]]:
        """Return a liar's false price for each listener, once for each topic whose form it knows."""
        data_by_topic = self._overheard_data | self._own_data[node]
        has_lies = can_send_lies([self.task.conducts[node]])
        if data_by_topic:
            is_plain = all(data is None for data in data_by_topic.values())
        else:
            is_plain = has_lies and not self._may_need_data
            self.have_liars_spoken_first |= is_plain

        if is_plain:
            data_by_topic = dict.fromkeys(self._topics)
        elif has_lies:
            self._postponed_topics |= set(self._topics) - data_by_topic.keys()
        return [
            (listener, claims[0]._replace(topic=topic, data=data))
            for listener, _, claims in self.lies[node].compose_messages(self._insight)
            for topic, data in data_by_topic.items()
        ]

    @cached_property
    def _may_need_data(self) -> bool:
        stage = self._stage
        servers = [agent for node, agent in stage.followers.items() if agent is not stage.liars.get(node)]
        return may_use_message_data(set(map(type, servers)))

    def _step_agent_and_take_outbox(self, node: int) -> list[tuple[list[int], Mail]]:
        """Call the `step` of an agent, and return its messages to others, each with its listeners."""
        stage, agent = self._stage, self._stage.followers[node]
        (inbox,) = self._collect_mail(node)
        vars(agent)["inbox"] = tuple(inbox)
        is_watched = stage.lies.are_missing and node not in self.lies
        if is_watched and self._contains_lie(inbox):
            stage.lies.watch(agent, "inbox")

        self._run_agent_code(agent, stage.call, type(agent).step)
        stage.lies.are_missing &= not stage.lies.were_read

        sent = []
        for effect in self._unsent.pop(node, []):
            if effect.message.topic in self._postponed_topics:
                stage.names.tell(_LIARS_WAITED.format(self.task.mechanism))
            mail = Mail(node, effect.message.value, effect.message.topic, effect.message.data)
            if node in effect.to:
                self.post.send_directly(node, 0, [mail])
            sent.append(([listener for listener in effect.to if listener != node], mail))
        return sent

    def _contains_lie(self, inbox: list[Mail]) -> bool:
        return any(mail.sender in self.lies and mail.value != self._price for mail in inbox)

    def _run_agent_code(self, agent: Party, call: Callable[..., object], *arguments: object) -> None:
        """Run code of an agent in which it may speak and decide."""
        stage, decision = self._stage, agent.decision
        effects: list[Any] = []
        stage.effects = effects
        try:
            call(agent, *arguments)
        finally:
            stage.effects = None

        self._unsent[agent.node] += [effect for effect in effects if type(effect) is Send]
        decisions = [effect.value for effect in effects if type(effect) is Decide]
        stage.names.check(agent, decision=decisions[-1] if decisions else decision)
        if (
            len(decisions) > 1
            and agent.node not in self.task.conducts
            and not _does_ledger_hold_opinion(agent)
        ):
            stage.names.tell(_SEVERAL_DECISIONS.format(type(agent).__name__))

    def _read_ledgers(self) -> NDArray[np.float64]:
        task = self.task
        ledgers = np.full(task.guesses.shape, nan)
        for node, agent in self._stage.followers.items():
            if node in self.lies:
                continue
            if node in task.witnesses:
                ledgers[node] = self._price
            elif min(self.post.clock, task.last_rounds[node]) >= task.first_honest_round:
                ledgers[node] = _read_ledger_price(agent)
        return ledgers


def _does_ledger_hold_opinion(agent: Party) -> bool:
    """Return whether the ledger of an agent holds its opinion instead of its decision."""
    return isinstance(agent, Server) and agent.converges


def _read_ledger_price(agent: Party) -> float:
    """Return the price in the ledger of an agent; NaN if it has none."""
    entry = agent._opinion_of_accord if _does_ledger_hold_opinion(agent) else agent.decision
    if entry is not None and not isinstance(entry, Real):
        raise InputError(
            f"{type(agent).__name__} has the entry {quote_value(entry)}; "
            "give it a number, or None while it knows no price"
        )
    return nan if entry is None else float(entry)
