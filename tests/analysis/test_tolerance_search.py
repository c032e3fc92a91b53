"""`Result.tolerance` tries what the user has left open, and gives the table of the full sweep."""

import os
import pickle
import shutil
from dataclasses import replace
from pathlib import Path
from zipfile import ZipFile

import accord
import networkx as nx
import pandas as pd
import pytest
from accord import Result, sweep
from accord.__main__ import main
from accord.agents.conducts import conducts
from accord.agents.language.scripted import scripted_server
from accord.experiments import bundle, verify
from accord.experiments.designs.plan_context import FolderHistory
from accord.experiments.executors.running import run_plan
from accord.models.catalogue import models
from mesa import DataCollector

from tests.experiments.old_folders.archives import unpack_archive

SHORTHANDS = {"conduct": "byzantine", "placement": "weak-spots"}
INPUTS = {"initial": ["bits", "bits(p=0)", "bits(p=1)"]}
LEDGER = {"network": "petersen", "pairs": 1, "traitors": range(5)}
QUESTIONS = {
    "price-ledger": {**LEDGER, "mechanism": ["averaging", "quorum", "merkle"]},
    "averaging": {"network": "complete(n=5)", "rule": ["linear", "w-msr(f=1)"], "traitors": range(3)},
    "generals": {"network": "complete(n=5)", "protocol": ["bracha", "phase-king"], "traitors": range(4)},
    "servers": {
        "network": "complete(n=4)",
        "protocol": ["raft", "pbft"],
        "commands": 2,
        "traitors": range(3),
    },
    "registers": {"commands": 2, "traitors": range(3)},
    "disks": {"commands": 2, "traitors": range(3)},
    "treaty": {"traitors": range(3)},
    "vectors": {"network": "complete(n=6)", "traitors": range(3), "max_steps": 50},
}

pytestmark = [
    pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning"),
    pytest.mark.usefixtures("few_replicates"),
]


@pytest.fixture(autouse=True)
def _work_in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def sweep_ledger(**settings):
    return sweep("price-ledger", **{**LEDGER, "mechanism": "quorum", "replicates": 2, "seed": 3, **settings})


def read_findings(table):
    return table.to_pandas().drop(columns="run")


def read_text(table):
    return " ".join(repr(table).split())


def read_added_runs(result):
    return Result.open(result.folder / "added-runs").runs


def count_sessions(result):
    return len(Result.open(result.folder / "added-runs").sessions)


def test_every_model_with_standard_attacks_has_a_question():
    assert set(QUESTIONS) == {name for name, model in models.items() if model.Scenario.standard_attacks}


@pytest.mark.heavy_except("price-ledger", "averaging", "generals", "servers")
@pytest.mark.parametrize("model", QUESTIONS)
def test_the_short_call_equals_the_full_sweep(model):
    short = sweep(model, QUESTIONS[model], replicates=2, seed=5)
    typed = SHORTHANDS | INPUTS if model == "generals" else SHORTHANDS
    full = sweep(model, QUESTIONS[model] | typed, replicates=2, seed=5)
    pd.testing.assert_frame_equal(read_findings(short.tolerance()), read_findings(full.tolerance()))
    assert len(short.runs) + len(read_added_runs(short)) < len(full.runs)
    assert not (full.folder / "added-runs").exists()


def test_merkle_proofs_on_the_torus_withstand_one_traitor_less_than_its_degree():
    result = sweep("price-ledger", mechanism="merkle", traitors=range(6))
    table = result.tolerance()
    assert table.loc[0, ["tolerated", "fails_at", "attack", "placement"]].tolist() == [3, 4, "silent", "cut"]
    assert "(silent, forging, equivocating) and each level of placement (random, cut," in read_text(table)
    assert "too high" not in read_text(table)
    assert "byzantine" not in read_text(table)


