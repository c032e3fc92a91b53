"""Contract of every kind of table: each way in which people save a table gives the values of the plain file."""

import bz2
import csv
import gzip
import logging
import lzma
import re
from collections.abc import Callable
from io import BytesIO, StringIO
from pathlib import Path
from typing import Any, NamedTuple
from zipfile import ZipFile

import pandas as pd
import pytest
from accord.analysis.questions.fitting.observed import read_observed
from accord.core.errors import InputError
from accord.experiments.designs.tables import read_table_points
from accord.models import Averaging
from accord.models.market.valuations import valuations
from accord.models.networks import network
from accord.models.spreadsheets import Spreadsheet
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from openpyxl import Workbook

NUMBERS = [1250.0, 980.5, 0.25, 12.0]
Rows = list[list[Any]]


class Kind(NamedTuple):
    """A kind of table: its header, its columns of words, and a function that returns its last column."""

    header: list[str]
    words: list[list[str]]
    read: Callable[[Any], list[float]]

    def rows(self, numbers: list[Any] = NUMBERS) -> Rows:
        return [list(self.header), *map(list, zip(*self.words, numbers, strict=True))]


def of_links(table):
    found = network(table)
    assert sorted(found.node_labels) == ["Ann", "Bob", "Cy", "Dia"]
    logging.getLogger("accord").info("%s", found.summary)
    return found.edge_list[2].tolist()


def of_people(table):
    model = Averaging(parties=table, initial="attribute(name=opinion)", rng=1)
    assert sorted(model.network.labels) == ["Ann", "Bob", "Cy", "Dia"]
    logging.getLogger("accord").info("%s", model.scenario.list_notes_on_inputs())
    return model.opinions.tolist()


def of_valuations(table):
    market = valuations.choose(table).build()
    return [float(each) for units in (*market.values, *market.costs) for each in units]


def of_points(table):
    levels = read_table_points(table, Averaging.Scenario.model_fields)
    assert levels["rule"] == ("linear", "median", "voter", "deffuant")
    return list(levels["tolerance"])


def of_observed(table):
    frame = read_observed(table, Averaging).frame
    assert list(frame.index) == ["Ann", "Bob", "Cy", "Dia"]
    return frame["final_mean"].tolist()


NAMES = ["Ann", "Bob", "Cy", "Dia"]
KINDS = {
    "links": Kind(["source", "target", "weight"], [NAMES, [*NAMES[1:], "Ann"]], of_links),
    "people": Kind(["name", "opinion"], [NAMES], of_people),
    "valuations": Kind(
        ["trader", "side", "value"], [NAMES, ["buyer", "buyer", "seller", "seller"]], of_valuations
    ),
    "points": Kind(["rule", "tolerance"], [["linear", "median", "voter", "deffuant"]], of_points),
    "observed": Kind(["group", "final_mean"], [NAMES], of_observed),
}


def text(rows: Rows, separator: str = ",", **form: Any) -> bytes:
    written = StringIO()
    csv.writer(written, delimiter=separator, **{"lineterminator": "\n", **form}).writerows(rows)
    return written.getvalue().encode()


def book(rows: Rows) -> bytes:
    made, written = Workbook(), BytesIO()
    for row in rows:
        made.active.append(row)
    made.save(written)
    return written.getvalue()


def zipped(content: bytes) -> bytes:
    written = BytesIO()
    with ZipFile(written, "w") as archive:
        archive.writestr("table.csv", content)
    return written.getvalue()


def frame(rows: Rows) -> pd.DataFrame:
    return pd.DataFrame(rows[1:], columns=rows[0])


def from_r(kind: Kind, separator: str) -> bytes:
    header, *rows = kind.rows()
    named = [[str(number), *row] for number, row in enumerate(rows, 1)]
    return text([header, *named], separator, quoting=csv.QUOTE_NONNUMERIC)


def summary(kind: Kind, name: str, value: float) -> list[Any]:
    return [name, *[""] * (len(kind.words) - 1), value]


