"""A market from the user's file, and what is told where it cannot be read."""

import pickle
from pathlib import Path

import pytest
from accord.core.errors import InputError
from accord.models.market.supply_demand import equilibrium
from accord.models.market.valuations import valuations
from accord.models.market.valuations.file import File

pytestmark = pytest.mark.quick

GOOD = "trader,side,value\nann,buyer,8\nbob, Seller ,3\nann,buyer,5\n\ncid,seller,4.5\neve,buyer,6\n"


@pytest.fixture
def written(tmp_path: Path):  # type: ignore[no-untyped-def]
    def write(text: str | bytes, name: str = "market.csv") -> str:
        file = tmp_path / name
        file.write_bytes(text if isinstance(text, bytes) else text.encode())
        return str(file)

    return write


def test_a_path_is_enough(written) -> None:  # type: ignore[no-untyped-def]
    path = written(GOOD)
    for choice in (path, Path(path), f"file('{path}')", {"name": "file", "path": path}):
        schedules = valuations.choose(choice).build()
        assert schedules.values == ((8, 5), (6,))
        assert schedules.costs == ((3,), (4.5,))
        assert schedules.labels == ("ann", "eve", "bob", "cid")
        assert (schedules.low, schedules.high) == (0, 16)
    assert equilibrium(schedules).surplus == 6.5


def test_columns_stand_in_any_order_and_prices_can_be_bounded(written) -> None:  # type: ignore[no-untyped-def]
    path = written("\ufeffvalue, Side,trader\n8,buyer,ann\n3,seller,bob\n")
    valuation = File(path, low=1, high=9)
    assert (valuation.build().low, valuation.build().high) == (1, 9)
    assert valuations.choose(str(valuation)) == valuation
    assert pickle.loads(pickle.dumps(valuation)) == valuation


@pytest.mark.parametrize(
    ("text", "encoding"),
    [
        (GOOD, "utf-16"),
        (GOOD.replace("\n", "\r\n"), "cp1252"),
        (GOOD.replace(",", ";").replace("4.5", "4,5"), "cp1252"),
        (GOOD.replace(",", "\t").replace("4.5", "4,50"), "utf-8-sig"),
        (GOOD.replace(",", " | "), "utf-8"),
        ("sep=;\n" + GOOD.replace(",", ";").replace("4.5", "4,500").replace(";8", ";8,0"), "utf-8"),
        ("".join(f"{i if i else ''},{line}\n" for i, line in enumerate(GOOD.split("\n")) if line), "utf-8"),
        ("".join(f"{line};;\n" for line in GOOD.replace(",", ";").split("\n")), "utf-8"),
        (GOOD.replace("ann", "a\u0308nn"), "utf-8"),
    ],
    ids=["UTF-16", "Windows", "semicolons", "tabs", "bars", "Excel", "index", "empty columns", "accents"],
)  # fmt: skip
def test_tables_as_other_programs_save_them(written, text: str, encoding: str) -> None:  # type: ignore[no-untyped-def]
    text = text.replace("ann", "änn")
    schedules = File(written(text.encode(encoding))).build()
    assert (schedules.values, schedules.costs) == (((8, 5), (6,)), ((3,), (4.5,)))
    assert schedules.labels == ("änn", "eve", "bob", "cid")


def test_the_content_of_the_file_is_part_of_the_identity(written) -> None:  # type: ignore[no-untyped-def]
    valuation = File(written(GOOD))
    before = valuation.canonical()
    written(GOOD.replace("4.5", "4.75"))
    assert valuation.canonical() != before
    assert valuation.build().costs[1] == (4.75,)


HEADER = "trader,side,value\n"


