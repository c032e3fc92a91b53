"""What a manifest stores of the settings, and how the migration reads it."""

import json
from copy import deepcopy
from pathlib import Path
from zipfile import ZipFile

import accord
import pytest
from accord.analysis.browser.reopening import reopened
from accord.analysis.figures import figures
from accord.analysis.measures import measures
from accord.analysis.robustness.original import Original
from accord.analysis.runs import stored_scenarios
from accord.analysis.runs.rebuilding import rebuild_model
from accord.analysis.runs.scenarios import described
from accord.core import former_defaults
from accord.core.former_defaults import FormerDefault
from accord.experiments import bundle, read_run, write_run
from accord.experiments.migration.manifests import migrate_manifest
from accord.experiments.plans.plan import Plan
from accord.experiments.replays.replaying import VersionWarning
from accord.experiments.storage.manifest import manifest_text
from accord.models import Market
from accord.models.catalogue import models

from ..old_folders.archives import unpack_archive

MARKET = "models.market.scenario:MarketScenario"
MINE = """
from accord.agents.conducts.misreport import Misreport

class Heir(Misreport):
    size: int = 1

class Own(Misreport):
    factor: float = 1.3
"""
WEALTH = """
import mesa

class Wealth(mesa.Model):
    def __init__(self, start={start}, rng=None):
        super().__init__(rng=rng)
        self.datacollector = mesa.DataCollector({{"wealth": lambda model: start * 2}})

    def step(self):
        self.datacollector.collect(self)
"""


@pytest.fixture(autouse=True)
def _empty_working_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def edit_manifest(folder, edit):
    manifest = json.loads(Path(folder, "manifest.json").read_text())
    del manifest["checksum"]
    edit(manifest)
    Path(folder, "manifest.json").write_text(manifest_text(manifest))


def make_older(manifest):
    manifest["revision"] -= 1


def drop_settings(manifest):
    del manifest["revision"], manifest["plan"]["settings"]


def list_replayed(result, column):
    return [result.replay(run).outcome()[column] for run in result.runs["run"]]


@pytest.fixture
def shouts_followed_traitors(monkeypatch):
    """Write the folder "market" as a version would in which the default of `shouts` is 10 with traitors."""
    with monkeypatch.context() as patch:
        patch.setattr(
            "accord.models.market.scenario.count_default_shouts",
            lambda scenario: 10 if scenario.traitors else 1100,
        )
        result = accord.sweep(
            "market", traitors=[0, 2, 3], conduct="breach", periods=1, replicates=2, out="market"
        )
        runs = result.runs
    stored_scenarios._build_cached_scenario.cache_clear()
    assert runs["shouts_made"].tolist()[2:] == [10] * 4
    return runs


def assert_shouts_are_kept(stored):
    result = accord.Result.open("market")
    assert [*result.factors] == ["traitors", "conduct", "periods"]
    assert result.runs.drop(columns="results_folder").equals(stored)  # also the changes of gains
    assert described(result.runs)["shouts"].tolist() == [1100, 1100, 10, 10, 10, 10]
    assert list_replayed(result, "shouts_made") == stored["shouts_made"].tolist()
    assert reopened(result, 2, models).scenario(Market).shouts == 10
    assert result.robustness("efficiency").size
    original = Original(result)
    plan = original.build_plan([setting.levels for setting in original.settings], [1, 1, 1])
    assert [plan.scenario(point).shouts for point in range(3)] == [1100, 10, 10]


def test_a_manifest_has_all_settings_and_the_defaults_of_their_parts():
    result = accord.sweep("market", traitors=[0, 1], periods=1, mix="{zip: 0.5}")
    settings = json.loads((result.folder / "manifest.json").read_text())["plan"]["settings"]
    assert {*settings["shared"], *result.factors} == {*Market.Scenario.model_fields}
    assert (settings["shared"]["shouts"], settings["shared"]["conduct"]) == (1100, "bluff")
    assert settings["parts"]["conduct"] == {"bluff": {"share": 0.2}}
    assert settings["parts"]["mix"]["zip"]["rate"] == [0.1, 0.5]


def test_a_manifest_has_the_value_of_a_derived_default_at_each_point():
    result = accord.sweep("market", network=["ring(n=4)", "ring(n=6)"], periods=[1, 2])
    valuations = result.manifest["plan"]["settings"]["by_point"]["valuation"]
    expected = [str(result.replay(run).scenario.valuation) for run in range(4)]
    assert valuations["indices"] == [0, 0, 1, 1]
    assert [valuations["values"][index] for index in valuations["indices"]] == expected


@pytest.mark.parametrize("model", models)
def test_the_migration_leaves_a_folder_of_today_alone_even_if_its_revision_is_older(model):
    plan = Plan.of(model, {}, 1, 0, ())
    manifest = json.loads(
        json.dumps({"identity": plan.identity(), "plan": plan.description(), "revision": 0})
    )
    migrated = deepcopy(manifest)
    migrate_manifest(migrated, models[model])
    if model == "generals":  # only the revision says what a missing `f` meant
        assert {*migrated["identity"]["factors"]} == {"f", "initial"}
        return
    assert migrated == manifest