def test_a_setting_is_left_after_the_first_number_that_violates_safety():
    result = sweep_ledger(mechanism=["averaging", "quorum", "merkle"])
    table = result.tolerance()
    assert table["safe"].tolist() == [0, 1, 4]
    sizes = read_added_runs(result).groupby(["mechanism", "traitors"]).size()
    assert sizes.groupby("mechanism").size().to_dict() == {"averaging": 1, "quorum": 2, "merkle": 4}
    assert set(sizes) == {3 * 4 * 2}  # attacks, placements and replicates
    assert "not in all combinations" not in read_text(table)


def test_no_run_of_the_sweep_is_computed_again():
    result = sweep("generals", protocol="bracha", traitors=[0, 1])
    result.tolerance()
    added = read_added_runs(result)
    assert added.query("traitors == 0")["initial"].tolist() == ["bits(p=0.0)"]
    assert len(added.query("traitors == 1")) == 4 * 4 * 2 - 1  # attacks, placements and inputs
    assert added.query("traitors == 1 and conduct == 'forging' and placement == 'random'")[
        "initial"
    ].tolist() == ["bits(p=0.0)"]


def test_a_table_of_violations_needs_no_caution_on_refusals():
    result = sweep("generals", protocol="bracha", network="complete(n=7)", traitors=range(5), replicates=3)
    table = result.tolerance()
    assert table.loc[0, ["tolerated", "failure"]].tolist() == [2, "agreement"]
    assert "Tried 0 to 3 traitors" in read_text(table)
    assert "The search stopped where more traitors could not change a row." in read_text(table)
    assert "lying sender" not in read_text(table) + table.latex()


@pytest.mark.parametrize("protocol", ["flood-set(rounds=2)", "bracha(echo=4)"])
def test_a_typed_threshold_does_not_let_f_follow_the_traitors(protocol):
    settings = {"protocol": protocol, "network": "complete(n=5)", "traitors": range(4)}
    short, full = (sweep("generals", settings | typed).tolerance() for typed in ({}, SHORTHANDS | INPUTS))
    pd.testing.assert_frame_equal(read_findings(short), read_findings(full))
    assert "f=1" in read_text(full)


def test_an_f_that_was_told_to_follow_the_traitors_is_called_no_default():
    table = sweep("generals", f="traitors", traitors=[0, 1]).tolerance()
    assert "As requested, f follows traitors." in read_text(table)
    assert "Unless set" not in read_text(table)


def test_a_retry_also_repeats_the_added_runs_that_failed():
    class Reader(Sceptic):
        def step(self):
            Path("needed.txt").read_text()
            super().step()

    result = sweep_ledger(mechanism=Reader, network="complete(n=8)", traitors=[0, 1], out="runs")
    assert result.tolerance()["failure"].tolist() == ["error"]
    Path("needed.txt").write_text("")
    plan = replace(result._plan, history=FolderHistory())
    repeated = run_plan(plan, workers=1, out="runs", time_limit=None, progress=None, retry=["failed"])
    assert repeated.tolerance()["tolerated"].tolist() == [1]


def test_consensus_gets_mixed_and_unanimous_inputs():
    result = sweep("generals", protocol="phase-king", network="complete(n=5)", traitors=1, placement="last")
    result.tolerance()
    assert set(read_added_runs(result)["initial"]) == {"bits", "bits(p=0.0)", "bits(p=1.0)"}


@pytest.mark.parametrize(
    ("typed", "factor", "levels"),
    [
        ({"conduct": "misreport"}, "conduct", {"misreport"}),
        ({"conduct": conducts.choose("forging")}, "conduct", {"forging"}),
        ({"conduct.factor": 3}, "conduct.factor", {3}),
        ({"placement": "random"}, "placement", {"random"}),
    ],
)
def test_what_the_user_typed_stays_fixed(typed, factor, levels):
    result = sweep("price-ledger", LEDGER | typed, mechanism="quorum")
    result.tolerance()
    added = read_added_runs(result)
    assert set(added[factor]) == levels
    assert ("conduct" in added) == (factor != "conduct.factor")


