"""Your own servers and societies, against the same models in plain Mesa.

The cases are the README's `Sceptic`, a server that averages, and a `Town` whose price spreads by the mechanism `quorum`
or by `Sceptic`. Each ratio compares `accord.sweep(...).to_pandas()` with `mesa.batch_run`, without imports and
compilation. Both sides play the same rounds. The time of a sweep with a single run is subtracted on both sides, and is
reported separately.
"""

from collections.abc import Callable, Iterator
from functools import partial
from math import isclose
from statistics import fmean
from typing import Any

import accord
import mesa
import networkx as nx
import pandas as pd
from accord.core.compiled import is_fast

from ._batch_run import run_batch
from ._plain_servers import LIE, Original, PlainAverager, PlainLedger, PlainSceptic, PlainServer, PlainTown
from ._turns import Work, compare_times

CONDUCT = f"misreport(factor={LIE})"
MAX_ROUNDS = 2000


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
    mechanism: Any = "quorum"

    def step(self) -> None:
        seller, *buyers = self.at
        ledger = self.spread(50, witnesses=buyers[:3], mechanism=self.mechanism, prices=(0, 100))
        for buyer in buyers:
            if ledger[buyer] and (sale := accord.bargain(buyer, seller, value=ledger[buyer], cost=40)):
                buyer.gain += 50 - sale.price


class ScepticalTown(Town):
    mechanism = SettlingSceptic


PLAIN: dict[type, type[PlainServer]] = {
    SettlingSceptic: PlainSceptic,
    Sceptic: PlainSceptic,
    Averager: PlainAverager,
}


def _build_torus(rows: int, columns: int) -> Any:
    return nx.convert_node_labels_to_integers(nx.grid_2d_graph(rows, columns, periodic=True))


def _run_ledger(own: type, graph: Any, traitors: int, replicate: int) -> Any:
    """Return a run of the sweep that `_sweep_ledgers` makes."""
    settings = {"network": graph, "mechanism": own, "traitors": traitors, "max_steps": MAX_ROUNDS}
    return accord.models.PriceLedger(**settings, rng=1, replicate=replicate).run()


def _describe_run(model: Any) -> Original:
    guesses = model.guesses[:, 0].tolist()
    return Original(model.prices[0], list(model.witness_nodes), model.traitors.tolist(), guesses, model.clock)


def _check_equal_ledgers(graph: Any, replicate: int) -> None:
    for own, server in PLAIN.items():
        model = _run_ledger(own, graph, 6, replicate)
        plain = PlainLedger(graph, server, _describe_run(model))
        plain.run_model()
        assert 1 + plain.steps == model.clock
        for agent in plain.learners:
            assert isclose(agent.entry or 0, model.ledger(agent.node)[0] or 0, rel_tol=1e-4)


def _check_equal_gains(graph: Any, seed: int) -> None:
    for own in (Town, ScepticalTown):
        town = own(network=graph, traitors=6, conduct=CONDUCT, rng=seed)
        plain = PlainTown(graph, 6, like=town)
        town.step()
        plain.step()
        for agent in plain.honest:
            assert isclose(agent.gain, town.at[agent.node].gain, abs_tol=1e-9)


def _sweep_ledgers(own: type, graph: Any, traitors: int, runs: int) -> pd.DataFrame:
    factors = {"network": graph, "mechanism": own, "traitors": traitors, "max_steps": MAX_ROUNDS}
    return accord.sweep("price-ledger", factors, replicates=runs, seed=1, progress=False).to_pandas()


def _sweep_plain_ledgers(own: type, graph: Any, originals: list[Original], runs: int) -> None:
    pd.DataFrame(run_batch(lambda run: PlainLedger(graph, PLAIN[own], originals[run]), runs, MAX_ROUNDS))


def _sweep_towns(own: type, graph: Any, traitors: int, runs: int) -> None:
    factors = {"network": graph, "traitors": traitors, "conduct": CONDUCT, "max_steps": 1}
    accord.sweep(own, factors, replicates=runs, seed=1, progress=False).to_pandas()


def _sweep_plain_towns(graph: Any, traitors: int, runs: int) -> None:
    pd.DataFrame(run_batch(lambda run: PlainTown(graph, traitors, seed=run), runs, 2))


def _describe_further_runs(sweep: Callable[[int], Any], runs: int) -> Work:
    """Return the work that some runs add to a sweep of a single run."""
    return Work(partial(sweep, 1 + runs), units=runs, overhead=partial(sweep, 1))


def _compare_ledgers(own: type, graph: Any, *, traitors: int, runs: int) -> str:
    originals = [_describe_run(_run_ledger(own, graph, traitors, each)) for each in range(1 + runs)]
    rounds = [each.rounds for each in originals]
    assert _sweep_ledgers(own, graph, traitors, 1 + runs)["steps"].tolist() == rounds

    ours = _describe_further_runs(partial(_sweep_ledgers, own, graph, traitors), runs)
    theirs = _describe_further_runs(partial(_sweep_plain_ledgers, own, graph, originals), runs)
    case = f"a run of {own.__name__} with {len(graph):,} agents and {fmean(rounds[1:]):.0f} rounds"
    return compare_times(case, ours, theirs)


def _compare_towns(own: type, graph: Any, *, traitors: int, runs: int) -> str:
    ours = _describe_further_runs(partial(_sweep_towns, own, graph, traitors), runs)
    theirs = _describe_further_runs(partial(_sweep_plain_towns, graph, traitors), runs)
    return compare_times(f"a run of {own.__name__} with {len(graph):,} agents", ours, theirs)


def _compare_smallest_sweeps(graph: Any) -> str:
    originals = [_describe_run(_run_ledger(SettlingSceptic, graph, 6, 0))]
    ours = Work(partial(_sweep_ledgers, SettlingSceptic, graph, 6, 1))
    theirs = Work(partial(_sweep_plain_ledgers, SettlingSceptic, graph, originals, 1))
    return compare_times("a sweep with a single run of SettlingSceptic", ours, theirs)


def _compare_with_settling(graph: Any, *, traitors: int, runs: int) -> str:
    waiting = _describe_further_runs(partial(_sweep_ledgers, Sceptic, graph, traitors), runs)
    settling = _describe_further_runs(partial(_sweep_ledgers, SettlingSceptic, graph, traitors), runs)
    return compare_times(
        f"a run of Sceptic with {len(graph):,} agents, against SettlingSceptic", waiting, settling
    )


def measure() -> Iterator[str]:
    assert is_fast()
    small_torus = _build_torus(6, 6)
    large_torus = _build_torus(25, 40)
    small_town = nx.barabasi_albert_graph(36, 3, seed=1)
    large_town = nx.barabasi_albert_graph(1000, 3, seed=1)
    for seed in range(5):
        _check_equal_ledgers(small_torus, seed)
        _check_equal_gains(small_town, seed)

    yield _compare_smallest_sweeps(small_torus)
    for server in PLAIN:
        yield _compare_ledgers(server, small_torus, traitors=6, runs=40)
        yield _compare_ledgers(server, large_torus, traitors=100, runs=2)
    for town in (Town, ScepticalTown):
        yield _compare_towns(town, small_town, traitors=6, runs=80)
        yield _compare_towns(town, large_town, traitors=100, runs=6)
    yield _compare_with_settling(small_torus, traitors=6, runs=40)
    yield _compare_with_settling(large_torus, traitors=100, runs=2)
