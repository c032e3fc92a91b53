"""The Merkle proof of a claim: the hashes that the prover sent, and those that the verifier computed from them."""

from collections.abc import Iterator, Sequence
from itertools import islice
from math import ceil
from typing import Any

from ....models.agreement import AgreementModel
from ....models.stores.audit import Audit
from ...drawing.style import BLUE, GREEN, GREY, VERMILION
from ...labels import number, party_name
from ..curves import WIDE_TOOLTIP
from ..diagram import segments
from ..playback import Playback
from . import HEIGHT, Chart, view

__all__ = ["proof_tree"]

_RECENT = 1_000  # number of recent claims that are searched for a rejected claim
_TOP, _BOTTOM = 72, 48  # margins in pixels
_ASIDE = 1.1  # horizontal distance of sibling hashes from the path
_KINDS = {
    "shown": (GREY, "sent by the prover"),
    "computed": (BLUE, "computed"),
    "held": (GREEN, "known root"),
    "false": (VERMILION, "false"),
}


@view("Merkle proof", features=("store",), fits=lambda model: hasattr(model, "audits"), place=1)
def proof_tree(playback: Playback) -> Chart:
    """Proof of the last rejected claim about a block, or of the last claim if all were accepted. False parts are red.

    If another claim about the same block was accepted, a comparison of both shows which parts are false. Otherwise, the
    rejected block and all hashes that were computed from it are red.
    """
    model: Any = playback.model
    recent = list(islice(model.audits(), _RECENT))
    audit = next((each for each in recent if not each.believed), next(iter(recent), None))
    rows = 2 if audit is None else max(len(audit.way), 1) + 1
    between = (HEIGHT - _TOP - _BOTTOM) / (rows - 1)
    size = min(22, int(0.9 * between))
    boxes, links = [], []
    if audit is not None:
        boxes = list(_boxes(audit, _truth(audit, recent), model))
        links = [{"coords": ends} for ends in _links(audit, size / between / 2)]
    return {
        "animation": False,
        "tooltip": WIDE_TOOLTIP,
        "legend": {"bottom": 0, "selectedMode": False, "itemHeight": 9, "itemWidth": 18, "itemGap": 14},
        "grid": {"left": 12, "right": 12, "top": _TOP, "bottom": _BOTTOM},
        "xAxis": {"show": False, "type": "value", "min": -1.8, "max": 1.8},
        "yAxis": {"show": False, "type": "value", "min": 0, "max": rows - 1},
        "series": [
            segments(links, lineStyle={"color": GREY, "width": 1, "opacity": 0.6}),
            *(
                {
                    "type": "scatter",
                    "name": name,
                    "symbol": "rect",
                    "symbolSize": [104, size],
                    # half transparent, so that text is readable in the light and the dark theme
                    "itemStyle": {"color": f"{colour}80", "opacity": 1},
                    "label": {"show": True, "formatter": "{b}", "fontSize": min(11, size)},
                    "data": [box for kind, box in boxes if kind == each],
                }
                for each, (colour, name) in _KINDS.items()
            ),
            {"type": "scatter", "symbolSize": 0, "silent": True, "data": _captions(audit, model, rows)},
        ],
    }


def _truth(audit: Audit, recent: Sequence[Audit]) -> Audit | None:
    """Return an accepted claim about the same leaf of the same tree, if there is one."""
    believed = (each for each in recent if each.believed)
    leaf = audit.root, audit.index, audit.size
    return next((each for each in believed if (each.root, each.index, each.size) == leaf), None)


def _boxes(audit: Audit, truth: Audit | None, model: AgreementModel) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield the boxes of the tree and their kinds: the block at the bottom, then hashes, and the root at the top."""

    def box(x: float, y: int, text: str, tooltip: str) -> dict[str, Any]:
        return {
            "value": [x, y],
            "name": tooltip,
            "label": {"formatter": text},
            "step": max(ceil(audit.time), 1),
        }

    prover, verifier = _names(audit, model)
    lies = not audit.believed
    false = audit.leaf != truth.leaf if truth else lies
    yield "false" if false else "shown", box(0, 0, audit.told, f"{prover} says: {audit.told}")
    for height, digest in enumerate(audit.way):
        false = digest != truth.way[height] if truth else lies
        below = "the two hashes below" if height else "the block"
        tooltip = f"hash of {below}, computed by {verifier}:\n{digest.hex()}"
        yield "false" if false else "computed", box(0, height + 1, _short(digest), tooltip)
    for height, (digest, left) in enumerate(zip(audit.path if audit.way else (), audit.lefts, strict=True)):
        false = truth is not None and digest != truth.path[height]
        tooltip = f"hash sent by {prover}:\n{digest.hex()}"
        yield (
            "false" if false else "shown",
            box(-_ASIDE if left else _ASIDE, height + 1, _short(digest), tooltip),
        )
    top = max(len(audit.way), 1)
    yield "held", box(_ASIDE, top, _short(audit.root), f"root known to {verifier}:\n{audit.root.hex()}")


def _links(audit: Audit, half: float) -> Iterator[list[list[float]]]:
    """Yield the lines between the boxes of the tree. `half` is half the height of a box."""
    for height in range(len(audit.way)):
        yield [[0, height + half], [0, height + 1 - half]]
    for height, left in enumerate(audit.lefts, 1):
        yield [[-_ASIDE if left else _ASIDE, height + half], [0, height + 1 - half]]


def _captions(audit: Audit | None, model: AgreementModel, rows: int) -> list[dict[str, Any]]:
    """Return the texts above the tree: prover, verifier and time of the claim, and the result of the check."""

    def caption(x: float, text: str, above: int, **look: Any) -> dict[str, Any]:
        label = {"show": True, "formatter": text, "offset": [0, -above], "fontSize": 12, **look}
        return {"value": [x, rows - 1], "label": {"position": "right", **label}}

    if audit is None:
        return [caption(-1.8, "No claim has been checked yet.", 54)]
    prover, verifier = _names(audit, model)
    result, colour, sign = ("accepted", BLUE, "=") if audit.believed else ("rejected", VERMILION, "≠")
    return [
        caption(-1.8, f"Claim by {prover}, checked by {verifier} at time {number(audit.time)}:", 56),
        caption(-1.8, f"{result}: it {audit.why}", 38, color=colour),
        caption(_ASIDE / 2, sign, 0, position="inside", fontSize=18, color=colour),
    ]


def _names(audit: Audit, model: Any) -> tuple[str, str]:
    role = "traitor" if audit.prover in model.traitors else "party"
    return party_name(model.label(audit.prover), role), party_name(model.label(audit.verifier))


def _short(digest: bytes) -> str:
    return f"{digest.hex()[:8]}…" if len(digest) > 4 else digest.hex()
