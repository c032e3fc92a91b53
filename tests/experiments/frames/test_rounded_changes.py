"""A change that is only a rounding error is 0."""

import accord
import mesa
import pytest


class Payer(mesa.Agent):
    pass


class Transfers(accord.Society):
    """If node 0 is a traitor, node 3 pays nodes 1 and 2, and also loses `loss`."""

    def __init__(self, start=0.0, loss=0.0, has_classes=False, **settings):
        super().__init__(lambda node, data: Payer if has_classes and node == 3 else mesa.Agent, **settings)
        self.agents.set("gain", start)
        self.loss = loss

    def step(self):
        if self.at[0].is_traitor:
            self.at[0].gain = (self.at[0].gain + 0.3) - 0.3
            self.at[1].gain += 0.1
            self.at[2].gain += 0.2
            self.at[3].gain -= 0.3 + self.loss


def test_transfers_cancel_but_a_small_loss_stays():
    factors = {
        "start": [0.0, 0.1, -70.3],
        "loss": [0.0, 3e-8],
        "has_classes": [False, True],
        "traitors": [0, 1],
    }
    settings = {"network": "ring(n=4)", "placement": "first", "conduct": "honest", "max_steps": 1}
    result = accord.sweep(Transfers, factors | settings, record=["parties"]).select(traitors=1)
    assert result.select(loss=0.0).runs["honest_change"].tolist() == [0] * 6
    assert result.select(loss=3e-8).runs["honest_change"].tolist() == pytest.approx([-1e-8] * 6, rel=1e-4)
    assert result.runs["traitor_change"].tolist() == [0] * 12
    assert result.to_pandas("nodes").query("is_traitor")["change"].tolist() == [0] * 12
