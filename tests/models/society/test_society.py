"""Societies: known answers, the results of sweeps, and refusals. The statistical tests allow four standard errors."""

from itertools import product
from pathlib import Path
from typing import Any

import accord
import mesa
import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord import InputError, Society
from accord.agents.conducts import Conduct, View
from accord.analysis.measures import measures
from accord.analysis.runs.headlines import find_headlines
from accord.core.errors import SettingWarning

pytestmark = pytest.mark.quick

PIE = {"domain": "pie(size=24, steps=24)", "tactic": "time-dependent(beta=1)", "deadline": 24}


class Bazaar(Society):
    """Neighbours divide a pie of 24, as in the study `bluffs`."""

    def __init__(self, max_steps: int = 1, **settings: Any) -> None:
        super().__init__(mesa.Agent, **settings)
        self.datacollector = mesa.DataCollector()

    def step(self) -> None:
        for buyer, seller in self.links():
            buyer.tactic, seller.tactic = "time-dependent(beta=1)", None
            if sale := accord.bargain(buyer, seller, 24, 0, prices=(0, 24), steps=24, deadline=24):
                buyer.gain += 24 - (sale.price or 0)
                seller.gain += sale.price


class Means(Society):
    """All agents take the mean of what they hear, as in `Averaging(weights="uniform")`."""

    def __init__(self, max_steps: int = 5, **settings: Any) -> None:
        super().__init__(mesa.Agent, **settings)
        for agent in self.at:
            agent.opinion = agent.node / (len(self.at) - 1)
        self.datacollector = mesa.DataCollector({"mean": Means.mean})

    def mean(self) -> float:
        return float(np.mean([agent.opinion for agent in self.at if not agent.is_traitor]))

    def step(self) -> None:
        heard = [[self.hear(agent, other, "opinion") for other in agent.neighbours] for agent in self.at]
        for agent, quotes in zip(self.at, heard, strict=True):
            opinions = [agent.opinion, *(agent.opinion if quote is None else quote for quote in quotes)]
            agent.opinion = sum(opinions) / len(opinions)
        self.datacollector.collect(self)


class Naming(Society):
    def __init__(self, conduct: Any = "stubborn(value=1)", **settings: Any) -> None:
        super().__init__(mesa.Agent, conduct=conduct, **settings)
        self.agents.set("words", (0,)).set("word", 0)
        self.datacollector = mesa.DataCollector({"old": Naming.old})

    def old(self) -> float:
        return sum(agent.words == (0,) and not agent.is_traitor for agent in self.at) / len(self.at)

    def step(self) -> None:
        for speaker, listener in self.meetings():
            speaker.word = self.random.choice(speaker.words)
            word = self.hear(listener, speaker, "word")
            listener.word, listener.words = (word, (word,)) if word in listener.words else (1 - word, (0, 1))
            if self.hear(speaker, listener, "word") == word:
                speaker.words = (word,)
        self.datacollector.collect(self)


def sweep(model: Any, factors: dict[str, Any], **options: Any) -> accord.Result:
    result = accord.sweep(model, factors, seed=1, progress=False, **options)
    assert (result.runs["status"] == "ok").all(), result.runs["traceback"].dropna().iloc[0]
    return result


def with_values(name: str, values: Any, **settings: Any) -> Society:
    society = Society(**{"network": f"path(n={len(values)})", "rng": 1, **settings})
    for agent, value in zip(society.at, values, strict=True):
        setattr(agent, name, value)
    return society


# Known answers ------------------------------------------------------------------------------------


@pytest.mark.heavy_except("highest-degree")
@pytest.mark.parametrize("placement", ["random", "highest-degree", "worst(draws=3)"])
@pytest.mark.slow
def test_gains_and_traitors_are_those_of_a_negotiation(placement: str) -> None:
    shared = {"network": "watts-strogatz(k=4, p=0.3)", "network.n": 9, "traitors": [0, 3]}
    shared |= {"placement": placement, "conduct": "bluff", "conduct.share": 0.6}
    own, known = sweep(Bazaar, shared, replicates=2), sweep("negotiation", shared | PIE, replicates=2)
    columns = ["traitor_nodes", "nodes", "edges", "honest_gain", "traitor_gain"]
    pd.testing.assert_frame_equal(own.runs[columns], known.runs[columns])


