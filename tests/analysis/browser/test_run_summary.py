"""The sentences about a run have known answers, and agree with the model's own results in many settings."""

import re
from collections import Counter
from collections.abc import Iterator
from itertools import product
from math import isnan
from typing import Any

import pytest
from accord.analysis.browser.costs import list_cost_tiles
from accord.analysis.browser.run_summary import summarise_run
from accord.analysis.browser.scenes import named
from accord.core.errors import InputError
from accord.models.catalogue import models

pytestmark = pytest.mark.filterwarnings("ignore::UserWarning")  # many settings are unwise on purpose
NUMBER = r"-?\d[\d,]*(?:\.\d+)?(?:e[+-]\d+)?"


def run_changed_scene(name: str, **changes: Any) -> Any:
    run = named(name).side.run
    kind = models[run.model]
    return kind(run.scenario(kind).but(**changes), rng=run.seed).run()


def visit_runs(name: str, fixed: dict[str, Any], **levels: list[Any]) -> Iterator[Any]:
    """Yield the run of each valid combination of levels, after two steps and at its end."""
    model = None
    for seed, values in enumerate(product(*levels.values())):
        try:
            model = models[name](**fixed, **dict(zip(levels, values, strict=True)), rng=seed)
        except InputError:
            continue
        for _ in range(2):
            if model.running:
                model.step()
        if model.running:
            yield model
        yield model.run()
    assert model is not None


def read_numbers(text: str) -> list[float]:
    return [float(found.replace(",", "")) for found in re.findall(NUMBER, text)]


def would_go_on(model: Any) -> bool:
    """Return whether a higher limit makes a run longer."""
    longer = type(model)(model.scenario.but(max_steps=model.clock + 1), rng=model.seed).run()
    return bool(longer.clock > model.clock)


def read_clause(model: Any) -> str:
    """Check the words that begin the counts, and return the rest."""
    when, _, clause = summarise_run(model).counts.removesuffix(".").partition(", ")
    assert (when == "So far") == model.running
    if not model.running:
        is_cut = model.clock == model.scenario.max_steps and would_go_on(model)
        assert when == (f"At the limit of {model.clock} steps" if is_cut else "In the end")
    return clause


def read_groups(clause: str, nothing: str) -> dict[str, int]:
    """Return the count of each act in a clause such as "2 of the 3 generals have decided and 1 has not decided"."""
    if found := re.fullmatch(r"none of the (\d+) .*", clause):
        return {nothing: int(found[1])}
    clause = clause.replace("the only", "1").removeprefix("all ")
    parts = [re.fullmatch(r"(\d+) .*?ha(?:s|ve) (.*)", part) for part in re.split(", | and ", clause)]
    groups = {part[2]: int(part[1]) for part in parts}
    if total := re.search(r"of the (\d+)", clause):
        assert sum(groups.values()) == int(total[1])
    return groups


@pytest.mark.parametrize(
    ("name", "changes", "text"),
    [
        (
            "two-faced-sender",
            {},
            "In the end, 2 of the 4 honest generals have decided to retreat (0) and 2 have decided to attack (1). "
            "The run violates agreement.",
        ),
        (
            "two-faced-sender",
            {"traitors": 1, "network": "complete(n=7)"},
            "In the end, none of the 6 honest generals has decided. This is allowed, because the sender is a traitor: "
            "then either all honest generals must decide, or none.",
        ),
        (
            "two-faced-sender",
            {"traitors": 1},
            "In the end, none of the 6 honest generals has decided. This is allowed, because the sender is a traitor: "
            "then either all honest generals must decide, or none.",
        ),
        (
            "two-faced-sender",
            {"max_events": 20},
            "At the limit of 20 events, none of the 4 honest generals has decided.",
        ),
        (
            "crashed-coordinator",
            {"conduct": "crash(at=2.5)"},
            "In the end, all 4 honest generals have decided to commit (1).",
        ),
        (
            "one-crash-too-many",
            {},
            "At the limit of 75 steps, the servers have answered 6 of 12 commands. A client can no longer reach a "
            "quorum, because too many servers have crashed, are silent or are cut off.",
        ),
        (
            "stubborn-traitor",
            {},
            "In the end, the 19 honest parties agree on 0.95. At the start, the mean honest opinion was 0.543.",
        ),
        (
            "true-and-false-price",
            {},
            "In the end, 11 of the 17 honest servers that are not witnesses have recorded the true price and 6 have "
            "recorded a false price. In their ledgers, 65 % of the prices are true, 35 % false and 0 % missing.",
        ),
        (
            "true-and-false-price",
            {"witnesses": 35, "traitors": 1, "placement": "spare-witnesses"},
            "No server had to learn a price, because every honest server is a witness.",
        ),
        (
            "thieving-neighbours",
            {},
            "In the end, there were 49 deals: 34 kept, 15 broken. The mean price of the kept deals is 51.7.",
        ),
        (
            "bluffing-neighbours",
            {},
            "In the end, there were 21 deals in 22 sessions. No deal was made in 1 session that reached the deadline.",
        ),
    ],
)
def test_known_runs(name: str, changes: dict[str, Any], text: str) -> None:
    assert " ".join(summarise_run(run_changed_scene(name, **changes))).strip() == text


