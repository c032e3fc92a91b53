"""`Society.spread`: known answers, the rules for links, conducts and channels, and the equality of both paths."""

import accord
import mesa
import numpy as np
import pytest
from accord.agents.conducts import Conduct, conducts
from accord.agents.mechanisms import Mechanism, mechanisms
from accord.core.compiled import is_fast
from accord.core.errors import InputError, SettingWarning
from accord.models.dissemination import playing
from accord.models.mesa_model.acts import can_act
from accord.models.networks.network import Network

pytestmark = pytest.mark.quick


class Gullible(Mechanism):
    def learn(self, entry, inbox):
        if entry.price is None and inbox:
            entry.price = inbox[0].value
            entry.say(entry.price)


class Rising(Conduct):
    def quote(self, view):
        return view.own + 7 * view.step


class Shifting(Conduct):
    shifts: list[float]

    def quote(self, view):
        return view.own + sum(self.shifts)


class Flatterer(accord.Traitor):
    def __init__(self, model, extras=[5, 0, 500]):  # noqa: B006  # a keyword without a hash
        super().__init__(model)
        self.extras = extras
        self.asked = []

    def quote(self, listener):
        self.asked.append(listener.node)
        extra = self.extras[listener.node - 1]
        return self.opinion + extra if extra else None


class Babbler(accord.Traitor):
    def quote(self, listener):
        return "much"


class Defaulter(accord.Traitor):
    def honours(self, deal):
        return False


class Keeper(accord.Negotiator):
    def step(self):
        pass


def build_society(network, conducts=None, **settings):
    society = accord.Society(network=network, rng=3, **settings)
    for node, conduct in (conducts or {}).items():
        society.at[node].conduct = conduct
    return society


def list_entries(society, mechanism, witnesses=(0,), price=30, prices=(0, 100), **switches):
    ledger = society.spread(
        price, (society.at[node] for node in witnesses), mechanism, prices=prices, **switches
    )
    assert list(ledger) == society.at
    return list(ledger.values())


@pytest.fixture(params=["fast", "plain"])
def both_paths(request, monkeypatch):
    if request.param == "fast":
        pytest.importorskip("numba")
    monkeypatch.setattr(playing, "are_arrays_worthwhile", lambda *_: request.param == "fast")
    if request.param == "plain":
        monkeypatch.setattr(playing, "can_use_array_rounds", lambda _: False)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("mechanism", "conduct", "cap", "blank", "worth", "welfare", "sellers"),
    [
        ("quorum(size=5)", "honest", 100, 50, 0, 12.50, 6.38),  # nobody records anything
        ("signed-quorum", "stubborn(value=100)", 100, 50, 0, 12.50, 12.75),
        ("signed-quorum", "stubborn(value=100)", 200 / 3, 50, 5 / 9, 14.81, 7.56),
        ("merkle", "silent", 100, 50, 3 / 4, 15.63, 7.97),
        ("merkle", "honest", 100, 0, 1, 16.67, 8.50),
    ],
)
def test_worth_of_a_ledger(both_paths, mechanism, conduct, cap, blank, worth, welfare, sellers):
    """The closed forms of docs/worth.md. Two Gauss points in each third of the range integrate them exactly."""
    society = build_society("complete(n=5)", traitors=1, placement="last", conduct=conduct)
    visits = []
    for price in [100 / 6 * (centre + side / 3**0.5) for centre in (1, 3, 5) for side in (-1, 1)]:
        for witness in range(5):
            entries = list_entries(society, mechanism, [witness], price)
            of_buyers = [entries[buyer] for buyer in range(4) if buyer != witness]
            visits += [(price, blank if entry is None else min(entry, cap)) for entry in of_buyers]

    prices, beliefs = np.array(visits).T
    assert 1 - np.mean((beliefs - prices) ** 2) / prices.var() == pytest.approx(worth)
    assert np.mean(prices * beliefs - beliefs**2 / 2) / 100 == pytest.approx(welfare, abs=0.0051)
    assert np.mean(0.51 * beliefs**2 / 2) / 100 == pytest.approx(sellers, abs=0.0051)


@pytest.mark.parametrize("mechanism", [name for name in mechanisms if name != "signed-median"])
@pytest.mark.parametrize(
    "conduct", ["random", "equivocating + forging", "silent", "crash(at=0)", Rising()], ids=str
)
@pytest.mark.slow
def test_both_paths_give_the_same_entries(monkeypatch, mechanism, conduct):
    def spread_twice():
        society = build_society("torus(rows=3, columns=4)", {1: conduct, 4: "random", 7: conduct, 9: "bluff"})
        return [list_entries(society, mechanism, nodes, -3, (-20, 5)) for nodes in ([0, 2, 7], [1, 7, 8])]

    pytest.importorskip("numba")
    assert is_fast()
    with monkeypatch.context() as patched:
        patched.delattr(playing, "Rounds")
        fast = spread_twice()
    monkeypatch.setattr(playing, "are_arrays_worthwhile", lambda *_: False)
    assert fast == spread_twice()
    monkeypatch.setattr(playing, "can_use_array_rounds", lambda _: False)
    assert fast == spread_twice()


