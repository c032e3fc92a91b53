"""Summaries and reports state the sizes of the networks and the conduct of the traitors."""

from pathlib import Path

import accord
import mesa
import pytest
from accord.analysis.reports.circumstances import describe_circumstances, describe_networks
from accord.analysis.reports.traitor_conducts import describe_conducts
from accord.analysis.runs.rebuilding import rebuild_models
from accord.commands.outcome_lines import show_report, show_summary
from accord.models.catalogue import models

from ...latex_texts import read_comments

SERVERS = "up to 2 servers that became faulty with them: `forging` (default)"


def swept(model: str, factors: dict, **options) -> accord.Result:
    return accord.sweep(model, {"max_steps": 1, **factors}, record=(), **options)


@pytest.mark.parametrize(
    ("model", "factors", "words"),
    [
        ("disks", {"traitors": [0, 1]}, "Traitors: `forging` (default)"),
        ("registers", {"liars": 1, "client_conduct": "forging"}, "Faulty clients: `forging`"),
        ("settlement", {"traitors": [0, 1, 11]}, f"Traitors: `misreport` (default); {SERVERS}"),
        ("settlement", {"faulty_servers": 1, "server_conduct": "silent"}, "Faulty servers: `silent`"),
        ("sampling", {"traitors": 3, "lie": ["silent", "random"]}, "Traitors: `silent`, `random`"),
        ("chain", {"attack": ["none", "selfish"]}, "Traitors: `selfish`"),
        ("ledgers", {}, "Liars: the most harmful votes"),
        ("averaging", {"traitors": 1, "conduct.value": 7}, "Traitors: `stubborn(value=7.0)`"),
        (
            "averaging",
            {"traitors": 1, "conduct.value": range(5)},
            "Traitors: `stubborn`, with various parameters",
        ),
    ],
)
def test_the_conduct_is_named(model: str, factors: dict, words: str) -> None:
    assert describe_conducts(swept(model, factors).runs) == [f"{words}."]


@pytest.mark.parametrize(
    "model", [name for name in models if "traitors" in models[name].Scenario.model_fields]
)
def test_every_model_names_its_traitors(model: str) -> None:
    scenario = models[model].Scenario
    assert scenario().traitors_by_kind() == []
    assert scenario(traitors=1).traitors_by_kind()[0].noun == "traitor"


def test_a_sweep_without_traitors_and_with_one_network_has_only_assumptions() -> None:
    assert describe_circumstances(swept("averaging", {"network": "ring", "traitors": 0})) == [
        "Assumptions: `rule=linear`, `network=ring`."
    ]
    assert describe_conducts(swept("ledgers", {"liars": 0.05}).runs) == []  # less than one of 16 nodes


@pytest.mark.parametrize("model", ["averaging", "biased-averaging", "chain", "ledgers", "optimisation"])
def test_sizes_are_those_of_the_runs(model: str, tmp_path: Path) -> None:
    (tmp_path / "mine.csv").write_text("source,target\na,b\nb,c\nc,d\nd,e\ne,a\na,c\n")
    networks = ["star(n=7)", str(tmp_path / "mine.csv"), "erdos-renyi(n=9, p=0.5)"]
    result = swept(model, {"network": networks}, replicates=3).without_absolute_paths()
    links = [run.network.m for run in rebuild_models(result.runs.tail(3))]
    (line,) = describe_networks(result)
    assert [part.partition("` has ")[2] for part in line.split("; ")] == [
        "7 nodes and 6 links",
        "5 nodes and 6 links",
        f"9 nodes and {min(links)} to {max(links)} links.",
    ]
    assert str(tmp_path) not in line


def test_the_links_of_a_society_are_those_at_the_end() -> None:
    class Parting(accord.Society):
        def __init__(self, **settings) -> None:
            super().__init__(mesa.Agent, **settings)

        def step(self) -> None:
            self.rewire(self.at[0], self.at[1], None)

    result = accord.sweep(Parting, {"network": ["path(n=5)", "star(n=5)"], "max_steps": 1})
    assert describe_networks(result) == ["Networks: each has 5 nodes and 3 links at the end."]

    assert result.manifest["plan"].pop("counts_final_links")  # older manifests lack the declaration
    assert describe_networks(result) == ["Networks: each has 5 nodes and 3 links at the end."]


