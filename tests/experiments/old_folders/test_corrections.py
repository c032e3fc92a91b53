"""Corrections: runs from before a correction are not mixed with new ones."""

import json
from pathlib import Path
from typing import Any

import pytest
from accord.core.errors import InputError
from accord.experiments import Result, merge, resume, sweep
from accord.experiments.past_faults.corrections import CORRECTIONS
from accord.models import Averaging

HEAVY = [("a", "b", 5), ("b", "c", 1)]
EQUILIBRIUM = {"domain": "pie", "tactic": "equilibrium", "information": "complete", "deadline": 3}
TRUST = [[[0, 0.99, 0.01], [0.5, 0.5, 0], [0.5, 0, 0.5]]]


def aged(folder: Path) -> None:
    """Remove the corrections from a manifest, as in earlier versions."""
    manifest = json.loads((folder / "manifest.json").read_text())
    assert manifest.pop("corrections") == list(CORRECTIONS)
    manifest.pop("checksum")
    (folder / "manifest.json").write_text(json.dumps(manifest))


@pytest.mark.parametrize(
    ("model", "factors", "name"),
    [
        ("averaging", {"rule": "voter", "weights": TRUST}, "random-neighbours"),
        (
            "averaging",
            {"rule": ["linear", "voter"], "network": ["ring(n=3)", HEAVY]},
            "random-neighbours",
        ),
        ("averaging", {"network": [[*HEAVY, ("a", "a", 3)]]}, "self-weights"),
        ("averaging", {"rule": "voter"}, None),
        ("averaging", {"weights": TRUST}, None),
        ("biased-averaging", {"controller": "average-estimator", "kind": "sensor"}, "measured-opinions"),
        ("biased-averaging", {"kind": "sensor"}, None),
        ("negotiation", {**EQUILIBRIUM, "break_off": 0.1}, "break-off"),
        ("negotiation", EQUILIBRIUM, None),
        ("negotiation", {"discounting": "deals"}, "one-answer"),
        ("negotiation", {"domain": "trade", "network": [[("seller", "buyer")]]}, "named-roles"),
        ("negotiation", {"domain": "trade", "network": [[("buyer", "seller")]]}, None),
        ("locks", {"lock": "quorum"}, "requests"),
        ("ledgers", {"ledger": "proof-of-work"}, "one-attack"),
        ("ledgers", {"ledger": "pbft"}, None),
        ("settlement", {"traitors": 1}, "signed-bids"),
        ("settlement", {"traitors": 0}, None),
    ],
)
def test_new_runs_are_not_added_after_a_correction(
    tmp_path: Path, model: str, factors: dict[str, Any], name: str | None
) -> None:
    limit = "periods" if model == "settlement" else "max_steps"
    factors = {**factors, limit: 3}
    runs = sweep(model, factors, out=tmp_path).runs
    aged(tmp_path)
    assert Result.open(tmp_path).runs.equals(runs)
    assert resume(tmp_path).runs.equals(runs)  # there is nothing to compute
    if name is None:
        assert len(sweep(model, factors, replicates=2, out=tmp_path).runs) == 2 * len(runs)
        return
    with pytest.raises(InputError, match="repeat the sweep with another folder") as caught:
        sweep(model, factors, replicates=2, out=tmp_path)
    assert CORRECTIONS[name].meaning in str(caught.value)
    assert Result.open(tmp_path).runs.equals(runs)


@pytest.mark.heavy
def test_many_points_are_checked_by_their_levels(tmp_path: Path) -> None:
    factors = {"rule": ["linear", "voter"], "network": [HEAVY], "max_steps": range(1, 1001)}
    few = {**factors, "max_steps": [1]}
    sweep("averaging", few, out=tmp_path, record=())
    aged(tmp_path)
    with pytest.raises(InputError, match="before a correction"):
        sweep("averaging", factors, out=tmp_path, record=())


def test_merged_parts_have_only_common_corrections(tmp_path: Path) -> None:
    for part in ("1/2", "2/2"):
        sweep(Averaging, {"max_steps": [1, 2]}, part=part, out=tmp_path)
    aged(tmp_path / "part-2-of-2")
    assert merge(tmp_path).manifest["corrections"] == []


@pytest.mark.parametrize(("replicates", "is_kept"), [(1, True), (2, False)])
def test_new_runs_remove_the_corrections_of_a_later_version(
    tmp_path: Path, replicates: int, is_kept: bool
) -> None:
    sweep(Averaging, {"max_steps": 3}, out=tmp_path)
    manifest = json.loads((tmp_path / "manifest.json").read_text())
    manifest["corrections"].append("later")
    manifest.pop("checksum")
    (tmp_path / "manifest.json").write_text(json.dumps(manifest))

    result = sweep(Averaging, {"max_steps": 3}, replicates=replicates, out=tmp_path)
    assert result.manifest["corrections"] == ([*CORRECTIONS, "later"] if is_kept else [*CORRECTIONS])
