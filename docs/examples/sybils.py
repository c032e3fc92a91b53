"""The model of "Does a vote by stake stop a Sybil attack?", in docs/sybils.md."""

from statistics import mean
from typing import Literal

import accord
import mesa

STAKE = 5  # coins of each honest voter
CONTACTS = 4  # honest voters who accept a link from each new identity


class Voter(mesa.Agent):
    """Knows that a claim is true, but follows the majority of itself and its neighbours."""

    def __init__(self, model) -> None:
        super().__init__(model)
        self.stake = 1 if self.is_traitor else STAKE
        self.vote = True
        self.is_fooled = False

    def step(self) -> None:
        balance = 0
        for other in [self, *self.neighbours]:
            weight = other.stake if self.model.count == "stake" else 1
            balance += weight if self.model.hear(self, other, "vote") else -weight
        self.is_fooled = balance < 0


class Poll(accord.Society):
    """An attacker turns each coin of its budget into an identity that denies the claim."""

    def __init__(self, budget: int = 20, count: Literal["heads", "stake"] = "heads", **settings) -> None:
        super().__init__(Voter, **settings)
        self.budget = budget
        self.count = count
        self.voters = [agent for agent in self.at if not agent.is_traitor]
        self.datacollector = mesa.DataCollector({"fooled": Poll.measure_fooled_share})

    def step(self) -> None:
        for _ in range(self.budget):
            self.add_agent(neighbours=self.random.sample(self.voters, CONTACTS), conduct="stubborn(value=0)")
        for voter in self.voters:
            voter.step()
        self.datacollector.collect(self)
        self.running = False

    def measure_fooled_share(self) -> float:
        return mean(float(voter.is_fooled) for voter in self.voters)
