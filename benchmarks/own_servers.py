"""Your own servers and societies, against the same models in plain Mesa.

The cases are the README's `Sceptic`, a `Town` with the mechanism `quorum`, and a server that averages. Each ratio
compares `accord.sweep(...).to_pandas()` with `mesa.batch_run`, without imports and compilation. The plain `Sceptic`
stops after one silent round, whereas accord waits for `patience` rounds unless the class `settles`.
"""

from collections.abc import Iterator
from math import isclose
from typing import Any

import accord
import mesa
import networkx as nx
import pandas as pd
from accord.core.compiled import is_fast

from ._batch_run import run_batch
from ._plain_servers import LIE, PlainAverager, PlainLedger, PlainSceptic, PlainServer, PlainTown
from ._turns import Work, compare_times

CONDUCT = f"misreport(factor={LIE})"


class Sceptic(accord.Server):
    settles = False  # the same rounds as without this attribute, but no note on their speed

    def __init__(self, model: mesa.Model) -> None:
        super().__init__(model)
        self.votes = accord.Votes()

    def step(self) -> None:
        self.votes.count(self.inbox)
        price = self.opinion if self.is_witness else self.votes.plurality(2)
        if self.decision is None and price is not None:
            self.decide(price)
            self.say(price)


class SettlingSceptic(Sceptic):
    settles = True


class Averager(accord.Server):
    converges = settles = True

    def step(self) -> None:
        if self.inbox and not self.is_witness:
            self.opinion = sum(mail.value for mail in self.inbox) / len(self.inbox)
        self.say(self.opinion)


class Town(accord.Society[Any]):
    def step(self) -> None:
        seller, *buyers = self.at
        ledger = self.spread(50, witnesses=buyers[:3], mechanism="quorum", prices=(0, 100))
        for buyer in buyers:
            if ledger[buyer] and (sale := accord.bargain(buyer, seller, value=ledger[buyer], cost=40)):
                buyer.gain += 50 - sale.price


PLAIN: dict[type, type[PlainServer]] = {
    Sceptic: PlainSceptic,
    SettlingSceptic: PlainSceptic,
    Averager: PlainAverager,
}


def _build_torus(rows: int, columns: int) -> Any:
    return nx.convert_node_labels_to_integers(nx.grid_2d_graph(rows, columns, periodic=True))


def _check_equal_ledgers(graph: Any, seed: int) -> None:
    for own, server in PLAIN.items():
        model = accord.models.PriceLedger(network=graph, mechanism=own, traitors=6, rng=seed).run()
        plain = PlainLedger(graph, server, 6, like=model)
        plain.run_model()
        assert own is Sceptic or abs(plain.steps + 1 - model.clock) <= 1
        for agent in plain.learners:
            assert isclose(agent.entry or 0, model.ledger(agent.node)[0] or 0, rel_tol=1e-4)


def _check_equal_gains(graph: Any, seed: int) -> None:
    town = Town(network=graph, traitors=6, conduct=CONDUCT, rng=seed)
    plain = PlainTown(graph, 6, like=town)
    town.step()
    plain.step()
    for agent in plain.honest:
        assert isclose(agent.gain, town.at[agent.node].gain, abs_tol=1e-9)


def _compare_sweeps(own: type, graph: Any, *, traitors: int, runs: int, rounds: int = 2000) -> str:
    factors: dict[str, Any] = {"network": graph, "traitors": traitors}
    parameters: dict[str, Any] = {"graph": graph, "traitors": traitors}
    if own is Town:
        factors |= {"conduct": CONDUCT, "max_steps": 1}
    else:
        factors |= {"mechanism": own, "max_steps": rounds}
        parameters["server"] = PLAIN[own]

    def sweep_in_accord() -> None:
        model = Town if own is Town else "price-ledger"
        accord.sweep(model, factors, replicates=runs, seed=1, progress=False).to_pandas()

    def sweep_in_mesa() -> None:
        model = PlainTown if own is Town else PlainLedger
        steps = rounds - 1  # the liars' head start is no step here
        pd.DataFrame(run_batch(lambda run: model(**parameters, seed=run), runs, steps))

    case = f"a run of {own.__name__} with {len(graph):,} agents"
    return compare_times(case, Work(sweep_in_accord, units=runs), Work(sweep_in_mesa, units=runs))


def _compare_idle_rounds(graph: Any, *, traitors: int) -> str:
    model = accord.models.PriceLedger(
        network=graph, mechanism=Sceptic, traitors=traitors, patience=10**7, max_steps=10**7, rng=1
    )
    stage = model.stage
    assert stage is not None

    def play_rounds() -> None:
        for _ in range(40):
            model.advance()  # unlike a sweep, `step` would exchange the global generators in each round

    def call_steps() -> None:
        for _ in range(40):
            for server in stage.followers.values():
                stage.turn = server
                type(server).step(server)
        stage.turn = None

    for _ in range(40):
        model.step()
    case = f"an idle round of Sceptic with {len(graph):,} agents, against its calls of step"
    line = compare_times(case, Work(play_rounds, units=40), Work(call_steps, units=40))
    assert model.running
    assert model.outcome()["rounds"] < 40
    return line


def measure() -> Iterator[str]:
    assert is_fast()
    small_torus = _build_torus(6, 6)
    large_torus = _build_torus(25, 40)
    small_town = nx.barabasi_albert_graph(36, 3, seed=1)
    large_town = nx.barabasi_albert_graph(1000, 3, seed=1)
    for seed in range(5):
        _check_equal_ledgers(small_torus, seed)
        _check_equal_gains(small_town, seed)

    for sceptic in (SettlingSceptic, Sceptic):
        yield _compare_sweeps(sceptic, small_torus, traitors=6, runs=40)
        yield _compare_sweeps(sceptic, large_torus, traitors=100, runs=3)
    yield _compare_idle_rounds(small_torus, traitors=6)
    yield _compare_idle_rounds(large_torus, traitors=100)
    yield _compare_sweeps(Averager, small_torus, traitors=6, runs=16)
    # the limit gives both sides the same number of rounds
    yield _compare_sweeps(Averager, large_torus, traitors=100, runs=1, rounds=25)
    yield _compare_sweeps(Town, small_town, traitors=6, runs=40)
    yield _compare_sweeps(Town, large_town, traitors=100, runs=3)
