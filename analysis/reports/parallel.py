"""Compute independent parts of a report side by side, in several processes.

The processes are forks of the current process, so they have its data and imports at once. They end with it, even if it
is killed.
"""

import os
import warnings
from collections.abc import Callable, Sequence
from concurrent.futures import ProcessPoolExecutor
from concurrent.futures.process import BrokenProcessPool
from multiprocessing import get_context, parent_process
from signal import SIG_DFL, SIG_IGN, SIGINT, SIGTERM, signal
from threading import Thread

from ...core.errors import InputError
from ...experiments.executors.forks import can_fork, postponed_interrupts

__all__ = ["call_in_parallel"]


_tasks: Sequence[Callable[[], object]] = ()  # set only in the worker processes that `call_in_parallel` starts


def call_in_parallel[T](tasks: Sequence[Callable[[], T]], workers: int) -> list[T]:
    """Call functions without arguments, and return their results in the same order.

    Up to `workers` processes share the work. If the current process cannot be forked, it calls the functions one after
    the other. It also does so with one worker. It must be possible to pickle the results and the exceptions of the
    functions. Raises InputError if a worker process dies.
    """
    workers = min(workers, len(tasks))
    if workers < 2 or not can_fork():
        return [task() for task in tasks]
    with warnings.catch_warnings():
        # Python warns about a fork if a native library has started threads
        warnings.simplefilter("ignore", DeprecationWarning)
        # forks inherit `initargs`, so only the index of each task is pickled, and not the task itself
        pool = ProcessPoolExecutor(workers, get_context("fork"), initializer=_start_worker, initargs=(tasks,))
        try:
            with postponed_interrupts():  # `map` forks the workers, and a Ctrl-C during a fork can get lost
                results = pool.map(_run_task, range(len(tasks)))
            return list(results)  # type: ignore[arg-type]
        except BrokenProcessPool:
            raise InputError(
                "a worker process died while it computed the report, perhaps for lack of memory; the runs are saved, "
                "so repeat the command with --workers 1"
            ) from None
        finally:
            pool.shutdown(cancel_futures=True)


def _start_worker(tasks: Sequence[Callable[[], object]]) -> None:
    global _tasks
    _tasks = tasks
    signal(SIGINT, SIG_IGN)  # the parent process handles Ctrl-C
    signal(SIGTERM, SIG_DFL)  # if one worker dies, the pool ends the others with this signal
    Thread(target=_exit_after_parent, daemon=True).start()


def _exit_after_parent() -> None:
    parent = parent_process()
    assert parent is not None
    parent.join()
    os._exit(1)


def _run_task(index: int) -> object:
    return _tasks[index]()