@pytest.mark.heavy
def test_incentives_and_liars_are_those_of_a_negotiation() -> None:
    shared = {"network": "ring(n=4)", "traitors": [*range(5)], "conduct": "bluff(share=0.6)"}
    options = {"replicates": 2, "record": ["parties"], "control": {"conduct": "honest"}}
    own, known = sweep(Bazaar, shared, **options), sweep("negotiation", shared | PIE, **options)
    for name, columns in {
        "incentives": ["kind", "temptation", "share"],
        "liars": ["honest_change", "traitor_change"],
    }.items():
        pd.testing.assert_frame_equal(measures[name].of(own)[columns], measures[name].of(known)[columns])
    assert not {"caught", "honest_due", "traitor_due", "surplus"} & {*own.runs, *measures["liars"].of(own)}


@pytest.mark.slow
def test_lies_are_those_of_averaging() -> None:
    lies = ["stubborn", "extreme", "drift", "equivocating", "colluding", "plausible", "silent", "honest"]
    shared = {"network": "barabasi-albert(n=12, m=2)", "traitors": 2, "conduct": lies, "max_steps": 5}
    known = sweep("averaging", shared | {"weights": "uniform", "initial": "ramp"}, replicates=2)
    with pytest.warns(SettingWarning, match="range that was guessed"):
        own = sweep(Means, shared, replicates=2)
    np.testing.assert_allclose(own.runs["mean"], known.runs["final_mean"], atol=1e-12)


@pytest.mark.slow
def test_a_committed_minority_wins_above_its_tipping_point() -> None:
    """In the mean field of Xie et al. (2011), 0.827 keep the old word at 7 %, and nobody does above 9.8 %."""
    steps = sweep(Naming, {"network": "complete(n=400)", "traitors": [28, 48], "max_steps": 100}).steps
    late = steps[steps["step"] > 40].groupby("run")["old"]
    assert late.mean()[0] == pytest.approx(0.827, abs=0.04)
    assert late.last()[1] == 0


@pytest.mark.heavy_except("0.9-0.09-0.03")
@pytest.mark.parametrize(
    ("phi", "largest", "error"), [(0.3, 0.75, 0.2), (0.6, 0.13, 0.06), (0.9, 0.09, 0.03)]
)
@pytest.mark.slow
def test_the_largest_group_of_holme_and_newman(phi: float, largest: float, error: float) -> None:
    """The sizes come from a separate simulation of their model."""
    sizes = []
    for seed in range(4):
        society = Society(network="gnm(n=200, m=400, connected=any)", rng=seed)
        for agent in society.at:
            agent.opinion = society.random.randrange(20)
        while any(one.opinion != other.opinion for one, other in society.links()):
            for one, other in society.meetings():
                if society.random.random() < phi:
                    society.rewire(
                        one, other, society.random.choice([a for a in society.at if a.opinion == one.opinion])
                    )
                else:
                    one.opinion = society.hear(one, other, "opinion")
        assert sum(len(agent.neighbours) for agent in society.at) == 800
        sizes.append(np.bincount(society.agents.get("opinion")).max() / 200)
    assert np.mean(sizes) == pytest.approx(largest, abs=error)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rule", "shares"),
    [
        ("fermi", [0.5 / (1 + np.exp(0.7)), 0.5 / (1 + np.exp(-2.1))]),
        ("death-birth", [1 / (1 + np.exp(2.8)), 1 / (1 + np.exp(-2.8))]),
        ("proportional", [1 / 8, 5 / 8]),
        ("best", [0, 1]),
    ],
)
def test_the_probability_of_copying_each_neighbour(rule: Any, shares: list[float]) -> None:
    society, copies = with_values("gain", [1, 2, 5]), []
    for _ in range(5000):
        for agent in society.at:
            agent.trait = agent.node
        society.imitate("trait", by="gain", rule=rule, strength=0.7)
        copies.append(society.at[1].trait)
    assert [copies.count(0) / 5000, copies.count(2) / 5000] == pytest.approx(shares, abs=0.028)


