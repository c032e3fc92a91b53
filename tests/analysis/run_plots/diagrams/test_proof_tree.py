"""The proof tree: false parts are red."""

import json
from dataclasses import replace
from typing import Any

import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views import views
from accord.analysis.run_plots.diagrams.proof_tree import proof_tree
from accord.models import Disks, Servers

LIARS = {
    "network": "complete(n=3)",
    "traitors": "1",
    "conduct": "corrupting",
    "placement": "first",
    "keys": "8",
}


def at(step: int, **settings: str) -> Playback:
    return Playback(Disks, Address("disks", settings, seed=1, step=step))


def drawn(playback: Playback) -> tuple[dict[str, list[Any]], list[str]]:
    option: Any = views["proof-tree"](playback)
    assert json.loads(json.dumps(option, allow_nan=False)) == option
    plot = proof_tree(playback.model)
    if not plot.marks:
        return {}, [plot.title]
    _, *boxes, clicked, texts, sign = plot.marks
    items = {
        tuple(point): {"value": point, "label": text, "step": step}
        for point, text, step in zip(texts.xy.tolist(), texts.texts, clicked.steps, strict=True)
    }
    middles = {mark.name: mark.xy.reshape(-1, 2, 2).mean(axis=1).round(6).tolist() for mark in boxes}
    found = {name: [items[tuple(point)] for point in points] for name, points in middles.items()}
    return found, [*plot.title.split("\n"), *sign.texts]


def test_before_the_first_claim_there_is_no_tree() -> None:
    boxes, captions = drawn(at(0))
    assert not any(boxes.values())
    assert captions == ["No claim has been checked yet."]


def test_an_accepted_claim_leads_to_the_known_root() -> None:
    boxes, captions = drawn(at(2, keys="8"))
    assert {name: len(each) for name, each in boxes.items()} == {
        "sent by the prover": 1 + 3,  # the block and the sibling hashes
        "computed": 4,
        "known root": 1,
        "false": 0,
    }
    assert boxes["computed"][-1]["label"] == boxes["known root"][0]["label"]
    assert captions == [
        "Claim by party 0, checked by client 0 at time 2:",
        "accepted: it leads to the root",
        "=",
    ]


def test_a_rejected_block_and_all_hashes_computed_from_it_are_red() -> None:
    playback = at(2, **LIARS)
    boxes, captions = drawn(playback)
    assert [each["value"] for each in boxes["false"]] == [[0, height] for height in range(5)]
    assert len(boxes["sent by the prover"]) == 3
    assert captions == [
        "Claim by traitor 0, checked by client 0 at time 2:", "rejected: it leads to another root", "≠"
    ]  # fmt: skip
    assert {each["step"] for each in boxes["false"]} == {2}
    playback.go(4)  # the view still shows the rejected claim after another server's claim is accepted
    assert drawn(playback) == (boxes, captions)


def test_an_outdated_claim_is_red_from_its_first_difference() -> None:
    # stale servers send old data: even if the block has not changed since, some sibling hashes have
    playback = at(200, **{**LIARS, "conduct": "stale", "commands": "40", "keys": "64", "reads": "0.3"})
    audits = list(playback.model.audits())  # type: ignore[attr-defined]
    lie = next(each for each in audits if not each.believed)
    truth = next(
        each for each in audits if each.believed and (each.root, each.index) == (lie.root, lie.index)
    )
    boxes, captions = drawn(playback)
    red = {tuple(each["value"]) for each in boxes["false"]}
    wrong = [height for height, digest in enumerate(lie.way) if digest != truth.way[height]]
    assert {height - 1 for x, height in red if x == 0 and height} == set(wrong)
    assert wrong == list(range(3, len(lie.way)))
    assert ((0, 0) in red) == (lie.leaf != truth.leaf)
    assert len([x for x, _ in red if x]) == sum(a != b for a, b in zip(lie.path, truth.path, strict=True))
    beside = sorted(
        (y, x < 0) for kind in ("sent by the prover", "false") for x, y in _places(boxes[kind]) if x
    )
    assert [left for _, left in beside] == lie.lefts
    assert "names an earlier version" in captions[1]


def _places(boxes: list[Any]) -> list[list[float]]:
    return [each["value"] for each in boxes]


def test_an_invalid_proof_has_no_hashes(monkeypatch: pytest.MonkeyPatch) -> None:
    playback = at(2, **LIARS)
    (claim,) = playback.model.audits()  # type: ignore[attr-defined]
    monkeypatch.setattr(type(playback.model), "audits", lambda self: iter([replace(claim, path=None)]))
    boxes, captions = drawn(playback)
    assert {name: len(each) for name, each in boxes.items() if each} == {"known root": 1, "false": 1}
    assert captions[1] == "rejected: it does not fit this tree"


def test_only_models_with_proofs_have_this_view() -> None:
    assert proof_tree.fits(Disks(rng=1))
    assert not proof_tree.fits(Servers(rng=1))