def test_a_derived_default_comes_from_the_stored_settings(shouts_followed_traitors):
    edit_manifest("market", make_older)
    assert_shouts_are_kept(shouts_followed_traitors)


def test_a_row_of_the_table_can_depend_on_the_setting(shouts_followed_traitors, monkeypatch):
    edit_manifest("market", drop_settings)
    row = FormerDefault(MARKET, "shouts", 10, last_revision=0, applies=lambda stored: stored["traitors"] > 0)
    monkeypatch.setattr(former_defaults, "FORMER_DEFAULTS", [row])
    assert_shouts_are_kept(shouts_followed_traitors)


def test_a_row_concerns_neither_later_revisions_nor_typed_values(monkeypatch):
    accord.sweep("market", periods=1, out="later")
    accord.sweep("market", periods=1, shouts=30, out="typed")
    edit_manifest("typed", drop_settings)
    monkeypatch.setattr(
        former_defaults, "FORMER_DEFAULTS", [FormerDefault(MARKET, "shouts", 10, last_revision=0)]
    )
    assert accord.Result.open("later").replay(0).scenario.shouts == 1100
    assert accord.Result.open("typed").replay(0).scenario.shouts == 30


def test_a_row_for_a_new_parameter_of_a_part_reaches_folders_and_run_files(monkeypatch):
    result = accord.sweep("generals", initial="bits", out="generals")
    write_run(result.replay(0), "run.json")
    run = json.loads(Path("run.json").read_text())
    del run["revision"], run["made_by"]["factors"]["initial"][0]["p"]
    Path("run.json").write_text(json.dumps(run))
    edit_manifest("generals", drop_settings)
    edit_manifest("generals", lambda manifest: manifest["identity"]["factors"]["initial"][0].pop("p"))

    row = FormerDefault("models.openings.bits:Bits", "p", 0.49, last_revision=0)
    monkeypatch.setattr(former_defaults, "FORMER_DEFAULTS", [row])
    assert accord.Result.open("generals").replay(0).scenario.initial.p == 0.49
    assert read_run("run.json").scenario.initial.p == 0.49


def test_a_behaviour_that_cannot_be_typed_opens_and_its_replay_says_so(
    shouts_followed_traitors, blank_figures
):
    def name_other_behaviour(manifest):
        drop_settings(manifest)
        manifest["plan"]["scenario"]["properties"]["shouts"]["default"] = "few"
        manifest["sessions"][0]["versions"]["accord"] = "0.14.0-A"

    edit_manifest("market", name_other_behaviour)
    result = accord.Result.open("market")
    assert result.runs.equals(shouts_followed_traitors)
    assert "efficiency" in str(result.summary())
    assert result.report().is_file()
    with pytest.warns(VersionWarning, match="these columns differ: .*shouts_made"):
        result.replay(2)


def store_other_factor(manifest):
    manifest["plan"]["settings"]["parts"]["conduct"]["misreport"]["factor"] = 2.0


def test_a_condition_selects_the_same_points_among_longer_labels():
    where = "conduct.str.endswith('report') or traitors == 2"
    accord.sweep(
        "market", conduct=["misreport", "breach"], traitors=[1, 2], periods=1, where=where, out="market"
    )
    edit_manifest("market", store_other_factor)
    runs = accord.Result.open("market").runs
    assert runs["conduct"].tolist() == ["misreport(factor=2.0)", "misreport(factor=2.0)", "breach"]
    assert runs["traitors"].tolist() == [1, 2, 2]


def test_a_former_default_is_not_typed_where_the_model_would_refuse_it_as_idle():
    def store_other_trader(manifest):
        manifest["plan"]["scenario"]["properties"]["trader"]["default"] = "truthful"
        manifest["plan"]["settings"]["shared"]["trader"] = "truthful"

    accord.sweep("market", mix=["{zip: 0.5, zero-intelligence: 0.5}", "{zip: 0.5}"], periods=1, out="market")
    edit_manifest("market", store_other_trader)
    traders = described(accord.Result.open("market").runs)["trader"]
    assert traders.tolist() == ["zero-intelligence", "truthful"]


def test_a_users_part_keeps_the_defaults_that_it_inherits():
    Path("mine.py").write_text(MINE)
    accord.sweep(
        "market", conduct=["mine.py:Heir(size=2)", "mine.py:Own"], traitors=1, periods=1, out="market"
    )
    edit_manifest(
        "market",
        lambda manifest: manifest["plan"]["settings"]["parts"]["conduct"]["mine.py:Heir"].update(factor=2.0),
    )
    runs = accord.Result.open("market").runs
    assert runs["conduct"].tolist() == ["mine.py:Heir(factor=2.0, size=2)", "mine.py:Own"]
    assert [rebuild_model(row).scenario.conduct.factor for row in runs.to_dict("records")] == [2.0, 1.3]


