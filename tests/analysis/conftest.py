"""Small sweeps of the models that show everything that studies show, made once."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from accord import Result, sweep
from accord.agents.language.scripted import scripted_server
from accord.core.errors import NoEffectWarning
from accord.experiments.studies import studies
from accord.models import Generals
from accord.models.messages.shrinking import shrink
from matplotlib.colors import to_rgb


@pytest.fixture(scope="session")
def contrast() -> Callable[[Any, Any], float]:
    """Return the contrast ratio of two colours, as WCAG 2.2 defines it."""

    def luminance(colour: Any) -> float:
        red, green, blue = (
            each / 12.92 if each <= 0.04045 else ((each + 0.055) / 1.055) ** 2.4 for each in to_rgb(colour)
        )
        return 0.2126 * red + 0.7152 * green + 0.0722 * blue

    def ratio(one: Any, other: Any) -> float:
        dark, light = sorted([luminance(one), luminance(other)])
        return (light + 0.05) / (dark + 0.05)

    assert round(ratio("white", "black"), 9) == 21
    assert round(ratio("#777777", "white"), 2) == 4.48  # the best-known grey that is just too light
    return ratio


@pytest.fixture(scope="session")
def flaws() -> Callable[[Any], list[str]]:
    """A function that returns the labels of a figure that overprint or leave it, and the legends that cover a panel."""
    from itertools import combinations

    from matplotlib.backends.backend_agg import FigureCanvasAgg

    def found(page: Any) -> list[str]:
        FigureCanvasAgg(page).draw()
        panels = [ax for ax in page.axes if ax.get_visible()]
        legends = [*page.legends, *filter(None, (ax.get_legend() for ax in panels))]
        texts = [*page.texts, *(ax.title for ax in panels)]
        for ax in (each for each in panels if each.axison):
            low, high = sorted(ax.get_xlim())
            ticks = [
                each for each in ax.get_xticklabels(which="both") if low <= each.get_position()[0] <= high
            ]
            texts += [ax.xaxis.label, ax.yaxis.label, *ticks]
        boxes = [(each.get_text(), each.get_window_extent()) for each in texts if each.get_visible()]
        boxes = [(name, box) for name, box in boxes if name]
        keys = [("legend", each.get_window_extent()) for each in legends]
        whole = page.bbox.padded(1)
        return [
            *(
                f"{a!r} and {b!r}"
                for (a, one), (b, two) in combinations([*boxes, *keys], 2)
                if one.padded(-1).overlaps(two)
            ),
            *(
                f"{name!r} is outside"
                for name, box in (*boxes, *keys)
                if whole.count_contains(box.corners()) < 4
            ),
            *(
                "a legend covers a panel"
                for _, box in keys
                for ax in panels
                if box.padded(-1).overlaps(ax.bbox)
            ),
        ]

    return found


@pytest.fixture(scope="session")
def result(tmp_path_factory: pytest.TempPathFactory) -> Result:
    folder: Path = tmp_path_factory.mktemp("sweep") / "results"
    return sweep(
        "averaging",
        {
            "network": ["complete(n=6)", "petersen"],
            "rule": ["linear", "w-msr", "median"],
            "traitors": [0, 1],
            "placement": ["random", "highest-degree"],
            "conduct": "stubborn(value=3)",
            "tolerance": 1e-9,
        },
        replicates=3,
        seed=2,
        out=folder,
        record=("steps", "parties"),
    )


@pytest.fixture(scope="session")
def agreements() -> Result:
    return sweep(
        "generals",
        {
            "network": ["harary(k=3, n=6)", "harary(k=4, n=7)"],
            "relay": True,
            "protocol": ["ben-or", "bracha"],
            "traitors": [0, 1],
            "f": 1,
            "channel": "exponential(mean=1) + stabilisation(at=3, bound=1)",
        },
        replicates=3,
        seed=2,
        record=("steps", "parties"),
    )


@pytest.fixture(scope="session")
def ledgers() -> Result:
    return sweep(
        "servers",
        {
            "network": ["complete(n=4)", "complete(n=7)"],
            "protocol": ["pbft", "hotstuff"],
            "traitors": [0, 1],
            "f": 1,
            "conduct": "silent",
            "channel": "constant",
            "clients": 1,
            "commands": [1, 2],
        },
        replicates=3,
        seed=2,
        record=("steps", "parties"),
    )


@pytest.fixture(scope="session")
def disks() -> Result:
    return sweep(
        "disks",
        {
            "network": "complete(n=2)",
            "traitors": 1,
            "placement": "first",
            "conduct": "corrupting",
            "protocol": ["merkle-disk(bits=2)", "merkle-disk(bits=3, cut=root)"],
            "keys": [4, 100],
            "commands": 1,
            "reads": 1,
        },
        replicates=3,
        seed=2,
        record=("steps", "parties"),
    )


@pytest.fixture(scope="session")
def legislatures() -> Result:
    return sweep(
        "legislature",
        {
            "network": ["complete(n=3)", "complete(n=5)"],
            "quota": ["majority", "unanimity"],
            "recognition": ["random", "rotating"],
            "discount": 0.8,
        },
        replicates=3,
        seed=2,
        record=("steps", "parties"),
    )


@pytest.fixture(scope="session")
def registers() -> Result:
    return sweep(
        "registers",
        {
            "network": ["complete(n=6)", "complete(n=7)"],
            "protocol": ["abd", "masking"],
            "traitors": [0, 2],
            "f": 1,
            "conduct": "corrupting",
            "clients": 1,
            "allow_below_bound": True,
        },
        replicates=3,
        seed=2,
        record=("steps", "parties"),
    )


@pytest.fixture(scope="session")
def negotiations() -> Result:
    return sweep(
        "negotiation",
        {
            "domain": ["pie(steps=20, discount=0.9)", "random(issues=2, levels=4)"],
            "tactic": ["time-dependent(beta=1)", "equilibrium", "micro"],
            "rivals": ["time-dependent(beta=1)", "equilibrium", "micro"],
            "information": "complete",
            "deadline": [10, 20],
        },
        replicates=3,
        seed=2,
        record=("steps", "parties"),
    )


@pytest.fixture(scope="session")
def rivalries() -> Result:
    """Negotiations with a capacity: a seller with several buyers, and parties that divide pies."""
    factors = {
        "domain": ["trade(cost=0.0)", "pie(steps=20)"],
        "roles": ["{0: seller, '*': buyer}", None],
        "network": ["star(n=3)", "star(n=4)"],
        "capacity": 1,
        "rival_offers": ["told", "signed"],
        "traitors": [0, 1],
        "conduct": "inventing",
        "deadline": 10,
    }
    where = f"(domain == {factors['domain'][0]!r}) == (roles == {factors['roles'][0]!r})"
    return sweep("negotiation", factors, where=where, replicates=3, seed=2, record=("steps", "parties"))


@pytest.fixture(scope="session")
def auctions() -> Result:
    return (
        studies["double-auction"]
        .but(factors={"domain": "trade(low=0, high=1, steps=20)"}, replicates=3, record=("steps", "parties"))
        .run()
    )


@pytest.fixture(scope="session")
def split() -> Any:
    """Return a broadcast that too low thresholds let a traitor split, shrunk to what it takes."""
    settings = {
        "network": "complete(n=4)",
        "protocol": "bracha(echo=2, amplify=2, deliver=2)",
        "traitors": 1,
        "f": 1,
        "conduct": "equivocating",
        "placement": "first",
        "channel": "uniform",
    }
    runs = (Generals(**settings, rng=seed).run() for seed in range(99))
    shrunk = (shrink(model).replay(model) for model in runs if model.verdict.violated)
    return next(each for each in shrunk if len(each.schedule) == 11)


@pytest.fixture(scope="session")
def ratifications() -> Result:
    with pytest.warns(NoEffectWarning, match="colluding"):
        return sweep(
            "treaty",
            {
                "domain": "random(parties=4, issues=1)",
                "protocol": ["ratification", "ratification(quorum=2)"],
                "traitors": [0, 1],
                "conduct": ["silent", "colluding"],
                "placement": ["first", "first(after=1)"],
                "draft": "selfish",
            },
            replicates=3,
            seed=2,
            record=("steps", "parties"),
        )


@pytest.fixture(scope="session")
def dispatches() -> Result:
    return sweep(
        "dispatch",
        {
            "case": "ieee(case30)",
            "network": ["ring(n=6)", "complete(n=6)"],
            "rule": ["linear", "w-msr"],
            "traitors": [0, 1],
            "conduct": ["stubborn(value=5)", "misreport"],
            "placement": "first",
            "max_steps": 60,
        },
        replicates=3,
        seed=2,
        record=("steps", "parties"),
    )


@pytest.fixture(scope="session")
def bluffers() -> Result:
    factors = {"domain": "pie(steps=10)", "deadline": 10, "conduct": ["bluff(share=0.4)", "bluff(share=0.6)"]}
    return sweep("negotiation", factors | {"traitors": [0, 1, 2]}, replicates=3, seed=2, record=("parties",))


@pytest.fixture(scope="session")
def jobs() -> Result:
    factors = {
        "network": ["star(n=2)", "star(n=3)"],
        "roles": "{0: buyer, '*': seller}",
        "domain": "trade(steps=10, value=80, cost=30)",
        "capacity": 1,
        "procedure": ["alternating-offers", "deferred-acceptance"],
    }
    return sweep("negotiation", factors, replicates=3, record=["parties"])


@pytest.fixture(scope="session")
def matchings() -> Result:
    return sweep(
        "matching",
        {"network": ["path(n=4)", "ring(n=5)"], "matching": ["replacement(rounds=5)", "leaving"]},
        replicates=3,
        seed=2,
        record=("steps", "parties"),
    )


@pytest.fixture(scope="session")
def barters_and_gifts() -> Result:
    return sweep(
        "exchange",
        {
            "exchange": ["barter", "coin"],
            "network": "complete(n=6)",
            "traitors": [0, 1],
            "conduct": "breach(p=0.5)",
            "max_steps": 10,
        },
        replicates=3,
        seed=2,
        record=("steps", "parties"),
    )


@pytest.fixture(scope="session")
def taxes() -> Result:
    factors = {"exchange": "savings", "network": "complete(n=20)", "tax": [0, 0.01], "max_steps": 10}
    return sweep("exchange", factors, replicates=3, seed=2, record=("steps", "parties"))


@pytest.fixture(scope="session")
def talks() -> Result:
    """Negotiations with scripted answers."""
    factors = {"tactic": "language-model(scripted)", "rivals": ["micro", "time-dependent"], "deadline": 4}
    with scripted_server():
        return sweep("negotiation", factors, replicates=3, seed=2, record=("steps", "parties", "offers"))


@pytest.fixture(scope="session")
def markets() -> Result:
    return sweep(
        "market",
        {
            "valuation": ["smith", "gode-sunder(market=3)"],
            "trader": ["zero-intelligence", "truthful"],
            "traitors": [0, 4],
            "conduct": ["misreport", "breach"],
            "periods": 2,
            "shouts": 50,
        },
        replicates=3,
        seed=2,
        record=("steps", "parties"),
    )


@pytest.fixture(scope="session")
def attacks() -> Result:
    factors = {
        "strategy": ["handshake", "random-key"],
        "rounds": [1, 5],
        "loss": [0.2, 0.5],
        "copies": [1, 2],
        "cut": 0,
    }
    return sweep("two-generals", factors, replicates=3, seed=2, record=("steps", "parties"))


@pytest.fixture(scope="session")
def contests() -> Result:
    factors = {"lock": ["test-and-set", "ticket", "quorum"], "threads": [2, 4, 8], "max_steps": 100}
    return sweep("locks", factors, replicates=3, seed=2, record=("steps", "parties"))


@pytest.fixture(scope="session")
def deadlocks() -> Result:
    factors = {"recovery": ["random-back-off", "wait-die", "equal-back-off"], "processes": [2, 4, 8]}
    return sweep("deadlock", factors, replicates=3, seed=2, record=("steps", "parties"))


@pytest.fixture(scope="session")
def chains() -> Result:
    factors = {
        "network": ["complete(n=5)", "ring(n=5)"],
        "attack": ["double-spend", "selfish"],
        "share": [0.3, 0.4],
        "confirmations": [1, 2],
        "gamma": [0, 1],
        "interval": [10, 20],
        "delay": 0,
        "max_steps": 50,
    }
    return sweep("chain", factors, replicates=3, seed=2, record=("steps", "parties"))


@pytest.fixture(scope="session")
def samplings() -> Result:
    factors = {"rule": ["snowball", "slush"], "voters": [50, 100], "traitors": [0, 10], "max_steps": 50}
    return sweep("sampling", factors, replicates=3, seed=2, record=("steps", "parties"))


@pytest.fixture(scope="session")
def divisions() -> Result:
    factors = {"nodes": 40, "shards": [2, 4], "traitors": [0, 10], "max_steps": 20}
    return sweep("shards", factors, replicates=3, seed=2, record=("steps", "parties"))


@pytest.fixture(scope="session")
def scalings() -> Result:
    factors = {"ledger": ["proof-of-work", "pbft"], "network": ["complete(n=6)", "ring(n=7)"], "max_steps": 5}
    return sweep("ledgers", factors, replicates=3, seed=2, record=("steps", "parties"))


@pytest.fixture(scope="session")
def optimisations() -> Result:
    factors = {"algorithm": ["gradient-descent", "extra"], "traitors": [0, 1], "max_steps": 50}
    return sweep("optimisation", factors, replicates=3, seed=2, record=("steps", "parties"))


@pytest.fixture(scope="session")
def flocks() -> Result:
    factors = {"robots": 20, "noise": [0, 3], "traitors": [0, 2], "max_steps": 20}
    return sweep("swarm", factors, replicates=3, seed=2, record=("steps", "parties"))


@pytest.fixture(scope="session")
def biases() -> Result:
    factors = {
        "controller": ["integral", "proportional"],
        "kind": ["constant", "sensor"],
        "network": ["complete(n=6)", "petersen"],
        "max_steps": 50,
    }
    return sweep("biased-averaging", factors, replicates=3, seed=2, record=("steps", "parties"))


@pytest.fixture(scope="session")
def bounded() -> Result:
    """Runs of rules with a confidence bound."""
    rules = [f"{name}(epsilon={bound})" for name in ("hegselmann-krause", "deffuant") for bound in (0.1, 0.3)]
    factors = {
        "network": ["complete(n=6)", "petersen"],
        "rule": rules,
        "traitors": [0, 1],
        "max_steps": 20,
    }
    return sweep("averaging", factors, replicates=3, seed=2, record=("steps", "parties"))


@pytest.fixture(scope="session")
def loads() -> Result:
    """Runs with open-loop clients."""
    factors = {"protocol": ["raft", "pbft"], "rate": [0.5, 2], "clients": 2, "commands": 4, "service": 0.1}
    return sweep("servers", factors, replicates=6, seed=2)


@pytest.fixture(scope="session")
def settlements() -> Result:
    return sweep(
        "settlement",
        {
            "rule": ["w-msr", "linear"],
            "quorum": True,
            "proofs": [True, False],
            "traitors": [0, 3],
            "conduct": "misreport(factor=2) + stubborn(value=1) + breach(p=0.2)",
            "periods": 2,
        },
        replicates=3,
        seed=2,
        record=("steps", "parties"),
    )


@pytest.fixture(scope="session")
def thefts() -> Result:
    fixed = {
        "institution": "call-auction(price_rule=pairs)",
        "trader": "truthful",
        "network": "complete(n=22)",
        "escrow": False,
    }
    varied = {"periods": [3, 6], "traitors": [0, 2], "reputation": ["own", "accusers"]}
    return sweep("market", {**fixed, **varied, "conduct": "breach"}, replicates=3, seed=2)


@pytest.fixture(scope="session")
def price_ledgers() -> Result:
    networks = ["circulant(n=9)", "torus(rows=3, columns=3)"]
    factors = {"network": networks, "traitors": [0, 2], "mechanism": ["quorum", "merkle"], "pairs": 1}
    return sweep("price-ledger", {**factors, "placement": "random"}, replicates=3, seed=2)


@pytest.fixture(scope="session")
def sweeps(
    result: Result,
    agreements: Result,
    ledgers: Result,
    disks: Result,
    registers: Result,
    legislatures: Result,
    negotiations: Result,
    auctions: Result,
    ratifications: Result,
    dispatches: Result,
    barters_and_gifts: Result,
    markets: Result,
    matchings: Result,
    attacks: Result,
    contests: Result,
    deadlocks: Result,
    chains: Result,
    samplings: Result,
    divisions: Result,
    scalings: Result,
    optimisations: Result,
    flocks: Result,
    biases: Result,
    settlements: Result,
    rivalries: Result,
    thefts: Result,
    price_ledgers: Result,
) -> tuple[Result, ...]:
    """Return a small sweep of every kind."""
    return (
        result,
        agreements,
        ledgers,
        disks,
        registers,
        legislatures,
        negotiations,
        auctions,
        ratifications,
        dispatches,
        barters_and_gifts,
        markets,
        matchings,
        attacks,
        contests,
        deadlocks,
        chains,
        samplings,
        divisions,
        scalings,
        optimisations,
        flocks,
        biases,
        settlements,
        rivalries,
        thefts,
        price_ledgers,
    )
