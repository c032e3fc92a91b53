"""A user's rule is called once for each update of a party, and gives the opinions of a plain loop."""

import random

import networkx as nx
import numpy as np
import pytest
from accord import sweep
from accord.agents import Traitor
from accord.agents.opinions.rules import Contact, Coordinates, Rule, rules
from accord.analysis.subjects.robustness import provably_tolerated
from accord.core.errors import InputError
from accord.models import Averaging, Vectors, models
from accord.models.networks.everybody import is_unlisted
from accord.models.opinions.meetings import Meetings
from accord.models.seeds import Seed

pytestmark = pytest.mark.quick

NETWORK = nx.Graph([(0, 1), (0, 2), (0, 3), (0, 4), (1, 2), (2, 3), (3, 4), (4, 5), (5, 6), (1, 6)])
START = [0.9, 0.1, 0.35, 0.6, 0.2, 0.75, 0.5]
UNITS = [[0.02, cost, 0, 0, 50] for cost in (1, 9, 3.5, 2, 7.5, 6, 4)]
OTHER_MODELS = {
    "dispatch": {"case": f"given(units={UNITS}, demand=120)", "max_steps": 4},
    "optimisation": {"algorithm": "gradient-descent", "max_steps": 4},
    "settlement": {"valuation": "uniform(buyers=4, sellers=3, units=2)", "periods": 1, "faulty_servers": 0},
}
MEETING_CONTACTS = [contact for contact in Contact if contact not in (Contact.ALL, Contact.PUSH)]
LOG = []  # an entry for each call of a rule


@pytest.fixture(autouse=True)
def _clear_log():
    LOG.clear()


@pytest.fixture
def meetings(monkeypatch):
    """The meetings that a run draws, step by step."""
    drawn = []
    draw = Meetings.draw

    def draw_and_keep(*arguments):
        drawn.append(draw(*arguments))
        return drawn[-1]

    monkeypatch.setattr(Meetings, "draw", draw_and_keep)
    return drawn


def move(own, heard, weights, chance):
    """Return an opinion that depends on all arguments, and on the order of the neighbours."""
    pulls = [weight * (opinion - own) for opinion, weight in zip(heard, weights, strict=True)]
    return own + sum(pull / rank for rank, pull in enumerate(pulls, 1)) + 0.1 * chance


class Restless(Rule):
    """Move with chance from both global generators, and then spoil the arguments."""

    def __call__(self, own, heard, weights):
        LOG.append(random.random() - np.random.random())  # noqa: NPY002, S311
        opinion = move(own, heard, weights, LOG[-1])
        heard[:] = weights[:] = 99
        return opinion


class Median(Rule):
    def __call__(self, own, heard, weights):
        LOG.append(own)
        return np.nanmedian([own, *heard])


class Follower(Rule):
    """Move halfway to a random neighbour that is close."""

    contact = Contact.ONE

    def __call__(self, own, heard, weights):
        LOG.append(own)
        return (own + heard[0]) / 2 if abs(own - heard[0]) < 0.2 else own


def derive(base, **members):
    return type(f"Own{base.__name__}", (base,), {"__module__": __name__, **members})()


def update_all(opinions, network, matrix, chances, *, audible=None):
    """Return the opinions after one step of a plain loop."""
    audible = opinions if audible is None else audible
    after = opinions.copy()
    for node in range(network.n):
        others = network.indices[network.indptr[node] : network.indptr[node + 1]]
        after[node] = move(opinions[node], audible[others], matrix[node, others], next(chances))
    return after


# Plain loops ---------------------------------------------------------------------------------------


def test_the_median_is_that_of_the_neighbours():
    model = Averaging(rule=Median(), network="path(n=4)", initial=[0, 1, 9, 4], max_steps=1, rng=1)
    assert model.run().opinions.tolist() == [0.5, 1, 4, 6.5]


@pytest.mark.parametrize("network", [NETWORK, "failing(of=ring(n=7), p=0.5)", "switching(of=path(n=7))"])
def test_all_parties_update_in_the_order_of_their_nodes(network):
    model = Averaging(rule=Restless(), network=network, initial=START, rng=3)
    expected = np.array(START)
    for _ in range(4):
        model.step()
        assert len(LOG) == 7
        expected = update_all(expected, model.network, model.matrix.toarray(), iter(LOG))
        assert model.opinions.tolist() == expected.tolist()
        LOG.clear()


