"""The rehearsal: faults appear before a sweep has a folder, and stand-ins are never stored."""

import re
from pathlib import Path

import pytest
from accord import sweep
from accord.agents.language.scripted import scripted_server
from accord.core.errors import InputError

MODEL = "language-model(model=scripted)"


def test_one_request_finds_a_wrong_model_before_the_folder_exists(tmp_path: Path) -> None:
    with scripted_server() as server, pytest.raises(InputError, match="no model typo"):
        sweep("negotiation", {"tactic": "language-model(model=typo)"}, replicates=3, out=tmp_path / "out")
    assert server.requests == 1
    assert not (tmp_path / "out").exists()


def test_a_sweep_without_records_and_server_names_both(tmp_path: Path) -> None:
    with pytest.raises(InputError, match=r"answers has no record.*ACCORD_LLM_URL"):
        sweep("negotiation", {"tactic": ["micro", MODEL], "deadline": 3}, out=tmp_path / "out")


@pytest.mark.heavy
def test_the_estimate_is_near_and_no_request_is_wasted(caplog: pytest.LogCaptureFixture) -> None:
    factors = {"trader": MODEL, "institution": "call-auction", "periods": 1}
    with scripted_server() as server:
        result = sweep("market", factors, replicates=2)
    found = re.search(r"2 runs will need about (\d+) requests with ([\d,]+) tokens", caplog.text)
    assert found is not None
    assert int(found[1]) == pytest.approx(server.requests, rel=0.1)
    assert int(found[2].replace(",", "")) == pytest.approx(result.runs["tokens"].sum(), rel=0.1)
    assert result.runs["requests"].sum() == server.requests == result.manifest["answers"]


@pytest.mark.parametrize(
    ("tactic", "how", "words"),
    [(MODEL, {"cluster": object()}, "cluster"), ("person", {"workers": 2}, "main process")],
)
def test_impossible_workers_are_refused(tactic: str, how: dict[str, object], words: str) -> None:
    with pytest.raises(InputError, match=words):
        sweep("negotiation", {"tactic": tactic}, **how)
