"""Advice on first attempts: each test follows the advice literally, and checks that it leads to what the user meant."""

import re
import shlex
from collections.abc import Callable
from pathlib import Path
from typing import Any

import accord
import pytest
from accord import InputError, sweep
from accord.__main__ import main
from accord.core.text_form import split_outside_brackets, text_to_value
from accord.experiments import Result, read_study
from accord.models.catalogue import models

WITH_TRAITORS = [name for name, each in models.items() if "traitors" in each.Scenario.model_fields]
WITH_NETWORK = [name for name, each in models.items() if "network" in each.Scenario.model_fields]
WITHOUT_SIZE = {"dispatch", "two-generals"}  # a case has its units, and two generals are two


def replacement(message: str) -> tuple[list[str], list[str]]:
    """Return the settings that a message says to write, and those that it says to remove."""
    found = re.search(r"write (.*) in place of (.*?)(?:, and likewise.*| \(at the point.*)?$", message)
    assert found, message
    new, old = ([each.strip() for each in split_outside_brackets(text, ",")] for text in found.groups())
    return new, old


def followed(attempt: Callable[[dict[str, Any]], Any], given: dict[str, Any]) -> Any:
    """Make an attempt that fails, and repeat it as the message says. Dots stand for the user's values, in order."""
    with pytest.raises(InputError) as error:
        attempt(given)
    new, old = ([each.split("=", 1) for each in side] for side in replacement(str(error.value)))
    own = (given[name] for name, text in old if text == "...")
    kept = {name: value for name, value in given.items() if name not in dict(old)}
    assert not kept.keys() & dict(new).keys()
    return attempt(kept | {name: next(own) if text == "..." else text_to_value(text) for name, text in new})


def made(model: str, **given: Any) -> Any:
    return followed(lambda settings: models[model](rng=1, **settings), given)


def swept(model: str, **given: Any) -> Any:
    return followed(lambda factors: sweep(model, factors, max_steps=1), given).runs


def size(model: Any) -> int:
    """Return the number of parties that a model really has."""
    network = getattr(model, "network", None)
    return int(model.scenario.count_parties() if network is None else network.n)


@pytest.mark.parametrize("model", sorted(models.keys() - WITHOUT_SIZE))
def test_a_number_of_parties(model: str) -> None:
    n = 600 if model in ("sampling", "shards") else 7
    assert size(made(model, num_agents=n)) == n


@pytest.mark.parametrize("model", WITH_NETWORK)
def test_other_words_for_the_network(model: str) -> None:
    assert str(made(model, topology="complete").scenario.network).startswith("complete")


@pytest.mark.filterwarnings("ignore::accord.core.errors.NoEffectWarning")
@pytest.mark.parametrize("model", WITH_TRAITORS)
def test_other_words_for_traitors_and_their_shares(model: str) -> None:
    word = "byzantine" if "liars" in models[model].Scenario.model_fields else "liars"
    assert made(model, **{word: 1}).scenario.traitors == 1
    share = 0.3 if model == "negotiation" else 0.2
    for given in (share, f"{share:.0%}"):
        found = made(model, traitors=given)
        assert abs(found.scenario.traitors - share * size(found)) <= 0.5