def test_delayed_opinions_and_lies_reach_their_listeners():
    network = "delayed(of=ring(n=7), low=2, high=2)"
    model = Averaging(
        rule=Restless(), network=network, initial=START, conduct={"2": "stubborn(value=5)"}, rng=3
    )
    model.step()
    model.step()
    model.step()
    model.step()

    chances, states = iter(LOG), [np.array(START)] * 3
    for _ in range(4):
        audible = np.where(np.arange(7) == 2, 5, states[-3])
        states.append(update_all(states[-1], model.network, model.matrix.toarray(), chances, audible=audible))
    assert model.opinions.tolist() == states[-1].tolist()


def test_a_large_complete_network_needs_no_list_of_links():
    class Spread(Rule):
        def __call__(self, own, heard, weights, *, node):
            LOG.append(node)
            return heard[0] - heard[-1] + weights[0]

    n = 1100
    settings = {"initial": list(range(n)), "conduct": {"0": "stubborn(value=5)"}, "max_steps": 1}
    model = Averaging(rule=Spread(), network=f"complete(n={n})", rng=1, **settings).run()
    assert is_unlisted(model.network)
    assert list(range(n)) == LOG
    assert model.opinions == pytest.approx(np.array([2 - n] + [6 - n] * (n - 2) + [7 - n]) + 1 / n)


@pytest.mark.parametrize("coordinates", [Coordinates.SEPARATELY, Coordinates.TOGETHER])
def test_vectors_are_updated_party_by_party(coordinates):
    model = Vectors(rule=derive(Restless, coordinates=coordinates), network=NETWORK, dimensions=3, rng=3)
    before = model.opinions
    model.step()

    matrix = model.scenario.weights.matrix(model.network).toarray()
    chances = np.reshape(LOG, (7, 3 if coordinates is Coordinates.SEPARATELY else 1))
    assert model.opinions.tolist() == update_all(before, model.network, matrix, iter(chances)).tolist()


@pytest.mark.parametrize("has_liar", [False, True])
@pytest.mark.parametrize("contact", MEETING_CONTACTS)
def test_parties_meet_one_after_another(contact, has_liar, meetings):
    lie = {"conduct": {"4": "stubborn(value=5)"}} if has_liar else {}
    partners = 2 if contact in ("sample", "chain") else 1
    rule = derive(Restless, contact=contact, partners=property(lambda _: partners))
    model = Averaging(rule=rule, network=NETWORK, initial=START, max_steps=5, rng=3, **lie).run()

    chances, opinions = iter(LOG), list(START)
    for step in meetings:
        known = opinions.copy()
        for listeners, speakers in zip(step.listeners, step.speakers, strict=True):
            if contact is not Contact.SAMPLE:
                known = opinions.copy()
            for node, others in zip(listeners, speakers, strict=True):
                heard = [5 if has_liar and other == 4 else known[other] for other in others]
                opinions[node] = move(known[node], heard, [1 / (1 + len(heard))] * len(heard), next(chances))
    assert model.opinions.tolist() == opinions
    assert next(chances, None) is None


@pytest.mark.parametrize("contact", MEETING_CONTACTS)
def test_parties_that_meet_hear_whole_vectors(contact):
    class Turning(Rule):
        coordinates = Coordinates.TOGETHER

        def __call__(self, own, heard, weights, *, node, first):
            LOG.append(np.ndim(node))
            assert (heard.shape[1], weights.shape[1], first.shape) == (2, 1, (2,))
            return 0.7 * own + 0.3 * heard[-1]

    class Plain(Rule):
        def __call__(self, own, heard, weights):
            return 0.7 * own + 0.3 * heard[-1]

    together, separately = (
        Vectors(rule=derive(kind, contact=contact), network=NETWORK, traitors=1, max_steps=3, rng=3).run()
        for kind in (Turning, Plain)
    )
    assert set(LOG) == {0}
    assert np.array_equal(together.opinions, separately.opinions)


def test_a_pushed_opinion_has_the_weight_of_its_mass(meetings):
    rule = derive(Restless, contact=Contact.PUSH)
    model = Averaging(rule=rule, network=NETWORK, initial=START, max_steps=3, rng=3).run()

    chances, opinions, mass = iter(LOG), np.array(START), np.ones(7)
    for step in meetings:
        targets = step.listeners.ravel()
        known, sent = opinions.copy(), mass / 2
        mass = sent + np.bincount(targets, sent, minlength=7)
        for node in range(7):
            others = [other for other in range(7) if targets[other] == node != other]
            opinions[node] = move(known[node], known[others], sent[others] / mass[node], next(chances))
    assert model.opinions.tolist() == opinions.tolist()


