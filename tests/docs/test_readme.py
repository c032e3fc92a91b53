"""The examples of the README run, and the README shows what they print and draw."""

from unittest.mock import patch

import accord
import networkx as nx

from ..tiers import TESTS

README = (TESTS.parent / "README.md").read_text(encoding="utf-8")


def test_the_readme_shows_the_outputs_of_its_examples(check_outputs, tmp_path, caplog, recwarn):
    with patch("accord.core.side_effects._install_hooks") as install_hooks:
        names = check_outputs("README.md").names
    install_hooks.assert_not_called()  # the audit hook would stay for the rest of the user's process

    assert [record.message for record in caplog.records if record.levelname == "WARNING"] == []
    assert [str(each.message) for each in recwarn if issubclass(each.category, UserWarning)] == []
    assert "0.46" in (tmp_path / "table.tex").read_text()
    # One liar misleads averaging, and two mislead a quorum of two. Proofs stay safe with all four.
    assert names["limits"]["safe"].tolist() == [0, 1, 4] * 2


def test_the_tolerances_of_merkle_proofs_in_the_readme_follow_from_mengers_theorem():
    rows = [line.split() for line in README.splitlines() if line.startswith(("lattice ", "rewired "))]
    tolerated = {row[0]: int(row[-1]) for row in rows}

    for name, p in {"lattice": 0, "rewired": 0.3}.items():
        result = accord.sweep(
            "price-ledger", network=f"watts-strogatz(n=16, k=4, p={p})", replicates=3, seed=1
        )
        graphs = [nx.Graph(result.replay(run).network.adjacency) for run in range(3)]
        assert tolerated[name] == min(map(nx.node_connectivity, graphs)) - 1


def test_the_readme_is_short():
    assert len(README.splitlines()) <= 160
