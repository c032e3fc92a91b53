"""Folders of 0.3.0 in which some runs, or all, lack the means of the agents' reporters."""

import tarfile
from contextlib import nullcontext
from pathlib import Path

import pytest
from accord import sweep
from accord.agents import SettingWarning
from accord.experiments import Result

MEETINGS = {
    "quiet": [0],
    "mixed": [1, 0],
}  # of the model in villages.py; its two agents own 1 and 4 + meetings


@pytest.mark.filterwarnings("ignore:.*another version of accord or Python wrote it")
@pytest.mark.parametrize("name", MEETINGS)
def test_summaries_count_all_runs_of_a_released_folder_and_it_grows(tmp_path: Path, name: str) -> None:
    with tarfile.open(Path(__file__).with_name("released_49274ff7_means.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            (tmp_path / member.name).parent.mkdir(exist_ok=True, parents=True)
            (tmp_path / member.name).write_bytes(archive.extractfile(member).read())
    factors, folder = {"meetings": MEETINGS[name], "max_steps": 1}, tmp_path / name
    model = f"{tmp_path / 'villages.py'}:Village"
    for read in (
        lambda: Result.open(folder),
        lambda: sweep(model, factors, replicates=2, seed=1, record=["parties"], out=folder),
    ):
        with (
            pytest.warns(SettingWarning, match="wealth.*: no value in 1 runs")
            if name == "mixed"
            else nullcontext()
        ):
            table = (result := read()).summary("wealth", "size", "size_reported")
        assert sorted(table["wealth"]) == sorted(2.5 + meetings / 2 for meetings in MEETINGS[name])
        assert ({*table["size"]}, {*table["size_reported"]}, {*table["runs"]}) == (
            {2},
            {1.5},
            {result.replicates},
        )
