"""The first page: the models with their purposes, and for each topic some scenes with pictures."""

from collections.abc import Mapping, Sequence
from functools import cache
from itertools import chain
from typing import Any

import solara
from solara.alias import rv

from ...models.catalogue import models
from ..labels import heading
from ..reports.catalogue_entries import CORE_MODELS
from .address import Address
from .drawing import Drawing
from .error_messages import message_of
from .markup import PlainText
from .playback import Playback
from .scenes import FIRST, Scene, named, views_in
from .selection import Selection
from .site import SITE, purpose
from .views import views

__all__ = ["GAME", "TOPICS", "Home", "picture_of"]

_PICTURE_HEIGHT = 170  # pixels
_SCALE = 0.6  # the size of symbols and lines in a picture, relative to their size in a view
_MAX_TEXTS = 12  # a sketch with more texts than this has none in its picture
# the marks that would clutter a small network
_DETAILS = ("False vote, under way", "True vote, under way", "Outvoted claim", "Rejected claim", "Witness")
# the views for the scenes whose first view is too detailed for a small picture
_SIMPLER_VIEWS = {"lost-disk": "answers"}

TOPICS = {
    "Averaging, quorum voting and Merkle proofs": ("price-ledger",),
    "Negotiations": ("negotiation", "matching", "legislature", "coalition", "treaty"),
    "Markets": ("market", "exchange", "dispatch", "settlement"),
    "Opinions and robots": ("averaging", "biased-averaging", "vectors", "optimisation", "swarm"),
    "Generals and servers": (
        "generals",
        "two-generals",
        "servers",
        "registers",
        "disks",
        "locks",
        "deadlock",
    ),
    "Blockchains": ("chain", "sampling", "shards", "ledgers"),
}
"""The models of each topic, in the order of the page."""

GAME = Address("negotiation", {"domain": "job-points", "tactic": "person", "deadline": "10"})
"""The game that the first card of the negotiations starts."""


@solara.component
def Home() -> None:
    """Show a user's own models, the core models, the folded other models, and the scenes of each topic."""
    with rv.Html(tag="main", class_="accord-home"):
        PlainText("h1", "Watch how negotiators, servers and traitors reach agreement, and how they fail.")
        if SITE.results is not None:
            # The text of an empty selection is the address of the page of results.
            with solara.Link(str(Selection()), classes=["accord-card"]):
                PlainText("b", "Results of a sweep")
                PlainText("span", f"Runs in {SITE.results}")

        # A user's model can replace a built-in one of the same name, so the classes are compared.
        built_in = [name for name in chain(*TOPICS.values()) if SITE.models[name] is models[name]]
        own = [name for name in SITE.models if name not in built_in]
        if own:
            PlainText("h2", "Your model")
            ModelLinks(own)
        ModelLinks([name for name in CORE_MODELS if name in built_in])
        others = [name for name in built_in if name not in CORE_MODELS]
        with rv.Html(tag="details"):
            PlainText("summary", f"{len(others)} more models")
            ModelLinks(others)

        for topic, names in TOPICS.items():
            Topic(topic, [name for name in names if name in built_in]).key(topic)


@solara.component
def ModelLinks(names: Sequence[str]) -> None:
    """Show a link to each model, with its title and its purpose. The tooltip has the name to type."""
    with solara.Div(classes=["accord-models"]):
        for name in names:
            with solara.Link(str(Address(name)), classes=["accord-card"]):
                PlainText("b", heading(name), attributes={"title": name})
                PlainText("span", purpose(SITE.models[name]))


