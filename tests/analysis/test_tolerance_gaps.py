"""What `Result.tolerance` cannot know: missing values, the roles in a society, and traitors without room."""

import accord
import mesa
import numpy as np
import pandas as pd
import pytest
from accord.analysis.questions.conditions import mark_refuted_runs
from accord.analysis.vocabulary.cautions import list_paper_cautions

from ..latex_texts import read_note

pytestmark = [
    pytest.mark.quick,
    pytest.mark.usefixtures("few_replicates"),
    pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning"),
]


class Clocks(accord.Society):
    """The clocks agree with at most one traitor. `drift` has no value if the number of traitors is `gap`."""

    def __init__(self, gap=9, network="complete(n=6)", conduct="silent", **settings):
        super().__init__(accord.Negotiator, network=network, conduct=conduct, **settings)
        count = sum(agent.is_traitor for agent in self.agents)
        reporters = {
            "synced": lambda _: count < 2,
            "sync_time": lambda _: 1 if count < 2 else None,
            "drift": lambda _: None if count == gap else count,
        }
        self.datacollector = mesa.DataCollector(reporters)
        self.datacollector.collect(self)

    def step(self):
        self.datacollector.collect(self)
        self.running = False


def sweep(model=Clocks, **factors):
    return accord.sweep(model, factors, seed=1, workers=1)


def read_text(table):
    return " ".join(repr(table).split())


@pytest.fixture(scope="module")
def clocks():
    return sweep(traitors=range(5), gap=[2, 4])


def test_a_stricter_criterion_tolerates_no_more(clocks):
    table = clocks.tolerance("synced and sync_time <= 3")
    assert table[["tolerated", "fails_at", "failure"]].to_numpy().tolist() == [[1, 2, "criterion"]] * 2
    assert "Not tried" not in read_text(table)


@pytest.mark.parametrize(
    ("condition", "refuted"),
    [
        ("x > 2 and gap < 1", [True, False]),
        ("gap@3 != 1 & x > 2", [True, False]),
        ("x > 2 or gap < 1", [False, False]),
        ("not (x > 2 or gap < 1)", [False, True]),
        ("not (x > 2 and gap < 1)", [False, False]),
        ("2 < x < gap", [True, False]),
        ("abs(x - gap) < 1", [False, False]),
        ("gap in [1] and x in [1]", [False, True]),
        ("flag and x > 2", [True, False]),
        ("word.str.contains('a') and True", [False, False]),
    ],
)
def test_a_missing_value_could_be_anything(condition, refuted):
    runs = pd.DataFrame({"x": [1, 3], "gap": np.nan, "gap@3": np.nan, "word": [None, "a"]}, index=[5, 8])
    runs["flag"] = pd.array([None, None], dtype="boolean")
    assert mark_refuted_runs(runs, condition).tolist() == refuted


def test_a_note_names_the_rows_that_pass_over_a_gap(clocks):
    table = clocks.tolerance("drift <= 3")
    assert table["tolerated"].tolist() == [3, 3]
    assert (
        "no run was tried with 2 traitors for gap=2. If a missing value means a failure, some tolerances are too high."
    ) in read_text(table)
    assert "with 2 traitors for gap 2." in read_note(table.latex())

    text = read_text(clocks.select(gap=4).tolerance("drift <= 3"))
    assert "no run was tried" not in text
    assert "missing value" not in text


@pytest.mark.heavy
def test_the_placements_do_not_know_the_roles_in_a_society(clocks):
    sentence = "The placements know only the network, so these numbers can be too high"
    assert f"Caution: {sentence.lower()}" in read_note(clocks.tolerance("synced").latex())
    text = read_text(sweep(traitors=1, placement="weak-spots").tolerance("synced"))
    assert all(words in text for words in (sentence, "corruptible", "worst"))
    assert sentence not in read_text(sweep(traitors=1, placement="among(Negotiator)").tolerance("synced"))


def test_the_note_of_a_society_is_true():
    latex = sweep(traitors=range(3), conduct="honest", placement="last").tolerance("synced").latex()
    assert "Honest = act as the society's own code prescribes for traitors." in latex
    assert "The trials cover 0 to 2 traitors" in latex
    assert "Placements: Last = the last nodes." in latex
    assert "There are 6 agents." in read_note(latex)


def test_the_map_refers_a_society_to_the_table(clocks):
    with pytest.raises(accord.InputError, match=r"when a run of a society succeeds.*tolerance\(criterion\)"):
        clocks.plot(figure="tolerance-map")


@pytest.mark.slow
def test_local_is_a_choice_of_its_own():
    result = sweep("price-ledger", network="ring(n=6)", pairs=1, traitors=[1, 5], placement="local(most=1)")
    text = read_text(result.tolerance())
    assert "weak" not in text
    assert "With so few runs, a failure can be missed" in text
    caption = (
        "Caution: 1 of 2 runs gave no results, because the traitors did not fit within the limit per "
        "neighbourhood."
    )
    assert caption in list_paper_cautions(result, ["true_share"])


@pytest.mark.slow
def test_the_table_says_if_runs_fail_without_traitors(clocks):
    note = "none: runs already fail without traitors."
    assert note in read_text(clocks.tolerance("not synced"))
    assert note not in read_text(clocks.tolerance("synced"))
