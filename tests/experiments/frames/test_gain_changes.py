"""The changes of gains: their baselines, their columns, and the ways in which a folder can come about."""

import zipfile

import mesa
import numpy as np
import pandas as pd
import pytest
from accord import InputError, Society, attack, compare, fit, sensitivity, sweep, threshold
from accord.analysis.measures import measures
from accord.experiments import Result, bundle, merge
from accord.experiments.designs.design import paired
from accord.experiments.frames.gain_changes import find_change, list_changes, list_group_changes
from accord.models import Market
from accord.models.deals.party_gains import GAINS_COLUMN
from accord.models.seeds import Seed
from pandas.testing import assert_frame_equal

MARKET = {"valuation": "uniform(buyers=4, sellers=3)", "conduct": "bluff(share=0.4)", "periods": 1}
SEEDED = {"replicates": 3, "seed": 2}
SHOP = {"network": "complete(n=4)", "placement": "first", "conduct": "stubborn(value=7)", "max_steps": 1}


class Clerk(mesa.Agent):
    pass


class Shopper(mesa.Agent):
    pass


class Shop(Society):
    """Each shopper gains 10 times its node, and pays the price that it hears to the clerk at node 0."""

    def __init__(self, oddity="", reporter="", **settings):
        clerks = 1 + settings.get("traitors", 0) if oddity == "classes" else 1
        super().__init__(lambda node, _: Clerk if node < clerks else Shopper, **settings)
        self.agents.set("price", 4.0)
        has_traitors = self.at[0].is_traitor
        if oddity == "links" and has_traitors:
            self.rewire(self.at[1], self.at[2], None)
        if oddity == "failure" and not has_traitors:
            raise ValueError("no traitor")
        if oddity == "theft" and has_traitors:  # whatever the conduct is
            self.at[1].gain -= 6
        if oddity == "reads conduct" and "9" in str(settings["conduct"]):
            self.at[1].gain += 300
        self.datacollector = mesa.DataCollector(agent_reporters={reporter: lambda _: 77} if reporter else {})

    def step(self):
        for shopper in self.at[1:]:
            price = self.hear(shopper, self.at[0], "price")
            shopper.gain += 10 * shopper.node - price
            self.at[0].gain += price
        self.datacollector.collect(self)


def select_changes(result):
    return result.runs[list_changes(result.runs)]


@pytest.fixture(scope="module")
def market():
    return sweep("market", MARKET, traitors=[0, 2], record=["parties"], **SEEDED)


def test_the_changes_are_means_of_each_partys_own_change(market):
    parties = market.parties.merge(market.settings, on="run")
    before = parties.query("traitors == 0").set_index(["replicate", "party"])["gain"]
    parties["change"] = parties["gain"] - parties.join(before.rename("own"), on=["replicate", "party"])["own"]
    assert parties["change"].abs().sum() > 0

    for side, is_traitor in (("honest", False), ("traitor", True)):
        for ending, buys in (("", [True, False]), ("_buyer", [True]), ("_seller", [False])):
            members = parties[(parties["traitor"] == is_traitor) & parties["buys"].isin(buys)]
            expected = members.groupby("run")["change"].mean().reindex(market.runs["run"])
            np.testing.assert_allclose(market.runs[f"{side}_change{ending}"], expected, atol=1e-12)
    assert market.to_pandas("nodes")["change"].tolist() == parties["change"].tolist()


def test_a_selection_keeps_the_changes_without_the_baselines(market):
    selection = market.select(traitors=2)
    assert_frame_equal(select_changes(selection), select_changes(market)[3:].reset_index(drop=True))
    nodes = market.to_pandas("nodes").query("traitors == 2")
    assert selection.to_pandas("nodes")["change"].tolist() == nodes["change"].tolist()
    assert find_change(selection.runs, "honest_gain") == "honest_change"


def test_the_changes_are_described_and_the_stored_gains_are_hidden(market):
    assert [*market.columns["runs"]][-6:] == [*market.runs.columns[-6:]] == list_changes(market.runs)
    assert "buyer" in market.columns["runs"]["traitor_change_buyer"].meaning
    assert GAINS_COLUMN not in {*market.runs, *market.columns["runs"], *Market(rng=1).run().recorded().run}


@pytest.mark.heavy
@pytest.mark.filterwarnings("ignore::accord.core.errors.SettingWarning")
def test_grown_merged_and_bundled_folders_have_the_same_changes(market, tmp_path):
    alone = sweep("market", MARKET, traitors=[2], **SEEDED, out=tmp_path / "grown")
    assert select_changes(alone).isna().all(axis=None)
    assert compare(alone, market.select(traitors=2)).empty
    with pytest.raises(InputError, match="list both the old and the new levels of traitors"):
        sweep("market", MARKET, traitors=0, **SEEDED, out=tmp_path / "grown")
    grown = sweep("market", MARKET, traitors=[0, 2], **SEEDED, out=tmp_path / "grown")

    for part in ("1/2", "2/2"):
        sweep("market", MARKET, traitors=[0, 2], **SEEDED, out=tmp_path / "parts", part=part)
    with zipfile.ZipFile(bundle(tmp_path / "grown")) as archive:
        archive.extractall(tmp_path / "unpacked")
    unpacked = next((tmp_path / "unpacked").rglob("manifest.json")).parent

    for result in (grown, merge(tmp_path / "parts"), Result.open(unpacked)):
        assert_frame_equal(select_changes(result), select_changes(market))


