"""Folders that the released commit 714d4108 wrote.

The archive has one folder for each sweep in `SWEEPS`, with three replicates and without recorded steps. The
folder `complete-values` has two replicates of the Mesa model in `shop.py`, with all frames. `test_inputs.py` explains
the folder `tables`.

A second archive has a folder for each of the three commits of version 0.1.0. It contains the sweep `ZIP` with two
replicates, the first of its two parts (except for 4da5140, which had no parts), and a run file of `generals`.

The commit c6e0ccd0 wrote the third archive, with three replicates and the deals of each sweep in `LATER`. It also wrote
the fourth, with two replicates of each sweep in `OWN`.
"""

import json
import re
import runpy
import shutil
import tarfile
from contextlib import nullcontext
from pathlib import Path
from typing import Any

import pytest
from accord import __version__
from accord.agents import InputError, NoEffectWarning, SettingWarning
from accord.experiments import Result, VersionWarning, compare, merge, read_run, resume, sweep, verify
from accord.experiments.past_faults.corrections import CORRECTIONS

from .test_old_faults import CORRECTED as FAULTS

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

SWEEPS: dict[str, tuple[str, dict[str, Any]]] = {
    "false-limits": (
        "negotiation",
        {
            "domain": "trade(value=80, cost=20)",
            "traitors": 1,
            "conduct": "misreport(factor=2)",
            "deadline": 20,
        },
    ),
    "shifted-draw": ("market", {"valuation": "shocks([uniform, shift(uniform, demand=10)])", "periods": 2}),
    "only-seller": (
        "market",
        {
            "valuation": "private-values(buyers=4)",
            "institution": "second-price",
            "sellers": "truthful",
            "mix": "{zero-intelligence: 0.5}",
            "periods": 1,
        },
    ),
    "vector-links": ("vectors", {"network": "failing(of=petersen, p=0.5)", "max_steps": 5}),
    "whole-vectors": ("optimisation", {"rule": "geometric-median", "max_steps": 5}),
    "named-roles": (
        "negotiation",
        {"domain": "trade(value=80, cost=20)", "network": [[("seller", "buyer")]], "deadline": 20}
        | {"traitors": 1, "conduct": "bluff", "placement": "first"},
    ),
    "idle-shouts": ("market", {"institution": "dutch", "shouts": 5, "periods": 1}),
    "idle-inputs": ("generals", {"initial": [[0, 1, 1, 1]]}),
}

TIES = """[issues]
place = ["a", "b", "c"]
[parties.ann]
values.place = [1, 1, 0]
[parties.bob]
values.place = [0.2, 1, 0]
"""
CALL = {"institution": "call-auction", "trader": "truthful", "periods": 1}
SEALED = {
    "tactic": "chatterjee-samuelson",
    "rivals": "chatterjee-samuelson",
    "procedure": "sealed-offers(k=1)",
}
GUEST = {"tactic": "negmas(agent=TopFractionNegotiator)", "rivals": "time-dependent(beta=2)"}
THREE = {"network": "complete(n=3)", "domain": "random(issues=1, levels=9, parties=3)", "deadline": 9}
LATER: dict[str, tuple[str, dict[str, Any]]] = {
    "one-price": ("market", {**CALL, "institution": "uniform-price", "network": "complete(n=22)"}),
    "table-roles": (
        "market",
        {
            **CALL,
            "valuation": "uniform(buyers=3, sellers=3, units=3)",
            "parties": "people.csv",
            "roles": "role",
        },
    ),
    "shock-range": ("market", {"valuation": "shocks([smith, shift(smith, demand=2)])", "periods": 2}),
    "trade-range": ("negotiation", {"domain": "trade(value=8000, cost=3000)"}),
    "sealed-k": ("negotiation", {"domain": "trade(value=70, cost=10)", **SEALED}),
    "ties": ("negotiation", {"domain": "flat"}),
    "guest-values": ("negotiation", {**GUEST, "domain": "random(issues=3, levels=4)", "deadline": 19}),
    "tied-drafts": ("treaty", {"domain": "ties.toml", "network": "complete(n=2)"}),
    "second-breach": ("negotiation", {**THREE, "traitors": 2, "conduct": "breach"}),
    "repeated-lies": (
        "settlement",
        {"traitors": 3, "conduct": "stubborn(value=1)", "periods": 2, "faulty_servers": 0},
    ),
    "unsettled-deals": ("settlement", {"faulty_servers": 2, "periods": 1}),
    "played-rivals": (
        "negotiation",
        {"tactic": "micro", "rivals": "time-dependent", "capacity": 2, "deadline": 9},
    ),
    "pairs": ("market", {**CALL, "network": "complete(n=22)"}),
    "no-deal": ("negotiation", {"tactic": "micro", "deadline": [2, 4, 50]}),
    "split": ("averaging", {"network": "ring(n=8)", "rule": "voter", "max_steps": 5}),
    "one-liar": ("negotiation", {"domain": "trade(value=80, cost=20)", "traitors": 1, "conduct": "bluff"}),
}


