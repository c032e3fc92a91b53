"""Mail: a message as an agent finds it in its inbox."""

from typing import Any, NamedTuple

__all__ = ["Mail"]


class Mail(NamedTuple):
    """A message in an inbox. `sender` is a node, and is always true. The `value` can be a lie."""

    sender: int
    value: Any
    topic: str = ""
    data: Any = None
