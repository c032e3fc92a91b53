"""Exports of oTree and z-Tree, with a row for each person or deal."""

import re
from pathlib import Path
from typing import Any

import pandas as pd
import pytest
from accord.analysis.questions.fitting.observed import read_observed
from accord.analysis.questions.fitting.panel import read_panel
from accord.core.errors import InputError
from accord.models import Averaging, Market

OTREE = pd.DataFrame(
    {
        "participant.code": f"{session}{person}",
        "participant._is_bot": 0,
        "player.id_in_group": person,
        "player.price": level + period + person**2,
        "group.id_in_subsession": 1,
        "subsession.round_number": period,
        "session.code": session,
        "session.comment": "",
    }
    for session, level in (("a", 0), ("b", 10))
    for period in (1, 2)
    for person in (1, 2, 4)
)
ZTREE = "".join(
    f"240131_0915 {treatment} {line}\r\n".replace(" ", "\t")
    for treatment in (1, 2)
    for period in (0, 1, 2)
    for line in (
        "globals Period NumPeriods RepeatTreatment",
        f"globals {period} 2 0",
        "subjects Period Subject Group Profit Price",
        f"subjects {period} 1 1 5 {period + 10 * treatment}",
        f"subjects {period} 2 1 5 {period + 10 * treatment + 3}",
        f"subjects {period} 3 1 0 -",
        "contracts Period Buyer Price",
        f"contracts {period} 1 {period * treatment}",
        f"contracts {period} -1 99",
    )
)


def read(data: Any, **options: Any) -> dict[Any, list[float]]:
    return {group: row.tolist() for group, row in read_observed(data, Market, **options).frame.iterrows()}


def advised(data: Any, **options: Any) -> list[str]:
    with pytest.raises(InputError) as refusal:
        read(data, **options)
    return re.findall(r"--columns '?([^\s']+)", str(refusal.value))[0].split(",")


def test_rows_of_a_group_and_step_are_averaged() -> None:
    deals = pd.DataFrame({"group": [*"AAAAB"], "period": [1, 1, 1, 2, 1], "price": [1, 2, 6, 5, 7]})
    assert read(deals.iloc[:4]) == {"A": [3, 5]}
    assert read(deals[["group", "price"]]) == {"A": [3.5], "B": [7]}
    assert [*read(deals[["price"]]).values()] == [[1], [2], [6], [5], [7]]
    assert "equal conditions make one group" in read_observed(deals.iloc[:, 1:], Market).notes[-1]
    assert read(pd.DataFrame({"group": "A", "Subject": [1, 2, 3], "price": 0.1})) == {"A": [0.1]}


def test_the_first_advice_reads_an_export_of_otree(tmp_path: Path) -> None:
    OTREE.to_csv(file := tmp_path / "market.csv", index=False)
    for data in (OTREE, file):
        assert read(data, columns=advised(data)) == {"a 1": [8, 9], "b 1": [18, 19]}
    assert read(file, columns=["price=player.price", "group=session.code"]) == {"a": [8, 9], "b": [18, 19]}


def test_the_first_advice_reads_a_wide_export_of_otree() -> None:
    wide = pd.DataFrame({"session.code": "a", "m.1.group.id_in_subsession": [1, 1, 2]})
    wide = wide.assign(**{"m.1.player.price": [1, 2, 4], "m.2.player.price": [5, 7, 9]})
    assert read(wide, columns=advised(wide)) == {"a 1": [1.5, 6], "a 2": [4, 9]}


def test_the_first_advice_reads_a_raw_file_of_ztree(tmp_path: Path) -> None:
    (file := tmp_path / "240131_0915.xls").write_bytes(ZTREE.encode())
    with pytest.raises(InputError, match=r"tables globals, subjects, contracts; .*--sheet subjects"):
        read(file)
    found = read(file, sheet="subjects", columns=advised(file), where="Period > 0")
    assert found == {"240131_0915 1 1": [12.5, 13.5], "240131_0915 2 1": [22.5, 23.5]}
    deals = read(file, sheet="contracts", columns=["Price"], where="Period > 0 and Buyer > 0")
    assert [*deals.values()] == [[1, 2], [2, 4]]


def test_a_panel_can_have_other_names() -> None:
    columns = ["party=participant.code", "opinion=player.price"]
    found = read_panel(OTREE, Averaging, {}, columns=columns)
    assert found is not None
    assert found.frame.loc["b 1", "opinion[b4]@1"] == 28


@pytest.mark.parametrize(
    ("columns", "message"),
    [
        (["player.prize"], "player.price"),
        (["price=player.price", "price=session.code"], "both have the name"),
    ],
)
def test_wrong_choices_are_refused(columns: list[str], message: str) -> None:
    with pytest.raises(InputError, match=message):
        read(OTREE, columns=columns)


@pytest.mark.parametrize(("where", "sizes"), [("`network.n` > 10", [20, 40]), ("`network.n` == 20", [20])])
def test_a_condition_stays_if_it_also_chooses_rows(where: str, sizes: list[int]) -> None:
    data = pd.DataFrame({"network.n": [10, 20, 40], "final_mean": [0.1, 0.2, 0.3]})
    found = read_observed(data, Averaging, where=where)
    assert found.conditions == ("network.n",)
    assert found.frame["network.n"].tolist() == sizes


def test_one_chosen_period_is_compared_with_this_step() -> None:
    data = pd.DataFrame({"group": [1, 1, 2, 2], "Period": [1, 5, 1, 5], "price": [1.0, 2.0, 3.0, 4.0]})
    assert read_observed(data, Market, where="Period == 5").frame.to_dict("list") == {"price@5": [2, 4]}
