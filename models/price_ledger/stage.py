"""The user's agents in `price-ledger`: their creation, their reporters, and the quotes of their traitors."""

import numpy as np
from numpy.typing import NDArray

from ...agents.messages.machine import is_value
from ...agents.party.base import Party
from ...agents.party.parts import Agents
from ...core.errors import InputError, quote_value
from ..dissemination.own_servers.stage import ServerStage
from .base import LedgerModel

__all__ = ["LedgerStage"]


class LedgerStage(ServerStage):
    """The acting servers, traitors and negotiators of one run.

    Attributes
    ----------
    negotiators : dict
        The agents of the tactic's class, by node. Their nodes follow those of the servers.
    opinions : (n,) array or None
        While a traitor quotes, the servers' opinions on the deal in question.
    """

    model: LedgerModel

    def __init__(self, model: LedgerModel) -> None:
        scenario = model.scenario
        super().__init__(model, scenario.mechanism, scenario.traitors, warns=model.issues_warnings)
        self.opinions: NDArray[np.float64] | None = None
        for agent in (*self.followers.values(), *self.liars.values()):
            vars(agent)["is_witness"] = agent.node in model.witness_nodes
        if not self.classes or len(self.quoting) < len(self.liars):
            self.lies.are_missing = False  # a traitor with its own step can be silent on purpose

        self.size += 2 * scenario.pairs
        self.negotiators: dict[int, Party] = {}
        if isinstance(scenario.tactic, Agents):
            self.classes += scenario.tactic.classes
            for node in range(model.network.n, self.size):
                self.negotiators[node] = self._create_agent(scenario.tactic, node)
                self.negotiators[node].data = {}  # a table of people describes only the servers

    def agent(self, node: int) -> Party | None:
        return self.negotiators.get(node) or super().agent(node)

    def ask_traitor(
        self, speaker: int, listener: int, price: float, opinions: NDArray[np.float64]
    ) -> float | None:
        """Return the price that a traitor of the user tells a listener in place of the honest one; None for silence."""
        self.opinions = opinions
        try:
            quote = self.quote(speaker, listener, price)
        finally:
            self.opinions = None

        if type(quote) is float and is_value(quote):  # the usual case skips the slow test for NaN
            return quote
        if isinstance(quote, np.generic):
            quote = quote.item()
        if quote is None or (isinstance(quote, float) and np.isnan(quote)):
            return None
        if not is_value(quote):
            raise InputError(f"quote has returned {quote_value(quote)}; return a number, or None for silence")
        return float(quote)
