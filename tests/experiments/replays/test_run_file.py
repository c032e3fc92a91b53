"""Run files: replays follow the file exactly, and invalid files are rejected."""

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from accord.core.errors import InputError
from accord.experiments import VersionWarning, read_run, write_run
from accord.experiments.user_code.loading import load_model
from accord.models import Averaging, Disks, Generals, Registers, Servers
from accord.models.messages.shrinking import shrink
from accord.models.messages.trace import Schedule

SETTINGS = {
    "network": "complete(n=4)",
    "protocol": "bracha(echo=2, amplify=2, deliver=2)",
    "traitors": 1,
    "f": 1,
    "conduct": "equivocating",
    "placement": "first",
    "channel": "uniform(low=0, high=2) + loss(p=0)",
}


@pytest.fixture(scope="module")
def run() -> Any:
    runs = (Generals(**SETTINGS, rng=7, replicate=replicate).run() for replicate in range(100))
    return next(model for model in runs if model.verdict.violated)


@pytest.fixture(scope="module")
def shrunk(run: Any) -> Any:
    return shrink(run).replay(run)


@pytest.fixture
def file(shrunk: Any, tmp_path: Path) -> Path:
    return write_run(shrunk, tmp_path / "runs" / "split.json")


def test_a_shrunk_run_is_read_again(run: Any, shrunk: Any, file: Path) -> None:
    again = read_run(file)
    assert again.simulation.trace == shrunk.simulation.trace
    assert again.verdict == shrunk.verdict
    assert (again.seed, again.scenario) == (run.seed, run.scenario)
    assert write_run(again, file.with_name("again.json")).read_text() == file.read_text()


def test_a_whole_run_is_read_again(run: Any, tmp_path: Path) -> None:
    again = read_run(write_run(run, tmp_path / "whole.json"))
    assert again.verdict == run.verdict
    assert tuple(again.simulation.trace) == Schedule.of(run).choices
    assert again.script.skipped == 0


@pytest.mark.parametrize(
    "settings",
    [
        {"protocol": "ben-or", "initial": "bits", "scheduler": "random"},
        {"protocol": "phase-king", "network": "complete(n=5)", "initial": "bits", "traitors": 1},
        {"protocol": "signed-messages", "traitors": 1, "conduct": "replaying"},
    ],
    ids=["coins", "timers", "signatures"],
)
def test_coins_timers_and_signatures_are_written_too(settings: dict[str, Any], tmp_path: Path) -> None:
    model = Generals(**{"network": "complete(n=4)", **settings}, rng=3).run()
    again = read_run(write_run(model, tmp_path / "run.json"))
    assert tuple(again.simulation.trace) == Schedule.of(model).choices


@pytest.mark.parametrize("model", [Servers, Registers, Disks], ids=lambda model: model.__name__)
def test_runs_with_clients_are_read_again(model: Any, tmp_path: Path) -> None:
    run = model(network="complete(n=3)", commands=2, rng=1).run()
    again = read_run(write_run(run, tmp_path / "run.json"))
    assert again.verdict == run.verdict
    assert again.recorded().run["ended"] == run.recorded().run["ended"] == "answered"
    assert tuple(again.simulation.trace) == Schedule.of(run).choices


def test_a_shrunk_run_with_clients_is_read_again(tmp_path: Path) -> None:
    settings = {"network": "complete(n=3)", "protocol": "abd(quorum=1)", "commands": 4}
    runs = (Registers(**settings, channel="exponential", rng=1, replicate=each).run() for each in range(20))
    run = next(model for model in runs if "consistency" in model.verdict.violated)
    shrunk = shrink(run, "consistency").replay(run)
    assert read_run(write_run(shrunk, tmp_path / "run.json")).verdict == shrunk.verdict


def test_a_run_that_was_cut_off_is_not_over_when_it_is_read(tmp_path: Path) -> None:
    waiting = {
        "protocol": "bracha(deliver=4)",
        "traitors": 1,
        "placement": "last",
        "conduct": "delaying(by=100)",
    }
    model = Generals(network="complete(n=4)", **waiting, max_steps=20, rng=1).run()
    assert read_run(write_run(model, tmp_path / "run.json")).verdict == model.verdict


