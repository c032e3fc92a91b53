"""A manifest stores the sizes of network files as numbers, and a replay compares them with today's reading."""

from pathlib import Path

import pytest
from accord import InputError, Result, sweep
from accord.experiments.migration.network_summaries import read_network_sizes
from accord.experiments.storage.manifest import write_manifest


@pytest.fixture
def result(tmp_path: Path) -> Result:
    file = tmp_path / "trade.csv"
    file.write_text("source,target\na,b\nb,c\nc,d\nd,a\na,c\n")
    return sweep("averaging", {"network": str(file)}, replicates=1, workers=1, out=tmp_path / "out")


def test_the_stored_size_equals_that_in_the_summary_of_an_older_folder(result: Result) -> None:
    plan = result.manifest["plan"]
    (size,) = plan["network_sizes"]
    assert (size["file"], size["nodes"], size["links"], size["directed"]) == ("trade.csv", 4, 5, False)
    assert read_network_sizes({"networks": plan["networks"]}) == [size]


@pytest.mark.filterwarnings("ignore::accord.experiments.replays.replaying.VersionWarning")
def test_a_replay_reads_the_stored_size_and_not_the_summary(result: Result) -> None:
    manifest = result.manifest
    manifest["revision"] -= 1  # only the folders of other revisions are checked
    manifest["plan"]["networks"] = ["trade.csv: 9 nodes, 9 edges"]
    write_manifest(result.folder, manifest)
    assert Result.open(result.folder).replay(0).network.n == 4

    manifest["plan"]["network_sizes"][0]["links"] = 6
    write_manifest(result.folder, manifest)
    with pytest.raises(InputError, match="run 0 cannot be repeated: it had the network"):
        Result.open(result.folder).replay(0)
