"""The panels of the figure `deterrence` share one axis of rules."""

from accord.experiments import sweep


def test_each_mark_is_in_the_row_of_its_rule_if_the_panels_have_other_rules():
    market = {"network": "complete(n=22)", "institution": "call-auction(price_rule=pairs)", "periods": 2}
    points = {"reputation": ["own", "accusers(q=2)"], "traitors": [1, 2], "conduct": "breach"}
    result = sweep(
        "market", market | points, design="paired", control={"conduct": "honest"}, replicates=2, workers=1
    )
    one, two = result.plot("deterrence").axes[:2]
    labels = [label.get_text() for label in one.get_yticklabels()]
    rows = [round(ax.lines[0].get_ydata()[0]) for ax in (one, two)]
    assert [labels[row][:8] for row in rows] == ["Own expe", "Ban by 2"]
