"""What the forms of a sequence chart share."""

from accord.analysis.run_plots.sequences.content import Content
from accord.analysis.run_plots.sequences.lines import Line


def test_a_party_without_a_label_has_its_number_and_equal_times_are_shown_once() -> None:
    lines = tuple(Line(time, "decides", (0,), "decides 1") for time in (1.0, 1.0, 2.5))
    content = Content(lines, parties=(0, 1), traitors=(1,), labels={0: "Ann"})
    assert [content.name(party) for party in content.parties] == ["Ann", "traitor 1"]
    assert content.times == ["1.00", "", "2.50"]
