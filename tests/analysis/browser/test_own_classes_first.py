"""The page puts the user's classes, their parameters and their ledgers first."""

from pathlib import Path

from accord.analysis.browser.address import Address
from accord.analysis.browser.control_panel import ControlPanel
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.switches import Switches
from accord.analysis.browser.views import views
from accord.experiments.designs.own_levels import import_classes_and_rename_levels
from accord.experiments.user_code.loading import load_model
from accord.models import PriceLedger

from .test_switches import buttons

FILE = Path(__file__).parents[1] / "own_models" / "ledgers.py"
TOWN = Address(
    "town",
    {
        "network": "path(n=7)",
        "traitors": "1",
        "placement": "given(nodes=[5])",
        "conduct": "stubborn(value=80)",
    },
)


def open_own_mechanism():
    mechanism = import_classes_and_rename_levels(f"{FILE}:Careful(share=0.3)")
    return Playback(PriceLedger, Address("price-ledger", {"mechanism": mechanism}))


def test_an_own_mechanism_keeps_its_button_and_its_parameters(rendered):
    shown, own = [], {}
    offered = buttons(rendered(Switches(open_own_mechanism(), shown.append, own)))
    assert next(iter(offered)) == "Careful"
    assert offered["Careful"].attributes["aria-pressed"] == "true"
    offered["Quorum"].fire_event("click", {})
    buttons(rendered(Switches(shown[0], shown.append, own)))["Careful"].fire_event("click", {})
    assert shown[1].scenario.mechanism.share == 0.3


def test_own_parameters_come_first(rendered):
    def list_labels(playback):
        widgets = rendered(ControlPanel(playback, print))()
        return [widget.label for widget in widgets if getattr(widget, "label", None)]

    assert list_labels(open_own_mechanism())[:2] == ["Mechanism", "Share"]
    assert list_labels(Playback(load_model(f"{FILE}:Town"), TOWN))[:2] == ["Price", "Network"]


def test_the_network_of_a_society_shows_its_latest_ledger():
    chart = views["network"](Playback(load_model(f"{FILE}:Town"), TOWN.at(1)))
    rows = [row for series in chart["series"] if "dimensions" in series for row in series["data"]]
    states = [state for _, state in sorted(row[2:4] for row in rows)]
    assert states == [
        "witness",
        "true price",
        "true price",
        "false price",
        "false price",
        "traitor",
        "false price",
    ]
