"""A sweep on a page has the same runs as the command that it shows."""

import shlex
from pathlib import Path

import accord
import mesa
import pandas as pd
import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.small_sweep import SmallSweep
from accord.analysis.browser.sweep_results import results_of
from accord.analysis.runs.headlines import find_headlines
from accord.core.errors import InputError
from accord.experiments.designs.levels import read_levels
from accord.experiments.user_code.loading import load_model
from accord.models.catalogue import models
from accord.models.mesa_model.model import MesaModel
from mesa.examples import BoltzmannWealth
from scipy import stats

SETTINGS = {"network": "florentine-families", "conduct": "stubborn(value=2)", "max_steps": "50"}


@pytest.fixture
def playback() -> Playback:
    return Playback(models["averaging"], Address("averaging", SETTINGS, seed=3))


@pytest.mark.heavy
def test_the_command_has_the_same_runs(playback: Playback) -> None:
    sweep = SmallSweep(playback, {"traitors": "0..2", "rule": "linear,w-msr"}, 2)
    assert list(sweep.compute()) == list(range(1, 13))
    _, _, model, *settings = shlex.split(sweep.command)
    settings, (_, replicates, _, seed, *_) = settings[:-7], settings[-7:]
    factors = {name: [*read_levels(text)] for name, _, text in (each.partition("=") for each in settings)}
    runs = accord.sweep(model, factors, replicates=int(replicates), seed=int(seed)).runs
    for column, traitors in enumerate((0, 1, 2)):
        for row, rule in enumerate(("linear", "w-msr")):
            expected = runs[(runs["traitors"] == traitors) & (runs["rule"] == rule)]
            assert [str(each.verdict["validity"]) for each in sweep.runs((column, row))] == expected[
                "validity"
            ].tolist()


def test_a_parameter_of_a_part_varies_and_its_other_parameters_stay() -> None:
    settings = {"network": "watts-strogatz(n=12, k=6, p=0.3)", "max_steps": "2"}
    sweep = SmallSweep(
        Playback(models["averaging"], Address("averaging", settings)), {"network.n": "10,14"}, 1
    )
    list(sweep.compute())
    networks = [Playback(models["averaging"], sweep.runs((at,))[0].address).scenario.network for at in (0, 1)]
    assert [(each.n, each.k, each.p) for each in networks] == [(10, 6, 0.3), (14, 6, 0.3)]


def test_a_run_can_be_opened(playback: Playback) -> None:
    sweep = SmallSweep(playback, {"traitors": "1"}, 3)
    list(sweep.compute())
    run = sweep.runs((0,))[2]
    assert run.address.replicate == 2
    again = Playback(models["averaging"], run.address)
    again.go(50)
    assert {name: each.status for name, each in again.model.verdict.items()} == run.verdict


def test_an_interrupted_sweep_continues(playback: Playback) -> None:
    sweep = SmallSweep(playback, {"traitors": "0,1"}, 3)
    for finished in sweep.compute():
        if finished == 2:
            break
    assert list(sweep.compute()) == [3, 4, 5, 6]
    assert [len(sweep.runs((place,))) for place in (0, 1)] == [3, 3]


def test_the_map_shows_the_share_of_runs(playback: Playback) -> None:
    sweep = SmallSweep(playback, {"traitors": "0,2", "rule": "linear"}, 2)
    list(sweep.compute())
    data = sweep.option("validity")["series"][0]["data"]
    assert [each["value"] for each in data] == [[0, 0, 1.0], [1, 0, 0.0]]
    assert [each["label"]["formatter"] for each in data] == ["100%", "0%"]
    assert (
        data[1]["name"]
        == "number of traitors = 2, update rule = Linear: 0% of 2 runs (95 % interval 0 % to 84 %)"
    )


def test_one_factor_gives_a_curve_with_intervals() -> None:
    playback = Playback(models["market"], Address("market", {"periods": "2", "conduct": "breach"}))
    sweep = SmallSweep(playback, {"traitors": "8,3"}, 4)
    list(sweep.compute())
    curve, bars = sweep.option("efficiency")["series"]
    assert curve["type"] == "line"
    assert [point["go"] for point in curve["data"]] == [[1], [0]]
    runs = accord.sweep(
        "market", {"periods": 2, "conduct": "breach", "traitors": [3, 8]}, replicates=4, seed=0
    ).runs
    for point, bar, (traitors, values) in zip(
        curve["data"], bars["data"], runs.groupby("traitors")["efficiency"], strict=True
    ):
        assert point["value"] == pytest.approx([traitors, values.mean()])
        low, high = stats.t.interval(0.95, 3, values.mean(), values.sem())
        assert bar["coords"] == [[traitors, pytest.approx(low)], [traitors, pytest.approx(high)]]


