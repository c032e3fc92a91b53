"""A user's part is called as a plain loop over the parties would call it, unless its class sets `takes_arrays`."""

import random
from typing import ClassVar

import accord
import networkx as nx
import numpy as np
import pytest
from accord import InputError
from accord.agents import Acceptance, Conduct, ExchangeRule, Formula, Loss, Trader, Unlearning
from accord.agents.bargaining.tactics.time_dependent import TimeDependent
from accord.agents.conducts import conducts
from accord.agents.conducts._several import honoured_by
from accord.agents.conducts.crash import Crash
from accord.agents.conducts.ring import Ring
from accord.agents.conducts.silent import Silent
from accord.agents.conducts.stubborn import Stubborn
from accord.agents.exchange.exchanges import exchanges
from accord.agents.exchange.exchanges.barter import Barter
from accord.agents.market.traders.shaded import Shaded
from accord.agents.optimisation.losses import losses
from accord.core.party_calls import takes_arrays
from accord.models import (
    Averaging,
    Ending,
    Exchange,
    Market,
    Negotiation,
    Network,
    Opening,
    Optimisation,
    Samples,
    Scheme,
    Seed,
    Topology,
    models,
)
from accord.models.bargaining.procedures.alternating_offers import AlternatingOffers
from accord.models.networks.schemes.metropolis import Metropolis
from accord.models.optimisation.private_losses import PrivateLosses
from pydantic import PrivateAttr

from ..models.society.test_says import build_society, hear_traitor

pytestmark = [pytest.mark.quick, pytest.mark.filterwarnings("ignore::accord.SettingWarning")]

OPINIONS = [0.0, 0.9, 0.2, 0.7, 0.35, 1.0, 0.1]
RING = {
    "network": "ring(n=7)",
    "weights": "uniform",
    "initial": {"name": "given", "values": OPINIONS},
    "placement": {"name": "given", "nodes": [1, 4]},
    "traitors": 2,
}


def test_built_in_parts_take_arrays():
    for name, kind in conducts.items():
        methods = filter(kind.defines, ("quote", "claim", "honours"))
        assert all(takes_arrays(kind.model_construct(), method) for method in methods), name
    assert all(kind().meets_many_pairs for kind in exchanges.values())
    assert all(takes_arrays(kind(), "value", "slope", "curvature") for kind in losses.values())


# Conducts -----------------------------------------------------------------------------------------


class Echo(Conduct):
    """Quote the highest opinion that the neighbours had in the step before."""

    _highest: list[float] = PrivateAttr(default_factory=list)

    def quote(self, view):
        self._highest.append(view.listener.max())
        return self._highest[-2:][0]


class StubbornEcho(Stubborn):
    _highest: list[float] = PrivateAttr(default_factory=list)
    quote = Echo.quote


def average_with_echoes(steps):
    opinions, highest = list(OPINIONS), {1: [], 4: []}
    for _ in range(steps):
        said = list(opinions)
        for traitor, memory in highest.items():
            memory.append(max(opinions[traitor - 1], opinions[traitor + 1]))
            said[traitor] = memory[-2:][0]
        opinions = [(said[node - 1] + opinions[node] + said[(node + 1) % 7]) / 3 for node in range(7)]
    return np.array(opinions)


@pytest.mark.parametrize("kind", [Echo, StubbornEcho])
def test_traitor_sees_its_own_listeners_and_has_its_own_memory(kind):
    model = Averaging(conduct=kind(), max_steps=5, rng=1, **RING).run()
    honest = [0, 2, 3, 5, 6]
    assert model.opinions[honest] == pytest.approx(average_with_echoes(5)[honest])


def test_traitors_with_several_conducts_are_asked_one_by_one():
    settings = {name: RING[name] for name in ("network", "weights", "initial")}
    model = Averaging(conduct={1: Echo(), 4: Echo()}, max_steps=5, rng=1, **settings).run()
    assert model.opinions[[0, 3]] == pytest.approx(average_with_echoes(5)[[0, 3]])


