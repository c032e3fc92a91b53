"""Warnings about a user's servers whose results could mislead."""

from numbers import Real

from ....agents.party.base import Party
from ....agents.party.stage import Stage
from ..task import Task
from .entries import does_ledger_hold_opinion, read_ledger_price

__all__ = ["ServerWarnings"]

_NO_DECISION = (
    "{} revised its opinion but never decided, so its ledger is empty; call self.decide(price), or set "
    "converges = True in the class to record the opinion"
)
_SEVERAL_DECISIONS = (
    "{} decided different prices in one step, and only the last one is judged; call decide only while self.decision is "
    "None"
)
_FALSE_WITNESS = (
    "a witness of the class {} ended with a false price, but the results assume that honest witnesses keep the true "
    "one; let only servers without is_witness change their price"
)
_ABANDONED_OBSERVATION = (
    "a witness of the class {} ended with a price other than its observation, but spread returns the observation as "
    "its entry; let only servers without is_witness change their price"
)
_ENDED_TOO_EARLY = (
    "settles = True in {} ended the rounds with missing entries, although a server was still drawing random numbers or "
    "changing a numeric attribute; remove settles, so that the servers have time to act"
)


class ServerWarnings:
    """The warnings of one dissemination, each of which is given only once."""

    def __init__(self, task: Task, stage: Stage, honest: dict[int, Party]) -> None:
        self._task = task
        self._names = stage.names
        self._honest = honest

    def warn_of_several_decisions(self, agent: Party) -> None:
        """Warn that a server has decided repeatedly in one step, provided that its decision is judged."""
        if agent.node in self._honest and not does_ledger_hold_opinion(agent):
            self._names.tell(_SEVERAL_DECISIONS.format(type(agent).__name__))

    def warn_of_early_end(self) -> None:
        """Warn that `settles` has stopped active servers. Servers that never decide get a more precise warning."""
        if not self._list_servers_with_only_opinions():
            classes = sorted({type(agent).__name__ for agent in self._honest.values()})
            self._names.tell(_ENDED_TOO_EARLY.format(" and ".join(classes)))

    def warn_of_unrecorded_prices(self, tolerance: float) -> None:
        """Warn of witnesses with a false price, and of opinions that never became decisions."""
        sentence = _ABANDONED_OBSERVATION if self._task.observations else _FALSE_WITNESS
        for node, agent in self._honest.items():
            price = self._task.get_observed_prices(node)[0]
            if node in self._task.witnesses and abs(read_ledger_price(agent) - price) > tolerance:
                self._names.tell(sentence.format(type(agent).__name__))
        for agent in self._list_servers_with_only_opinions():
            self._names.tell(_NO_DECISION.format(type(agent).__name__))

    def _list_servers_with_only_opinions(self) -> list[Party]:
        """Return the learners that have revised an opinion which is not recorded, provided that nobody has decided."""
        if any(agent.decision is not None for agent in self._honest.values()):
            return []

        servers: list[Party] = []
        for node, agent in self._honest.items():
            if node in self._task.witnesses or does_ledger_hold_opinion(agent):
                continue
            opinion = agent._opinion_of_accord
            if isinstance(opinion, Real) and opinion != self._task.guesses[node, 0]:
                servers.append(agent)
        return servers