def test_a_users_part_keeps_its_inherited_defaults_in_a_folder_without_settings(monkeypatch):
    def store_former_factor(manifest):
        drop_settings(manifest)
        manifest["identity"]["factors"]["conduct"][0]["factor"] = 2.0

    Path("heirs.py").write_text(MINE)
    accord.sweep("market", conduct=["heirs.py:Heir", "heirs.py:Own"], traitors=1, periods=1, out="market")
    edit_manifest("market", store_former_factor)
    row = FormerDefault("agents.conducts.misreport:Misreport", "factor", 2.0, last_revision=0)
    monkeypatch.setattr(former_defaults, "FORMER_DEFAULTS", [row])
    runs = accord.Result.open("market").runs
    assert runs["conduct"].tolist() == ["heirs.py:Heir(factor=2.0)", "heirs.py:Own"]
    assert [rebuild_model(row).scenario.conduct.factor for row in runs.to_dict("records")] == [2.0, 1.3]


def test_a_default_with_an_absolute_path_reaches_neither_the_manifest_nor_a_bundle():
    Path("wealth.py").write_text(WEALTH.format(start="5, data=__file__ + '.csv'"))
    result = accord.sweep("wealth.py:Wealth", max_steps=1, out="wealth")
    with ZipFile(bundle("wealth", "wealth.zip")) as archive:
        (name,) = (name for name in archive.namelist() if name.endswith("manifest.json"))
        texts = [archive.read(name).decode(), Path("wealth/manifest.json").read_text()]
    assert not any("wealth.py.csv" in text for text in texts)
    assert result.manifest["plan"]["settings"]["shared"]["start"] == 5


def test_a_sweep_names_a_changed_default_and_continues_with_its_former_value():
    def store_other_shouts(manifest):
        manifest["plan"]["scenario"]["properties"]["shouts"]["default"] = 150
        manifest["plan"]["settings"]["shared"]["shouts"] = 150

    accord.sweep("market", periods=1, out="market")
    edit_manifest("market", store_other_shouts)
    with pytest.raises(
        accord.InputError, match=r"the default of shouts has changed .*; add shouts=150 to continue"
    ):
        accord.sweep("market", periods=1, replicates=2, out="market")
    assert accord.sweep("market", periods=1, shouts=150, replicates=2, out="market").runs[
        "shouts"
    ].tolist() == [150, 150]


def test_the_report_of_an_older_folder_names_the_version_that_repeats_it(blank_figures):
    unpack_archive("0140_defaults")
    assert "To get the same runs, use accord 0.14.0." in accord.Result.open("weights").report().read_text()


@pytest.mark.filterwarnings("ignore::accord.experiments.replays.replaying.VersionWarning")
def test_the_folder_of_a_users_model_keeps_a_default_that_the_user_has_edited():
    Path("wealth.py").write_text(WEALTH.format(start=5))
    accord.sweep("wealth.py:Wealth", max_steps=1, out="wealth")
    Path("edited").mkdir()
    Path("edited/wealth.py").write_text(WEALTH.format(start=7))

    assert accord.Result.open("wealth").replay(0, "edited/wealth.py:Wealth").outcome()["wealth"] == 10
    assert accord.Result.open("wealth", "edited/wealth.py:Wealth").runs["start"].tolist() == [5]


@pytest.mark.filterwarnings("ignore::accord.experiments.replays.replaying.VersionWarning")
def test_a_folder_with_a_removed_parameter_replays():
    unpack_archive("0140_defaults")
    result = accord.Result.open("weights")
    assert result.runs["weights"].tolist() == ["metropolis"] * 2
    assert list_replayed(result, "efficiency") == result.runs["efficiency"].tolist()
    assert reopened(result, 1, models).scenario(models["settlement"]).traitors == 1
    assert result.robustness("efficiency", rule=["median"]).size


def test_a_study_with_old_names_keeps_its_table_and_its_figure(blank_figures):
    unpack_archive("0140_defaults")
    accord.Result.open("old-names").report()
    assert Path("old-names/tables/consensus-rounds.csv").is_file()
    assert Path("old-names/figures/consensus-rounds.png").is_file()


def test_the_new_names_of_figures_and_measures_exist():
    old = {
        "figures": ["double-auction", "efficiency", "power-network", "rounds"],
        "measures": ["double-auction", "rounds", "threshold"],
    }
    manifest = {"study": deepcopy(old)}
    migrate_manifest(manifest, None)
    assert {*manifest["study"]["figures"]} <= {*figures} - {*old["figures"]}
    assert {*manifest["study"]["measures"]} <= {*measures} - {*old["measures"]}
    assert len({*manifest["study"]["figures"]}) + len({*manifest["study"]["measures"]}) == 7