def later_sweep(name: str, replicates: int, out: Path | None = None, **changes: Any) -> Result:
    """Run a sweep of `LATER`, with its input files in the current folder."""
    Path("ties.toml").write_text(TIES)
    Path("people.csv").write_text("name,role\na,buyer\nb,seller\nc,buyer\nd,seller\ne,buyer\nf,seller\n")
    model, factors = LATER[name]
    record = () if model in ("treaty", "averaging") else ("deals",)
    return sweep(model, factors | changes, replicates=replicates, seed=1, record=record, out=out)


MINE = """import random

import accord
from accord.agents.market.traders import Unlearning


class Even(accord.agents.Reputation):
    def accepts(self, party, partner):
        return partner % 2 == 0


class Guessing(Unlearning):
    def prices(self, asked):
        return asked.limits * 0 + random.randrange(200, 300)


class Moody(accord.agents.Tactic):
    def bid(self, view):
        return int(view.profile.above(random.uniform(view.profile.reservation, view.profile.best)))


class Patient(accord.Negotiator):
    fixed_steps = True

    def step(self):
        self.opinion = min(self.opinion, *self.heard.values())


class Hasty(Patient):
    fixed_steps = False


class Contrary(accord.Server):
    def step(self):
        for mail in self.inbox:
            self.decide(1 - mail.value)


class Sender(accord.Client):
    def __init__(self, model):
        super().__init__(model)
        self.send(self.neighbours, self.opinion)
        self.decide(1 - self.opinion)


class Broadcaster(Sender):
    problem = "broadcast"
"""
OBSERVED = """import mesa
from accord.models import observed


class Clock(mesa.Model):
    def step(self):
        pass


def is_late(model):
    return model.steps == 2


ONCE = observed(Clock, stop=is_late)
TWICE = observed(ONCE)
"""
FIVE = {"max_steps": 5}
SENT = {**FIVE, "initial": [[1, 0, 0, 0]]}
GUESSING = {**CALL, "traders": [{f"buyer {number}": "earlier.py:Guessing" for number in range(1, 9)}]}
MOODY = {"tactics": [{"0": "earlier.py:Moody"}]}
OWN: dict[str, tuple[str, dict[str, Any]]] = {
    "own-bans": ("market", {"periods": 1, "network": "complete(n=22)", "reputation": "earlier.py:Even"}),
    "seeded-traders": ("market", GUESSING),
    "seeded-tactics": ("negotiation", {**MOODY, "domain": "trade(value=80, cost=20)"}),
    "observed-twice": ("TWICE", FIVE),
    "resting-step": ("averaging", {**FIVE, "rule": "earlier.py:Patient", "network": "complete(n=3)"}),
    "any-problem": (
        "generals",
        {**SENT, "protocol": "earlier.py:Contrary + earlier.py:Broadcaster(only=[0])"},
    ),
    "seeded": ("negotiation", {**MOODY, "domain": "trade(value=80, cost=20)", "rivals": "earlier.py:Moody"}),
    "observed-once": ("ONCE", FIVE),
    "no-fixed-steps": ("averaging", {**FIVE, "rule": "earlier.py:Hasty", "network": "complete(n=3)"}),
    "one-problem": ("generals", {**SENT, "protocol": "earlier.py:Contrary + earlier.py:Sender(only=[0])"}),
}
"""Sweeps with code of the user. Only those with the name of a correction get no new runs."""


def own_sweep(name: str, replicates: int, out: Path | None = None) -> Result:
    """Run a sweep of `OWN`, with its code in the current folder."""
    Path("earlier.py").write_text(MINE)
    Path("clock.py").write_text(OBSERVED)
    model, factors = OWN[name]
    chosen = runpy.run_path("clock.py", run_name="clock")[model] if model.isupper() else model
    return sweep(chosen, factors, replicates=replicates, seed=1, record=(), workers=1, out=out)


