"""Notes on the settings of `price-ledger` that are valid, but easily misunderstood."""

from collections.abc import Iterator, Sequence
from typing import Any

from ...agents.conducts.misreport import Misreport
from ..dissemination.lies import USUAL_LIE
from ..dissemination.rest import is_predictable
from ..messages.channels import Row
from ..networks.built import size_of

__all__ = ["write_notes"]

_MAX_LINKS_WITHOUT_NOTE = 10_000


def write_notes(scenario: Any, others: Sequence[Any]) -> Iterator[str]:
    """Yield the notes on unfair comparisons, slow runs and the end of a run. `others` belong to the same sweep."""
    is_comparison = len({type(other.mechanism) for other in others}) > 1
    is_lossy = not Row.of(scenario.channel).reliable()
    if is_comparison and is_lossy and "resends" not in scenario.model_fields_set:
        yield (
            "resends: the built-in mechanisms send votes, proofs and announcements only once, so lost messages "
            "favour any mechanism that repeats itself; for a fair comparison, also try resends=10"
        )

    _, links = size_of(scenario.network)
    if links > _MAX_LINKS_WITHOUT_NOTE and not scenario.has_fast_path:
        yield (
            "speed: with changing lies, liars that crash, a faulty channel, resends or a class of yours, the servers "
            "act one by one, which can take hundreds of times as long; try a smaller network first"
        )

    for part in (scenario.mechanism, *scenario.conduct.singles):  # a sweep may begin without traitors
        if type(part) is Misreport and "factor" not in part.model_fields_set:
            yield (
                "misreport: without a factor, it adds 10 % to the price, whereas the default conduct and forging "
                f"add 50 %; for lies of the same size, use {USUAL_LIE}"
            )
        for kind in getattr(part, "classes", [type(part)]):
            if kind.settles is None and not is_predictable(part):
                yield (
                    f"{kind.__name__}: a run ends after patience={scenario.patience} uneventful rounds, and missing "
                    "entries are then inconclusive; if the class never acts after a wait or by chance, give it "
                    "the attribute settles = True, and otherwise settles = False"
                )