@pytest.mark.parametrize(
    ("factors", "line"),
    [
        ({"network": ["path(n=5)", "star(n=5)"]}, ""),
        ({"network": "ring", "network.n": [4, 6]}, ""),
        ({"network": ["path", "star"], "network.n": [4, 6]}, ""),
        ({"network": ["ring", "complete"], "network.n": [6, 4]}, "Networks with 6 nodes have 6 to 15 links."),
        (
            {"network": ["ring(n=4)", "star(n=5)"]},
            "Networks: `ring(n=4)` has 4 nodes and 4 links; `star(n=5)` has 5 nodes and 4 links.",
        ),
    ],
)
def test_a_summary_states_only_sizes_that_differ(factors: dict, line: str) -> None:
    assert "".join(describe_networks(swept("averaging", factors), brief=True)) == line


@pytest.mark.parametrize(
    ("model", "conduct", "words", "count"),
    [
        ("market", "colluding", "a cartel is `conduct=ring`", 1),
        ("market", "colluding + breach", "a cartel is `conduct=ring`", 1),
        ("negotiation", "plausible(side=low)", "`plausible` ignores the honest demands", 1),
        ("averaging", "colluding", "cartel", 0),
    ],
)
def test_a_misleading_name_is_explained_once(model: str, conduct: object, words: str, count: int) -> None:
    (line,) = describe_conducts(swept(model, {"traitors": 1, "conduct": conduct}).runs)
    assert line.count(words) == count


@pytest.mark.parametrize(
    ("model", "conduct", "is_stated"),
    [("market", "ring", True), ("exchange", "ring + breach", True), ("exchange", "ring(active=2)", False)],
)
def test_a_ring_states_its_default(model: str, conduct: str, is_stated: bool) -> None:
    (line,) = describe_conducts(swept(model, {"traitors": 3, "conduct": conduct}).runs)
    assert ("(`active=1`)" in line) == is_stated


def test_many_networks_are_combined() -> None:
    few, many = (
        swept("averaging", {"network": ["ring", "star"], "network.n": n}) for n in ([4, 6], range(4, 11))
    )
    assert "; `star` with `network.n = 6` has 6 nodes and 5 links." in describe_networks(few)[0]
    assert describe_networks(many) == [
        "Networks: `ring` has 4 to 10 nodes and 4 to 10 links; `star` has 4 to 10 nodes and 3 to 9 links."
    ]
    assert describe_networks(swept("averaging", {"network": ["path(n=5)", "star(n=5)"]})) == [
        "Networks: each has 5 nodes and 4 links."
    ]


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_all_summaries_and_reports_have_the_lines(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    result = swept("averaging", {"network": ["ring(n=10)", "petersen"], "traitors": 1})
    table, report = result.summary(), result.report(tmp_path)
    texts = [str(table.round(1)), table._repr_html_(), result._repr_html_()]
    texts.append(report.read_text().partition("## What was run")[2].partition("## How to")[0])
    assert all(
        words in read_comments(result.latex()) for words in (" 15 links", "Traitors: stubborn (default).")
    )
    for show, shown in ((show_summary, result), (show_report, report)):
        show(shown)
        texts.append(capsys.readouterr().out)
    for text in texts:
        assert text.count(" 15 links") == text.count("stubborn") == 1
    assert not {"nodes", "edges", "conduct"} & {*table.columns}


def test_a_users_traitor_is_named_beside_the_other_conducts() -> None:
    class Doubler(accord.Traitor):
        def quote(self, listener):
            return 2 * self.opinion

    result = swept("averaging", {"traitors": 1, "conduct": ["silent", Doubler]})
    assert describe_conducts(result.runs) == ["Traitors: `silent`, `doubler`."]
    assert describe_conducts(result.runs.assign(traitors=0)) == []


@pytest.mark.parametrize(
    ("factors", "words"),
    [
        ({"traitors": [0, 2]}, "`stubborn` (default)"),
        ({"traitor_share": 0.2}, "`stubborn` (default)"),
        ({"traitors": 1, "conduct": "extreme"}, "`extreme`"),
        ({"traitors": 1, "conduct.value": [0.2, 0.9]}, "`stubborn`"),
    ],
)
def test_the_conduct_is_named_beside_a_users_honest_class(factors, words):
    class Follower(accord.Negotiator):
        def step(self):
            self.opinion = max(self.heard.values())

    result = swept("averaging", {"rule": Follower, "max_steps": 2, **factors})
    assert describe_conducts(result.runs) == [f"Traitors: {words}."]
