from collections.abc import Callable
from pathlib import Path
from typing import Any

import ipyvuetify as vw
import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.model_page import ModelPage
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import scenes_of
from accord.analysis.browser.site import SITE, Site
from accord.analysis.browser.views import View, fitting
from accord.experiments.user_code.loading import load_model
from accord.models.catalogue import models

OWN = Path(__file__).parents[1] / "own_models"


@pytest.mark.heavy_except("shards")
@pytest.mark.parametrize("name", [*models, f"{OWN / 'voters.py'}:Voters", f"{OWN / 'bounded.py'}:Bounded"])
def test_every_model_has_a_page_with_all_fitting_views(rendered: Callable[..., Any], name: str) -> None:
    kind = load_model(name)
    every = rendered(ModelPage(kind, Address("model", step=2)))()
    assert not [each for each in every if isinstance(each, vw.Alert)]
    drawn = [each.name for each in every if hasattr(each, "option")]
    model = Playback(kind, Address("model")).model
    assert drawn == [view.heading(model) for view in fitting(model)]


def test_a_step_is_drawn(rendered: Callable[..., Any]) -> None:
    every = rendered(ModelPage(models["averaging"], Address("averaging")))
    named = {(getattr(each, "attributes", None) or {}).get("aria-label"): each for each in every()}
    (network,) = (each for each in every() if getattr(each, "name", "") == "Network")
    before = network.option
    named["Step"].click()
    assert network.option != before
    named["Back"].click()
    assert network.option == before


def test_the_settings_follow_the_first_frame(rendered: Callable[..., Any]) -> None:
    every = rendered(ModelPage(models["averaging"], Address("averaging")))
    assert not [each for each in every() if isinstance(each, vw.TextField)]
    (beat,) = (each for each in every() if hasattr(each, "vue_event_drawn"))
    beat.vue_event_drawn(0)
    labels = {each.label for each in every() if isinstance(each, vw.TextField)}
    assert labels >= {"Number of traitors", "Seed", "Runs for each cell"}


def test_the_network_of_a_file_is_described(rendered: Callable[..., Any], tmp_path: Path) -> None:
    (tmp_path / "mine.csv").write_text("source,target,value\na,b,1\nb,c,2\n")
    address = Address("averaging", {"network": str(tmp_path / "mine.csv")})
    every = rendered(ModelPage(models["averaging"], address))()
    line = "mine.csv: 3 nodes, 2 edges, weights from `value`"
    assert [each for each in every if getattr(each, "children", None) == [line]]


def test_an_invalid_scenario_is_reported_with_a_fix(rendered: Callable[..., Any]) -> None:
    every = rendered(ModelPage(models["averaging"], Address("averaging", {"traitors": "99"})))()
    (alert,) = (each for each in every if isinstance(each, vw.Alert))
    assert "use traitors <= 32" in str(alert.children)
    assert not [each for each in every if hasattr(each, "option")]


def test_an_error_in_one_view_does_not_affect_the_others(
    rendered: Callable[..., Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    def failing(view: View, playback: Any) -> Any:
        if view.title == "Network":
            raise RuntimeError("broken")
        return {}

    monkeypatch.setattr(View, "__call__", failing)
    every = rendered(ModelPage(models["averaging"], Address("averaging")))()
    assert "Network cannot be drawn: RuntimeError: broken" in str(
        [each.children for each in every if isinstance(each, vw.Alert)]
    )
    assert [each for each in every if isinstance(each, vw.Slider)]


@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
def test_the_page_says_if_the_traitors_cannot_lie(rendered: Callable[..., Any]) -> None:
    every = rendered(
        ModelPage(models["negotiation"], Address("negotiation", {"traitors": "1", "conduct": "misreport"}))
    )()
    [alert] = (each for each in every if isinstance(each, vw.Alert))
    assert alert.children[0].startswith("conduct=misreport has no effect")


def test_a_mesa_model_gets_views_when_it_has_data_and_keeps_them(rendered: Callable[..., Any]) -> None:
    every = rendered(ModelPage(load_model(f"{OWN / 'firms.py'}:Firms"), Address("firms")))
    named = {(getattr(each, "attributes", None) or {}).get("aria-label"): each for each in every()}
    assert [each.name for each in every() if hasattr(each, "option")] == ["Network", "Agents"]
    for button in ("Step", "Back"):
        named[button].click()
        drawn = {each.name for each in every() if hasattr(each, "option")}
        assert drawn == {"Network", "Agents", "Deals", "Gains", "Gains over time", "Step by step"}


def test_an_own_model_may_have_the_name_of_another(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "supply.py").write_text("import mesa\nclass Chain(mesa.Model): pass")
    site = Site.of(f"{tmp_path / 'supply.py'}:Chain")
    monkeypatch.setattr(SITE, "models", site.models)
    assert [*site.models][-1] == "chain"  # `accord watch` opens the last one
    assert not scenes_of("chain")
    assert not fitting(site.model("chain")(rng=1))
