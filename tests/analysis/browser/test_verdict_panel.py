from collections.abc import Callable
from typing import Any

import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import named
from accord.analysis.browser.verdict_panel import VerdictPanel
from accord.models.catalogue import models


def test_each_property_has_a_status_and_a_click_goes_to_its_step(
    rendered: Callable[..., Any],
) -> None:
    playback = Playback(models["averaging"], Address("averaging", {"traitors": "3"}, step=4))
    asked: list[int] = []
    every = rendered(VerdictPanel(playback, 0, asked.append))()
    told = {
        each.attributes["data-property"]: each
        for each in every
        if "data-property" in (getattr(each, "attributes", None) or {})
    }
    assert list(told) == ["agreement", "validity", "average", "termination"]
    assert {name: each.attributes["data-status"] for name, each in told.items()} == {
        name: judgement.status for name, judgement in playback.model.verdict.items()
    }
    assert told["average"].tag == "button"
    told["average"].click()
    assert asked == [playback.model.verdict["average"].step]
    assert told["agreement"].tag == "div"  # no step has decided it yet


@pytest.mark.heavy
def test_violations_name_their_witnesses(rendered: Callable[..., Any]) -> None:
    playback = Playback(
        models["averaging"], Address("averaging", {"traitors": "3", "network": "ring"}, step=1000)
    )
    every = rendered(VerdictPanel(playback, 0, lambda step: None))()
    judgement = playback.model.verdict["agreement"]
    parties = " and ".join(playback.model.label(node) for node in judgement.witnesses[:5])
    assert any(
        f"violated at step {judgement.step}: {judgement.reason} (see parties {parties})" in each.innerHTML
        for each in every
        if hasattr(each, "innerHTML")
    )


def test_all_tiles_are_folded_below_the_names_of_the_violations(rendered: Callable[..., Any]) -> None:
    def names(widget: Any) -> list[str]:
        name = (getattr(widget, "attributes", None) or {}).get("data-property")
        return (
            [name] if name else [name for child in getattr(widget, "children", ()) for name in names(child)]
        )

    settings = {"traitors": "3", "conduct": "stubborn(value=1)", "rule": "linear"}
    playback = Playback(models["settlement"], Address("settlement", settings, seed=1, step=5))
    every = rendered(VerdictPanel(playback, 0, lambda step: None))()
    (folded,) = (names(widget) for widget in every if getattr(widget, "tag", "") == "details")
    assert sorted(folded) == ["agreement", "balance", "conservation", "soundness", "termination", "validity"]
    assert names(every[0]) == folded
    assert ["Verdict: validity and balance violated"] in [
        getattr(widget, "children", None) for widget in every
    ]


def test_the_verdict_names_the_server_that_has_kept_its_disk() -> None:
    settings = {
        **named("lost-disk").side.address.settings,
        "protocol": "raft(heartbeat=9, initial_election=true)",
        "conduct": "crash(at=30, recover=1, loses=disk)",
        "channel": "partition(groups=[[2]], until=30) + partition(groups=[[1]], at=30, until=80)",
    }
    verdict = Playback(models["servers"], Address("servers", settings, seed=29, step=53)).model.verdict
    assert (
        "server 1 has a write of 1 to key 0 (command 0 from client 0) (see servers 2 and 1)" in verdict.text
    )


@pytest.mark.parametrize(
    ("name", "settings", "step", "summary"),
    [
        (
            "true-and-false-price",
            {"network": "barabasi-albert(n=36, m=2)", "traitors": "9"},
            99,
            "agreement, validity and termination violated",
        ),
        ("true-and-false-price", {"mechanism": "merkle"}, 99, "all tested properties held"),
        ("stubborn-traitor", {}, 1, "average preservation violated"),
        ("one-crash-too-many", {}, 9, "no violation so far"),
        (
            "one-crash-too-many",
            {},
            99,
            "no violation, but termination inconclusive; stopped at the limit of 75 steps",
        ),
        ("two-faced-sender", {"traitors": "1"}, 99, "all tested properties held"),
    ],
)
def test_the_folded_panel_sums_up_the_verdict(
    rendered: Callable[..., Any], name: str, settings: dict[str, str], step: int, summary: str
) -> None:
    run = named(name).side.run
    address = Address(run.model, {**run.settings, **settings}, run.seed, step=step)
    widgets = rendered(VerdictPanel(Playback(models[run.model], address), 0, lambda step: None))()
    (title,) = (widget for widget in widgets if getattr(widget, "tag", "") == "summary")
    assert title.children == [f"Verdict: {summary}"]
