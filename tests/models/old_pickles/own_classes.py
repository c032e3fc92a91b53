"""The user's classes in `python311.pickle.xz`. The pickles name this module, so it cannot move."""

import accord
import mesa
from accord.agents import Negotiator


def count_agents(model):
    return len(model.agents)


def read_id(agent):
    return agent.unique_id


def scale_wealth(agent, factor):
    return agent.wealth * factor


class Follower(Negotiator):
    settles = False

    def step(self):
        self.opinion = (self.opinion + max(self.heard.values(), default=self.opinion)) / 2


class Town(accord.Society):
    says = accord.Says(belief=(0.0, 1.0))

    def __init__(self, **settings):
        super().__init__(**settings)
        self.everybody = self.agents
        for agent in self.at:
            agent.belief = self.random.random()
        self.datacollector = mesa.DataCollector({"agents": count_agents}, {"id": read_id})
        self.datacollector.collect(self)

    def step(self):
        for agent in self.agents.shuffle(inplace=True):
            heard = [self.hear(agent, speaker, "belief") for speaker in agent.neighbours]
            agent.belief = (agent.belief + sum(heard)) / 3
        self.datacollector.collect(self)


class Saver(mesa.Agent):
    wealth = 0.0

    def step(self):
        self.wealth += self.random.random()


class Bank(mesa.Model):
    """A plain Mesa model with a warm-up. In each step, a new saver joins and leaves again."""

    def __init__(self, rng=None):
        super().__init__(rng=rng)
        Saver.create_agents(self, 2)
        self.datacollector = mesa.DataCollector(
            {"agents": count_agents}, {"wealth": "wealth", "double": [scale_wealth, [2]]}
        )
        self.step()

    def step(self):
        newcomer = Saver(self)
        self.agents.shuffle_do("step")
        self.datacollector.collect(self)
        newcomer.remove()
