"""`Result.tolerance` with the user's own criterion, and runs that count as not tried."""

import accord
import mesa
import pandas as pd
import pytest

from ..latex_texts import read_comments, read_note

pytestmark = [
    pytest.mark.quick,
    pytest.mark.usefixtures("few_replicates"),
    pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning"),
]


class Town(accord.Society):
    """The harm is the number of traitors, and twice this if the last node is one. The model fails at `fatal`."""

    def __init__(self, fatal=9, network="complete(n=8)", conduct="silent", **settings):
        super().__init__(accord.Negotiator, network=network, conduct=conduct, **settings)
        count = sum(agent.is_traitor for agent in self.agents)
        if count >= fatal:
            raise ValueError("too many")
        harm = 2 * count if self.at[7].is_traitor else count
        reporters = {
            "harm": lambda _: harm,
            "calm": lambda _: harm < 2,
            "error": lambda _: harm / 2,
            "seed": lambda _: harm < 3,
            "no error": lambda _: harm < 1,
            "early": lambda _: 0.5 if count < 3 else None,
        }
        self.datacollector = mesa.DataCollector(reporters)
        self.datacollector.collect(self)

    def step(self):
        self.datacollector.collect(self)
        self.running = False


def sweep(model=Town, **factors):
    return accord.sweep(model, factors, seed=1, workers=1)


def read_rows(table, *names):
    return [[None if pd.isna(value) else value for value in row] for row in table[list(names)].to_numpy()]


def read_text(table):
    return " ".join(repr(table).split())


@pytest.fixture(scope="module")
def town():
    return sweep(traitors=range(5), placement=accord.named({"Front": "first", "Back": "last"}))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("criterion", "front", "back"),
    [
        ("abs(-harm) <= 3", 3, 1),
        ("calm", 1, 0),
        ("error <= 1.5", 3, 1),
        ("error@1 <= 1.5", 3, 1),
        ("seed", 2, 1),
        ("no error", 0, 0),
    ],
)
def test_each_placement_of_a_society_has_its_row(town, criterion, front, back):
    table = town.tolerance(criterion)
    assert list(table.to_pandas()) == ["placement", "tolerated", "fails_at", "failure", "attack", "run"]
    assert read_rows(table, "placement", "tolerated", "failure", "attack") == [
        ["Front", front, "criterion", "silent"],
        ["Back", back, "criterion", "silent"],
    ]
    assert f"A run succeeds if {criterion}" in read_text(table)
    assert "byzantine" not in read_text(table)
    assert "combinations" not in read_text(table)


def test_a_paper_states_the_criterion_and_the_named_placements(town):
    latex = town.tolerance("harm < 4")[["placement", "tolerated"]].latex()
    assert r"A run succeeds if harm \textless{} 4." in read_note(latex)
    assert "Back (last) = the last nodes" in read_comments(latex)
    assert "this is no proof" in read_comments(latex)


@pytest.mark.parametrize("criterion", ["honest_change >= 0", "calm and honest_gain > -1"])
def test_a_criterion_on_unused_gains_gets_a_caution(town, criterion):
    table = town.tolerance(criterion)
    assert "gains of agents, but all are 0; add to agent.gain." in read_text(table)
    assert "gains of agents, but all are 0." in " ".join(table.latex().split())


class TaxedTown(Town):
    def step(self):
        self.at[2].gain -= 3
        super().step()


@pytest.mark.slow
def test_other_criteria_and_gains_that_do_not_change_get_no_caution(town):
    assert "all are 0" not in read_text(town.tolerance("calm"))
    assert "all are 0" not in read_text(sweep(TaxedTown, traitors=[0, 1]).tolerance("honest_change >= 0"))


@pytest.fixture(scope="module")
def cluster():
    """Two silent servers of three leave no quorum."""
    settings = {"network": "complete(n=3)", "conduct": "silent", "placement": "last", "commands": 2}
    return sweep("servers", **settings, traitors=range(3), max_steps=100)