@pytest.mark.parametrize(
    "design",
    [
        {"control": {"conduct": "honest"}},
        {"control": {"traitors": 0}},
        {"mechanism": ["quorum", "merkle"], "mechanism.size": [1, 3]},
        {"mechanism": accord.named({"Votes": "quorum", "Proofs": "merkle"}), "where": "traitors != 1"},
        {"workers": 2},
    ],
)
def test_other_designs_equal_their_full_sweeps(design):
    short, full = sweep_ledger(**design), sweep_ledger(**design, **SHORTHANDS)
    pd.testing.assert_frame_equal(read_findings(short.tolerance()), read_findings(full.tolerance()))
    assert {session["workers"] for session in Result.open(short.folder / "added-runs").sessions} == {
        design.get("workers", 1)
    }


def test_shares_selections_and_criteria_equal_their_full_sweeps():
    shares = {"traitor_share": [0, 0.1, 0.3], "mechanism": ["quorum", "merkle"], "network": "petersen"}
    short, full = (sweep("price-ledger", shares | typed, replicates=2) for typed in ({}, SHORTHANDS))
    selected = [result.select(mechanism="merkle").tolerance("true_share > 0.7") for result in (short, full)]
    pd.testing.assert_frame_equal(*map(read_findings, selected))
    assert set(read_added_runs(short)["mechanism"]) == {"merkle"}
    pd.testing.assert_frame_equal(read_findings(short.tolerance()), read_findings(full.tolerance()))


def test_a_second_call_computes_nothing_and_the_frames_do_not_change():
    result = sweep_ledger(network=nx.petersen_graph())
    runs, steps = result.runs, result.steps
    table = result.tolerance()
    sessions = count_sessions(result)
    for again in (result, Result.open(result.folder), pickle.loads(pickle.dumps(result))):
        assert repr(again.tolerance()).splitlines()[:4] == repr(table).splitlines()[:4]
        assert count_sessions(again) == sessions
    for same in (result, Result.open(result.folder)):
        pd.testing.assert_frame_equal(same.runs, runs)
        pd.testing.assert_frame_equal(same.steps, steps)


def test_each_failure_can_be_replayed(capsys):
    result = sweep_ledger(mechanism=["averaging", "merkle"], out="runs")
    for row in result.tolerance().itertuples():
        model = Result.open("runs").replay(row.run)
        settings = model.scenario
        assert (settings.traitors, str(settings.conduct)) == (row.fails_at, row.attack)
        assert str(settings.placement) == row.placement
        assert model.outcome()["true_share"] < 1
    with pytest.raises(accord.InputError, match=r"numbered 0 to 19$"):
        result.replay(10**6)
    with pytest.raises(SystemExit) as ending:
        main(["replay", "runs", str(row.run)])
    assert not ending.value.code
    assert "termination" in capsys.readouterr().out


def test_a_grown_sweep_keeps_its_added_runs():
    smaller = sweep_ledger(mechanism="merkle", traitors=[0, 2], replicates=1, out="runs")
    smaller.tolerance()
    larger = sweep_ledger(mechanism="merkle", out="runs")
    full = sweep_ledger(mechanism="merkle", **SHORTHANDS)
    pd.testing.assert_frame_equal(read_findings(larger.tolerance()), read_findings(full.tolerance()))
    assert Result.open("runs/added-runs").sessions[1]["found"] == 3 * 4


def test_an_archive_has_the_added_runs_and_verify_checks_them():
    nx.write_edgelist(nx.petersen_graph(), "net.csv", delimiter=",", data=False)
    result = sweep_ledger(network=str(Path("net.csv").absolute()), out="runs")
    table = result.tolerance()
    with ZipFile(bundle("runs")) as archive:
        archive.extractall("unpacked")
    Path("net.csv").unlink()
    unpacked = Result.open("unpacked/runs")
    pd.testing.assert_frame_equal(unpacked.tolerance().to_pandas(), table.to_pandas())
    assert count_sessions(unpacked) == count_sessions(result)

    assert verify("runs") == []
    shard = next(Path("runs/added-runs").glob("runs-*.parquet"))
    shard.write_bytes(shard.read_bytes()[:-9])
    assert [fault.file for fault in verify("runs")] == [f"added-runs/{shard.name}"]