ZIP = {"trader": "zip", "periods": 1}
COMMITS = ["4da5140", "457ae360", "714d4108"]


def released(name: str, place: Path) -> Path:
    writer = "commits" if name in COMMITS else "c6e0ccd0" if name in LATER else "714d4108"
    if name in ("equal-sizes", "skipped-grid"):
        writer = "49274ff7_sizes"
    if name == "guest-values":
        pytest.importorskip("negmas")
        writer += "_guests"
    file = "released_own_code.tar.xz" if name in OWN else f"released_{writer}.tar.xz"
    with tarfile.open(Path(__file__).with_name(file)) as archive:
        for member in archive:
            if member.isfile() and member.name.startswith(f"{name}/"):
                (place / member.name).parent.mkdir(parents=True, exist_ok=True)
                (place / member.name).write_bytes(archive.extractfile(member).read())
    return place / name


def versions_of(result: Result) -> list[str]:
    return [result.computed_by(run)["versions"]["accord"] for run in result.runs["run"]]


@pytest.mark.parametrize("commit", COMMITS)
def test_a_folder_of_each_commit_works_and_keeps_its_version(
    tmp_path: Path, commit: str, caplog: pytest.LogCaptureFixture
) -> None:
    folder, is_wrong = released(commit, tmp_path) / "zip", commit == "4da5140"  # its ZIP traders were wrong
    both = rf"made with .*accord 0\.1\.0 .*replayed with .*accord {re.escape(__version__)} .*; "
    assert not verify(folder)
    with pytest.warns(VersionWarning, match=both + ("these columns" if is_wrong else "it ended as recorded")):
        Result.open(folder).replay(0)
    with pytest.warns(VersionWarning, match=both + "it ended as recorded"):
        read_run(folder.parent / "run.json")
    assert compare(folder, sweep("market", ZIP, replicates=2, record=())).empty != is_wrong
    assert versions_of(resume(folder)) == ["0.1.0"] * 2
    assert caplog.text.count("cannot detect all errors") == is_wrong  # from opening the folder
    caplog.clear()
    assert versions_of(sweep("market", ZIP, replicates=3, record=(), out=folder)) == [
        "0.1.0",
        "0.1.0",
        __version__,
    ]
    assert ("docs/upgrading.md" in caplog.text) == is_wrong
    assert not verify(folder)


@pytest.mark.parametrize("commit", COMMITS[1:])
def test_an_old_part_merges_with_a_new_one(tmp_path: Path, commit: str) -> None:
    folder = released(commit, tmp_path) / "parts"
    old = Result.open(folder / "part-1-of-2").manifest.get("corrections", [])
    sweep("market", ZIP, replicates=2, record=(), part="2/2", out=folder)
    merged = merge(folder)
    assert versions_of(merged) == ["0.1.0", __version__]
    assert merged.manifest["corrections"] == old
    assert compare(merged, folder.parent / "zip").empty


def test_old_folders_get_the_corrected_shares(tmp_path: Path) -> None:
    split, no_deal = (Result.open(released(name, tmp_path)) for name in ("split", "no-deal"))
    assert split.runs["agreement"].tolist() == ["inconclusive", "inconclusive", "held"]  # c6e0ccd0 gave 100 %
    assert split.summary("agreement")[["agreement", "agreement_upper"]].to_numpy().tolist() == [[1 / 3, 1]]
    assert no_deal.runs["agreement"].tolist() == ["inconclusive"] * 6 + ["held"] * 3
    assert no_deal.summary("agreement")["agreement"].tolist() == [0, 0, 1]
    assert "agreement_upper" not in no_deal.summary("agreement")


def test_a_folder_from_before_copies_of_files_lacks_none(tmp_path: Path) -> None:
    (tmp_path / "links.csv").write_text("source,target\na,b\n")
    folder = sweep("averaging", {"network": tmp_path / "links.csv"}, out=tmp_path / "sweep").folder
    shutil.rmtree(folder / "files")
    assert [each.problem for each in verify(folder)] == ["missing"]
    manifest = json.loads((folder / "manifest.json").read_text())
    del manifest["files"], manifest["checksum"]
    (folder / "manifest.json").write_text(json.dumps(manifest))
    assert not verify(folder)