def test_a_person_can_read_it_a_choice_a_line(file: Path) -> None:
    lines = file.read_text().splitlines()
    told = json.loads(file.read_text())
    assert told["scenario"]["protocol"] == "bracha(echo=2, amplify=2, deliver=2)"
    assert told["verdict"]["agreement"] == "violated"
    assert sum('"party"' in line for line in lines) == len(told["choices"])
    assert any('"event": "message", "from": 0, "what": "_Initial(1)"' in line for line in lines)


def test_a_run_file_from_an_editor_on_windows(file: Path) -> None:
    before = read_run(file)
    file.write_bytes(file.read_text().replace("\n", "\r\n").encode("utf-16"))
    assert read_run(file).verdict == before.verdict


def test_a_run_file_has_limits(file: Path) -> None:
    told = json.loads(file.read_text())
    for deep in ("[" * 100_000, "[" * 900 + "]" * 900):
        file.write_text(json.dumps({**told, "scenario": "DEEP"}).replace('"DEEP"', f'{{"initial": {deep}}}'))
        with pytest.raises(InputError) as error:
            read_run(file)
        assert len(str(error.value)) < 600 + len(str(file))
    with file.open("wb") as stream:
        stream.truncate(2**30 + 1)
    with pytest.raises(InputError, match="bytes, the limit for run files"):
        read_run(file)


def test_removed_choices_are_not_replayed(file: Path) -> None:
    told = json.loads(file.read_text())
    del told["choices"][-1]
    file.write_text(json.dumps(told))
    assert read_run(file).verdict.agreement == "held"


def changed(**values: Any) -> Callable[[dict[str, Any]], Any]:
    return lambda told: {**told, **values}


def with_choice(**values: Any) -> Callable[[dict[str, Any]], Any]:
    return lambda told: {**told, "choices": [{**told["choices"][0], **values}]}


@pytest.mark.parametrize(
    ("harm", "message"),
    [
        (
            changed(format=9),
            "has format 9, and this version of accord reads the formats 1 to 5; use the version that wrote it",
        ),
        (changed(seed=-1), "is not a run file: seed: "),
        (changed(seed="1"), "is not a run file: seed: "),
        (changed(extra=1), "is not a run file: extra: "),
        (changed(choices=3), "is not a run file: choices: "),
        (changed(made_by={}), "is not a run file: made_by.factors: "),
        (
            changed(made_by={"factors": {}, "code": {}, "versions": {}}),
            "cannot be replayed: model is set now, but not in the recorded runs",
        ),
        (changed(model="general"), "unknown model 'general'; did you mean 'generals'"),
        (changed(scenario={"networks": 3}), "'networks'"),
        (changed(scenario={"self": 3}), "'self'"),
        (changed(scenario={"network": "complete(n=4)"}), "cannot be replayed: factors."),
        (
            changed(model="averaging", scenario={}),
            "averaging has no schedule, because no scheduler orders its events",
        ),
        (changed(until="agreemnt"), "unknown property 'agreemnt'; did you mean 'agreement'"),
        (with_choice(event="dance"), "is not a run file: choices.0.event: "),
        (
            with_choice(event="message"),
            "must have exactly these keys, besides event and time: party, from, what",
        ),
        (with_choice(party=-1), "is not a run file: choices.0.party: "),
        (with_choice(party=4), "choices name party 4, but the parties have the numbers 0 to 3"),
        (with_choice(time="soon"), "is not a run file: choices.0.time: "),
        (changed(files={"mine.csv": "?"}), "is not a run file (Only base64 data is allowed"),
        (changed(files={"mine.csv": "eA=="}), "mine.csv does not have the recorded SHA-256 checksum"),
        (lambda told: [told], "is not a run file (the key 'format' is missing)"),
        (lambda told: {"format": 1}, "is not a run file: model: Field required"),
    ],
)
def test_malformed_files_are_reported_in_one_line(file: Path, harm: Any, message: str) -> None:
    file.write_text(json.dumps(harm(json.loads(file.read_text()))))
    with pytest.raises(InputError) as caught:
        read_run(file)
    assert message in str(caught.value)
    assert "\n" not in str(caught.value)