@pytest.mark.parametrize(
    ("criterion", "tolerated", "fails_at"),
    [
        ("latency_median <= 90", 1, 2),
        ("latency <= 90", 1, 2),
        ("not latency_max > 90", 1, 2),
        ("latency_median <= 90 or quorum_lost", 2, None),
    ],
)
def test_a_dead_cluster_fails_a_bound_on_its_latency(cluster, criterion, tolerated, fails_at):
    table = cluster.tolerance(criterion)
    assert read_rows(table, "tolerated", "fails_at") == [[tolerated, fails_at]]
    assert "Not tried" not in read_text(table)


@pytest.mark.slow
def test_a_failed_run_is_a_failure():
    table = sweep(traitors=range(4), fatal=[0, 2]).tolerance("harm < 100")
    assert read_rows(table, "tolerated", "fails_at", "failure") == [[None, 0, "error"], [1, 2, "error"]]


@pytest.mark.parametrize("criterion", ["early < 1", "not early > 1", "early < 1 or harm < 100"])
def test_a_run_without_a_value_was_not_tried(town, criterion):
    table = town.tolerance(criterion)
    assert read_rows(table, "tolerated", "fails_at") == [[2, None]] * 2
    assert "Tried 0 to 2 traitors" in read_text(table)
    assert "Not tried: 4 of 10 runs (with 3 to 4 traitors), because early has no value." in read_text(table)
    assert "Front not tried" in read_text(town.select(traitors=[3, 4]).tolerance(criterion, stored_only=True))


@pytest.mark.slow
def test_the_own_code_of_a_society_can_make_honest_traitors_attack():
    table = sweep(traitors=range(3), placement="first", conduct="honest").tolerance("calm")
    assert table["tolerated"].tolist() == [1]


@pytest.mark.parametrize(
    ("criterion", "message"),
    [
        (None, "needs a criterion for a society"),
        ("harm", "the criterion 'harm' is not true or false"),
        ("ham < 1", "'ham' is not defined"),
        (len, "must be a text"),
    ],
)
def test_a_bad_criterion_is_refused(town, criterion, message):
    with pytest.raises(accord.InputError, match=message):
        town.tolerance(criterion)


@pytest.mark.parametrize("model", ["negotiation", "market"])
def test_models_of_gains_are_refused(model):
    with pytest.raises(accord.InputError, match=r"threshold.*honest_change >= -1"):
        sweep(model, traitors=[0, 1], max_steps=1).tolerance("honest_gain > 0")


@pytest.fixture(scope="module")
def ledger():
    """Three silent traitors can take all witnesses, and `local` has room for only one traitor."""
    settings = {
        "network": "complete(n=7)",
        "mechanism": "merkle",
        "witnesses": 3,
        "pairs": 1,
        "conduct": "silent",
    }
    return sweep("price-ledger", **settings, traitors=range(4), placement=["weak-spots", "local"])


def test_only_the_weak_spots_share_a_row(ledger):
    table = ledger.tolerance("true_share >= 0.9")
    assert read_rows(table, "placement", "tolerated", "fails_at", "weak_spot") == [
        ["weak-spots", 2, 3, "witnesses"],
        ["local", 1, None, None],
    ]
    assert "far too high" not in read_text(table)
    assert "no honest node hears more than 1 of them" in read_comments(table.latex())


@pytest.mark.slow
def test_traitors_without_room_were_not_tried(ledger):
    assert read_rows(ledger.tolerance(), "tolerated", "safe", "failure") == [[2, 3, "unfinished"]]
    table = ledger.select(placement="local").tolerance()
    assert read_rows(table, "tolerated", "safe", "fails_at") == [[1, 1, None]]
    assert "2 of 4 runs (with 2 to 3 traitors), because the placement local found no room" in read_text(table)
    assert "failed" not in read_text(table) + table.latex()
