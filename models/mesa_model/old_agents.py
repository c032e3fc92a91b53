"""Agents that were written for Mesa 2, whose constructors pass an identifier to `mesa.Agent`."""

from collections.abc import Iterator
from contextlib import contextmanager
from traceback import walk_tb

import mesa

__all__ = ["explain_old_agents"]


@contextmanager
def explain_old_agents() -> Iterator[None]:
    """Add the cause and its fix to the message with which Mesa 3 refuses such an agent in this block."""
    try:
        yield
    except TypeError as error:
        frame, _ = list(walk_tb(error.__traceback__))[-1]
        if frame.f_code is not getattr(mesa.Agent.__init__, "__code__", None):
            raise

        given = frame.f_locals
        has_later_model = any(isinstance(argument, mesa.Model) for argument in given.get("args", ()))
        if has_later_model or "unique_id" in given.get("kwargs", ()):
            error.args = (
                f"{error}; {type(given['self']).__name__} passes unique_id to mesa.Agent, as in Mesa 2, but Mesa 3 "
                "sets it itself; write super().__init__(model)",
            )
        raise