def takeovers(society: Society, starts: list[list[int]], payoff: Any, *, at_once: bool, **how: Any) -> float:
    """Return the share of the initial states from which the trait 1 spreads to all agents."""
    wins = 0
    for start in starts:
        for agent, trait in zip(society.at, start, strict=True):
            agent.trait = trait
        while len({agent.trait for agent in society.at}) > 1:
            society.imitate(
                "trait", by=payoff, agents=None if at_once else [society.random.choice(society.at)], **how
            )
        wins += society.at[0].trait
    return wins / len(starts)


@pytest.mark.parametrize(
    ("network", "benefit", "strength", "exact"),
    [("ring(n=8)", 1.5, 0.2, 0.0638), ("ring(n=8)", 6, 0.2, 0.2328), ("star(n=8)", 6, 0, 0.5)],
)
@pytest.mark.slow
def test_the_fixation_of_one_helper(network: str, benefit: float, strength: float, exact: float) -> None:
    """A helper pays 1 for each neighbour's benefit (Ohtsuki et al. 2006). The answers come from the Markov chain."""

    def payoff(agent: Any) -> float:
        return float(sum(benefit * other.trait - agent.trait for other in agent.neighbours))

    society, starts = Society(network=network, rng=1), [[1] + [0] * 7] * 600
    share = takeovers(society, starts, payoff, at_once=False, rule="death-birth", strength=strength)
    assert share == pytest.approx(exact, abs=4 * np.sqrt(exact * (1 - exact) / 600))


@pytest.mark.parametrize(
    ("rule", "at_once", "exact"), [("fermi", True, 0.985), ("death-birth", False, 0.032)]
)
@pytest.mark.slow
def test_the_rule_decides_whether_bluffers_take_over(rule: str, at_once: bool, exact: float) -> None:
    """The answers come from the Markov chain of five bluffers on a ring of ten, in which the lower node buys."""
    gains = {}
    for bluffs in product((0, 1), repeat=2):
        pair = Bazaar(network="path(n=2)", rng=1)
        for agent, bluff in zip(pair.at, bluffs, strict=True):
            agent.conduct = "bluff(share=0.6)" if bluff else None
        pair.step()
        gains[bluffs] = pair.agents.get("gain")

    def payoff(agent: Any) -> float:
        buys = (gains[agent.trait, other.trait][0] for other in agent.neighbours if other.node > agent.node)
        sells = (gains[other.trait, agent.trait][1] for other in agent.neighbours if other.node < agent.node)
        return float(sum(buys) + sum(sells))

    society = Society(network="ring(n=10)", rng=1)
    starts = [society.random.sample([0, 1] * 5, 10) for _ in range(200)]
    share = takeovers(society, starts, payoff, at_once=at_once, rule=rule, strength=0.3)
    assert share == pytest.approx(exact, abs=4 * np.sqrt(exact * (1 - exact) / 200))


# The methods --------------------------------------------------------------------------------------


def test_imitation_reads_before_it_writes_and_copies_containers() -> None:
    society = with_values("gain", [1, 2, 3, 3])
    for agent in society.at:
        agent.trait = {"friends": [agent]}
    society.imitate(["trait"], by="gain", rule="best")
    assert [agent.trait["friends"][0].node for agent in society.at] == [1, 2, 2, 3]  # node 3 stays in a tie
    assert society.at[1].trait["friends"] is not society.at[2].trait["friends"]
    assert society.agents.get("gain") == [1, 2, 3, 3]