@pytest.mark.parametrize("progress", [True, False])
def test_the_search_shows_progress_like_its_sweep(progress, capsys):
    result = sweep_ledger(progress=progress)
    capsys.readouterr()
    result.tolerance()
    assert ("up to 2 traitors" in capsys.readouterr().err) == progress


NEEDED_VOTES = 2


class Sceptic(accord.Server):
    def __init__(self, model):
        super().__init__(model)
        self.votes = accord.Votes()

    def step(self):
        self.votes.count(self.inbox)
        price = self.opinion if self.is_witness else self.votes.plurality(NEEDED_VOTES)
        if self.decision is None and price is not None:
            self.decide(price)
            self.say(price)


def test_a_local_class_is_attacked_and_replayed():
    class Local(Sceptic):
        pass

    result = sweep_ledger(mechanism=Local, network="complete(n=8)")
    table = result.tolerance()
    assert table.loc[0, ["tolerated", "fails_at"]].tolist() == [1, 2]
    assert result.replay(table["run"][0]).outcome()["true_share"] < 1
    assert Result.open(result.folder).tolerance().equals(table)  # this needs no code


def require_stored_runs_only(result, attack, reason):
    with pytest.raises(accord.InputError, match=rf"cannot search, because .*{reason}.*stored_only=True"):
        result.tolerance()
    table = result.tolerance(stored_only=True)
    assert not (result.folder / "added-runs").exists()
    assert repr(table).startswith(f"Stored runs only, with the attack {attack}")
    assert f"Stored runs only, with the attack {attack}" in table._repr_html_()
    name = attack.partition("(")[0].replace("-", " ")
    assert name in accord.plot(table).figure.get_suptitle().lower()
    assert name in table.latex().partition(r"\caption")[2].partition(r"\label")[0].lower()


def test_changed_code_gets_no_runs(monkeypatch):
    result = sweep_ledger(mechanism=Sceptic)
    monkeypatch.setitem(globals(), "NEEDED_VOTES", 3)
    require_stored_runs_only(result, "misreport(factor=1.5), at random nodes", "NEEDED_VOTES has changed")


@pytest.mark.parametrize("is_opened", [False, True])
@pytest.mark.parametrize("change", [Path.unlink, lambda file: file.write_text("0,1\n1,2\n2,3\n")])
def test_the_search_reads_the_copy_of_a_changed_file(change, is_opened):
    nx.write_edgelist(nx.petersen_graph(), "net.csv", delimiter=",", data=False)
    networks = {"Mine": "net.csv", "Ring": "ring(n=6)"}
    result = sweep_ledger(network=networks, mechanism="merkle", conduct="silent", replicates=1, out="runs")
    change(Path("net.csv"))
    result = Result.open("runs") if is_opened else result
    table = result.tolerance()
    assert table[["network", "tolerated"]].to_numpy().tolist() == [["Mine", 2], ["Ring", 1]]
    assert result.replay(table["run"][0]).outcome()["true_share"] < 1
    assert not Path("runs/added-runs").exists()


def test_a_read_only_folder_gets_the_whole_search(monkeypatch):
    result = sweep_ledger(mechanism="merkle", conduct="silent", out="runs")
    access = os.access
    monkeypatch.setattr(os, "access", lambda path, mode: access(path, mode) and Path(path).name != "runs")
    table = result.tolerance()
    assert table.loc[0, ["tolerated", "fails_at"]].tolist() == [2, 3]
    assert result.replay(table["run"][0]).outcome()["true_share"] < 1
    assert not Path("runs/added-runs").exists()


