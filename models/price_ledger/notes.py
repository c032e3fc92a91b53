"""Notes on the settings of `price-ledger` that are valid, but easily misunderstood or slow."""

from collections.abc import Iterator, Sequence

from ...agents.conducts import Conduct
from ...agents.conducts.misreport import Misreport
from ...agents.mechanisms import Mechanism
from ...agents.party.parts import Agents
from ...core.cautions import Caution, CautionKind
from ...core.notes import Note
from ...core.parameters import has_own_code
from ..dissemination.lies import USUAL_LIE
from ..dissemination.rest import has_no_plan_for_later_rounds
from ..messages.channels import Row
from ..networks.built import count_nodes_and_edges
lazy from .scenario import PriceLedgerScenario

__all__ = ["generate_scenario_notes"]

_MAX_IDLE_STEPS_WITHOUT_NOTE = 50_000  # of all servers in one run, which take about half a second


def generate_scenario_notes(
    scenario: PriceLedgerScenario, mechanisms_of_sweep: Sequence[Mechanism]
) -> Iterator[str]:
    """Yield the notes on unfair comparisons, slow runs and the end of a run."""
    is_comparison = len({type(mechanism) for mechanism in mechanisms_of_sweep}) > 1
    is_lossy = not Row.of(scenario.channel).reliable()
    may_repeat = any(mechanism.converges or has_own_code(mechanism) for mechanism in mechanisms_of_sweep)
    if is_comparison and is_lossy and may_repeat and "resends" not in scenario.model_fields_set:
        yield Caution(
            "resends: the built-in mechanisms send votes, proofs and announcements only once",
            CautionKind.UNFAIR_COMPARISON,
            subject="resends",
            consequence="lost messages favour any mechanism that repeats itself",
            fix="for a fair comparison, also try resends=10",
            plain="some mechanisms send each message only once, so lost messages favour those that repeat theirs",
        )

    nodes, _ = count_nodes_and_edges(scenario.network)
    is_waiting_slow = nodes * min(scenario.patience, scenario.max_steps) > _MAX_IDLE_STEPS_WITHOUT_NOTE
    parts: list[Mechanism | Conduct] = [scenario.mechanism, *scenario.conduct.singles]
    for part in parts:  # a sweep may begin without traitors
        if type(part) is Misreport and "factor" not in part.model_fields_set:
            yield Note(
                "misreport: without a factor, it adds 10 % to the price, whereas the default conduct and forging "
                f"add 50 %; for lies of the same size, use {USUAL_LIE}",
                is_general=True,
            )
        classes = part.classes if isinstance(part, Agents) else [type(part)]
        for kind in classes:
            if is_waiting_slow and kind.settles is None and not has_no_plan_for_later_rounds(part):
                yield Note(
                    f"{kind.__name__}: a stalled run waits for patience={scenario.patience} uneventful rounds, "
                    "which is slow at this size; if the class never acts after a wait or by chance, give it "
                    "the attribute settles = True, and otherwise settles = False",
                    subject=kind.__name__,
                    is_general=True,
                )
