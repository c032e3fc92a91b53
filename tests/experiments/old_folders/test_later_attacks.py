"""`drift` is a standard attack on opinions, and the folders that version 0.9.0 wrote without it continue."""

import tarfile
from pathlib import Path

import accord
import pytest

FACTORS = {
    "network": "complete(n=8)",
    "rule": "hegselmann-krause(epsilon=0.3)",
    "traitors": [0, 2],
    "conduct": "byzantine",
    "max_steps": 200,
}
SWEEPS = {
    "grid": {"conduct": ["byzantine", "stubborn"]},
    "listed": {"conduct": ["byzantine", "drift"]},
    "nested": {"nested": {"traitors > 0": {"conduct": "byzantine"}}},
    "sample": {"design": "sobol", "points": 16, "tolerance": "0.001..0.01"},
    "parts": {"part": "1/2"},
}
FORMER = {"silent", "extreme", "equivocating", "colluding"}


def sweep(**changes):
    arguments = FACTORS | changes
    if "nested" in arguments:
        del arguments["conduct"]
    return accord.sweep("averaging", **arguments, seed=1)


@pytest.fixture
def released(tmp_path, monkeypatch):
    """Unpack the folders that version 0.9.0 wrote for `SWEEPS`."""
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_090_attacks.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


def test_an_old_grid_pools_its_four_attacks_until_it_grows(released):
    old = accord.Result.open("grid")
    assert old.tolerance()[["conduct", "safe"]].to_numpy().tolist() == [["byzantine", 2], ["stubborn", 2]]
    assert "drift was not tried" in " ".join(repr(old.tolerance()).split())
    assert set(old.select(conduct="byzantine").runs["conduct"]) == FORMER

    sweep(**SWEEPS["grid"], out="grid")
    table = accord.resume("grid").tolerance()
    assert table[["conduct", "safe"]].to_numpy().tolist() == [["byzantine", 0], ["stubborn", 2]]
    assert "not tried" not in " ".join(repr(table).split())


def test_old_nested_attacks_grow(released):
    assert sweep(**SWEEPS["nested"], out="nested").tolerance()["attack"].tolist() == ["drift"]


@pytest.mark.parametrize("out", ["listed", "new"])
def test_a_listed_drift_keeps_its_row(released, out):
    result = sweep(**SWEEPS["listed"], out=out)
    assert result.tolerance()["conduct"].tolist() == ["byzantine", "drift"]
    assert set(result.select(conduct="byzantine").runs["conduct"]) == FORMER


def test_the_five_names_give_the_table_of_the_word():
    """A bundle repeats its sweep with these names."""
    result = sweep()
    assert sweep(conduct=result.factors["conduct"]).tolerance().equals(result.tolerance())


@pytest.mark.parametrize(("out", "attacks"), [("sample", FORMER), ("new", FORMER | {"drift"})])
def test_a_sample_keeps_the_attacks_with_which_it_began(released, out, attacks):
    for replicates in (1, 2):
        runs = sweep(**SWEEPS["sample"], out=out, replicates=replicates).runs
        assert (set(runs["conduct"]), len(runs)) == (attacks, 16 * replicates)


@pytest.mark.parametrize(("out", "safe"), [("parts", 2), ("new", 0)])
def test_all_parts_have_the_attacks_of_the_first(released, out, safe):
    for part in ("2/2", "1/2"):
        sweep(part=part, out=out)
    assert accord.merge(out).tolerance()["safe"].tolist() == [safe]


@pytest.mark.parametrize(
    ("model", "factors", "is_advised"),
    [
        ("averaging", {}, False),
        ("vectors", {"conduct": "drift(rate=0, swing=1)"}, False),
        ("price-ledger", {"mechanism": "averaging"}, False),
        ("price-ledger", {"mechanism": "quorum"}, True),
        ("averaging", {"traitors": [0, 1]}, True),
        ("averaging", {"conduct": "drift(rate=0)"}, True),
        ("averaging", {"conduct.rate": [0, 0.1]}, True),
        ("averaging", {"rule": "w-msr", "max_steps": 100}, True),
        ("averaging", {"rule": "hegselmann-krause"}, True),
        ("averaging", {"rule": "median", "max_steps": 100}, False),
    ],
)
def test_more_steps_are_not_advised_against_a_drift(model, factors, is_advised):
    result = accord.sweep(model, {"traitors": 1, "conduct": "drift", "max_steps": 2} | factors, seed=1)
    assert ("raise max_steps" in " ".join(result.cautions)) == is_advised
