"""A picture shows the run that was made, and does not run the user's code again."""

import pickle

import accord
import numpy as np
import pytest
from accord.agents.opinions.rules import Rule
from accord.agents.stores.protocols.raft import Raft
from accord.analysis import SequenceChart
from accord.analysis.run_plots.diagrams import main_diagrams
from accord.analysis.run_plots.diagrams.incidents import read_incidents
from accord.analysis.run_plots.diagrams.traced_run import read_trace
from accord.analysis.run_plots.panels import held_so_far
from accord.analysis.run_plots.picture import picture
from accord.models import AgreementModel, Averaging, Generals, Servers, models
from accord.models.mesa_bridge import held_values
from accord.models.mesa_bridge.held_values import skip_pictures
from accord.models.messages import latest_events
from accord.models.messages.simulation import Choice
from matplotlib.backends.backend_agg import FigureCanvasAgg

pytestmark = pytest.mark.quick

CALLS = []
WORLD = {"pull": 0.2}


@pytest.fixture(autouse=True)
def reset_world():
    CALLS.clear()
    WORLD["pull"] = 0.2


class Follower(accord.Negotiator):
    settles = True

    def step(self):
        CALLS.append(self.node)
        self.opinion += WORLD["pull"] * (sum(self.heard.values()) / len(self.heard) - self.opinion)


class Shrinking(Rule):
    def __call__(self, own, heard, weights):
        CALLS.append(None)
        return own * (1 - WORLD["pull"])


class Voter(accord.Server):
    fixed_steps = True

    def step(self):
        CALLS.append(self.node)
        self.say(int(WORLD["pull"] < 0.5))


class Gossip(accord.Server):
    def step(self):
        CALLS.append(self.node)
        heard = [mail.value for mail in self.inbox] if WORLD["pull"] < 0.5 else []
        price = self.opinion if self.is_witness else next(iter(heard), None)
        if self.decision is None and price is not None:
            self.decide(price)
            self.say(price)


class Haggler(accord.Negotiator):
    def answer_offer(self, turn):
        CALLS.append(self.node)
        mine = turn.asking(turn.best * max(1 - turn.time, WORLD["pull"]))
        return "accept" if turn.gain(turn.offer) >= turn.gain(mine) else mine


class Trader(accord.agents.Dealer):
    def name_price(self, turn):
        CALLS.append(self.node)
        return turn.value if WORLD["pull"] < 0.5 else None


class LoggedRaft(Raft):
    def machine(self, *values, **named):
        CALLS.append(None)
        return super().machine(*values, **named)


CRASH = {"traitors": 1, "placement": "first", "conduct": "crash(at=5, recover=8)"}
RUNS = {
    "agents": ("averaging", {"rule": Follower, "network": "ring(n=6)", "traitors": 1, "max_steps": 9}),
    "rule": ("averaging", {"rule": Shrinking, "network": "complete(n=4)", "max_steps": 9}),
    "generals": ("generals", {"protocol": Voter, "traitors": 1, "max_steps": 3}),
    "servers": ("servers", {"protocol": LoggedRaft, "commands": 2, **CRASH}),
    "mechanism": ("price-ledger", {"mechanism": Gossip, "network": "ring(n=9)", "traitors": 1}),
    "ledger-tactic": ("price-ledger", {"tactic": Haggler, "network": "ring(n=9)"}),
    "negotiation": ("negotiation", {"tactic": Haggler}),
    "market": ("market", {"trader": Trader, "periods": 1, "shouts": 40}),
}


def run(case, **more):
    name, settings = RUNS[case]
    return models[name](**{"rng": 1} | settings | more).run()


def draw(model):
    figure = picture(model)
    figure.set_dpi(40)
    return figure


def read_pixels(model):
    canvas = FigureCanvasAgg(draw(model))
    canvas.draw()
    return np.array(canvas.buffer_rgba())


def forget_recording(model):
    """Return a model as an older release pickled it."""
    old = pickle.loads(pickle.dumps(model))
    for name in ("_records_picture", "_value_recording"):
        vars(old).pop(name, None)
    if hasattr(old, "simulation"):
        del old.simulation.latest
    return old


