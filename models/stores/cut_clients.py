"""The caution about a partition of the servers that also cuts off all clients.

The parties that a partition does not name form one more group. With ``groups=[[0, 1], [2, 3, 4]]`` and five servers,
this group has only clients. Then no command is answered, although one group has a majority.
"""

from collections.abc import Iterator

from ...core.cautions import Caution
from ..messages.channels.partition import Partition
from ..networks.built import count_nodes_and_edges
from ..seeds import Seed
lazy from .scenario import StoreScenario

__all__ = ["describe_cut_clients"]


def describe_cut_clients(scenario: StoreScenario, partition: Partition) -> Iterator[Caution]:
    """Yield a caution if no honest client is in a group, and each server that they are linked with is in one."""
    ends_in_warmup = partition.every is None and partition.until <= scenario.warmup
    begins_after_run = scenario.max_steps is not None and partition.at >= scenario.max_steps
    if ends_in_warmup or begins_after_run:
        return

    server_count = int(count_nodes_and_edges(scenario.network)[0])
    grouped = set(partition.find_ids(partition.list_nodes()))
    if len(partition.groups) == 1 and grouped == set(range(server_count)):
        return  # the only purpose of this partition is to cut off the clients

    client_count = scenario.clients - scenario.liars
    has_grouped_client = not grouped.isdisjoint(range(server_count, server_count + client_count))
    linked = _find_linked_servers(scenario, server_count, client_count)
    if linked and linked <= grouped and not has_grouped_client:
        yield Caution.decisive(
            "channel",
            f"channel={partition} also cuts off all clients",
            value=partition,
            reason="they are in none of its groups",
            fix=f"add their ids, which begin at {server_count}, or leave out the group that they should reach",
            plain="the partition also cuts off all clients from the servers",
        )


def _find_linked_servers(scenario: StoreScenario, server_count: int, client_count: int) -> set[int]:
    """Return the servers with which the first clients can be linked. Client k shares the links of server k mod n."""
    if scenario.network.is_random or client_count >= server_count:
        return set(range(server_count))
    network = scenario.setup_class.draw_network(scenario, Seed(0))
    linked = set(range(client_count))
    for home in range(client_count):
        linked.update(network.neighbours(home).tolist())
    return linked
