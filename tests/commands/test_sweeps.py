"""Commands that run studies and sweeps, and continue them."""

import os
import signal
import subprocess
import sys
from collections.abc import Callable
from functools import partial
from pathlib import Path

import pytest
from accord.experiments import Result

from ..systems import skip_on_windows
from ..waiting import PATIENCE, wait_until

pytestmark = pytest.mark.quick

Called = Callable[..., int]
QUICK = ["network=petersen", "max_steps=20"]


@pytest.mark.slow
def test_sweep_leaves_a_folder_and_says_so(called: Called, capsys: pytest.CaptureFixture[str]) -> None:
    assert (
        called("sweep", "averaging", "--set", *QUICK, "traitors=0..2", "--replicates", "3", "--out", "first")
        == 0
    )
    summary, _, rest = capsys.readouterr().out.partition("results ")
    assert summary.startswith("summary  Traitors")
    assert (
        rest
        == " first\nruns     9 ok\nnext     accord plot first\nnext     accord plot first --robustness final_error\n"
    )
    runs = Result.open("first").runs
    assert runs["traitors"].tolist() == [0] * 3 + [1] * 3 + [2] * 3
    assert set(runs["network"]) == {"petersen"}


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_a_grown_sweep_says_that_its_report_is_old(
    called: Called, capsys: pytest.CaptureFixture[str]
) -> None:
    sweep = ["sweep", "averaging", *QUICK, "--seed", "1", "--out", "grown"]
    assert called(*sweep) == 0
    Result.open("grown").report()
    assert called(*sweep) == 0
    assert "describes only" not in capsys.readouterr().out
    assert called(*sweep, "--replicates", "3") == 0
    assert "note     report.md describes only 1 of the 3 runs" in capsys.readouterr().out


@pytest.mark.slow
def test_points_can_be_left_out(called: Called, tmp_path: Path) -> None:
    settings = ["network=complete", "network.n=3..5", "traitors=0..3", "max_steps=2"]
    assert (
        called("sweep", "averaging", *settings, "--where", "traitors <= `network.n` - 2", "--out", "some")
        == 0
    )
    assert Result.open("some").counts == {"ok": 9}


def test_levels_may_be_texts_with_commas_inside(called: Called) -> None:
    assert (
        called("sweep", "averaging", "--set", "network=watts-strogatz(n=20, k=6, p=0.2),karate", "--out", "a")
        == 0
    )
    assert Result.open("a").runs["network"].tolist() == ["watts-strogatz(n=20, k=6, p=0.2)", "karate"]


@pytest.mark.slow
@pytest.mark.usefixtures("copied_workers")
def test_a_user_model_is_swept_from_its_file(called: Called, tmp_path: Path) -> None:
    (tmp_path / "mine.py").write_text(
        "from accord.models import AgreementModel, Scenario\n"
        "from accord.models.verdict import Judgement, Kind, Property, Status\n"
        "class Mine(AgreementModel):\n"
        "    'Counts.'\n"
        "    class Scenario(Scenario):\n"
        "        size: int = 3\n"
        "    properties = (Property('done', Kind.LIVENESS, 'ends', 'began'),)\n"
        "    def setup(self): self.left = self.scenario.size\n"
        "    def advance(self):\n"
        "        self.left -= 1\n"
        "        self.running = self.left > 0\n"
        "    def judge(self): return [Judgement(Status.HELD)]\n"
        "    def outcome(self): return {}\n"
    )
    assert called("sweep", "mine.py:Mine", "--set", "size=1,2,4", "--workers", "2", "--out", "own") == 0
    assert Result.open("own").runs["steps"].tolist() == [1, 2, 4]