@pytest.mark.parametrize(
    ("model", "given", "meant"),
    [
        (
            "averaging",
            {"liars": 0.2, "graph": "star", "n": 15},
            {"network": "star(n=15)", "traitors": "3"},
        ),
        ("averaging", {"N": 12, "network": "grid"}, {"network": "grid(rows=3, columns=4)"}),
        ("averaging", {"network": 12}, {"network": "ring(n=12)"}),
        ("averaging", {"rounds": 50}, {"max_steps": "50"}),
        ("averaging", {"rule": "w-msr", "f": 2}, {"rule": "w-msr(f=2)"}),
        ("averaging", {"network": "watts-strogatz(n=30)", "k": 6}, {"network": "watts-strogatz(n=30, k=6)"}),
        ("averaging", {"opinions": [1, 2, 3], "network": "path"}, {"network": "path(n=3)"}),
        ("averaging", {"traitors": [3, 5]}, {"traitors": "2", "placement": "given(nodes=[3, 5])"}),
        ("averaging", {"strategy": "silent", "liars": 1}, {"conduct": "silent", "traitors": "1"}),
        ("generals", {"generals": 7, "traitors": 2}, {"network": "complete(n=7)", "traitors": "2"}),
        ("generals", {"loss": 0.25}, {"channel": "loss(p=0.25)"}),
        ("market", {"rounds": 7, "strategy": "zip"}, {"periods": "7", "trader": "zip"}),
        ("market", {"accidents": "5%"}, {"accidents": "0.05"}),
        ("negotiation", {"rounds": 20}, {"deadline": "20"}),
        ("negotiation", {"parties": 3}, {"network": "complete(n=3)", "domain": "random(parties=3)"}),
        (
            "negotiation",
            {"domain": "trade", "seller": "micro"},
            {"tactic": "time-dependent", "rivals": "micro"},
        ),
        ("negotiation", {"buyer_tactic": "micro"}, {"tactic": "micro", "rivals": "time-dependent"}),
        ("negotiation", {"domain": "trade", "seller": "bluff"}, {"placement": "seller", "traitors": "1"}),
        ("negotiation", {"domain": "trade", "bluff": 0.3}, {"conduct": "bluff(share=0.3)", "traitors": "1"}),
        ("market", {"buyers": "zip"}, {"trader": "zip", "sellers": "zero-intelligence"}),
        ("market", {"buyer": "zip", "seller": "truthful"}, {"trader": "zip", "sellers": "truthful"}),
        ("market", {"buyers": "bluff", "liars": 3}, {"placement": "buyer", "traitors": "3"}),
        ("price-ledger", {"lie": "silent"}, {"conduct": "silent", "traitors": "1"}),
        ("price-ledger", {"crash": 2, "traitors": 5}, {"conduct": "crash(at=2.0)", "traitors": "5"}),
        ("averaging", {"lie": "silent", "traitor_share": 0}, {"conduct": "silent", "traitors": "0"}),
        ("averaging", {"size": 7}, {"network": "ring(n=7)"}),
        ("ledgers", {"traitors": 4}, {"liars": "0.25"}),
        ("chain", {"traitors": "30%"}, {"share": "0.3", "attack": "selfish"}),
    ],
)
def test_first_attempts(model: str, given: dict[str, Any], meant: dict[str, str]) -> None:
    scenario = made(model, **given).scenario
    assert {name: str(getattr(scenario, name)) for name in meant} == meant


@pytest.mark.parametrize(
    ("given", "meanings"),
    [
        ({"size": 9}, ['mechanism="quorum(size=9)" for', 'network="torus(rows=3, columns=3)" for']),
        ({"crash": 2}, ['conduct="crash", traitors=2 for', 'conduct="crash(at=2.0)", traitors=1 for']),
    ],
)
def test_an_ambiguous_number_gets_all_its_meanings(given: dict[str, int], meanings: list[str]) -> None:
    with pytest.raises(InputError, match="choose among") as error:
        models["price-ledger"](**given)
    for meaning in meanings:
        assert meaning in str(error.value)


def test_a_parameter_can_belong_to_a_later_level() -> None:
    with pytest.raises(InputError, match=r"choose among rivals=.*; tactic="):
        sweep("negotiation", tactic=["micro", "time-dependent"], beta=2)


def test_a_share_leads_to_its_parameter_even_if_the_model_refuses_it() -> None:
    assert made("generals", traitors=0.2).scenario.traitor_share == 0.2
    with pytest.raises(InputError, match="needs n >= 7"):
        made("generals", traitors="50%", allow_below_bound=False)


@pytest.mark.parametrize("model", ["market", "settlement"])
@pytest.mark.parametrize(
    ("given", "sides"),
    [
        ({"buyers": 10, "sellers": 10}, (10, 10)),
        ({"sellers": 4, "buyers": 7}, (7, 4)),
        ({"traders": 8}, (4, 4)),
    ],
)
def test_buyers_and_sellers(model: str, given: dict[str, int], sides: tuple[int, int]) -> None:
    schedules = made(model, **given).scenario.valuation.build()
    assert (schedules.buyers, schedules.sellers) == sides


@pytest.mark.heavy
def test_sweeps_keep_all_levels() -> None:
    assert swept("averaging", liars=[0, 2])["traitors"].tolist() == [0, 2]
    assert swept("averaging", n=[5, 8])["nodes"].tolist() == [5, 8]
    assert swept("averaging", n=6, network=["ring", "star"])["edges"].tolist() == [6, 5]
    assert swept("averaging", n=[5, 8], topology=["ring", "star"])["edges"].tolist() == [5, 8, 4, 7]
    assert swept("market", buyers=[2, 6], sellers=3)["nodes"].tolist() == [5, 9]
    assert swept("market", sellers=3)["nodes"].tolist() == [14]


