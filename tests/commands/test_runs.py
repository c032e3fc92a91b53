"""Commands that repeat a single run, show it, and shorten its schedule."""

import json
import re
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from accord.experiments import Result
from accord.models.catalogue import models
from accord.models.messages.shrinking import shrink

Called = Callable[..., int]
QUICK = ["network=petersen", "max_steps=20"]
SPLIT = [
    "network=complete(n=4)",
    "protocol=bracha(echo=2, amplify=2, deliver=2)",
    "traitors=1",
    "f=1",
    "conduct=equivocating",
    "placement=first",
    "channel=uniform",
]
STUCK = ["protocol=bracha(deliver=4)", "traitors=1", "placement=last"]
"""Settings with which a run does not end."""


@pytest.fixture
def runs(called: Called, capsys: pytest.CaptureFixture[str]) -> tuple[int, int]:
    """Write a sweep to the folder `split`. Return one run that violates agreement and one in which it holds."""
    called("sweep", "generals", "--set", *SPLIT, "--replicates", "12", "--out", "split")
    capsys.readouterr()
    made = Result.open("split").runs
    violated, held = (made.loc[made["agreement"] == status, "run"].iloc[0] for status in ("violated", "held"))
    return int(violated), int(held)


@pytest.mark.heavy
def test_replay_shows_verdict_and_chart_and_writes_it(
    called: Called, runs: tuple[int, int], capsys: pytest.CaptureFixture[str]
) -> None:
    assert called("replay", "split", str(runs[0])) == 0
    shown = capsys.readouterr().out
    assert shown.startswith("agreement      violated at step ")
    assert "traitor 0" in shown
    assert "decides 0" in shown
    assert "decides 1" in shown
    assert called("replay", "split", str(runs[1]), "--out", "charts/held.svg") == 0
    assert capsys.readouterr().out.endswith(f"chart    {Path('charts/held.svg')}\n")
    assert Path("charts/held.svg").read_text().startswith("<?xml")


def test_replay_runs_one_scenario_and_shows_a_time_window(
    called: Called, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("COLUMNS", "120")
    scenario = [
        "servers",
        "network=complete(n=3)",
        "clients=1",
        "traitors=1",
        "conduct=crash(at=20, recover=9)",
    ]
    assert called("replay", *scenario, "--seed", "3") == 0
    whole = capsys.readouterr().out
    assert whole.startswith("agreement ")
    assert "⊗ crashes" in whole
    assert "accord replay shows all lines of a part with --from and --to" in whole
    assert called("replay", *scenario, "--seed", "3", "--from", "20", "--to", "30") == 0
    window = capsys.readouterr().out
    assert "left out" not in window
    times = [int(line[:6]) for line in window.splitlines() if line[:6].strip().isdecimal()]
    assert (times[0], times[-1]) == (20, 30)


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["servers", "traitors=1,2"], "traitors has 2 levels, but a single run needs one"),
        (["server", "traitors=1"], "unknown model 'server'; did you mean 'servers'"),
        (["servers", "3"], "'3' is not a setting"),
        (["servers", "--from", "9", "--to", "5"], "--from 9 must not be later than --to 5"),
        (["servers", "max_steps=20", "--from", "99"], "from=99: nothing happened in this time"),
        (["averaging", "max_steps=2", "--from", "1"], "averaging has no schedule"),
        (["servers", "traitors=1", "--model", "m.py:M"], "servers is a model; remove --model"),
        (["folder", "traitors=1"], "the settings of the runs in folder are recorded; remove traitors=1"),
        (["folder", "1", "--seed", "2"], "--seed 2 needs a model"),
        (["folder", "first"], "'first' is not the number of a run"),
    ],
)
def test_invalid_single_runs_are_reported(
    called: Called, arguments: list[str], message: str, capsys: pytest.CaptureFixture[str]
) -> None:
    Path("folder").mkdir()
    assert called("replay", *arguments) == 2
    told = capsys.readouterr()
    assert message in told.err
    assert not told.out


def test_replay_lists_deals_with_the_names_of_the_parties(
    called: Called, capsys: pytest.CaptureFixture[str]
) -> None:
    Path("link.csv").write_text("source,target\nann,bob\n")
    linear = "time-dependent(beta=1)"
    settings = ["network=link.csv", "domain=pie(steps=10)", f"tactic={linear}", f"rivals={linear}"]
    assert called("sweep", "negotiation", *settings, "--out", "deals") == 0
    assert called("replay", "deals", "0") == 0
    assert capsys.readouterr().out.endswith("deal     ann, bob: share=0.5 (round 51, agreed)\n")