def test_opinions_that_diverge_have_no_range() -> None:
    model = models["averaging"](
        network="ring(n=6)", weights="constant(alpha=2, allow_unstable=True)", rng=1
    ).run()
    assert summarise_run(model).counts == "In the end, the opinions of the 6 honest parties have diverged."


def test_a_small_share_has_the_digits_of_its_tile() -> None:
    model = run_changed_scene("true-and-false-price", network="barabasi-albert(n=36, m=2)", traitors=9)
    assert list_cost_tiles(model)[0].value == "6.7 %"
    assert "6.7 % of the prices are true" in summarise_run(model).remark


def test_a_subclass_with_other_properties_is_told_by_its_verdict() -> None:
    class Lenient(models["generals"]):
        properties = models["generals"].properties[:1]

        def judge(self) -> list[Any]:
            return super().judge()[:1]

    model = Lenient(rng=1).run()
    assert summarise_run(model) == ("", f"The run ended at step {model.clock}.")


@pytest.mark.parametrize("protocol", models["generals"].Scenario.choices("protocol"))
def test_generals(protocol: str) -> None:
    for model in visit_runs(
        "generals",
        {"protocol": protocol, "allow_below_bound": True, "placement": "first"},
        network=["complete(n=4)", "ring(n=5)"],
        traitors=[0, 1, 3],
        conduct=["silent", "equivocating", "crash(at=1.5)"],
        initial=["bits", "uniform"],
        max_steps=[3, 30],
    ):
        outcome, remark = model.outcome(), summarise_run(model).remark
        groups = read_groups(read_clause(model), "not decided")
        assert groups.pop("not decided", 0) == outcome["undecided"]
        assert sum(groups.values()) == outcome["decided"]
        values = [value for value in model.party_columns()["opinion"][list(model.honest)] if not isnan(value)]
        for act, count in groups.items():
            told = read_numbers(act)
            if len(told) == 2:
                assert told == pytest.approx([min(values), max(values)], rel=0.005)
            else:
                assert sum(value == pytest.approx(told[0], rel=0.005) for value in values) == count

        for name in ("agreement", "validity", "integrity"):
            assert (name in remark) == (name in model.verdict.violated)
        if not model.running:
            scores = [tile.value for tile in list_cost_tiles(model)]
            assert ("This is allowed" in remark) == (not scores)
            assert "blocked" not in remark or (outcome["ended"] == "blocked" and scores == ["No"])


@pytest.mark.parametrize("protocol", models["servers"].Scenario.choices("protocol"))
def test_servers(protocol: str) -> None:
    for model in visit_runs(
        "servers",
        {"protocol": protocol, "allow_below_bound": True, "placement": "first", "commands": 2},
        network=["complete(n=4)", "star(n=4)"],
        traitors=[0, 1, 2],
        conduct=["silent", "colluding", "crash(at=6)"],
        max_steps=[8, 60],
    ):
        outcome, remark = model.outcome(), summarise_run(model).remark
        assert read_numbers(read_clause(model)) == [outcome["answered"], outcome["asked"]]
        is_unsafe = bool({*model.verdict.violated} - {"termination"})
        assert ("No command counts as served" in remark) == is_unsafe
        assert ("quorum" in remark) == (outcome["quorum_lost"] and not is_unsafe)


