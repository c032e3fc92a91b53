import pandas as pd
from accord.analysis.measures.flock_order import flock_order


def test_order_by_noise_and_traitors() -> None:
    runs = pd.DataFrame(
        {
            "model": "swarm",
            "noise": [0.0, 0.0, 6.0, 6.0],
            "traitors": [0, 0, 0, 0],
            "order": [1.0, 0.9, 0.1, 0.2],
            "groups": [1, 1, 3, 5],
        }
    )
    table = flock_order(runs)
    assert table[["order", "groups"]].round(9).to_numpy().tolist() == [[0.95, 1], [0.15, 4]]
