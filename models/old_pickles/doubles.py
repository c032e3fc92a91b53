"""What the doubles of liars contain in pickles of version 0.15.0. `Adversary` replaces these doubles."""

from ..dissemination.forgery.signatures import TraitorKeys

__all__ = ["OwnLabel", "OwnNode", "TraitorKeys"]


class OwnNode(int):
    """The node of a double."""


class OwnLabel(str):
    """The label of a double."""