@pytest.mark.parametrize("rule", ["fermi", "death-birth", "proportional", "best"])
def test_each_agent_draws_two_numbers_even_without_neighbours(rule: Any) -> None:
    society, other = with_values("gain", [0, 1e6, 5]), mesa.Model(rng=1)
    society.rewire(society.at[2], society.at[1], None)
    society.imitate("gain", by="gain", rule=rule)
    assert society.random.random() == [other.random.random() for _ in range(7)][-1]
    assert society.at[2].gain == 5
    assert all(2 not in (one.node, two.node) for one, two in society.meetings(50))


def test_a_conduct_spreads_but_the_traitors_stay_the_same() -> None:
    society = with_values("gain", [1, 2, 7], traitors=1, placement="last", conduct="extreme(reach=2)")
    first, second, _ = society.at
    assert society.hear(first, second, "gain") == 2  # this fixes the honest range from 1 to 2
    society.imitate("conduct", by="gain", rule="best")
    first.gain = -50
    with pytest.warns(SettingWarning, match="range that was guessed"):
        assert society.hear(first, second, "gain") == 4
    assert society.agents.get("is_traitor") == [False, False, True]
    second.conduct = "stubborn"
    assert society.hear(first, second, "gain") == 2


def test_a_constant_conduct_can_tell_each_listener_something_else() -> None:
    class Split(Conduct):
        is_constant = True

        def quote(self, view: View) -> Any:
            return view.turn

    society = with_values("gain", [5, 6, 7], traitors=1, placement="highest-degree", conduct=Split())
    assert [society.hear(agent, society.at[1], "gain") for agent in society.at[1].neighbours] == [0, 1]


@pytest.mark.parametrize(
    ("call", "message"),
    [
        (lambda s: s.imitate("gain", by="gain", rule="femri"), "fermi"),
        (lambda s: s.imitate("gain", by="gain", rule="proportional"), "payoff -1"),
        (lambda s: s.imitate("gain", by=lambda _: np.nan, rule="best"), "finite"),
        (lambda s: s.imitate("gain", by="gain", rule="fermi", strength=np.inf), "strength"),
        (lambda s: s.imitate("is_traitor", by="gain", rule="best"), "belongs to the node"),
        (lambda s: s.hear(*s.at[:2], "price"), "has no price"),
        (lambda s: s.rewire(s.at[0], s.at[2], None), "not a neighbour"),
        (lambda s: s.rewire(s.at[0], s.at[1], mesa.Agent(s)), "with a node"),
        (lambda s: next(s.meetings(0.5)), "whole number"),
        (lambda _: Society(netwrok="ring"), "network"),
        (lambda _: Society(traitors=1, placement="worst"), "accord.sweep"),
    ],
)
def test_invalid_calls_are_refused_and_change_nothing(call: Any, message: str) -> None:
    society = with_values("gain", [-1, 2, 3])
    with pytest.raises(InputError, match=message):
        call(society)
    assert (society.agents.get("gain", handle_missing="default")[:3], len(society.links())) == ([-1, 2, 3], 2)


# Agents, networks and results ---------------------------------------------------------------------


def test_agents_know_their_node_in_their_constructor() -> None:
    class Firm(mesa.Agent):  # type: ignore[misc]
        def __init__(self, model: Any) -> None:
            super().__init__(model)
            self.seen = (
                self.unique_id,
                self.label,
                self.data["stake"],
                str(self.conduct),
                self.neighbours[0].label,
            )
            self.clerk = mesa.Agent(model)

    people = pd.DataFrame({"name": [*"ABC"], "stake": [5, 3, 1]})
    society = Society(Firm, parties=people, conduct={"B": "breach"}, rng=1)
    assert [firm.seen for firm in society.at] == [
        (0, "A", 5, "None", "B"),
        (1, "B", 3, "breach", "A"),
        (2, "C", 1, "None", "A"),
    ]
    assert [firm.clerk.unique_id for firm in society.at] == [3, 4, 5]
    society.at[0].clerk.remove()