def test_the_page_of_upgrades_names_each_release_for_the_corrections_that_it_lacks(tmp_path: Path) -> None:
    included = Result.open(released("714d4108", tmp_path) / "zip").manifest["corrections"]
    page = "\n".join(file.read_text() for file in Path(__file__).parents[3].glob("docs/upgrading/*.md"))
    versions = dict(re.findall(r"^\| `([\w-]+)` \| (.*?) \|", page, re.MULTILINE))
    # price-ledger and the relay of servers are new in 0.4.0; see test_old_ledgers.py and test_old_relays.py
    newer = {"ledger-verdicts", "ledger-patience", "worst-witnesses", "ledger-trajectories", "split-votes"}
    newer.add("truth-values")  # so is `Society`; see test_old_societies.py
    newer |= {"yed-arrowheads", "commas-in-names", "column-types"}  # see test_old_files.py
    assert {versions[name] for name in newer} == {"0.4.0"}
    # these corrections are tested with folders of 0.5.0
    latest = {"waiting-liars", "lying-pairs", "mean-delays", "society-delays", "installed-code"}
    latest.add("neighbour-nodes")
    assert all("0.5.0" in versions[name] for name in latest)
    newer |= latest
    for name in ("trade-columns", "default-scenario"):  # see test_old_trades.py and test_default_scenario.py
        assert "0.6.0" in versions[name]
        newer.add(name)
    for name in ("nested-entries", "key-types"):  # see test_old_entries.py
        assert "0.7.0" in versions[name]
        newer.add(name)
    after_080 = ["worst-broadcast", "worst-treaty", "inner-settings", "neighbour-loops", "ledger-indices"]
    for name in after_080:  # see the other files test_old_*.py
        assert "0.8.0" in versions[name]
        newer.add(name)
    for name in (
        "isolated-parties",
        "delayed-mass",
        "batched-delays",
        "delayed-average",
        "unison-flips",
        "rule-parameters",
        "final-opinions",
        "one-way-pairs",
    ):  # see test_old_links.py
        assert "0.8.0" in versions[name]
        newer.add(name)
    after_090 = ["inherited-quotes", "adaptive-endings", "listed-quorums"]
    after_090 += ["worst-in-classes", "equivocation-in-classes", "table-flags"]
    for name in after_090:  # see the other files test_old_*.py
        assert "0.9.0" in versions[name]
        newer.add(name)
    after_0100 = ["stale-gossip", "undelayed-quotes", "early-rest", "own-true-quotes", "padded-neighbours"]
    after_0100 += ["typed-networks", "typed-tuples", "own-parts", "pending-faults", "faults-after-limit"]
    after_0100 += ["zero-delays", "lost-disks", "crash-in-markets", "crash-offers", "crash-in-negotiations"]
    after_0100 += ["crash-in-settlement", "crash-in-societies"]
    after_0100 += ["cut-signed-quorum", "cut-quorum"]
    after_0100 += ["worst-losses", "worst-losses-in-societies", "decimal-zeros"]
    for name in after_0100:  # see the other files test_old_*.py
        assert "0.10.0" in versions[name]
        newer.add(name)
    after_0110 = ["cut-quorum-sets", "ids-from-zero", "rounded-agreement", "observer-gains", "matrix-gaps"]
    for name in after_0110:  # see the other files test_old_*.py
        assert "0.11.0" in versions[name]
        newer.add(name)
    for name in (
        "relayed-lies",
        "random-floods",
        "switching-lies",
        "stale-queues",
    ):  # see test_folders_of_0120.py
        assert "0.12.0" in versions[name]
        newer.add(name)
    negotiations = ["discounted-bluffs", "used-limits", "ring-members", "imitated-rivals"]
    for name in (
        *negotiations,
        "belief-traders",
        "banned-quotes",
        "self-bans",
        "sealed-zip",
        "late-drift",
        "snowball-streaks",
    ):
        assert "0.12.0" in versions[name]
        newer.add(name)
    assert "0.12.0" in versions["matrix-diagonal"]  # see test_lost_diagonals.py
    newer.add("matrix-diagonal")
    assert "0.12.0" in versions["sized-conditions"]  # see test_sized_conditions.py
    newer.add("sized-conditions")
    after_0130 = ["outbid-sessions", "logged-answers", "truthful-ledgers", "hidden-forks", "hunted-again"]
    after_0130 += ["stale-floods", "following-lies", "cut-signed-median"]
    for name in after_0130:  # see test_folders_of_0130.py
        assert "0.13.0" in versions[name]
        newer.add(name)
    older = [name for name in CORRECTIONS if name not in newer]
    assert [name for name in older if not re.search(r"0\.[12]\.0(?!-[AB])", versions[name])] == included
    included = Result.open(released("pairs", tmp_path)).manifest["corrections"]
    assert [name for name in older if "0.2.0" not in versions[name]] == included
    # see test_inputs.py, test_cuts.py, test_controls.py, test_shared_state.py and test_agent_means.py
    elsewhere = {
        "own-levels",
        "own-streams",
        "mesa-seeds",
        "agent-means",
        "checked-tables",
        "control-seats",
        "cut-ledgers",
        "separate-miners",
        "stale-relay",
        "repeated-requests",  # in test_old_relays.py
    }
    assert set(older) - set(included) <= {*LATER, *OWN, *FAULTS, *elsewhere}


