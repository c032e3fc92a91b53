"""Folders of version 0.10.0 whose labels omit a typed default. Each has half of its runs, unless its name says more."""

import re
import tarfile
from pathlib import Path

import pytest
from accord import InputError, Result, resume, sweep
from accord.analysis.runs.rebuilding import rebuild_model
from accord.core.errors import SettingWarning
from accord.experiments.folders.manifest import read_manifest_and_layout, write_manifest
from accord.experiments.past_faults.corrections import CORRECTIONS
from accord.experiments.user_code.provenance import read_package_versions
from accord.models.networks.topologies.ring import Ring

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

MARKET = {"network": Ring(n=20), "traitors": [0, 4], "conduct": "breach", "periods": 1}
MEANING = CORRECTIONS["typed-networks"].meaning


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_0100_typed.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


def sweep_market(out, **options):
    return sweep("market", MARKET, replicates=2, seed=1, record=[], out=out, **options)


def set_versions(folder, **versions):
    """Let all runs of a folder come from the present packages, except for the named ones."""
    manifest, _ = read_manifest_and_layout(Path(folder))
    for session in manifest["sessions"]:
        session["versions"] = {**read_package_versions(), **versions}
    write_manifest(Path(folder), manifest)


@pytest.mark.parametrize(
    ("folder", "network"),
    [
        ("ring", "ring"),
        ("hubs", "complete-bipartite(b=35)"),
        ("torus", "torus(columns=4)"),
        ("failing", "failing(of=grid(rows=3, columns=4))"),
    ],
)
def test_the_typed_words_restore_the_network(folder, network, caplog):
    resume(folder)
    result = Result.open(folder)
    assert len(result.runs) == 4
    assert len(result.runs.drop_duplicates(["nodes", "edges"])) == 1
    assert str(result.replay(3).scenario.network) == network
    assert str(rebuild_model(result.runs.iloc[3].to_dict()).scenario.network) == network
    assert "corrected" not in caplog.text


@pytest.mark.parametrize("folder", ["mixed-ring", "mixed-hubs", "mixed-object", "mixed-sparse"])
def test_a_mixed_folder_opens_but_gets_no_runs(folder, caplog):
    set_versions(folder)
    assert len(Result.open(folder).runs) == 4
    assert f"has results that accord has corrected since (typed-networks: {MEANING})" in caplog.text
    with pytest.raises(InputError, match=r"its settings now give.*repeat the sweep with another folder"):
        resume(folder)


def test_a_mixed_folder_is_replaced_on_request():
    with pytest.raises(InputError, match="had 22 nodes"):
        sweep_market("mixed-object")
    assert sweep_market("mixed-object", overwrite=True).runs["nodes"].tolist() == [20] * 4


def test_a_replay_checks_only_its_own_run():
    result = Result.open("mixed-ring")
    assert result.runs["nodes"].tolist() == [20, 22, 20, 22]
    assert result.replay(2).network.n == 20
    with pytest.raises(InputError, match="run 3 in mixed-ring had 22 nodes and 22 links"):
        result.replay(3)
    with pytest.raises(InputError, match="had 22 nodes"):
        result.robustness("efficiency")


def test_tori_of_one_size_may_be_mixed(caplog):
    Result.open("mixed-torus")
    assert "may have results that accord has corrected since (typed-networks, if" in caplog.text


def test_other_links_only_warn_after_an_update_of_networkx():
    set_versions("mixed-sparse", networkx="2.8")
    with pytest.warns(SettingWarning, match="a new version of a package"):
        assert len(resume("mixed-sparse").runs) == 4


def test_a_network_from_an_object_needs_the_first_call_again(caplog):
    advice = "repeat your call of sweep with this folder"
    result = Result.open("object")
    assert "cannot rebuild its runs" in caplog.text
    for rebuild in (lambda: resume("object"), lambda: result.replay(0)):
        with pytest.raises(InputError, match=f"had 20 nodes.*{advice}"):
            rebuild()

    caplog.clear()
    assert sweep_market("object").runs["nodes"].tolist() == [20] * 4
    assert resume("object").replay(0).network.n == 20
    assert "cannot rebuild" not in caplog.text


@pytest.mark.parametrize(
    ("folder", "form"), [("named-torus", "torus(rows=10)"), ("later-ring", "ring(n=20)")]
)
def test_a_network_that_the_sizes_cannot_confirm_continues_with_a_warning(folder, form):
    with pytest.warns(SettingWarning, match=re.escape(f"was given as {form}, which has other runs")):
        resume(folder)


def test_an_object_without_hidden_defaults_continues_silently():
    assert resume("grid-object").runs["edges"].tolist() == [67] * 4


def test_a_complete_folder_is_not_refused():
    with pytest.warns(SettingWarning, match="does not say how this network was typed"):
        assert resume("whole-object").runs["nodes"].tolist() == [20] * 4
    assert "typed" not in Result.open("whole-object").manifest["plan"]


def test_a_folder_without_a_trace_of_its_tuples_continues_with_lists():
    with pytest.warns(SettingWarning, match="kind was tuple and is now list"):
        result = resume("door", model="corridor.py:Corridor")
    assert result.runs["kind"].tolist() == ["tuple", "list", "tuple", "list"]
    assert "typed-tuples" not in result.manifest["corrections"]


@pytest.mark.parametrize("folder", ["ring", "hubs", "failing", "mixed-ring", "mixed-hubs", "mixed-object"])
def test_the_line_in_the_manual_recognises_a_mixed_folder(folder):
    page = (Path(__file__).parents[3] / "docs/upgrading/from-0-10.md").read_text(encoding="utf-8")
    (line,) = re.findall(r"`(runs\.groupby\(.*\"edges\".*?)`", page)
    runs = Result.open(folder).runs
    assert eval(line, {"runs": runs}) == folder.startswith("mixed")
