"""Folders with delays or changing links that version 0.8.0 wrote."""

import tarfile
from pathlib import Path

import pytest
from accord import InputError, sweep
from accord.experiments import Result
from accord.experiments.past_faults.corrections import CORRECTIONS

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

ARCS = "failing(of=erdos-renyi(n=5, p=0.8, directed=true))"
ISOLATED = {"network": "switching(of=path(n=3))", "rule": "momentum(omega=1.2)"}
PUSHED = {"network": "delayed(of=ring(n=4), low=2, high=2)", "rule": "push-sum"}
TRIMMED = {"network": "failing(of=complete(n=7))", "rule": "w-msr", "traitors": 1}
ONE_WAY = {"network": ARCS, "rule": "pairwise-gossip", "weights": "uniform"}
FOLDERS = {
    "isolated-parties": ("averaging", ISOLATED),
    "isolated-vectors": ("vectors", ISOLATED),
    "delayed-mass": ("averaging", PUSHED),
    "delayed-vector-mass": ("vectors", PUSHED),
    "batched-delays": ("averaging", {"network": "delayed(of=path(n=2), high=2)"}),
    "final-opinions": ("averaging", TRIMMED),
    "final-vectors": ("vectors", TRIMMED),
    "one-way-pairs": ("averaging", ONE_WAY),
    "one-way-vectors": ("vectors", ONE_WAY),
    "delayed-average": ("vectors", {"network": "delayed(of=path(n=4), seed=1)", "rule": "linear"}),
    "unison-flips": (
        "averaging",
        {"network": "delayed(of=ring(n=3), low=1, high=1)", "rule": "voter(meetings=30)"},
    ),
    "rule-parameters": ("averaging", {"network": "complete(n=4)", "rule": "damped.py:Damped(damping=0.2)"}),
    "own-rule": ("averaging", {**ISOLATED, "rule": "undamped.py:Undamped"}),
    "neutral": ("averaging", {**ISOLATED, "network": "failing(of=path(n=3), p=0)"}),
    "uncut": ("averaging", {"network": ARCS, "weights": "uniform"}),
    "watched": ("averaging", {**TRIMMED, "rule": "median"}),
    "many-delays": ("averaging", {"network": "delayed(of=karate)"}),
}
CORRECTION_OF_FOLDER = {
    **{name: name for name in FOLDERS if name in CORRECTIONS},
    "isolated-vectors": "isolated-parties",
    "delayed-vector-mass": "delayed-mass",
    "final-vectors": "final-opinions",
    "one-way-vectors": "one-way-pairs",
}


def sweep_links(name, replicates, out):
    model, factors = FOLDERS[name]
    return sweep(
        model, factors, tolerance=0.01, max_steps=30, replicates=replicates, seed=1, record=[], out=out
    )


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_080_links.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


@pytest.mark.parametrize("name", CORRECTION_OF_FOLDER)
def test_a_corrected_folder_opens_but_does_not_grow(name, caplog):
    correction = CORRECTIONS[CORRECTION_OF_FOLDER[name]]
    old = Result.open(name).runs
    needs_code = name == "rule-parameters"
    assert (name if needs_code else correction.meaning) in caplog.text
    with pytest.raises(InputError, match=correction.refusal or correction.meaning):
        sweep_links(name, 4, name)
    if not correction.refusal:
        results = ["steps", "final_disagreement", "average"]
        assert not sweep_links(name, 3, None).runs[results].equals(old[results])


@pytest.mark.parametrize("name", [name for name in FOLDERS if name not in CORRECTION_OF_FOLDER])
def test_another_folder_grows(name, caplog):
    grown = sweep_links(name, 4, name).runs
    assert grown["messages"].equals(sweep_links(name, 4, None).runs["messages"])
    assert "corrected" not in caplog.text
