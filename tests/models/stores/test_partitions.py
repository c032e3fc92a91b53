"""The caution on a partition that leaves the clients without servers."""

import networkx as nx
import pytest
from accord.agents import SettingWarning
from accord.models import Registers, Servers


@pytest.mark.parametrize("model", [Servers, Registers])
@pytest.mark.parametrize("before", ["", "loss(p=0.1) + "])
def test_groups_with_all_servers_cut_off_the_clients(model, before):
    with pytest.warns(SettingWarning, match="cuts off all clients.*begin at 5"):
        model(channel=f"{before}partition(groups=[[0, 1], [2, 3, 4]])")


def test_the_groups_can_have_names():
    with pytest.warns(SettingWarning, match="cuts off all clients"):
        Servers(network=nx.complete_graph(["a", "b", "c"]), channel="partition(groups=[[a], [b, c]])")


@pytest.mark.parametrize("groups", [[[0, 1]], [[0, 1], [2, 3]], [[0, 1, 5], [2, 3, 4]], [[0, 1, 2, 3, 4]]])
def test_other_groups_need_no_caution(groups):
    assert not Servers(channel=f"partition(groups={groups})").scenario.cautions()


def test_a_partition_during_the_warmup_needs_no_caution():
    assert not Servers(
        channel="partition(groups=[[0, 1], [2, 3, 4]], until=30)", warmup=30
    ).scenario.cautions()
