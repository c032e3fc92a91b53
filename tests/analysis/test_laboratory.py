"""Observed deals: simulated deals get the columns of their own run, and wrong tables are refused."""

from pathlib import Path
from typing import Any

import accord
import pandas as pd
import pytest
from accord.core.errors import SettingWarning
from accord.models import Market, Negotiation

VALUES = pd.DataFrame(
    {"trader": [1, 1, 2, 3, 3, 4], "side": ["buyer"] * 3 + ["seller"] * 3, "value": [70, 95, 62, 45, 12, 33]}
)
SHOCKED = pd.concat([VALUES.assign(period=1), VALUES.assign(period=3, value=VALUES.value + 20)])
DEALS = pd.DataFrame({"period": [3, 1, 1], "buyer": [2, 1, 1], "seller": [4.0, 3, 3], "price": [70, 40, 60]})


def assert_equal(found: pd.DataFrame, own: pd.DataFrame) -> None:
    pd.testing.assert_frame_equal(found, own[found.columns].reset_index(drop=True), check_dtype=False)


@pytest.mark.parametrize(
    "setting",
    [
        {"valuation": VALUES},
        {"valuation": SHOCKED, "tax": 4},
        {"valuation": VALUES, "ceiling": 50, "tick": 1},
    ],
)
def test_the_deals_of_a_market_get_the_columns_of_their_run(setting: dict[str, Any]) -> None:
    run = Market(**setting, periods=5, shouts=60, rng=2).run()
    deals = pd.DataFrame(run.frame_columns("deals"))
    found = accord.observed_deals("market", deals[::-1], **setting, periods=5)
    assert len(deals) > 3
    assert_equal(found.steps, pd.DataFrame(run.step_columns())[1:])
    assert_equal(found.runs, pd.DataFrame([run.outcome()]))
    assert set(found.steps) == set(run.step_columns())


def test_a_known_market_in_a_file_with_an_empty_period_and_a_loss(tmp_path: Path) -> None:
    DEALS.to_csv(tmp_path / "deals.csv", index=False)
    runs, steps = accord.observed_deals("market", tmp_path / "deals.csv", valuation=VALUES)
    assert steps.efficiency.tolist() == pytest.approx([108 / 137, 0, 29 / 137])
    assert steps.alpha[2] == pytest.approx(100 * 16.5 / 53.5)
    assert (runs.buyer_surplus[0], runs.seller_surplus[0]) == (57, 80)


def test_a_market_without_deals() -> None:
    assert accord.observed_deals(
        "market", DEALS[:0], valuation=VALUES, periods=2
    ).steps.efficiency.tolist() == [
        0,
        0,
    ]


def test_a_row_that_is_left_out_is_named() -> None:
    deals = pd.concat([DEALS, pd.DataFrame({"period": ["Total"], "price": [170]})], ignore_index=True)
    with pytest.warns(SettingWarning, match="total at the end left out"):
        accord.observed_deals("market", deals, valuation=VALUES)


@pytest.mark.parametrize(
    ("deals", "setting", "message"),
    [
        (DEALS.drop(columns="seller"), {}, "no column 'seller'"),
        (DEALS.assign(buyer=8), {}, "row 0: .*buyer '8'"),
        (DEALS.assign(buyer=3), {}, "row 0: '3' is no buyer .*only one side"),
        (DEALS.assign(buyer=2), {}, "row 2: the buyer '2' has no unit left in period 1"),
        (DEALS.assign(period=[1, 0, 2]), {}, "row 1: the period is '0'"),
        (DEALS.assign(period=[1, 1.5, 2]), {}, "write a whole number"),
        (DEALS.assign(period=[1, 2, 20240101]), {}, "number the periods from 1"),
        (DEALS.assign(price=[1, None, 2]), {}, "row 1: the price is ''"),
        (DEALS.assign(ending="breached"), {}, "both traders honoured"),
        (DEALS.assign(ending="yes"), {}, "ending 'yes'"),
        (DEALS, {"periods": 2}, "use periods >= 3"),
        (DEALS, {"valuation": "uniform"}, "need known values"),
        (DEALS, {"trader": "zip"}, "'trader'"),
    ],
)
def test_wrong_markets_are_refused(deals: pd.DataFrame, setting: dict[str, Any], message: str) -> None:
    with pytest.raises(accord.InputError, match=message):
        accord.observed_deals("market", deals, **{"valuation": VALUES, **setting})


