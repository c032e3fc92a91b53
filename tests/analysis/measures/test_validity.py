"""Validity: honest opinions stay in their initial range under W-MSR, but not under linear averaging."""

from accord import Result
from accord.analysis.measures.validity import validity


def test_by_rule(result: Result) -> None:
    table = validity(result.runs)
    valid = table.set_index("rule")["valid"]
    assert valid["linear"].tolist() == [0] * 4  # two networks and two placements
    assert valid["w-msr"].tolist() == [1] * 4
    assert table["runs"].tolist() == [3] * 12  # runs without traitors do not count
    assert validity.check is not None
    assert not validity.check(table).any()
    assert validity.check(table.assign(valid=0.5)).equals(table["rule"] == "w-msr")
    assert validity.digest(table).columns.tolist() == ["rule", "network", "placement", "traitors=1"]
