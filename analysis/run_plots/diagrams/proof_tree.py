"""The Merkle proof of a claim: the hashes that the prover sent, and those that the verifier computed from them."""

from collections.abc import Iterator
from itertools import islice
from math import ceil
from typing import Any

import numpy as np

from ....models.stores.audit import Audit
from ...labels import number, party_name
from ...styles.style import BLUE, GREEN, GREY, VERMILION
from . import diagram
from .plots import Axis, Mark, Plot, ways
lazy from ....models.catalogue.disks import Disks

__all__ = ["proof_tree"]

_RECENT = 1_000  # number of recent claims that are searched for a rejected claim
_ASIDE = 1.1  # horizontal distance of sibling hashes from the path
_SHOWN, _COMPUTED, _HELD, _FALSE = "sent by the prover", "computed", "known root", "false"
_COLOURS = {_SHOWN: GREY, _COMPUTED: BLUE, _HELD: GREEN, _FALSE: VERMILION}


@diagram("Merkle proof", features=("store",), fits=lambda model: hasattr(model, "audits"), place=1)
def proof_tree(model: Disks) -> Plot:
    """Proof of the last rejected claim about a block, or of the last claim if all were accepted. False parts are red.

    If another claim about the same block was accepted, a comparison of both shows which parts are false. Otherwise, the
    rejected block and all hashes that were computed from it are red.
    """
    if not (recent := list(islice(model.audits(), _RECENT))):
        return Plot("No claim has been checked yet.", Axis(""), Axis(""), [])
    audit = next((claim for claim in recent if not claim.believed), recent[0])
    same = (old for old in recent if (old.root, old.index, old.size) == (audit.root, audit.index, audit.size))
    truth = next((claim for claim in same if claim.believed), None)
    prover = party_name(model.label(audit.prover), "traitor" if audit.prover in model.traitors else "party")
    verifier, top = party_name(model.label(audit.verifier)), max(len(audit.way), 1)
    kinds, points, texts, tooltips = map(np.array, zip(*_boxes(audit, truth, prover, verifier), strict=True))
    half = np.array([0.42, min(0.04 * (top + 1), 0.45)])  # of a box
    below = points[points[:, 1] < len(audit.way)]
    marks = [Mark("line", "", GREY, ways(below + half * (0, 1), (below + 1 - half) * (0, 1)), size=0.5)]
    for kind, colour in _COLOURS.items():  # half transparent, so that text is readable in both themes
        corners = np.hstack([points - half, points + half])[kinds == kind]
        marks.append(Mark("box", kind, f"{colour}80", corners))
    result, colour, sign = ("accepted", BLUE, "=") if audit.believed else ("rejected", VERMILION, "≠")
    steps = [max(ceil(audit.time), 1)] * len(points)
    marks.append(Mark("dot", "", "#00000000", points, tooltips.tolist(), 3, "tooltip", steps=steps))
    marks.append(Mark("label", "", "", points, texts.tolist(), min(1, 25 / top), "inside"))
    marks.append(Mark("label", "", colour, (_ASIDE / 2, top), [sign], 1.6, "inside"))
    title = f"Claim by {prover}, checked by {verifier} at time {number(audit.time)}:\n"
    title += f"{result}: it {audit.why}"
    return Plot(title, Axis("", -1.8, 1.8), Axis("", -2 * half[1], top + 2 * half[1]), marks)


def _boxes(audit: Audit, truth: Audit | None, prover: str, verifier: str) -> Iterator[tuple[Any, ...]]:
    """Yield the kind, the place, the text and the tooltip of the block, the hashes and the root."""
    is_false = audit.leaf != truth.leaf if truth else not audit.believed
    yield _FALSE if is_false else _SHOWN, (0, 0), audit.told, f"{prover} says: {audit.told}"
    for height, digest in enumerate(audit.way):
        is_false = digest != truth.way[height] if truth else not audit.believed
        meaning = f"hash of {'the two hashes below' if height else 'the block'}, computed by {verifier}"
        yield _FALSE if is_false else _COMPUTED, (0, height + 1), *_texts(digest, meaning)
    for height, (digest, left) in enumerate(zip(audit.path if audit.way else (), audit.lefts, strict=True)):
        kind = _FALSE if truth and digest != truth.path[height] else _SHOWN
        yield kind, (-_ASIDE if left else _ASIDE, height + 1), *_texts(digest, f"hash sent by {prover}")
    yield _HELD, (_ASIDE, max(len(audit.way), 1)), *_texts(audit.root, f"root known to {verifier}")


def _texts(digest: bytes, meaning: str) -> tuple[str, str]:
    return f"{digest.hex()[:8]}…" if len(digest) > 4 else digest.hex(), f"{meaning}:\n{digest.hex(' ', -16)}"
