"""Warnings about a user's servers whose results could mislead."""

from numbers import Real

from ....agents.party.base import Party
from ....agents.party.stage import Stage
from ....core.cautions import Caution
from ..task import Task
from .entries import does_ledger_hold_opinion, read_ledger_price

__all__ = ["ServerWarnings"]

_KEEP_PRICE = "let only servers without is_witness change their price"


class ServerWarnings:
    """The warnings of one dissemination, each of which is given only once."""

    def __init__(self, task: Task, stage: Stage, honest: dict[int, Party]) -> None:
        self._task = task
        self._names = stage.names
        self._honest = honest

    def warn_of_several_decisions(self, agent: Party) -> None:
        """Warn that a server has decided repeatedly in one step, provided that its decision is judged."""
        if agent.node in self._honest and not does_ledger_hold_opinion(agent):
            self._names.tell(_describe_several_decisions(type(agent).__name__))

    def warn_of_unrecorded_prices(self, tolerance: float) -> None:
        """Warn of witnesses with a false price, and of opinions that never became decisions."""
        describe_witness = (
            _describe_abandoned_observation if self._task.observations else _describe_false_witness
        )
        for node, agent in self._honest.items():
            price = self._task.get_observed_prices(node)[0]
            if node in self._task.witnesses and abs(read_ledger_price(agent) - price) > tolerance:
                self._names.tell(describe_witness(type(agent).__name__))
        for agent in self._list_servers_with_only_opinions():
            self._names.tell(_describe_missing_decision(type(agent).__name__))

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


def _describe_missing_decision(class_name: str) -> Caution:
    return Caution(
        f"{class_name} revised its opinion but never decided",
        consequence="its ledger is empty",
        fix="call self.decide(price), or set converges = True in the class to record the opinion",
        plain="the servers revised their opinions but never decided, so their ledgers are empty",
    )


def _describe_several_decisions(class_name: str) -> Caution:
    return Caution(
        f"{class_name} decided different prices in one step, and only the last one is judged",
        fix="call decide only while self.decision is None",
        plain="a server decided different prices in one step, and only the last one was judged",
    )


def _describe_false_witness(class_name: str) -> Caution:
    return Caution(
        f"a witness of the class {class_name} ended with a false price, but the results assume that honest witnesses "
        "keep the true one",
        fix=_KEEP_PRICE,
        plain="an honest witness ended with a false price, although the results assume that it keeps the true one",
    )


def _describe_abandoned_observation(class_name: str) -> Caution:
    return Caution(
        f"a witness of the class {class_name} ended with a price other than its observation, but spread returns the "
        "observation as its entry",
        fix=_KEEP_PRICE,
        plain="an honest witness changed its price, but its first observation counts as its entry",
    )
