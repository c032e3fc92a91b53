"""Extensions for version 0.1 still work, although they import from modules that have moved."""

import ast
import sys
from pathlib import Path
from types import ModuleType
from typing import Any

import accord
import pytest
from accord.compat.moved import current_name

HERE = Path(__file__).parent
LATER = ("last_offer.py", "follower.py", "strikes.py")  # extensions that are newer than version 0.1
FILES = [file for file in sorted(HERE.rglob("*.py")) if file.parent != HERE and file.name not in LATER]

RELEASED = {
    "agents.acceptances": "Acceptance",
    "agents.client": "Elsewhere Reply Request",
    "agents.command": "Command Store",
    "agents.conducts": "Conduct View",
    "agents.machine": "Commit Decide Machine Message Seat Send Step Value is_count is_value",
    "agents.outcomes": "Integer Space",
    "agents.party": "Negotiator",
    "agents.preferences": "Utility",
    "agents.profile": "Profile",
    "agents.protocols": "Faults Problem Protocol Timing at_least",
    "agents.puppet": "Puppet Role",
    "agents.rules": "Rule",
    "agents.tactics": "Tactic",
    "models": "AgreementModel Scenario",
    "models.bargain": "Bargain",
    "models.channels": "Arrivals Channel",
    "models.deal": "Ending",
    "models.domains": "Domain",
    "models.institutions": "SealedBids",
    "models.networks": "Network",
    "models.networks.schemes": "Scheme",
    "models.networks.topologies": "Topology",
    "models.openings": "Opening",
    "models.placements": "Placement",
    "models.pool": "Pool",
    "models.procedures": "Procedure",
    "models.records": "Column",
    "models.schedulers": "Event Queue Scheduler",
    "models.seeds": "Purpose",
    "models.simulation": "Simulation",
    "models.table": "Table",
    "models.verdict": "Judgement Kind Property Status",
}
"""Public names of `accord.agents` and `accord.models`, by the module that defined them in version 0.1."""
HOMES = {name: f"accord.{module}" for module, names in RELEASED.items() for name in names.split()}


class AsReleased(ast.NodeTransformer):
    """Changes imports to the modules of version 0.1."""

    def visit_ImportFrom(self, node: ast.ImportFrom) -> Any:
        if node.module not in ("accord.agents", "accord.models"):
            return node
        return [ast.copy_location(ast.ImportFrom(HOMES[each.name], [each], 0), node) for each in node.names]


def loaded(file: Path, monkeypatch: pytest.MonkeyPatch) -> Any:
    """Return the public object of a recipe, loaded with the imports of version 0.1."""
    module = ModuleType(f"my_{file.stem}")
    monkeypatch.setitem(sys.modules, module.__name__, module)
    tree = ast.fix_missing_locations(AsReleased().visit(ast.parse(file.read_text())))
    exec(compile(tree, str(file), "exec"), vars(module))
    (public,) = module.__all__
    return getattr(module, public)


@pytest.fixture(autouse=True)
def _first_import(monkeypatch: pytest.MonkeyPatch) -> None:
    """Remove old paths from `sys.modules`, so that the next import looks them up again."""
    for name in [each for each in sys.modules if each.startswith("accord.") and current_name(each) != each]:
        monkeypatch.delitem(sys.modules, name)


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
@pytest.mark.parametrize("file", FILES, ids=lambda file: str(file.relative_to(HERE)))
def test_an_extension_for_version_0_1_loads(file: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    assert loaded(file, monkeypatch) is not None


def test_an_extension_for_version_0_1_runs_with_a_warning(monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.warns(DeprecationWarning, match="accord.agents.rules is now accord.agents.opinions.rules"):
        imitation = loaded(HERE / "agents/opinions/rules/imitation.py", monkeypatch)
    result = accord.sweep("averaging", {"rule": ["linear", imitation()], "max_steps": 50}, seed=1)
    assert list(result.runs["status"]) == ["ok", "ok"]
