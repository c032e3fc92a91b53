"""The defaults of `generals`: lying traitors, the greatest `f`, and a sender whose input is not the fallback."""

import pickle

import accord
import pytest
from accord import InputError
from accord.agents.messages.protocols.dolev_strong import DolevStrong
from accord.analysis.runs.configured_thresholds import read_configured_thresholds
from accord.models import Generals, Treaty

pytestmark = pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")


class Follower(accord.General):
    problem = "broadcast"
    fixed_steps = True

    def step(self):
        if self.decision is None:
            self.decide(max((mail.value for mail in self.inbox), default=1))


class Bold(DolevStrong):
    fallback = 1


def configured_f(**settings):
    return Generals(**{"rng": 1, **settings}).party_setup.f


def summarise(**factors):
    result = accord.sweep("generals", factors, replicates=2, seed=1, workers=1, progress=False)
    return " ".join(str(result.summary()).split())


def test_traitors_lie_in_generals_but_not_in_a_treaty():
    assert str(Generals.Scenario().conduct) == "forging"
    assert str(Treaty.Scenario().conduct) == "silent"
    assert Treaty(traitors=0, rng=1).party_setup.f == 0


@pytest.mark.parametrize("traitors", [0, 1, 5])
@pytest.mark.parametrize(
    ("protocol", "network", "f"),
    [
        ("bracha", "complete(n=10)", 3),
        ("phase-king", "complete(n=10)", 2),
        ("dolev-strong", "complete(n=10)", 8),
        ("bracha", "harary(k=6, n=13)", 2),  # 2f + 1 routes
        ("dolev-strong", "harary(k=6, n=13)", 5),  # f + 1 routes
        ("ben-or-byzantine", "harary(k=7, n=10)", 1),  # the protocol allows less than the network
        ("bracha", "ring(n=10)", 1),
        ("dolev-strong", "path(n=10)", 1),
    ],
)
def test_f_is_the_greatest_that_protocol_and_network_allow(protocol, network, f, traitors):
    assert configured_f(protocol=protocol, network=network, traitors=traitors) == f


def test_only_the_protocol_can_lower_f_to_zero():
    assert configured_f(network="path(n=3)") == 0


def test_oral_messages_among_ten_cost_as_much_as_om_3():
    settings = {"network": "complete(n=10)", "protocol": "oral-messages", "rng": 1}
    assert Generals(**settings).run().outcome()["messages"] == 9 + 9 * 8 + 9 * 8 * 7 + 9 * 8 * 7 * 6
    assert Generals(**settings, f="traitors").run().outcome()["messages"] == 9


def test_each_random_network_has_its_own_f():
    settings = {"network": "erdos-renyi(n=9, p=0.7)", "protocol": "dolev-strong"}
    result = accord.sweep("generals", settings, replicates=8, seed=1, workers=1, progress=False)
    expected = (result.runs["connectivity"] - 1).clip(lower=1).tolist()
    assert len(set(expected)) > 1
    assert (
        (result.runs["rounds"] - 1).tolist() == expected == read_configured_thresholds(result.runs).tolist()
    )
    assert "each random network" in " ".join(str(result.summary()).split())


def test_f_follows_the_traitors_on_request_and_for_a_class_of_agents():
    settings = {"network": "complete(n=10)", "traitors": 2}
    assert configured_f(**settings, f="traitors") == configured_f(**settings, protocol=Follower) == 2
    assert configured_f(**settings, f=0) == 0


def test_a_run_with_more_traitors_than_the_lowered_f_is_not_covered():
    model = Generals(network="ring(n=10)", protocol="ratification", traitors=2, rng=1)
    assert model.uncovered == "ratification is configured to tolerate 1 traitor, and there are 2"


@pytest.mark.parametrize(
    ("protocol", "n", "advice"),
    [
        ("ben-or", 25, "f=12.*1,000 steps; give f <= "),
        ("oral-messages", 16, "f=5.*1,000,000 events; give f <= 4"),
        ("oral-messages", 400, "give f <= 1"),
        ("flood-set", 100, "give f <= 98"),
        ("phase-king", 200, "1,000,000 events"),
        ("dolev-strong", 800, "1,000,000 events"),
    ],
)
def test_a_costly_default_asks_for_f(protocol, n, advice):
    settings = {"network": f"complete(n={n})", "protocol": protocol}
    with pytest.raises(InputError, match=f"f is not given.*{advice}"):
        Generals.Scenario(**settings)
    assert Generals.Scenario(**settings, f="traitors").tolerated(n) == 0


