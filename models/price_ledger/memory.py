"""The memory of a run of `price-ledger`: an estimate for warnings, and a lower bound for refusals.

Besides its messages, a signed quorum needs eight bytes for each pair of a server and a lying witness.
"""

from dataclasses import dataclass

__all__ = ["FIX", "RunSize"]

FIX = "use fewer servers, pairs or resends"

_BYTES_PER_SERVER = 1_000
_BYTES_PER_RESENT_MESSAGE = 80  # the post schedules all repetitions of a message at once
_BYTES_PER_LINK_AND_DEAL = 8
# for one entry of a ledger
_LEAST_BYTES_IN_ARRAYS = 24
_USUAL_BYTES_IN_ARRAYS = 80
_LEAST_BYTES_IN_AGENTS = 300
_USUAL_BYTES_IN_AGENTS = 900


@dataclass(frozen=True, kw_only=True)
class RunSize:
    """The numbers that determine the memory of a run. `links` counts both directions."""

    servers: float
    links: float
    deals: int
    resends: int
    uses_arrays: bool

    def estimate_bytes(self, messages_per_link: float) -> float:
        """Return the memory if all deals are closed, and if each link carries so many messages about each deal."""
        per_entry = _USUAL_BYTES_IN_ARRAYS if self.uses_arrays else _USUAL_BYTES_IN_AGENTS
        per_link = _BYTES_PER_LINK_AND_DEAL + messages_per_link * self.resends * _BYTES_PER_RESENT_MESSAGE
        per_deal = self.servers * per_entry + self.links * per_link
        return self.servers * _BYTES_PER_SERVER + self.deals * per_deal

    def count_least_bytes(self, traitors: int, announcements: int) -> float:
        """Return a lower bound on the memory, if at least so many announcements of each deal arrive."""
        if self.uses_arrays:
            return self.deals * self.servers * _LEAST_BYTES_IN_ARRAYS
        entries = (self.servers - traitors) * _LEAST_BYTES_IN_AGENTS
        return self.deals * (entries + announcements * self.resends * _BYTES_PER_RESENT_MESSAGE)
