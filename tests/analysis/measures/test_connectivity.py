"""Connectivity: shares of solved runs, and the proven bound."""

import pandas as pd
import pytest
from accord import sweep
from accord.analysis.measures.connectivity import connectivity
from accord.core.errors import InputError

HELD = {"agreement": "held", "validity": "held", "integrity": "held", "termination": "held"}


def runs(*rows: tuple[str, int, int, str], **more: object) -> pd.DataFrame:
    """Return runs with relayed messages, each given as (protocol, traitors, connectivity, verdict on agreement)."""
    return pd.DataFrame(
        [
            {
                **{"protocol": protocol, "traitors": traitors, "connectivity": least, "relay": True},
                **{"network": f"harary(k={least}, n=12)", **HELD, "agreement": agreement, **more},
            }
            for protocol, traitors, least, agreement in rows
        ]
    ).assign(model="generals")


FRAME = runs(
    ("bracha", 1, 2, "held"),
    ("bracha", 1, 2, "violated"),
    ("bracha", 1, 3, "held"),
    ("bracha", 1, 4, "held"),
    ("ben-or", 1, 1, "violated"),
    ("ben-or", 1, 2, "held"),
    ("bracha", 2, 4, "violated"),
)


def test_shares_and_bounds() -> None:
    table = connectivity(FRAME)
    columns = ["protocol", "traitors", "connectivity", "runs", "solved", "needed"]
    assert table[columns].to_numpy().tolist() == [
        ["bracha", 1, 2, 2, 0.5, 3],
        ["bracha", 1, 3, 1, 1, 3],
        ["bracha", 1, 4, 1, 1, 3],
        ["ben-or", 1, 1, 1, 0, 2],  # Ben-Or tolerates only crashes, so relays do not lie
        ["ben-or", 1, 2, 1, 1, 2],
        ["bracha", 2, 4, 1, 0, 5],
    ]


@pytest.mark.parametrize("judged", ["agreement", "validity", "integrity", "termination"])
def test_a_solved_run_needs_all_properties(judged: str) -> None:
    assert connectivity(runs(("bracha", 1, 3, "held")).assign(**{judged: "violated"}))["solved"].item() == 0


def test_the_bound_depends_on_f() -> None:
    assert connectivity(runs(("bracha", 0, 3, "held"), f=2))["needed"].item() == 5


def test_a_random_network_has_its_least_connectivity() -> None:
    frame = runs(("bracha", 1, 3, "held"), ("bracha", 1, 2, "held")).assign(network="gnm(n=12, m=30)")
    assert connectivity(frame)["connectivity"].tolist() == [2]


def test_digest_has_the_smallest_connectivity_that_was_enough() -> None:
    assert connectivity.digest(connectivity(FRAME)).fillna(-1).to_numpy().tolist() == [
        ["Bracha", 1, 3, 3, 4],
        ["Ben-Or", 1, 2, 2, 2],
        ["Bracha", 2, -1, 5, 4],
    ]


def test_a_connectivity_must_be_enough_under_every_conduct() -> None:
    one = runs(("bracha", 1, 2, "violated"), ("bracha", 1, 3, "held"), conduct="silent")
    other = runs(("bracha", 1, 2, "held"), ("bracha", 1, 3, "held"), conduct="corrupting")
    assert set(connectivity(pd.concat([one, other], ignore_index=True))["solved_from"]) == {3}


def test_only_covered_runs_fail_the_check() -> None:
    assert connectivity.check is not None
    assert not connectivity.check(connectivity(FRAME)).any()
    assert connectivity.check(connectivity(runs(("bracha", 1, 3, "violated"), covered=True))).all()


def test_runs_without_relayed_messages_are_refused() -> None:
    with pytest.raises(InputError, match="sweep relay=True"):
        connectivity(FRAME.assign(relay=False))
    with pytest.raises(InputError, match="sweep relay=True"):
        connectivity(sweep("generals", {"traitors": 1}, workers=1).runs)


def test_a_relay_that_accord_chose_counts() -> None:
    result = sweep("generals", {"network": ["ring(n=5)", "complete(n=5)"]}, workers=1)
    assert connectivity(result.runs)["connectivity"].tolist() == [2]


def test_an_inconclusive_run_proves_no_connectivity() -> None:
    table = connectivity(
        runs(("bracha", 1, 3, "held"), ("bracha", 1, 3, "inconclusive"), ("bracha", 1, 4, "held"))
    )
    assert table[["solved", "solved_upper", "solved_from"]].to_numpy().tolist() == [[0.5, 1, 4], [1, 1, 4]]
