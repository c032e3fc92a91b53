"""A figure has words for its reader, a caption with the methods, and hints only in the log."""

import accord
import mesa
import pytest
from accord.analysis.vocabulary.definitions import define_in_words
from matplotlib.figure import Figure

ATTACKS = {"traitors": [0, 1], "rule": ["linear", "median"], "conduct": "byzantine", "max_steps": 3}


@pytest.fixture(scope="module")
def ledger():
    mechanisms = ["quorum(size=2)", "trimmed-averaging(2)"]
    networks = {"my_torus": "torus(rows=3, columns=3)", "pH-ring": "ring(n=9)"}
    factors = {"traitors": [0, 1], "mechanism": mechanisms, "network": networks, "pairs": [1, 2]}
    return accord.sweep("price-ledger", factors, replicates=2, seed=1)


@pytest.mark.heavy
def test_rows_and_columns_are_named_once_and_keep_their_keys(ledger):
    grid = ledger.plot("true_share")
    assert [ax.get_title() for ax in grid.axes.flat] == ["Network: my_torus", "Network: pH-ring", "", ""]
    assert [text.get_text() for ax in grid.axes.flat for text in ax.texts] == [
        "Bargaining pairs: 1",
        "Bargaining pairs: 2",
    ]
    assert list(grid.axes_dict)[-1] == (2, "ring(n=9)")

    grid.set_titles("{row_name}")
    assert [ax.get_title() for ax in grid.axes.flat] == ["1", "1", "2", "2"]
    assert not any(ax.texts for ax in grid.axes.flat)


@pytest.mark.parametrize(
    "names",
    [
        ["trimmed-averaging(f=2)", "quorum"],
        ["Trimmed averaging (f = 2)", "Quorum (size = 2)"],
    ],
)
def test_levels_keep_typed_parameters_and_can_be_chosen_by_text_or_words(ledger, names):
    palette = dict(zip(names, ["red", "green"], strict=True))
    grid = ledger.select(pairs=1, network="ring(n=9)").plot(hue_order=names, palette=palette)
    assert [text.get_text() for text in grid.legend.get_texts()] == [
        "Trimmed averaging (f = 2)",
        "Quorum (size = 2)",
    ]
    assert [line.get_color() for line in grid.ax.lines] == ["red", "green"]


def test_the_caption_defines_the_result_and_the_method():
    factors = {"channel": "loss", "channel.p": [0, 0.1], "protocol": "pbft", "commands": 2}
    grid = accord.sweep("servers", factors, replicates=4, seed=1).plot("latency_median")
    assert grid.ax.get_xlabel() == "Probability that a message is lost"
    assert grid.ax.get_ylabel() == "Median latency (rounds)"
    assert grid.caption == (
        "Median latency, by probability that a message is lost. The figure shows the median time from a command to its "
        "answer. There are 5 servers on a complete network. The protocol is PBFT. Each of 2 clients sends 2 "
        "commands. Means with 95 % confidence intervals, from 4 replicates. "
        "Points without an interval had the same value in all replicates."
    )


def test_the_caption_counts_the_runs_that_have_a_value():
    result = accord.sweep("negotiation", domain="trade", traitors=[0, 1], deadline=9, replicates=10, seed=0)
    count = result.select(traitors=0).runs["realised_efficiency"].count()
    assert 1 < count < 10
    assert (
        f"Runs without a possible surplus are left out, so each point rests on only {count} runs."
        in result.plot("realised_efficiency").caption
    )


def test_the_rule_for_the_witnesses_is_stated_once():
    caption = accord.sweep("price-ledger", network=["ring(n=6)", "ring(n=9)"], pairs=1).plot().caption
    assert "Just over a third of the servers are witnesses." in caption
    assert "default" not in caption


class Pond(mesa.Model):
    def __init__(self, depth=1.0, rng=None):
        super().__init__(rng=rng)
        reporters = {"fish": lambda model: 2.0, "Alice's catch": lambda model: model.random.random()}
        self.datacollector = mesa.DataCollector(reporters)
        self.datacollector.collect(self)
        self.running = False