def from_qualtrics(kind: Kind) -> Rows:
    header, *rows = kind.rows()
    questions = [f"What is\nyour {name}?" for name in header]
    return [header, questions, [f'{{"ImportId":"{name}"}}' for name in header], *rows]


def with_units(kind: Kind) -> Rows:
    header, *rows = kind.rows()
    return [header, [*[""] * len(kind.words), "(EUR)"], *rows]


ODDITIES: dict[str, Callable[[Kind], Any]] = {
    "plain": lambda kind: text(kind.rows()),
    "semicolons": lambda kind: text(kind.rows(), ";"),
    "tabs": lambda kind: text(kind.rows(), "\t"),
    "bars": lambda kind: text(kind.rows(), "|"),
    "blanks": lambda kind: text(kind.rows(), " "),
    "line with the separator": lambda kind: b"sep=;\r\n" + text(kind.rows(), ";", lineterminator="\r\n"),
    "UTF-16": lambda kind: text(kind.rows(), "\t").decode().encode("utf-16"),
    "German numbers": lambda kind: text(kind.rows(["1.250", "980,5", "0,25", "12"]), ";"),
    "English thousands": lambda kind: text(kind.rows(["1,250", "980.5", "0.25", "12"])),
    "French thousands": lambda kind: text(kind.rows(["1\u202f250", "980,5", "0,25", "12"]), ";"),
    "percentages": lambda kind: text(kind.rows(["125000%", "98050 %", "25%", "1200%"])),
    "capitals": lambda kind: text([[name.title() for name in kind.header], *kind.rows()[1:]]),
    "header behind #": lambda kind: b"# exported today\n# " + text(kind.rows()),
    "header behind # with blanks": lambda kind: b"# " + text(kind.rows(), " "),
    "comments": lambda kind: b"% one\n# two, three\n" + text(kind.rows()),
    "title": lambda kind: b"Our data, first wave\n\n" + text(kind.rows(), ";"),
    "title in a cell": lambda kind: text([["Our data", *[""] * len(kind.words)], *kind.rows()]),
    "title and empty cells": lambda kind: text(
        [["Our data", *[""] * len(kind.words)], [""] * len(kind.header), *kind.rows()]
    ),
    "write.table": lambda kind: from_r(kind, " "),
    "write.table with tabs": lambda kind: from_r(kind, "\t"),
    "write.csv": lambda kind: b'"",' + from_r(kind, ","),
    "index of pandas": lambda kind: frame(kind.rows()).to_csv().encode(),
    "index of pandas, read again": lambda kind: pd.read_csv(StringIO(frame(kind.rows()).to_csv())),
    "empty rows and columns": lambda kind: text(
        [[*row, "", ""] for row in [*kind.rows(), [""] * len(kind.header)]]
    ),
    "gzip": lambda kind: gzip.compress(text(kind.rows())),
    "bzip2": lambda kind: bz2.compress(text(kind.rows())),
    "xz": lambda kind: lzma.compress(text(kind.rows())),
    "zip": lambda kind: zipped(text(kind.rows())),
    "workbook": lambda kind: book(kind.rows()),
    "workbook with a title and a total": lambda kind: book(
        [["Our data"], [], *kind.rows(), summary(kind, "Total", sum(NUMBERS))]
    ),
    "data frame": lambda kind: frame(kind.rows()),
    "data frame with texts": lambda kind: frame(kind.rows(["1.250", "980,5", "25%", "12"])),
    "data frame with a total": lambda kind: frame([*kind.rows(), summary(kind, "Total", sum(NUMBERS))]),
    "total": lambda kind: text([*kind.rows(), summary(kind, "Total", sum(NUMBERS))]),
    "mean": lambda kind: text([*kind.rows(), summary(kind, "Mean", 560.69)]),
    "Qualtrics": lambda kind: text(from_qualtrics(kind)),
    "units": lambda kind: text(with_units(kind)),
}
NOTED = {"title": "Our data", "total": "Total", "mean": "Mean", "Qualtrics": "header rows", "units": "EUR"}


