"""The study of sparse networks: its design, and the connectivity bound at its small size."""

import pytest
from accord.agents.messages.protocols import protocols
from accord.experiments.studies import studies
from accord.models.networks.routes import connectivity
from accord.models.networks.topologies import topologies


def test_its_networks_have_every_connectivity_around_the_bounds() -> None:
    built = [topologies.choose(text).build() for text in studies["sparse"].factors["network"]]
    assert {network.n for network in built} == {12}
    assert sorted(map(connectivity, built)) == [1, 1, 2, 2, 3, 3, 4, 4, 5, 5, 6, 6]


def test_its_protocols_tolerate_the_traitors_on_a_complete_network() -> None:
    factors = studies["sparse"].factors
    assert all(protocols.choose(text).least(max(factors["traitors"])) <= 12 for text in factors["protocol"])


@pytest.mark.heavy
def test_its_small_size_finds_the_bound(small) -> None:
    runs = small("sparse").runs
    assert set(runs["status"]) == {"ok"}
    judged = runs[["agreement", "validity", "termination"]]
    solved = (judged == "held").all(axis=1)
    assert solved[runs["connectivity"] == 3].all()
    assert runs["covered"].equals((runs["connectivity"] == 3) | (runs["protocol"] == "dolev-strong"))
    for protocol in ("bracha", "phase-king"):
        assert not solved[(runs["connectivity"] == 2) & (runs["protocol"] == protocol)].all()
