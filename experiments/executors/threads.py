"""Compute runs that wait for a language model in threads. `accord.agents.language.waiting` explains how they share."""

from collections.abc import Callable, Generator, Iterable
from queue import Empty, SimpleQueue
from threading import Thread

from ...agents.language.waiting import Team
from ...core.calls import enter_call, identify_call

__all__ = ["in_threads"]

_PATIENCE = 1.0  # longest wait in seconds; on Windows, Ctrl-C has no effect during a wait


def in_threads[Task, Done](
    work: Callable[[Task], Done], tasks: Iterable[Task], threads: int
) -> Generator[Done]:
    """Yield the result of each task as soon as it is finished. At most `threads` tasks are in progress.

    After Ctrl-C, the generator does not wait for open requests. Their threads end when the answers arrive.

    >>> sorted(in_threads(abs, [-1, 2, -3], threads=2))
    [1, 2, 3]
    """
    team, running = Team(), 0
    call_id = identify_call()
    results: SimpleQueue[tuple[Done] | BaseException] = SimpleQueue()

    def perform(task: Task) -> None:
        try:
            with team.member(), enter_call(call_id):
                results.put((work(task),))
        except BaseException as error:
            results.put(error)

    def finished() -> Done:
        while True:
            try:
                result = results.get(timeout=_PATIENCE)
            except Empty:
                continue
            if isinstance(result, BaseException):
                raise result
            return result[0]

    try:
        for task in tasks:
            if running == threads:
                running -= 1
                yield finished()
            Thread(target=perform, args=(task,), daemon=True).start()
            running += 1
        for _ in range(running):
            yield finished()
    finally:
        team.stopped.set()
