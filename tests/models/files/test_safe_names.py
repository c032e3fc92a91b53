import unicodedata
from pathlib import PurePosixPath, PureWindowsPath

import pytest
from accord.models.files.safe_names import file_name
from hypothesis import given
from hypothesis import strategies as st

ILLEGAL = [
    "",
    ".",
    "..",
    "../x",
    r"..\x",
    "/x",
    "C:x",
    "a?",
    "a\0",
    "a\n",
    "end.",
    "end ",
    "NUL",
    "com1.txt",
    "é" * 200,
]


@pytest.mark.parametrize(
    "name", ["gini", "Mean price", "opinion.x", "50 % (net)", "Łukasz", "价格", "console"]
)
def test_a_legal_name_stays(name):
    assert file_name(name) == name


@pytest.mark.heavy
@given(st.sampled_from(ILLEGAL) | st.text())
def test_each_name_is_one_legal_part_of_a_path(text):
    name = file_name(text)
    assert PurePosixPath(name).parts == PureWindowsPath(name).parts == (name,)
    assert not set(name) & set('<>:"|?*')
    assert name.isprintable()
    assert name == name.strip(". ") == file_name(name)
    assert name.partition(".")[0].upper() not in ("NUL", "COM1")
    assert len(name.encode()) <= 100


def test_changed_names_stay_different():
    assert (
        len({file_name(each) for each in [*ILLEGAL, "x", "a", "end", "a/b", "a:b", "a-b"]})
        == len(ILLEGAL) + 6
    )


def test_names_differ_also_without_capitals_and_with_composed_accents():
    names = []
    for text in ["Gini", "gini-2", "gini", "GINI", "é", unicodedata.normalize("NFD", "é")]:
        names.append(file_name(text, names))
    assert names == ["Gini", "gini-2", "gini-3", "GINI-4", "é", "e\u0301-2"]
