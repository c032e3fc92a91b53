"""Folders of version 0.9.0 with `Rising`, a subclass of `stubborn` that quotes like ``drift(rate=2)``."""

import tarfile
from pathlib import Path

import pytest
from accord import sweep
from accord.core.errors import SettingWarning

SETTINGS = {"network": "ring(n=7)", "traitors": 1, "max_steps": 40, "seed": 1, "workers": 1, "replicates": 3}
CASES = [("averaging", {}, "final_mean"), ("price-ledger", {"mechanism": "averaging"}, "price_error")]


@pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")
def test_a_folder_with_frozen_quotes_grows_with_a_warning(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_090_quotes.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())

    for model, factors, column in CASES:
        with pytest.warns(SettingWarning, match="upgrading"):
            grown = sweep(model, factors, **SETTINGS, conduct="rising.py:Rising", out=model).runs
        expected = sweep(model, factors, **SETTINGS, conduct="drift(rate=2)").runs
        assert grown[column].eq(expected[column]).tolist() == [False, False, True]
