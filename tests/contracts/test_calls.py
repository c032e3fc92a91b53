"""What the user's code builds is shared within one call of accord, and never beyond it."""

import pickle
import sys
from collections.abc import Callable
from dataclasses import replace
from typing import Any

import networkx as nx
import numpy as np
import pytest
from accord import Study, resume, sweep, threshold
from accord.agents.bargaining.outcomes import Integer, Space
from accord.agents.bargaining.profile import Profile
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.core.calls import enter_call
from accord.core.compiled import compiled_argument
from accord.experiments.executors.block import Block
from accord.experiments.executors.parcel import parcels
from accord.experiments.executors.processes import Pool, packed, search_path
from accord.experiments.plans.job import Job
from accord.experiments.storage.packet import unpack
from accord.models import Averaging, Bargain, Domain, Market, Negotiation, Network, Topology
from accord.models.market.valuations.shocks import Shocks
from accord.models.market.valuations.smith import Smith
from accord.models.networks.built import build
from accord.models.networks.schemes.uniform import Uniform
from accord.models.networks.topologies import topologies
from accord.models.networks.topologies.ring import Ring
from accord.models.seeds import Seed

REACH = 1


def draw_lattice(seed: int = 0) -> nx.Graph:
    return nx.circulant_graph(12, range(1, REACH + 1))


class Lattice(Topology):
    """Twelve nodes with 12 * REACH links."""

    def build(self, rng: np.random.Generator | None = None) -> Network:
        return Network.from_networkx(draw_lattice())


class WideRing(Ring):
    """The same network, from a subclass of a built-in part."""

    build = Lattice.build


class Prices(Domain):
    """A bargain with 10 * REACH prices."""

    def build(self, rng: np.random.Generator | None = None) -> Bargain:
        gains = np.arange(10.0 * REACH)
        return Bargain(Space([Integer("price", 1, 10 * REACH)]), [Profile(gains), Profile(gains[::-1])])


class RandomPrices(Prices):
    """The same bargain, which accord takes for random."""

    @property
    def is_random(self) -> bool:
        return True


def observe_at_two_reaches(observe: Callable[[], Any], monkeypatch: pytest.MonkeyPatch) -> list[Any]:
    first = observe()
    monkeypatch.setitem(globals(), "REACH", 3)
    return [first, observe()]


@pytest.fixture
def builds(monkeypatch: pytest.MonkeyPatch) -> list[Any]:
    """The parts that were built without a cache."""
    module = sys.modules[build.__module__]
    original = module._build_uncached_part
    parts = []

    def count(part: Any, rng: np.random.Generator) -> Any:
        parts.append(part)
        return original(part, rng)

    monkeypatch.setattr(module, "_build_uncached_part", count)
    return parts


NETWORKS = {
    "class": Lattice,
    "subclass": lambda: WideRing(n=12),
    "wrapped": lambda: {"name": "switching", "of": {"name": "delayed", "of": Lattice()}},
    "function": lambda: topologies.choose(draw_lattice).but(seed=4),
}
CALLS = {
    "model": lambda network: Averaging(network=network, rng=1).network.m,
    "sweep": lambda network: sweep("averaging", network=[network], max_steps=1).runs["edges"][0],
}


@pytest.mark.parametrize("call", CALLS)
@pytest.mark.parametrize("kind", NETWORKS)
def test_an_instance_builds_anew_in_each_call(kind: str, call: str, monkeypatch: pytest.MonkeyPatch) -> None:
    network = topologies.choose(NETWORKS[kind]())
    assert observe_at_two_reaches(lambda: CALLS[call](network), monkeypatch) == [12, 36]


def test_a_study_builds_anew(monkeypatch: pytest.MonkeyPatch) -> None:
    factors = {"network": [Lattice()], "max_steps": [1]}
    study = Study(name="reach", question="How many links?", model="averaging", factors=factors, replicates=1)
    assert observe_at_two_reaches(lambda: study.run().runs["edges"][0], monkeypatch) == [12, 36]


def test_resume_does_not_use_the_network_of_a_later_sweep(tmp_path, monkeypatch: pytest.MonkeyPatch) -> None:
    sweep("averaging", network=Lattice(), max_steps=1, replicates=2, part="1/2", out=tmp_path)
    (folder,) = tmp_path.glob("part-*")
    for shard in folder.rglob("*.parquet"):
        shard.unlink()
    with monkeypatch.context() as patch:
        patch.setitem(globals(), "REACH", 3)
        assert CALLS["sweep"](Lattice()) == 36
    assert resume(folder).runs["edges"].tolist() == [12]


def test_a_replaced_method_counts(monkeypatch: pytest.MonkeyPatch) -> None:
    scenario = Averaging.Scenario(network=Lattice())
    assert Averaging(scenario, rng=1).network.m == 12
    monkeypatch.setattr(Lattice, "build", lambda self, rng=None: Network.from_networkx(nx.path_graph(12)))
    assert Averaging(scenario, rng=1).network.m == 11