@pytest.mark.parametrize(
    "rule", ["linear", "median", pytest.param("w-msr", marks=pytest.mark.heavy), "voter", "hegselmann-krause"]
)
def test_averaging(rule: str) -> None:
    for model in visit_runs(
        "averaging",
        {"rule": rule},
        network=["complete(n=6)", "ring(n=7)"],
        traitors=[0, 1, 2],
        conduct=["silent", "stubborn(value=2)", "drift"],
        max_steps=[4, 200],
    ):
        outcome, remark = model.outcome(), summarise_run(model).remark
        clause = read_clause(model)
        honest, *told = read_numbers(clause)
        assert honest == model.network.n - model.scenario.traitors
        if "do not agree" in clause:
            assert model.verdict.agreement != "held"
            assert told[0] < told[1]
            assert told == pytest.approx([outcome["final_low"], outcome["final_high"]], rel=0.005)
        else:
            assert model.verdict.agreement != "violated"
            assert told == pytest.approx([outcome["value"]], rel=0.005)
        assert read_numbers(remark)[0] == pytest.approx(outcome["initial_mean"], rel=0.005)
        assert ("left the range" in remark) == (model.verdict.validity == "violated")


@pytest.mark.parametrize("mechanism", models["price-ledger"].Scenario.choices("mechanism"))
def test_price_ledger(mechanism: str) -> None:
    for model in visit_runs(
        "price-ledger",
        {"mechanism": mechanism, "witnesses": 4, "pairs": 3},
        network=["grid(rows=3, columns=4)", "ring(n=12)"],
        traitors=[0, 1, 4],
        conduct=["silent", "misreport", "equivocating"],
        max_steps=[3, 60],
    ):
        outcome, agents = model.outcome(), model.party_columns()
        learners = (agents["role"] == "server") & ~agents["witness"]
        expected = Counter(
            "recorded a false price"
            if false
            else "recorded all true prices"
            if true == outcome["deals"]
            else "not recorded every price"
            for true, false in zip(
                agents["true_entries"][learners], agents["false_entries"][learners], strict=True
            )
        )
        assert read_groups(read_clause(model), "not recorded every price") == expected
        shares = [100 * outcome[f"{kind}_share"] for kind in ("true", "false", "missing")]
        assert read_numbers(summarise_run(model).remark) == pytest.approx(shares, abs=0.501)


@pytest.mark.parametrize(
    "institution",
    [pytest.param("continuous-double-auction", marks=pytest.mark.heavy), "call-auction", "posted-prices"],
)
def test_market(institution: str) -> None:
    for model in visit_runs(
        "market",
        {"institution": institution, "trader": "zero-intelligence", "periods": 4},
        traitors=[0, 4],
        conduct=["breach", "bluff", "silent"],
        max_steps=[3, 9],
    ):
        outcome, remark = model.outcome(), summarise_run(model).remark
        signed, *details = read_numbers(read_clause(model)) or [0]
        assert signed == outcome["trades"] + outcome["breached"]
        if outcome["breached"] and signed > 1:
            assert details == [count for count in (outcome["trades"], outcome["breached"]) if count]
        if "mean price" in remark:
            assert read_numbers(remark) == pytest.approx([outcome["price"]], rel=0.005)


@pytest.mark.parametrize("procedure", ["alternating-offers", "monotonic-concession"])
def test_negotiation(procedure: str) -> None:
    for model in visit_runs(
        "negotiation",
        {"procedure": procedure, "network": "ring(n=5)", "domain": "trade", "deadline": 8},
        tactic=["time-dependent(beta=1)", "stubborn"],
        traitors=[0, 3],
        conduct=["breach", "bluff", "silent"],
        max_steps=[3, 20],
    ):
        outcome, remark = model.outcome(), summarise_run(model).remark
        signed, sessions, *_ = read_numbers(read_clause(model).replace("no deal", "0 deals"))
        assert (signed, sessions) == (outcome["deals"] + outcome["breached"], outcome["tables"])
        failed = sum(read_numbers(remark)) if "No deal" in remark else 0
        assert failed == sessions - signed - sum(table.ending is None for table in model.tables)
