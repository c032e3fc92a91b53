"""``conduct="byzantine"`` breaks what can be broken, and the cautions lead users to it."""

from functools import cache

import accord
import pytest
from accord.agents.messages.protocols import Faults, protocols
from accord.models import Generals, Market

pytestmark = pytest.mark.usefixtures("few_replicates")

MESSAGES = ("silent", "colluding", "forging", "random")
OPINIONS = ("silent", "extreme", "equivocating", "colluding", "drift")
ATTACKS = {
    **dict.fromkeys(["generals", "servers", "registers", "treaty", "disks"], MESSAGES),
    **dict.fromkeys(["averaging", "vectors"], OPINIONS),
    "price-ledger": ("silent", "forging", "equivocating"),
}
INPUTS = ["bits", "bits(p=0)", "bits(p=1)"]
ONE_LIAR = {"traitors": 1, "conduct": "byzantine"}


def sweep(model="generals", replicates=5, **factors):
    return accord.sweep(model, factors, replicates=replicates, seed=1)


def list_kinds(result):
    return [caution.kind for caution in result.cautions]


@pytest.mark.parametrize(("model", "attacks"), ATTACKS.items())
def test_the_attacks_become_ordinary_levels(model, attacks):
    result = sweep(model, 1, max_steps=30, **ONE_LIAR)
    assert result.factors["conduct"] == attacks
    assert (
        result.manifest["identity"]
        == sweep(model, 1, max_steps=30, traitors=1, conduct=attacks).manifest["identity"]
    )
    assert "idle-setting" not in list_kinds(result)
    assert len(result.tolerance()) == 1


@pytest.mark.heavy_except("bracha")
@pytest.mark.parametrize(
    "name",
    [name for name in Generals.Scenario.choices("protocol") if protocols[name].faults is Faults.BYZANTINE],
)
def test_the_attacks_break_each_protocol_exactly_beyond_its_bound(name):
    network = f"complete(n={max(4, protocols[name]().least(1))})"
    result = sweep(
        protocol=name,
        network=network,
        f=1,
        traitors=[1, 2],
        conduct="byzantine",
        max_steps=200,
        replicates=20,
    )
    table = result.tolerance()
    assert table[["safe", "proven"]].to_numpy().tolist() == [[1, 1]]
    if not protocols[name].blocks:  # otherwise, it does not promise termination even within its bound
        assert table[["tolerated", "fails_at"]].to_numpy().tolist() == [[1, 2]]
    beyond = result.select(traitors=2).runs
    assert beyond[["agreement", "validity", "termination"]].ne("held").any(axis=None)


@pytest.mark.parametrize(
    "call",
    [
        lambda: Generals(**ONE_LIAR),
        lambda: accord.sweep("generals", traitors=1, conduct="byzantine + crash"),
        lambda: Market(**ONE_LIAR),
        lambda: accord.sweep("market", ONE_LIAR),
        lambda: accord.sweep("generals", traitors=1, conduct=accord.named({"Liars": "byzantine"})),
        lambda: accord.sweep("generals", traitors=1, control={"conduct": "byzantine"}),
        lambda: accord.sweep("generals", traitors=[0, 1, 1, 2], conduct="byzantine", design="paired"),
        lambda: accord.attack("generals", ONE_LIAR, "agreement"),
        lambda: accord.threshold("generals", "traitors", factors=ONE_LIAR | {"traitors": [0, 1, 2]}),
    ],
)
def test_the_word_is_refused_where_one_conduct_is_needed(call):
    with pytest.raises(accord.InputError, match=r"stands for .* choose among .*silent"):
        call()


def test_a_condition_cannot_test_for_the_word():
    with pytest.raises(accord.InputError, match="write conduct in"):
        accord.sweep("generals", ONE_LIAR, where="conduct != 'byzantine'")


def test_attacks_at_other_settings_do_not_excuse_a_weak_liar():
    factors = {"network": "complete(n=7)", "f": 2, "traitors": [1, 3], "conduct": ["byzantine", "replaying"]}
    result = accord.sweep("generals", factors, where="traitors == 1 or conduct == 'replaying'")
    assert "mild-conduct" in list_kinds(result)


def test_a_commit_is_not_told_to_use_inputs_that_it_has():
    assert not sweep(protocol="two-phase-commit", initial=INPUTS, **ONE_LIAR).cautions


def test_other_idle_conducts_keep_their_caution():
    with pytest.warns(accord.agents.SettingWarning):
        (caution,) = sweep(traitors=1, placement="last", conduct=["byzantine", "equivocating"]).cautions
    assert caution.startswith("conduct=equivocating has no effect")


class Optimist(accord.Server):
    def step(self):
        if self.decision is None:
            self.decide(1)


class Majority(accord.Server):
    def __init__(self, model):
        super().__init__(model)
        self.say(self.opinion)

    def step(self):
        votes = {mail.sender: mail.value for mail in self.inbox}
        if self.decision is None:
            self.decide(int(2 * sum(votes.values()) > len(votes)))


class Minimum(accord.Server):
    """It has the name of a built-in protocol, and says the same whatever its input is."""

    def __init__(self, model):
        super().__init__(model)
        self.say(1)

    def step(self):
        if self.decision is None:
            self.decide(min(mail.value for mail in self.inbox))


def sweep_server(server, **factors):
    return sweep(protocol=server, network="complete(n=7)", traitors=[0, 1], **factors)