@pytest.mark.usefixtures("copied_workers")
def test_several_workers_give_the_same_changes(market):
    result = sweep("market", MARKET, traitors=[0, 2], **SEEDED, workers=2)
    assert_frame_equal(select_changes(result), select_changes(market))


@pytest.mark.parametrize(
    "design",
    [
        MARKET | {"traitor_share": [0, 0.3]},
        paired(MARKET | {"traitors": [0, 2], "traitor_share": [0, 0.3]}),
        paired(MARKET | {"traitors": [0, 2], "conduct": ["silent", MARKET["conduct"]]}),
    ],
)
def test_other_ways_to_state_the_baseline_give_the_same_changes(market, design):
    assert_frame_equal(select_changes(sweep("market", design, **SEEDED)), select_changes(market))


def test_against_a_control_without_traitors_the_changes_appear_as_themselves(market):
    changes = sweep("market", MARKET, traitors=2, control={"traitors": 0}, **SEEDED).changes()
    expected = select_changes(market.select(traitors=2))
    assert expected["traitor_change"].notna().all()
    assert_frame_equal(changes[expected.columns], expected)


def test_the_measure_of_liars_compares_the_same_parties_with_a_control_without_traitors(market):
    table = measures["liars"].of(sweep("market", MARKET, traitors=2, control={"traitors": 0}, **SEEDED))
    changes = ["honest_change", "traitor_change"]
    expected = market.select(traitors=2).runs[changes].mean()
    assert table.query("traitors == 2")[changes].iloc[0].tolist() == pytest.approx(expected.tolist())


def test_a_run_is_compared_only_with_its_own_setting(market):
    result = sweep("market", MARKET | {"periods": [2, 1]}, traitors=[2, 0], **SEEDED)
    assert_frame_equal(
        select_changes(result.select(periods=1, traitors=2)), select_changes(market.select(traitors=2))
    )


def test_a_batch_of_markets_stores_the_gains_of_single_runs(monkeypatch):
    pytest.importorskip("numba")
    monkeypatch.setattr("accord.models.market.batch.is_worthwhile", lambda *_: True)
    scenario = Market.Scenario(valuation=MARKET["valuation"], periods=2, shouts=20)
    seeds = [Seed(1, replicate) for replicate in range(2)]
    singles = [Market(scenario, rng=seed).run().recorded().hidden[GAINS_COLUMN] for seed in seeds]
    assert Market.run_columns(scenario, seeds, ()).hidden[GAINS_COLUMN] == singles
    assert singles[0] != singles[1]


def test_a_negotiation_with_roles_has_the_changes_of_each_role():
    settings = {"network": "star(n=4)", "domain": "trade(value=80, cost=30)", "placement": "first"}
    roles = [{"0": "seller", "*": "buyer"}]
    result = sweep(
        "negotiation", settings, roles=roles, conduct="bluff(share=0.4)", traitors=[0, 1], record="parties"
    )
    run = result.runs.iloc[1]
    assert run["honest_change_buyer"] < 0
    assert run["traitor_change_seller"] == pytest.approx(-3 * run["honest_change_buyer"])
    assert run[["honest_change_seller", "traitor_change_buyer"]].isna().all()
    nodes = result.to_pandas("nodes")
    assert nodes.iloc[:, -1].tolist() == nodes["role"].tolist() == ["seller", "buyer", "buyer", "buyer"] * 2
    assert nodes["change"].tolist() == pytest.approx(
        [0] * 4 + [run["traitor_change"]] + [run["honest_change"]] * 3
    )


def test_a_society_has_the_changes_of_each_class():
    result = sweep(Shop, SHOP, traitors=[0, 1], record="parties")
    runs = result.runs
    assert list_group_changes(runs, "honest_change") == ["honest_change_Clerk", "honest_change_Shopper"]
    assert find_change(runs, "honest_gain_Shopper") == "honest_change_Shopper"
    assert select_changes(result).iloc[1].dropna().to_dict() == {
        "honest_change": -3,
        "traitor_change": 9,
        "honest_change_Shopper": -3,
        "traitor_change_Clerk": 9,
    }
    assert result.to_pandas("nodes")["change"].tolist() == [0, 0, 0, 0, 9, -3, -3, -3]


@pytest.mark.parametrize("oddity", ["classes", "links", "failure"])
def test_the_changes_are_missing_without_a_run_of_the_same_parties(oddity):
    result = sweep(Shop, SHOP, traitors=[0, 1], oddity=oddity, record="parties").select(traitors=1)
    assert result.runs["status"].tolist() == ["ok"]
    assert select_changes(result).isna().all(axis=None)
    assert result.to_pandas("nodes")["change"].isna().all()