@pytest.mark.parametrize(
    "setting",
    [
        {"domain": "flat"},
        {"domain": "items(first=[1, 7, 2], reservation=[9, 4], discount=[0.9, 0.8])"},
        {"domain": "pie(reservation=[0.1, 0.2], discount=0.9)", "discounting": "deals"},
    ],
)
def test_negotiations_get_the_columns_of_their_runs(setting: dict[str, Any]) -> None:
    rules = {"tactic": "random", "rivals": "random", "deadline": 2}
    runs = [Negotiation(**setting, **rules, rng=seed).run() for seed in range(20)]
    deals = pd.concat([pd.DataFrame(run.frame_columns("deals")) for run in runs], ignore_index=True)
    found = accord.observed_deals("negotiation", deals.assign(round=deals.step - 1), **setting).runs
    assert set(found.deals) == {0, 1}
    assert_equal(found, pd.DataFrame([run.outcome() for run in runs]))


def test_negotiations_keep_their_index_and_a_broken_deal_is_none() -> None:
    deals = pd.DataFrame(
        {"share": [0.7, 0.7, None], "ending": ["agreed", "breached", "left"]}, index=[8, 3, 5]
    )
    runs = accord.observed_deals("negotiation", deals, domain="pie(reservation=0.1)").runs
    assert runs.utility.to_dict() == pytest.approx({8: 0.7, 3: 0.1, 5: 0.1})


@pytest.mark.parametrize(
    ("domain", "deals", "message"),
    [
        ("pie", {"share": [0.5, 70]}, "row 1: .*70"),
        ("pie", {"part": [0.5]}, "no column 'share'"),
        ("pie(discount=0.9)", {"share": [0.5]}, "no column 'round'"),
        ("random", {"share": [0.5]}, "not random"),
        ("job-points", {"salary in euros": [45_000], "days of holiday": [None]}, "no value for 'days"),
    ],
)
def test_wrong_negotiations_are_refused(domain: str, deals: dict[str, Any], message: str) -> None:
    with pytest.raises(accord.InputError, match=message):
        accord.observed_deals("negotiation", pd.DataFrame(deals), domain=domain)


def test_a_file_loses_no_negotiation_without_a_deal(tmp_path: Path) -> None:
    file = tmp_path / "talks.csv"
    file.write_text("share\n0.5\n\n0.7\n\n")
    with pytest.raises(accord.InputError, match="rows without a deal would be lost"):
        accord.observed_deals("negotiation", file, domain="pie")
    file.write_text("talk,share\n1,0.5\n2,\n3,0.7\n4,\n")
    assert accord.observed_deals("negotiation", file, domain="pie").runs.deals.tolist() == [1, 0, 1, 0]


def test_a_quantity_counts_as_several_deals() -> None:
    single = DEALS.assign(price=[70, 55, 55])
    found = accord.observed_deals("market", single[:2].assign(Quantity=[1, 2]), valuation=VALUES, tax=3)
    for frame, own in zip(
        found, accord.observed_deals("market", single, valuation=VALUES, tax=3), strict=True
    ):
        assert_equal(frame, own)


def test_each_session_is_a_market(caplog: pytest.LogCaptureFixture) -> None:
    deals = pd.concat([DEALS.assign(session="b"), DEALS[1:2].assign(session="a")]).assign(remark="")
    runs, steps = accord.observed_deals("market", deals, valuation=VALUES)
    assert runs.session.tolist() == ["b", "a"]
    assert steps.efficiency.tolist() == pytest.approx([108 / 137, 0, 29 / 137, 83 / 137])
    assert "read 4 rows, 2 sessions, 2 periods; columns not used: remark" in caplog.text


def test_groups_are_markets_unless_their_traders_differ() -> None:
    assert len(accord.observed_deals("market", DEALS.assign(group=[1, 1, 2]), valuation=VALUES).runs) == 2
    assert len(accord.observed_deals("market", DEALS.assign(group=[1, 2, 2]), valuation=VALUES).runs) == 1


