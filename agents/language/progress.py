"""The answers that a server has given so far. They show whether it is worth waiting for."""

from collections import Counter
from hashlib import sha256

lazy from .meter import Meter

__all__ = ["Progress"]

_answers_of_process: Counter[str] = Counter()


class Progress:
    """Counts the answers from an address, in this process and in all workers that share a `meter`.

    The count of the process outlasts a sweep, so that the next sweep also knows that the address is right.
    """

    def __init__(self, url: str, meter: Meter | None) -> None:
        # The meter has a file, and the address can contain a key.
        self._server = sha256(url.encode()).hexdigest()
        self._meter = meter

    def count_answers(self) -> int:
        """Return a number that grows with each answer. It is 0 if the server has given none."""
        shared_count = self._meter.count_answers(self._server) if self._meter else 0
        return shared_count + _answers_of_process[self._server]

    def add_answer(self) -> None:
        """Note that the server has answered a request."""
        _answers_of_process[self._server] += 1
        if self._meter:
            self._meter.add_answer(self._server)

    def forget_answers(self) -> None:
        """Treat the server like one that has never answered."""
        _answers_of_process[self._server] = 0
        if self._meter:
            self._meter.forget_answers(self._server)