@pytest.fixture(scope="module")
def pond():
    return accord.sweep(Pond, depth=[0.9, 0.999, 0.99999], replicates=4, seed=1)


def test_a_finished_sweep_is_not_unfinished_without_its_baseline(pond):
    caption = pond.plot("Alice's catch", against={"depth": 0.9}).caption
    assert "its baseline, the same replicate with a depth of 0.9." in caption
    assert "unfinished" not in caption


def test_the_caption_counts_the_replicates_of_a_selection(pond):
    selection = pond.only(pond.runs.query("replicate < 3")["run"])
    assert "from 3 replicates." in selection.plot("Alice's catch").caption


def test_the_caption_keeps_the_capitals_of_a_user(pond):
    assert pond.plot(["fish", "Alice's catch"]).caption.startswith("Fish and Alice's catch, by depth.")


@pytest.mark.parametrize(
    ("errorbar", "sentence"),
    [
        ("sd", "Intervals show ± 1 standard deviation."),
        (("pi", 80), "Intervals are 80 % percentile intervals."),
    ],
)
def test_the_caption_names_the_chosen_intervals(pond, errorbar, sentence):
    assert sentence in pond.plot("Alice's catch", errorbar=errorbar).caption


def test_the_caption_describes_no_scale_that_the_user_has_replaced(pond):
    assert "distance from 1" in pond.plot("fish", ax=Figure().add_subplot()).caption
    assert "axis" not in pond.plot("fish", ax=Figure().add_subplot(xscale="log")).caption


def test_levels_beside_none_stay_exact_and_a_moved_level_is_reported(caplog):
    ax = accord.sweep(Pond, depth=[0.5, 0.99999, None]).plot("fish", ax=Figure().add_subplot())
    assert [label.get_text() for label in ax.get_xticklabels()] == ["0.5", "0.99999", "None"]
    accord.sweep(Pond, depth=[0.5, 0.99999, None]).plot("fish", ax=ax)
    assert "other levels" not in caplog.text
    accord.sweep(Pond, depth=[0.5, 3, None]).plot("fish", ax=ax)
    assert "other levels" in caplog.text


def test_a_curve_of_a_reporter_is_not_called_its_last_value(pond):
    assert "last value" in pond.plot("fish").caption
    assert "last value" not in define_in_words(pond, "fish", is_over_time=True)


def test_a_definition_adds_something_to_the_title():
    result = accord.sweep("market", periods=2, record=["steps"], seed=1)
    caption = result.plot("alpha", x="step").caption
    assert "The figure shows the root mean squared difference" in caption
    assert "last value" not in caption, "all runs end together"
    assert define_in_words(result, "equilibrium_surplus", is_over_time=True) == ""


def test_a_hint_goes_to_the_log(caplog):
    result = accord.sweep("market", traitors=[1, 4], conduct="bluff(share=0.3)", periods=1, seed=1)
    caplog.clear()
    grid = result.plot()
    assert caplog.messages == ["To see the effect on honest parties, add traitors=0 to the sweep."]
    assert grid.figure.get_suptitle() == ""
    assert "To see" not in grid.caption


@pytest.mark.heavy
def test_many_panels_of_attacks_fit_a_page_and_name_the_figure_of_tolerance(caplog):
    result = accord.sweep("averaging", ATTACKS, network=["petersen", "ring(n=6)"])
    grid = result.plot("final_error")  # only the conduct varies, so each attack keeps its panel
    assert (grid.axes.shape, grid.figure.get_figwidth()) == ((2, 5), 7.2)
    assert "accord.plot(result.tolerance())" in caplog.text

    caplog.clear()
    result.select(network="petersen").plot("final_error")
    assert "tolerance" not in caplog.text


@pytest.mark.heavy
def test_the_log_and_the_caption_name_an_averaged_factor(caplog):
    factors = {
        "periods": [1, 2],
        "shouts": [1, 2],
        "escrow": [False, True],
        "tax": [0, 1],
        "tick": [0.01, 0.05],
    }
    grid = accord.sweep("market", factors, record=()).plot("trades")
    assert "Means are taken over all levels of tick size (0.01 and 0.05)." in grid.caption
    assert "The means cover all levels of tick." in caplog.text
