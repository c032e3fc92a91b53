"""Columns declare what shared code needs to know about them, and shared analysis names none of a particular model."""

import ast
import inspect
from importlib import import_module
from pathlib import Path

import accord
import pandas as pd
import pytest
from accord.analysis.runs.quantities import quantities
from accord.analysis.statistics.worst_attacks import find_worst_end
from accord.analysis.sweep_plots.content import plan_picture
from accord.analysis.sweep_plots.roles import Choice
from accord.core.errors import InputError
from accord.core.standard_attacks import SHORTHANDS
from accord.experiments.frames import declarations, derived
from accord.experiments.frames import quantities as shared_quantities
from accord.experiments.frames.bounds import find_bounds
from accord.experiments.frames.column_owners import note_inherited_columns
from accord.experiments.frames.columns import schema
from accord.experiments.frames.outcomes import is_cut, is_unfinished
from accord.experiments.frames.verdict_reader import is_blocked
from accord.experiments.user_code.loading import get_model_address
from accord.models import Column, Duration, Endings, PriceLedger
from accord.models.catalogue import models
from accord.models.deals.base import DealingModel
from accord.models.declarations import AGREEMENT
from accord.models.society.run import SocietyRun

pytestmark = pytest.mark.quick

ATTACKED = [
    model
    for model in (*models.values(), SocietyRun)
    if any(model.Scenario._get_standard_levels(factor) for factor in SHORTHANDS)
]

ANALYSIS = Path(accord.__file__).parent / "analysis"
SUBJECT_FOLDERS = ("figures", "laboratory", "measures", "run_plots/diagrams", "subjects", "theory")
"""The folders of `analysis` with files for particular subjects. All others are shared."""
COMMON_COLUMNS = {*DealingModel.shared_outcomes, "covered", "uncovered"}
"""The columns that base classes define: those of `DealingModel`, and the record of `AgreementModel.uncovered`."""
HOMONYMS = {
    "browser/cell_summaries.py": {"unanswered"},  # a field of its cells
    "browser/download.py": {"deal"},  # the number of a row
    "browser/home.py": {"coalition"},  # the model
    "browser/inputs.py": {"finished"},  # an event of a control
    "browser/plots.py": {"distance"},  # an option of ECharts
    "browser/reel.py": {"offers"},  # a key for the script of a film
    "browser/transport.py": {"ended"},  # a word on the page
    "notebook.py": {"ended"},
    "questions/fitting/diagnosis.py": {"groups"},  # of observations
    "questions/fitting/own_statistics.py": {"offers"},  # an attribute
    # the price of a deal in a user's table of observations
    **{f"questions/fitting/{name}.py": {"price"} for name in ("exclusions", "observed", "reader")},
    # a column of the table of equilibria
    **{
        f"questions/game/{name}.py": {"welfare"}
        for name in ("equilibria", "figure", "one_lie", "outlook", "solving")
    },
    # the fates of a message and of a party
    **{f"run_plots/sequences/{name}.py": {"lost"} for name in ("chart", "sheet", "text")},
    "run_plots/sequences/content.py": {"restarts"},
    "run_plots/sequences/lines.py": {"lost", "restarts"},
    "vocabulary/clauses.py": {"groups"},  # a format in a template
}
"""The words that mean something else than a result of the runs in a shared file."""
ORDINARY_WORDS = {
    "after", "alpha", "claims", "cost", "deals", "drift", "events", "height", "key",
    "messages", "nearest", "needed", "order", "quotes", "rejected", "round", "rounds", "safe",
    "share", "stale", "tables", "tolerated", "undecided", "utility", "value",
}  # fmt: skip
"""Names of columns that are also units, options or keys. They count only where the code looks for them in the runs."""
PARAMETERS = {"f", "traitors", "witnesses"}
"""Names that are mainly those of parameters, and of the column that every sweep has."""


@pytest.mark.parametrize("model", ATTACKED, ids=lambda model: model.__name__)
def test_each_number_of_a_model_with_traitors_declares_its_worse_direction(model):
    numbers = {
        name: column for name, column in model.outcomes.items() if column.dtype not in ("str", "string")
    }
    lacking = [name for name, column in numbers.items() if column.worse is None]
    assert not lacking, f"give these columns worse='lower', 'higher' or 'neither': {lacking}"


def test_each_quantity_declares_its_worse_direction():
    assert [name for name, quantity in quantities.items() if quantity.worse is None] == []


@pytest.mark.parametrize(
    ("model", "name", "end"),
    [
        ("price-ledger", "true_share", "lowest"),
        ("price-ledger", "price_error", "highest"),
        ("price-ledger", "price", None),
        ("market", "honest_gain", "lowest"),
        ("market", "traitor_gain", "highest"),
        ("averaging", "disagreement", "highest"),  # a column of the steps
        ("averaging", "mean_error", "highest"),
        ("biased-averaging", "mean_error", None),  # here, it has a sign
        ("servers", "latency", None),  # missing if no command is answered
        ("servers", "served_share", "lowest"),
    ],
)
def test_the_worst_end_follows_the_declaration_of_the_model(model, name, end):
    assert find_worst_end(pd.DataFrame({"model": [model]}), name) == end