@pytest.mark.parametrize("source", ["random", "luck", "generator"])
def test_each_traitor_draws_its_own_number(source):
    class Noisy(Conduct):
        _rng: np.random.Generator = np.random.default_rng(3)

        def quote(self, view):
            return {"random": random.random(), "luck": view.luck[0], "generator": self._rng.random()}[source]  # noqa: S311

    model = Averaging(conduct=Noisy(), rng=1, **RING)
    model.step()
    assert model.mean_quotes[1] != model.mean_quotes[4]


@pytest.mark.parametrize(
    "model", ["dispatch", "exchange", "matching", "optimisation", "settlement", "vectors"]
)
def test_quotes_of_one_call_belong_to_one_traitor(model):
    spreads = []

    class Watching(Conduct):
        def quote(self, view):
            spreads.append(np.ptp(view.opening))
            return 1.1 * view.own

    settings = {"exchange": "barter"} if model == "exchange" else {}
    run = models[model](conduct=Watching(), traitors=2, rng=1, **settings)
    run.step()
    run.step()
    assert spreads
    if model != "matching":  # there, each link has its own opening
        assert not any(spreads)


@pytest.mark.parametrize("joined", ["", "breach(p=0.1)"])
@pytest.mark.parametrize("model", ["dispatch", "market", "matching", "negotiation", "settlement"])
def test_each_traitor_claims_for_itself(model, joined):
    calls = []

    class Shading(Conduct):
        def claim(self, claims):
            calls.append(len(claims.truth))
            return claims.truth

    class ShadingTogether(Shading):
        takes_arrays = True

    def count_entries(conduct):
        calls.clear()
        settings = {"network": "complete(n=4)"} if model == "negotiation" else {}
        conduct = conduct + conducts.choose(joined) if joined else conduct
        models[model](conduct=conduct, traitors=2, rng=1, **settings).step()
        return list(calls)

    single, together = count_entries(Shading()), count_entries(ShadingTogether())
    assert len(single) == 2 * len(together) > 0
    assert sum(single) == sum(together)


@pytest.mark.parametrize(
    ("model", "name"),
    [
        ("swarm", "conduct"),
        ("price-ledger", "conduct"),
        ("price-ledger", "crash"),
        ("price-ledger", "misreport"),
    ],
)
def test_each_robot_and_server_is_asked_for_itself(model, name):
    steps = []

    class Watching(Conduct if name == "conduct" else conducts[name]):
        def quote(self, view):
            steps.append(view.step)
            return 1.1 * view.own

    settings = {"at": 9} if name == "crash" else {}
    models[model](conduct=Watching(**settings), traitors=3, max_steps=200, rng=1).run()
    assert steps.count(steps[-1]) == 3


def test_honours_is_asked_once_for_each_deal_of_a_traitor():
    class EverySecond(Conduct):
        _deals: int = 0

        def honours(self, luck):
            self._deals += 1
            return self._deals % 2 == 1

    nodes = np.array([[3, 0], [3, 5], [0, 5], [3, 0]])
    kept = honoured_by(EverySecond(), nodes, np.zeros(nodes.shape), nodes > 0)
    assert kept.tolist() == [[True, True], [False, True], [True, False], [True, True]]


@pytest.mark.parametrize("base", [Silent, Crash])
def test_society_asks_a_subclass_of_a_silent_conduct(base):
    class Talking(base):
        def quote(self, view):
            return view.own + 2

    assert hear_traitor(build_society((2, 20), [3, 7, 11], Talking())) == 13


def test_code_for_all_traitors_is_refused_with_the_upgrade_step():
    class Table(Conduct):
        def quote(self, view):
            return np.array([0.1, 0.2, 0.3, 0.4])

    class Gang(Ring):
        def claim(self, claims):
            return super().claim(claims)

    with pytest.raises(InputError, match="takes_arrays = True"):
        Averaging(conduct=Table(), rng=1, **RING).run()
    with pytest.raises(InputError, match="takes_arrays = True"):
        Market(conduct=Gang(), traitors=2, rng=1).run()


# Traders ------------------------------------------------------------------------------------------


