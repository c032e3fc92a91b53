"""The examples of the README run, and the README shows what they print and draw."""

import re
from unittest.mock import patch

import accord
import networkx as nx
import pytest

from ..tiers import TESTS
from .outputs import outputs_of

pytestmark = pytest.mark.quick

README = (TESTS.parent / "README.md").read_text(encoding="utf-8")
HUBS = "barabasi-albert(n=36, m=2)"
# The alternative text of the figure of tolerance has three mechanisms for each of the two networks.
TOLERATED = [int(digit) for digit in re.findall(r"\d", re.search('alt="Tolerated traitors.*', README)[0])]


def test_the_readme_shows_the_outputs_of_its_examples(check_outputs, tmp_path, caplog, recwarn):
    with patch("accord.core.side_effects._install_hooks") as install_hooks:
        names = check_outputs("README.md").names
    install_hooks.assert_not_called()  # the audit hook would stay for the rest of the user's process

    assert [record.message for record in caplog.records if record.levelname == "WARNING"] == []
    assert [str(each.message) for each in recwarn if issubclass(each.category, UserWarning)] == []
    assert "0.46" in (tmp_path / "table.tex").read_text()
    # One liar misleads averaging, and two mislead a quorum of two. Proofs stay safe with all four.
    limits = names["result"].tolerance().to_pandas()
    assert limits["safe"].tolist() == [0, 1, 4] * 2
    assert limits["tolerated"].tolist() == TOLERATED
    changes = (
        names["bluffs"].to_pandas().groupby(["network", "traitors"], observed=True)["traitor_change"].mean()
    )
    assert f"hubs gain about {changes['hubs', 3]:.0f} each" in README
    assert f"Eighteen gain only about {changes['hubs', 18]:.0f} each" in README


@pytest.mark.heavy
@pytest.mark.parametrize(("network", "deadline"), [(f"shuffled(of={HUBS})", 100), (HUBS, 20)])
def test_the_lesson_of_the_bluffers_holds_with_shuffled_nodes_and_an_early_deadline(network, deadline):
    settings = {"domain": "trade(value=80, cost=30)", "placement": "highest-degree"}
    assert all(value in README for value in (HUBS, *settings.values()))
    factors = {"network": network, "deadline": deadline, "traitors": [0, 3, 18]}
    runs = accord.sweep("negotiation", settings | factors, replicates=10, seed=1).runs
    changes = runs.groupby("traitors")[["traitor_change", "honest_change"]].mean()
    few, many = changes.loc[3], changes.loc[18]
    assert few["traitor_change"] > 4 * many["traitor_change"] > 0
    assert few["honest_change"] < 0


@pytest.mark.slow
def test_the_command_in_the_readme_runs(tmp_path):
    (command,) = [line for line in README.splitlines() if line.startswith("accord sweep")]
    page = tmp_path / "command.md"
    page.write_text(f"```console\n$ {command}\n```\n")
    assert "runs     50 ok" in outputs_of(page, tmp_path).page


def test_the_tolerances_of_merkle_proofs_in_the_readme_follow_from_mengers_theorem():
    tolerated = {"lattice": TOLERATED[2], "rewired": TOLERATED[5]}

    for name, p in {"lattice": 0, "rewired": 0.3}.items():
        result = accord.sweep(
            "price-ledger", network=f"watts-strogatz(n=16, k=4, p={p})", replicates=3, seed=1
        )
        graphs = [nx.Graph(result.replay(run).network.adjacency) for run in range(3)]
        assert tolerated[name] == min(map(nx.node_connectivity, graphs)) - 1


def test_the_readme_is_short():
    assert len(README.splitlines()) <= 160
    assert len(README.split()) <= 1060
