"""Folders and run files of 0.14.0 keep the reading of their network files, or say that they cannot."""

import shutil

import accord
import numpy as np
import pytest
from accord.experiments.replays.run_file import read_run

from ...models.old_pickles.releases import run_in_release

pytestmark = [
    pytest.mark.filterwarnings("ignore::accord.experiments.replays.replaying.VersionWarning"),
    pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning"),
]

DRAW = np.random.default_rng(1)
PAIRS = [DRAW.choice(range(1, 41), 2, replace=False) for _ in range(120)]
DL_LIST = "dl n=4 format=edgelist1\nlabels embedded\ndata:\n"
GEXF_EDGES = "".join(
    f'<edge source="{source}" target="{target}"><attvalues><attvalue for="weight" value="{first}" start="0"/>'
    '<attvalue for="weight" value="1" start="1"/></attvalues></edge>'
    for source, target, first in [("a", "b", 50), ("b", "c", 3), ("c", "a", 2)]
)
FILES = {
    "cycle.dl": DL_LIST + "a b\nb c\nc d\nd a\na c\nb d\n",
    "both.txt": DL_LIST + "a b 2\nb a 2\nb c 1\nc b 1\nc d 3\nd c 3\n",
    "full.dl": "dl n=3\ndata:\n0 1 0\n0 0 1\n1 0 0\n",
    "two.dl": "dl n=3 nm=2\ndata:\n0 1 0\n0 0 1\n1 0 0\n0 1 1\n1 0 1\n1 1 0\n",
    "calls.csv": "caller,callee,minutes\n" + "".join(f"{a},{b},{DRAW.integers(1, 61)}\n" for a, b in PAIRS),
    "trade.csv": "year,reporter,partner\n" + "".join(f"{2001 + a % 3},p{a},p{b}\n" for a, b in PAIRS),
    "kinds.txt": "".join(f"p{a} p{b} {DRAW.choice(['kin', 'work'])}\n" for a, b in PAIRS),
    "lists.csv": "a,b,c\nb,c,d\nc,d,e\nd,e,a\ne,a,b\n",
    "isolated.csv": "0,1,,\n1,0,2,\n,2,0,\n,,,\n",
    "flows.csv": "9,2,3,5,7\n2,8,1,6,4\n3,4,7,1,5\n4,5,1,6,2\n5,1,4,3,9\n",
    "ties.net": '*Vertices 4\n*Edges :1 "likes"\n1 2\n2 3\n3 4\n*Edges :2 "hates"\n1 4\n',
    "office.txt": "0 1 1 1\n1 0 0 0\n1 0 0 1\n1 0 1 0\n0 1 0 1\n1 0 1 0\n0 1 0 1\n1 0 1 0\n",
    "contacts.gexf": (
        '<gexf><graph mode="dynamic"><attributes class="edge" mode="dynamic"><attribute id="weight" title="Weight"/>'
        '</attributes><nodes><node id="a"/><node id="b"/><node id="c"/></nodes>'
        f"<edges>{GEXF_EDGES}</edges></graph></gexf>"
    ),
}
ADDED_PARAMETERS = {
    "cycle.dl": ", directed=False",
    "both.txt": ", directed=False",
    "full.dl": "",
    "two.dl": ", weight='1'",
    "calls.csv": "",
    "isolated.csv": ", connected=giant",
    "flows.csv": ", weight='1'",
    "trade.csv": ", source=reporter, target=[partner]",
    "kinds.txt": ", source='1', target=['2']",
    "lists.csv": ", source='1', target=['2', '3']",
}
REFUSALS = {
    "ties.net": r"file\(path=.*ties.net'?, weight=likes\)",
    "office.txt": "2 square matrices",
    "contacts.gexf": "today's version reads .* weights over time",
}
PROGRAM = """
import pathlib, pickle, sys, accord
from accord.experiments.sharing.run_file import write_run
from accord.models import Generals
matrices = {}
for name, text in pickle.load(sys.stdin.buffer).items():
    pathlib.Path(name).write_text(text)
    result = accord.sweep("averaging", network=name, weights="uniform", seed=1, workers=1, out=f"{name}-runs")
    matrices[name] = result.replay(0).network.adjacency.toarray().tolist()
accord.sweep("averaging", network=["cycle.dl", "full.dl", "shuffled(of=cycle.dl)"], seed=1, workers=1, out="mixed")
accord.sweep("averaging", {"network": "cycle.dl", "network.directed": [False, True]}, seed=1, workers=1, out="varied")
write_run(Generals(network="cycle.dl", protocol="flood-set", f=1, rng=1).run(), "run.json")
for name in ("isolated.csv", "flows.csv"):
    write_run(Generals(network=name, protocol="flood-set", f=1, rng=1).run(), f"{name}.json")
pickle.dump(matrices, sys.stdout.buffer)
"""


@pytest.fixture(scope="module")
def old_data(tmp_path_factory):
    """The folder in which 0.14.0 has worked, and the adjacency matrices that it has read. Only the copies remain."""
    folder = tmp_path_factory.mktemp("network_files")
    matrices = run_in_release("0.14.0", PROGRAM, folder, FILES)
    shutil.rmtree(folder / "accord")
    for name in FILES:
        (folder / name).unlink()
    return folder, matrices


@pytest.mark.parametrize("name", ADDED_PARAMETERS)
def test_a_replay_has_the_former_network(old_data, name):
    folder, matrices = old_data
    result = accord.Result.open(folder / f"{name}-runs")
    assert result.runs["network"].tolist() == [f"file(path={name}{ADDED_PARAMETERS[name]})"]
    np.testing.assert_array_equal(result.replay(0).network.adjacency.toarray(), matrices[name])


@pytest.mark.parametrize("name", REFUSALS)
def test_a_replay_is_refused_if_no_parameter_restores_the_network(old_data, name):
    folder, matrices = old_data
    result = accord.Result.open(folder / f"{name}-runs")
    assert result.runs["nodes"].tolist() == [len(matrices[name])]
    assert len(result.steps) > 1
    with pytest.raises(accord.InputError, match=f"{REFUSALS[name]}.*replay the run with accord 0.14.0"):
        result.replay(0)


@pytest.mark.heavy
@pytest.mark.parametrize("name", ["cycle.dl", *REFUSALS])
def test_the_report_states_the_former_network(old_data, name):
    folder, matrices = old_data
    report = accord.Result.open(folder / f"{name}-runs").report()
    assert f"{name}: {len(matrices[name])} nodes" in report.read_text("utf-8")


@pytest.mark.parametrize(
    ("sweep", "directions"), [("mixed", [False, True, False]), ("varied", [False, True])]
)
def test_each_level_keeps_its_own_reading(old_data, sweep, directions):
    result = accord.Result.open(old_data[0] / sweep)
    assert [result.replay(run).network.directed for run in result.runs["run"]] == directions


def test_a_run_file_keeps_its_undirected_list(old_data):
    network = read_run(old_data[0] / "run.json").network
    assert (network.directed, network.m) == (False, 6)


@pytest.mark.parametrize("name", ["isolated.csv", "flows.csv"])
def test_a_run_file_keeps_its_matrix(old_data, name):
    folder, matrices = old_data
    assert read_run(folder / f"{name}.json").network.adjacency.toarray().tolist() == matrices[name]


def test_a_new_folder_keeps_the_directions(tmp_path):
    (tmp_path / "cycle.dl").write_text(FILES["cycle.dl"])
    accord.sweep("averaging", network=tmp_path / "cycle.dl", workers=1, out=tmp_path / "runs")
    assert accord.Result.open(tmp_path / "runs").replay(0).network.directed
