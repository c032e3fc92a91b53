from collections.abc import Callable
from itertools import pairwise
from typing import Any

import ipyvuetify as vw
import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.control_panel import ControlPanel
from accord.analysis.browser.playback import Playback
from accord.models.catalogue import models


class Panel:
    """A control panel, and the runs that it opened."""

    def __init__(self, rendered: Callable[..., Any], settings: dict[str, str]) -> None:
        self.shown: list[Playback] = []
        playback = Playback(models["averaging"], Address("averaging", settings, seed=3, replicate=1))
        self.every = rendered(ControlPanel(playback, self.shown.append))

    @property
    def asked(self) -> list[Address]:
        return [each.address for each in self.shown]

    def field(self, path: str) -> Any:
        found = [(getattr(each, "attributes", None) or {}, each) for each in self.every()]
        return next(each for attributes, each in found if attributes.get("data-control") == path)

    def type(self, path: str, text: Any) -> None:
        field = self.field(path)
        if isinstance(field, vw.TextField):
            field.fire_event("finished", {"detail": text})
        elif isinstance(field, vw.Switch):
            field.v_model = text
        else:
            field.vue_event_chosen(text)

    def click(self, name: str) -> None:
        next(each for each in self.every() if isinstance(each, vw.Btn) and name in each.children).click()

    @property
    def warned(self) -> bool:
        return any(isinstance(each, vw.Alert) for each in self.every())


@pytest.fixture
def panel(rendered: Callable[..., Any], request: pytest.FixtureRequest) -> Panel:
    return Panel(rendered, getattr(request, "param", {}))


@pytest.mark.parametrize(
    ("path", "text", "query"),
    [
        ("traitors", "2", "traitors=2"),
        ("network", "ring", "network=ring"),
        ("network", "ring(n=30)", "network=ring(n=30)"),
        ("network", "Barabási-Albert", "network=barabasi-albert"),
        ("network", "Ring (n=30)", "network=ring(n=30)"),
        ("weights.plus_one", False, "weights=metropolis(plus_one=False)"),
    ],
)
def test_a_valid_change_opens_a_new_run(panel: Panel, path: str, text: Any, query: str) -> None:
    panel.type(path, text)
    assert [str(each) for each in panel.asked] == [f"/?model=averaging&{query}&seed=3&replicate=1"]
    assert not panel.warned


def test_a_typed_seed_becomes_a_number(panel: Panel) -> None:
    panel.type("seed", "12")
    assert panel.asked[0].seed == 12
    panel.type("seed", "twelve")
    assert len(panel.asked) == 1
    assert "must be a whole number" in panel.field("seed").error_messages[0]


@pytest.mark.parametrize("panel", [{"network": "ring(n=9)"}], indirect=True)
def test_an_invalid_change_is_reported_at_its_field_until_it_is_valid(panel: Panel) -> None:
    panel.type("traitors", "8")
    assert panel.asked == []
    assert panel.warned
    assert "use traitors <= 7" in panel.field("traitors").error_messages[0]
    panel.type("network.n", "40")  # 8 traitors are valid on this ring
    assert str(panel.asked[0]).startswith("/?model=averaging&network=ring(n=40)&traitors=8&")


def test_invalid_changes_can_be_discarded(panel: Panel) -> None:
    panel.type("traitors", "99")
    panel.click("Discard changes")
    assert not panel.warned
    assert panel.field("traitors").v_model == "0"
    assert panel.asked == []


@pytest.mark.parametrize(
    "panel", [{"traitors": "1", "conduct": "stubborn(value=0.12345678901234)"}], indirect=True
)
def test_a_field_is_short_and_can_be_emptied(panel: Panel) -> None:
    assert panel.field("conduct.value").v_model == "0.123457"
    panel.type("conduct.value", "")
    assert panel.shown[0].scenario.conduct.value is None


def test_a_new_seed_differs_from_the_old_one(panel: Panel) -> None:
    panel.click("New")
    assert panel.asked[0].seed != 3


@pytest.mark.parametrize("panel", [{"network": "ring(n=9)", "traitors": "6"}], indirect=True)
def test_an_error_appears_next_to_the_field_that_it_names(panel: Panel) -> None:
    panel.type("network.n", "5")
    assert "traitors=6" in panel.field("traitors").error_messages[0]
    assert not panel.field("network.n").error_messages


def test_the_rule_network_traitors_and_conduct_come_first(rendered: Callable[..., Any]) -> None:
    playback = Playback(models["averaging"], Address("averaging"))
    every = rendered(ControlPanel(playback, lambda other: None))()
    (more,) = (each for each in every if getattr(each, "class_", "") == "accord-more")
    labels = [
        each.label for each in every[: every.index(more)] if isinstance(getattr(each, "label", None), str)
    ]
    assert labels[:5] == [
        "Update rule",
        "Network",
        "Weighted links",
        "Number of traitors",
        "Conduct of traitors",
    ]


def test_a_menu_shows_words_and_its_tooltip_what_can_be_typed(panel: Panel) -> None:
    field = panel.field("network")
    assert (field.value, field.attributes["title"]) == ("Karate club", "Network: network=karate")
    assert "Barabási-Albert" in field.items


def test_settings_that_differ_from_the_other_run_are_highlighted(rendered: Callable[..., Any]) -> None:
    one, other = (Playback(models["averaging"], Address("averaging", {"traitors": each})) for each in "12")
    every = rendered(ControlPanel(one, lambda other: None, other))()
    marked = [each for each in every if "accord-changed" in (getattr(each, "class_", None) or "")]
    assert [each.label for each in marked] == ["Number of traitors"]
    assert marked[0].hint.endswith("Other run: 2")


def test_a_scene_offers_its_settings_after_the_main_ones_and_names_a_needed_setting(
    rendered: Callable[..., Any],
) -> None:
    shown: list[Playback] = []
    telling = ("reputation", "periods", "traitors")
    playback = Playback(models["market"], Address("market", {"traitors": "2", "conduct": "breach"}))
    every = rendered(ControlPanel(playback, shown.append, telling=telling))()
    fields = [widget for widget in every if "data-control" in (getattr(widget, "attributes", None) or {})]
    paths = [field.attributes["data-control"] for field in fields]
    own_paths = [path for path in paths if "." not in path]
    assert own_paths[:7] == ["institution", "network", "traitors", "conduct", "reputation", "periods", "seed"]
    fields[paths.index("reputation")].vue_event_chosen("Bans after accusations")
    texts = [getattr(widget, "children", ()) for widget in rendered(ControlPanel(shown[0], shown.append))()]
    assert ["Your change needs network=complete(n=22), so the page has set this too."] in texts


@pytest.mark.parametrize(
    ("model", "telling"),
    [("price-ledger", ("witnesses",)), ("negotiation", ("domain.cost",)), ("servers", ())],
)
def test_parameters_follow_their_part(
    rendered: Callable[..., Any], model: str, telling: tuple[str, ...]
) -> None:
    playback = Playback(models[model], Address(model, {"traitors": "1"}))
    every = rendered(ControlPanel(playback, lambda other: None, telling=telling))()
    paths = [(getattr(widget, "attributes", None) or {}).get("data-control") for widget in every]
    paths = list(filter(None, paths))
    assert any("." in path for path in paths)
    for before, path in pairwise(["", *paths]):
        if "." in path:
            assert before.partition(".")[0] == path.partition(".")[0], path
