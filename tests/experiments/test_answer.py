"""The answer of a study is short, names only its cells, and can come from a file."""

import pytest
from accord import InputError, read_study
from accord.experiments import Answer, cell


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("{gian}", "not a cell; use gain"),
        ("{gain:9999999}", "too long"),
    ],
)
def test_a_faulty_text_is_refused(text: str, message: str) -> None:
    with pytest.raises(InputError, match=message):
        Answer(text, gain=cell("gain"), holds="gain > 0")


def test_a_file_has_the_same_answer_as_python(tmp_path) -> None:
    (tmp_path / "mine.toml").write_text(
        'question = "?"\nmodel = "market"\n[answer]\ntext = "{gain}"\nholds = "gain > 0"\n'
        'cells.gain = { column = "gain", row = { traitors = 2 }, of_rows = "least" }'
    )
    expected = Answer("{gain}", gain=cell("gain", traitors=2, of_rows="least"), holds="gain > 0")
    assert read_study(tmp_path / "mine.toml").answer == expected