class Markup(Unlearning):
    def prices(self, asked):
        return np.floor(0.8 * asked.limits.max()) if asked.buys else np.ceil(1.1 * asked.limits.max())


class MarkupFormula(Formula):
    @staticmethod
    def quote(memory, party, buys, limit, low, high, luck):
        return np.floor(0.8 * float(limit)) if buys else np.ceil(1.1 * float(limit))


class MarkupShaded(Shaded):
    quote = staticmethod(MarkupFormula.quote)


class MarkupLoop(Unlearning):
    takes_arrays = True

    def prices(self, asked):
        requests = zip(asked.buys, asked.limits, strict=True)
        return np.array([np.floor(0.8 * limit) if buys else np.ceil(1.1 * limit) for buys, limit in requests])


@pytest.mark.parametrize("institution", ["continuous-double-auction", "call-auction"])
@pytest.mark.parametrize("kind", [Markup, MarkupFormula, MarkupShaded])
def test_trader_names_one_price_at_a_time(kind, institution):
    single, loop = (
        Market(trader=trader, institution=institution, periods=2, rng=4).run().deals
        for trader in (kind(), MarkupLoop())
    )
    assert single == loop != []


@pytest.mark.parametrize("network", [None, "complete(n=22)"])
def test_trader_is_asked_only_when_its_turn_has_come(network):
    asked_parties = []

    class Counting(Trader):
        learns = False

        def mind(self, seats, rng):
            return CountingMind()

    class CountingMind:
        def hear(self, shout):
            pass

        def prices(self, asked):
            asked_parties.append(asked.parties.item())
            return asked.limits

    model = Market(trader=Counting(), network=network, periods=1, rng=4).run()
    assert len(asked_parties) == model.session.shouted


# Tactics ------------------------------------------------------------------------------------------


def play_pie(tactic):
    outcome = Negotiation(domain="pie", tactic=tactic, rivals="time-dependent(beta=1)", rng=1).run().outcome()
    return outcome["round"], outcome["issue_share"]


def test_acceptance_judges_one_offer():
    class Improving(Acceptance):
        def suffices(self, profile, time, offered, planned):
            return np.mean(offered) >= 0.305

    class Plain(TimeDependent):
        def bid(self, view):  # it has no plan, so it plays each round
            return super().bid(view)

    assert play_pie(TimeDependent(accept=Improving())) == play_pie(Plain(accept=Improving()))


def test_tactic_with_its_own_curve_inherits_no_plan():
    class Stepwise(TimeDependent):
        def conceded(self, times):
            return 0.7 if np.max(times) > 0.4 else 0.0

    class Plain(Stepwise):
        def bid(self, view):
            return super().bid(view)

    assert play_pie(Stepwise()) == play_pie(Plain())


def test_procedure_with_its_own_rounds_inherits_no_shortcut():
    class Brief(AlternatingOffers):
        def play(self, table):
            table.closed(Ending.LEFT, 0)

    assert [deal.ending for deal in Negotiation(procedure=Brief(), rng=1).run().deals] == [Ending.LEFT]


# Losses, exchanges, weights and networks ------------------------------------------------------------


class Centred(Loss):
    """Half of the squared distance from the median of the party's targets."""

    def value(self, predicted, targets):
        return (predicted - np.median(targets)) ** 2 / 2

    def slope(self, predicted, targets):
        return predicted - np.median(targets)

    def curvature(self, predicted, targets):
        return 1.0


def test_loss_sees_the_samples_of_one_party():
    targets, owners = np.array([1.0, 20.0, 2.0, 30.0, 9.0, 70.0]), np.array([0, 1, 0, 1, 0, 1])
    private = PrivateLosses(Samples(np.ones((6, 1)), targets, owners), 2, Centred())
    assert private.gradient(np.array([[5.0], [5.0]])).ravel() == pytest.approx([5 - 2, 5 - 30])

    model = Optimisation(
        data="given(targets=[1, 2, 6])", network="complete(n=3)", loss=Centred(), rng=1
    ).run()
    assert model.estimates.ravel() == pytest.approx(3)


