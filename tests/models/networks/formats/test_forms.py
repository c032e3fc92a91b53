import re

import pytest
from accord.models.networks.formats.forms import Hole, form_at

KNOWN = {"edge": ["directed"], "data": ["key"]}
EDGE = """\n <edge source="a" id='7' directed="true" note="">\n  <data key="w">0.5</data>\n </edge>"""


def test_holes_events_and_lines() -> None:
    form = form_at(f"<graph>{EDGE}<edge/>", 7, KNOWN)
    assert form is not None
    assert re.findall(form.pattern, EDGE + EDGE.replace("0.5", "1 2")) == [
        ("a", "7", "0.5"),
        ("a", "7", "1 2"),
    ]
    assert (form.holes, form.breaks_before, form.breaks) == (3, 1, 3)
    assert form.events == (
        ("edge", {"source": "…", "id": "…", "directed": "true", "note": ""}),
        ("data", {"key": "w"}),
        ("data", "…"),
        ("edge", ""),
    )
    weight = form.events[2][1]
    assert isinstance(weight, Hole)
    assert weight.number == 2


@pytest.mark.parametrize(
    ("old", "new"),
    [
        *(('"a"', f'"{value}"') for value in ("", "&amp;", "a\tb", "a\nb", "<", "\x01", "\uffff", '"')),
        *(("0.5", text) for text in ("", " 1", "1\u00a0", "]]>", "&#49;", "1<!-- -->")),
        ('"w"', '"v"'),
        ("true", "false"),
    ],
)
def test_a_hole_matches_only_values_that_xml_takes_literally(old: str, new: str) -> None:
    form = form_at(EDGE, 0, KNOWN)
    assert form is not None
    assert not re.match(form.pattern, EDGE.replace(old, new))


@pytest.mark.parametrize(
    "text",
    [
        '<edge source="a"><other/></edge>',
        '<edge source="a"><edge source="b"/></edge>',
        '<edge source="a"><data/>text</edge>',
        '<edge source="a&amp;b"/>',
        '<edge source="a">',
        '<edge source=""/>',
    ],
)
def test_elements_without_a_form(text: str) -> None:
    assert form_at(text, 0, KNOWN) is None