@solara.component
def Topic(topic: str, names: Sequence[str]) -> None:
    """Show the scenes of the built-in models of a topic."""
    # `FIRST` has the names of the scenes on this page. The `side` of a scene has its main run.
    shown_scenes = [scene for scene in map(named, FIRST) if scene.side.run.model in names]
    if not shown_scenes:
        return
    with rv.Html(tag="section"):
        PlainText("h2", topic)
        with solara.Div(classes=["accord-scenes"]):
            if GAME.model in names:
                with solara.Link(str(GAME), classes=["accord-card", "accord-game"]):
                    PlainText("b", "Play: negotiate a job offer")
                    PlainText(
                        "span",
                        "Agree with an employer on your salary and your holidays. You have ten "
                        "rounds, and you can get 0 to 100 points. Afterwards, you see how many you could have won.",
                    )
            for scene in shown_scenes:
                Card(scene).key(scene.name)


@solara.component
def Card(scene: Scene) -> None:
    """Show the picture and the title of a scene, or the reason why it fails. A click opens the scene."""
    with solara.Link(scene.path, classes=["accord-card"]):
        try:
            option: Any = picture_of(scene.name)
        except Exception as error:  # a missing package or a bug must not hide the other cards
            PlainText("span", f"This scene cannot run: {message_of(error)}")
        else:
            Drawing(option=option, name=scene.title, height=_PICTURE_HEIGHT, is_small=True)
        PlainText("b", scene.title)


@cache
def picture_of(scene: str) -> Mapping[str, Any]:
    """Return the picture of a scene: a chart of its most telling step, without axes and with few or no texts."""
    shown_scene = named(scene)
    address = shown_scene.side.address
    playback = Playback(SITE.model(address.model), address.at(shown_scene.step))
    view = (
        views[_SIMPLER_VIEWS[scene]] if scene in _SIMPLER_VIEWS else views_in(shown_scene, playback.model)[0]
    )
    chart = view(playback)  # in the format of Apache ECharts

    # The panels stand side by side, each with a margin of 4 % of the width on both sides.
    grids = chart["grid"] if isinstance(chart.get("grid"), list) else [{}]
    panel_percent = 100 // len(grids)
    panels = [
        {"left": f"{index * panel_percent + 4}%", "width": f"{panel_percent - 8}%", "top": 10, "bottom": 10}
        for index in range(len(grids))
    ]

    hidden = {"show": False}
    picture = {**chart, "legend": hidden, "title": hidden, "tooltip": hidden, "grid": panels}
    picture.pop("media", None)  # the layouts for screens of other widths
    for key in ("xAxis", "yAxis", "visualMap"):
        if key in chart:
            picture[key] = _hide_component(chart[key])
    # The boxes of a sketch mean nothing without their texts, which are the series whose symbols have no size.
    text_count = sum(len(series["data"]) for series in chart["series"] if series.get("symbolSize") == 0)
    shown = [series for series in chart["series"] if series.get("name") not in _DETAILS]
    picture["series"] = [_shrink_series(series, keeps_texts=text_count <= _MAX_TEXTS) for series in shown]
    return picture


def _shrink_series(series: Mapping[str, Any], *, keeps_texts: bool) -> Mapping[str, Any]:
    """Return a series with smaller symbols, thinner lines and no labels. The texts of a sketch can stay."""
    if keeps_texts and series.get("symbolSize") == 0:
        return series
    hidden = {"show": False}
    small = {**series, "label": hidden, "endLabel": hidden, "silent": True}
    if "data" in series:
        small["data"] = [_strip_label(item) for item in series["data"]]
    if "symbolSize" in series:
        small["symbolSize"] = _SCALE * series["symbolSize"]
    for style, width in (("itemStyle", "borderWidth"), ("lineStyle", "width")):
        if width in series.get(style, {}):
            small[style] = {**series[style], width: _SCALE * series[style][width]}
    return small


def _hide_component(component: Any) -> Any:
    """Return an axis, a scale or a list of them, which the chart uses but does not draw."""
    if isinstance(component, list):
        return list(map(_hide_component, component))
    return {**component, "show": False}


def _strip_label(item: Any) -> Any:
    """Return a data item without its label."""
    if not isinstance(item, dict):
        return item
    return {key: value for key, value in item.items() if key != "label"}
