"""The rehearsal: the server computes a small run while the browser starts and loads its scripts.

The first page would otherwise wait for the import of the catalogues and of parts of SciPy.
"""

import gc
from collections.abc import Iterator
from contextlib import contextmanager
from threading import Lock, Thread

from ...models.catalogue import models
from .address import Address
from .controls import controls
from .playback import Playback
from .scenes import side_of
from .views import fitting

__all__ = ["rehearsing", "wait_for_rehearsal"]

_BUSY = Lock()


@contextmanager
def rehearsing() -> Iterator[None]:
    """Rehearse in another thread while the body of the `with` statement runs."""
    _BUSY.acquire()
    thread = Thread(target=_rehearse, daemon=True)
    thread.start()
    try:
        yield
    finally:
        thread.join()
        gc.unfreeze()


def wait_for_rehearsal() -> None:
    """Return when no rehearsal runs. Two threads that import the same package can get incomplete modules."""
    with _BUSY:
        pass


def _rehearse() -> None:
    try:
        playback = Playback(models["averaging"], Address("averaging", {"network": "petersen"}))
        side_of(playback.canonical)
        controls(playback.scenario)
        for view in fitting(playback.model):
            view(playback)
        gc.freeze()  # modules stay for ever, and the search for garbage among them would delay some steps
    finally:
        _BUSY.release()
