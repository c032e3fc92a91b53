"""Columns declare what shared code needs to know about them, and shared analysis names none of a particular model."""

import ast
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
from accord.experiments.frames.column_owners import note_inherited_columns
from accord.experiments.frames.columns import schema
from accord.experiments.frames.outcomes import is_cut, is_unfinished
from accord.models import Column, Duration, PriceLedger
from accord.models.catalogue import models
from accord.models.deals.base import DealingModel
from accord.models.declarations import AGREEMENT
from accord.models.society.run import SocietyRun

ATTACKED = [
    model
    for model in (*models.values(), SocietyRun)
    if any(model.Scenario._get_standard_levels(factor) for factor in SHORTHANDS)
]

ANALYSIS = Path(accord.__file__).parent / "analysis"
SHARED_FOLDERS = ("reports", "robustness", "runs", "statistics", "sweep_plots", "tolerance", "vocabulary")
EXEMPT_FILES = (
    "runs/quantities.py",  # it declares a quantity
    "reports/game_results.py",  # it is only about negotiations at which a person plays
)
COMMON_COLUMNS = {*DealingModel.shared_outcomes, "covered", "uncovered", "ended"}
"""The columns that mean the same in all models with a network, with traitors, with deals or with proofs."""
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


def test_the_plot_of_a_new_column_shows_the_worst_attack(audited):
    shown = ["traitors", "network", "mechanism"]
    means = audited.runs.groupby([*shown, "conduct", "placement"], sort=False)["faulty"].mean()
    worst = means.groupby(shown, sort=False).max()
    assert (worst > means.groupby(shown, sort=False).mean()).any()
    picture = plan(audited, "faulty")
    assert picture.estimates["faulty"].numbers["mean"].tolist() == pytest.approx(worst.tolist())
    assert "worse=" not in str(picture.hints)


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


@pytest.mark.slow
def test_shared_analysis_names_no_column_of_a_particular_model():
    files = [*ANALYSIS.glob("*.py")]
    files += [file for folder in SHARED_FOLDERS for file in (ANALYSIS / folder).rglob("*.py")]
    paths = [file.relative_to(ANALYSIS).as_posix() for file in files]
    found = {
        path: find_named_columns((ANALYSIS / path).read_text(encoding="utf-8"))
        for path in paths
        if path not in EXEMPT_FILES
    }
    assert len(found) > 100
    assert not {path: names for path, names in found.items() if names}, (
        "let a Column or result_rules declare this"
    )