def test_a_model_that_is_not_loaded_keeps_the_directions_of_the_columns_that_it_inherits():
    stored = {**models["market"].outcomes, "stolen": Column.of_number("goods that the police has found")}
    runs = pd.DataFrame({"model": ["mine.py:Bazaar"], **dict.fromkeys(stored, 1.0)})
    note_inherited_columns(runs, stored)
    assert [find_worst_end(runs, name) for name in ("efficiency", "cheated", "stolen")] == [
        "lowest",
        "highest",
        None,
    ]


def test_an_unknown_direction_is_refused():
    with pytest.raises(InputError, match="worse='high' is no direction; use 'lower', 'higher' or 'neither'"):
        Column.of_number("loss", worse="high")


class AuditedLedger(PriceLedger):
    outcomes = PriceLedger.outcomes | {
        "faulty": Column.of_number("share of faulty entries", title="Faulty entries", worse="higher"),
        "undeclared": Column.of_number("share of faulty entries"),
        "audit_time": Column.of_rounds("time of the audit", duration=Duration(waits="missing_share")),
    }

    def outcome(self):
        results = super().outcome()
        faulty = 1 - results["true_share"]
        return results | {"faulty": faulty, "undeclared": faulty, "audit_time": 3.0}


@pytest.fixture(scope="module")
def audited():
    factors = {
        "traitors": [1, 3],
        "network": ["ring(n=9)", "complete(n=9)"],
        "conduct": ["silent", "forging"],
        "placement": ["random", "witnesses"],
        "mechanism": ["quorum", "merkle"],
    }
    return accord.sweep(AuditedLedger, factors, replicates=2, seed=1, workers=1)


def plan(result, name):
    return plan_picture(result, [name], Choice(), None, has_one_panel=False, wraps_columns=False)


@pytest.mark.slow
def test_the_plot_of_a_new_column_shows_the_worst_attack(audited):
    shown = ["traitors", "network", "mechanism"]
    means = audited.runs.groupby([*shown, "conduct", "placement"], sort=False)["faulty"].mean()
    worst = means.groupby(shown, sort=False).max()
    assert (worst > means.groupby(shown, sort=False).mean()).any()
    picture = plan(audited, "faulty")
    assert picture.estimates["faulty"].numbers["mean"].tolist() == pytest.approx(worst.tolist())
    assert "worse=" not in str(picture.hints)


@pytest.mark.slow
def test_a_mean_over_attacks_points_to_a_forgotten_direction(audited):
    assert 'give the Column of undeclared worse="lower" or worse="higher"' in str(
        plan(audited, "undeclared").hints
    )
    assert "worse=" not in str(plan(audited, "messages").hints)


def test_a_new_duration_is_unfinished_while_its_waits_are(audited):
    runs = audited.runs
    waits = runs["missing_share"] > 0
    assert waits.any()
    assert not waits.all()
    assert is_unfinished(runs, "audit_time").tolist() == waits.tolist()
    assert is_unfinished(runs, "faulty") is None


def test_a_model_that_is_not_loaded_keeps_the_durations_and_rules_of_its_base():
    columns = dict.fromkeys(models["locks"].outcomes, 1) | {"unfinished_waits": [0, 2], "steps": 9}
    runs = pd.DataFrame({"model": "mine.py:Queue", "termination": "inconclusive", **columns})
    assert not is_cut(runs).any()  # the runs of locks have a planned length
    assert is_unfinished(runs, "mean_wait").tolist() == [False, True]


@pytest.mark.parametrize("name", models)
def test_the_declarations_name_only_columns_that_the_model_has(name):
    model = models[name]
    rules = model.result_rules
    named = [rules.kept_deals, *rules.side_gains, *rules.story_shares, *rules.story_losses]
    for event in rules.events:
        named += [*event.results, *event.needs] if event is not AGREEMENT else []
    for column in model.outcomes.values():
        named += [column.duration.waits, column.duration.ended_waits] if column.duration else []
    assert {*filter(None, named)} <= schema(model)["runs"].keys()


def find_named_columns(source: str) -> list[tuple[int, str]]:
    """Return the line and the name of each text in some code that names a result of particular models."""
    results = {name for model in models.values() for name in model.outcomes} | quantities.keys()
    particular = results - COMMON_COLUMNS - PARAMETERS
    tree = ast.parse(source)
    looked_up = {node for access in filter(reads_runs, ast.walk(tree)) for node in ast.walk(access)}
    texts = [node for node in ast.walk(tree) if isinstance(node, ast.Constant) and node.value in particular]
    return [
        (text.lineno, text.value) for text in texts if text.value not in ORDINARY_WORDS or text in looked_up
    ]


def reads_runs(node: ast.AST) -> bool:
    """Return whether code looks something up in the runs or their columns, or compares it with a result's name."""
    match node:
        case ast.Subscript(value=frame) | ast.Call(func=ast.Attribute(value=frame, attr="get" | "filter")):
            return ast.unparse(frame).endswith(("runs", "runs.loc", "outcomes"))
        case ast.Compare(left=left, comparators=[right]):
            code = ast.unparse(right).removesuffix(")")
            return code.endswith(("runs", "runs.columns", "outcomes")) or ast.unparse(left) == "name"
    return False


