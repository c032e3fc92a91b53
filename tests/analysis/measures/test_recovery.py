"""The measure of recoveries: shares and mean times."""

import pandas as pd
from accord.analysis.measures.recovery import recovery


def test_times_and_failures() -> None:
    runs = pd.DataFrame(
        {
            "model": "deadlock",
            "recovery": ["random-back-off"] * 3 + ["equal-back-off"] + ["agreement"] * 2,
            "processes": 2,
            "ended": ["finished"] * 3 + ["repeats", "inconsistent", "finished"],
            "recovery_time": [1, 2, 3, None, None, 1],
            "restarts": [1, 2, 3, 2, 0, 1],
        }
    )
    table = recovery(runs)
    assert table["recovered"].tolist() == [1, 0, 0.5]
    assert table["recovery_time"].tolist()[::2] == [2, 1]
    assert table["within"].all()
    assert table["repeated"].tolist() == [0, 1, 0]
    assert table["inconsistent"].tolist() == [0, 0, 0.5]
