"""The doubles of a user's servers. They belong to no model, and see stand-ins of the real model and its agents."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from math import isnan
from typing import Any, cast

from ....agents.merkle.ledger import Ledger
from ....agents.messages.mail import Mail
from ....agents.party.base import Party
from ....agents.party.groups import PartyList
from ...seeds import Seed
from ..forgery.doubles import Double, Role, Sent
from ..task import Task
from .entries import read_ledger_price
from .interface import give_common_knowledge, list_server_topics
from .stage import ServerStage
from .stand_ins import StandIns
lazy from ....agents.party.model_types import ServerModel

__all__ = ["ServerCast"]

_OTHER_SEED = 2**64  # added to the number of the run's seed


class ServerCast:
    """The source of the doubles on a stage."""

    _book: tuple[tuple[float, ...], Ledger] | None = None  # of the latest double; the next often has the same

    def __init__(self, task: Task, stage: ServerStage) -> None:
        self._stage = stage
        self._root = Ledger(task.prices).root
        self.classes = [*dict.fromkeys(map(type, stage.followers.values()))]
        self.topics = list_server_topics(task.mechanism)
        self.overheard: dict[str, object] = {}

    def create_double(self, role: Role) -> Double:
        """Return a server whose code has not run yet."""
        if self._book is None or self._book[0] != role.book:
            self._book = role.book, Ledger(role.book)
        return _ServerDouble(self._stage, role, self._root, self._book[1])


class _ServerDouble:
    """A server that belongs to no model. Its ``__init__`` is called in its first turn."""

    def __init__(self, stage: ServerStage, role: Role, root: tuple[bytes, int], book: Ledger) -> None:
        node, real = role.node, stage.followers[role.node]
        honest = stage.followers[role.claim.node] if real is stage.liars.get(node) else real
        self._stage = stage
        self._is_initialised = False
        self._real_model = model = cast("ServerModel", stage.model)
        self._stand_ins = StandIns(model)
        self._model = self._stand_ins.find_stand_in(model)
        seed = Seed(model.seed.number + _OTHER_SEED, model.seed.replicate) if role.is_impostor else model.seed
        # copies of what these methods read would take time in proportion to the size of the network
        vars(self._model).update(
            audience=model.audience,
            neighbours=model.neighbours,
            parties_at=self._find_parties,
            ledger=self._read_ledger,
            seed=seed,
        )

        self._server = server = stage.create_agent(honest._part_of_accord, node)
        give_common_knowledge(server, role.witnesses, role.keys)
        vars(server).update(
            model=self._model,
            is_witness=role.is_witness,
            root=book.root if role.has_false_root else root,
            proof=book.proof(0) if role.is_witness else None,
            inbox=(),
            decision=None,
            _opinion_of_accord=role.claim.price,
        )
        if not server.defines("label"):
            vars(server)["label"] = model.label(node)
        if "data" in vars(real):
            vars(server)["data"] = self._stand_ins.copy_value(real.data)
        if role.is_own_neighbour and not server.defines("neighbours"):
            vars(server)["neighbours"] = PartyList([server, *server.neighbours])

    @property
    def entry(self) -> float:
        return read_ledger_price(self._server)

    def take_turn(self, clock: int, price: float | None, inbox: Sequence[Mail]) -> Sequence[Sent]:
        stage, server = self._stage, self._server
        self._model.steps = self._model.clock = clock
        if price is not None:
            server._opinion_of_accord = price
        stage.effects = []
        real_outboxes = stage.outboxes  # the real server on this node may have spoken in its `__init__`
        stage.outboxes = defaultdict(list)
        try:
            if not self._is_initialised:
                self._is_initialised = True
                stage.initialise_agent(server)
            vars(server)["inbox"] = tuple(inbox)
            stage.call(server, type(server).step)
        finally:
            stage.effects = None
            sent = stage.outboxes[server.node]
            stage.outboxes = real_outboxes
        return sent

    def _find_parties(self, nodes: Iterable[int]) -> list[Party]:
        return [self._stand_ins.find_stand_in(party) for party in self._real_model.parties_at(nodes)]

    def _read_ledger(self, node: int) -> tuple[Any, ...]:
        if node != self._server.node:
            self._stage.refuse_honest_read_of_true_state()
        return (None if isnan(self.entry) else self.entry,)
