"""The user's agents in `price-ledger`: their creation, their reporters, and the quotes of their traitors."""

from collections.abc import Iterable
from math import isnan
from typing import Any

import numpy as np

from ...agents.messages.machine import is_value
from ...agents.party.base import Party
from ...agents.party.parts import Agents
from ...core.array_types import Values
from ...core.errors import InputError, quote_value
from ..dissemination.lies import Question
from ..dissemination.own_servers.stage import ServerStage
from .base import LedgerModel

__all__ = ["LedgerStage"]

_MAX_USUAL_QUOTE = 1e18  # smaller floats are certain to pass `is_value`


class LedgerStage(ServerStage):
    """The acting servers, traitors and negotiators of one run.

    Attributes
    ----------
    negotiators : dict
        The agents of the tactic's class, by node. Their nodes follow those of the servers.
    opinions : (n,) array or None
        While a traitor quotes, the servers' opinions on the deal in question.
    """

    model: LedgerModel  # type: ignore[misc]  # a narrower type, which no code assigns again

    def __init__(self, model: LedgerModel) -> None:
        scenario = model.scenario
        super().__init__(model, scenario.mechanism, scenario.traitors, warns=model.issues_warnings)
        self.opinions: Values | None = None
        for agent in (*self.followers.values(), *self.liars.values()):
            vars(agent)["is_witness"] = agent.node in model.witness_nodes
        if not self.classes or len(self.quoting) < len(self.liars):
            self.lies.are_missing = False  # a traitor with its own step can be silent on purpose

        self.size += 2 * scenario.pairs
        self.negotiators: dict[int, Party] = {}
        if isinstance(scenario.tactic, Agents):
            self.classes += scenario.tactic.classes
            for node in range(model.network.n, self.size):
                self.negotiators[node] = self.create_agent(scenario.tactic, node)
                self.negotiators[node].data = {}  # a table of people describes only the servers

    def agent(self, node: int) -> Party | None:
        return self.negotiators.get(node) or super().agent(node)

    def ask_traitors(self, questions: Iterable[Question], opinions: Values) -> list[float | None]:
        """Return the quotes of the user's traitors for each question and deal; None means silence."""
        try:
            return self._collect_quotes(questions, list(opinions.T))
        except (AttributeError, TypeError) as error:
            self.explain(error)
            raise
        finally:
            self.turn = None
            self.opinions = None

    def _collect_quotes(
        self, questions: Iterable[Question], opinions_by_deal: list[Values]
    ) -> list[float | None]:
        """Do the work of `Stage.quote` with one turn for all deals, because a turn takes longer than a usual quote."""
        parties = self.model._agent_of_node
        quotes = []
        for speaker, node, prices in questions:
            liar = self.liars[speaker]
            listener = parties.get(node) or self.model.party(node)  # which explains a missing agent
            choose_quote = type(liar).quote
            own_opinion = liar._opinion_of_accord

            self.turn = liar
            for deal, price in enumerate(prices):
                self.opinions = opinions_by_deal[deal]
                liar._opinion_of_accord = price
                quote = choose_quote(liar, listener)
                if self.lies.are_missing:
                    self._note_quote(quote, node, price)
                is_usual = type(quote) is float and abs(quote) < _MAX_USUAL_QUOTE
                quotes.append(quote if is_usual else _convert_quote(quote))
            liar._opinion_of_accord = own_opinion
        return quotes


def _convert_quote(quote: Any) -> float | None:
    """Return a quote as a float, or None for silence. Raises InputError if it is neither."""
    if isinstance(quote, np.generic):
        quote = quote.item()
    if quote is None or (isinstance(quote, float) and isnan(quote)):
        return None
    if not is_value(quote):
        raise InputError(f"quote has returned {quote_value(quote)}", "return a number, or None for silence")
    return float(quote)
