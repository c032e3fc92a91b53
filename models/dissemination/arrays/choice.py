"""The choice between the arrays and the agents: which runs fit the fast path, and when it saves time."""

from collections.abc import Iterable

from ....agents.conducts import Conduct
from ....agents.conducts.crash import Crash
from ....agents.conducts.equivocating import Equivocating
from ....agents.conducts.forging import Forging
from ....agents.conducts.misreport import Misreport
from ....agents.mechanisms import Mechanism
from ....agents.mechanisms.averaging import Averaging
from ....agents.mechanisms.merkle import Merkle
from ....agents.mechanisms.quorum import Quorum
from ....agents.mechanisms.signed_quorum import SignedQuorum
from ....agents.mechanisms.trimmed_averaging import TrimmedAveraging
from ....core.compiled import is_worthwhile
from ....core.parameters import has_own_code
from ...messages.channels import Channel
from ...networks.network import Network
from ..lies import list_price_changing_conducts
from ..task import is_perfect, tells_lies

__all__ = ["are_arrays_worthwhile", "can_average_on_arrays", "can_play_on_arrays"]

_MECHANISMS = (Averaging, TrimmedAveraging, Quorum, SignedQuorum, Merkle)
_USUAL_ROUNDS_OF_AVERAGING = 100


def can_average_on_arrays(
    mechanism: Mechanism, conducts: Iterable[Conduct], channel: Channel, *, lies_use_channel: bool
) -> bool:
    """Return whether `ArrayRounds` can play a task with these parts."""
    if type(mechanism) not in (Averaging, TrimmedAveraging) or has_own_code(channel):
        return False
    if not lies_use_channel or is_perfect(channel):
        return True
    # a forger sends two messages on each link, which the channel treats separately
    return not any(isinstance(single, Forging) for conduct in conducts for single in conduct.singles)


def can_play_on_arrays(
    mechanism: Mechanism,
    conducts: Iterable[Conduct],
    channel: Channel,
    resends: int,
    *,
    are_lies_fixed: bool = False,
) -> bool:
    """Return whether the compiled loops can play a task with these parts."""
    has_usual_post = is_perfect(channel) and not resends
    are_constant = all(_is_constant(conduct, are_lies_fixed) for conduct in conducts)
    return type(mechanism) in _MECHANISMS and has_usual_post and are_constant


def _is_constant(conduct: Conduct, are_lies_fixed: bool) -> bool:
    """Return whether a traitor tells the same lies in every round, or else follows the mechanism while it lives."""
    if not are_lies_fixed and has_own_code(conduct):
        return False
    if not tells_lies(conduct):
        return True
    if any(isinstance(single, Crash) for single in conduct.singles):
        return False
    return are_lies_fixed or all(
        type(single) in (Misreport, Equivocating) or single.is_constant
        for single in list_price_changing_conducts(conduct)
    )


def are_arrays_worthwhile(mechanism: Mechanism, network: Network, witnesses: int, deals: int) -> bool:
    """Return whether compiled loops are available, and save more time than their import takes."""
    links = len(network.indices) * deals
    if mechanism.converges:  # the microseconds of a round of `ArrayRounds`
        return is_worthwhile(_USUAL_ROUNDS_OF_AVERAGING * (80 + links / 40))
    per_link = 5 + mechanism.count_max_messages_per_link(witnesses)
    return is_worthwhile(links * per_link)  # a message takes about a microsecond