@pytest.mark.parametrize(
    ("text", "told"),
    [
        ("", "the file is empty"),
        ("\n", "line 1: the first line is empty; it must name the columns trader,side,value"),
        ("ann,buyer,8\n", "line 1: the first line is ann,buyer,8; it must name the columns"),
        ("trader,side,value,value\n", "line 1: the column 'value' occurs twice"),
        ("trader,side,date\n", "it must name the columns trader,side,value; add value"),
        (HEADER, "there is no buyer; add at least one"),
        (HEADER + "ann,buyer,8\n", "there is no seller"),
        (HEADER + "ann,buyer,8\nbob,seller,\n", "line 3: the value is missing; add it, or delete the line"),
        (HEADER + ",buyer,8\n", "line 2: the trader is missing"),
        (HEADER + "ann,buyer\n", "line 2: the line has 2 entries, but the header has 3"),
        (HEADER + "ann,broker,8\n", "line 2: unknown side 'broker'; write buyer or seller"),
        (HEADER + "ann,buyer,eight\n", "line 2: the value 'eight' is not a number"),
        (HEADER + "ann,buyer,nan\n", "line 2: the value is nan; use a finite number >= 0"),
        (HEADER + "ann,buyer,1e999\n", "line 2: the value is 1e999; use a finite number >= 0"),
        (HEADER + "ann,buyer,-1\n", "line 2: the value is -1; use a finite number >= 0"),
        (
            HEADER + "ann,buyer,8\nann,seller,3\n",
            "line 3: 'ann' is both buyer and seller; use a different name",
        ),
        (HEADER + 'ann,"buyer,8\n', "unexpected end of data"),
        (HEADER.encode() + b"\x00nn,buyer,8\n", "line 2: the line has a NUL byte"),
        (
            HEADER + 'ann,buyer,"1,500"\nbob,seller,"1,200"\n',
            "line 2: the comma in 1,500 can separate decimals or",
        ),
        (HEADER + 'ann,buyer,"1,23.5"\n', "line 2: the value '1,23.5' is not a number"),
        (HEADER + f"{'ann' * 100},broker{'s' * 100},8\n", "line 2: unknown side 'brokersss"),
    ],
)
def test_errors_name_file_and_line(written, text: str | bytes, told: str) -> None:  # type: ignore[no-untyped-def]
    with pytest.raises(InputError) as error:
        File(written(text))
    assert told in str(error.value)
    assert "market.csv" in str(error.value)
    assert "\n" not in str(error.value)


def test_a_path_that_is_none_and_prices_that_cannot_be(written) -> None:  # type: ignore[no-untyped-def]
    with pytest.raises(InputError, match="no such file"):
        valuations.choose("somewhere/else.csv")
    with pytest.raises(InputError, match="only a workbook has sheets"):
        File(written(GOOD, "mine.xls"), sheet="2")
    with pytest.raises(InputError, match=r"buyer 1 has a unit at 8, outside the permitted prices"):
        File(written(GOOD), high=7)


def test_a_column_period_has_the_shocks(written) -> None:  # type: ignore[no-untyped-def]
    text = "period,trader,side,value\n1,ann,buyer,8\n1,bob,seller,2\n4,bob,seller,4\n4,ann,buyer,10\n4,ann,buyer,9\n"
    market = File(written(text)).build()
    assert [market.at(period).values for period in (3, 4, 5)] == [((8,),), ((10, 9),), ((10, 9),)]
    assert (market.at(4).costs, market.high, market.at(4).high) == (((4,),), 16, 20)
    for old, new, told in [
        ("4,bob,seller,4\n", "", "'bob' has no unit in period 4"),
        ("\n1,", "\n2,", "begin with period 1"),
        ("4,bob", "1.5,bob", "line 4: the period is '1.5'"),
    ]:
        with pytest.raises(InputError, match=told):
            File(written(text.replace(old, new)))


def test_quantities_and_costs(written) -> None:  # type: ignore[no-untyped-def]
    text = "trader,side,value,Cost,Quantity\nann,buyer,9,,2\nbob,seller,,3,1\nbob,seller,0,4,3\n"
    schedules = File(written(text)).build()
    assert (schedules.values, schedules.costs) == (((9, 9),), ((3, 4, 4, 4),))


@pytest.mark.parametrize(
    ("row", "message"),
    [
        ("5,3,1", "the value is '5' and the cost is '3'"),
        ("5,,1.5", "the quantity is '1.5'"),
        ("5,,", "the quantity is ''"),
        ("5,,1e12", "at most 2,000,000"),
    ],
)
def test_doubtful_quantities_and_costs_are_refused(written, row: str, message: str) -> None:  # type: ignore[no-untyped-def]
    with pytest.raises(InputError, match=f"line 3: .*{message}"):
        File(written(f"trader,side,value,cost,quantity\nann,buyer,9,,2\nbob,seller,{row}\n"))
