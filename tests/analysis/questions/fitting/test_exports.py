"""Exports of oTree and z-Tree, with a row for each person or deal."""

import re
from pathlib import Path
from typing import Any

import pandas as pd
import pytest
from accord.analysis.questions.fitting.observed import read_observed
from accord.analysis.questions.fitting.panel import read_panel
from accord.core.errors import InputError
from accord.models import Averaging, Market, Negotiation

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


def test_contracts_without_both_parties_are_left_out_and_quantities_count(tmp_path: Path) -> None:
    rows = ["Period Seller Buyer Price Quantity", "1 3 1 48 3", "1 -1 2 10 1", "1 4 0 90 1", "1 4 2 52 1"]
    lines = ["globals Period NumPeriods", "globals 1 1", *(f"contracts {row}" for row in rows)]
    (file := tmp_path / "a.xls").write_text(
        "".join(f"250304_1010 1 {line}\n" for line in lines).replace(" ", "\t")
    )
    found = read_observed(file, Market, sheet="contracts", columns=["PRICE"])
    assert found.frame["price@1"].tolist() == [49]
    assert found.notes[0] == "read 2 rows, 1 session, 1 group, 1 period"
    assert "2 rows left out: contracts without both parties (keep=open keeps them)" in found.notes
    assert [*read(file, sheet="contracts", columns=["price"], keep="open").values()] == [[296 / 6]]


def test_rejected_offers_are_no_prices_and_the_node_0_is_a_trader() -> None:
    offers = pd.DataFrame({"period": 1, "buyer": 0, "seller": 1, "price": [4, 9], "Accepted": ["yes", "no"]})
    assert read(offers, columns=["price"]) == {"1": [4]}
    with pytest.raises(InputError, match="Accepted is 'perhaps'; write 1, true or yes"):
        read(offers.assign(Accepted=["yes", "perhaps"]), columns=["price"])


@pytest.mark.parametrize(
    ("others", "ignore"),
    [
        ({"accepted": ["bid", "ask"]}, []),
        ({"accepted": [1, 0]}, ["accepted"]),
        ({"buyer": [1, None], "seller": [None, 1]}, []),
        ({"buyer": 1, "seller": 2, "quantity": None}, []),
        ({"session": [1, 2]}, ["session"]),
    ],
)
def test_columns_with_another_meaning_change_nothing(others: dict[str, Any], ignore: list[str]) -> None:
    deals = pd.DataFrame({"period": 1, "price": [4, 9], **others})
    assert read(deals, columns=["price"], ignore=ignore) == {"1": [6.5]}


def test_a_repeated_file_counts_once_and_a_repeated_session_is_reported() -> None:
    deals = pd.DataFrame({"session": "a", "period": 1, "price": [4, 9]})
    assert read([deals, deals]) == {"a": [6.5]}
    assert "both have the session 'a'" in " ".join(read_observed([deals, deals[:1]], Market).notes)


@pytest.mark.parametrize(
    ("keep", "prices"),
    [([], {"b 1": 13.5}), (["demo"], {"a 1": 3.5, "b 1": 13.5}), (["absent"], {"b 1": 18})],
)
def test_demo_sessions_and_absent_participants_are_left_out(
    keep: list[str], prices: dict[str, float]
) -> None:
    marks = {
        "session.is_demo": OTREE["session.code"] == "a",
        "participant.visited": OTREE["player.id_in_group"] < 4,
    }
    data = OTREE.assign(**marks).astype(dict.fromkeys(marks, int))
    found = read_observed(data, Market, columns=["price=player.price"], keep=keep)
    assert found.frame["price@1"].to_dict() == prices


def test_sessions_that_are_all_demos_count() -> None:
    found = read_observed(OTREE.assign(**{"session.is_demo": 1}), Market, columns=["price=player.price"])
    assert len(found.frame) == 2
    assert "all sessions are demos, and count as data" in found.notes