def test_runs_that_fail_end_with_one_and_the_rest_is_kept(
    called: Called, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    arguments = ["sweep", "averaging", "--set", "network=erdos-renyi(n=5, p=0.01)", "--out", "bad"]
    assert called(*arguments) == 1
    told = capsys.readouterr()
    assert "1 failed" in told.out
    assert "; the first unsuccessful run is run 0: " in told.err
    assert "connected='giant'" in told.err


@pytest.mark.heavy
@skip_on_windows("the test sends a POSIX signal")
def test_a_stopped_sweep_says_how_to_go_on_and_resume_does(tmp_path: Path) -> None:
    arguments = [
        "sweep",
        "averaging",
        "--set",
        "network=karate",
        "rule=w-msr",
        "traitors=1",
        "tolerance=1e-9",
    ]
    command = [
        sys.executable,
        "-m",
        "accord",
        *arguments,
        "max_steps=50",
        "--replicates",
        "20000",
        "--out",
        "long",
    ]
    with subprocess.Popen(
        command,
        stderr=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
        # a test run in the background ignores SIGINT, and so would its subprocesses
        preexec_fn=partial(signal.signal, signal.SIGINT, signal.SIG_DFL),
    ) as process:
        journal = tmp_path / "long" / "journal-00000"
        wait_until(lambda: journal.exists() and journal.stat().st_size)
        os.kill(process.pid, signal.SIGINT)
        _, said = process.communicate(timeout=PATIENCE)
    assert process.returncode == 130
    assert said.startswith("accord: stopped after ")
    assert "long" in said
    done = Result.open("long").counts["ok"]
    assert 0 < done < 20000


@pytest.mark.slow
def test_resume_of_a_finished_sweep_runs_nothing(called: Called, capsys: pytest.CaptureFixture[str]) -> None:
    assert called("sweep", "averaging", "--set", QUICK[0], "--set", QUICK[1], "--out", "first") == 0
    before = Result.open("first").runs
    assert len(before) == 1
    assert called("resume", "first") == 0
    assert Result.open("first").runs.equals(before)


def test_run_writes_results_figures_and_a_report(
    study: str, called: Called, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    (tmp_path / "rings.toml").write_text(study)
    assert called("run", "rings.toml", "--set", "traitors=0,1,2", "--replicates", "3") == 0
    assert "runs     18 ok" in capsys.readouterr().out
    folder = tmp_path / "results" / "rings"
    report = (folder / "report.md").read_text()
    assert "How long does a ring take?" in report
    assert (folder / "figures" / "disagreement.png").stat().st_size > 5000
    assert (folder / "figures" / "disagreement.pdf").exists()
    assert len(Result.open(folder).runs) == 18


@pytest.mark.slow  # needs Dask
def test_commands_pass_the_address_of_a_cluster(called: Called, capsys: pytest.CaptureFixture[str]) -> None:
    assert called("sweep", "averaging", "--set", *QUICK, "--out", "first") == 0
    for words in (["run", "traitors", "--small"], ["sweep", "averaging"], ["resume", "first"]):
        assert called(*words, "--cluster", "my cluster") == 2
        assert "'my cluster' is not the address of a Dask scheduler" in capsys.readouterr().err


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_designs_and_nested_factors(study: str, called: Called, tmp_path: Path) -> None:
    sample = ["network=ring", "network.n=4..9", "tolerance=0.001..1..log", "max_steps=2"]
    assert called("sweep", "averaging", *sample, "--design", "sobol", "--points", "8", "--out", "sobol") == 0
    runs = Result.open("sobol").runs
    assert runs["network.n"].between(4, 9).all()
    assert (runs["tolerance"] < 0.0316).sum() == 4
    nested = ["network=ring,karate", "network.n=4,5 if network == 'ring'", "max_steps=2"]
    assert called("sweep", "averaging", *nested, "--out", "nested") == 0
    assert Result.open("nested").runs["network"].tolist() == ["ring(n=4)", "ring(n=5)", "karate"]
    (tmp_path / "points.csv").write_text("network,traitors\nring,1\nkarate,2\n")
    assert called("sweep", "averaging", "max_steps=2", "--design", "points.csv", "--out", "table") == 0
    assert Result.open("table").runs["traitors"].tolist() == [1, 2]
    (tmp_path / "rings.toml").write_text(study)
    assert called("run", "rings.toml", "--design", "paired", "--set", "network=ring", "--out", "paired") == 0
    assert Result.open("paired").runs["traitors"].tolist() == [0, 0, 1, 1]


@pytest.mark.filterwarnings("default::accord.agents.NoEffectWarning")
@pytest.mark.usefixtures("blank_figures")
def test_a_setting_without_effect_gets_a_line(
    called: Callable[..., int], capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    settings = ("traitors=0,1", "conduct=misreport", "deadline=5")
    assert called("sweep", "negotiation", *settings, "--out", str(tmp_path)) == 0
    [line] = capsys.readouterr().err.splitlines()
    assert line.startswith("warning  conduct=misreport has no effect")


@pytest.mark.slow
@pytest.mark.usefixtures("blank_figures")
def test_a_sweep_prints_its_summary_and_a_study_its_answer(
    called: Callable[..., int], capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    assert called("sweep", "legislature", "discount=0.5,1", "--out", str(tmp_path / "a")) == 0
    header, first, *_ = capsys.readouterr().out.splitlines()
    assert header.split()[:5] == ["summary", "Discount", "Runs", "Proposer", "share"]
    assert first.split()[:3] == ["0.5", "1", "0.833"]  # 1 - d/3
    assert called("run", "rubinstein", "--small", "--out", str(tmp_path / "b")) == 0
    printed = capsys.readouterr().out.partition("answer")[2].partition("\nreport ")[0]
    written = (tmp_path / "b" / "report.md").read_text().partition("## Answer")[2].partition("\n![")[0]
    answer, setting = printed.split("\nsetting ")
    assert (answer + setting).split() == written.replace("`", "").replace("\\", "").split() != []
