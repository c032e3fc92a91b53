"""The state that the pickles of version 0.10.0 lack, derived from the state that they have.

Each function gets a part and its model. It writes down what 0.10.0 did implicitly, so the run goes on as it began.
The arguments have the type `Any`, because they do not fit today's classes until they are complete.
"""

from collections.abc import Callable
from typing import Any

import numpy as np

from ...agents.conducts._several import map_nodes_to_conducts
from ...core.calls import identify_call
from ...core.parameters import has_own_code
from ..market.minds import list_needed_loops
from ..opinions.neighbour_table import NeighbourTable
from ..opinions.pending_faults import PendingFaults

__all__ = ["ADDITIONS"]


def _complete_model(model: Any, _: Any) -> None:
    model._call_id = identify_call()


def _complete_server_rounds(rounds: Any, _: Any) -> None:
    rounds._watch = None


def _complete_pool(pool: Any, _: Any) -> None:
    pool._faults = []
    pool._chosen = None


def _complete_averaging(model: Any, _: Any) -> None:
    if "_simulation" not in vars(model) and has_own_code(model.scenario.conduct):
        _begin_all_faults(model._simulation.opinions)  # the first step would create an engine of today


def _complete_opinions(engine: Any, _: Any) -> None:
    engine._generators = [setting.chance for setting in engine._settings if setting.chance is not None]
    engine._quote_pattern = engine._conduct._find_quote_pattern()
    _begin_all_faults(engine)

    contacts, links = engine._contacts, engine._replaced
    if contacts is not None:
        contacts._is_quote = ~contacts._honest[links.said_by] & contacts._honest[links.said_to]
        if contacts._delays is None:
            contacts._delays = np.zeros_like(links.said_by)


def _begin_all_faults(engine: Any) -> None:
    """Treat every quote of a traitor as a lie, as 0.10.0 did."""
    engine.faults = PendingFaults(engine.honest.shape, has_own_code=has_own_code(engine._conduct))
    for node, run in np.argwhere(~engine.honest):
        engine.faults.begin_fault(node, run)


def _complete_dispatch(model: Any, _: Any) -> None:
    model._averaging = NeighbourTable(model._rule, model._quotes.silent)


def _complete_gradient_exchange(exchange: Any, _: Any) -> None:
    exchange._table = NeighbourTable(exchange._rule, exchange._quotes.silent)


def _complete_price_search(search: Any, model: Any) -> None:
    search._table = NeighbourTable(model._rule, np.eye(model.network.n, dtype=np.bool_))

    forwarding = search._forwarding
    traitors = np.delete(np.arange(model.network.n), forwarding._honest)
    forwarding._network = model.network
    forwarding._conducts = map_nodes_to_conducts(forwarding._conduct, traitors)


def _complete_session(session: Any, model: Any) -> None:
    is_always_public = session.public and not (session._traitors and session._conduct.quotes)
    session._everybody = slice(None) if is_always_public else np.arange(len(session.buys))
    session._note_liars()
    session.population.needed_loops = list_needed_loops(model.scenario.used_strategies)


ADDITIONS: dict[str, Callable[[Any, Any], None]] = {
    "models.agreement:AgreementModel": _complete_model,
    "models.catalogue.averaging:Averaging": _complete_averaging,
    "models.catalogue.dispatch:Dispatch": _complete_dispatch,
    "models.dissemination.own_servers.rounds:ServerRounds": _complete_server_rounds,
    "models.market.session:Session": _complete_session,
    "models.messages.pool:Pool": _complete_pool,
    "models.opinions.engine:Opinions": _complete_opinions,
    "models.optimisation.exchange:Exchange": _complete_gradient_exchange,
    "models.settlement.price_search:PriceSearch": _complete_price_search,
}
"""The function that completes a part, by the address of the part's class or of a base class."""
