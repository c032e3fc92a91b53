"""Control runs for conducts by role. The commit 49274ff7 wrote a folder with one replicate for each of `SWEEPS`."""

import tarfile
from pathlib import Path

import pytest
from accord.core.errors import InputError
from accord.experiments import Result, resume, sweep
from accord.experiments.past_faults.corrections import CORRECTIONS

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

TRADE = {"domain": "trade(value=90, cost=45)", "roles": {0: "buyer", 1: "seller"}}
SWEEPS = {
    "control-seats": {**TRADE, "conduct": "{seller: bluff}"},
    "placed": {**TRADE, "conduct": "bluff", "traitors": 1, "placement": "last"},
}


@pytest.mark.parametrize("name", SWEEPS)
def test_a_released_folder_grows_unless_its_control_has_other_traitors(
    tmp_path: Path, caplog: pytest.LogCaptureFixture, name: str
) -> None:
    with tarfile.open(Path(__file__).with_name("released_49274ff7_controls.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            (tmp_path / member.name).parent.mkdir(exist_ok=True)
            (tmp_path / member.name).write_bytes(archive.extractfile(member).read())
    call = {"model": "negotiation", "factors": SWEEPS[name], "control": {"conduct": "honest"}, "record": ()}
    old, new = Result.open(tmp_path / name), sweep(**call)
    assert ("control-seats:" in caplog.text) == (name in CORRECTIONS)
    assert old.changes()["honest_gain"].equals(new.changes()["honest_gain"]) == (name not in CORRECTIONS)
    if name in CORRECTIONS:
        assert sweep(**call, out=tmp_path / name).runs.equals(old.runs)  # a complete folder needs no new runs
        assert resume(tmp_path / name).runs.equals(old.runs)
        with pytest.raises(InputError, match=CORRECTIONS[name].meaning):
            sweep(**call, replicates=2, out=tmp_path / name)
        assert sweep(**call, out=tmp_path / name, overwrite=True).runs["traitors"].tolist() == [1, 1]
    else:
        assert len(sweep(**call, replicates=2, out=tmp_path / name).runs) == 4
