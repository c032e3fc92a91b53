"""A second click counts even if Solara overwrites its address with that of the first one."""

import solara
from accord.analysis.browser.address import Address
from accord.analysis.browser.opening import use_opening
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.settings import Habits
from accord.models import Averaging


def test_an_overwritten_address_is_requested_again(monkeypatch):
    requests, openings = [], []
    router = solara.routing.Router("/", routes=[], set_path=requests.append)
    monkeypatch.setattr(solara, "use_router", lambda: router)

    @solara.component
    def Page(address):
        openings.append(use_opening(Averaging, address, Habits(), plays=False))
        solara.Text("run")

    start, first, second = (Address("averaging", {"traitors": "1"}, seed) for seed in (3, 4, 5))
    _, context = solara.render(Page(start), handle_error=False)
    for address in (first, second):
        openings[-1].show(Playback(Averaging, address))
    requests.clear()

    for address in (first, second, start):
        context.render(Page(address))
    context.close()

    assert requests == [second.link]