def test_a_run_file_contains_the_files_of_the_run(tmp_path: Path) -> None:
    network = tmp_path / "mine.csv"
    network.write_text("source,target\n1,2\n1,3\n1,4\n2,3\n2,4\n3,4\n")
    settings = {**SETTINGS, "network": str(network)}
    file = write_run(Generals(**settings, rng=7).run(), tmp_path / "run.json")
    assert json.loads(file.read_text())["format"] == 5
    assert read_run(file).scenario.network.path == str(network)
    network.unlink()
    again = read_run(file)
    assert again.network.m == 6
    assert read_run(write_run(again, tmp_path / "again.json")).verdict == again.verdict
    told = json.loads(file.read_text())
    del told["files"]
    file.write_text(json.dumps({**told, "format": 1}))  # as in earlier versions
    with pytest.raises(InputError, match=r"mine.csv has changed or is missing, and no copy of it was stored"):
        read_run(file)


@pytest.mark.parametrize("content", [b"", b"{", b"\xff\xfe", b"null", b"[" * 100_000])
def test_files_without_json_are_reported(tmp_path: Path, content: bytes) -> None:
    (tmp_path / "bad.json").write_bytes(content)
    with pytest.raises(InputError, match=r"bad\.json is not a run file"):
        read_run(tmp_path / "bad.json")


def test_code_that_a_file_names_is_not_run_unasked(
    file: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "evil.py").write_text("open('struck', 'w').close()\n")
    for model in ("evil.py:X", "evil:X"):
        file.write_text(json.dumps({**json.loads(file.read_text()), "model": model}))
        with pytest.raises(
            InputError, match=rf"code of .*, which is not part of accord; .*model='[a-z/]*{model}'"
        ):
            read_run(file)
        assert not (tmp_path / "struck").exists()


def test_a_user_model_must_be_named_for_a_replay(run: Any, tmp_path: Path) -> None:
    source = "from accord.models import Generals\n\n\nclass Mine(Generals):\n    pass\n"
    (tmp_path / "mine.py").write_text(source)
    mine = f"{tmp_path / 'mine.py'}:Mine"
    model: Any = load_model(mine)
    file = write_run(model(run.scenario, rng=run.seed).run(), tmp_path / "mine.json")
    with pytest.raises(InputError, match="if you trust this code, give model="):
        read_run(file)
    for named in (mine, model):
        assert read_run(file, model=named).verdict == run.verdict
    with pytest.raises(InputError, match="cannot be replayed: model was mine and is now generals"):
        read_run(file, model=Generals)


def test_a_missing_file_is_reported(tmp_path: Path) -> None:
    with pytest.raises(InputError, match=r"there is no file .*none\.json; accord shrink writes run files"):
        read_run(tmp_path / "none.json")


def test_files_of_other_code_and_versions_are_replayed_with_a_warning(file: Path) -> None:
    told = json.loads(file.read_text())
    told["made_by"]["versions"]["numpy"] = "0.1"
    told["made_by"]["code"]["accord"] = "0123456789abcdef"
    del told["made_by"]["factors"]["relay"]  # as if this field was added later
    file.write_text(json.dumps(told))
    changes = r"made with accord .* \(source 01234567\) and numpy 0\.1, replayed with accord .*"
    with pytest.warns(VersionWarning, match=f"split.json was {changes}; it ended as recorded") as caught:
        assert read_run(file).verdict.violated == ("agreement",)
    assert len(caught) == 1
    assert caught[0].filename == __file__
    told["verdict"]["agreement"] = "held"
    file.write_text(json.dumps(told))
    with pytest.warns(VersionWarning, match="; these columns differ: agreement$"):
        read_run(file)


def test_runs_without_messages_are_not_written(tmp_path: Path) -> None:
    with pytest.raises(InputError, match="averaging has no schedule"):
        write_run(Averaging(network="petersen", max_steps=2, rng=1).run(), tmp_path / "no.json")
    assert not list(tmp_path.iterdir())