def test_the_scan_finds_columns_and_ignores_other_words():
    source = """
WORST = ("true_share", "honest_gain")
runs["deals"] < result.runs.get("tables")
"value" in runs.columns or name == "round"
folder / "tables", options["value"]
"""
    assert sorted(find_named_columns(source)) == [
        (2, "true_share"),
        (3, "deals"),
        (3, "tables"),
        (4, "round"),
        (4, "value"),
    ]


def list_own_columns(file: Path) -> set[str]:
    """Return the results that a file may name because it has the name of their model."""
    model = models.get(file.stem.replace("_", "-"))
    return set() if model is None else set(model.outcomes)


@pytest.mark.slow
def test_shared_analysis_names_no_column_of_a_particular_model():
    files = {file.relative_to(ANALYSIS).as_posix(): file for file in ANALYSIS.rglob("*.py")}
    shared = {
        path: file
        for path, file in files.items()
        if not path.startswith(tuple(f"{name}/" for name in SUBJECT_FOLDERS))
    }
    assert len(shared) > 200
    found = {}
    for path, file in shared.items():
        names = {name for _, name in find_named_columns(file.read_text(encoding="utf-8"))}
        if foreign := names - list_own_columns(file):
            found[path] = foreign
    assert found == HOMONYMS, "let a Column or result_rules declare this"


@pytest.mark.parametrize(
    "module", [declarations, derived, shared_quantities], ids=lambda module: module.__name__
)
def test_the_code_that_derives_results_names_no_column_of_a_particular_model(module):
    names = {name for _, name in find_named_columns(inspect.getsource(module))}
    assert names <= {"solved"}  # it needs only verdicts


@pytest.mark.parametrize("name", [name for name, model in models.items() if "covered" in model.outcomes])
def test_the_columns_on_proofs_record_the_attribute_of_the_base_class(name):
    for traitors in (0, 2):
        model = models[name](traitors=traitors, max_steps=1, rng=1).run()
        outcome = model.outcome()
        assert outcome["covered"] == (not model.uncovered)
        assert outcome.get("uncovered", model.uncovered) == model.uncovered


def test_no_two_subjects_declare_the_same_quantity():
    files = (ANALYSIS.parent / "models").glob("*/quantities.py")
    modules = [import_module(f"accord.models.{file.parent.name}.quantities") for file in files]
    names = [name for module in modules for name in module.QUANTITIES]
    assert sorted([*names, "tolerated", "solved"]) == sorted(quantities)


@pytest.mark.parametrize("name", [name for name, model in models.items() if "ended" in model.outcomes])
def test_the_declared_cuts_are_among_the_documented_endings(name):
    column = models[name].outcomes["ended"]
    assert column.endings.cut
    assert [ending for ending in column.endings.cut if ending not in column.meaning] == []


class TimedLedger(PriceLedger):
    outcomes = PriceLedger.outcomes | {
        "fate": Column.of_text("ending of the run", endings=Endings(cut=("timeout",), blocked="stuck"))
    }


class UndeclaredLedger(PriceLedger):
    outcomes = PriceLedger.outcomes | {"ended": Column.of_text("ending of the run")}


def tabulate_endings(model, column):
    runs = {
        "model": get_model_address(model),
        "termination": "inconclusive",
        "max_steps": 9,
        "steps": [3, 3, 3, 9],
    }
    return pd.DataFrame(runs | {column: ["timeout", "stuck", "left timeout", "no-timeout"]})


def test_a_model_declares_its_own_words_for_cut_and_blocked_runs():
    runs = tabulate_endings(TimedLedger, "fate")
    assert is_cut(runs).tolist() == [True, False, True, False]
    assert is_blocked(runs).tolist() == [False, True, False, False]


def test_without_declared_endings_the_step_limit_shows_the_cut_runs():
    assert is_cut(tabulate_endings(UndeclaredLedger, "ended")).tolist() == [False, False, False, True]


class CountingLedger(PriceLedger):
    outcomes = PriceLedger.outcomes | {
        "audits": Column("float64", "audits", "audits per server", is_count=True),
        "balance": Column("float64", "entries", "number of true entries minus that of false ones"),
    }


def test_the_declaration_and_not_the_meaning_ends_an_interval_at_zero():
    runs = pd.DataFrame({"model": get_model_address(CountingLedger), "audits": [0.5, 3], "balance": [0.5, 3]})
    bounds = {name: find_bounds(runs, name, CountingLedger.outcomes[name]) for name in ("audits", "balance")}
    assert bounds == {"audits": (0, None), "balance": (None, None)}


@pytest.mark.parametrize("name", list(accord.models.models))
def test_a_disagreement_has_no_sign(name):
    """Otherwise, its curve gets no logarithmic axis, and its intervals can reach below 0."""
    column = accord.models.models[name].step_outcomes["disagreement"]
    assert column.is_magnitude or column.unit not in ("value", "utility", "opinion")
