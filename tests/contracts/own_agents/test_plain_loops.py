"""accord runs the user's code as a plain loop over its agents would. `generated.py` writes the code from a seed."""

from random import Random
from statistics import fmean
from types import SimpleNamespace

import accord
import mesa
import networkx as nx
import numpy as np
import pytest
from accord.agents import Rule
from accord.models import Averaging, PriceLedger

from .generated import (
    generate_liar,
    generate_negotiator,
    generate_rule,
    generate_server,
    generate_shouter,
    inherit,
)

pytestmark = pytest.mark.quick

SEEDS = range(40)
MAX_STEPS = 250
PATIENCE = 60  # far longer than any timer or run of bad luck


def generate_graph(choices):
    return nx.connected_watts_strogatz_graph(choices.randint(5, 7), choices.choice([2, 4]), 0.4, seed=choices)


def derive(code, base):
    return type(code.__name__, (code, base), {})


def create_plain_agent(code, node, **attributes):
    agent = code()
    vars(agent).update(node=node, **attributes)
    return agent


def choose_traitor(choices, graph, code):
    """Return the plain traitor or None, and the settings that give accord the same one."""
    if choices.random() < 0.3:
        return None, {}
    node = choices.randrange(1, len(graph))
    settings = {"traitors": 1, "placement": f"given(nodes=[{node}])", "conduct": derive(code, accord.Traitor)}
    return create_plain_agent(code, node), settings


def loop_over_opinions(graph, opinions, liar, update):
    """Yield the opinions at each step. `update` returns the next opinion of a node."""
    for _ in range(MAX_STEPS + 1):
        yield opinions
        heard = {node: {other: opinions[other] for other in sorted(graph[node])} for node in sorted(graph)}
        if liar:
            liar.opinion = opinions[liar.node]
            for node in sorted(graph[liar.node]):
                heard[node][liar.node] = liar.quote(SimpleNamespace(node=node))
        opinions = [update(node, opinions[node], heard[node]) for node in heard]


def check_opinions(model, course, honest):
    """Compare every step that counts, and the state of the model. The run may have omitted only a rest."""
    record = model.recorded()
    steps = record.run["steps"]
    np.testing.assert_array_equal(record.parties["opinion"].reshape(steps + 1, -1), course[: steps + 1])
    np.testing.assert_array_equal(model.opinions, course[model.steps])

    if model.steps < MAX_STEPS:
        assert model.steps >= steps + PATIENCE - 1
        assert course[-1, honest] == pytest.approx(course[steps, honest], abs=1e-3)


def run_averaging(choices, graph, rule, traitor):
    initial = [choices.random() for _ in graph]
    settings = {"max_steps": MAX_STEPS, "patience": PATIENCE, "record": ["steps", "trajectories"]}
    return Averaging(rule=rule, network=graph, initial=initial, rng=1, **settings, **traitor).run(), initial


@pytest.mark.parametrize("seed", SEEDS)
def test_negotiators_and_traitors(seed):
    choices = Random(seed)  # noqa: S311
    graph, code = generate_graph(choices), generate_negotiator(choices)
    liar, traitor = choose_traitor(choices, graph, generate_liar(choices))
    model, initial = run_averaging(choices, graph, derive(code, accord.Negotiator), traitor)

    agents = [create_plain_agent(code, node) for node in sorted(graph)]
    honest = [node for node in sorted(graph) if not (liar and liar.node == node)]

    def update(node, opinion, heard):
        spoken = {other: quote for other, quote in heard.items() if quote is not None}
        vars(agents[node]).update(opinion=opinion, heard=spoken)
        agents[node].step()
        return agents[node].opinion

    course, acts = [], []
    for opinions in loop_over_opinions(graph, initial, liar, update):
        course.append(opinions)
        acts.append(fmean(agents[node].acts for node in honest))

    check_opinions(model, np.array(course), honest)
    run = model.recorded().run
    assert (run["turns"], run["acts"]) == pytest.approx((run["steps"], acts[run["steps"]]))


