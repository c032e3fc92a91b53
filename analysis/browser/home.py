"""The first page: for each topic, scenes with pictures, and the models with their purposes."""

from collections.abc import Mapping
from functools import cache
from html import escape
from typing import Any

import solara
from solara.alias import rv

from ...models.catalogue import models
from .address import Address
from .drawing import Drawing
from .error_messages import message_of
from .playback import Playback
from .scenes import FIRST, Scene, named, views_in
from .selection import Selection
from .site import SITE, purpose

__all__ = ["GAME", "TOPICS", "Home", "picture_of"]

_PICTURE_HEIGHT = 170  # pixels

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
    """Show the game, some scenes and all models, grouped by topic. A user's own model comes first."""
    with rv.Html(tag="main", class_="accord-home"):
        solara.HTML(
            tag="h1",
            unsafe_innerHTML="Watch how negotiators, servers and traitors reach agreement, and how they fail.",
        )
        if SITE.results is not None:
            # The text of an empty selection is the address of the page of results.
            with solara.Link(str(Selection()), classes=["accord-card"]):
                solara.HTML(tag="b", unsafe_innerHTML="Results of a sweep")
                solara.HTML(tag="span", unsafe_innerHTML=escape(f"Runs in {SITE.results}"))

        for topic, names in _group_models_by_topic().items():
            if names:
                Topic(topic, names).key(topic)


def _group_models_by_topic() -> dict[str, tuple[str, ...]]:
    """Return the names of the site's models by topic, beginning with the user's own models."""
    # A user's model can replace a built-in one of the same name, so the classes are compared.
    names_in_topics = [name for names in TOPICS.values() for name in names]
    built_in = {name for name in names_in_topics if SITE.models[name] is models[name]}

    names_by_topic = {"Your model": tuple(name for name in SITE.models if name not in built_in)}
    for topic, names in TOPICS.items():
        names_by_topic[topic] = tuple(name for name in names if name in built_in)
    return names_by_topic


@solara.component
def Topic(topic: str, names: tuple[str, ...]) -> None:
    """Show the scenes and the models of a topic."""
    with rv.Html(tag="section"):
        solara.HTML(tag="h2", unsafe_innerHTML=topic)
        with solara.Div(classes=["accord-scenes"]):
            built_in = [name for name in names if SITE.models[name] is models.get(name)]
            if GAME.model in built_in:
                with solara.Link(str(GAME), classes=["accord-card", "accord-game"]):
                    solara.HTML(tag="b", unsafe_innerHTML="Play: negotiate a job offer")
                    solara.HTML(
                        tag="span",
                        unsafe_innerHTML="Agree with an employer on your salary and your holidays. You have ten "
                        "rounds, and you can get 0 to 100 points. Afterwards, you see how many you could have won.",
                    )
            # `FIRST` has the names of the scenes on this page. The `side` of a scene has its main run.
            for scene_name in FIRST:
                scene = named(scene_name)
                if scene.side.run.model in built_in:
                    Card(scene).key(scene.name)
        with solara.Div(classes=["accord-models"]):
            for name in names:
                with solara.Link(str(Address(name)), classes=["accord-card"]):
                    solara.HTML(tag="b", unsafe_innerHTML=escape(name))
                    solara.HTML(tag="span", unsafe_innerHTML=escape(purpose(SITE.models[name])))


@solara.component
def Card(scene: Scene) -> None:
    """Show the picture and the title of a scene, or the reason why it fails. A click opens the scene."""
    with solara.Link(scene.path, classes=["accord-card"]):
        try:
            option: Any = picture_of(scene.name)
        except Exception as error:  # a missing package or a bug must not hide the other cards
            solara.HTML(tag="span", unsafe_innerHTML=escape(f"This scene cannot run: {message_of(error)}"))
        else:
            Drawing(option=option, name=scene.title, height=_PICTURE_HEIGHT, is_small=True)
        solara.HTML(tag="b", unsafe_innerHTML=escape(scene.title))


@cache
def picture_of(scene: str) -> Mapping[str, Any]:
    """Return the picture of a scene: a chart of its most telling step, without texts and axes."""
    shown_scene = named(scene)
    address = shown_scene.side.address
    playback = Playback(SITE.model(address.model), address.at(shown_scene.step))
    first_view = views_in(shown_scene, playback.model)[0]
    chart = first_view(playback)  # in the format of Apache ECharts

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
    picture["series"] = [
        {**_strip_data_labels(series), "label": hidden, "endLabel": hidden, "silent": True}
        for series in chart["series"]
    ]
    return picture


def _hide_component(component: Any) -> Any:
    """Return an axis, a scale or a list of them, which the chart uses but does not draw."""
    if isinstance(component, list):
        return list(map(_hide_component, component))
    return {**component, "show": False}


def _strip_data_labels(series: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return a series whose data items have no labels of their own."""
    if "data" not in series:
        return series
    return {**series, "data": [_strip_label(item) for item in series["data"]]}


def _strip_label(item: Any) -> Any:
    """Return a data item without its label."""
    if not isinstance(item, dict):
        return item
    return {key: value for key, value in item.items() if key != "label"}
