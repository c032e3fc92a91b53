"""A user's server gets a warning if it holds a price that its ledger does not show."""

import accord
import pytest
from accord.agents import SettingWarning

PATH = {"network": "path(n=3)", "witnesses": [[0]]}


class Undecided(accord.Server):
    settles = True

    def step(self):
        if self.is_witness:
            self.say(self.opinion)
        elif self.inbox:
            self.opinion = self.inbox[0].value


class Fickle(accord.Server):
    settles = True

    def step(self):
        if self.is_witness:
            self.say(self.opinion)
        elif self.inbox:
            self.decide(1)
            self.decide(self.inbox[0].value)


class Forgetful(accord.Server):
    converges = settles = True

    def step(self):
        self.opinion = 1


@pytest.mark.parametrize("ending", [{"patience": 2}, {"max_steps": 3}])
@pytest.mark.parametrize(
    ("server", "warning"),
    [
        (Undecided, "never decided.*converges = True"),
        (Fickle, "different prices in one step"),
        (Forgetful, "witness of the class Forgetful ended with a false price"),
    ],
)
def test_a_sweep_warns_of_a_price_that_is_not_judged(server, warning, ending):
    with pytest.warns(SettingWarning, match=warning):
        accord.sweep("price-ledger", {**PATH, **ending, "mechanism": server})