@pytest.mark.parametrize("network", ["delayed(of=ring(n=7))", "failing(of=ring(n=7))"])
@pytest.mark.parametrize("conduct", ["silent", "equivocating"])
def test_a_copy_of_push_sum_has_its_opinions(network, conduct):
    copy = derive(rules["push-sum"], __call__=lambda self, *arguments: rules["linear"]()(*arguments))
    own, built_in = (
        Vectors(rule=rule, network=network, traitors=1, conduct=conduct, max_steps=9, rng=3).run()
        for rule in (copy, "push-sum")
    )
    assert own.opinions == pytest.approx(built_in.opinions)


@pytest.mark.parametrize("contact", Contact)
def test_each_call_has_its_own_luck(contact):
    def note_luck(self, own, heard, weights, *, luck):
        LOG.append(float(luck))
        return luck

    Averaging(
        rule=derive(Rule, contact=contact, __call__=note_luck), network=NETWORK, max_steps=2, rng=3
    ).run()
    assert len(set(LOG)) == len(LOG) >= 14


@pytest.mark.parametrize("model", OTHER_MODELS)
def test_other_models_call_the_rule_for_one_party(model):
    class Counter(Rule):
        def __call__(self, own, heard, weights):
            assert (type(own), heard.ndim, weights.shape) == (np.float64, 1, heard.shape)
            LOG.append(len(heard))
            return own + 0.1

    run = models[model](rule=Counter(), network=NETWORK, rng=1, **OTHER_MODELS[model]).run()
    degrees = [6] * 7 if model == "settlement" else run.network.degrees
    coefficients = run.estimates.shape[1] if model == "optimisation" else 1
    assert np.repeat(degrees, coefficients).tolist() * 4 == LOG


# No further calls ----------------------------------------------------------------------------------


@pytest.mark.parametrize("conduct", ["stubborn", "drift", "random", "crash(at=9)"])
@pytest.mark.parametrize("rule", [Median(), Follower()], ids=str)
def test_the_end_of_a_run_is_found_without_trials(rule, conduct):
    settings = {"network": "complete(n=7)", "traitors": 1, "conduct": conduct, "max_steps": 60}
    model = Averaging(rule=rule, rng=2, **settings).run()
    assert len(LOG) == 7 * model.clock

    alone = LOG.copy()
    LOG.clear()
    Averaging.run_many(model.scenario, [model.seed] * 2)
    assert alone * 2 == LOG


@pytest.mark.parametrize("conduct", ["drift", "random"])
def test_an_optimisation_ends_without_trials(conduct):
    settings = {"network": "complete(n=7)", "algorithm": "gradient-descent", "rest": 1, "max_steps": 20}
    model = models["optimisation"](rule=Median(), traitors=1, conduct=conduct, rng=2, **settings).run()
    assert len(LOG) == model.estimates.size * model.clock


def test_a_traitor_with_its_own_step_does_not_call_the_rule():
    class Zealot(Traitor):
        def step(self):
            self.opinion = 5

    Averaging(rule=Median(), network=NETWORK, traitors=2, conduct=Zealot, max_steps=3, rng=1).run()
    assert len(LOG) == 3 * 5


@pytest.mark.parametrize("placement", ["random", "worst"])
def test_a_run_is_the_same_alone_and_among_others(placement):
    scenario = Averaging.Scenario(
        rule=Restless(), network=NETWORK, traitors=1, placement=placement, max_steps=3
    )
    seeds = [Seed(5, replicate) for replicate in range(3)]
    alone = [Averaging(scenario, rng=seed).run().recorded().run for seed in seeds]
    assert [record.run for record in Averaging.run_many(scenario, seeds)] == alone


def test_each_run_counts_its_own_calls():
    class Counting(Rule):
        _calls: int = 0

        def __call__(self, own, heard, weights):
            self._calls += 1
            return self._calls

    settings = {
        "network": NETWORK,
        "rule": Counting(),
        "traitors": [0, 1],
        "placement": "last",
        "max_steps": 2,
    }
    runs = sweep("averaging", settings, replicates=2, seed=1, workers=1).runs
    assert runs["final_mean"].tolist() == [11, 11, 10.5, 10.5]


# Rest under random contacts ------------------------------------------------------------------------


