"""Conducts in talk and in trade."""

from enum import IntEnum

import accord
import mesa
import pytest
from accord import InputError, Says
from accord.agents.conducts import Conduct, conducts
from accord.models.mesa_model.acts import can_act

pytestmark = pytest.mark.quick

Grade = IntEnum("Grade", "LOW HIGH")
FAIR_PRICE = 60.8


class Boasting(Conduct):
    def quote(self, view):
        return view.own + 1

    def claim(self, claims):
        return claims.truth * 2


class Absconding(Conduct):
    def quote(self, view):
        return view.own + 2

    def honours(self, luck):
        return luck < 0


def build_town(conduct, says=None, news=3):
    """Return a path of three agents, with a traitor in the middle."""
    town = accord.Society(network="path(n=3)", traitors=1, placement="given([1])", conduct=conduct, rng=1)
    town.says = says
    town.agents.set("news", news)
    return town


def hear(town):
    return town.hear(town.at[2], town.at[1], "news")


def spread(town):
    return town.spread(3, town.at[:1], "quorum(1)", prices=(0, 10))[town.at[2]]


def bargain(town):
    sale = accord.bargain(town.at[0], town.at[1], value=100, cost=20)
    return round(sale.price, 6) if sale else sale.ending


def clear(town):
    return [sale.price for sale in accord.clear({town.at[0]: 10}, {town.at[1]: 4})]


@pytest.mark.slow
@pytest.mark.parametrize("says", [None, Says(news=(0, 10))])
@pytest.mark.parametrize(
    ("conduct", "said", "cleared", "trades_like"),
    [
        ("honest", 3, [7], "honest"),
        ("stubborn(value=8)", 8, [7], "honest"),
        ("misreport(factor=2)", 6, [9], "misreport(factor=2)"),
        ("bluff(share=0.25)", 3, [7.75], "bluff(share=0.25)"),
        ("breach", 3, [], "breach"),
        ("silent", None, [], "silent"),
        ("stubborn(value=8) + breach", 8, [], "breach"),
        ("stubborn(value=4) + misreport(factor=2)", 8, [9], "misreport(factor=2)"),
        ("misreport(factor=2) + stubborn(value=4)", 4, [9], "misreport(factor=2)"),
        ("misreport(factor=2) + crash(at=1)", 6, [9], "misreport(factor=2)"),
        ("silent + stubborn(value=8)", None, [], "silent"),
        (Boasting(), 4, [9], "honest"),  # in a bargain, it doubles a reservation value of 0
        (Absconding(), 5, [], "breach"),
    ],
)
def test_each_part_of_a_conduct_follows_its_row(conduct, said, cleared, trades_like, says):
    town = build_town(conduct, says=says)
    assert [hear(town), hear(town), spread(town)] == [said] * 3
    assert clear(town) == cleared
    assert bargain(town) == bargain(build_town(trades_like))


@pytest.mark.parametrize(
    ("conduct", "said", "bargained", "cleared"),
    [
        ("misreport(factor=2)", 6, 67.2, [9]),
        ("bluff(share=0.25)", 3, 67.2, [7.75]),
        ("silent", None, "left", []),
        ("silent + stubborn(value=8)", None, "left", []),
        ("misreport(factor=2) + crash(at=1)", 6, 67.2, [9]),
    ],
)
def test_misreport_and_silence_act_in_all_calls(conduct, said, bargained, cleared):
    town = build_town(conduct)
    assert [hear(town), spread(town), bargain(town), clear(town)] == [said, said, bargained, cleared]


def test_the_default_traitor_lies_in_hear():
    town = accord.Society(network="path(n=3)", traitors=1, placement="given([1])", rng=1)
    town.agents.set("news", 3.0)
    assert hear(town) == pytest.approx(3.3)


def test_a_crash_counts_the_steps_of_the_model_in_all_calls():
    town = build_town("crash(at=1)")
    town.step()
    assert [hear(town), spread(town), bargain(town), clear(town)] == [3, 3, FAIR_PRICE, [7]]
    town.step()
    assert [hear(town), spread(town), bargain(town), clear(town)] == [None, None, "left", []]


def test_a_restart_is_refused():
    town = build_town("crash")
    with pytest.raises(InputError, match="recover needs a model with messages"):
        town.at[1].conduct = "crash(at=1, recover=2)"


def test_a_silent_buyer_leaves_the_market_to_the_others():
    seller, silent, buyer = build_town("silent").at
    (sale,) = accord.clear({silent: 20, buyer: 10}, {seller: 4})
    assert (sale.buyer, sale.price) == (buyer, 7)
    silent.answer_offer = lambda turn: "accept" if turn.offer else turn.asking(0)
    assert not accord.bargain(silent, seller, 20, 4)
    assert not accord.bargain(buyer, silent, 20, 4)


