import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views import views
from accord.models.catalogue import models


def drawn(**settings: str) -> tuple[Playback, dict]:
    playback = Playback(models["ledgers"], Address("ledgers", settings, seed=1, step=20))
    series: dict = {}
    for each in views["ledger"](playback)["series"]:
        series.setdefault(each["name"], []).extend(each["data"])
    return playback, series


def test_blocks_are_at_their_times() -> None:
    playback, series = drawn(ledger="pbft")
    times = playback.model.step_columns()["time"][-10:]
    assert [each["value"][0] for each in series["Block"]] == pytest.approx(times)
    assert "Liars" not in series


def test_liars_replace_a_block_and_stop_the_ledger() -> None:
    _, series = drawn(ledger="raft")
    assert [each["name"] for each in series["Liars"]] == ["liars can\nreplace it", "liars can\nstop here"]


def test_lost_blocks_are_outside_the_chain() -> None:
    playback, series = drawn(ledger="proof-of-work", interval="2")
    assert playback.model.step_columns()["disagreement"][-1] > 0
    assert series["Lost block"]


def test_the_costs_are_above_the_blocks() -> None:
    playback, _ = drawn(ledger="pbft", service="0")
    lines = [each["name"] for each in views["ledger"](playback)["series"][-1]["data"]]
    assert lines[:2] == ["Transactions per round: 20", "Rounds until a transaction is final: 5"]