def test_clusters_are_at_rest_once_they_have_met():
    model = Averaging(
        rule=Follower(), network="complete(n=6)", initial=[0, 0.1, 0.1, 0.5, 0.9, 1], rng=1
    ).run()
    assert model.verdict.agreement == "violated"
    assert model.clock < 200


@pytest.mark.parametrize("settles", [None, True])
def test_a_run_waits_for_a_rare_contact(settles):
    rule = derive(Follower, __call__=Follower.__call__, settles=settles)
    weights = [(0, 1, 100), (1, 2, 1), (2, 3, 100)]
    model = Averaging(rule=rule, network=weights, initial=[0, 0, 0.1, 0.1], tolerance=0.09, rng=1).run()
    assert model.verdict.agreement == "held"


@pytest.mark.parametrize("contact", [Contact.ALL, Contact.ONE])
def test_a_run_waits_for_rare_luck(contact):
    def copy_seldom(self, own, heard, weights, *, luck):
        return heard[0] if luck < 0.03 else own

    rule = derive(Rule, contact=contact, __call__=copy_seldom)
    assert Averaging(rule=rule, network="path(n=2)", initial=[0, 1], rng=1).run().verdict.agreement == "held"


# Shortcuts and mistakes ----------------------------------------------------------------------------


@pytest.mark.parametrize("name", list(rules))
def test_no_inherited_shortcut_bypasses_a_new_call(name):
    rule = derive(rules[name], __call__=lambda self, own, heard, weights: own + 100)
    assert rules[name].takes_arrays
    assert derive(rules[name]).takes_arrays
    assert not any([rule.takes_arrays, rule.is_linear, rule.handles_isolation])
    assert rule.facing(1).surely_trimmed == 0
    assert rule.conserves_average is False
    assert rule.may_heed_distance(np.array([0.001, 99.0]), 0).all()

    model = Averaging(rule=rule, network="complete(n=9)", max_steps=1, rng=1).run()
    assert model.opinions.max() >= 100


def test_a_rule_can_ask_for_arrays():
    class Fast(Rule):
        takes_arrays = True

        def __call__(self, own, heard, weights):
            LOG.append(own.size)
            return np.median(np.concatenate([own[None], heard]), axis=0)

    fast = Averaging(rule=Fast(), network=NETWORK, max_steps=3, rng=1).run()
    assert min(LOG) > 1
    assert np.array_equal(fast.opinions, Averaging(fast.scenario.but(rule=Median()), rng=1).run().opinions)


@pytest.mark.parametrize("contact", [Contact.ALL, Contact.PAIR])
@pytest.mark.parametrize(
    ("result", "shown"), [(None, "None"), ("0.5", "'0.5'"), (np.ones(2), r"an array of the shape \(2,\)")]
)
def test_a_wrong_result_is_refused(result, shown, contact):
    rule = derive(Rule, contact=contact, __call__=lambda self, own, heard, weights: result)
    with pytest.raises(InputError, match=f"the rule returned {shown}.*next opinion as one number"):
        Averaging(rule=rule, network=NETWORK, rng=1).step()


def test_a_number_is_no_vector():
    rule = derive(Median, coordinates=Coordinates.TOGETHER)
    with pytest.raises(InputError, match="next opinion as a vector of 2 numbers"):
        Vectors(rule=rule, network=NETWORK, dimensions=2, rng=1).step()


@pytest.mark.parametrize("model", OTHER_MODELS)
def test_other_models_blame_a_rule_that_stumbles_over_silence(model):
    rule = derive(Rule, __call__=lambda self, own, heard, weights: heard.mean())
    settings = {"traitors": 1, "conduct": "silent", **OTHER_MODELS[model]}
    with pytest.raises(InputError, match=r"the rule returned nan for node \d.*silent neighbour"):
        models[model](rule=rule, network=NETWORK, rng=1, **settings).run()


def test_the_guarantee_of_a_rule_does_not_cover_a_new_call():
    new_call = derive(rules["w-msr"], __call__=lambda self, own, heard, weights: heard.mean())
    scenarios = [{"rule": rule, "network": "complete(n=7)"} for rule in (derive(rules["w-msr"]), new_call)]
    tolerated = [
        provably_tolerated(Averaging(conduct="stubborn", traitors=1, **settings)) for settings in scenarios
    ]
    assert tolerated == pytest.approx([3, np.nan], nan_ok=True)


def test_whole_vectors_cannot_be_pushed():
    with pytest.raises(InputError, match="each coordinate has its own mass"):
        derive(Median, contact=Contact.PUSH, coordinates=Coordinates.TOGETHER)