@pytest.mark.parametrize(
    "settings",
    [
        {"network": "complete(n=25)", "protocol": "ben-or", "initial": "bits(p=1)"},  # it needs no coins
        {"network": "ring(n=25)", "protocol": "ben-or"},
        {"network": "complete(n=19)", "protocol": "ben-or", "max_steps": 5000},
        {"network": "complete(n=16)", "protocol": "oral-messages(m=2)"},
        {"network": "complete(n=16)", "protocol": "oral-messages", "max_events": 5_000_000},
        {"network": "complete(n=7)", "protocol": "ben-or", "max_steps": 3},  # the user wants a short run
        {"network": "complete(n=800)", "protocol": "bracha"},  # a smaller f would not help
    ],
)
def test_an_affordable_default_is_accepted(settings):
    assert Generals.Scenario(**settings).f is None


@pytest.mark.parametrize(
    "protocol",
    [
        *("approximate", "berman-garay-perry", "dolev-strong", "flood-set"),
        *("oral-messages", "phase-king", "signed-messages"),
    ],
)
def test_accord_asks_where_a_run_would_really_pass_the_limit(protocol, monkeypatch):
    settings = {"network": "complete(n=9)", "protocol": protocol}
    events = Generals(**settings, rng=1).run().outcome()["events"]
    monkeypatch.setattr("accord.models.messages.costly_defaults.USUAL_EVENTS", 1)
    assert Generals.Scenario(**settings, max_events=round(1.1 * events))
    with pytest.raises(InputError, match="f is not given"):
        Generals.Scenario(**settings, max_events=round(0.95 * events))


@pytest.mark.parametrize("protocol", ["oral-messages", "signed-messages", "dolev-strong"])
def test_a_broadcast_fails_without_messages(protocol):
    settings = {"protocol": protocol, "channel": "loss(p=1)"}
    assert all("validity" in Generals(**settings, rng=seed).run().verdict.violated for seed in range(6))


def test_only_the_default_input_of_a_broadcast_is_fixed():
    def list_first_inputs(**settings):
        return {Generals(**settings, rng=seed).inputs[0] for seed in range(12)}

    assert list_first_inputs() == list_first_inputs(protocol=Follower) == {1}
    assert list_first_inputs(protocol=Bold()) == list_first_inputs(initial="bits(p=0)") == {0}
    assert list_first_inputs(initial="bits") == list_first_inputs(protocol="phase-king") == {0, 1}


def test_a_changed_copy_derives_its_defaults_again():
    scenario = pickle.loads(pickle.dumps(Generals.Scenario(network="complete(n=9)")))
    changed = scenario.but(protocol="flood-set")
    assert (str(changed.initial), changed.tolerated(9)) == ("bits", 8)


def test_a_summary_names_the_defaults_that_follow_a_factor():
    assert "f follows network" in summarise(network=["complete(n=4)", "complete(n=7)"])
    assert "initial follows protocol" in summarise(protocol=["bracha", "berman-garay-perry"])
    assert "follow" not in summarise(traitors=[0, 1])
    assert "f follows traitors" in summarise(protocol=Follower, traitors=[0, 1], max_steps=3)


def test_a_summary_claims_no_default_for_an_unknown_protocol():
    summary = summarise(protocol=[Bold(), "bracha"], traitors=[0, 1])
    assert "f=" not in summary
    assert "initial=" not in summary


@pytest.mark.parametrize(
    ("factors", "words"),
    [
        ({"network": "complete(n=7)", "traitors": [0, 1]}, "the fault threshold is f = 2"),
        (
            {"network": ["complete(n=7)", "ring(n=7)"]},
            "the fault threshold f is 2 on the complete network, and 1 on the ring",
        ),
    ],
)
def test_the_note_of_a_table_states_f(factors, words):
    latex = accord.sweep("generals", factors, seed=1, workers=1, progress=False).latex()
    assert words in " ".join(latex.replace("~", " ").lower().split())
