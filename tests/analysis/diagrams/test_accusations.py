"""The arrows and the story of accusations that were written by hand."""

from typing import Any

from accord.analysis.diagrams.accusations import FALSE, IGNORED, TRUE, Accusations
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
