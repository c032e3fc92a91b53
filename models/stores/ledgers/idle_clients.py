"""The caution about selective clients of Raft or PBFT that leave out only servers which they never ask."""

from collections.abc import Iterator

from ....agents.conducts.selective import Selective
from ....agents.stores.protocols.pbft import PBFT
from ....agents.stores.protocols.raft import Raft
from ....core.cautions import Caution, Hindrance
from ....core.parameters import list_changed_parameters
from ...messages.channels.constant import Constant
from ...messages.schedulers.earliest import Earliest
from ..scenario import StoreScenario

__all__ = ["describe_idle_selection"]


def describe_idle_selection(scenario: StoreScenario) -> Iterator[Caution]:
    """Yield a caution if the faulty clients are selective, but still reach the only server that they ask."""
    conduct = scenario.client_conduct
    if not scenario.liars or type(conduct) is not Selective or not _keeps_first_leader(scenario):
        return
    if _reaches_first_server(conduct, scenario.count_parties()):
        hindrance = Hindrance(
            "clients ask only server 0, which stays the leader and is not left out",
            "use client_conduct=silent",
        )
        yield Caution.of_idle_conduct("client_conduct", conduct, hindrance)


def _keeps_first_leader(scenario: StoreScenario) -> bool:
    """Return whether it is certain that no server or client ever times out."""
    protocol, channel = scenario.protocol, scenario.channel
    if type(protocol) not in (Raft, PBFT) or list_changed_parameters(protocol):
        return False
    if type(protocol) is PBFT and (scenario.rate is not None or scenario.clients > protocol.pipeline):
        return False  # requests can wait for a full pipeline
    if scenario.traitors or scenario.service or scenario._may_lack_links():
        return False
    is_fast = type(channel) is Constant and channel.delay <= scenario.pace
    return is_fast and type(scenario.scheduler) is Earliest


def _reaches_first_server(conduct: Selective, servers: int) -> bool:
    if conduct.nodes is None:
        return round(conduct.share * servers) < servers
    return 0 not in conduct.find_ids(conduct.nodes)
