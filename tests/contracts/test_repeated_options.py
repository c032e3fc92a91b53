"""Each option of each command has one value, or combines its repetitions. A new option must be listed here."""

from importlib import import_module
from pathlib import Path
from typing import Any

import pytest
from accord.__main__ import _commands, main

COMBINED = {
    "attack": "set",
    "explore": "inputs property",
    "fit": "set against columns ignore where data keep accepted",
    "incentives": "set",
    "odd": "set",
    "play": "set",
    "plot": "measure figure set against",
    "replay": "set code",
    "resume": "retry budget code",
    "run": "set where control until budget",
    "sensitivity": "set",
    "shrink": "code",
    "sweep": "set where control until record budget",
    "threshold": "set where response",
    "watch": "set name budget code",
}
SINGLE = {
    "attack": "response budget replicates checks seed workers out time-limit",
    "bundle": "out",
    "check": "initial budget",
    "compare": "out interval",
    "explore": "n crashes traitors conduct placement f max-states time-limit out graph",
    "fit": "sheet runs error seed workers out time-limit",
    "incentives": "budget replicates checks seed workers out time-limit",
    "odd": "out model",
    "play": "seed out",
    "plot": "out workers model interval robustness",
    "replay": "seed from to out model",
    "resume": "workers cluster time-limit model",
    "run": "design points replicates most seed workers cluster out time-limit part",
    "sensitivity": "response method samples replicates seed workers out time-limit",
    "shrink": "violated out time-limit model",
    "sweep": "design points replicates most seed workers cluster out time-limit part",
    "threshold": "factor target by replicates runs confidence seed workers out time-limit",
    "watch": "seed results host port",
}
COMMANDS: dict[str, Any] = vars(_commands)["commands"]


@pytest.mark.parametrize("command", COMMANDS)
def test_each_option_is_listed(command: str) -> None:
    options = [option for option in COMMANDS[command].params if option.param_type_name == "option"]
    found = {option.opts[0].lstrip("-"): option.multiple for option in options if not option.is_flag}
    single, combined = SINGLE.get(command, "").split(), COMBINED.get(command, "").split()
    assert found == dict.fromkeys(single, False) | dict.fromkeys(combined, True)


SWEEP, RESUME = "commands.sweeps:build_plan", "commands.sweeps:resume_"
THRESHOLD = "commands.threshold:threshold_"


def arguments_of(function: str, line: str, monkeypatch: pytest.MonkeyPatch) -> dict[Any, Any]:
    """Return the arguments with which a command calls a function, by place or by name."""
    found: dict[Any, Any] = {}

    def keep(*values: Any, **named: Any) -> None:
        found.update({**dict(enumerate(values)), **named})
        raise SystemExit

    module, _, name = function.partition(":")
    owner: Any = import_module(f"accord.{module}")
    if name == "Study":
        owner, name = owner.Study, "run"
    monkeypatch.setattr(owner, name, keep)
    with pytest.raises(SystemExit):
        main(line.split())
    return found


@pytest.mark.parametrize(
    ("function", "line", "expected"),
    [
        (SWEEP, "sweep market", {"record": ["steps"], "where": None}),
        (SWEEP, "sweep market --record none --where a<1", {"record": [], "where": "a<1"}),
        (
            SWEEP,
            "sweep market --record deals,steps --record parties",
            {"record": ["deals", "steps", "parties"]},
        ),
        (SWEEP, "sweep market --where a<1|b<2 --where c<3", {"where": "(a<1|b<2) and (c<3)"}),
        (SWEEP, "sweep market --seed 1 --seed 2", {"seed": 2}),
        (
            RESUME,
            "resume r --retry failed --retry crashed,timeout",
            {"retry": ["failed", "crashed", "timeout"]},
        ),
        (
            THRESHOLD,
            "threshold m --where a<1 --where b<2",
            {"where": "(a<1) and (b<2)", "response": "agreement"},
        ),
        (THRESHOLD, "threshold m --response a<1 --response b<2", {"response": "(a<1) and (b<2)"}),
        (THRESHOLD, "threshold m --response validity --response solved", {"response": "solved"}),
        ("commands.exploring:explore_", "explore minimum --inputs 0,1 --inputs 2", {2: [0, 1, 2]}),
        (
            "commands.fit:calibrate",
            "fit m --data d.csv --where a<1 --where b<2",
            {"where": "(a<1) and (b<2)"},
        ),
        ("commands.exploring:explore_", "explore minimum --inputs all", {2: "all"}),
    ],
)
def test_repetitions_reach_the_function(
    function: str, line: str, expected: dict[Any, Any], monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.chdir(tmp_path)
    found = arguments_of(function, line, monkeypatch)
    assert {name: found[name] for name in expected} == expected


def test_a_study_gets_all_conditions(monkeypatch: pytest.MonkeyPatch) -> None:
    found = arguments_of("experiments:Study", "run traitors --where a<1 --where b<2", monkeypatch)
    assert found[0].where == "(a<1) and (b<2)"


@pytest.mark.filterwarnings("default::accord.agents.NoEffectWarning")
def test_a_dropped_condition_is_named(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    found = arguments_of(THRESHOLD, "threshold m --response a<1 --response solved", monkeypatch)
    assert found["response"] == "solved"
    assert "only the last --response counts" in capsys.readouterr().err
