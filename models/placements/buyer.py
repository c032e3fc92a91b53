"""Place the traitors on random buyers."""

from typing import ClassVar

from ._role import RolePlacement

__all__ = ["Buyer"]


class Buyer(RolePlacement):
    """Random buyers, in a model whose parties have this role."""

    role: ClassVar[str] = "buyer"
