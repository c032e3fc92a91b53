"""Models, results and verdicts at the end of a cell."""

import accord
import pytest
from accord.models import Averaging, Generals


@pytest.mark.heavy
def test_a_model_shows_its_settings_its_step_its_verdict_and_a_picture() -> None:
    model = Averaging(network="petersen", traitors=1, rng=3)
    assert "step 0, running" in model._repr_html_()
    html = model.run()._repr_html_()
    for told in (
        "<b>Averaging</b>",
        "network=petersen, traitors=1",
        "seed 3",
        "ended",
        "Agreement",
        "image/png",
    ):
        assert told in html
    assert repr(model) == f"<averaging: seed 3, step {model.clock}, ended>"


@pytest.mark.heavy
def test_a_message_chart_is_a_vector_graphic() -> None:
    model = Generals(rng=1).run()
    assert "image/svg+xml" in model._repr_html_()
    assert model.plot()._repr_svg_().lstrip().startswith("<?xml")
    assert model.plot()._repr_png_() is None
    assert Averaging(network="petersen", rng=1).plot()._repr_png_().startswith(b"\x89PNG")


def test_a_result_shows_its_design_its_counts_and_its_first_rows() -> None:
    result = accord.sweep(
        "averaging", {"traitors": [0, 1], "network": "petersen"}, replicates=4, progress=False
    )
    html = result._repr_html_()
    for told in ("2 points, 4 replicates (8 ok)", "<li>traitors: 0, 1</li>", "<table"):
        assert told in html


def test_texts_cannot_contain_markup() -> None:
    model = Averaging(network="petersen", rng=1).run()
    verdict = model.verdict
    assert "&lt;" not in verdict._repr_html_()
    assert (
        "<script>"
        not in Averaging(network="petersen", traitors=0, placement="given(nodes=[0])", rng=1)._repr_html_()
    )
    assert repr(verdict).startswith("<Verdict: agreement held")