@pytest.mark.parametrize(
    ("other", "origin"),
    [
        ({"seed": 4}, "another seed"),
        ({"network": "ring(n=10)"}, "another setting of network"),
        ({"witnesses": 3}, "another setting of witnesses"),
        ({"placement": "first"}, "another setting of placement"),
    ],
)
def test_the_added_runs_of_another_sweep_are_ignored(other, origin, caplog, capsys):
    settings = {"mechanism": "merkle", "conduct": "silent", "traitors": [2, 3], "replicates": 1}
    sweep_ledger(**settings | other, out="laptop").tolerance()
    sweep_ledger(**settings, out="cluster")
    shutil.copytree("cluster", "laptop", dirs_exist_ok=True)

    assert [str(fault) for fault in verify("laptop")] == [f"foreign     added-runs (runs of {origin})"]
    assert Result.open("laptop").tolerance().loc[0, ["tolerated", "placement"]].tolist() == [2, "cut"]
    assert "is ignored; delete it" in caplog.text
    with pytest.raises(SystemExit):
        main(["verify", "laptop"])
    assert "delete laptop/added-runs" in capsys.readouterr().out.replace(os.sep, "/")


def test_the_added_runs_of_other_code_are_foreign(monkeypatch):
    settings = {"mechanism": Sceptic, "conduct": "silent", "placement": "last", "traitors": 1}
    sweep_ledger(**settings, out="laptop").tolerance()
    assert verify("laptop") == []
    monkeypatch.setitem(globals(), "NEEDED_VOTES", 3)
    sweep_ledger(**settings, out="cluster")
    shutil.copytree("cluster", "laptop", dirs_exist_ok=True)
    assert [fault.lost for fault in verify("laptop")] == ["runs of another version of NEEDED_VOTES"]


def test_shards_that_remain_from_a_longer_search_are_foreign():
    sweep_ledger(mechanism="merkle", conduct="silent", out="laptop").tolerance()
    sweep_ledger(conduct="silent", traitors=1, out="cluster").tolerance()
    shutil.copytree("cluster", "laptop", dirs_exist_ok=True)
    assert [fault.lost for fault in verify("laptop")] == ["runs of several searches"]


@pytest.mark.parametrize("placement", ["random", "given(nodes=[3])"])
def test_a_setting_that_fails_without_traitors_tolerates_none(placement):
    result = sweep_ledger(network="ring(n=16)", conduct="silent", placement=placement, traitors=1)
    assert result.tolerance()["fails_at"].tolist() == [0]
    assert result.tolerance(stored_only=True)["fails_at"].tolist() == [1]


def test_a_selection_begins_without_traitors():
    result = sweep_ledger(network="ring(n=16)", conduct="silent", placement="random", traitors=[0, 1])
    assert result.select(traitors=1).tolerance()["fails_at"].tolist() == [0]


def test_the_rounds_double_and_the_table_ends_at_the_failure():
    result = sweep_ledger(mechanism="merkle", conduct="silent", network="wheel(n=12)", traitors=range(9))
    table = result.tolerance("true_share == 1")
    assert "Tried 0 to 3 traitors" in read_text(table)
    assert (count_sessions(result), read_added_runs(result)["traitors"].max()) == (3, 4)


def test_code_that_the_user_has_not_named_gets_no_runs():
    class Local(Sceptic):
        pass

    result = sweep_ledger(mechanism=Local)
    require_stored_runs_only(Result.open(result.folder), "misreport", "needs the code of")


def test_a_language_model_gets_no_further_requests():
    with scripted_server() as server:
        settings = {"network": "complete(n=3)", "traitors": [0, 1], "max_steps": 2}
        result = sweep("averaging", settings, conduct="language-model(model=scripted)")
        requests = server.requests
        require_stored_runs_only(result, "language-model", "a language model or a person")
        assert server.requests == requests


def test_an_older_revision_gets_no_runs():
    unpack_archive("090_attacks")
    old = Result.open("grid")
    with pytest.raises(accord.InputError, match=r"another revision.*stored_only=True"):
        old.tolerance()
    assert repr(old.tolerance(stored_only=True)).startswith(
        "Stored runs only, with the attacks silent, extreme"
    )
    assert not (old.folder / "added-runs").exists()