@pytest.mark.parametrize("case", RUNS)
def test_a_picture_neither_calls_the_users_code_nor_follows_its_variables(case, caplog):
    with skip_pictures():
        expected = read_pixels(run(case))  # from a repetition
    model = run(case)
    assert CALLS

    CALLS.clear()
    WORLD["pull"] = 0.7
    assert np.array_equal(read_pixels(model), expected)
    assert not CALLS
    assert "recorded steps" not in caplog.text


@pytest.mark.slow
@pytest.mark.usefixtures("blank_figures")
@pytest.mark.parametrize(
    ("name", "settings"), [*((name, {}) for name in models), ("deadlock", {"processes": 60})]
)
def test_no_picture_builds_a_subclass_again(name, settings):
    class Mine(models[name]):
        def setup(self):
            CALLS.append(None)
            super().setup()

    model = Mine(**settings, rng=1)
    model.step()
    CALLS.clear()
    picture(model)
    assert not CALLS
    assert model._value_recording is None or not model._value_recording.failure


def test_the_recording_has_the_known_values_and_changes_between_steps():
    model = Averaging(rule=Shrinking, network="path(n=3)", initial="ramp", rng=1)
    model.step()
    model.opinions[0] = 5
    model.run_for(2)
    trail = held_so_far(model)
    assert trail.steps == [0, 1, 2, 3]
    np.testing.assert_allclose(
        trail.values, [[0, 0.5, 1], [5, 0.4, 0.8], [4, 0.32, 0.64], [3.2, 0.256, 0.512]]
    )


def test_a_picture_ends_at_the_step_of_the_results(monkeypatch):
    model = run("rule")
    monkeypatch.setattr(Averaging, "counted_steps", 4)
    trail = held_so_far(model)
    assert trail.steps == [0, 1, 2, 3, 4]
    np.testing.assert_allclose(trail.values[-1], 0.8**4 * trail.values[0])


class Counter(AgreementModel):
    def setup(self):
        self.opinions = np.arange(7.0)

    def advance(self):
        self.opinions += 1

    def judge(self):
        return []

    def outcome(self):
        return {}

    Scenario = accord.models.Scenario


def test_values_that_cannot_be_read_end_only_the_picture():
    class Late(Counter):
        def setup(self):
            self.opinions = ["none yet"]

        def advance(self):
            self.opinions = [1.0]

    model = Late(max_steps=2, rng=1).run()
    with pytest.raises(accord.InputError, match="at step 0, reading them raised ValueError"):
        picture(model)


def test_a_picture_leaves_out_the_final_wait():
    class Patient(Follower):
        settles = None

    model = run("agents", rule=Patient, traitors=0, max_steps=900)
    steps = model.recorded().run["steps"]
    assert steps < 160 < model.clock
    assert held_so_far(model).steps == [*range(steps + 1)]
    assert f"at step {steps}" in draw(model).axes[0].get_title()


def test_a_long_run_keeps_some_steps_and_says_so():
    model = Counter(max_steps=1001, rng=1).run()
    trail = held_so_far(model)
    assert trail.steps == [*range(0, 1001, 8), 1001]
    assert [values[2] for values in trail.values] == [step + 2 for step in trail.steps]
    assert draw(model).axes[0].get_xlabel() == "Step (one in 8 is shown)"


@pytest.mark.parametrize("limit", ["_MAX_PARTIES", "_MAX_QUOTES"])
def test_a_large_run_keeps_a_sample_and_the_means_of_quotes(limit, monkeypatch):
    settings = {"network": "ring(n=12)", "traitors": 5, "conduct": "equivocating"}
    whole = held_so_far(run("agents", **settings)).values
    monkeypatch.setattr(held_values, limit, 7 if limit == "_MAX_PARTIES" else 1)
    monkeypatch.setattr(held_values, "_choose_parties", held_values._choose_parties.__wrapped__)
    model = run("agents", **settings)
    np.testing.assert_array_equal(held_so_far(model).values, [*map(model._value_recording.sample, whole)])
    assert ("A sample of 7 of the 12 parties" in draw(model).axes[-1].get_title()) == (
        limit == "_MAX_PARTIES"
    )