def test_an_honest_control_is_no_baseline():
    settings = SHOP | {"oddity": "theft", "conduct": [SHOP["conduct"], "honest"]}
    assert sweep(Shop, settings, traitors=1).runs["honest_change"].isna().all()
    assert sweep(Shop, settings, traitors=[0, 1]).select(traitors=1).runs["honest_change"].tolist() == [
        -5,
        -2,
    ]


def test_the_baseline_has_the_conduct_of_the_run():
    settings = SHOP | {"oddity": "reads conduct", "conduct": ["stubborn(value=7)", "stubborn(value=9)"]}
    assert sweep(Shop, settings, traitors=[0, 1]).select(traitors=1).runs["honest_change"].tolist() == [
        -3,
        -5,
    ]


def test_a_society_takes_no_baseline_with_another_conduct():
    conducts = ["stubborn(value=7)", "stubborn(value=9)"]
    design = paired(SHOP | {"oddity": "reads conduct", "traitors": [0, 1], "conduct": conducts})
    assert select_changes(sweep(Shop, design)).iloc[1].isna().all()


@pytest.mark.heavy
def test_an_attack_on_a_society_makes_a_baseline_for_each_conduct():
    factors = SHOP | {
        "oddity": "reads conduct",
        "traitors": 1,
        "conduct": ["stubborn(value=7)", "stubborn(value=9)"],
    }
    answer = attack(Shop, factors, "honest_change", smallest=True, budget=4, replicates=1, checks=2)
    assert {*answer.strategies["value"]} == {-3, -5}


@pytest.mark.heavy
def test_robustness_gives_a_societys_baseline_the_other_conduct():
    result = sweep(Shop, SHOP, oddity="reads conduct", traitors=[0, 1], replicates=2).select(traitors=1)
    table = result.robustness("honest_change", conduct=["stubborn(value=9)"])
    assert table[["before", "after"]].to_numpy().tolist() == [[-3, -5]]


@pytest.mark.heavy
def test_a_reporter_keeps_the_name_of_a_change():
    runs = sweep(Shop, SHOP, traitors=[0, 1], reporter="honest_change").runs
    assert runs["honest_change"].tolist() == [77, 77]
    assert (find_change(runs, "honest_gain"), runs["traitor_change"][1]) == (None, 9)

    result = sweep(Shop, SHOP, traitors=[0, 1], reporter="change", record="parties")
    assert result.runs["honest_change"].tolist() == [0, -3]
    assert {*result.to_pandas("nodes")["change"]} == {77}


def test_other_models_have_no_changes():
    assert not list_changes(sweep("matching", traitors=[0, 1]).runs)


@pytest.mark.heavy
def test_a_threshold_makes_the_baselines_of_a_society():
    """Each shopper pays the lie instead of 4, and thus loses more than 2.5 from a lie of 7 on."""
    factors = SHOP | {"traitors": 1, "conduct.value": [5, 6, 7, 8], "conduct": "stubborn"}
    answer = threshold(Shop, "conduct.value", response="honest_change >= -2.5", factors=factors, runs=20)
    assert (answer.shares["successes"] > 0).tolist() == (answer.shares["conduct.value"] < 7).tolist()
    assert answer.table.loc[0, ["threshold_low", "threshold_high", "failed"]].tolist() == [6, 7, 0]


@pytest.mark.heavy
@pytest.mark.parametrize(("factor", "levels"), [("traitors", [0, 1]), ("traitor_share", [0, 0.2])])
def test_a_threshold_makes_the_baselines_of_a_negotiation(factor, levels):
    star = {"network": "star(n=5)", "domain": "trade(value=80, cost=30)", "placement": "first"}
    factors = star | {"conduct": "bluff(share=0.4)", factor: levels}
    answer = threshold("negotiation", factor, response="honest_change > -12", factors=factors, runs=12)
    assert answer.table.loc[0, ["trend", "failed"]].tolist() == ["falls", 0]


def test_a_threshold_asks_for_the_number_of_traitors():
    with pytest.raises(InputError, match="as in traitors=2"):
        threshold("market", "periods", response="honest_change > -1", factors={"periods": [1, 2]}, runs=10)


@pytest.mark.parametrize(("model", "settings"), [("market", MARKET), (Shop, SHOP)])
def test_tools_without_baselines_refuse_a_change(model, settings, tmp_path):
    reason = "cannot use honest_change, because it does not give each run a partner without traitors"
    with pytest.raises(InputError, match=f"until {reason}"):
        sweep(model, settings, traitors=[0, 1], replicates=2, until={"honest_change": 1})
    for response in ("honest_change", "honest_change > -1"):
        with pytest.raises(InputError, match=f"sensitivity {reason}"):
            sensitivity(model, settings | {"traitors": "0..2"}, response=response, out=tmp_path)
    with pytest.raises(InputError, match=f"fit {reason}"):
        fit(model, settings | {"traitors": "1..2"}, pd.DataFrame({"honest_change": [-1, -2, -4]}), runs=100)


def test_until_accepts_a_reporter_with_the_name_of_a_change():
    result = sweep(
        Shop, SHOP, traitors=1, reporter="honest_change", replicates=2, until={"honest_change": 1}, most=2
    )
    assert result.runs["honest_change"].tolist() == [77, 77]
