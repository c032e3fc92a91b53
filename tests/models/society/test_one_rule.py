"""Whatever an agent learns passes through a conduct, and a sweep whose conduct can lie about nothing is refused."""

import accord
import mesa
import pytest
from accord import InputError, Says, Society

pytestmark = pytest.mark.quick


def build_star(conduct, **settings):
    """Return a star whose hub is a traitor with the greatest gain."""
    star = Society(network="star(n=3)", traitors=1, placement="first", conduct=conduct, rng=1, **settings)
    for agent, demand in zip(star.at, [5, 2, 3], strict=True):
        agent.demand, agent.plan, agent.gain = demand, {"demand": demand}, 9.0 * agent.is_traitor
    return star


@pytest.mark.parametrize("says", [None, Says(demand=range(11))])
@pytest.mark.parametrize(
    ("conduct", "channel", "copied"),
    [
        ("stubborn(value=7)", None, [7, 7]),
        ("stubborn(value=0)", None, [0, 0]),
        ("misreport(factor=2)", None, [10, 10]),
        ("bluff", None, [5, 5]),
        ("silent", None, [2, 3]),
        ("honest", "loss(p=1)", [2, 3]),
    ],
)
def test_learners_copy_what_they_hear(conduct, channel, copied, says):
    star = build_star(conduct, channel=channel)
    star.says = says
    star.imitate("demand", by="gain", rule="best")
    assert star.agents.get("demand") == [5, *copied]


def test_a_trait_that_allows_no_lie_is_copied_as_it_is():
    star = build_star("stubborn(value=7)")
    star.imitate(["plan", "demand"], by="gain", rule="best")
    assert (star.at[1].plan, star.at[1].demand) == ({"demand": 5}, 7)


@pytest.mark.parametrize("conduct", ["stubborn(value=7)", "silent"])
def test_with_the_conduct_all_traits_are_read_directly(conduct):
    star = build_star(conduct)
    star.imitate(["conduct", "demand"], by="gain", rule="best")
    assert (star.at[1].conduct, star.at[1].demand) == (star.at[0].conduct, 5)


def test_a_lie_about_incomplete_numbers_needs_a_declaration():
    star = build_star("extreme")
    star.at[1].demand = None
    assert star.hear(star.at[0], star.at[2], "demand") == 3
    with pytest.raises(InputError, match=r"needs numbers.*Says\(demand="):
        star.hear(star.at[2], star.at[0], "demand")


class Preacher(accord.Traitor):
    def quote(self, listener):
        return 7


class Thief(accord.Traitor):
    def honours(self, deal):
        return False


class Office(Society):
    def __init__(self, calls="root", max_steps=1, **settings):
        super().__init__(**settings)
        self.calls = calls.split()
        self.agents.set("root", b"hash").set("price", 50.0)

    def step(self):
        client, server = self.at[0], self.at[-1]
        for call in self.calls:
            if call == "bargain":
                accord.bargain(client, server, 80, 20)
            elif call == "haggle":
                accord.bargain(client, server, 20, 80)
            elif call == "spread":
                self.spread(50, [client], "quorum", prices=(0, 100))
            else:
                self.hear(client, server, call)


def sweep_office(**factors):
    return accord.sweep(Office, {"traitors": [0, 1], "placement": "last"}, **factors)


@pytest.mark.parametrize(
    ("conduct", "calls", "message"),
    [
        ("stubborn", "root", r"stubborn did not act.*asked \(root\).*Says\(root="),
        ("misreport", "root", "misreport did not act"),
        (Preacher, "root", "Preacher did not act"),
        (Thief, "price", "Thief did not act"),
        ("stubborn", "bargain", r"asked \(values and costs in deals\); choose another"),
        ("bluff", "price spread", r"asked \(price, prices in spread\); choose another"),
        (["honest", "silent", "stubborn"], "root", "stubborn did not act"),
        ("stubborn + breach", ["root", ""], "breach did not act"),
    ],
)
def test_a_sweep_is_refused_if_its_conduct_could_lie_about_nothing(conduct, calls, message):
    with pytest.raises(InputError, match=message):
        sweep_office(conduct=conduct, calls=calls)


@pytest.mark.parametrize(
    ("conduct", "calls"),
    [
        (["honest", "stubborn", Preacher], "root price"),
        (["honest", "silent"], "root"),
        (["misreport", "bluff", Thief], "root bargain"),
        ("stubborn", "root bargain spread"),
    ],
)
def test_a_conduct_that_acts_in_another_call_needs_no_caution(conduct, calls):
    assert not sweep_office(conduct=conduct, calls=calls).cautions


@pytest.mark.parametrize(
    ("conduct", "calls"),
    [
        ("stubborn", ["root", "price"]),
        ("stubborn", ""),
        ("stubborn + breach", "price"),
        ("breach", "root haggle"),
    ],
)
def test_a_conduct_that_is_idle_in_other_ways_causes_a_caution(conduct, calls):
    with pytest.warns(accord.agents.SettingWarning, match="did not act"):
        assert sweep_office(conduct=conduct, calls=calls).counts["ok"]


class Forum(Society):
    def __init__(self, sybils=0, topic="root", max_steps=1, **settings):
        super().__init__(**settings)
        self.topic = topic
        self.sybils = mesa.Agent.create_agents(self, sybils).set("conduct", "stubborn(value=80)")
        self.agents.set("root", b"hash").set("price", 50.0)

    def step(self):
        for sybil in self.sybils:
            self.hear(self.at[0], sybil, self.topic)


def test_the_refusal_covers_traitors_without_nodes():
    with pytest.raises(InputError, match="stubborn did not act"):
        accord.sweep(Forum, sybils=[0, 2])
    with pytest.warns(accord.agents.SettingWarning, match="did not act"):
        accord.sweep(Forum, sybils=[0, 2], topic=["root", "price"])


def test_a_refused_folder_is_refused_again_but_opens(tmp_path):
    for _ in range(2):
        with pytest.raises(InputError, match="did not act"):
            sweep_office(conduct="stubborn", out=tmp_path / "runs")
    assert "cannot lie about" in accord.Result.open(tmp_path / "runs").cautions[0]


class Marker(accord.Server):
    """Records the first price that it hears, with a markup."""

    settles = True

    def __init__(self, model, markup=0):
        super().__init__(model)
        self.markup = markup

    def step(self):
        if self.decision is None and (self.is_witness or self.inbox):
            self.decide(self.opinion if self.is_witness else self.inbox[0].value + self.markup)
            self.say(self.decision)


class Exchange(Society):
    def __init__(self, mechanism=Marker, max_steps=1, **settings):
        super().__init__(**settings)
        self.mechanism = mechanism

    def step(self):
        for agent, price in self.spread(30, [self.at[0]], self.mechanism, prices=(0, 100)).items():
            agent.gain = price


@pytest.mark.parametrize("chosen", [{}, {"mechanism": Marker}])
def test_a_sweep_varies_a_parameter_of_a_class_of_servers(chosen):
    result = accord.sweep(Exchange, {**chosen, "mechanism.markup": [1, 4], "network": "path(n=3)"})
    assert result.runs["honest_gain"].tolist() == [31, 34]
    assert result.replay(1).mesa_model.agents.get("gain") == [30, 34, 38]
    with pytest.raises(InputError, match="markup"):
        accord.sweep(Exchange, {**chosen, "mechanism.makrup": 1})