def test_a_large_model_of_the_user_keeps_the_same_few_parties_in_each_step():
    class Crowd(Counter):
        def setup(self):
            self.opinions = np.arange(100_000.0)

        def advance(self):
            self.opinions += 1

    model = Crowd(max_steps=3, rng=1).run()
    recorded = model._value_recording.list_values()
    parties = recorded[0][1]
    assert len(set(parties)) == 500
    assert [(step, values.tolist()) for step, values in recorded] == [
        (step, (parties + step).tolist()) for step in range(3)
    ]
    assert "A sample of 500 of the 100,000 parties" in draw(model).axes[-1].get_title()


@pytest.mark.parametrize("case", ["generals", "servers"])
def test_the_latest_events_are_those_of_a_trace(case):
    recorded, traced = read_trace(run(case)), read_trace(run(case, traced=True))
    assert recorded.choices == [entry for entry in traced.choices if isinstance(entry, Choice)]
    assert (recorded.deeds, recorded.omitted) == (traced.deeds, 0)

    model = run(case, channel="loss(p=0.2)")
    CALLS.clear()
    assert any(line.kind == "lost" for line in SequenceChart.of(model).lines)
    assert not CALLS


def test_a_long_run_keeps_its_latest_events_and_all_crashes(monkeypatch):
    monkeypatch.setattr(latest_events, "_MAX_EVENTS", 30)
    model, whole = run("servers", commands=9), run("servers", commands=9, traced=True)
    trace = read_trace(model)
    kept = model.simulation.events - trace.omitted
    assert 20 < kept <= 30
    assert trace.deeds[-kept:] == whole.simulation.deeds[-kept:]
    outages = read_incidents(model, trace).outages
    assert outages[0]
    assert outages == read_incidents(whole, read_trace(whole)).outages

    [diagram] = main_diagrams(model)
    assert "not kept" not in diagram.plots(model)[0].title
    assert "not kept" in diagram.plots(run("servers", commands=9, conduct="equivocating"))[0].title
    assert f"first {trace.omitted} events were not kept" in SequenceChart.of(model).text(200)


@pytest.mark.parametrize(("events", "is_complete"), [(40, False), (120, True)])
def test_the_generals_mention_omitted_events_only_if_they_are_missed(events, is_complete, monkeypatch):
    monkeypatch.setattr(latest_events, "_MAX_EVENTS", events)
    model = run("generals", traitors=0, network="complete(n=4)", max_steps=20)
    assert read_trace(model).omitted
    [diagram] = main_diagrams(model)
    assert ("not kept" in diagram.plots(model)[0].title) != is_complete


@pytest.mark.filterwarnings("ignore:the runs change CALLS")
def test_only_runs_that_somebody_can_draw_record():
    class Watched(Averaging):
        def setup(self):
            super().setup()
            CALLS.append(self._value_recording is not None)

    result = accord.sweep(Watched, traitors=1, max_steps=2, replicates=2, workers=1)
    assert set(CALLS) == {False}
    assert result.replay(1)._value_recording is not None
    assert Averaging(rng=1)._value_recording is None
    assert Generals(rng=1).simulation.latest is Servers(rng=1).simulation.latest is None


@pytest.mark.parametrize("case", ["agents", "generals"])
def test_a_pickle_keeps_its_picture_and_an_old_one_is_repeated(case):
    model = run(case)
    expected = read_pixels(model)
    assert np.array_equal(read_pixels(forget_recording(model)), expected)
    WORLD["pull"] = 0.7
    assert np.array_equal(read_pixels(pickle.loads(pickle.dumps(model))), expected)


def test_an_old_pickle_whose_repetition_differs_shows_only_its_recorded_steps(caplog):
    model = forget_recording(run("agents"))
    WORLD["pull"] = 0.7
    [ax] = draw(model).axes
    assert "only the recorded steps, because the run had" in caplog.text
    np.testing.assert_array_equal(ax.lines[0].get_ydata(), model.step_columns()["disagreement"])


def test_a_chart_marks_the_lost_message_and_not_its_repetition():
    model = Servers(protocol="pbft", channel="loss(p=0.2)", max_steps=12, rng=2).run()
    lines = SequenceChart.of(model).lines
    to_first = [line for line in lines if line.text.startswith("preprepare(0, 1,") and 1 in line.parties]
    assert [(line.time, line.kind) for line in to_first[:2]] == [(1, "lost"), (9, "message")]
