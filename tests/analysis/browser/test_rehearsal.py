import gc
from threading import Event, Thread
from typing import Any

import pytest
from accord.analysis.browser import rehearsal


def test_a_page_waits_for_the_end_of_the_rehearsal(monkeypatch: pytest.MonkeyPatch) -> None:
    may_end, order = Event(), []

    def held_up(_: Any) -> None:
        may_end.wait()
        order.append("rehearsal")

    def page() -> None:
        rehearsal.wait_for_rehearsal()
        order.append("page")

    monkeypatch.setattr(rehearsal, "controls", held_up)
    monkeypatch.setattr(gc, "freeze", lambda: order.append("freeze"))
    monkeypatch.setattr(gc, "unfreeze", lambda: order.append("unfreeze"))
    with rehearsal.rehearsing():
        visitor = Thread(target=page)
        visitor.start()
        may_end.set()
        visitor.join()
    assert order == ["rehearsal", "freeze", "page", "unfreeze"]