@pytest.mark.parametrize("seed", SEEDS)
def test_rules_and_traitors(seed):
    choices = Random(seed)  # noqa: S311
    graph, code = generate_graph(choices), generate_rule(choices)
    liar, traitor = choose_traitor(choices, graph, generate_liar(choices))
    code.restart()
    model, initial = run_averaging(choices, graph, derive(code, Rule)(), traitor)

    def update(node, opinion, heard):
        return code()(opinion, np.array([*heard.values()], dtype=float), None)

    code.restart()
    course = np.array([*loop_over_opinions(graph, initial, liar, update)])
    check_opinions(model, course, [node for node in graph if not (liar and liar.node == node)])


class PlainServer:
    decision = None
    is_witness = False

    def decide(self, price):
        self.decision = price

    def say(self, price):
        self.said.append(price)


def loop_over_servers(graph, servers, liar):
    """Yield the number of honest messages after each round. Liars begin a round before the others."""
    inboxes, messages = {node: [] for node in graph}, 0
    for round_number in range(1, MAX_STEPS + 1):
        arriving = {node: [] for node in graph}
        for server in servers:
            if round_number == 1 and server is not liar:
                continue
            server.inbox, server.said = inboxes[server.node], []
            server.step()
            for price in server.said:
                for node in (server.node, *graph[server.node]):
                    arriving[node].append(SimpleNamespace(sender=server.node, value=price))
                messages += 0 if server is liar else graph.degree[server.node]
        inboxes = arriving
        yield messages


@pytest.mark.parametrize("seed", SEEDS)
def test_servers_and_traitors(seed):
    choices = Random(seed)  # noqa: S311
    graph, code, shouter = generate_graph(choices), generate_server(choices), generate_shouter(choices)
    marker, traitor = choose_traitor(choices, graph, shouter)
    liar = marker and create_plain_agent(derive(shouter, PlainServer), marker.node)
    witnesses = [node for node in (0, 2) if not (liar and liar.node == node)]
    settings = {"witnesses": witnesses, "patience": PATIENCE, "max_steps": MAX_STEPS, **traitor}
    model = PriceLedger(mechanism=derive(code, accord.Server), network=graph, rng=1, **settings).run()
    run = model.recorded().run

    servers = [
        create_plain_agent(
            derive(code, PlainServer), node, opinion=run["price"], is_witness=node in witnesses
        )
        for node in sorted(graph)
    ]
    if liar:
        servers[liar.node] = liar
    honest = [server for server in servers if server is not liar]
    learners = [server for server in honest if not server.is_witness]

    rounds = loop_over_servers(graph, servers, liar)
    messages = [next(rounds) for _ in range(run["steps"])][-1]
    assert (run["messages"], run["acts"]) == pytest.approx(
        (messages, fmean(server.acts for server in honest))
    )

    list(rounds)
    assert run["true_share"] == fmean(server.decision == run["price"] for server in learners)
    assert run["false_share"] == fmean(server.decision == 1000 for server in learners)


@pytest.mark.parametrize("seed", SEEDS)
def test_a_society(seed):
    choices = Random(seed)  # noqa: S311
    graph, code, lying = generate_graph(choices), generate_negotiator(choices), generate_liar(choices)
    initial = [choices.random() for _ in graph]
    bases = choices.choice([(code, mesa.Agent), (type("Person", (code, mesa.Agent), {}),)])
    kind = inherit(choices, type("Farmer", bases, {}))

    class Liar(accord.Traitor):
        def quote(self, listener):
            liar.opinion = self.opinion
            return liar.quote(listener)

    def play(agents, hear):
        for agent, opinion in zip(agents, initial, strict=True):
            agent.opinion = opinion
        for _ in range(30):
            for agent in agents:
                heard = {other: hear(agent, agents[other]) for other in sorted(graph[agent.node])}
                agent.heard = {other: quote for other, quote in heard.items() if quote is not None}
                agent.step()
        return [(agent.opinion, agent.turns, agent.acts) for agent in agents]

    def hear_in_loop(listener, speaker):
        return Liar.quote(speaker, listener) if speaker.node == 0 else speaker.opinion

    liar = create_plain_agent(lying, 0)
    expected = play([create_plain_agent(code, node) for node in sorted(graph)], hear_in_loop)

    liar = create_plain_agent(lying, 0)
    town = accord.Society(kind, network=graph, traitors=1, placement="first", conduct=Liar, rng=1)
    assert play(town.at, lambda listener, speaker: town.hear(listener, speaker, "opinion")) == expected
