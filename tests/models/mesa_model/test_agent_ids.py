"""The ids of agents that are born after accord has finished a run."""

import mesa
from accord import sweep


class Nursery(mesa.Model):
    def step(self):
        mesa.Agent(self)
        mesa.Agent(self).remove()


def test_a_replayed_model_reuses_no_id_even_of_a_removed_agent():
    model = sweep(Nursery, {"max_steps": 2}, seed=1).replay(0).mesa_model
    model.step()
    assert model.agents.get("unique_id") == [1, 3, 5]
    assert mesa.Agent(Nursery()).unique_id == 1
