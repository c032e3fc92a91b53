"""Old and new folders keep their description and their runs if a default of a model and of a part changes."""

import json
import subprocess
import sys
from pathlib import Path

import pytest

from ..old_folders.archives import unpack_archive

HERE = Path(__file__).parent
FOLDERS = ("ledger", "market", "typed")
DEFAULT_CONDUCTS = {"old": "misreport(factor=1.1)", "new": "bluff(share=0.2)"}
DEFAULT_PAIRS = {"old": 3, "new": 1}


def run_program(folder, *arguments):
    return subprocess.run(
        [sys.executable, *arguments], cwd=folder, capture_output=True, text=True, check=True
    ).stdout


@pytest.fixture(scope="module", params=["old", "new"])
def age(request):
    return request.param


@pytest.fixture(scope="module")
def findings(age, tmp_path_factory):
    """Return what accord finds in the folders before the defaults change, and after."""
    folder = tmp_path_factory.mktemp(age)
    if age == "old":
        unpack_archive("0140_defaults", folder)
    else:
        run_program(folder, HERE / "sweeps.py")
    return [
        json.loads(run_program(folder, HERE / "changed_defaults.py", when)) for when in ("same", "changed")
    ]


def test_the_changes_alter_new_runs(findings):
    before, after = findings
    assert all(old != new for old, new in zip(before["today"], after["today"], strict=True))


@pytest.mark.parametrize("way", ["stored", "replayed", "rebuilt", "in_browser"])
@pytest.mark.parametrize("name", FOLDERS)
def test_each_run_is_repeated_as_stored(findings, name, way):
    before, after = findings
    assert after[name][way] == before[name]["stored"]


def test_the_former_defaults_count_as_typed(findings, age):
    before, after = findings
    assert after["ledger"]["factors"] == {**before["ledger"]["factors"], "pairs": [DEFAULT_PAIRS[age]]}
    assert after["market"]["factors"] == {**before["market"]["factors"], "conduct": [DEFAULT_CONDUCTS[age]]}
    conducts = ["misreport(factor=1.1)", "misreport(factor=1.1) + breach", "misreport(factor=1.4)"]
    assert after["typed"]["factors"] == {**before["typed"]["factors"], "conduct": conducts}


def test_summaries_and_captions_state_the_former_values(findings, age):
    before, after = findings
    assert after["ledger"]["summary"] == before["ledger"]["summary"]
    deals = {"old": "3 negotiations", "new": "one negotiation"}[age]
    assert f"The ledger records {deals}" in after["ledger"]["latex"]
    assert "pairs=5" not in after["ledger"]["latex"]
    for text in (after["market"]["summary"], after["market"]["latex"], after["pickle"]["summary"]):
        assert f"Traitors: {DEFAULT_CONDUCTS[age]}." in text
    for name in ("market", "typed"):  # the table has the same numbers, and the user's names
        assert (
            after[name]["summary"].partition("Traitors: ")[0]
            == before[name]["summary"].partition("Traitors: ")[0]
        )


@pytest.mark.parametrize("name", FOLDERS)
def test_robustness_varies_the_stored_settings(findings, name):
    before, after = (
        {line.partition(",")[2] for line in found[name]["robustness"].splitlines()} for found in findings
    )
    assert len(after) > 2
    # the conduct now counts as typed, so it is no longer an assumption to test
    assert after == {line for line in before if name != "market" or "conduct=" not in line}


def test_a_pickled_result_and_a_run_file_keep_their_settings(findings):
    before, after = findings
    assert after["pickle"]["replayed"] == before["market"]["stored"][3]
    assert after["run file"] == 0.5


def test_a_sweep_does_not_add_runs_with_the_new_defaults(findings):
    assert "overwrite=True" in findings[1]["sweep"]