@pytest.mark.slow
@pytest.mark.parametrize("source", ["parties", "network"])
def test_conducts_by_role(source: str, caplog: pytest.LogCaptureFixture) -> None:
    roles = {"ann": "supplier", "bob": "shop", "cy": None, "dee": "supplier", "eve": "supplier"}
    graph = nx.complete_graph(roles)
    nx.set_node_attributes(graph, {name: role for name, role in roles.items() if role}, "role")
    table = pd.DataFrame({"name": [*roles], "role": [*roles.values()]})
    given = {source: graph if source == "network" else table}
    conduct = {"supplier": "breach", "dee": "bluff"}
    society = Society(**given, conduct=conduct, rng=1)
    assert [str(agent.conduct) for agent in society.at] == ["breach", "None", "None", "bluff", "breach"]
    result = sweep(Bazaar, {source: [given[source]], "conduct": "{supplier: breach}"})
    assert result.runs["traitor_nodes"].tolist() == ["ann dee eve"]
    assert result.replay(0).node_roles == ["supplier", "shop", "", "supplier", "supplier"]
    assert "no parameter reads" not in caplog.text
    with pytest.raises(InputError, match="supplier"):
        Society(**given, conduct={"suplier": "breach"})


def test_an_agent_cannot_erase_its_conduct() -> None:
    class Forgetful(mesa.Agent):  # type: ignore[misc]
        def __init__(self, model: Any) -> None:
            super().__init__(model)
            self.conduct = None

    with pytest.raises(InputError, match="a traitor's conduct"):
        Society(Forgetful, traitors=1)


def test_results_have_the_present_links_and_a_last_row_for_each_node() -> None:
    class Moving(Society):
        def __init__(self, network: Any = "path", **settings: Any) -> None:
            super().__init__(mesa.Agent, network=network, **settings)
            mesa.Agent(self)  # an observer
            self.datacollector = mesa.DataCollector(agent_reporters={"id": "unique_id"})
            self.datacollector.collect(self)

        def step(self) -> None:
            first, second, third = self.at
            self.rewire(first, second, third)
            self.rewire(third, None, first)
            self.rewire(second, None, second)
            third.gain += 6

    result = sweep(Moving, {"parties": pd.DataFrame({"name": [*"ABC"]}), "max_steps": 1}, record=["parties"])
    assert result.runs[["edges", "honest_gain"]].to_numpy().tolist() == [[4, 2]]
    rows = result.parties[["step", "party", "label"]].to_numpy().tolist()
    assert rows == [[0, 0, "A"], [0, 1, "B"], [0, 2, "C"], [0, 3, ""], [1, 0, "A"], [1, 1, "B"], [1, 2, "C"]]
    np.testing.assert_array_equal(result.parties["gain"], [*[np.nan] * 4, 0, 0, 6])
    assert sorted(result.replay(0).network.to_networkx().edges) == [(0, 2), (1, 2)]


@pytest.mark.parametrize(("factor", "gains"), [(1, [1, 2]), (10, [np.nan, 2])])
def test_a_reporter_named_gain_counts_only_if_it_reports_the_gain(factor: int, gains: list[float]) -> None:
    class Saving(Society):
        def __init__(self, **settings: Any) -> None:
            super().__init__(mesa.Agent, **settings)
            self.datacollector = mesa.DataCollector(
                agent_reporters={"gain": lambda agent: factor * agent.gain}
            )

        def step(self) -> None:
            self.at[0].gain += 1
            self.datacollector.collect(self)

    parties = sweep(Saving, {"max_steps": 2}, record=["trajectories"]).parties.query("party == 0")
    np.testing.assert_array_equal(parties["gain"], gains)
    assert parties.get("gain_reported", parties["gain"]).tolist() == [factor, 2 * factor]


