"""Traitors within one class of agents or one group of nodes."""

import accord
import mesa
import pandas as pd
import pytest
from accord.models import Averaging

pytestmark = pytest.mark.quick

PEOPLE = pd.DataFrame(
    {
        "name": [*"abcde"],
        "town": ["x", "y", None, "y", "x"],
        "floor": [1, 2, 3, 2, 1],
        "code": ["7a", "7", "8", "7", "9"],
        "owner": [False, True, False, True, False],
    }
)


class Clerk(accord.Server):
    pass


class Firm(accord.Society):
    def __init__(self, **settings):
        super().__init__(lambda node, data: Clerk if node >= 7 else mesa.Agent, **settings)

    def step(self):
        self.at[7].gain = 9
        self.at[0].gain = -5 if self.at[8].is_traitor else 1


def find_traitors(firm):
    return {agent.node for agent in firm.at if agent.is_traitor}


@pytest.mark.parametrize("placement", ["among(Clerk)", "among(Server)", "worst(draws=1, of=among(Clerk))"])
def test_one_more_traitor_of_a_class_moves_no_other(placement):
    for seed in range(3):
        one, two, three = (
            find_traitors(Firm(traitors=count, placement=placement, rng=seed)) for count in (1, 2, 3)
        )
        assert set() < one < two < three == {7, 8, 9}


@pytest.mark.slow
def test_a_sweep_and_its_replay_have_the_same_random_traitors():
    factors = {"traitors": [0, 2], "placement": "among(Clerk)", "conduct": "honest"}
    result = accord.sweep(Firm, factors, max_steps=1, replicates=12, seed=1, workers=1)
    nodes = result.runs["traitor_nodes"]
    assert set(nodes) == {"", "7 8", "7 9", "8 9"}
    assert find_traitors(result.replay(20).mesa_model) == set(map(int, nodes[20].split()))


def test_worst_searches_within_the_class():
    factors = {"traitors": 1, "placement": "worst(of=among(Clerk))", "conduct": "honest"}
    runs = accord.sweep(Firm, factors, max_steps=1, replicates=3, seed=1, workers=1).runs
    assert runs["traitor_nodes"].tolist() == ["8"] * 3


@pytest.mark.parametrize(
    "group", ["y, attribute=town", "2, attribute=floor", "2.0, floor", "7, code", "true, owner"]
)
def test_an_attribute_defines_the_group_in_any_model(group):
    settings = {"parties": PEOPLE, "traitors": 2, "placement": f"among({group})", "rng": 1}
    assert find_traitors(Firm(**settings)) == {1, 3}
    assert Averaging(**settings).traitors.tolist() == [1, 3]


def test_the_column_counts_as_read():
    scenario = Averaging.Scenario(parties=PEOPLE[["name", "town"]], traitors=1, placement="among(y, town)")
    assert "no parameter reads" not in " ".join(scenario.list_notes_on_inputs())


@pytest.mark.parametrize(
    ("model", "settings", "message"),
    [
        (Firm, {"placement": "among(Clerk)", "traitors": 4}, "has only 3 of the parties; use traitors=3"),
        (Firm, {"placement": "among(Clerc)"}, "no agent has this class; use one of Agent, Clerk"),
        (Firm, {"placement": "among(z, town)", "parties": PEOPLE}, "unknown value.*x, y"),
        (Firm, {"placement": "among(y, city)", "parties": PEOPLE}, "city"),
        (Averaging, {"placement": "among(Server)"}, "only a Society"),
    ],
)
def test_a_missing_or_small_group_is_refused(model, settings, message):
    with pytest.raises(accord.InputError, match=message):
        model(**{"traitors": 1} | settings, rng=1)


@pytest.mark.parametrize("placement", ["among(Clerc)", "worst(of=among(Clerc))"])
def test_a_misspelt_class_stops_a_sweep_before_its_runs(placement, tmp_path):
    with pytest.raises(accord.InputError, match="no agent has this class; use one of Agent, Clerk"):
        accord.sweep(
            Firm, traitors=[0, 1], placement=["random", placement], max_steps=1, out=tmp_path / "runs"
        )
    assert not (tmp_path / "runs").exists()


class Agency(Firm):
    def __init__(self, job="Temp", **settings):
        kind = type(job, (mesa.Agent,), {})
        accord.Society.__init__(self, lambda node, data: kind if node == 3 else Clerk, **settings)


def test_the_constructor_can_define_the_class():
    result = accord.sweep(
        Agency, job="Courier", traitors=1, placement="among(Courier)", conduct="honest", max_steps=1
    )
    assert result.runs["traitor_nodes"].tolist() == ["3"]


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore:.*did not act")
def test_a_control_and_the_table_of_nodes_have_the_same_traitors():
    factors = {"traitors": 1, "placement": "among(Clerk)", "conduct": "silent", "max_steps": 1}
    result = accord.sweep(Firm, factors, control={"conduct": "honest"}, replicates=4, seed=1)
    traitors = result.to_pandas("nodes").query("is_traitor")["party"].tolist()
    assert traitors == result.runs["traitor_nodes"].astype(int).tolist()
    assert traitors[:4] == traitors[4:]