def test_a_raw_file_of_ztree(tmp_path: Path) -> None:
    rows = ["0 3 1 99 1", "1 3 1 40 1", "1 -1 2 10 1", "1 4 2 50 0", "1 3 1 60 1"]
    lines = [
        "globals Period N",
        "contracts Period Seller Buyer P Accepted",
        *(f"contracts {row}" for row in rows),
    ]
    (file := tmp_path / "a.xls").write_text(
        "".join(f"250304_1010 1 {line}\n" for line in lines).replace(" ", "\t")
    )
    options: dict[str, Any] = {"sheet": "contracts", "columns": ["price=p"], "where": "period > 0"}
    with pytest.warns(SettingWarning, match="without both parties.*not accepted"):
        steps = accord.observed_deals("market", file, valuation=VALUES, **options).steps
    assert steps.efficiency.tolist() == pytest.approx([108 / 137])


def test_the_persons_of_a_group_and_round_have_one_negotiation() -> None:
    names = ["group.share", "group.deal", "group.id_in_subsession", "subsession.round_number"]
    talks = pd.DataFrame([(0.7, 1, 1, 1), (0.2, 0, 2, 1), (0.4, 1, 1, 2)] * 2, columns=names)
    columns = ["share=group.share", "accepted=group.deal"]
    runs = accord.observed_deals("negotiation", talks, domain="pie", columns=columns).runs
    assert runs.utility.tolist() == pytest.approx([0.7, 0, 0.4])
    talks.loc[5, "group.share"] = 0.6
    with pytest.raises(accord.InputError, match="row 5: its group has two values of share"):
        accord.observed_deals("negotiation", talks, domain="pie", columns=columns)


def test_a_deal_between_two_steps_has_the_columns_of_a_finer_grid() -> None:
    talks = pd.DataFrame({"Share": [0.73, 0.01]})
    found, fine = (
        accord.observed_deals("negotiation", talks, domain=f"pie(steps={steps})").runs for steps in (10, 100)
    )
    assert found.utility.tolist() == pytest.approx([0.73, 0.01])
    assert_equal(found.drop(columns="utilitarian_distance"), fine)  # every outcome is utilitarian


@pytest.mark.parametrize("others", [{"accepted": "bid"}, {"accepted": None}, {"quantity": None}])
def test_a_column_without_usable_entries_is_left_out(others: dict[str, Any]) -> None:
    with pytest.warns(SettingWarning, match="no usable entries"):
        found = accord.observed_deals("market", DEALS.assign(**others), valuation=VALUES)
    assert_equal(found.runs, accord.observed_deals("market", DEALS, valuation=VALUES).runs)


def test_sessions_that_share_no_period_are_one_market() -> None:
    deals = DEALS.assign(period=[1, 2, 2])
    found = accord.observed_deals("market", deals.assign(session=deals.period), valuation=VALUES)
    assert_equal(found.steps, accord.observed_deals("market", deals, valuation=VALUES).steps)


def test_a_table_without_persons_has_a_negotiation_in_each_row() -> None:
    talks = pd.DataFrame({"share": [0.5, 0.7], "group.id_in_subsession": 1})
    assert accord.observed_deals("negotiation", talks, domain="pie").runs.utility.tolist() == pytest.approx(
        [0.5, 0.7]
    )


@pytest.mark.parametrize("column", ["issue_price", "price"])
def test_the_price_of_a_negotiation_is_a_result(column: str) -> None:
    talks, domain = (
        pd.DataFrame({column: [40, 55.5, None]}),
        "trade(low=0,high=100,steps=100,value=100,cost=0)",
    )
    runs = accord.observed_deals("negotiation", talks, domain=domain).runs
    assert runs.issue_price.fillna(-1).tolist() == [40, 55.5, -1]
    found = accord.fit("negotiation", {"domain": domain, "deadline": 4}, talks, runs=100)
    assert found.observed.frame[column].tolist() == [40, 55.5]


def test_a_group_with_an_absent_member_is_no_failed_negotiation() -> None:
    talks = pd.DataFrame({"group.kept": [0.7, None, None] * 2, "group.id_in_subsession": [1, 2, 3] * 2})
    talks["participant.visited"] = [1, 1, 1, 1, 1, 0]
    options: dict[str, Any] = {"domain": "pie", "columns": ["share=group.kept"]}
    with pytest.warns(
        SettingWarning, match="2 rows left out: groups with.*count as no deal: 1 of 2"
    ) as caught:
        assert accord.observed_deals("negotiation", talks, **options).runs.deals.tolist() == [1, 0]
    where = str(caught[0].message).split('"')[1]
    assert accord.observed_deals("negotiation", talks, where=where, **options).runs.deals.tolist() == [1]
