"""The charts of a run and of a pinned run have the same colours."""

from accord.analysis.browser.scale import build_colour_scale
from accord.analysis.browser.shared_colours import have_same_colours, share_colours


def draw_values(*values):
    _, scale = build_colour_scale(values, dimension=2)
    return {"visualMap": scale}


def test_a_gradient_covers_both_runs():
    charts = draw_values(3, 25), draw_values(1, 6)
    assert not have_same_colours(*charts)
    assert share_colours(*charts) == (draw_values(1, 25), draw_values(1, 25))


def test_a_category_has_one_colour_in_both_runs():
    charts = draw_values("ill", "well"), draw_values("dead", "ill")
    assert not have_same_colours(*charts)
    first, second = share_colours(*charts)
    assert first == second
    assert first["visualMap"]["categories"] == ["ill", "well", "dead"]
    assert len(set(first["visualMap"]["inRange"]["color"])) == 3
    assert have_same_colours(first, charts[0])


def test_numbers_and_categories_share_no_scale():
    assert not have_same_colours(*share_colours(draw_values(1, 2), draw_values("ill")))


def test_a_longer_gradient_keeps_its_name():
    named = {"visualMap": draw_values(1, 6)["visualMap"] | {"text": ["wealth\n6", "1"]}}
    first, _ = share_colours(named, draw_values(3, 25))
    assert first["visualMap"]["text"] == ["wealth\n25", "1"]