def test_levels_that_are_not_numbers_are_not_joined(playback: Playback) -> None:
    sweep = SmallSweep(playback, {"rule": "linear,w-msr"}, 2)
    list(sweep.compute())
    option = sweep.option("validity")
    assert option["xAxis"]["data"] == ["Linear", "W-MSR"]
    assert option["series"][0]["lineStyle"]["width"] == 0
    assert option["series"][1]["data"][0]["coords"] == [[0, pytest.approx(0.025**0.5)], [0, 1]]


@pytest.mark.parametrize(
    ("varied", "replicates", "told"),
    [
        ({"traitors": "0..4"}, 1000, "5,000 runs: a page computes"),
        ({"traitors": "0..99"}, 1, "traitors=14"),
        ({"traitors": "0,("}, 1, "lacks a bracket"),
        ({"traitors": "0,1"}, 0, "0 runs"),
    ],
)
def test_an_invalid_sweep_is_refused(playback: Playback, varied: dict, replicates: int, told: str) -> None:
    with pytest.raises(InputError) as error:
        SmallSweep(playback, varied, replicates)
    assert told in str(error.value)


def test_runs_without_a_clear_result_are_marked_and_counted() -> None:
    address = Address("sampling", {"voters": "100", "max_steps": "60"})
    sweep = SmallSweep(Playback(models["sampling"], address), {"traitors": "0,30"}, 2)
    list(sweep.compute())
    last = {
        name: sweep.option(name)["series"][0]["data"][1] for name in ("agreement", "termination", "steps")
    }
    assert [each["label"]["formatter"] for each in last.values()] == ["not tested", "0–100%", "≥ 60"]
    assert last["agreement"]["value"] == [30, None]
    assert sweep.texts((1,), "agreement") == ["not tested"] * 2
    assert "2 did not test this" in sweep.endings("agreement")


@pytest.mark.heavy_except("two-generals")
@pytest.mark.parametrize("name", list(models))
def test_the_map_of_each_model_starts_with_its_headlines(name: str) -> None:
    sweep = SmallSweep(Playback(models[name], Address(name)), {"max_steps": "2"}, 1)
    assert sweep.results[: len(models[name].headlines)] == list(models[name].headlines)
    assert not sweep.option(sweep.results[0])["series"][0]["data"]
    list(sweep.compute())
    for shown in sweep.results:
        assert sweep.title(shown)
        assert len(sweep.option(shown)["series"][0]["data"]) == len(sweep.texts((0,), shown)) == 1


def test_the_map_of_a_mesa_model_shows_its_reporters() -> None:
    kind = MesaModel.of(BoltzmannWealth)
    sweep = SmallSweep(Playback(kind, Address("wealth", {"max_steps": "3"})), {"n": "5,9"}, 1)
    assert sweep.results == ["steps"]
    list(sweep.compute())
    assert sweep.results == ["Gini", "Wealth", "wealth", "steps"]
    assert sweep.title("Gini") == "Gini"
    ginis = accord.sweep(BoltzmannWealth, {"n": [5, 9], "max_steps": 3}, seed=0).runs["Gini"]
    assert [each["value"][1] for each in sweep.option("Gini")["series"][0]["data"]] == pytest.approx(
        ginis.tolist()
    )


def test_the_map_has_the_headlines_that_fit_its_runs() -> None:
    settings = {"periods": "2", "escrow": "false", "conduct": "breach", "traitors": "8"}
    sweep = SmallSweep(Playback(models["market"], Address("market", settings)), {"traitors": "8"}, 1)
    list(sweep.compute())
    assert sweep.results[:2] == ["honest_gain", "stolen"]


def test_the_map_has_the_changes_of_a_stored_sweep_in_place_of_the_gains() -> None:
    settings = {"network": "ring(n=5)", "conduct": "bluff(share=0.4)"}
    playback = Playback(models["negotiation"], Address("negotiation", settings, seed=3))
    sweep = SmallSweep(playback, {"traitors": "2,0", "deadline": "5,20"}, 2)
    list(sweep.compute())
    assert sweep.results.index("traitor_change") < sweep.results.index("honest_gain")

    runs = accord.sweep("negotiation", settings, traitors=[2, 0], deadline=[5, 20], replicates=2, seed=3).runs
    means = runs.groupby(["traitors", "deadline"], sort=False)["honest_change"].mean()
    shown = [item["value"][-1] for item in sweep.option("honest_change")["series"][0]["data"]]
    assert shown == pytest.approx(means.tolist())
    assert shown[0] != 0


def test_a_society_offers_the_gains_of_both_sides() -> None:
    kind = load_model(f"{Path(__file__).parents[1] / 'own_models/firms.py'}:Firms")
    assert results_of(kind) == ["honest_gain", "traitor_gain", "edges", "steps"]