@pytest.mark.slow
def test_a_file_with_names_and_weights(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    (file := tmp_path / "links.csv").write_text("source,target,weight\nann,bob,2\nbob,eve,5\n")
    result = sweep(Bazaar, {"network": str(file), "conduct": {"eve": "bluff(share=0.6)"}})
    assert result.runs[["traitor_nodes", "honest_gain", "traitor_gain"]].to_numpy().tolist() == [
        ["eve", 14, 20]
    ]
    assert result.replay(0).mesa_model.initial_network.adjacency[1, 2] == 5
    assert "imitate ignore them" in caplog.text


def test_isolated_nodes_stay_and_arcs_become_links() -> None:
    graph = nx.DiGraph([("a", "b"), ("b", "a")])
    graph.add_node("c")
    with pytest.warns(SettingWarning, match="ignores directions"):
        runs = sweep(Bazaar, {"network": [graph], "network.connected": "any"}).runs
    assert runs[["nodes", "edges", "honest_gain"]].to_numpy().tolist() == [[3, 1, 8]]


class Fixed(Society):
    def __init__(self, **settings: Any) -> None:
        super().__init__(mesa.Agent, network="ring", **settings)


class Dropping(Society):
    def __init__(self, traitors: int = 0, **settings: Any) -> None:
        super().__init__(mesa.Agent, **settings)


class Changing(Society):
    def __init__(self, traitors: int = 0, **settings: Any) -> None:
        super().__init__(mesa.Agent, traitors=min(traitors, 2), **settings)


class Clashing(Society):
    def __init__(self, topology: str = "ring", **settings: Any) -> None:
        super().__init__(mesa.Agent, **settings)


@pytest.mark.parametrize(
    ("model", "factors", "message"),
    [
        (Bazaar, {"traitors": [1, 11]}, "traitors <= 10"),
        (Bazaar, {"network": "gnm(n=6, m=9)", "traitors": 7}, "traitors <= 6"),
        (Bazaar, {"network": "failing(of=ring)"}, "changing links"),
        (Bazaar, {"triators": 1}, "traitors"),
        (Fixed, {}, "does not take network"),
        (Clashing, {}, "rename"),
    ],
)
def test_refusals_come_before_the_first_run(model: Any, factors: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError, match=message):
        accord.sweep(model, factors, progress=False)


@pytest.mark.slow
@pytest.mark.parametrize(("model", "fault"), [(Dropping, "drops"), (Changing, "changes")])
def test_a_society_that_alters_a_setting_fails_in_its_first_run(model: Any, fault: str) -> None:
    run = accord.sweep(model, {"traitors": 3}, progress=False).runs.iloc[0]
    assert run["status"] == "failed"
    assert f"{fault} traitors, so the results would describe other runs" in run["error"]


def test_a_sweep_calls_the_constructor_once_for_each_run(capsys: pytest.CaptureFixture[str]) -> None:
    class Announcing(Bazaar):
        def __init__(self, **settings: Any) -> None:
            print("created")  # noqa: T201
            super().__init__(**settings)

    accord.sweep(Announcing, {"network": ["ring(n=4)", "ring(n=5)"]}, max_steps=1, replicates=3, seed=1)
    assert capsys.readouterr().out.count("created") == 6


@pytest.mark.parametrize(
    ("factors", "message"),
    [
        ({"conduct": "stubborn + breach"}, "breach did not act"),
        ({"conduct": "stubborn", "placement": "worst(draws=2)"}, "all are 0"),
    ],
)
def test_settings_without_effect_cause_a_warning(factors: dict[str, Any], message: str) -> None:
    with pytest.warns(SettingWarning, match=message):
        sweep(Means, {"traitors": 1, **factors})


@pytest.mark.slow
def test_the_headlines_are_the_gains_or_else_the_reporters() -> None:
    bluffs = sweep(Bazaar, {"traitors": 1, "conduct": "bluff"})
    assert find_headlines(bluffs).names[:3] == ("honest_gain", "traitor_gain", "contracts")
    assert find_headlines(sweep(Means, {"traitors": 1, "conduct": "stubborn"})).names == ("mean",)


@pytest.mark.slow
def test_a_class_without_source_code_keeps_its_defaults() -> None:
    names: dict[str, Any] = {"Naming": Naming}
    exec("class Own(Naming):\n def __init__(self, **settings): super().__init__(**settings)", names)
    factors = {"network": "ring", "network.n": 12, "traitors": 2, "max_steps": 3}
    assert sweep(names["Own"], factors).runs["old"][0] == sweep(Naming, factors).runs["old"][0]


@pytest.mark.heavy
def test_workers_resume_and_replay_repeat_the_runs(tmp_path: Path) -> None:
    factors = {"network": "gnm(n=12, m=20)", "traitors": [1, 2], "conduct": "random"}
    columns = ["traitor_nodes", "mean"]
    sweep(f"{__file__}:Means", factors, replicates=2, workers=2, out=tmp_path)
    stored = accord.resume(tmp_path, progress=False)
    pd.testing.assert_frame_equal(stored.runs[columns], sweep(Means, factors, replicates=2).runs[columns])
    assert stored.replay(3).outcome()["mean"] == stored.runs["mean"][3]


def test_batch_run_takes_dotted_names() -> None:
    factors = {"network": "complete", "network.n": [4, 5], "traitors": 1, "conduct": "honest"}
    rows = mesa.batch_run(Naming, factors, max_steps=2, display_progress=False, rng=[1])
    assert [row["old"] for row in rows] == [3 / 4, 4 / 5]


@pytest.mark.heavy
def test_attack_on_a_reporter() -> None:
    pytest.importorskip("optuna")
    factors = {"network": "star(n=5)", "traitors": 1, "conduct": "stubborn(value=2..9)"}
    found = accord.attack(Means, factors, "mean", budget=10, replicates=1, checks=2, progress=False)
    assert found.table["mean"][0] > 2 > 1 > found.table["mean"][2]
    with pytest.raises(InputError, match="did you mean 'mean'"):
        accord.attack(Means, factors, "maen", progress=False)


@pytest.mark.slow
def test_attack_on_an_issue_of_a_negotiation() -> None:
    pytest.importorskip("optuna")
    factors = {
        "domain": "trade(value=80, cost=20)",
        "traitors": 1,
        "placement": "last",
        "conduct": "bluff(share=0.1..0.3)",
    }
    found = accord.attack(
        "negotiation", factors, "issue_price", budget=2, replicates=1, checks=2, progress=False
    )
    assert found.table["mean"][0] > found.table["mean"][2]


@pytest.mark.slow
def test_solara_viz_steps_and_resets_a_society() -> None:
    solara, widgets = pytest.importorskip("solara"), pytest.importorskip("ipyvuetify")
    from mesa.visualization import Slider, SolaraViz

    shown: list[Any] = []
    settings = {
        "network": "ring",
        "network.n": Slider("Agents", 7, 4, 20),
        "traitors": Slider("Traitors", 2, 0, 4),
    }
    page = SolaraViz(Naming(rng=1), components=[shown.append], model_params=settings)
    _, context = solara.render(solara.AppLayout(children=[page]), handle_error=False)
    for button in ("Reset", "Step"):
        context.find(widgets.Btn, children=[button]).widget.click()
    context.close()
    assert (len(shown[-1].at), sum(shown[-1].agents.get("is_traitor")), shown[-1].steps) == (7, 2, 1)


@pytest.mark.parametrize(
    ("use", "error"),
    [
        (lambda agent: agent.inbox, AttributeError),
        (lambda agent: agent.heard, AttributeError),
        (lambda agent: agent.say(1), InputError),
        (lambda agent: agent.send(1, 1), InputError),
        (lambda agent: agent.decide(1), InputError),
    ],
)
def test_an_agent_that_expects_messages_is_led_to_hear_and_spread(use: Any, error: type[Exception]) -> None:
    with pytest.raises(error, match=r"in a Society, call self\.model\.hear.*spread"):
        use(Society(accord.Server, rng=1).at[0])


@pytest.mark.parametrize("settings", [{"network": "rnig"}, {"traitors": -1}, {"channel": "los"}])
def test_an_invalid_setting_is_an_error_of_the_society(settings: dict[str, Any]) -> None:
    with pytest.raises(InputError, match=f"^society: {next(iter(settings))}"):
        Society(**settings)
