from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord import sweep
from accord.analysis.questions.fitting.fit import fit
from accord.analysis.questions.fitting.observed import Observed
from accord.analysis.questions.fitting.panel import errors_of, panel_values, read_panel
from accord.analysis.questions.fitting.report import write_fit
from accord.core.errors import InputError
from accord.models import Averaging, Vectors

ROWS = "party,step,opinion\na,1,0\nb,1,3\nc,1,6\na,2,1\nb,2,\nc,2,5\na,4,2\n"
LINKS = {"network": "links.csv"}


@pytest.fixture(autouse=True)
def _files(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("links.csv").write_text("source,target\nc,b\nb,a\n")
    Path("people.csv").write_text("name,start\nb,3\na,0\nc,6\n")


def read(text: str, parameters: dict[str, Any]) -> Observed:
    Path("panel.csv").write_text(text)
    found = read_panel("panel.csv", Averaging, parameters)
    assert found is not None
    return found


def simulated(text: str, parameters: dict[str, Any]) -> dict[Any, float]:
    found = read(text, parameters)
    assert found.panel is not None
    factors = {**parameters, **{name: [found.frame[name].iloc[0]] for name in found.conditions}}
    result = sweep("averaging", factors, replicates=2, record=["trajectories"])
    return panel_values(result, found.panel).iloc[1].to_dict()


@pytest.mark.parametrize("more", [{}, {"parties": "people.csv"}, {"max_steps": 9}])
def test_the_first_wave_starts_the_run_and_names_find_their_nodes(more: dict[str, Any]) -> None:
    expected = {"opinion[a]@1": 1, "opinion[c]@1": 5, "opinion[a]@3": 3 - 3 * (2 / 3) ** 3}
    assert simulated(ROWS, LINKS | more) == pytest.approx(expected)


def test_with_given_initial_opinions_all_waves_are_statistics() -> None:
    given = {**LINKS, "parties": "people.csv", "initial": "attribute(name=start)"}
    assert simulated("party,step,opinion\na,1,1\nc,2,4\n", given) == pytest.approx(
        {"opinion[a]@1": 1, "opinion[c]@2": 3 + 3 * (2 / 3) ** 2}
    )


def test_a_run_that_ended_keeps_its_opinions() -> None:
    assert simulated("party,step,opinion\na,2000,1\nb,2000,5\na,2020,2\n", {}) == {"opinion[a]@20": 3}


@pytest.mark.parametrize(("missing", "expected"), [("drop", 1.5), ("mean", 1), (9, 1)])
def test_a_node_without_answers_is_a_gap_in_the_first_wave(missing: Any, expected: float) -> None:
    text = "party,step,opinion\na,0,0\nb,0,3\na,1,1\n"
    assert simulated(text, LINKS | {"parties.missing": missing}) == pytest.approx({"opinion[a]@1": expected})


def test_numbers_as_names_match_in_any_spelling() -> None:
    Path("ids.csv").write_text("source,target\n1,2\n2,10\n")
    text = "party,step,opinion\n01,0,0\n02,0,3\n10,0,6\n01,1,1\n10,1,5\n"
    assert simulated(text, {"network": "ids.csv"}) == pytest.approx({"opinion[1]@1": 1, "opinion[10]@1": 5})


@pytest.mark.parametrize(
    ("text", "parameters", "message"),
    [
        (ROWS + "a,2,3\n", {}, "line 9.*second row for step 2"),
        (ROWS + "b,4,99\n", {}, "99 looks like a code"),
        (ROWS + "b,4,refused\n", {}, "line 9.*give a finite number"),
        (ROWS + "b,4.5,1\n", {}, "give a whole number"),
        (ROWS + ",4,1\n", {}, "has no name"),
        (ROWS + "d,1,1\n", LINKS, "no node for d"),
        (ROWS + "d,1,1\n", {"parties": "people.csv"}, "no row for d"),
        (ROWS.replace("b,1,3\n", ""), LINKS, "no value for b.*parties.missing=drop"),
        (ROWS.replace("b,1,3\n", ""), {"parties": "people.csv"}, "first wave has no opinion of b"),
        (ROWS, {"max_steps": 2}, "before the last wave at step 3"),
        (ROWS, {"max_steps": "2..9"}, "before the last wave at step 3"),
        (ROWS.replace("step", "wave"), {}, "needs the column step"),
        ("party,step,opinion,age\na,1,1,30\n", {}, "--ignore 'age'"),
        ("party,step,opinion\na,1,1\nb,1,2\n", {}, "no answers are left"),
        ("party,step,opinion\na,2020,1\nb,2021,2\n", {"initial": "uniform"}, "number the waves"),
    ],
)
def test_a_mistake_gets_one_message(text: str, parameters: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError, match=message):
        read(text, parameters)


def test_only_values_away_from_the_scale_look_like_codes() -> None:
    assert "9 looks like a code" in " ".join(read(ROWS + "b,4,9\n", {}).notes)
    assert "code" not in " ".join(read(ROWS + "b,4,-1\nc,4,-2\n", {}).notes)


def test_other_tables_and_models() -> None:
    assert read_panel(pd.DataFrame({"final_sd": [1.0]}), Averaging, {}) is None
    with pytest.raises(InputError, match="fit a panel with the model averaging"):
        read_panel(pd.DataFrame({"party": ["a"], "step": [1], "opinion": [1]}), Vectors, {})


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_groups_have_their_own_predictions_and_the_answer_names_the_rival() -> None:
    rows = [("A", "a", 0), ("A", "b", 4), ("B", "a", 2), ("B", "b", 8), ("B", "c", 5)]
    data = pd.DataFrame(
        [(*each, step) for each in rows for step in (1, 2)], columns=["group", "party", "opinion", "step"]
    )
    found = fit("averaging", {}, data, runs=100, out="out")
    assert found.persons is not None
    assert found.persons["predicted"].tolist() == pytest.approx([2, 2, 5, 5, 5], abs=0.01)
    assert errors_of(found.persons) == pytest.approx((np.sqrt(26 / 5), 0), abs=0.01)
    assert 'does not beat the rival "nobody changes"' in found.answer
    assert "5 answers of 2 groups" in write_fit(found)[0].read_text()
    assert len(pd.read_csv("out/tables/check.csv")) == 5


@pytest.mark.heavy
def test_a_fit_can_drop_persons_without_a_first_answer() -> None:
    Path("panel.csv").write_text("party,step,opinion\na,0,0\nb,0,4\na,1,1\nb,1,3\nc,1,7\n")
    rule = {"rule": "friedkin-johnsen", "rule.susceptibility": "0..1", "parties.missing": "drop"}
    found = fit("averaging", LINKS | rule, "panel.csv", runs=100, error=0.1)
    assert found.table["median"].tolist() == pytest.approx([0.5], abs=0.02)


@pytest.mark.heavy
def test_noise_without_influence_is_not_reported_as_influence() -> None:
    rng = np.random.default_rng(3)
    answers = (rng.uniform(2, 6, 30) + rng.normal(0, 0.7, (3, 30))).round()
    step, party = np.indices(answers.shape).reshape(2, -1)
    parameters = {"network": "ring(n=30)", "rule": "friedkin-johnsen", "rule.susceptibility": "0..1"}
    data = pd.DataFrame({"party": party, "step": step, "opinion": answers.ravel()})
    found = fit("averaging", parameters, data, runs=100, progress=False)
    assert "do not show that rule.susceptibility is above 0" in " ".join(found.warnings)
    assert "does not prove influence" in found.answer
