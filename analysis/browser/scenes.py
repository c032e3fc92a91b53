"""Scenes: runs that each show one idea, with a question to the viewer. `scenes.toml` contains them.

Each scene has a counterpart: the same run with one change, which turns the result around. A page shows the text of a
scene whenever its run is open, however the user got there.
"""

import tomllib
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from functools import cache, cached_property
from pathlib import Path
from typing import Any
from urllib.parse import quote

from ...core.errors import UnknownNameError
from ...models.catalogue import models
from .address import Address
from .site import SITE
from .views import View, fitting
lazy from ...models.agreement import AgreementModel

__all__ = ["FIRST", "Puzzle", "Scene", "Side", "named", "scenes", "scenes_of", "side_of", "views_in"]

FIRST = (
    "true-and-false-price",
    "one-liar-averaging",
    "too-few-witnesses",
    "lying-hubs",
    "patience-pays",
    "two-bluffers",
    "bluffing-neighbours",
    "random-traders",
    "broken-deals",
    "price-liar",
    "three-liars-price",
    "one-stubborn-family",
    "bridge-person",
    "two-camps",
    "robots-scatter",
    "three-generals",
    "last-messenger",
    "lost-disk",
    "two-threads-one-room",
    "selfish-miner",
    "one-liar-raft",
)
"""The scenes on the first page."""


@dataclass(frozen=True)
class Side:
    """One of the two runs of a scene: the run of the scene itself, or its counterpart.

    `run` is its address, without a step. `title` and `question` are above the run, on its page and in its film.
    """

    run: Address
    happens: str  # a sentence on what happens in the run, which the page shows afterwards
    title: str = ""
    question: str = ""

    @cached_property
    def address(self) -> Address:
        """The address in the form that `Address.of` returns: only settings that differ from their defaults."""
        return Address.of(self.run.model, self.run.scenario(models[self.run.model]), self.run.seed)


@dataclass(frozen=True)
class Puzzle:
    """A question about a scene. Its `solution` is the node of the only traitor that must turn honest."""

    question: str
    solution: int
    explains: str  # the reason for the solution


@dataclass(frozen=True)
class Scene:
    """A run that shows one idea, and its counterpart.

    Parameters
    ----------
    name
        The name in addresses.
    title
        What happens, in a few words.
    question
        The situation, and a question to the viewer.
    side, counterpart
        The run of the scene, and the same run with one change.
    change
        The text of the button that opens the counterpart, such as "Add a fourth general". Its key is `button`.
    explains
        The reason, in one sentence.
    step
        The step that shows the idea best. It is drawn on the first page. From this step on, a page shows what happened.
    picture
        The title of the view that comes first, also on the first page; empty for the first view of the model.
    settings
        The paths of the three most telling controls. The page offers them first.
    puzzle
        A task that a click on a node solves, if the scene has one.
    see_also
        The names of other scenes that the page links to prominently, with the text of each link.
    """

    name: str
    title: str
    question: str
    side: Side
    counterpart: Side
    change: str
    explains: str
    step: int
    picture: str
    settings: tuple[str, ...] = ()
    puzzle: Puzzle | None = None
    see_also: tuple[tuple[str, str], ...] = ()

    @property
    def path(self) -> str:
        """The short address that opens and plays the scene."""
        return f"/?scene={quote(self.name)}"

    @property
    def changed_path(self) -> str:
        """The short address that opens and plays the counterpart."""
        return f"{self.path}&changed"

    def explain_side(self, side: Side) -> str:
        """Return what happens in one of the two runs. Only the scene's own run also gets the reason."""
        return side.happens if side is self.counterpart else f"{side.happens} {self.explains}"


@cache
def scenes() -> Mapping[str, Scene]:
    """Return all scenes by name."""
    tables = tomllib.loads(Path(__file__).with_name("scenes.toml").read_text(encoding="utf-8"))
    return {name: _build_scene(name, table) for name, table in tables.items()}


def _build_scene(name: str, table: Mapping[str, Any]) -> Scene:
    """Return the scene that a table of `scenes.toml` describes. Its entry "compare" describes the counterpart."""
    model = table["model"]
    parameters = table["parameters"]
    seed = table["seed"]
    compare = table["compare"]
    ((setting, value),) = compare["change"].items()  # exactly one setting changes
    if setting == "seed":
        changed_run = Address(model, parameters, int(value))
    else:
        changed_run = Address(model, {**parameters, setting: value}, seed)

    changed_question = f"The question of the first run was: “{table['question']}”"
    changed_title = f"One change: {_lower_first_letter(compare['button'])}"
    return Scene(
        name=name,
        title=table["title"],
        question=table["question"],
        side=Side(Address(model, parameters, seed), table["happens"], table["title"], table["question"]),
        counterpart=Side(changed_run, compare["happens"], changed_title, changed_question),
        change=compare["button"],
        explains=table["explains"],
        step=table["step"],
        picture=table.get("picture", ""),
        settings=tuple(table["settings"]),
        puzzle=Puzzle(**table["puzzle"]) if "puzzle" in table else None,
        see_also=tuple(table.get("see_also", {}).items()),
    )


def _lower_first_letter(sentence: str) -> str:
    return sentence[:1].lower() + sentence[1:]


def named(name: str) -> Scene:
    """Return the scene with this name. An unknown name raises UnknownNameError, which suggests known names."""
    if name not in scenes():
        raise UnknownNameError("scene", name, scenes())
    return scenes()[name]


def scenes_of(model: str) -> list[Scene]:
    """Return the scenes of a model. A user's own model has none, even if it has the name of another model."""
    # SITE has the models of this server, and `models` has the built-in ones.
    is_users_model = SITE.models.get(model) is not models.get(model)
    if is_users_model:
        return []
    return [scene for scene in scenes().values() if scene.side.run.model == model]


def views_in(scene: Scene | None, model: AgreementModel) -> list[View]:
    """Return the views of a run in their order. In a scene, its picture comes first."""
    views = list(fitting(model))  # the views that can show this model
    if scene is None:
        return views
    # False sorts first, and all other views keep their order.
    return sorted(views, key=lambda view: view.title != scene.picture)


def side_of(address: Address) -> tuple[Scene, Side] | None:
    """Return the scene to which a run belongs, and its side. Return None if it belongs to no scene.

    The address must have the form that `Address.of` returns. Its step does not matter.
    """
    run = address.at(step=None)
    candidates = scenes_of(address.model)
    sides = [(scene, scene.side) for scene in candidates]
    sides += [(scene, scene.counterpart) for scene in candidates]
    for scene, side in sides:
        with suppress(Exception):  # a scene that fails shows its error on its own page
            if side.address == run:
                return scene, side
    return None
