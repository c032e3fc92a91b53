"""The entry point of the site. It shows the page that an address names."""

from dataclasses import replace
from urllib.parse import parse_qsl

import solara
import solara.lab
from solara.alias import rv

from ..styles.style import BLUE
from .address import Address
from .error_messages import message_of
from .home import Home
from .markup import Alert, Markup, PlainText
from .model_page import ModelPage
from .rehearsal import wait_for_rehearsal
from .results_page import ResultsPage
from .scenes import named, scenes_of
from .selection import Selection
from .site import SITE
from .vue_modules import collect_styles, send_modules

__all__ = ["Layout", "Page"]


@solara.component_vue("document.vue")
def Document() -> None:
    """Set the language of the page, let users enlarge it, and name the handles of its sliders."""


@solara.component_vue("theme_button.vue")
def ThemeButton() -> None:
    """Show a button that chooses light colours, dark colours, or those of the system."""


@solara.component
def Layout(children: list[solara.Element]) -> solara.Element:
    """Show only the page, without Solara's own bar and drawer."""
    return solara.Div(children=children, classes=["accord-page"])


@solara.component
def Page() -> None:
    """Show the page that the address names. If the address is invalid, show the error and the list of models."""
    wait_for_rehearsal()
    router = solara.use_router()
    solara.use_memo(_colour, [])
    solara.use_memo(send_modules, [])
    Markup("style", collect_styles())  # `solara.Style` would arrive after the elements that it styles
    Document()
    search = f"?{router.search or ''}"
    results = Selection.asked(search)
    try:
        address, plays = (Address(""), False) if results else opened(search)
        kind = SITE.model(address.model) if address.model else None
        wrong = ""
    except Exception as error:  # invalid input, or a scene that fails
        address, plays, kind, wrong = Address(""), False, None, message_of(error)
    solara.Title(f"accord: {address.model}" if address.model else "accord")
    if wrong:
        Alert("error", f"This address cannot be opened: {wrong}")
    if results:
        ResultsPage(search)
    elif kind is None:
        Home()
    else:
        ModelPage(kind, address, plays).key(address.model)
    # the header is last, so that the Tab key reaches the controls of the run first; the style places it at the top
    with rv.Html(tag="header", class_="accord-header"):
        with solara.Link("/"):
            PlainText("b", "accord")
        ThemeButton()


def opened(search: str) -> tuple[Address, bool]:
    """Return the run that an address opens, and whether the run plays at once.

    The address can name a scene, and settings that replace those of the scene. If it names only a model, it opens the
    first scene of this model. An invalid address raises InputError.
    """
    address = Address.read(search)
    given = dict(parse_qsl(search.partition("?")[2], keep_blank_values=True))
    if "scene" in address.settings and not address.model:
        scene = named(address.settings["scene"])
        run = (scene.counterpart if "changed" in given else scene.side).address
        changes = {key: text for key, text in address.settings.items() if key not in ("scene", "changed")}
        seed = address.seed if "seed" in given else run.seed
        changed = replace(address, model=run.model, settings={**run.settings, **changes}, seed=seed)
        return changed, address.step is None
    if given.keys() == {"model"} and (found := scenes_of(address.model)):
        return found[0].side.address, True
    return address, False


def _colour() -> None:
    """Give Vuetify's buttons, fields and messages the colours of looks.css, which are those of the figures."""
    light, dark = solara.lab.theme.themes.light, solara.lab.theme.themes.dark
    light.primary = BLUE
    light.info = "#00629A"  # darker, because it stands on a blue background
    light.error = light.warning = "#A84300"
    dark.primary = dark.info = "#56B4E9"  # the lighter blue of the same palette
    dark.error = dark.warning = "#FF9E6B"
    dark.background = dark.surface = "#1E1E1E"
    dark.surface_bright = "#BDBDBD"  # the knob of a switch