@cache
def follow_advice(server):
    """Return the tolerance of a server under all attacks and inputs, and the kinds of the remaining cautions."""
    advised = sweep_server(server, conduct="byzantine", initial=INPUTS, replicates=10)
    return advised.tolerance(), list_kinds(advised)


@pytest.mark.heavy_except("['bits(p=0.8)', 'bits(p=1)']-Optimist-failure0")
@pytest.mark.filterwarnings("ignore:.*no lie reached")
@pytest.mark.parametrize(("server", "failure"), [(Optimist, [0, "validity"]), (Majority, [1, "agreement"])])
@pytest.mark.parametrize("initial", ["bits(p=1)", ["bits(p=0.8)", "bits(p=1)"]], ids=str)
def test_the_advice_exposes_a_naive_server(server, failure, initial):
    advice = " ".join(sweep_server(server, initial=initial, conduct="corrupting").cautions)
    assert 'conduct="byzantine"' in advice
    assert f"initial={INPUTS}".replace("'", '"') in advice

    tolerance, kinds = follow_advice(server)
    assert tolerance[["fails_at", "failure"]].to_numpy().tolist() == [failure]
    assert kinds == (["no-lies"] if server is Optimist else [])


@pytest.mark.heavy
def test_one_lie_that_arrives_is_enough():
    with pytest.warns(accord.agents.SettingWarning, match="no lie reached"):
        sweep(protocol=Minimum, traitors=1, conduct="colluding")
    result = sweep(protocol=Minimum, traitors=[0, 1], conduct="byzantine")
    assert "no-lies" not in list_kinds(result)
    assert "proven" not in repr(result.tolerance()).splitlines()[0]


@pytest.mark.heavy
def test_the_advice_breaks_pbft_with_a_majority_of_traitors():
    settings = {
        "protocol": "pbft",
        "network": "complete(n=10)",
        "traitors": 6,
        "commands": 1,
        "max_steps": 100,
    }
    mild = sweep("servers", 2, **settings, placement="last", conduct="equivocating")
    assert mild.runs["served_share"].eq(1).all()
    assert list_kinds(mild) == ["mild-conduct"]
    advised = sweep("servers", 1, **settings, placement="last", conduct="byzantine")
    assert advised.tolerance()["fails_at"].tolist() == [6]
    assert "mild-conduct" not in list_kinds(advised)


@pytest.mark.parametrize(
    ("settings", "is_advised"),
    [
        ({"conduct": "equivocating"}, False),
        ({"conduct": "equivocating", "channel": "loss(p=0.01)"}, True),
        ({"conduct": "equivocating", "channel": "loss(p=0)"}, False),
        ({"conduct": "equivocating", "f": 0, "channel": "loss(p=1)"}, False),
        ({"f": 0, "placement": "last", "conduct": "replaying"}, True),
        ({"f": 2, "placement": "last", "channel": "loss(p=0.01)"}, False),
        ({"f": 0, "placement": "last", "conduct": ["silent", "crash(at=1) + selective"]}, False),
        ({"f": 0, "conduct": {6: "silent"}}, False),
        ({"f": 0, "placement": "first", "conduct": "forging"}, False),
    ],
    ids=str,
)
def test_only_harmless_traitors_without_a_guarantee_get_advice(settings, is_advised):
    assert (
        "mild-conduct" in list_kinds(sweep(network="complete(n=7)", traitors=1, **settings))
    ) == is_advised


@pytest.mark.parametrize("conduct", ["equivocating", "silent"])
def test_a_refused_sender_has_no_score_within_the_bounds_or_beyond(conduct):
    result = sweep(
        network="complete(n=13)", f=4, traitors=[4, 5], conduct=conduct, placement="first", replicates=1
    )
    assert result.runs["decided"].tolist() == [0, 0]
    assert result.runs["succeeded"].isna().all()
    assert list_kinds(result) == []
    assert not result.select(traitors=5).cautions


@pytest.mark.heavy_except("generals")
@pytest.mark.parametrize("model", ["generals", "treaty"])
def test_the_worst_placement_stalls_whenever_a_random_one_does(model):
    settings = {"protocol": "bracha", "network": "complete(n=7)", "traitors": 2, "channel": "loss(p=0.05)"}
    random, worst = (
        sweep(model, 15, **settings, placement=name).runs["termination"].eq("held")
        for name in ("random", "worst")
    )
    assert (worst <= random).all()
    assert worst.sum() < random.sum()


@pytest.mark.parametrize("institution", ["first-price", "dutch(step=1)"])
def test_a_ring_must_bid_less_to_lower_a_first_price(institution):
    auction = {
        "valuation": "private-values(buyers=5)",
        "trader": "equilibrium",
        "periods": 1,
        "placement": "buyer",
    }

    def measure_revenues(conduct, institution):
        runs = sweep("market", **auction, institution=institution, traitors=[0, 5], conduct=conduct).runs
        return runs.groupby("traitors")["revenue"].mean()

    with pytest.warns(accord.agents.SettingWarning, match=r"ring \+ bluff\(share=0.5\)"):
        assert measure_revenues("ring", institution).nunique() == 1
    for setting in [("ring + bluff(share=0.5)", institution), ("ring", "second-price")]:
        free, rigged = measure_revenues(*setting)
        assert rigged < 0.7 * free