def test_exchange_rule_meets_one_pair():
    class Gift(ExchangeRule):
        def transfer(self, pairs):
            return pairs.first.max() // 3 if pairs.luck > 0.3 else 0

    model = Exchange(exchange=Gift(), network="complete(n=9)", rng=2)
    money = model.units[0].tolist()
    for _ in range(5):
        model.step()
        met = model._latest
        for first, second, luck in zip(met.first, met.second, met.luck, strict=True):
            gift = money[first] // 3 if luck > 0.3 else 0
            money[first] -= gift
            money[second] += gift
    assert model.units[0].tolist() == money
    assert len(set(money)) > 1


def test_subclass_of_barter_meets_one_pair():
    class Singly(Barter):
        def rates(self, held, odds):
            return odds * held[1].sum() / held[0].sum()

    own, built_in = (Exchange(exchange=rule, network="complete(n=8)", rng=2) for rule in (Singly(), Barter()))
    for model in (own, built_in):
        model.step()
        model.step()
    assert own.units.tolist() == built_in.units.tolist()


class RandomWeights(Metropolis):
    def neighbour_weights(self, network):
        return super().neighbour_weights(network) * np.random.random(len(network.indices))  # noqa: NPY002


def test_weights_are_computed_in_each_run():
    factors = {"weights": RandomWeights(), "network": "ring(n=7)", "initial": "ramp"}
    runs = accord.sweep("averaging", factors, replicates=4, seed=1).runs
    assert runs["steps"].nunique() > 1
    assert not (runs["average"] == "violated").any()


def test_own_weights_keep_the_promises_that_they_state():
    class Stated(Scheme):
        is_symmetric = True
        conserves_average = True

        def neighbour_weights(self, network):
            return np.full(len(network.indices), 0.1)

    assert (Stated.is_symmetric, Stated.conserves_average) == (True, True)
    assert (RandomWeights.is_symmetric, RandomWeights.conserves_average) == (False, None)


@pytest.mark.parametrize("uses_rng", [False, True])
def test_network_that_draws_is_not_shared_by_all_runs(uses_rng):
    class Drawn(Topology):
        def build(self, rng=None):
            graph = nx.gnp_random_graph(9, 0.8, seed=rng if uses_rng else None)
            return Network.from_edges(9, *np.array(graph.edges).T)

    class Declared(Drawn):
        is_random: ClassVar[bool] = True

    with pytest.raises(InputError, match=r"is_random: ClassVar\[bool\] = True"):
        Averaging(network=Drawn(), rng=1)
    assert len({Averaging(network=Declared(), rng=seed).network.fingerprint for seed in range(3)}) == 3


def test_part_is_called_once_in_each_run_of_a_batch():
    calls = []

    class Drawn(Opening):
        def opinions(self, network, rng):
            calls.append(network.n)
            return np.random.random(network.n)  # noqa: NPY002

    scenario = Averaging.Scenario(initial=Drawn(), network="ring(n=5)")
    calls.clear()
    Averaging.run_many(scenario, [Seed(1, replicate) for replicate in range(3)])
    assert len(calls) == 3


@pytest.mark.parametrize("traitors", [1, 2])
@pytest.mark.parametrize("model", ["averaging", "dispatch", "optimisation", "price-ledger", "swarm"])
def test_a_conduct_may_lie_by_changing_its_array(model, traitors):
    class Adding(Conduct):
        def quote(self, view):
            return view.own + 5

    class AddingInPlace(Conduct):
        def quote(self, view):
            quotes = view.own
            quotes += 5
            return quotes

    copied, changed = (
        models[model](conduct=kind(), traitors=traitors, max_steps=20, rng=1).run().outcome()
        for kind in (Adding, AddingInPlace)
    )
    np.testing.assert_equal(changed, copied)


def test_a_conduct_that_settles_gets_random_numbers():
    draws = []

    class Lucky(Conduct):
        settles = True

        def quote(self, view):
            draws.extend(view.luck)
            return view.own

    models["averaging"](conduct=Lucky(), traitors=1, max_steps=2, rng=1).run()
    assert len(set(draws)) == len(draws) > 1