@pytest.mark.parametrize(
    ("given", "varied", "traitors"),
    [
        ({"traitors": "1"}, {"traitor_share": "0.2,0.3"}, ["2", "3"]),
        ({"traitor_share": "0.2"}, {"traitors": "1,3"}, ["1", "3"]),
        ({"traitor_share": "0.2"}, {"network.n": "5,20"}, ["1", "4"]),
    ],
)
def test_the_share_and_the_number_of_traitors_replace_each_other(given, varied, traitors) -> None:
    address = Address("averaging", {"network": "ring(n=10)", "max_steps": "2", **given})
    sweep = SmallSweep(Playback(models["averaging"], address), varied, 1)
    list(sweep.compute())
    assert [sweep.runs((level,))[0].address.settings["traitors"] for level in (0, 1)] == traitors


def test_the_warnings_are_those_of_the_command() -> None:
    playback = Playback(models["averaging"], Address("averaging", {"max_steps": "2"}))
    with pytest.warns(UserWarning, match="nodes") as issued:
        accord.sweep("averaging", {"network": ["ring", "star"], "max_steps": 2})
    assert SmallSweep(playback, {"network": "ring,star"}, 1).warnings == [
        str(warning.message) for warning in issued
    ]


@pytest.mark.parametrize(("gain", "first"), [(0.3, "honest_gain"), (0.0, "trust")])
def test_a_society_opens_on_its_gain_or_first_reporter(gain: float, first: str) -> None:
    runs = pd.DataFrame({"edges": [5], "trust": [0.2], "anger": [0.7], "honest_gain": [gain]})
    assert results_of(load_model(accord.Society), runs)[0] == first


class Lottery(accord.Society):
    def __init__(self, **settings):
        super().__init__(**settings)
        self.datacollector = mesa.DataCollector({"trust": lambda model: 0.2})

    def step(self):
        if self.random.random() < 0.3:
            self.at[0].gain += 7
        self.datacollector.collect(self)


def test_a_late_gain_replaces_the_chart_only_at_the_end() -> None:
    playback = Playback(load_model(Lottery), Address("lottery", {"network": "ring(n=4)"}))
    sweep = SmallSweep(playback, {"max_steps": "1"}, 8)
    assert [sweep.results[0] for _ in sweep.compute()] == ["trust"] * 7 + ["honest_gain"]
    assert "1.75" in sweep.texts((0,), "honest_gain")


def test_a_varied_parameter_of_a_part_is_no_result() -> None:
    playback = Playback(load_model(Lottery), Address("lottery", {"network": "ring(n=4)", "max_steps": "1"}))
    sweep = SmallSweep(playback, {"network.n": "4,5"}, 1)
    list(sweep.compute())
    assert "trust" in sweep.results
    assert "network.n" not in sweep.results


def test_a_warning_names_the_setting_that_fixes_the_seed() -> None:
    playback = Playback(MesaModel.of(BoltzmannWealth), Address("wealth", {"model_seed": "7"}))
    sweep = SmallSweep(playback, {"max_steps": "1"}, 2)
    list(sweep.compute())
    assert sweep.warnings[-1].endswith("set model_seed to None")


@pytest.mark.parametrize(
    ("varied", "changes", "seed", "fits"),
    [
        ({"traitors": "0,2"}, {"traitors": "5"}, 3, True),
        ({"traitors": "0,2"}, {"mechanism": "merkle"}, 3, False),
        ({"traitors": "0,2"}, {"pairs": "2"}, 3, False),
        ({"traitors": "0,2"}, {}, 4, False),
        ({"mechanism.size": "1,2"}, {"mechanism": "quorum(size=3)"}, 3, True),
        ({"mechanism.size": "1,2"}, {"mechanism": "merkle"}, 3, False),
        ({"mechanism": "quorum,merkle"}, {"mechanism": "quorum(size=3)"}, 3, False),
        ({"mechanism": "quorum(size=1),quorum(size=3)"}, {}, 3, True),
        ({"mechanism": "quorum(size=1),quorum(size=3)"}, {"mechanism": "merkle"}, 3, True),
        ({"mechanism.size": "1,2"}, {"traitors": "0"}, 3, False),
    ],
)
def test_a_sweep_fits_the_runs_that_differ_only_in_its_factors(varied, changes, seed, fits) -> None:
    kind = models["price-ledger"]
    sweep = SmallSweep(Playback(kind, Address("price-ledger", {"traitors": "6"}, 3)), varied, 2)
    list(sweep.compute())
    assert sweep.fits(Playback(kind, Address("price-ledger", {"traitors": "6", **changes}, seed))) is fits
    assert sweep.fits(Playback(kind, sweep.runs((0,))[1].address))


