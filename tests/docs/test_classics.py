"""Each command on the page of classic results shows what its sentence says."""

import re
import shlex

import accord
import pytest
from accord.__main__ import main
from accord.analysis.reports.explaining import show
from accord.experiments.studies import studies

from .copies import ROOT

PAGE = (ROOT / "docs" / "classics.md").read_text(encoding="utf-8")
COMMANDS = [shlex.split(command) for command in re.findall(r"`accord (.*?)`", PAGE)]
SWEEPS = {command[-1].removeprefix("results/"): command for command in COMMANDS if command[0] == "sweep"}
OTHERS = {command[1]: command for command in COMMANDS if command[0] != "sweep"}

# for each folder, the means of some results in the order of the settings
MEANS = {
    "spinlocks": {"exclusive": [1, 1], "longest_wait": [pytest.approx(70, abs=30), 8]},
    "handshake": {"attacks_alone": [1, 1, 1]},
    "recovery": {"termination": [pytest.approx(0.9, abs=0.06), 1]},
    "replicas": {"served_share": [1, 1, 1]},
    "majority": {"served_share": [0, 1]},
    "byzantine": {"succeeded": [0, 1]},
    "speed": {"steps": [27, 109, 174]},
    "weights": {"steps": pytest.approx([260, 170], rel=0.1)},
    "optimum": {"distance": [pytest.approx(0.5, abs=0.3), pytest.approx(0, abs=1e-4)]},
    "integrator": {"agreement": [0, 1], "drift": pytest.approx([0.01, 0.01])},
    "database": {"consistent": [pytest.approx(0.8, abs=0.15), 1]},
    "flock": {"order": pytest.approx([1, 0.6, 0.1], abs=0.1)},
}
PHRASES = {
    "flp": "block or disagree",
    "merkle": "21 for 1,000,000 blocks",
    "truncation": "about 2^-k",
    "averaging": "held at step 128 validity held average held",
    "double-spending": "six confirmations are almost always enough",
    "rubinstein": "rises with its own patience",
}


@pytest.fixture
def run_command(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)

    def run(command):
        with pytest.raises(SystemExit) as end:
            main(command)
        assert not end.value.code
        return " ".join(capsys.readouterr().out.split())

    return run


def test_each_result_has_a_command_whose_folder_no_other_command_or_study_uses():
    assert len(SWEEPS) + len(OTHERS) == PAGE.count("\n- [")
    assert not SWEEPS.keys() & set(studies)


@pytest.mark.heavy_except("speed")
@pytest.mark.parametrize("folder", SWEEPS)
def test_a_sweep_shows_its_result(folder, run_command):
    run_command(SWEEPS[folder])
    result = accord.Result.open(f"results/{folder}")
    for name, expected in MEANS[folder].items():
        assert result.summary(name)[name].tolist() == expected


@pytest.mark.heavy_except("rubinstein")
@pytest.mark.usefixtures("blank_figures")
@pytest.mark.parametrize("name", OTHERS)
def test_a_study_or_a_run_prints_its_result(name, run_command):
    assert PHRASES[name] in run_command(OTHERS[name])


@pytest.mark.parametrize(
    ("word", "model"),
    [("spinlock", "locks (model)"), ("database", "model:servers"), ("blockchain", "model:chain")],
)
def test_a_common_word_leads_to_its_model(word, model):
    assert model in show(word)