def saved(content: Any, place: Path, name: str = "table.csv") -> Any:
    if not isinstance(content, bytes):
        return content
    (place / name).unlink(missing_ok=True)  # to overwrite a file takes longer, because it waits for the disk
    (place / name).write_bytes(content)
    return str(place / name)


@pytest.mark.parametrize("oddity", ODDITIES)
@pytest.mark.parametrize("kind", KINDS)
def test_each_oddity_gives_the_values_of_the_plain_table(kind, oddity, tmp_path, caplog):
    caplog.set_level(logging.INFO, "accord")
    assert sorted(KINDS[kind].read(saved(ODDITIES[oddity](KINDS[kind]), tmp_path))) == sorted(NUMBERS)
    assert NOTED.get(oddity, "") in caplog.text


@pytest.mark.parametrize("name", ["table.xls", "table.dat", "table"])
@pytest.mark.parametrize("kind", KINDS)
def test_the_suffix_does_not_matter(kind, name, tmp_path):
    assert sorted(KINDS[kind].read(saved(text(KINDS[kind].rows(), "\t"), tmp_path, name))) == sorted(NUMBERS)


@pytest.mark.parametrize("kind", KINDS)
def test_a_comma_with_two_readings_is_refused(kind, tmp_path):
    with pytest.raises(InputError, match="1,250"):
        KINDS[kind].read(saved(text(KINDS[kind].rows(["1,250", "980", "2", "12"]), ";"), tmp_path))


@pytest.mark.parametrize("kind", KINDS)
def test_a_first_row_of_data_is_no_header(kind, tmp_path):
    table = saved(text(KINDS[kind].rows()[1:]), tmp_path)
    if kind == "links":
        assert sorted(of_links(table)) == sorted(NUMBERS)
    else:
        with pytest.raises(InputError, match="the first row is data"):
            KINDS[kind].read(table)


@pytest.mark.parametrize("kind", KINDS)
def test_unused_columns_get_a_note_or_a_refusal(kind, tmp_path, caplog):
    caplog.set_level(logging.INFO, "accord")
    header, *rows = KINDS[kind].rows()
    table = saved(text([[*header, "remark", "remark"], *([*row, "good", "new"] for row in rows)]), tmp_path)
    if kind in ("points", "observed"):  # the column could be a misspelled parameter
        with pytest.raises(InputError, match="remark"):
            KINDS[kind].read(table)
    else:
        assert sorted(KINDS[kind].read(table)) == sorted(NUMBERS)
        assert "remark" in caplog.text


@pytest.mark.parametrize("kind", KINDS)
def test_decimal_commas_of_another_column_show_thousands(kind, tmp_path, caplog):
    caplog.set_level(logging.INFO, "accord")
    other = {"points": "rule.epsilon", "observed": "mean_error"}.get(kind, "share")
    rows = zip(KINDS[kind].rows(["1.250", "980", "2", "12"]), [other, "0,531", "1", "2", "3"], strict=True)
    table = saved(text([[*row, share] for row, share in rows], ";"), tmp_path)
    assert sorted(KINDS[kind].read(table)) == [2, 12, 980, 1250]
    assert "1.250 read as 1250" in caplog.text


@pytest.mark.parametrize("form", ["${}", "{} €"])
@pytest.mark.parametrize("kind", KINDS)
def test_a_column_can_have_one_currency(kind, form, tmp_path):
    rows = KINDS[kind].rows([*map(form.format, NUMBERS)])
    table = saved(text([*rows, summary(KINDS[kind], "Total", form.format(sum(NUMBERS)))]), tmp_path)
    if kind == "points":  # a level can be a text
        assert of_points(table) == [*map(form.format, NUMBERS)]
        return
    assert sorted(KINDS[kind].read(table)) == sorted(NUMBERS)
    for wrong in ("£5", form.format("1.250")):
        amounts = [wrong, *map(form.format, (1, 2, 4))]
        with pytest.raises(InputError, match=re.escape(wrong)):
            KINDS[kind].read(saved(text(KINDS[kind].rows(amounts)), tmp_path, f"{len(wrong)}.csv"))