@pytest.mark.parametrize("domain", [Prices(), RandomPrices()], ids=str)
def test_a_domain_builds_anew(domain: Domain, monkeypatch: pytest.MonkeyPatch) -> None:
    def count_prices() -> int:
        return len(Negotiation(domain=domain, rng=1).bargains[0].profiles[0].utilities)

    assert observe_at_two_reaches(count_prices, monkeypatch) == [10, 30]


def test_weights_are_computed_anew(monkeypatch: pytest.MonkeyPatch) -> None:
    class Cautious(Uniform):
        """Each neighbour has the weight REACH / 10."""

        def neighbour_weights(self, network: Network) -> Any:
            return np.full(len(network.indices), REACH / 10)

    def read_weight() -> float:
        return Averaging(network="ring(n=5)", weights=Cautious(), rng=1).matrix[0, 1]

    assert observe_at_two_reaches(read_weight, monkeypatch) == [0.1, 0.3]


def test_a_valuation_inside_shocks_builds_anew(monkeypatch: pytest.MonkeyPatch) -> None:
    class Wide(Smith):
        """Smith's market, with prices up to 4 * REACH."""

        def build(self, rng: np.random.Generator | None = None) -> Any:
            return replace(super().build(rng), high=4.0 * REACH)

    shocks = Shocks([Wide(), Wide()])

    def read_limits() -> tuple[float, float]:
        return Market(valuation=shocks, periods=2, rng=1).schedules.high, shocks._example.high

    assert observe_at_two_reaches(read_limits, monkeypatch) == [(4, 4), (12, 12)]


@pytest.mark.heavy
def test_a_sweep_a_search_and_the_table_of_nodes_each_build_once(monkeypatch: pytest.MonkeyPatch) -> None:
    builds = []
    from_networkx = Network.from_networkx
    monkeypatch.setattr(Network, "from_networkx", lambda graph: builds.append(graph) or from_networkx(graph))
    factors = {"network": [Lattice()], "max_steps": [200], "traitors": [0, 1, 2]}
    result = sweep("averaging", factors, replicates=2)
    assert len(builds) == 1
    result.to_pandas("nodes")
    assert len(builds) == 2
    threshold("averaging", "traitors", factors=factors, replicates=2, runs=24, seed=1)
    assert len(builds) == 3


def test_a_built_in_part_keeps_its_cache(builds: list[Any]) -> None:
    first, second = (Averaging(network="ring(n=131)", rng=seed).network for seed in (1, 2))
    assert first is second
    assert len(builds) <= 1


def test_a_playback_keeps_its_network_and_the_next_one_builds_anew(monkeypatch: pytest.MonkeyPatch) -> None:
    scenario = Averaging.Scenario(network=Lattice())
    address = Address("averaging", {}, seed=1)
    first, second = observe_at_two_reaches(
        lambda: Playback(Averaging, address, scenario=scenario), monkeypatch
    )
    first.go(2)
    first.go(0)
    assert (first.model.network.m, second.model.network.m) == (12, 36)


@pytest.mark.heavy
def test_a_worker_that_serves_two_calls_builds_anew(tmp_path) -> None:
    file = tmp_path / "nodes.txt"

    class Listed(Topology):
        """A ring with as many nodes as a file says."""

        def build(self, rng: np.random.Generator | None = None) -> Network:
            return Network.from_networkx(nx.cycle_graph(int(file.read_text())))

    block = Block({"network": Listed(), "max_steps": 1}, (0,), (Seed(1),))
    pool = Pool(pickle.dumps(search_path()) + packed(Job(Averaging, ()), [], {}, 2**30), 1)
    sizes = []
    try:
        pool.prepare()
        for call_id, nodes in (("first", 5), ("first", 6), ("second", 7)):
            file.write_text(str(nodes))
            with enter_call(call_id):
                (packet,) = pool.packets(parcels([block]), None)
            sizes.append(unpack(packet.payload).row(0)["nodes"])
    finally:
        pool.close()
    assert sizes == [5, 5, 7]


SHARES = np.array([1.0])


def scale_by_number(price: float) -> float:
    return price * REACH


def scale_by_array(price: float) -> float:
    return price * SHARES[0]


@pytest.mark.parametrize("function", [scale_by_number, scale_by_array])
def test_a_compiled_function_reads_the_present_values(function: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    pytest.importorskip("numba")
    first = compiled_argument("float64(float64)", function).ctypes(2)
    monkeypatch.setitem(globals(), "REACH", 3)
    monkeypatch.setitem(globals(), "SHARES", np.array([3.0]))
    assert (first, compiled_argument("float64(float64)", function).ctypes(2)) == (2, 6)