@pytest.mark.parametrize("name", [name for name in LATER if name in CORRECTIONS and name != "played-rivals"])
def test_runs_of_c6e0ccd0_from_before_a_correction_open_but_get_no_new_ones(tmp_path, monkeypatch, name):
    monkeypatch.chdir(tmp_path)
    folder, new = released(name, tmp_path), later_sweep(name, 3)
    old = Result.open(folder)
    assert not verify(folder)
    assert resume(folder).runs.equals(old.runs)
    frame = CORRECTIONS[name].frame or "runs"
    before, now = (getattr(result, frame).drop(columns="seconds", errors="ignore") for result in (old, new))
    results = [column for column in before if column not in old.factors]
    assert not before[results].equals(now[results])
    with pytest.raises(InputError, match="repeat the sweep with another folder") as caught:
        later_sweep(name, 4, folder)
    assert CORRECTIONS[name].meaning in str(caught.value)


@pytest.fixture(scope="module")
def code_folder(tmp_path_factory):
    """Return one folder for all sweeps of `OWN`, because a process loads only one file with the same name."""
    return tmp_path_factory.mktemp("own")


@pytest.mark.filterwarnings("ignore:.*an earlier version of accord", "ignore:.*only the input of party 0")
@pytest.mark.parametrize("name", OWN)
def test_runs_of_c6e0ccd0_with_own_code_grow_unless_their_results_have_changed(
    code_folder, monkeypatch, caplog, name
):
    monkeypatch.chdir(code_folder)
    folder, new = released(name, code_folder), own_sweep(name, 2)
    old = Result.open(folder)
    results = old.runs.columns.drop([*old.factors, "model", "seconds"], errors="ignore")
    draws_globally = name.startswith("seeded")  # such runs are valid, but had no seed or another stream
    assert old.runs[results].equals(new.runs[results]) == (name not in CORRECTIONS and not draws_globally)
    if name in CORRECTIONS:
        with pytest.raises(InputError, match=CORRECTIONS[name].meaning):
            own_sweep(name, 3, folder)
    else:
        differs = pytest.warns(SettingWarning, match="a repeated run gives different results")
        with differs if name == "seeded" else nullcontext():
            assert len(own_sweep(name, 3, folder).runs) == 3
        assert ("before the correction own-streams" in caplog.text) == draws_globally


def test_correct_runs_of_c6e0ccd0_grow_and_lack_only_the_new_columns(tmp_path, monkeypatch, caplog):
    monkeypatch.chdir(tmp_path)
    folder = released("one-liar", tmp_path)
    assert "issue_price" not in Result.open(folder).summary()
    assert "issue_price" not in {*compare(folder, later_sweep("one-liar", 3))["column"]}
    result = later_sweep("one-liar", 4, folder)
    for column in (result.deals["issue_price"], result.runs["issue_price"], result.runs["first_party_gain"]):
        assert column.isna().tolist() == [True, True, True, False]
    assert "they lack first_party_gain" in caplog.text
    folder, pairs = released("pairs", tmp_path), "call-auction(price_rule=pairs)"
    old = Result.open(folder).runs
    grown = later_sweep("pairs", 4, folder, institution=pairs).runs
    assert grown["institution"].tolist() == [pairs] * 4
    assert grown["alpha"][:3].equals(old["alpha"])
    assert grown["alpha"].equals(later_sweep("pairs", 4, institution=pairs).runs["alpha"])
    assert grown["network_surplus"].isna().tolist() == [True, True, True, False]
    with pytest.raises(InputError, match="institution"):
        later_sweep("pairs", 5, folder, institution="call-auction(price_rule=competitive)")


