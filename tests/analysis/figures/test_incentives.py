"""The figure of incentives marks the equilibria of the measure."""

import accord
from accord.analysis.figures.incentives import incentives
from accord.analysis.measures import measures


def test_each_setting_has_a_panel_with_its_stable_share():
    factors = {"domain": "pie(steps=10)", "deadline": 10, "conduct": ["bluff(share=0.4)", "bluff(share=0.6)"]}
    bluffers = accord.sweep(
        "negotiation", factors, traitors=[0, 1, 2], replicates=10, seed=2, record=["parties"]
    )
    shares = measures["incentives"].of(bluffers).query("kind == 'stable'")["share"]
    assert len(shares) == 2
    lines = [line for ax in incentives.page(bluffers).axes for line in ax.lines]
    assert [line.get_xdata()[0] for line in lines if line.get_label() == "Stable share"] == shares.tolist()


def test_undecided_equilibria_are_not_marked():
    game = {
        "network": "complete(n=3)",
        "domain": "trade",
        "conduct": "bluff(share=0.5)",
        "traitors": range(4),
    }
    result = accord.sweep("negotiation", game, replicates=2, seed=1, record=["parties"])
    assert measures["incentives"].of(result)["kind"].iloc[-1] == "undecided"
    (ax,) = incentives.page(result).axes
    assert [text.get_text() for text in ax.texts] == ["Equilibria undecided"]
    assert {"Stable share", "Tipping point"}.isdisjoint(line.get_label() for line in ax.lines)
