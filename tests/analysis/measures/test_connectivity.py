"""Connectivity: shares of solved runs, and the proven bound."""

import pandas as pd
import pytest
from accord.agents.errors import InputError
from accord.analysis.measures.connectivity import connectivity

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


def test_answer() -> None:
    answer = connectivity.answer(connectivity(FRAME))
    assert "3 of 3 runs (100 %) at or above the proven connectivity" in answer
    assert "1 of 4 runs (25 %) below the proven connectivity" in answer
    assert "Bracha 3 (3) for 1 traitor and none (5) for 2 traitors; Ben-Or 2 (2) for 1 traitor." in answer


def test_answer_with_several_conducts() -> None:
    one = runs(("bracha", 1, 2, "violated"), ("bracha", 1, 3, "held"), conduct="silent")
    other = runs(("bracha", 1, 2, "held"), ("bracha", 1, 3, "held"), conduct="corrupting")
    answer = connectivity.answer(connectivity(pd.concat([one, other], ignore_index=True)))
    assert answer.startswith(
        "Under the most harmful settings (conduct, placement, inputs, channel and scheduler), the protocols solved 1 "
        "of 1 run (100 %) at or above the proven connectivity and 0 of 1 run (0 %) below the proven connectivity. "
        "Over all settings, they solved 2 of 2 runs (100 %) and 1 of 2 runs (50 %)."
    )


def test_digest_has_a_column_for_each_connectivity() -> None:
    digest = connectivity.digest(connectivity(FRAME[:4]))
    assert digest.columns.tolist() == [
        "protocol",
        "traitors",
        "needed",
        *(f"connectivity={k}" for k in (2, 3, 4)),
    ]
    assert digest.iloc[0, 3:].tolist() == [0.5, 1, 1]


def test_runs_without_relayed_messages_are_refused() -> None:
    with pytest.raises(InputError, match="sweep relay=True"):
        connectivity(FRAME.assign(relay=False))
    with pytest.raises(InputError, match="sweep relay=True"):
        connectivity(FRAME.drop(columns="relay"))


def test_an_inconclusive_run_is_no_failure_and_proves_no_connectivity() -> None:
    table = connectivity(
        runs(("bracha", 1, 3, "held"), ("bracha", 1, 3, "inconclusive"), ("bracha", 1, 4, "held"))
    )
    assert table[["solved", "solved_inconclusive"]].to_numpy().tolist() == [[1, 1], [1, 0]]
    answer = connectivity.answer(table)
    assert "solved 2 of 2 runs (100 %)" in answer
    assert "did not decide it (1 inconclusive)" in answer
    assert "Bracha 4 (3) for 1 traitor" in answer