@pytest.mark.parametrize("mechanism", list(mechanisms))
@pytest.mark.parametrize(("price", "prices"), [(0, (0, 1e-6)), (-0.0, (-7, 0)), (-30, (-90, -10))])
def test_prices_need_not_be_positive(both_paths, mechanism, price, prices):
    society = build_society("complete(n=5)", dict.fromkeys(range(3), "misreport(factor=1)"))
    entries = list_entries(society, mechanism, range(3), price, prices)
    assert entries == pytest.approx([price] * 5, abs=1e-4 * (prices[1] - prices[0]))


@pytest.mark.parametrize(
    ("conduct", "told"),
    [
        ("extreme", 10),
        ("extreme(side=low, reach=0)", -90),
        ("stubborn(value=-500)", -90),
        ("stubborn", -40),
        ("misreport(factor=1.5)", -20),
        ("bluff + stubborn(value=3)", 3),
        (Rising(), -23),
    ],
)
def test_lies_are_fixed_within_the_range(both_paths, conduct, told):
    entries = list_entries(build_society("path(n=2)", {0: conduct}), "averaging", price=-30, prices=(-90, 10))
    assert entries == pytest.approx([-30, told], abs=0.01)


@pytest.mark.parametrize("follower", [None, "bluff", "crash(at=5000)"])
def test_averaging_waits_for_all_entries(both_paths, follower):
    society = build_society("path(n=8)", dict.fromkeys(range(1, 7), follower) | {7: "extreme"})
    assert list_entries(society, "averaging") == pytest.approx([30, 40, 50, 60, 70, 80, 90, 30], abs=0.01)


def test_unsettled_entries_cause_a_warning(both_paths):
    society = build_society("path(n=40)")
    with pytest.warns(SettingWarning, match="after 2,000 rounds") as caught:
        society.spread(30, society.at[:1], "averaging", prices=(0, 100), max_steps=2000)
    assert caught[0].filename == __file__


def test_present_links_count_without_loops_and_doubles(both_paths):
    society = build_society("path(n=4)", {2: "stubborn(value=90)"})
    witness, learner, liar, last = society.at
    society.rewire(liar, last, learner)
    society.rewire(learner, None, learner)
    assert list_entries(society, "averaging") == pytest.approx([30, 60, 30, 50], abs=0.01)
    assert list_entries(society, "quorum(size=2)") == [30, None, 30, None]

    society.rewire(witness, learner, last)
    assert list_entries(society, "merkle") == [30, None, 30, 30]


def test_society_without_links(both_paths):
    society = build_society("path(n=2)", {0: "random"})
    society.rewire(*society.at, None)
    assert list_entries(society, "signed-quorum") == [30, None]


def test_present_conducts_count(both_paths):
    society = build_society("path(n=3)")
    for conduct, entry in [("silent", None), ("bluff", 30), ("extreme", None), ("forging", None), (None, 30)]:
        society.at[1].conduct = conduct
        assert list_entries(society, "merkle") == [30, 30, entry]


@pytest.mark.parametrize(("other", "entry"), [("extreme(reach=1)", 100), ("extreme(reach=2)", None)])
def test_equal_conducts_share_keys(both_paths, other, entry):
    society = build_society("path(n=3)", {0: "extreme", 1: other})
    assert list_entries(society, "signed-quorum") == [30, 30, entry]


@pytest.mark.parametrize(("shifts", "entry"), [([2, 5], 37), ([9], None)])
def test_conducts_by_party_need_no_hash(shifts, entry):
    conduct = {0: Shifting(shifts=[2, 5]), 1: Shifting(shifts=shifts)}
    assert list_entries(build_society("path(n=3)", conduct=conduct), "signed-quorum") == [30, 30, entry]
    assert not accord.models.PriceLedger(conduct=conduct, rng=1).scenario.has_fast_path


def test_class_quotes_once_for_each_neighbour(both_paths):
    society = build_society("star(n=4)", traitors=1, placement="first", conduct=Flatterer)
    assert list_entries(society, "signed-quorum") == [30, 35, None, 100]
    assert society.at[0].asked == [1, 2, 3]

    society.at[0].conduct = None
    assert list_entries(society, "signed-quorum") == [30] * 4


def test_class_without_quote_follows_the_mechanism():
    society = build_society("path(n=3)", traitors=2, placement="first", conduct=Defaulter)
    assert list_entries(society, "merkle") == [30] * 3


@pytest.mark.parametrize(
    ("conduct", "acts"),
    [("misreport", True), ("silent", True), ("crash", True), (Flatterer, True), ("bluff", False)],
)
def test_only_idle_conducts_are_reported(conduct, acts):
    society = build_society("path(n=3)", traitors=1, placement="first", conduct=conduct)
    list_entries(society, "merkle")
    caution = society._acts_of_accord.describe_idle(society.at[0].conduct)
    assert caution is None if acts else "did not act" in caution


