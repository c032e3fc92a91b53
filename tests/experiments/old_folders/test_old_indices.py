"""A folder of version 0.8.0, in which agents gain 1 if a random entry of a ledger passes its check."""

import tarfile
from pathlib import Path

import pytest
from accord import sweep
from accord.core.errors import SettingWarning


@pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")
def test_a_folder_with_rejected_true_claims_grows_with_a_warning(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_080_indices.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())

    with pytest.warns(SettingWarning, match="upgrading"):
        result = sweep(
            "sample.py:Sample", max_steps=1, replicates=3, seed=1, workers=1, record=[], out="audits"
        )
    assert result.runs["honest_gain"].tolist() == [0, 0, 1]
