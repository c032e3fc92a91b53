from collections.abc import Callable
from typing import Any

import ipyvuetify as vw
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.settings import Habits, Settings
from accord.models import Averaging


def test_closed_settings_have_only_the_seed_and_stay_open_once_opened(rendered: Callable[..., Any]) -> None:
    playback, habits = Playback(Averaging, Address("averaging")), Habits()

    def page() -> Any:
        return rendered(Settings(playback, None, print, print, habits, False, True))

    def fields(every: Any) -> set[str]:
        return {each.label for each in every() if isinstance(each, vw.TextField)}

    first = page()
    assert fields(first) == {"Seed"}
    next(each for each in first() if isinstance(each, vw.Btn) and "Settings" in each.children).click()
    assert fields(first) == fields(page()) > {"Seed", "Number of traitors"}