def test_an_older_folder_with_its_whole_search_is_judged(monkeypatch):
    table = sweep_ledger(mechanism="merkle", conduct="silent", out="runs").tolerance()
    monkeypatch.setattr("accord.experiments.storage.revisions.REVISION", 1000)
    assert Result.open("runs").tolerance().equals(table)


def test_reports_add_no_runs(capsys):
    with pytest.raises(SystemExit):
        main(["sweep", "price-ledger", "traitors=0..1", "conduct=byzantine", "--out", "runs"])
    assert (
        "Stored runs only, with the attacks silent, forging, equivocating, at random nodes"
        in capsys.readouterr().out
    )
    with pytest.raises(SystemExit):
        main(["plot", "runs"])
    assert not Path("runs/added-runs").exists()


def test_a_society_is_attacked_at_its_weak_spots():
    class Star(accord.Society):
        def __init__(self, **settings):
            super().__init__(**settings)
            self.datacollector = DataCollector({"hub_is_honest": lambda town: not town.at[0].is_traitor})

        def step(self):
            self.datacollector.collect(self)

    table = sweep(Star, network="star(n=40)", traitors=[0, 1], max_steps=1).tolerance("hub_is_honest")
    assert table.loc[0, ["tolerated", "placement"]].tolist() == [0, "cut"]


class Gullible(Sceptic):
    """Falls only for the default conduct."""

    def step(self):
        if self.decision is None and self.inbox and "misreport" in str(self.model.scenario.conduct):
            self.decide(max(mail.value for mail in self.inbox))
        super().step()


def test_a_failure_in_the_runs_of_the_sweep_is_not_hidden():
    table = sweep_ledger(mechanism=Gullible, network="complete(n=9)", traitors=[0, 1]).tolerance()
    assert table["tolerated"].tolist() == [1]
    assert "too high, because misreport(factor=1.5) caused a failure with 1 traitor; see run 2" in read_text(
        table
    )


class Stoic(accord.General):
    fixed_steps = True

    def step(self):
        self.say(len(self.inbox))
        self.decide(0)


def test_a_table_of_own_agents_names_the_limit_of_the_lies_and_no_request():
    settings = {"network": "complete(n=4)", "initial": "bits(p=0)", "traitors": [0, 1], "max_steps": 3}
    text = read_text(sweep("generals", settings, protocol=Stoic).tolerance())
    assert "The built-in lies contain only data that your protocol could send" in text
    assert "Unless set, f follows traitors." in text
    assert "built-in lies" not in read_text(sweep("generals", traitors=[0, 1]).tolerance())


class Registry(accord.Negotiator):
    pass


class Chain(accord.Society):
    def __init__(self, placement="among(Registry)", network="path(n=7)", **settings):
        def choose_class(node, _):
            return Registry if node in (0, 3, 6) else accord.Negotiator

        super().__init__(choose_class, placement=placement, network=network, **settings)
        self.datacollector = DataCollector({"is_linked": lambda chain: not chain.at[3].is_traitor})

    def step(self):
        self.datacollector.collect(self)


@pytest.mark.parametrize(
    ("typed", "nodes", "tolerated"), [({}, {0, 3, 6}, 0), ({"corruptible": [[1, 5]]}, {1, 5}, 1)]
)
def test_the_weak_spots_of_a_society_lie_among_the_corruptible(typed, nodes, tolerated):
    result = sweep(Chain, typed, conduct="honest", traitors=[0, 1], max_steps=1)
    assert result.tolerance("is_linked")["tolerated"].tolist() == [tolerated]
    added = read_added_runs(result).query("traitors == 1")
    assert set(added["placement"]) - {"random"} == {"cut", "around", "highest-degree", "witnesses"}
    assert set(added["traitor_nodes"].map(int)) <= nodes
