"""Each study has a page with its question, its answer, its figure and its command, and the index shows them all."""

import re

import pytest
from accord.docs.generate.gallery import GROUPS, PAGES, START, gallery
from accord.docs.generate.run_counts import add_run_counts, count_full_and_small_runs, count_runs
from accord.experiments.studies import studies
from accord.experiments.studies._run_counts import RUN_COUNTS
from accord.experiments.study import Study

LARGE_PLANS = (
    "byzantine-threshold",
    "consensus-time",
    "deterrence",
    "dispatch",
    "market-liars",
    "reputation",
    "settlement",
    "settlement-networks",
    "sparse",
    "tournament",
)


def test_each_study_has_one_page_and_one_place_in_the_index() -> None:
    assert sorted(page.stem for page in PAGES.glob("*.md")) == sorted(studies)
    assert sorted(" ".join(GROUPS.values()).split()) == sorted(studies), (
        "edit GROUPS in docs/generate/gallery.py"
    )


@pytest.mark.parametrize("name", studies)
def test_a_page_has_the_question_an_answer_a_figure_and_the_command(name: str) -> None:
    text = (PAGES / f"{name}.md").read_text(encoding="utf-8")
    page = START.match(text)
    assert page, "begin with the title, one paragraph and the figure"
    assert page["question"] == studies[name].question
    assert "](" not in page["answer"], "the index copies the answer to another folder, where links break"
    assert (PAGES.parent / page["figure"]).exists()
    assert re.search(rf"^```bash\naccord run {name}\s", text, re.MULTILINE)


def test_the_index_is_current() -> None:
    assert (PAGES.parent / "results.md").read_text(encoding="utf-8") == gallery(), "run make generate"


@pytest.mark.parametrize(
    "name", [pytest.param(name, marks=pytest.mark.heavy) if name in LARGE_PLANS else name for name in studies]
)
def test_the_stored_numbers_of_runs_are_those_of_the_plans(name: str) -> None:
    assert RUN_COUNTS.get(name) == count_full_and_small_runs(name), "run make generate"


@pytest.mark.parametrize("name", studies)
def test_a_page_gives_the_numbers_of_runs(name: str) -> None:
    text = (PAGES / f"{name}.md").read_text(encoding="utf-8")
    full, small = RUN_COUNTS[name]
    assert f"{full:,} runs, or {small:,} with `--small`" in text, "run make generate"
    assert add_run_counts(text, full, small) == text


def test_a_count_includes_control_runs_but_no_excluded_points() -> None:
    study = Study(
        name="mine",
        question="Who agrees?",
        model="averaging",
        factors={"traitors": [1, 2, 3], "conduct": ["stubborn", "silent"], "max_steps": 2},
        where="traitors < 3",
        control={"conduct": "honest"},
        replicates=5,
    )
    assert count_runs(study) == len(study.run().runs) == 2 * 3 * 5
    with pytest.raises(ValueError, match="not known in advance"):
        count_runs(study.but(until={"steps": 2}))
