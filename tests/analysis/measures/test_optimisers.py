import pandas as pd
from accord.analysis.measures.optimisers import optimisers


def test_shares_and_means() -> None:
    runs = pd.DataFrame(
        {
            "model": "optimisation",
            "algorithm": ["extra", "extra", "admm"],
            "validity": ["held", "violated", "held"],
            "agreement": "held",
            "optimality": ["held", "violated", "held"],
            "distance": [0.0, 3.0, 0.0],
            "optimal_steps": [7, None, 9],
            "messages": 10,
        }
    )
    table = optimisers(runs)
    assert table[["valid", "optimal", "distance", "optimal_steps"]].to_numpy().tolist() == [
        [0.5, 0.5, 1.5, 7],
        [1, 1, 0, 9],
    ]


def test_rules_and_traitors_have_their_own_rows() -> None:
    runs = pd.DataFrame(
        {
            "model": "optimisation",
            "algorithm": "extra",
            "rule": ["linear", "linear", "w-msr"],
            "traitors": [0, 1, 1],
            "validity": ["held", "violated", "held"],
            "agreement": "held",
            "optimality": ["held", "violated", "violated"],
            "distance": [0.0, 3.0, 0.2],
            "optimal_steps": [7, None, None],
            "messages": 10,
        }
    )
    assert optimisers(runs)["valid"].tolist() == [1, 0, 1]
