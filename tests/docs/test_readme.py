"""The examples of the README run, and the README shows what they print and draw."""

from unittest.mock import patch

import accord
import networkx as nx

from ..tiers import TESTS


def test_the_readme_shows_the_outputs_of_its_examples(check_outputs):
    with patch("accord.core.side_effects._install_hooks") as install_hooks:
        runs = check_outputs("README.md").names["runs"]
    install_hooks.assert_not_called()  # the audit hook would stay for the rest of the user's process

    gains = runs.groupby("mechanism").honest_gain
    assert gains.mean()["quorum"] < 0
    assert gains.min()["merkle"] >= 0  # only false entries cause losses


def test_the_tolerances_in_the_readme_agree_with_theory():
    lines = (TESTS.parent / "README.md").read_text(encoding="utf-8").splitlines()
    rows = [line.split() for line in lines if line.startswith(("lattice ", "rewired "))]
    tolerated = {(row[0], row[1]): row[2] for row in rows}
    safe = {(row[0], row[1]): row[3] for row in rows}

    for name, p in {"lattice": 0, "rewired": 0.3}.items():
        result = accord.sweep(
            "price-ledger", network=f"watts-strogatz(n=16, k=4, p={p})", replicates=3, seed=1
        )
        graphs = [nx.Graph(result.replay(run).network.adjacency) for run in range(3)]
        # A proof needs one honest path (Menger's theorem), and a quorum of two falls to two liars.
        assert int(tolerated[name, "merkle"]) == min(map(nx.node_connectivity, graphs)) - 1
        assert [safe[name, mechanism] for mechanism in ("averaging", "quorum", "merkle")] == ["0", "1", "all"]