def test_the_advice_works_in_a_shell_and_in_a_study_file(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    def called(*settings: str) -> Any:
        with pytest.raises(SystemExit) as end:
            main(["sweep", "market", "periods=1", "--out", str(tmp_path / "out"), *settings])
        return end.value.code

    assert called("buyers=4", "sellers=3", "liars=30%") == 2
    new, _ = replacement(capsys.readouterr().err)
    assert called(*shlex.split(" ".join(new))) == 0
    study = tmp_path / "mine.toml"
    head = 'model = "market"\nquestion = "?"\n'
    study.write_text(f"{head}buyers = 4")
    with pytest.raises(InputError, match=r"below the line \[factors\]"):
        read_study(study)
    study.write_text(f'{head}[factors]\nbuyers = 4\nsellers = 3\nliars = "30%"')
    with pytest.raises(InputError) as error:
        read_study(study).run()
    study.write_text(f"{head}[factors]\n" + "\n".join(replacement(str(error.value))[0]))
    for result in (Result.open(tmp_path / "out"), read_study(study).run()):
        assert result.runs[["nodes", "traitors"]].to_numpy().tolist() == [[7, 2]]


@pytest.mark.parametrize(
    ("factors", "advice"),
    [
        ({"seed": 3}, "give seed=3 as an argument .* --seed 3"),
        ({"seed": [1, 2]}, "give replicates=N as an argument"),
        ({"runs": 10}, "give replicates=10 as an argument .* --replicates 10"),
        ({"traitor": 1}, "did you mean 'traitors'"),
    ],
)
def test_arguments_of_sweeps_are_no_factors(factors: dict[str, Any], advice: str) -> None:
    with pytest.raises(InputError, match=advice):
        sweep("averaging", factors)


@pytest.mark.parametrize("words", ["run averaging", "sweep traitors", "list market"])
def test_a_name_of_another_kind_leads_to_its_command(words: str, capsys: pytest.CaptureFixture[str]) -> None:
    command, name = words.split()
    with pytest.raises(SystemExit):
        main([command, name])
    assert (
        f"use accord { {'run': 'sweep', 'sweep': 'run', 'list': 'show'}[command] } {name}"
        in capsys.readouterr().err
    )


def test_factors_can_be_arguments() -> None:
    result = sweep("negotiation", deadline=[10, 50])
    assert result.manifest["identity"] == sweep("negotiation", {"deadline": [10, 50]}).manifest["identity"]
    with pytest.raises(InputError, match="give each factor once"):
        sweep("negotiation", {"deadline": 5}, deadline=10)
    with pytest.raises(AttributeError, match=r"use result\.to_pandas\(\)\.groupby"):
        result.groupby  # type: ignore[attr-defined]  # noqa: B018


def test_a_factor_applies_to_the_levels_that_have_it() -> None:
    factors = {"rule": ["median", "w-msr"], "rule.f": [1, 2], "max_steps": 1}
    assert sweep("averaging", factors).runs["rule"].tolist() == ["median", "w-msr(f=1)", "w-msr(f=2)"]
    controlled = sweep("averaging", factors | {"rule": "w-msr"}, control={"rule": "median"})
    assert sorted(controlled.runs["rule"]) == ["median", "w-msr(f=1)", "w-msr(f=2)"]
    assert sweep("averaging", factors, where="rule == 'w-msr'").runs["rule.f"].tolist() == [1, 2]


@pytest.mark.heavy
def test_the_name_of_a_figure_or_a_factor_can_be_plotted() -> None:
    factors = {"network": "ring", "reputation": ["none", "accusers"], "conduct": "breach", "traitors": [0, 2]}
    result = sweep("market", factors)

    def titles(drawn: Any) -> list[tuple[str, str]]:
        return [(each.get_xlabel(), each.get_ylabel()) for each in drawn.figure.axes]

    assert titles(result.plot("reputation")) == titles(result.plot(figure="reputation"))
    assert titles(result.plot("traitors")) == titles(result.plot(x="traitors"))


def test_a_dict_of_labels_leads_to_named_levels() -> None:
    domains = {"small": "pie(steps=4)", "large": "pie(steps=8)"}
    with pytest.raises(InputError, match=r"accord\.named"):
        sweep("negotiation", domain=domains)
    assert sweep("negotiation", domain=accord.named(domains)).to_pandas()["domain"].tolist() == [*domains]


def test_the_summary_of_a_measure_leads_to_its_table() -> None:
    result = sweep("averaging", record=("parties",))
    with pytest.raises(InputError, match=r'record=."parties",.*accord.analysis.measures.measures."clusters"'):
        result.summary("clusters")
    assert accord.analysis.measures.measures["clusters"].of(result)["clusters"].tolist() == [1]


def test_failing_links_conserve_the_mean_as_the_advice_says() -> None:
    with pytest.raises(InputError, match="both directions and therefore conserve the mean") as refusal:
        sweep("averaging", channel="loss(p=0.3)")
    (network,) = re.findall('network="(.*?)"', str(refusal.value))
    (run,) = sweep("averaging", network=network).runs.itertuples()
    assert run.final_mean == pytest.approx(run.initial_mean)
