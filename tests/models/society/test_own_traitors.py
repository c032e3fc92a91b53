"""Classes of traitors that both lie and cheat, or that lie about other values than numbers."""

import pickle

import accord
import pytest
from accord import InputError, Ledger, Says
from accord.agents.conducts import conducts

from ..mesa_model.test_talk import bargain, build_town, clear, hear, spread

pytestmark = pytest.mark.quick

TRUE_LEDGER = Ledger([10, 20, 30])
FORGED_LEDGER = Ledger([10, 99, 30])
OMITTING = Says(other=(0, 1))


class Crook(accord.Traitor):
    def quote(self, listener):
        return self.opinion + 5

    def honours(self, deal):
        return False


class Forger(accord.Traitor):
    def quote(self, listener, about=None):
        return {"root": FORGED_LEDGER.root, "news": 7, None: 9}.get(about, self.opinion)


@pytest.mark.parametrize("conduct", [Crook, conducts.choose(Crook) + conducts.choose("bluff")])
def test_one_class_lies_and_cheats(conduct):
    town = pickle.loads(pickle.dumps(build_town(conduct)))
    assert [hear(town), spread(town), bargain(town), clear(town)] == [8, 8, "breached", []]


@pytest.mark.parametrize("model", [accord.models.Market, accord.models.Negotiation])
def test_a_model_that_never_calls_quote_refuses_the_class(model):
    with pytest.raises(InputError, match="this model would not call the step or quote"):
        model(traitors=1, conduct=Crook)


def test_a_mistake_in_such_a_class_is_not_blamed_on_quote():
    class Needy(Crook):
        def __init__(self, model, greed):
            super().__init__(model)

    with pytest.raises(InputError, match="greed has no default"):
        build_town(Needy)


@pytest.mark.parametrize("says", [None, OMITTING])
def test_a_forged_proof_passes_only_against_the_root_of_the_forger(says):
    town = build_town(Forger, says)
    town.agents.set("root", TRUE_LEDGER.root).set("motto", "trust me")
    honest, forger, client = town.at
    roots = [town.hear(client, speaker, "root") for speaker in (forger, honest, forger)]
    assert [Ledger.check(root, 1, 99, FORGED_LEDGER.proof(1)) for root in roots] == [True, False, True]
    assert town.hear(client, forger, "motto") == "trust me"

    forger.conduct = None
    assert town.hear(client, forger, "root") == TRUE_LEDGER.root


@pytest.mark.parametrize("says", [None, OMITTING, Says(news=(0, 10))])
def test_only_hear_names_an_attribute(says):
    town = build_town(Forger, says)
    assert (hear(town), spread(town)) == (7, 9)


def test_a_quote_without_about_is_not_asked_about_omitted_attributes():
    assert hear(build_town(Crook, OMITTING)) == 3


@pytest.mark.parametrize("says", [None, OMITTING])
def test_a_forger_can_crash(says):
    town = build_town(conducts.choose(Forger) + conducts.choose("crash(at=0)"), says, "word")
    assert hear(town) is None


@pytest.mark.parametrize("value", ["word", b"hash", (b"hash", 2), TRUE_LEDGER, {"a": 1}, [1, 2], None])
def test_undeclared_values_are_told_truthfully(value):
    for conduct in (
        "honest",
        "bluff",
        "crash(at=1)",
        "stubborn",
        "misreport",
        "crash(at=1) + extreme",
        Crook,
    ):
        assert hear(build_town(conduct, news=value)) == value
    for conduct in ("silent", "crash(at=0)"):
        assert hear(build_town(conduct, news=value)) is None


@pytest.mark.parametrize("says", [None, OMITTING])
def test_a_listener_gets_a_copy_of_a_true_or_forged_ledger(says):
    class Bookkeeper(accord.Traitor):
        def quote(self, listener, about=None):
            return FORGED_LEDGER

    town = build_town(Bookkeeper, says, news=TRUE_LEDGER)
    for speaker, expected in [(0, TRUE_LEDGER), (1, FORGED_LEDGER)] * 2:  # a second call can take a shortcut
        heard = town.hear(town.at[2], town.at[speaker], "news")
        assert heard.root == expected.root
        assert heard is not expected


def test_a_refusal_to_deal_that_nobody_asks_for_causes_a_warning():
    class Wary(accord.Negotiator):
        def deals_with(self, partner):
            return partner == 1

    class Polite(accord.Society):
        def trade(self, buyer, seller):
            return buyer.deals_with(seller.node) and accord.bargain(buyer, seller, 70, 20)

    with pytest.warns(accord.agents.SettingWarning, match="do not call Wary.deals_with"):
        assert accord.bargain(*accord.Society(Wary, network="path(n=2)", rng=1).at, 70, 20)
    town = Polite(Wary, network="path(n=2)", rng=1)
    assert town.trade(*town.at)
