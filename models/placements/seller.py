"""Place the traitors on random sellers."""

from typing import ClassVar

from ._role import RolePlacement

__all__ = ["Seller"]


class Seller(RolePlacement):
    """Random sellers, in a model whose parties have this role."""

    role: ClassVar[str] = "seller"