@pytest.mark.parametrize("kind", KINDS)
def test_a_nul_byte_is_named(kind, tmp_path):
    with pytest.raises(InputError, match="line 3: the line has a NUL byte"):
        KINDS[kind].read(saved(text(KINDS[kind].rows()).replace(b"980", b"9\x0080"), tmp_path))


NOTES: dict[str, Callable[[Any], Any]] = {
    "links": lambda table: network(table, connected="any").notes,
    "people": lambda table: Averaging.Scenario(parties=table).list_notes_on_inputs(),
    "valuations": lambda table: valuations.choose(table).notes,
    "points": lambda table: read_table_points(table, Averaging.Scenario.model_fields).notes,
    "observed": lambda table: read_observed(table, Averaging).notes,
}


@pytest.mark.parametrize("form", [text, frame])
@pytest.mark.parametrize("names", [("O'Neil", "O\u2019Neil"), ("Li-Na", "Li\u2013Na"), ("Li Na", "Li\xa0Na")])
@pytest.mark.parametrize("kind", KINDS)
def test_names_that_differ_only_in_typography_get_a_note(kind, names, form, tmp_path):
    rows = KINDS[kind].rows()
    rows[1][0], rows[2][0] = names
    notes = NOTES[kind](saved(form(rows), tmp_path))
    assert f"names that look the same but differ: {', '.join(names)}" in "".join(notes)


def test_a_join_names_the_near_match():
    people = pd.DataFrame({"name": ["Ann", "O\u2019Neil"]})
    with pytest.raises(InputError, match="look the same but differ: O'Neil, O\u2019Neil"):
        Averaging(network=[("Ann", "O'Neil")], parties=people)


STYLES = {
    "plain": lambda number: repr(number),
    "comma": lambda number: repr(number).replace(".", ","),
    "English": lambda number: f"{number:,.2f}",
    "German": lambda number: f"{number:,.2f}".translate(str.maketrans(",.", ".,")),
    "French": lambda number: f"{number:,.2f}".translate(str.maketrans(",.", "\u202f,")),
    "Swiss": lambda number: f"{number:,.2f}".replace(",", "'"),
    "percent": lambda number: f"{100 * number:.0f}%",
}
WORDS = st.text("abcXYZéŁ中 ,;|\"'#%-.()", min_size=1, max_size=8).map(lambda word: f"P{word}".strip())


@pytest.mark.heavy
@settings(
    max_examples=300,
    deadline=None,
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)
@given(
    people=st.dictionaries(
        WORDS, st.integers(-(10**9), 10**9).map(lambda cents: cents / 100), min_size=2, max_size=8
    ),
    separator=st.sampled_from(",;\t| "),
    style=st.sampled_from(list(STYLES)),
    quoting=st.sampled_from([csv.QUOTE_MINIMAL, csv.QUOTE_ALL]),
    end=st.sampled_from(["\n", "\r\n"]),
    above=st.sampled_from(["", "# ", "# a comment\n", "Our data\n", "Our data, first wave\n\n"]),
    encoding=st.sampled_from(["utf-8", "utf-8-sig", "utf-16"]),
    has_total=st.booleans(),
    pack=st.sampled_from([bytes, gzip.compress]),
)
def test_random_tables_in_random_dialects_are_read_back_or_refused(
    tmp_path, people, separator, style, quoting, end, above, encoding, has_total, pack
):
    rows = [*people.items(), *[("Total", round(sum(people.values()), 2))] * has_total]
    rows = [["Name", "Amount"], *([name, STYLES[style](number)] for name, number in rows)]
    content = above + text(rows, separator, quoting=quoting, lineterminator=end).decode()
    file = Path(saved(pack(content.encode(encoding)), tmp_path))
    try:
        table = Spreadsheet.of(file, ("name", "amount"))
    except InputError:
        assert separator == " "  # all other dialects are unambiguous
        return
    assert table.columns == ["name", "amount"]
    assert dict(zip(table.entries("name"), map(float, table.numbers("amount")), strict=True)) == people
