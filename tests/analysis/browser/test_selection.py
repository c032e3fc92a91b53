import pytest
from accord import sweep
from accord.analysis.browser.selection import Selection, mixed, outcomes
from accord.analysis.figures import figures
from accord.analysis.runs.outcomes import list_properties
from accord.analysis.runs.quantities import quantities
from accord.core.errors import InputError
from accord.experiments import Result
from accord.experiments.designs.design import grid, paired
from accord.experiments.frames.columns import schema
from accord.experiments.studies import studies
from accord.models.catalogue import models


@pytest.fixture(scope="module")
def result() -> Result:
    """Return 12 runs with three factors of two, three and one level."""
    return sweep(
        "averaging",
        {"network": ["petersen", "ring(n=5)"], "traitors": [0, 1, 2], "max_steps": 5},
        replicates=2,
    )


def test_asking_for_results() -> None:
    assert Selection.asked("?results")
    assert Selection.asked("/?results=&rows=traitors")
    assert not Selection.asked("?model=averaging&results")
    assert not Selection.asked("/")


def test_selections_survive_writing_and_reading() -> None:
    whole = Selection(
        {"network": ("ring(n=5, k=2)", "a&b=c"), "network.n": ("5",)},
        rows="network", columns="traitors", shown="mean steps", cell=("a b", "0"), page=3, figure="lorenz",
    )  # fmt: skip
    assert Selection.read(str(whole)) == whole
    assert str(Selection()) == "/?results"
    assert whole.but(rows="rule").page == 0


def test_the_factors_with_most_levels_make_the_map(result: Result) -> None:
    fitted = Selection().fitted(result)
    assert (fitted.rows, fitted.columns, fitted.shown) == ("network", "traitors", "final_error")
    assert fitted.axes == ("network", "traitors")
    assert Selection(columns="max_steps").fitted(result).rows == "traitors"


def test_a_sweep_with_one_factor_or_none_has_a_map_too() -> None:
    one = Selection().fitted(sweep("averaging", {"network": "petersen", "traitors": [0, 1]}))
    assert (one.rows, one.columns) == ("", "traitors")
    assert Selection().fitted(sweep("averaging", {"network": "petersen"})).axes == ()


def test_other_factors_are_held_at_one_level() -> None:
    factors = {
        "network": ["petersen", "ring(n=5)"],
        "traitors": [0, 1, 2],
        "rule": ["linear", "median"],
        "max_steps": 1,
    }
    found = sweep("averaging", grid(factors, where="rule == 'median' or traitors < 2"))
    fitted = Selection().fitted(found)
    assert fitted.kept == {"rule": ("median",)}  # with linear averaging, two cells would be empty
    assert mixed(found, fitted) == []
    both = Selection({"rule": ("linear", "median")}).fitted(found)
    assert mixed(found, both) == ["rule"]
    assert len(both.runs(found)) == len(found.runs)


def test_factors_that_change_together_need_no_filter() -> None:
    found = sweep(
        "averaging", paired({"network.n": [5, 6], "network": "ring", "traitors": [0, 1], "max_steps": [1, 2]})
    )
    fitted = Selection().fitted(found)
    assert (fitted.rows, fitted.columns, fitted.kept) == ("", "network.n", {})


@pytest.mark.parametrize("name", [name for name, study in studies.items() if study.figures])
def test_a_study_opens_with_the_map_of_its_first_figure(name: str) -> None:
    study = studies[name]
    overview = figures[study.figures[0]].overview
    assert overview is not None
    columns = schema(models[study.model], [*study.factors])["runs"]
    assert {overview.columns, *filter(None, [overview.rows]), *overview.combined} <= {*study.factors}
    assert overview.shown in columns or {*quantities[overview.shown].needs} <= {*columns}
    assert not {*quantities} & {*columns}


def test_runs_are_kept_by_levels_and_by_cell(result: Result) -> None:
    kept = Selection({"traitors": ("2", "0")}, cell=("ring(n=5)", "2")).fitted(result)
    assert set(kept.runs(result)["traitors"]) == {0, 2}
    behind = kept.behind(result)
    assert behind["run"].tolist() == [10, 11]
    assert set(behind["network"]) == {"ring(n=5)"}
    assert len(Selection().fitted(result).behind(result)) == 12


def test_levels_of_different_types_are_distinct() -> None:
    result = sweep("generals", {"f": [None, 1], "max_steps": 3}, replicates=2)
    assert Selection({"f": ("None",)}).fitted(result).runs(result)["run"].tolist() == [0, 1]
    assert Selection({"f": ("1",)}).fitted(result).runs(result)["run"].tolist() == [2, 3]


def test_outcomes_include_shares_and_means(result: Result) -> None:
    names = outcomes(result)
    assert names["validity violated"] == "Validity violated (share of runs)"
    assert names["steps"] == "Time to convergence (steps)"
    assert not {"run", "seed", "replicate", "traitors", "error", "status"} & set(names)
    assert list_properties(result)[0] == "agreement"


def test_outcomes_that_are_true_or_false_are_not_means() -> None:
    result = sweep("generals", {"max_steps": 3})
    assert outcomes(result)["covered"] == "Within the proven bounds (share of runs)"


def test_the_number_of_the_control_run_is_no_outcome() -> None:
    result = sweep(
        "averaging", {"traitors": 1, "conduct": "drift", "max_steps": 1}, control={"conduct": "honest"}
    )
    assert "control" not in outcomes(result)


@pytest.mark.parametrize(
    ("address", "told"),
    [
        ("?results&keep.trators=0", "unknown factor in this sweep 'trators'; did you mean 'traitors'?"),
        ("?results&keep.traitors=7", "unknown level of traitors in this sweep '7'"),
        ("?results&rows=rule", "unknown factor in this sweep 'rule'"),
        ("?results&rows=network&columns=network", "rows and columns are both network"),
        ("?results&shown=luck", "unknown outcome in this sweep 'luck'"),
        ("?results&cell=petersen", "cell=petersen must name one level of network and one of traitors"),
        ("?results&cell=petersen&cell=9", "unknown level of traitors"),
        ("?results&page=-1", "page='-1' must be a whole number"),
        ("?results&page=" + "9" * 5000, "must be a whole number"),
        ("?results&rows=network&rows=traitors", "sets rows twice"),
        ("?results&folder=/etc", "unknown results page parameter 'folder'"),
        ("?results&figure=../../etc", "unknown figure"),
    ],
)
def test_an_invalid_selection_is_reported(result: Result, address: str, told: str) -> None:
    with pytest.raises(InputError) as error:
        Selection.read(address).fitted(result)
    assert told in str(error.value)
    assert "\n" not in str(error.value)


def test_a_sweep_without_factors_has_no_cells_to_choose() -> None:
    with pytest.raises(
        InputError, match="cell=a needs a factor with several levels, but this sweep has none; remove"
    ):
        Selection(cell=("a",)).fitted(sweep("averaging", {"network": "petersen"}))


def test_a_factor_may_have_any_name() -> None:
    selection = Selection.read("?results&keep.rows=1&keep.page=2")
    assert selection.kept == {"rows": ("1",), "page": ("2",)}


def test_the_page_opens_with_the_headlines() -> None:
    result = sweep("market", {"periods": [1, 2]})
    assert Selection().fitted(result).shown == "efficiency"
    assert list(outcomes(result))[:3] == ["efficiency", "honest_gain", "price"]
    assert Selection.read("/?results&shown=agreement%20held&cell=2").fitted(result).shown == "agreement held"
