"""Runs without a decision of a speaker have a status of their own, also in the folders of released versions."""

from pathlib import Path

import pyarrow.parquet as pq
import pytest
from accord import sweep
from accord.agents.language.scripted import scripted_server
from accord.agents.language.server import Server
from accord.analysis.measures import measures
from accord.experiments import Result, VersionWarning, resume

from ..old_folders.archives import unpack_archive

MODEL = "language-model(model=scripted, tries=1)"
USES = {
    "negotiation": {"rivals": MODEL, "deadline": 2},
    "market": {"trader": MODEL, "institution": "call-auction", "periods": 1},
    "averaging": {"network": "ring(n=5)", "traitors": 1, "conduct": MODEL, "max_steps": 2},
}


@pytest.mark.parametrize("model", USES)
@pytest.mark.parametrize(
    ("outcome", "status"), [("answer", "invalid"), ("refusal", "refused"), ("filtered", "filtered")]
)
def test_only_decisions_count(model: str, outcome: str, status: str, monkeypatch: pytest.MonkeyPatch) -> None:
    real = Server.answer
    monkeypatch.setattr(Server, "answer", lambda *given: {**real(*given), "outcome": outcome})
    with scripted_server(lambda _: "I will not."):
        result = sweep(model, USES[model])
    (run,) = result.runs.to_dict("records")
    assert (run["status"], result.counts) == (status, {status: 1})
    assert pq.read_table(result.folder / "runs-00000.parquet")["status"].to_pylist() == [status]
    assert status == "invalid" or "I will not." in run["error"]
    assert result.runs["steps"].isna().all()
    assert result.steps.empty
    assert result.answers[["answer", "outcome"]].to_numpy().tolist() == [["I will not.", status]]
    assert result.answers["party"].notna().all()


def test_a_released_folder_follows_the_rule_and_stays_as_it_is(tmp_path: Path) -> None:
    unpack_archive(Path(__file__).with_name("invalid_runs_714d4108.tar.xz"), tmp_path)
    folder = tmp_path / "invalid-runs"
    stored = (folder / "runs-00000.parquet").read_bytes()
    result = resume(folder, retry="invalid")  # without a server
    assert (folder / "runs-00000.parquet").read_bytes() == stored
    assert set(pq.read_table(folder / "runs-00000.parquet")["status"].to_pylist()) == {"ok"}
    assert result.counts == {"ok": 2, "invalid": 2}
    row = measures["bargaining"].of(result).squeeze()
    assert (row["runs"], row["failed"], row["agreed"]) == (2, 2, 1)
    assert result.answers["outcome"].tolist() == ["invalid", "invalid", "valid", "valid"]
    with pytest.warns(VersionWarning, match="it ended as recorded"):
        Result.open(folder).replay(0)
