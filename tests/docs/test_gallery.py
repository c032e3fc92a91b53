"""Each study has a page with its question, its answer, its figure and its command, and the index shows them all."""

import re

import pytest
from accord.docs.generate.gallery import GROUPS, PAGES, START, gallery
from accord.experiments.studies import studies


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
