"""The caution about a partition that leaves the clients without servers."""

import networkx as nx
import pytest
from accord.agents import SettingWarning
from accord.models import Disks, Registers, Servers

SHORT = {"commands": 1, "max_steps": 80, "rng": 1}


def split(groups, options=""):
    return f"partition(groups={groups}, until=200{options})"


@pytest.mark.parametrize(
    ("model", "settings"),
    [
        (Servers, {"channel": split([[0, 1], [2, 3, 4]])}),
        (Registers, {"channel": "loss(p=0.1) + " + split([[0, 1], [2, 3, 4]])}),
        (Disks, {"channel": split([[0, 1, 2], [2, 3, 4]], ", blocks=out")}),
        (Registers, {"channel": split([[0, 1], [2, 3, 4, 6]]), "liars": 1}),  # only the liar is in a group
        (
            Registers,
            {"channel": split([[0, 1, 2]]), "network": "path(n=5)"},
        ),  # no client has a link to 3 or 4
    ],
)
def test_clients_without_a_server_cause_a_warning(model, settings):
    with pytest.warns(SettingWarning, match="cuts off all clients.*begin at 5"):
        assert model(**settings, **SHORT).run().outcome()["answered"] == 0


def test_the_groups_can_have_names():
    with pytest.warns(SettingWarning, match="cuts off all clients.*begin at 3"):
        Servers(network=nx.complete_graph(["a", "b", "c"]), channel="partition(groups=[[a], [b, c]])")


@pytest.mark.parametrize("groups", [[[0, 1], [2, 3, 4, 5, 6]], [[0, 1]]])
def test_both_fixes_let_the_majority_answer(groups):
    assert Servers(protocol="raft", channel=split(groups), **SHORT).run().outcome()["answered"] == 2


@pytest.mark.parametrize(
    "settings",
    [
        {"channel": split([[0, 1], [2, 3]])},
        {"channel": split([[0, 1, 5], [2, 3, 4]])},
        {"channel": split([[0, 1, 2]]), "network": "path(n=5)", "clients": 3},
        {"channel": split([[0, 1], [2, 3, 4]]), "warmup": 200},
        {"channel": split([[0, 1], [2, 3, 4]], ", at=100"), "max_steps": 100},
        {"channel": split([[0, 1, 2, 3, 4]])},  # these two cut off the clients on purpose
        {"channel": split([[0, 1], [2, 3, 4], [5, 6]])},
    ],
)
def test_other_partitions_need_no_caution(settings):
    assert not Servers.Scenario(**settings).cautions()
