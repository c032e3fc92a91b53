from collections.abc import Callable
from typing import Any

import ipyvuetify as vw
import pytest
import solara
from accord.analysis.browser.address import Address
from accord.analysis.browser.home import picture_of
from accord.analysis.browser.page import Page, opened
from accord.analysis.browser.puzzle import _open_scene
from accord.analysis.browser.scenes import FIRST, Side, named
from solara.routing import Router, router_context


@solara.component
def At(address: str) -> None:
    router_context.provide(Router(address, [solara.Route("/")]))
    Page()


@pytest.mark.parametrize("name", ["averaging", "market"])
def test_an_address_opens_its_model(rendered: Callable[..., Any], name: str) -> None:
    every = rendered(At(f"/?model={name}&seed=2&step=3"))()
    sliders = {each.attributes["aria-label"]: each for each in every if isinstance(each, vw.Slider)}
    assert sliders["step"].v_model == 3


@pytest.mark.parametrize(
    ("search", "expected"),
    [
        ("?scene=bridge-person", (named("bridge-person").side.address, True)),
        ("?scene=bridge-person&changed", (named("bridge-person").counterpart.address, True)),
        ("?model=averaging", (named("stubborn-traitor").side.address, True)),  # its first scene
        ("?model=averaging&step=0", (Address("averaging", step=0), False)),
        ("?model=averaging&traitors=2", (Address("averaging", {"traitors": "2"}), False)),
        ("?model=mine", (Address("mine"), False)),
    ],
)
def test_an_address_opens_a_scene_or_a_run(search: str, expected: tuple[Address, bool]) -> None:
    assert opened(search) == expected


@pytest.mark.heavy_except(
    "model=%00-unknown model",
    "model=averaging&network=ring(n=-network",
    "model=averaging&seed=x-seed='x' must be a whole number",
)
@pytest.mark.parametrize(
    ("query", "told"),
    [
        ("model=averagin", "did you mean 'averaging'"),
        ("model=averaging&seed=x", "seed='x' must be a whole number"),
        ("model=averaging&rule=nothing", "unknown rule 'nothing'"),
        ("model=averaging&rule=<script>", "&lt;script&gt;"),
        ("model=%00", "unknown model"),
        ("model=averaging&%00=%ff", "unknown"),
        ("model=averaging&max_steps=0", "max_steps=0 must be at least 1"),
        ("model=averaging&traitors=99", "traitors=99"),
        ("model=averaging&traitors=1&traitors=2", "sets traitors twice"),
        ("model=averaging&network=ring(n=2)", "n=2"),
        ("model=averaging&network=ring(n=", "network"),
        ("model=averaging&nosuch=1", "nosuch"),
        ("model=averaging&step=-1", "step='-1' must be a whole number"),
        ("model=averaging&initial=" + "1," * 4100 + "1", "longer than"),
    ],
)
def test_an_invalid_address_is_reported(rendered: Callable[..., Any], query: str, told: str) -> None:
    every = rendered(At(f"/?{query}"))()
    (alert,) = (each for each in every if isinstance(each, vw.Alert))
    assert "This address cannot be opened: " in str(alert.children)
    assert told.replace("&lt;", "<").replace("&gt;", ">") in str(alert.children)
    assert "Traceback" not in str([getattr(each, "children", "") for each in every])


@pytest.mark.parametrize(
    ("search", "traitors", "seed"),
    [
        ("?model=price-ledger&seed=0", None, 0),
        ("?scene=true-and-false-price&traitors=0", "0", 138),
        ("?scene=true-and-false-price&seed=0", "6", 0),
    ],
)
def test_a_scene_replaces_no_given_setting(search: str, traitors: str | None, seed: int) -> None:
    address, _ = opened(search)
    assert (address.settings.get("traitors"), address.seed) == (traitors, seed)


@pytest.fixture
def failing_scene(monkeypatch):
    """Let the first scene of price-ledger fail. It has a puzzle and a picture on the home page."""
    scene = named("true-and-false-price")
    assert scene.puzzle
    build_address = Side.address.func

    def fail_in_one_scene(side):
        if side is scene.side:
            raise RuntimeError("out of order")
        return build_address(side)

    monkeypatch.setattr(Side, "address", property(fail_in_one_scene))
    picture_of.cache_clear()
    _open_scene.cache_clear()
    return scene


@pytest.mark.heavy
def test_the_home_page_shows_an_error_in_place_of_one_picture(rendered, failing_scene):
    widgets = rendered(At("/"))()
    texts = [str(getattr(widget, "innerHTML", "")) for widget in widgets]
    assert sum("This scene cannot run: RuntimeError: out of order" in text for text in texts) == 1
    assert sum(hasattr(widget, "is_small") for widget in widgets) == len(FIRST) - 1


def test_the_page_of_a_failing_scene_shows_its_error(rendered, failing_scene):
    (alert,) = (widget for widget in rendered(At(failing_scene.path))() if isinstance(widget, vw.Alert))
    assert "RuntimeError: out of order" in str(alert.children)


@pytest.mark.parametrize("query", ["scene=lying-hubs", "model=price-ledger&traitors=2"])
def test_other_runs_open_although_a_scene_of_their_model_fails(rendered, failing_scene, query):
    widgets = rendered(At(f"/?{query}&step=2"))()
    sliders = {widget.attributes["aria-label"]: widget for widget in widgets if isinstance(widget, vw.Slider)}
    assert sliders["step"].v_model == 2