@pytest.mark.parametrize("ends", ["low=0", "low=0, high=100"])
def test_old_runs_grow_if_the_script_gives_the_former_default_range(tmp_path, monkeypatch, ends):
    monkeypatch.chdir(tmp_path)
    folder = released("one-liar", tmp_path)
    assert len(later_sweep("one-liar", 4, folder, domain=f"trade(value=80, cost=20, {ends})").runs) == 4


def test_old_runs_with_a_capacity_name_the_rival_that_played(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    folder = released("played-rivals", tmp_path)
    assert set(Result.open(folder).runs["rivals"]) == {"micro"}
    with pytest.warns(SettingWarning, match="rivals"):
        assert later_sweep("played-rivals", 4, folder).runs["rivals"].tolist() == ["micro"] * 4


@pytest.mark.parametrize("name", [each for each in SWEEPS if each in CORRECTIONS])
def test_runs_from_before_a_correction_open_but_get_no_new_ones(tmp_path: Path, name: str) -> None:
    folder, (model, factors) = released(name, tmp_path), SWEEPS[name]
    old = Result.open(folder).runs
    assert resume(folder).runs.equals(old)
    assert not compare(folder, sweep(model, factors, replicates=3, record=())).empty
    with pytest.raises(InputError, match="repeat the sweep with another folder") as caught:
        sweep(model, factors, replicates=4, out=folder, record=())
    assert CORRECTIONS[name].meaning in str(caught.value)


@pytest.mark.parametrize("name", ["idle-shouts", "idle-inputs"])
def test_runs_with_an_idle_setting_replay_resume_and_grow(tmp_path: Path, name: str) -> None:
    folder, (model, factors) = released(name, tmp_path), SWEEPS[name]
    old = Result.open(folder)
    assert old.replay(1).clock == old.runs["steps"][1]
    with pytest.warns(NoEffectWarning):
        assert resume(folder).runs.equals(old.runs)
    with pytest.warns(NoEffectWarning):
        assert len(sweep(model, factors, replicates=4, out=folder, record=()).runs) == 4


@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
def test_a_level_without_a_later_parameter_equals_only_its_default(tmp_path: Path) -> None:
    folder, (model, factors) = released("idle-shouts", tmp_path), SWEEPS["idle-shouts"]
    reserved = {**factors, "institution": "dutch(reserve=2)"}
    assert compare(folder, sweep(model, factors, replicates=3, record=())).empty
    assert "institution" in set(compare(folder, sweep(model, reserved, replicates=3, record=()))["column"])
    with pytest.raises(InputError, match="institution"):
        sweep(model, reserved, replicates=3, out=folder, record=())


def test_a_folder_without_a_headline_shows_the_next_one_and_does_not_change(tmp_path: Path) -> None:
    folder = released("false-limits", tmp_path)
    before = {file: file.read_bytes() for file in folder.iterdir()}
    table = Result.open(folder).summary()
    assert [*table.columns[3::3]] == ["deal_share", "honest_gain", "traitor_gain"]
    assert "lack the result `realised_efficiency`" in table.attrs["note"]
    assert {file: file.read_bytes() for file in folder.iterdir()} == before


def test_mesa_runs_with_incomplete_texts_open_and_grow_with_a_warning(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    folder = released("complete-values", tmp_path)
    old = Result.open(folder).runs
    assert "..." in old["grid"][0]
    assert not verify(folder)
    code = shutil.copy(next(folder.glob("files/*/shop.py")), tmp_path)
    model, record = f"{code}:Shop", ("steps", "trajectories", "tables")
    explained = r"grid was .* made with .*accord .* which can explain this"  # and the model is not blamed
    with pytest.warns(SettingWarning, match=explained):
        same = sweep(model, {"max_steps": 2}, replicates=2, record=record, out=folder)
    assert same.runs["grid"].equals(old["grid"])
    with pytest.warns(SettingWarning, match=explained):
        assert len(resume(folder).runs) == 2
    assert "correction" not in caplog.text
    with pytest.warns(SettingWarning, match=explained):
        grown = sweep(model, {"max_steps": 2}, replicates=3, record=record, out=folder)
    assert "stored grid, stock, tables as text" in caplog.text
    assert CORRECTIONS["complete-values"].meaning in caplog.text
    assert [*grown.runs["grid"]] == [*old["grid"], str([*range(2, 2002)])]
    assert [*grown.parties["stock"]] == ["[1, 2]"] * 6 + ["[]", "[1]", "[1, 2]"]
    assert not verify(folder)
