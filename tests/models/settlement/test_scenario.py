"""The parameters of a settlement: invalid ones are rejected, and the servers get the right number of traitors."""

from typing import Any

import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.models.limits import PARTIES, PLACED, SETTLED, TRADER_PAIRS
from accord.models.market.supply_demand import Schedules
from accord.models.settlement.scenario import SettlementScenario

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(("servers", "traitors", "faulty"), [(4, 0, 0), (7, 6, 1), (7, 11, 3), (2, 0, 0)])
def test_the_same_share_of_servers_as_of_traders_lies(servers: int, traitors: int, faulty: int) -> None:
    assert SettlementScenario(servers=servers, traitors=traitors).voting.traitors == faulty


@pytest.mark.parametrize(
    ("parameters", "reason"),
    [
        ({"network": "ring(n=5)", "valuation": "smith"}, "has 5 nodes, but valuation=smith has 22 traders"),
        ({"valuation": "uniform(low=-5)"}, "payments cannot be negative"),
        ({"network": "ring(n=23)", "valuation": "smith"}, "has 23 nodes"),
        ({"valuation": "uniform(low=-0.5)"}, "payments cannot be negative"),
        ({"valuation": "uniform(redraw=true)"}, "draws new values"),
        ({"tick": 10}, "fewer than two prices"),
        ({"tick": 1e-15}, "too small to count"),
        ({"faulty_servers": 4}, "must be less than servers=4"),
        ({"rule": "voter"}, "random neighbours"),
        ({"traitors": 23}, "traitors <= 22"),
        ({"weights": "uniform"}, "unknown settlement parameter 'weights'"),
        ({"protocol": "bracha"}, "not for this model; use one of"),
        ({"traitors": 1, "conduct": "forging"}, "makes no deals"),
    ],
)
def test_invalid_input_is_rejected_before_the_run(parameters: Any, reason: str) -> None:
    with pytest.raises(InputError, match=reason):
        SettlementScenario(**parameters)


@pytest.mark.parametrize(
    ("valuation", "word"),
    [("common-values", "signals"), ("shocks([smith, shift(smith, demand=0.5)])", "shocks")],
)
def test_values_that_settlement_would_ignore_are_refused(valuation: str, word: str) -> None:
    with pytest.raises(InputError, match=f"has {word}, but"):
        SettlementScenario(valuation=valuation)


def test_a_table_of_parties_needs_no_network() -> None:
    people = pd.DataFrame({"name": [f"trader {number}" for number in range(22)]})
    assert (
        SettlementScenario(parties=people, network=None).network == SettlementScenario(parties=people).network
    )


SMALL = Schedules(values=((7, 6, 5), (4,)), costs=((2,), (3, 8), (6,)), low=2, high=8)


@pytest.mark.parametrize(
    ("parameter", "last", "beyond"),
    [
        ("tick", 6, 6.5),
        ("tick", 2.0**-47, 0.99 * 2.0**-47),
        ("faulty_servers", 3, 5),
    ],  # 4 * 8 * 2**47 = 2**52
)
def test_the_last_valid_value_is_accepted(parameter: str, last: float, beyond: float) -> None:
    SettlementScenario(valuation=SMALL, **{parameter: last})
    with pytest.raises(InputError, match=f"{parameter}="):
        SettlementScenario(valuation=SMALL, **{parameter: beyond})


@pytest.mark.parametrize(("network", "pairs"), [(None, 10), ("path(n=5)", 4)])
def test_the_sizes_of_a_run(network: str | None, pairs: int) -> None:
    placements = {"placement": "worst(draws=4)", "server_placement": "worst(draws=3)"}
    market = "uniform(buyers=2, sellers=3, units=3)"
    scenario = SettlementScenario(valuation=market, network=network, traitors=2, servers=9, **placements)
    placed = (4 + 4) * 2 + (3 + 4) * 9  # each search also has up to four weak spots
    assert scenario.limited_sizes() == {PARTIES: 5, SETTLED: 15, TRADER_PAIRS: pairs, PLACED: placed}
    assert scenario.count_traitors_by_parameter() == {"traitors": 2, "faulty_servers": 3}  # 2 * 9 // 5
    assert scenario.largest_ring() == 2 * 3
    assert scenario.voting.max_events >= 1000 * 9**2 * 5


@pytest.mark.parametrize(
    ("parameter", "accepted", "refused"),
    [
        ("rule", "linear", "voter"),
        ("valuation", "smith", "shocks"),
        ("protocol", "raft", "bracha"),
        ("server_conduct", "crash", "breach"),
        ("conduct", "breach", "forging"),
    ],
)
def test_a_parameter_accepts_only_entries_that_work(parameter: str, accepted: str, refused: str) -> None:
    assert [SettlementScenario.accepts(parameter, entry) for entry in (accepted, refused)] == [True, False]
    assert SettlementScenario.accepts("placement", "first")
    assert SettlementScenario.accepts("network", "ring")


@pytest.mark.parametrize(
    ("parameters", "idle"),
    [
        ({"server_conduct": "crash"}, 0),
        ({"server_conduct": "equivocating(reach=2)"}, 1),
        ({"quorum": False}, 0),
        ({"quorum": False, "server_conduct": "crash"}, 1),
        ({"quorum": False, "server_conduct": "adaptive"}, 1),
        ({"quorum": False, "server_conduct": "honest"}, 0),
        ({"quorum": False, "server_conduct": "crash", "faulty_servers": 0}, 0),
        ({"traitors": 1, "conduct": "ring(active=2)"}, 0),  # a buyer has three units
        ({"traitors": 1, "conduct": "ring(active=3)"}, 1),
        ({"traitors": 1, "conduct": "ring(active=4)"}, 1),
        ({"traitors": 0, "conduct": "ring(active=3)"}, 0),
    ],
)
def test_conducts_that_cannot_act_are_reported(parameters: Any, idle: int) -> None:
    assert (
        len(SettlementScenario(valuation=SMALL, **{"faulty_servers": 1, **parameters}).idle_settings())
        == idle
    )
