"""The tree of blocks marks those of the attacker."""

from typing import Any

from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import named
from accord.analysis.browser.views import views
from accord.analysis.run_plots.diagrams.branches import branches
from accord.analysis.styles.style import BLUE, VERMILION
from accord.models.catalogue import models


def test_a_selfish_miner_has_red_blocks() -> None:
    def colours(**settings: Any) -> set[str]:
        plot = branches(models["chain"](rng=1, **settings).run())
        return {mark.colour for mark in plot.marks[1:] if len(mark.xy)}

    assert colours(attack="selfish", share=0.35, max_steps=80) == {BLUE, VERMILION}
    assert colours(max_steps=30) == {BLUE}


def test_the_latest_blocks_of_a_long_chain_fill_the_axis() -> None:
    chart = views["branches"](Playback(models["chain"], named("selfish-miner").side.address.at(300)))
    assert chart["xAxis"][0]["max"] - chart["xAxis"][0]["min"] <= 24


def lanes(step: int) -> list[set[int]]:
    chart = views["branches"](Playback(models["chain"], named("lucky-double-spender").side.address.at(step)))
    return [
        {each["value"][1] for each in side["data"] if each["name"] != "block 0"}
        for side in chart["series"][1:]
    ]


def test_a_secret_branch_replaces_the_honest_blocks() -> None:
    secret, longest, stale = range(3)
    assert lanes(14) == [{longest}, {secret}]
    assert lanes(15) == [{stale}, {longest}]
