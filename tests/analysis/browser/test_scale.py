"""Colour scales: their ends and labels."""

from accord.analysis.browser.scale import build_colour_scale, gradient, label_ends


def test_the_label_of_the_upper_end_is_first() -> None:
    scale = gradient(1, 3, dimension=2, ends=("one", "three"), slack=0.5)
    assert (scale["min"], scale["max"]) == (0.5, 3.5)
    assert scale["text"] == ["three", "one"]
    assert (scale["inRange"]["color"][0], scale["inRange"]["color"][-1]) == ("#440154", "#fde725")


def test_a_scale_is_never_empty() -> None:
    scale = gradient(2, 2, dimension=0, ends=("2", "2"))
    assert scale["min"] < scale["max"]


def test_the_ends_have_no_more_digits_than_the_range_needs() -> None:
    _, scale = build_colour_scale([0.0008338, 0.9887], dimension=0)
    assert (scale["min"], scale["text"]) == (0.000834, ["0.99", "0"])
    assert label_ends(-0.001, 7.26) == ("0", "7.3")
    assert label_ends(2.5, 2.5) == ("2.5", "2.5")


def test_a_single_value_is_neither_high_nor_low() -> None:
    _, scale = build_colour_scale([3, 3], dimension=0)
    assert (scale["text"], set(scale["inRange"]["color"])) == (["3", ""], {"#21918c"})


def test_close_ends_keep_different_labels() -> None:
    assert label_ends(100.00011, 100.00042) == ("100.00011", "100.00042")