@pytest.mark.heavy
def test_replay_and_shrink_name_other_versions_in_one_line(
    called: Called, runs: tuple[int, int], capsys: pytest.CaptureFixture[str]
) -> None:
    called("shrink", "split", str(runs[0]), "--out", "run.json")
    manifest, file = (json.loads(Path(name).read_text()) for name in ("split/manifest.json", "run.json"))
    manifest["sessions"][0]["versions"]["numpy"] = file["made_by"]["versions"]["numpy"] = "0.1"
    Path("split/manifest.json").write_text(json.dumps(manifest))
    Path("run.json").write_text(json.dumps(file))
    capsys.readouterr()
    for command in (
        ["replay", "split", str(runs[0])],
        ["shrink", "split", str(runs[0])],
        ["replay", "run.json"],
        ["shrink", "run.json"],
    ):
        assert called(*command) == 0
        shown = capsys.readouterr()
        assert "agreement" in shown.out
        (line,) = shown.err.splitlines()
        assert re.fullmatch(
            r"accord: .* was made with numpy 0\.1, replayed with numpy [\d.]+; it ended as recorded", line
        )


CHANCE = """
from accord.models import Generals
import time

class Chance(Generals):
    def setup(self):
        super().setup()
        if self.seed.replicate == 1:
            raise RuntimeError("no luck")

    def outcome(self):
        return super().outcome() | ({"events": time.time_ns() % 1_000_000_007} if self.seed.replicate == 2 else {})
"""


def test_replay_always_says_whether_the_run_ended_as_recorded(
    called: Called, capsys: pytest.CaptureFixture[str]
) -> None:
    Path("chance.py").write_text(CHANCE)
    called("sweep", "chance.py:Chance", "max_steps=9", "--replicates", "3", "--out", "out")
    capsys.readouterr()

    def told(*words: str) -> tuple[int, str]:
        return called("replay", *words), capsys.readouterr().err

    assert told("out", "0") == (0, "accord: run 0 ended as recorded\n")
    code, text = told("out", "1")
    assert (code, text) == (
        1,
        "accord: run 1 failed as recorded: RuntimeError: no luck (chance.py, line 9, in setup); --debug shows the "
        "traceback\n",
    )
    code, text = told("out", "2")
    assert code == 1
    assert re.match(
        r"accord: run 2 cannot be repeated: .* these columns differ: events; the run may use", text
    )
    Path("out/runs-00000.parquet").unlink()
    assert told("out", "0") == (
        0,
        "accord: run 0 is not finished in the results, so there is no record to compare\n",
    )
    assert told("generals", "max_steps=9") == (0, "")


@pytest.mark.heavy
def test_shrink_leaves_a_run_file_that_replay_reads(
    called: Called, runs: tuple[int, int], capsys: pytest.CaptureFixture[str]
) -> None:
    assert called("shrink", "split", str(runs[0])) == 0
    shown = capsys.readouterr().out
    first, where, *rest = shown.splitlines()
    events, left = map(int, re.findall(r"\d+", first))
    assert first == f"shrunk   from {events} to {left} events; agreement is still violated"
    assert left <= 15 < events
    assert where == f"run      {Path('split/shrunk', str(runs[0]))}.json"
    assert rest[-1] == f"chart    {Path('split/shrunk', str(runs[0]))}.svg"
    assert called("replay", f"split/shrunk/{runs[0]}.json") == 0
    again = capsys.readouterr()
    assert again.out.splitlines() == rest[:-2]
    assert again.err == f"accord: {Path('split/shrunk', str(runs[0]))}.json ended as recorded\n"
    assert called("shrink", f"split/shrunk/{runs[0]}.json", "--out", "again.json") == 0
    assert capsys.readouterr().out.startswith(f"shrunk   from {left} to {left} events; ")
    assert Path("again.svg").exists()
    assert called("sweep", "generals", "--set", *SPLIT, "--replicates", "12", "--out", "split") == 0


