"""The limits of reputation: each later market is named by what differs from the first one."""

import pandas as pd
from accord.analysis.measures.reputation_limits import reputation_limits

ROWS = [
    ("breach", 5, 0.0, 9.0),
    ("breach(rename=0)", 5, 0.0, -2.0),
    ("breach", 9, 0.0, 7.0),
    ("breach", 5, 0.1, 6.0),
]
RUNS = pd.DataFrame(ROWS, columns=["conduct", "periods", "accidents", "honest_gain"]).assign(
    model="market", network="complete(n=22)", reputation="own", escrow=False, traitors=4, honest_due=10.0,
    banned_honest=0, banned_traitors=0,
)  # fmt: skip


def test_new_names_are_another_market_and_not_another_attack() -> None:
    shown = reputation_limits.digest(reputation_limits(RUNS[:3]))
    assert shown.set_index("market")["gain"].to_dict() == {"free new names": -0.2, "9 periods": 0.7}


def test_other_settings_are_named_too() -> None:
    assert reputation_limits.digest(reputation_limits(RUNS.iloc[[0, 3]]))["market"].tolist() == [
        "accidents=0.1"
    ]


def test_a_single_market_is_shown_as_it_is() -> None:
    assert reputation_limits.digest(reputation_limits(RUNS[:1]))["gain"].tolist() == [0.9]
