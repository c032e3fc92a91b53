"""The texts on a society say nothing that only holds in built-in models."""

import accord
import mesa
import pytest


class Clerk(mesa.Agent):
    pass


class Office(accord.Society):
    def __init__(self, liars="fixed", **settings):
        super().__init__(Clerk, **settings)

    def step(self):
        self.agents.set("gain", 1.0)
        self.spread(30, self.at, "quorum", prices=(0, 100))


def write_table(**factors):
    latex = accord.sweep(Office, {"traitors": [1, 2], "max_steps": 1, **factors}).latex()
    return " ".join(latex.replace("\n%", " ").split())


@pytest.mark.parametrize("liars", [["fixed", "moving"], 3])
def test_a_parameter_named_liars_counts_no_faulty_clients(liars):
    result = accord.sweep(Office, {"traitors": 1, "liars": liars, "max_steps": 1})
    assert result.replay(0).scenario.count_traitors_by_parameter() == {"traitors": 1}


def test_a_note_names_the_group_of_the_traitors():
    assert "Traitors are drawn from the group “Clerk”" in write_table(placement="among(Clerk)")


def test_a_note_does_not_say_how_the_user_computes_gains():
    assert "true values" not in write_table()
