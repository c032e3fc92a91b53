"""An earlier result does not silently show what the user's parts build now."""

from pathlib import Path

import pytest
from accord import Result, resume, sweep
from accord.analysis.browser.reopening import reopened
from accord.analysis.figures import figures
from accord.analysis.measures import measures
from accord.analysis.runs.comparing import OtherRunError
from accord.core.errors import InputError
from accord.core.user_classes import OWN
from accord.experiments import VersionWarning
from accord.experiments.designs.own_levels import import_classes_and_rename_levels
from accord.models import Averaging

from .test_own_parts import forget

# No checksum covers a file with a computed name. Both steps give 24 links, so the size does not show a change either.
CODE = """
from pathlib import Path

import networkx as nx
import numpy as np
from accord.agents.bargaining.outcomes import Integer, Space
from accord.agents.bargaining.profile import Profile
from accord.models import Bargain, Domain, Network, Topology
from accord.models.networks.schemes.uniform import Uniform

DRAWS = []


def read_step():
    return int(Path(f"step-{len('a')}.txt").read_text())


def draw(seed=0):
    return nx.circulant_graph(12, [1, read_step()])


class Chords(Topology):
    def build(self, rng=None):
        return Network.from_networkx(draw())


class Drawn(Topology):
    @property
    def is_random(self):
        return True

    def build(self, rng=None):
        DRAWS.append(1)
        return Network.from_networkx(nx.circulant_graph(12, [1, read_step() + int(rng.integers(2))]))


class Cautious(Uniform):
    def neighbour_weights(self, network):
        return np.full(len(network.indices), read_step() / 20)


class Prices(Domain):
    def build(self, rng=None):
        gains = np.arange(9.0) ** read_step()
        return Bargain(Space([Integer("price", 1, 9)]), [Profile(gains), Profile(gains[::-1])])
"""
CHANGED = "builds has changed since the sweep"


@pytest.fixture(autouse=True)
def _write_code(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("chords.py").write_text(CODE)
    set_step(2)
    yield
    forget()


def set_step(step):
    Path("step-1.txt").write_text(str(step))


def load(name):
    return OWN[import_classes_and_rename_levels(f"chords.py:{name}")]


USES = {
    "nodes": lambda result: result.to_pandas("nodes"),
    "replay": lambda result: result.replay(0),
    "measure": lambda result: measures["agreement-time"].of(result),
}


@pytest.mark.heavy_except("{'network': 'chords.py:Chords'}")
@pytest.mark.parametrize(
    "factors",
    [
        {"network": "chords.py:Chords"},
        {"network": "shuffled(of=chords.py:Chords)"},
        {"network": "chords.py:Drawn"},
        {"network": "petersen", "weights": "chords.py:Cautious"},
    ],
    ids=str,
)
@pytest.mark.filterwarnings("ignore:the runs change DRAWS")
def test_an_earlier_result_warns_of_a_part_that_builds_something_else(factors):
    result = sweep("averaging", factors, out="runs")
    for earlier in (result, Result.open("runs")):
        for use in USES.values():
            set_step(2)
            use(earlier)
            set_step(4)
            with pytest.warns(VersionWarning, match=CHANGED):
                use(earlier)


def test_a_figure_and_a_measure_warn_of_a_named_function():
    result = sweep("averaging", network="chords.py:draw", weights="best-constant")
    USES["measure"](result)
    set_step(4)
    for use in (USES["measure"], figures["condition-number"].cases):
        with pytest.warns(VersionWarning, match=f"what chords.py:draw {CHANGED}"):
            use(result)


def test_robustness_and_the_browser_warn():
    result = sweep("averaging", network="chords.py:Chords", max_steps=2, replicates=3)
    set_step(4)
    with pytest.warns(VersionWarning, match=CHANGED):
        result.robustness("steps", replicates=3, tolerance=[1e-9])
    with pytest.warns(VersionWarning, match=CHANGED):
        reopened(result, 0, {"averaging": Averaging})


def test_a_replay_warns_of_another_bargain():
    result = sweep("negotiation", domain="chords.py:Prices")
    result.replay(0)
    set_step(4)
    with pytest.warns(VersionWarning, match=f"what chords.py:Prices {CHANGED}"):
        result.replay(0)


def test_the_table_of_nodes_is_refused_if_the_number_of_links_has_changed():
    result = sweep("averaging", network=load("Chords")(), traitors=[0, 1], max_steps=1)
    set_step(1)
    with (
        pytest.warns(VersionWarning, match=CHANGED) as warned,
        pytest.raises(OtherRunError, match="had edges="),
    ):
        result.to_pandas("nodes")
    assert len(warned) == 1


def test_a_measure_of_a_single_model_refuses_another_network():
    model = Averaging(network=load("Chords")(), rng=1).run()
    measures["agreement-time"](model)
    set_step(4)
    with pytest.raises(OtherRunError, match="but its repetition has"):
        measures["agreement-time"](model)


@pytest.mark.filterwarnings("ignore:the runs change DRAWS")
def test_a_part_that_draws_from_its_own_state_refuses_nothing():
    Path("chords.py").write_text(CODE.replace("int(rng.integers(2))", "len(DRAWS) % 3"))
    drawn = load("Drawn")
    for replicates in (1, 2, 3):
        result = sweep("averaging", network=drawn(), max_steps=1, replicates=replicates, out="runs")
    assert result.counts == {"ok": 3}
    assert [*map(len, result.manifest["sessions"][0]["fingerprints"].values())] == [4]


class TestContinuedFolder:
    """The network is built before the runs, so they do not open its file."""

    def continue_sweep(self, replicates, **options):
        factors = {"network": "chords.py:Chords", "initial": f"given(values={[1] * 12})", "max_steps": 1}
        return sweep("averaging", factors, replicates=replicates, record=(), out="runs", **options)

    def test_it_grows_quietly_with_the_same_network(self):
        self.continue_sweep(1)
        assert not self.continue_sweep(2).cautions

    def test_a_change_is_refused(self):
        self.continue_sweep(1)
        set_step(4)
        for call in (lambda: self.continue_sweep(2), lambda: resume("runs")):
            with pytest.raises(
                InputError, match=r"^what chords\.py:Chords builds has changed since the first runs"
            ):
                call()

    def test_overwrite_starts_afresh(self):
        self.continue_sweep(1)
        set_step(4)
        assert self.continue_sweep(2, overwrite=True).replay(0).network.neighbours(0).tolist() == [
            1,
            4,
            8,
            11,
        ]
        assert Path("runs.old-1").is_dir()
