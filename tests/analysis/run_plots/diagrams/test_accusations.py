"""The arrows and the story of accusations that were written by hand."""

from collections import defaultdict
from typing import Any

import numpy as np
import pytest
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import named
from accord.analysis.browser.story import happened
from accord.analysis.browser.views import views
from accord.analysis.run_plots.diagrams.accusations import FALSE, IGNORED, TRUE, Accusations
from accord.analysis.run_plots.picture import picture
from accord.analysis.styles.node_link import layout
from accord.models import Market
from accord.models.market.community import Complaint


def market(*accusations: Complaint) -> Any:
    """Return a market with these accusations, in which node 0 is a slanderer."""
    settings = {"traitors": 1, "placement": "first", "conduct": "slander", "reputation": "accusers"}
    model: Any = Market(network="complete(n=22)", **settings)
    model.community.accusations += accusations
    return model


def test_an_accusation_has_one_arrow_however_many_listeners_hear_it() -> None:
    model = market(
        Complaint(1, 0, 1, listener=2, is_true=False, counted=True),
        Complaint(1, 0, 1, listener=3, is_true=False, counted=True),
        Complaint(2, 0, 1, listener=3, is_true=False, counted=False),
        Complaint(2, 1, 0, listener=2, is_true=True, counted=True),
        Complaint(3, 1, 4, listener=2, is_true=True, counted=False),
    )
    assert Accusations.of(model) == ({TRUE: [(1, 0)], FALSE: [(0, 1)], IGNORED: [(1, 4)]}, [], "")


def test_the_story_prefers_the_first_ban_of_an_honest_trader_by_an_honest_listener() -> None:
    bans = [(1, 5, 4, 0), (2, 1, 0, 2), (3, 0, 1, 2), (4, 0, 3, 2)]
    model = market(*(Complaint(*each, is_true=True, counted=True, bans=True) for each in bans))
    assert Accusations.of(model).story == "In period 3, an honest trader, party 1, was banned by party 2."


def played(name: str, step: int) -> Playback:
    return Playback(Market, named(name).side.address.at(step))


def drawn(name: str, step: int) -> dict[str, list[Any]]:
    series = views["accusations"](played(name, step))["series"]
    return defaultdict(list, {each.get("name"): each["data"] for each in series})


@pytest.mark.parametrize(
    ("name", "step", "true", "false", "banned"),
    [
        ("thief-banned", 0, 0, 0, []),
        ("thief-banned", 2, 2, 0, []),
        ("thief-banned", 3, 3, 0, ["0"]),
        ("slanderers-ban", 2, 0, 4, ["2"]),
    ],
)
def test_arrows_and_bans(name: str, step: int, true: int, false: int, banned: list[str]) -> None:
    series = drawn(name, step)
    assert (len(series["True accusation"]), len(series["False accusation"])) == (true, false)
    assert [each["name"] for each in series["Banned"]] == banned


def test_arrows_point_to_the_accused() -> None:
    series = drawn("thief-banned", 3)
    ends = np.array([each["coords"] for each in series["True accusation"]])
    distances = np.linalg.norm(ends - series["Traitor"][0]["value"], axis=2)
    assert (distances[:, 1] == 0).all()
    assert (distances[:, 0] > 0.1).all()


def test_the_story_names_the_period_of_the_ban() -> None:
    assert "banned" not in happened(played("thief-banned", 2).model)
    assert happened(played("thief-banned", 12).model).endswith(
        ". In period 3, a traitor, party 0, was banned."
    )
    assert happened(played("slanderers-ban", 12).model).endswith(
        ". In period 2, an honest trader, party 2, was banned."
    )


def test_other_markets_have_no_such_view() -> None:
    own = Market(network="complete(n=22)", reputation="own", accidents=0.1)
    assert not views["accusations"].fits(Market())
    assert not views["accusations"].fits(own)


@pytest.mark.parametrize("record", [True, False])
def test_accusations_and_bans(record: bool) -> None:
    rule = f"accusers(record={record})"
    model = Market(
        network="complete(n=22)", periods=10, traitors=4, conduct="breach + slander", reputation=rule, rng=1
    ).run()
    ax, made, banned = picture(model).axes[0], model.community.accusations, sorted(model.community.banned)
    assert (
        len(ax.patches)
        == len({(each.accuser, each.accused, each.is_true and each.counted) for each in made})
        > 0
    )
    marks = {each.get_label(): each.get_offsets().tolist() for each in ax.collections}
    assert marks["Banned"] == layout(model.network)[banned].tolist()
    assert marks["Traitor"] == layout(model.network)[model.traitors].tolist()
    assert {"True accusation", "False accusation"} <= {*ax.get_legend_handles_labels()[1]}
