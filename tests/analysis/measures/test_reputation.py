"""The measure of reputation: shares of the control's gains under the worst attack."""

import pandas as pd
import pytest
from accord.analysis.measures.reputation import reputation

QUOTA, UNLIMITED = "accusers(q=3, quota=2)", "accusers(q=3, quota=none)"


@pytest.fixture
def runs() -> pd.DataFrame:
    rows = [
        (QUOTA, "breach", 9.0),
        (QUOTA, "slander", 8.0),
        (UNLIMITED, "slander", 1.0),
        (QUOTA, "breach(rename=0)", -2.0),
        ("none", "honest", 10.0),
    ]
    frame = pd.DataFrame(rows, columns=["reputation", "conduct", "honest_gain"])
    same = {
        "model": "market",
        "network": "complete(n=22)",
        "escrow": False,
        "traitors": 4,
        "honest_due": 20.0,
    }
    return frame.assign(**same, run=range(5), control=4, banned_honest=0, banned_traitors=0)


def test_the_main_table_has_the_worst_attack_in_the_first_market(runs: pd.DataFrame) -> None:
    table = reputation(runs)
    assert table["gain"].tolist() == pytest.approx([0.9, 0.8, 0.1, -0.2])
    assert reputation.digest(table).to_dict("list") == {
        "rule": ["Ban by 3 accusers, 2 accusations each", "Ban by 3 accusers, no limit"],
        "4": [0.8, 0.1],
    }


def test_gains_are_shares_of_the_equilibrium_unless_the_control_is_honest(runs: pd.DataFrame) -> None:
    for other in (runs.drop(columns="control"), runs.assign(control=0)):
        assert reputation(other)["gain"].tolist() == pytest.approx([0.45, 0.4, 0.05, -0.1, 0.5])
