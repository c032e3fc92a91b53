"""A Merkle root that notices its use. It commits to the price, so it would reject all other honest observations."""

from collections.abc import Iterator
from typing import Any

from ....core.errors import InputError

__all__ = ["WatchedRoot"]


class WatchedRoot(tuple[bytes, int]):
    """The root of a task with observations. It only notes a read, because `Ledger.check` would hide an error."""

    _was_read = False

    def __getitem__(self, index: Any) -> Any:
        self._was_read = True
        return super().__getitem__(index)

    def __iter__(self) -> Iterator[Any]:
        self._was_read = True
        return super().__iter__()

    def refuse_use(self, server: object) -> None:
        """Raise InputError if the server that has just acted has read the root."""
        if self._was_read:
            raise InputError(
                f"observations differ from the price, but {type(server).__name__} uses the trusted root, which "
                "commits to one value",
                "remove the observations, or use signed-median",
            )