def test_a_wide_export_has_the_groups_of_each_app_and_round(tmp_path: Path) -> None:
    wide = {"session.code": "a", "consent.1.group.id_in_subsession": 1}
    wide |= {"m.1.player.price": [1, 2, 4, 8], "m.1.group.id_in_subsession": [1, 1, 2, 2]}
    wide |= {"m.2.player.price": [10, 20, 40, 80], "m.2.group.id_in_subsession": [1, 2, 1, 2]}
    pd.DataFrame(wide).to_csv(file := tmp_path / "wide.csv", index=False)
    assert read(file, columns=["price=m.2.player.price"]) == {"a 1": [25], "a 2": [50]}
    both = {"a 1": [1.5, 25], "a 2": [6, 50]}
    assert read(file, columns=["price@1=m.1.player.price", "price@2=m.2.player.price"]) == both
    assert read(file, sheet="m", columns=["price=player.price"]) == both
    with pytest.raises(InputError, match="consent"):
        read(file, sheet="market")


def test_each_round_is_a_new_negotiation() -> None:
    found = read_observed(OTREE, Negotiation, columns=["honest_gain=player.price"])
    expected = {"a 1 round 1": 8, "a 1 round 2": 9, "b 1 round 1": 18, "b 1 round 2": 19}
    assert found.frame["honest_gain"].to_dict() == expected
    assert found.notes[0] == "read 12 rows, 2 sessions, 4 groups, 2 periods"
    assert "round is subsession.round_number" in found.notes
    assert "not independent" in " ".join(found.notes)


def test_a_condition_can_have_names_with_dots() -> None:
    where = "Player.id_in_group < 2.5 and session.code.str.contains('b') and participant.code != 'b.2'"
    assert read(OTREE, columns=["price=player.price"], where=where) == {"b 1": [13.5, 14.5]}


def test_sessions_stay_apart() -> None:
    deals = pd.DataFrame({"Session": [*"xy"], "period": 1, "price": [2, 7]})
    assert read(deals, columns=["price"]) == {"x": [2], "y": [7]}
    assert read(deals.assign(group=1)) == {"x 1": [2], "y 1": [7]}
    assert read(deals.assign(group=1), columns=["price", "group=group"]) == {"x 1": [2], "y 1": [7]}


def test_each_file_has_its_own_groups_spelling_and_decimal_sign(tmp_path: Path) -> None:
    (first := tmp_path / "a.csv").write_text("group;period;Paid\n1;1;1,5\n")
    (second := tmp_path / "b.csv").write_text("Period,Group,paid\n1,1,1.125\n")
    assert read([first, second], columns=["price=paid"]) == {"a.csv 1": [1.5], "b.csv 1": [1.125]}
    second.write_text("period,group,paid\n1,1,2\n1,1,much\n")
    with pytest.raises(InputError, match=r"line 3 of b\.csv"):
        read([first, second], columns=["price=paid"])
    with pytest.raises(InputError, match="both have the session 'b'"):
        read([OTREE, OTREE[6:]], columns=["price=player.price"])


def test_the_treatments_of_a_session_are_named(tmp_path: Path) -> None:
    (file := tmp_path / "a.xls").write_bytes(ZTREE.encode())
    notes = read_observed(file, Market, sheet="contracts", columns=["price"], where="Price > 0").notes
    assert notes[0] == "read 10 rows, 1 session, 2 groups, 3 periods"
    assert re.search(r'treatments 1, 2, .*where="treatment == 1"', " ".join(notes))


def test_a_condition_can_empty_some_files_but_not_all() -> None:
    deals = pd.DataFrame({"period": [1, 2], "price": [4, 9]})
    found = read_observed([deals, deals[:1]], Market, where="price > 5")
    assert found.frame["price@2"].tolist() == [9]
    assert "file 2 (DataFrame) left out: where excludes all its rows" in found.notes
    with pytest.raises(InputError, match="excludes all"):
        read([deals, deals[:1]], where="price > 9")


@pytest.mark.parametrize(("columns", "words"), [([], "are not weighted"), (["quantity=q"], "are weighted")])
def test_the_note_says_whether_prices_are_weighted(columns: list[str], words: str) -> None:
    deals = pd.DataFrame({"period": 1, "buyer": 1, "seller": 2, "p": [4, 9], "q": [1, 3]})
    notes = read_observed(deals, Market, columns=["price=p", *columns]).notes
    assert [words in note for note in notes if "weighted" in note] == [True]