@pytest.mark.heavy
@pytest.mark.parametrize(("stopped", "code"), [("at the time limit", 0), ("by Ctrl-C", 130)])
def test_a_search_that_is_stopped_keeps_the_shortest_so_far(
    called: Called,
    runs: tuple[int, int],
    stopped: str,
    code: int,
    capsys: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    def interrupted(model: Any, violated: str | None, watch: Any) -> Any:
        def stop(schedule: Any) -> None:
            watch(schedule)
            raise KeyboardInterrupt

        return shrink(model, violated, stop)

    with monkeypatch.context() as patch:
        if code:
            patch.setattr("accord.commands.runs.shrink_", interrupted)
        limit = [] if code else ["--time-limit", "0"]
        assert called("shrink", "split", str(runs[0]), "--out", "some.json", *limit) == code
    first, where, *_ = capsys.readouterr().out.splitlines()
    assert re.fullmatch(
        rf"shrunk   from \d+ to \d+ events; agreement is still violated; stopped {stopped}; "
        r"continue with: accord shrink some\.json",
        first,
    )
    assert where == "run      some.json"
    assert called("shrink", "some.json") == 0
    assert "stopped" not in capsys.readouterr().out


@pytest.mark.heavy
def test_shrink_shows_how_far_it_is_on_a_terminal(
    called: Called, runs: tuple[int, int], capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    called("shrink", "split", str(runs[0]))
    assert not capsys.readouterr().err
    monkeypatch.setattr(sys.stderr, "isatty", lambda: True, raising=False)
    called("shrink", "split", str(runs[0]))
    assert re.search(r"\r\d+ -> 1[135] events  \n$", capsys.readouterr().err)


def test_an_output_file_that_cannot_be_written_is_reported_before_the_search(
    called: Called, runs: tuple[int, int], capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(*_: object) -> None:
        pytest.fail("searched")

    monkeypatch.setattr("accord.commands.runs.shrink_", fail)
    Path("file").touch()
    assert called("shrink", "split", str(runs[0]), "--out", "file/run.json") == 2
    told = capsys.readouterr()
    reason = "No such file or directory" if sys.platform == "win32" else "Not a directory"
    assert told.err == f"accord: {Path('file/run.json')} cannot be written ({reason}); give another --out\n"
    assert not told.out


@pytest.mark.heavy
def test_a_chart_too_wide_for_the_terminal_is_left_to_a_file(
    called: Called, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    called("sweep", "generals", "--set", "network=complete(n=20)", "--out", "crowd")
    capsys.readouterr()
    monkeypatch.setenv("COLUMNS", "100")
    assert called("replay", "crowd", "0") == 0
    shown = capsys.readouterr().out
    assert shown.endswith("the chart of 20 parties is too wide for 100 columns; use --out FILE.svg\n")
    assert called("replay", "crowd", "0", "--out", "crowd.svg") == 0
    assert "too wide for 100 columns\n\nchart    crowd.svg\n" in capsys.readouterr().out
    monkeypatch.setenv("COLUMNS", "300")
    assert called("replay", "crowd", "0") == 0
    assert "too wide" not in capsys.readouterr().out


def test_run_files_of_user_models_need_the_name_of_the_model(
    called: Called, capsys: pytest.CaptureFixture[str]
) -> None:
    Path("mine.py").write_text("from accord.models import Generals\n\n\nclass Mine(Generals):\n    pass\n")
    called("sweep", "mine.py:Mine", *STUCK, "--out", "stuck")
    assert called("shrink", "stuck", "0") == 0
    capsys.readouterr()
    assert called("replay", "stuck/shrunk/0.json") == 2
    assert "needs the code of " in (told := capsys.readouterr().err)
    assert "which is not part of accord; if you trust this code, give model=" in told
    assert called("replay", "stuck/shrunk/0.json", "--model", "mine.py:Mine") == 0
    assert "termination    violated" in capsys.readouterr().out


@pytest.mark.heavy
def test_replay_reports_skipped_choices(
    called: Called, runs: tuple[int, int], capsys: pytest.CaptureFixture[str]
) -> None:
    called("shrink", "split", str(runs[0]), "--out", "edited.json")
    told = json.loads(Path("edited.json").read_text())
    del told["choices"][0]  # the start of the traitor
    Path("edited.json").write_text(json.dumps(told))
    capsys.readouterr()
    assert called("replay", "edited.json") == 0
    shown = capsys.readouterr()
    assert shown.out.startswith("skipped  ")
    assert (
        "edited.json did not end as recorded, perhaps because the file was edited; these columns" in shown.err
    )


def test_shrink_of_a_run_without_termination_mentions_guaranteed_events(
    called: Called,
    capsys: pytest.CaptureFixture[str],
) -> None:
    called("sweep", "generals", *STUCK, "--out", "stuck")
    capsys.readouterr()
    assert called("shrink", "stuck", "0") == 0
    shown = capsys.readouterr().out
    assert "to 0 events; termination is still violated, even after all events that must happen" in shown
    assert called("replay", "stuck/shrunk/0.json") == 0
    assert "termination    violated" in capsys.readouterr().out


def test_runs_without_messages_have_a_verdict_only(
    called: Called, capsys: pytest.CaptureFixture[str]
) -> None:
    called("sweep", "averaging", "--set", *QUICK, "--out", "opinions")
    capsys.readouterr()
    assert called("replay", "opinions", "0") == 0
    assert len(capsys.readouterr().out.splitlines()) == len(models["averaging"].properties)
    for command in (["shrink", "opinions", "0"], ["replay", "opinions", "0", "--out", "chart.svg"]):
        assert called(*command) == 2
        told = capsys.readouterr()
        assert not told.out
        assert told.err.startswith(
            "accord: averaging has no schedule, because no scheduler orders its events"
        )
        assert len(told.err.splitlines()) == 1


@pytest.mark.heavy
def test_invalid_replays_are_reported_in_one_line(
    called: Called, runs: tuple[int, int], capsys: pytest.CaptureFixture[str]
) -> None:
    Path("broken.json").write_text("{")
    for arguments, message in (
        (["shrink", "split", str(runs[1])], "the run does not violate any property"),
        (["shrink", "split", str(runs[0]), "--violated", "validity"], "the run does not violate validity"),
        (["shrink", "split", str(runs[0]), "--out", "a.svg"], "a run file must end in .json; use a.json"),
        (
            ["replay", "split", str(runs[0]), "--out", "a.jpg"],
            "a.jpg: a chart is written as .svg, .pdf, .png",
        ),
        (
            ["replay", "split"],
            f"split contains 12 runs; add a run number, such as {runs[0]}, which violates a property",
        ),
        (["replay", "split", "12"], "the runs of this sweep are numbered 0 to 11"),
        (["replay", "nowhere", "1"], "nowhere"),
        (["replay", "none.json"], "there is no file none.json"),
        (["replay", "broken.json"], "broken.json is not a run file"),
        (["shrink", "broken.json", "3"], "broken.json contains one run; remove the run number 3"),
        (
            ["replay", "split/runs-00000.parquet", str(runs[0])],
            f"{Path('split/runs-00000.parquet')} is neither a folder of results nor a run file; use split",
        ),
    ):
        assert called(*arguments) == 2
        told = capsys.readouterr()
        (line,) = told.err.splitlines()
        assert message in line
        assert not told.out


def test_an_example_violates_nothing_if_the_model_has_no_properties(
    called: Called, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    (tmp_path / "plain.py").write_text(
        "from accord.models import AgreementModel, Scenario\n"
        "class Plain(AgreementModel):\n"
        "    Scenario = Scenario\n"
        "    def setup(self): pass\n"
        "    def advance(self): self.running = False\n"
        "    def judge(self): return []\n"
        "    def outcome(self): return {}\n"
    )
    assert called("sweep", "plain.py:Plain", "--out", "plain") == 0
    capsys.readouterr()
    assert called("replay", "plain") == 2
    assert capsys.readouterr().err.endswith("add a run number, such as 0\n")


SOCIETY = """
import accord, mesa

class Firms(accord.Society):
    def __init__(self, **settings):
        super().__init__(mesa.Agent, **settings)

    def step(self):
        self.at[0].gain += 5
"""


def test_a_society_from_an_imported_file_is_replayed_as_the_message_says(
    called: Called, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    Path("firms_of_a_script.py").write_text(SOCIETY)
    with monkeypatch.context() as script:
        script.syspath_prepend(Path.cwd())
        assert called("sweep", "firms_of_a_script:Firms", "max_steps=3", "--out", "firms") == 0
    del sys.modules["firms_of_a_script"]
    monkeypatch.setattr(sys, "path", [each for each in sys.path if each])
    for folder in ("", "firms/files/"):  # the file itself, and then its copy
        # a reader who has never run this code must name it
        monkeypatch.setenv("XDG_CONFIG_HOME", str(Path("reader", folder).resolve()))
        capsys.readouterr()
        assert called("replay", "firms", "0") == 2
        option, named = capsys.readouterr().err.split()[-2:]
        assert option == "--code"
        assert named.startswith(folder)
        assert named.endswith("firms_of_a_script.py")
        for naming in (("--code", named), ("--model", f"{named}:Firms")):
            assert called("replay", "firms", "0", *naming) == 0
            assert re.search(r"honest_gain +1.5\n", capsys.readouterr().out)

        sys.modules.pop("firms_of_a_script", None)
        monkeypatch.setattr("accord.experiments.stored_code.class_loading._named_files", {})
        Path("firms_of_a_script.py").unlink(missing_ok=True)
        monkeypatch.setattr("accord.experiments.user_code.loading._named_models", {})