def test_a_sweep_ends_on_the_lead_of_its_plot() -> None:
    playback = Playback(models["averaging"], Address("averaging", {"network": "ring(n=5)"}))
    sweep = SmallSweep(playback, {"network.n": "4,7"}, 1)
    list(sweep.compute())
    result = accord.sweep("averaging", network=["ring(n=4)", "ring(n=7)"], seed=0)
    assert sweep.results[0] == find_headlines(result).names[0] == "steps"


def test_a_curve_has_no_interval_where_no_price_can_be_false() -> None:
    address = Address("price-ledger", {"network": "complete(n=7)", "pairs": "1", "traitors": "1"}, seed=1)
    sweep = SmallSweep(Playback(models["price-ledger"], address), {"mechanism": "merkle,quorum"}, 2)
    list(sweep.compute())
    bars = sweep.option("false_share")["series"][1]["data"]
    assert [bar["coords"][0][0] for bar in bars] == [1]


def test_a_mean_by_role_states_its_weights() -> None:
    address = Address("market", {"conduct": "breach", "periods": "1"}, seed=1)
    sweep = SmallSweep(Playback(models["market"], address), {"traitors": "0,4"}, 4)
    assert not sweep.list_notes("honest_change_buyer")
    list(sweep.compute())
    definition, sentence = sweep.list_notes("honest_change_buyer")
    assert "gives each run equal weight" in sentence
    assert sweep.list_notes("honest_change") == [definition]


def test_a_result_has_the_cautions_of_a_stored_sweep() -> None:
    playback = Playback(models["negotiation"], Address("negotiation", {"domain": "trade"}, seed=1))
    sweep = SmallSweep(playback, {"deadline": "5,40"}, 10)
    assert sweep.list_result_cautions("issue_price") == []
    list(sweep.compute())
    (caution,) = sweep.list_result_cautions("issue_price")
    assert "of the agreed price cover only runs with a deal (20 % to 50 %" in caution.plain
    assert "omit runs without a deal" in sweep.list_notes("issue_price")[0]
    assert sweep.list_result_cautions("total_gain") == []


def test_a_latency_has_the_caution_about_the_first_election() -> None:
    settings = {"protocol": "raft(initial_election=true)", "commands": "4"}
    playback = Playback(models["servers"], Address("servers", settings, seed=1))
    sweep = SmallSweep(playback, {"protocol.patience": "10,20"}, 1)
    list(sweep.compute())
    assert "first election" in sweep.list_result_cautions("latency")[0]
    assert sweep.list_result_cautions("latency_median") == []


@pytest.mark.parametrize(
    ("model", "settings", "varied", "note"),
    [
        (
            "generals",
            {"network": "wheel(n=7)", "f": "2"},
            {"traitors": "0,1"},
            "Outside the proven bounds: 2 of 2 runs.",
        ),
        ("generals", {}, {"network": "complete(n=4),complete(n=5)"}, "(n = 5) has 5 nodes and 10 links."),
        (
            "market",
            {"periods": "1", "conduct": "breach"},
            {"traitors": "2,4"},
            "add traitors=0 to the sweep.",
        ),
    ],
)
def test_a_comparison_has_the_notes_of_its_command(
    model: str, settings: dict, varied: dict, note: str
) -> None:
    sweep = SmallSweep(Playback(models[model], Address(model, settings)), varied, 1)
    list(sweep.compute())
    assert note in " ".join(sweep.list_notes(sweep.results[0]))


def test_a_caution_can_depend_on_a_derived_result() -> None:
    settings = {"conduct": "crash(at=20)", "commands": "20", "max_steps": "60", "allow_below_bound": "true"}
    sweep = SmallSweep(Playback(models["servers"], Address("servers", settings)), {"traitors": "3"}, 1)
    list(sweep.compute())
    assert any("lost a quorum for good" in warning for warning in sweep.warnings)


@pytest.mark.parametrize("rows", [{}, {"rule": "linear"}], ids=["curve", "map"])
def test_an_unfinished_cell_says_how_many_runs_it_has(playback: Playback, rows: dict[str, str]) -> None:
    sweep = SmallSweep(playback, {"traitors": "0,1", **rows}, 2)
    computing = sweep.compute()
    for _ in range(3):
        next(computing)
    finished, unfinished = sweep.option("final_error")["series"][0]["data"]
    assert "n =" not in finished["label"]["formatter"]
    assert unfinished["label"]["formatter"].endswith("\nn = 1 of 2")
    for text in (unfinished["name"], unfinished["row"]["Runs"], unfinished["tooltip"]["formatter"]):
        assert "1 run not yet computed" in text
