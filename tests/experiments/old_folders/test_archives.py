"""The folders of all releases open whole, whatever today's version would compute for their settings."""

from pathlib import Path

import pandas as pd
import pyarrow.parquet as pq
import pytest
from accord import Result, verify
from accord.core.former_defaults import REVISION

from .archives import unpack_archive

ARCHIVES = sorted(Path(__file__).parents[2].rglob("*.tar.xz"))
FRAMES = ("runs", "steps", "parties", "deals", "offers", "operations", "leaders")
DERIVED = {("played-rivals", "runs"): ["rivals"]}  # the frame names the rival that played
# The migration names the columns that these runs have read, because today's version reads the files differently.
FORMER_READINGS = {
    "file(path=water.csv, source=seller, target=[acre_feet])": "file(path=water.csv)",
    "file(path=na.csv, source=V1, target=[V2])": "file(path=na.csv)",
}


def read_shards(folder, frame):
    tables = [pq.read_table(file).to_pandas() for file in sorted(folder.glob(f"{frame}-*.parquet"))]
    return pd.concat(tables).sort_values("run", kind="stable") if tables else None


def list_values(column):
    """Return the cells in a form that does not depend on the dtype."""
    cells = (cell.tolist() if hasattr(cell, "tolist") else cell for cell in column)
    return [None if not isinstance(cell, list) and pd.isna(cell) else cell for cell in cells]


def drop_former_defaults(cell):
    """Return a label without the former defaults that the migration has written into it."""
    if not isinstance(cell, str):
        return cell
    if cell in FORMER_READINGS:
        return FORMER_READINGS[cell]
    if cell.startswith("raft("):
        return cell.replace("(initial_election=True)", "").replace(", initial_election=True", "")
    if "highest-degree" in cell:
        return cell.replace("(ties=first)", "")
    if cell.startswith(("file(", "frame(")):
        return cell.replace(", low=0.0)", ")")
    return cell.replace("trade(low=0.0, high=100.0, ", "trade(").replace("samuelson(k=0.5)", "samuelson")


def list_changed_columns(shown, stored):
    """Return the columns in which a stored value is not shown. A frame can fill gaps, and omits hidden columns."""
    changed = []
    for name in stored.filter(regex="^[^_]"):
        pairs = zip(
            map(drop_former_defaults, list_values(shown[name])), list_values(stored[name]), strict=True
        )
        if any(before is not None and now != before for now, before in pairs):
            changed.append(name)
    return changed


@pytest.mark.filterwarnings("ignore:.*no value in 1 runs without deals")
@pytest.mark.heavy_except(
    "released_commits",
    "released_own_code",
    "released_090_classes",
    "released_0130_runs",
    "released_0150_python311",
)
@pytest.mark.parametrize("archive", ARCHIVES, ids=lambda path: path.name.removesuffix(".tar.xz"))
def test_all_folders_open_with_their_stored_values_and_one_caution_if_older(archive):
    unpack_archive(archive)
    folders = sorted(file.parent for file in Path().rglob("manifest.json"))
    assert folders

    for folder in folders:
        result = Result.open(folder)
        unanswered = result.runs["run"][result.runs["status"] == "invalid"]  # such runs show no results
        for frame in FRAMES:
            stored = read_shards(folder, frame)
            if stored is None:
                continue
            shown = getattr(result, frame)
            if frame == "runs":
                assert shown["run"].tolist() == stored["run"].tolist()
            shown, stored = (rows[~rows["run"].isin(unanswered)] for rows in (shown, stored))
            assert list_changed_columns(shown, stored) == DERIVED.get((folder.name, frame), []), (
                folder,
                frame,
            )
        caution_count = 0 if result.manifest["identity"].get("revision") == REVISION else 1
        assert repr(result.summary()).count("CHANGELOG.md") == caution_count, folder
        assert verify(folder) == []


def test_a_folder_without_checksums_opens_although_its_labels_gain_former_defaults():
    unpack_archive("050_mechanisms")
    Path("small/checksums.txt").unlink(missing_ok=True)
    assert any("ties=first" in level for level in Result.open("small").runs["placement"])