@pytest.mark.parametrize(
    ("space", "truth", "lie"),
    [
        (None, -3, -1.5),
        (None, 0.25, 0.5),
        (None, -0.5, -0.25),
        ((0, 5), 3, 5),
        ([1, 3, 7], 3, 7),
        ([0, 0.5, 1], 0.5, 1),
        ((-9, 9), [3, -3], [6, -1.5]),
        ((0, 5), None, None),
    ],
)
def test_misreport_overstates_within_what_can_be_said(space, truth, lie):
    assert hear(build_town("misreport(factor=2)", says=space and Says(news=space), news=truth)) == lie


@pytest.mark.parametrize(
    ("space", "truth", "lie"),
    [
        (["a", "b", "c"], "b", "c"),
        (["a", "b", "c"], "c", "a"),
        (["a", "b", "c"], ["a", None, "b"], ["b", None, "c"]),
        (["a", "b"], None, None),
        (["a"], "a", "a"),
        ([False, True], True, False),
        ([0, 1], 0, 1),
        ([1, -1], -1, 1),
        ([*Grade], Grade.HIGH, Grade.LOW),
        (None, True, False),
        (None, False, True),
        (None, "b", "b"),
    ],
)
def test_misreport_states_another_declared_word_or_truth_value(space, truth, lie):
    says = space and Says(news=space)
    for conduct, said in {
        "misreport": lie,
        "misreport(factor=0.1)": lie,
        "misreport(factor=1)": truth,
    }.items():
        town = build_town(conduct, says, truth)
        assert [hear(town), hear(town)] == [said, said]
        assert type(hear(town)) is type(truth)


def test_each_part_lies_only_about_what_suits_it():
    says = Says(news=["yes", "no"])
    town = build_town("stubborn(value=8)", says, "yes")
    assert (hear(town), spread(town)) == ("yes", 8)
    town = build_town("stubborn(value=no)", says, "yes")
    assert (hear(town), spread(town)) == ("no", 3)
    town = build_town("stubborn(value=8) + misreport", says, "yes")
    assert hear(town) == "no"


def test_a_liar_about_words_can_also_trade():
    town = build_town("stubborn(value=no) + misreport(factor=2)", says=Says(news=["yes", "no"]), news="yes")
    assert (hear(town), clear(town)) == ("no", [9])


def test_only_silence_covers_omitted_attributes():
    says = Says(other=(0, 1))
    assert hear(build_town("silent", says)) is None
    assert hear(build_town("misreport + stubborn(value=1)", says)) == 3


@pytest.mark.parametrize("conduct", ["equivocating", "stubborn + crash(at=5)", "forging"])
def test_in_a_society_conducts_that_only_quote_trade_honestly(conduct):
    town = build_town(conduct)
    assert (bargain(town), clear(town)) == (FAIR_PRICE, [7])


def test_in_other_models_quotes_become_offers():
    model = mesa.Model(rng=1)
    model.at = [mesa.Agent(model), mesa.Agent(model)]
    model.at[1].conduct = "equivocating"
    assert bargain(model) == 20
    with pytest.raises(InputError, match="clear has none"):
        clear(model)


@pytest.mark.parametrize(
    ("conduct", "call", "needed"),
    [
        ("misreport", hear, None),
        ("misreport", bargain, None),
        ("silent", clear, None),
        ("crash(at=5)", spread, None),
        ("stubborn", bargain, "spread, or of hear"),
        ("misreport", repr, "bargain, clear, spread, or hear"),
        ("bluff", hear, "bargain or clear"),
    ],
)
def test_a_conduct_counts_as_tested_only_where_it_acts(conduct, call, needed):
    town = build_town(conduct)
    call(town)
    part = conducts.choose(conduct)
    warning = town._acts_of_accord.describe_idle(part)
    assert can_act(part, town._acts_of_accord.occasions) == (needed is None)
    assert f"needs a call of {needed}" in warning if needed else not warning


@pytest.mark.parametrize(("size", "lies"), [(2, [10, 50]), (5, [10, 20, 30, 40, 50])])
def test_an_equivocator_without_links_spreads_its_lies_over_all_nodes(size, lies):
    town = accord.Society(
        network=f"path(n={size})", traitors=1, placement="first", conduct="equivocating", rng=1
    )
    town.says = accord.Says(price=(10.0, 50.0))
    liar = town.at[0]
    town.rewire(liar, town.at[1], None)
    for agent in town.at:
        agent.price = 25.0
    assert [town.hear(agent, liar, "price") for agent in town.at] == lies


def test_a_picture_counts_entries_as_true_within_a_thousandth_of_the_range():
    town = accord.Society(network="path(n=3)", rng=1)
    town.spread(50, witnesses=town.at[:1], mechanism="merkle", prices=(20, 90))
    assert town._ledger_of_accord.limit == pytest.approx(0.07)


def test_too_many_traitors_for_a_random_network_are_refused_before_any_run():
    with pytest.raises(accord.InputError, match="traitors=7"):
        accord.sweep(accord.Society, network="random-regular(n=6, d=3)", traitors=[1, 7], max_steps=1)
