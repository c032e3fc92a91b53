"""The meanings of columns: if a later version of accord continues a folder, a column can have two meanings.

The manifest has the meaning of each column. It keeps these meanings until a session adds runs. A message then tells the
user about a change if it concerns the values in the folder.
"""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path

from ...core.errors import InputError
from ...core.parameters import Parameters
from ...models.mesa_model import MesaModel
from ..designs.plan import Plan
from ..folders.file_names import MANIFEST
from ..folders.manifest import read_manifest_and_layout
from ..user_code.model_types import has_network

__all__ = ["PARTIES", "describe_changed_meanings", "read_column_meanings"]

PARTIES = ("biased_nodes", "odd_cycle", "traitor_nodes", "witnesses")
"""The columns that list parties by their names. In earlier versions, they had node ids."""


def read_column_meanings(folder: Path) -> dict[str, str]:
    """Return the recorded meaning of each column of the frames `runs` and `steps`; none for a new folder."""
    if not (folder / MANIFEST).exists():
        return {}
    try:
        _, layout = read_manifest_and_layout(folder)
    except InputError:
        return {}
    columns = layout.columns
    return {name: column.meaning for frame in ("runs", "steps") for name, column in columns[frame].items()}


def describe_changed_meanings(recorded: Mapping[str, str], plan: Plan) -> Iterator[str]:
    """Yield how the values in a folder differ from those of new runs. `recorded` has the meanings in the folder."""
    # The wording of a recorded meaning shows which version wrote the column. In the sentences, "they" are the old runs.
    records_mesa_data = issubclass(plan.model, MesaModel) and plan.record
    has_old_step_numbers = "between two steps" not in recorded.get("step", "")
    if records_mesa_data and has_old_step_numbers:
        yield (
            "if the model collects data between two steps, or makes steps in its constructor, they number this data "
            "differently"
        )
    has_old_quotes = "prices that traders quoted" in recorded.get("quotes", "")
    if has_old_quotes:
        yield "their traders estimated excess demand and did not exchange bids, so the prices differ if traders lie"

    is_negotiation = "outcome_count" in recorded
    deals_lack_issues = "deal" in recorded and "issue_NAME" not in recorded["deal"]
    if is_negotiation and "deals" in plan.record and deals_lack_issues:
        yield "their deals have the issues only in the column outcome, and not in the columns issue_NAME"
    if is_negotiation and "first_party_gain" not in recorded:
        yield "they lack first_party_gain, other_parties_gain and issue_NAME, so the means of these leave them out"

    with_node_ids = _list_columns_with_node_ids(recorded, plan)
    if with_node_ids and _has_names(plan):
        yield f"they have node ids instead of names in {', '.join(with_node_ids)}"


def _list_columns_with_node_ids(recorded: Mapping[str, str], plan: Plan) -> list[str]:
    """Return the recorded columns that list parties by their node ids, as earlier versions did."""
    # Settlements, which have the column "caught_quorum", got automatic names such as "buyer 1" in a later version than
    # other names. Since then, the meaning of "traitor_nodes" has this example.
    is_old_settlement = "caught_quorum" in recorded and "buyer 1" not in recorded["traitor_nodes"]
    if is_old_settlement and _has_names(plan, "buyer 1"):
        return ["traitor_nodes", "witnesses"]

    # A model can give the column "witnesses" another name.
    party_columns = [plan.model.witness_column if name == "witnesses" else name for name in PARTIES]
    return [name for name in party_columns if name in recorded and "names" not in recorded[name]]


def _has_names(plan: Plan, example: str | None = None) -> bool:
    """Return whether the parties have names in some run. With `example`, one of the names must be this one.

    Only some points of the design are tried: the first one, and the first with each level of a factor that has objects
    among its levels, such as networks.
    """
    factors_with_objects = []
    for factor, levels in plan.design.levels.items():
        if any(isinstance(level, Parameters) for level in levels):
            factors_with_objects.append(factor)
    points = plan.design.find_first_points(factors_with_objects)

    with suppress(Exception):  # a run that cannot start has no names
        for point in points:
            first_run = point * plan.replicates
            with plan.guard_repeat(first_run):
                model = plan.start(first_run)
            if not (has_network(model) and model.has_names):
                continue
            if not example or example in (model.network.labels or ()):
                return True
    return False
