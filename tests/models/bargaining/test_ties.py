"""Lots break ties, so the order of values and of issues decides no deal."""

import copy
import pickle
from collections import Counter
from typing import Any

import numpy as np
import pytest
from accord.agents import Categorical, Profile, Space
from accord.agents.bargaining.points import points_text
from accord.agents.bargaining.policy import act_of
from accord.models import Bargain, Negotiation, Treaty
from accord.models.bargaining import ties
from accord.models.bargaining.deal_quality import solve_bargain
from accord.models.bargaining.domains import domains
from accord.models.seeds import Seed

pytestmark = pytest.mark.quick


def listed(utilities: Any) -> Bargain:
    space = Space([Categorical("deal", list(range(len(utilities))))])
    return Bargain(space, [Profile(column) for column in np.transpose(utilities)])


def shuffled(bargain: Bargain) -> tuple[Bargain, Any]:
    """Return the bargain with its issues reversed and its values shuffled, and the old number of each outcome."""
    rng, space = np.random.default_rng(4), bargain.space
    old = np.arange(space.size).reshape(space.shape)[np.ix_(*map(rng.permutation, space.shape))].T.ravel()
    issues = [Categorical(issue.name, list(range(issue.size or 0))) for issue in space.issues[::-1]]
    return Bargain(Space(issues), [Profile(profile.utilities[old]) for profile in bargain.profiles]), old


@pytest.mark.slow
@pytest.mark.parametrize("name", ["flat", "job-offer", "job-points", "supply-contract"])
@pytest.mark.parametrize(
    "settings",
    [
        {},
        {"tactic": "micro", "rivals": "random"},
        {"tactic": "tit-for-tat(trade_off=30)", "rivals": "time-dependent(beta=1, trade_off=30)"},
        {"tactic": "stubborn", "rivals": "time-dependent(beta=3)", "break_off": 0.01},
        {"tactic": "equilibrium", "rivals": "zeuthen", "information": "complete"},
        {
            "tactic": "zeuthen",
            "rivals": "micro",
            "information": "complete",
            "procedure": "monotonic-concession",
        },
        {"traitors": 1, "conduct": "bluff", "rivals": "time-dependent(beta=2)"},
        {"traitors": 1, "conduct": "random"},
    ],
    ids=str,
)
def test_only_the_lots_and_not_the_numbers_of_outcomes_decide(
    name: str, settings: dict[str, Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    """If each outcome takes its lot to its new place, the run is the same. All orders of lots are equally likely."""
    bargain = domains.choose(name).build()
    other, old = shuffled(bargain)
    first = Negotiation(domain=bargain, deadline=40, rng=3, **settings).run()
    lots = ties.derive_seeds
    monkeypatch.setattr(ties, "derive_seeds", lambda key, numbers: lots(key, numbers)[old])
    second = Negotiation(domain=other, deadline=40, rng=3, **settings).run()
    assert [old[offer.outcome] for offer in second.tables[0].offers] == [
        offer.outcome for offer in first.tables[0].offers
    ]
    for column in ("efficiency", "frontier_distance", "nash_distance", "utilitarian_distance", "total_gain"):
        assert second.outcome()[column] == pytest.approx(first.outcome()[column], nan_ok=True)


def test_all_orders_are_equally_likely_also_between_rounding_errors() -> None:
    profile = Profile([0.3, 0.1 + 0.2, 0.9, 0.3, 0.1])
    (drawn,) = ties.with_lots([[profile] * 600], [range(600)], Seed(1))
    counts = Counter(tuple(party.order.tolist()) for party in drawn)
    assert {(order[0], order[-1]) for order in counts} == {(2, 4)}
    assert list(counts.values()) == pytest.approx([100] * 6, abs=37)  # four standard deviations
    assert len(set(drawn[0].utilities)) == 3
    assert profile.order.tolist() == [2, 1, 0, 3, 4]


def test_a_party_keeps_its_lots_in_all_sessions_and_large_runs_share_them(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    sessions, seats = [[Profile(np.ones(9))] * 2] * 2, [(0, 1), (0, 2)]
    (hub, one), (again, other) = ties.with_lots(sessions, seats, Seed(1))
    assert hub is again
    assert one.order.tolist() != other.order.tolist()
    monkeypatch.setattr(ties, "_MOST_LOTS", 10)
    (hub, one), (_, other) = ties.with_lots(sessions, seats, Seed(1))
    assert hub is not one
    assert one is other


def test_without_ties_a_session_has_the_profiles_of_the_bargain() -> None:
    (table,) = Negotiation(rng=1).tables
    assert table.profiles == table.bargain.profiles


def test_the_seed_decides_and_the_direct_result_is_the_played_one() -> None:
    deals = set()
    for seed in range(6):
        direct, played = (Negotiation(domain="flat", deadline=20, rng=seed) for _ in range(2))
        while played.running:
            played.step()
        assert direct.run().tables[0].offers == played.tables[0].offers
        deals.add(direct.deals[0].outcome)
    assert len(deals) > 1


@pytest.mark.parametrize("copied", [copy.deepcopy, lambda original: pickle.loads(pickle.dumps(original))])
def test_copies_keep_the_lots(copied: Any) -> None:
    model = Negotiation(domain="flat", tactic="micro", rivals="micro", deadline=30, rng=2)
    model.step()
    assert copied(model).run().tables[0].offers == model.run().tables[0].offers
    profile = model.tables[0].profiles[0]
    assert copied(profile.raised(5)).order.tolist() == profile.order.tolist()


def test_the_question_for_a_speaker_does_not_depend_on_the_lots() -> None:
    tables = [Negotiation(domain="supply-contract", rng=seed).tables[0] for seed in range(3)]
    assert len({points_text(table.space, table.profiles[0]) for table in tables}) == 1


def test_actions_from_outside_follow_the_lots() -> None:
    turns = [
        Negotiation(domain=listed([[2, 0], [2, 1], [0, 2]]), rng=seed).wait_for([0]) for seed in range(8)
    ]
    assert {act_of(turn.view, None, 11) for turn in turns if turn} == {0, 1}


@pytest.mark.parametrize("step", [1, -1])
def test_solutions_do_not_depend_on_the_order_or_on_rounding(step: int) -> None:
    assert [list(point) for point in solve_bargain(listed([[2, 3], [3, 2]][::step])).points] == [[3, 2]] * 4
    assert solve_bargain(listed([[0.1 + 0.2, 0.5], [0.3, 0.9]][::step])).frontier.tolist() == [[0.3, 0.9]]


def test_the_lower_price_wins_a_tie_of_solutions() -> None:
    assert solve_bargain(domains.choose("pie(size=5, steps=5)").build()).points[0].tolist() == [2, 3]


@pytest.mark.parametrize("draft", ["selfish", "passable"])
def test_the_proposer_of_a_treaty_draws_lots(draft: str) -> None:
    domain = listed([[1, 1, 1, 1], [2, 1, 1, 1], [2, 3, 1, 1], [2, 1, 3, 1]])
    setups = [
        Treaty(domain=domain, network="complete(n=4)", draft=draft, rng=seed).party_setup
        for seed in range(20)
    ]
    assert {setup.drafts[0] for setup in setups} == {1, 2, 3}