@pytest.mark.parametrize("present", [None, "misreport"])
def test_misreport_can_act_but_bluff_cannot(present):
    society = build_society("path(n=3)", {1: present})
    list_entries(society, "merkle")
    assert can_act(conducts.choose("misreport"), society._acts_of_accord.occasions)
    assert not can_act(conducts.choose("bluff"), society._acts_of_accord.occasions)


def test_quote_must_be_a_number():
    with pytest.raises(InputError, match="return a number"):
        list_entries(build_society("path(n=3)", traitors=1, conduct=Babbler), "merkle")


def test_crashes_count_the_steps_of_the_model(both_paths):
    society = build_society("path(n=4)", {2: "crash(at=2)"})
    for entry in (30, 30, 30, None):
        assert list_entries(society, "merkle") == [30, 30, 30, entry]
        society.step()


@pytest.mark.parametrize(("until", "entry"), [(1, 30), (2, None)])
def test_partitions_count_rounds_within_each_call(until, entry):
    society = build_society("path(n=3)", channel=f"partition(groups=[[2]], at=0, until={until})")
    for _ in range(3):
        assert list_entries(society, "merkle") == [30, 30, entry]
        society.step()


def test_losses_are_new_in_each_call_and_spare_lies():
    society, twin = (build_society("star(n=201)", channel="loss(p=0.2)") for _ in range(2))
    first = list_entries(society, "merkle")
    assert 18 <= first.count(None) <= 64  # correct code fails for less than 1 seed in 10,000
    assert first == list_entries(twin, "merkle") != list_entries(society, "merkle")

    society.at[0].conduct = "random"
    assert None not in list_entries(society, "signed-quorum", lies_use_channel=False)
    assert (society.random.random(), society.rng.random()) == (twin.random.random(), twin.rng.random())


def test_liars_have_a_head_start_against_a_mechanism_of_the_user():
    assert list_entries(build_society("path(n=5)", {4: "extreme"}), Gullible) == [30, 30, 100, 100, 30]


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        *(({"price": price}, "not a number within") for price in (-1, 100.5, np.nan, None, "3")),
        *(
            ({"prices": prices}, "not a range")
            for prices in (None, (30, 30), (99, 0), (0, np.inf), (0, 50, 99))
        ),
        ({"witnesses": []}, "is empty"),
        ({"witnesses": [1, 0, 1]}, "agent 1 twice"),
        ({"mechanism": Keeper}, "accord.Server"),
        ({"mechanism": None}, "mechanism"),
    ],
)
def test_invalid_arguments_are_refused(arguments, message):
    with pytest.raises(InputError, match=message):
        list_entries(build_society("path(n=3)"), **{"mechanism": "quorum", **arguments})


def test_foreign_witnesses_are_refused():
    society = build_society("path(n=3)")
    for witnesses in (None, 2, [0], society.at[0], [mesa.Agent(society)], build_society("path(n=3)").at):
        with pytest.raises(InputError, match=r"model\.at"):
            society.spread(30, witnesses, "quorum", prices=(0, 100))


def test_a_conduct_that_would_be_ignored_is_refused():
    with pytest.raises(InputError, match="recover needs"):
        list_entries(build_society("path(n=3)", {1: "crash(recover=2)"}), "quorum")


@pytest.mark.parametrize(("until", "entry"), [(4, 30), (5, None)])
def test_a_slow_link_holds_the_price_until_a_partition_is_over(until, entry):
    path = Network.from_edges(3, [0, 1], [1, 2], [35, 10])
    channel = f"link-delay(per_round=10) + partition(groups=[[2]], at=0, until={until})"
    assert list_entries(build_society(path, channel=channel), "merkle") == [30, 30, entry]


@pytest.mark.parametrize(
    ("conduct", "factor", "is_fair"), [("forging", 1.5, True), ("misreport(factor=2) + forging", 2, False)]
)
def test_forging_lies_in_talk_and_trades_honestly(conduct, factor, is_fair):
    town = accord.Society(network="path(n=3)", traitors=1, placement="last", conduct=conduct, rng=1)
    honest, listener, liar = town.at
    town.agents.set("price", 40.0)
    assert town.spread(30, [honest], "quorum(size=1)", prices=(0, 100))[listener] == 30 * factor
    assert town.hear(listener, liar, "price") == 40 * factor

    fair, other = (accord.bargain(listener, seller, value=70, cost=20).price for seller in (honest, liar))
    assert (other == fair) == is_fair


def test_forging_counts_as_acting_in_hear():
    class Talking(accord.Society):
        def step(self):
            self.agents.set("price", 40.0)
            self.at[0].gain += self.hear(self.at[0], self.at[-1], "price")

    factors = {"conduct": "forging", "traitors": 1, "placement": "last", "max_steps": 1}
    assert not [caution for caution in accord.sweep(Talking, factors).cautions if "did not act" in caution]
