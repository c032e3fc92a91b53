"""Which tactic each party has, whether all parties share one session or each link has its own."""

from pathlib import Path
from typing import Any

import accord
import pytest
from accord.core.errors import InputError
from accord.experiments.result import Result
from accord.models import Negotiation

pytestmark = pytest.mark.quick

THREE = {"domain": "random(parties=3, levels=3)", "network": "complete(n=3)", "deadline": 5}
LINEAR = "time-dependent(beta=1.0)"


def used(**settings: Any) -> list[tuple[str, int, str]]:
    """Return the name, the session and the tactic of each party, as the results show them."""
    columns = Negotiation(**settings, rng=1, record=["parties"]).run().recorded().parties
    rows = zip(columns["label"], columns["table"].tolist(), columns["tactic"], strict=True)
    return list(dict.fromkeys(rows))


def test_each_of_three_parties_has_its_own_tactic() -> None:
    own = {"1": "micro", "2": LINEAR}
    assert used(**THREE, tactic="stubborn", tactics=own) == [
        ("0", 0, "stubborn"),
        ("1", 0, "micro"),
        ("2", 0, LINEAR),
    ]
    model = Negotiation(
        **THREE, tactics={0: "stubborn", 1: "stubborn", 2: "time-dependent(beta=1000)"}, rng=1
    ).run()
    asked = [{offer.outcome for offer in model.tables[0].offers if offer.party == seat} for seat in (0, 1)]
    assert [len(each) for each in asked] == [1, 1]  # the two stubborn parties repeat their best outcome


def test_a_node_has_its_tactic_in_all_its_sessions() -> None:
    links = [("ann", "bob"), ("bob", "carl")]
    assert used(network=links, tactics={"bob": "micro"}, rivals="stubborn") == [
        ("ann", 0, "time-dependent"),
        ("bob", 0, "micro"),
        ("bob", 1, "micro"),
        ("carl", 1, "stubborn"),
    ]


@pytest.fixture
def flat(tmp_path: Path) -> str:
    file = tmp_path / "flat.toml"
    sides = ["[parties.tenant]", "values.rent = [1, 0]", "[parties.landlord]", "values.rent = [0, 1]"]
    file.write_text("\n".join(["[issues]", "rent = { low = 0, high = 4 }", *sides]))
    return str(file)


def test_parties_have_the_names_of_the_domain(flat: str) -> None:
    own = {"landlord": "micro", "tenant": "stubborn"}
    assert used(domain=flat, tactics=own) == [("tenant", 0, "stubborn"), ("landlord", 0, "micro")]
    # with a session for each link, the names are roles, and the tactic of a node comes first
    found = used(domain=flat, network="path(n=3)", tactics={"landlord": "micro", "2": "stubborn"})
    assert found == [
        ("0", 0, "time-dependent"),
        ("1", 0, "micro"),
        ("1", 1, "time-dependent"),
        ("2", 1, "stubborn"),
    ]


@pytest.mark.slow
def test_sweeps_and_replays_accept_the_names(flat: str, tmp_path: Path) -> None:
    factors = {
        "domain": flat,
        "tactics": [{"tenant": "micro"}, "{tenant: stubborn}"],
        "tactics.landlord": ["micro", LINEAR],
    }
    result = accord.sweep("negotiation", factors, record=["parties"], seed=1, out=tmp_path / "out")
    assert result.runs["tactics"].tolist() == ["{tenant: micro}"] * 2 + ["{tenant: stubborn}"] * 2
    found = result.parties.query("step == 0 and label == 'landlord'")["tactic"]
    assert found.tolist() == ["micro", LINEAR] * 2
    other = {**factors, "tactics": [{"tenant": "micro", "landlord": "micro"}, "{tenant: stubborn}"]}
    del other["tactics.landlord"], factors["tactics.landlord"]
    accord.sweep("negotiation", factors, seed=1, out=tmp_path / "other")
    with pytest.raises(InputError, match="tactics"):
        accord.sweep("negotiation", other, seed=1, out=tmp_path / "other")
    again = Result.open(tmp_path / "out").replay(1)
    assert str(again.scenario.tactics) == f"{{tenant: micro, landlord: {LINEAR}}}"
    assert again.recorded().run["deal"] == result.runs["deal"][1]
