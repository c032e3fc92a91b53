"""Until its fault begins, a traitor is an honest party.

Every model with conducts runs with every entry of its catalogues on an irregular network, and also with delayed links
if it accepts them. A run with honest traitors must equal the run without traitors. A run in which the fault begins
after the end must equal the run with honest traitors. The test compares the final states of all parties.

The law has these exceptions:

- Thresholds such as `f` follow the number of traitors by default, so the settings fix them.
- Traitors flip their coins with another random stream. The test gives them the stream of the honest parties.
- Most runs end when their honest parties are done. Runs with other traitors are compared for as long as both last.
- The columns in `LABELS` say who is a traitor, or judge only the honest parties.
- Models with messages record no decisions of a party whose conduct can lie, so its row is not compared.
- The scheduler `rushing` favours all traitors by definition, so it is compared only between the same traitors.
- In a market, a `gang` never accuses its members, even before they steal. Conducts for deals run without a gang.
- Lying servers of `settlement` favour all traders with such conducts, so they meet only honest and crashing ones.
"""

from collections.abc import Iterator, Sequence
from math import inf, isclose
from types import SimpleNamespace
from typing import Any, NamedTuple

import networkx as nx
import pandas as pd
import pytest
from accord import InputError, Society, bargain
from accord.agents.conducts import conducts
from accord.core import compiled
from accord.models import Averaging, models
from accord.models.networks.topologies import topologies
from accord.models.seeds import Purpose

# One small setting serves all entries of a catalogue, and a fault that never begins causes a warning.
pytestmark = pytest.mark.filterwarnings(
    "ignore::UserWarning", "ignore:dispatch cannot converge:RuntimeWarning"
)

Settings = dict[str, Any]


def build_network(links: str) -> Any:
    return Averaging.Scenario(
        network=nx.Graph(sorted(tuple(map(int, link)) for link in links.split()))
    ).network


NETWORK = build_network("01 02 03 04 05 06 12 13 14 16 23 34 45 56")  # degrees 3 to 6; no two nodes cut it
CUT_NETWORK = build_network("01 02 12 13 14 34 45 46 56")  # each traitor cuts it
DELAYED = topologies["delayed"](of=NETWORK, low=0, high=2)
TRAITORS = [1, 4]
NEVER = 99_999
CRASH = f"crash(at={NEVER})"

TRADERS = "uniform(buyers=4, sellers=3, units=2)"
UNITS = [[0.02, cost, 0, 0, 50] for cost in (1, 9, 3.5, 2, 7.5, 6, 4)]
SIDES = {"roles": "{0: buyer, 3: buyer, 5: buyer, '*': seller}", "domain": "trade"}
PRIVATE_VALUES = {"network": None, "valuation": "private-values(buyers=6)", "institution": "first-price"}

# Every model gets those of these settings that it has.
COMMON = {"network": NETWORK, "max_steps": 8, "f": 1, "faulty_servers": 0, "commands": 2, "max_events": 3000}
BY_MODEL: dict[str, Settings] = {
    "disks": {"max_steps": 60},
    "dispatch": {"case": f"given(units={UNITS}, demand=120)"},
    "generals": {"max_steps": 60, "protocol": "ben-or"},
    "market": {"valuation": TRADERS, "periods": 2, "shouts": 30, "trader": "zip"},
    "matching": {"max_steps": 40},
    "negotiation": {"domain": "random(issues=2, levels=4)", "deadline": 8},
    "price-ledger": {"witnesses": [2, 3, 4], "pairs": 2, "max_steps": 160},
    "registers": {"max_steps": 60},
    "servers": {"protocol": "raft", "max_steps": 80},
    "settlement": {"valuation": TRADERS, "periods": 2, "patience": 10, "rule": "w-msr(f=1)"},
    "swarm": {"robots": 7, "side": 2, "noise": 0.1},
    "treaty": {"max_steps": 60, "domain": "random(parties=7, issues=1)"},
}
# What an entry needs besides its name, by its parameter and its name, or by its model and its parameter.
NEEDS: dict[tuple[str, str], Settings] = {
    ("generals", "initial"): {"protocol": "flood-set"},
    ("loss", "logistic"): {"ridge": 0.1},
    ("optimisation", "rule"): {"algorithm": "gradient-descent"},
    ("procedure", "deferred-acceptance"): SIDES | {"capacity": 1},
    ("procedure", "monotonic-concession"): {"tactic": "time-dependent"},
    ("procedure", "sealed-offers"): {"tactic": "time-dependent"},
    ("rule", "deffuant"): {"rule": "deffuant(epsilon=0.5)"},
    ("rule", "galam"): {"network": "complete(n=7)", "initial": "bits"},
    ("rule", "q-voter"): {"initial": "bits"},
    ("rule", "sznajd"): {"initial": "bits"},
    ("rule", "trimmed-mean"): {"rule": "trimmed-mean(f=1)"},
    ("rule", "w-msr"): {"rule": "w-msr(f=1)"},
    ("trader", "equilibrium"): PRIVATE_VALUES,
    ("weights", "constant"): {"weights": "constant(alpha=0.1)"},
}
TACTICS_NEED: dict[str, Settings] = {
    "chatterjee-samuelson": SIDES | {"procedure": "sealed-offers"},
    "equilibrium": {"domain": "pie(steps=10)", "information": "complete"},
    "fair": {"information": "complete"},
    "zeuthen": {"information": "complete"},
}
# These entries need a file, a table, a person or another program.
NEED_INPUT = {"attribute", "file", "given", "language-model", "link-delay", "negmas", "person"}
# These catalogues hold the faults, the data that fix the number of parties, or the entries of another parameter.
NOT_VARIED = {
    *("conduct", "client_conduct", "server_conduct", "placement", "server_placement"),
    *("network", "case", "valuation", "domain", "sellers", "rivals"),
}

# Combinations that reach other code of a model.
SCHEDULED = [
    {"scheduler": scheduler, "channel": channel, "network": "complete(n=7)"}
    for scheduler in ("blind", "omniscient", "random")
    for channel in ("uniform", "exponential")
]
VARIANTS: dict[str, list[Settings]] = {
    "averaging": [
        {"network": topologies["failing"](of=NETWORK), "rule": rule} for rule in ("linear", "voter")
    ],
    "dispatch": [{"leader": 0}, {"payment": "vcg"}],
    "generals": [
        settings | {"protocol": protocol} for settings in SCHEDULED for protocol in ("ben-or", "bracha")
    ],
    "market": [
        {"network": None},
        {"network": None, "trader": "gjerstad-dickhaut"},
        {"network": None, "institution": "english"},
        {"network": None, "institution": "posted-prices"},
        {"escrow": False, "accidents": 0.6, "reputation": "accusers(q=1)", "periods": 4},
    ],
    "negotiation": [
        *(SIDES | {"capacity": 1, "rival_offers": offers} for offers in ("hidden", "told", "signed")),
        *(
            {"domain": "items", "tactic": tactic}
            for tactic in ("micro", "random", "time-dependent(trade_off=0.3)")
        ),
    ],
    "price-ledger": [{"head_start": False}, {"witnesses": None}, {"channel": "loss(p=0.3)", "resends": 2}],
    "servers": SCHEDULED[-2:],
    "settlement": [
        {"network": None},
        {"network": CUT_NETWORK},
        {"network": CUT_NETWORK, "proofs": False},
        {"quorum": False},
    ],
}

# Conducts whose parameters switch their fault off.
IDLE_CONDUCTS = [
    *("bluff(share=0)", "breach(p=0)", "delaying(by=0)", "inventing(share=0)", "ring(active=99)"),
    "selective(share=0)",
]
# Faulty parties besides the traitors: the parameters for their number and for their conduct.
OTHER_FAULTS = {"liars": "client_conduct", "faulty_servers": "server_conduct"}

# Why a model may refuse a setting of this test. Each reason is a quotation from the error.
REFUSALS = (
    "so parties would minimise a weighted sum of their losses",
    "its parameters apply only to message protocols",
    "cannot differ between parties in this model",
    "conducts can be joined for messages and deals only",
)

LABELS = {"label", "role", "traitor", "tactic", "type", "distance", "true_entries", "false_entries"}
WITH_CONDUCTS = [name for name, model in models.items() if "conduct" in model.Scenario.model_fields]


def has_parameter(model: str, parameter: str) -> bool:
    return parameter in models[model].Scenario.model_fields


def list_entries(model: str, parameter: str) -> list[str]:
    """Return the entries of a parameter's catalogue; none if the parameter has no catalogue."""
    try:
        return sorted(set(models[model].Scenario.choices(parameter)) - NEED_INPUT)
    except InputError:
        return []


def build_base(model: str) -> Settings:
    common = {name: value for name, value in COMMON.items() if has_parameter(model, name)}
    return common | BY_MODEL.get(model, {})


def list_entry_cases() -> Iterator[Any]:
    """Yield a model and its settings for each entry of each catalogue."""
    for model in WITH_CONDUCTS:
        for parameter in sorted(models[model].Scenario.model_fields.keys() - NOT_VARIED):
            for entry in list_entries(model, parameter):
                if (model, parameter) == ("settlement", "weights"):  # an old parameter without effect
                    continue
                needs = NEEDS.get((model, parameter), {}) | NEEDS.get((parameter, entry), {})
                if (model, parameter) == ("negotiation", "tactic"):
                    needs = TACTICS_NEED.get(entry, {})
                settings = build_base(model) | {parameter: entry} | needs
                yield pytest.param(model, settings, id=f"{model}-{parameter}={entry}")


def list_variant_cases() -> Iterator[Any]:
    """Yield each model with its base settings, and with each of its variants."""
    for model in WITH_CONDUCTS:
        for number, variant in enumerate([{}, *VARIANTS.get(model, [])]):
            yield pytest.param(model, build_base(model) | variant, id=f"{model}-{number}")


def list_late_conducts(model: str, parameter: str = "conduct") -> list[str]:
    """Return each conduct whose fault can begin later, with a beginning after the end of the run."""
    return [
        f"{name}({beginning}={NEVER})"
        for name in list_entries(model, parameter)
        for beginning in ("at", "after", "start")
        if beginning in conducts[name].model_fields and (beginning != "start" or model == "market")
    ]


def add_traitors(model: str, settings: Settings, conduct: Any) -> Settings:
    """Return the settings with traitors at the nodes `TRAITORS`, unless the model or the conduct chooses them."""
    if isinstance(conduct, dict):
        return settings | {"conduct": conduct}

    parts = conducts.choose(conduct).singles
    settings = settings | {"traitors": len(TRAITORS), "conduct": conduct}
    if has_parameter(model, "placement") and not any(part.adaptive for part in parts):
        settings["placement"] = f"given(nodes={TRAITORS})"
    if has_parameter(model, "gang") and any(
        part.defines("honours") or part.defines("claim") or part.schemes for part in parts
    ):
        settings["gang"] = False
    return settings


class Run(NamedTuple):
    """The end of a run: its last step, the state of each party, its traitors, and the parties without decisions."""

    steps: int
    parties: pd.DataFrame
    traitors: list[int]
    muted: list[int]


def play(model: str, settings: Settings) -> Run:
    run = models[model](**settings, rng=1, record=["parties"]).run()
    frame = pd.DataFrame(dict(run.recorded().parties))
    steps = int(frame["step"].max())
    machines = run.simulation.machines if has_parameter(model, "scheduler") else ()
    muted = [node for node, machine in enumerate(machines) if not machine.is_truthful]
    return Run(steps, frame[frame["step"] == steps], run.traitors.tolist(), muted)


def is_equal(value: Any, wanted: Any) -> bool:
    if isinstance(value, float) and isinstance(wanted, float):
        return isclose(value, wanted, rel_tol=1e-9, abs_tol=1e-12)
    return bool(value == wanted)


def find_difference(actual: Run, expected: Run) -> str:
    """Return the first difference between the ends of two runs; empty if there is none."""
    if actual.steps != expected.steps:
        return f"{actual.steps} steps instead of {expected.steps}"

    is_compared = ~actual.parties["party"].isin(actual.muted).to_numpy()
    for column in actual.parties.columns.intersection(expected.parties.columns).difference(list(LABELS)):
        values, wanted = (
            run.parties[column].to_numpy(object, na_value=None)[is_compared].tolist()
            for run in (actual, expected)
        )
        if not all(map(is_equal, values, wanted, strict=True)):
            return f"{column} is {values} instead of {wanted}"
    return ""


def compare(model: str, settings: Settings, control: Settings, expected: Run) -> str:
    """Return how a run differs from `expected`, which is the run with the settings `control`."""
    try:
        actual = play(model, settings)
    except InputError as error:
        return "" if any(reason in str(error) for reason in REFUSALS) else str(error)

    if actual.traitors != expected.traitors:
        if settings.get("scheduler") == "rushing":
            return ""
        if actual.steps != expected.steps:
            cut = {"max_steps": min(actual.steps, expected.steps)}
            actual, expected = play(model, settings | cut), play(model, control | cut)
    return find_difference(actual, expected)


def assert_traitors_change_nothing(model: str, settings: Settings, tried: Sequence[Any]) -> None:
    """Compare the run with honest traitors with the run without traitors, and with that of each tried conduct."""
    control = add_traitors(model, settings, "honest")
    try:
        honest = play(model, control)
    except InputError as error:
        if any(reason in str(error) for reason in REFUSALS):
            return
        raise

    differences = {"no traitors": compare(model, settings, control, honest)}
    for conduct in tried:
        differences[str(conduct)] = compare(model, add_traitors(model, settings, conduct), control, honest)
    assert {name: difference for name, difference in differences.items() if difference} == {}


def list_networks(model: str, settings: Settings) -> list[Settings]:
    """Return the settings, and the same with delayed links if the model accepts them."""
    if settings.get("network") is not NETWORK:
        return [settings]

    delayed = settings | {"network": DELAYED}
    try:
        models[model](**delayed, rng=1)
    except InputError:
        return [settings]
    return [settings, delayed]


@pytest.fixture(autouse=True)
def _common_coins(monkeypatch: pytest.MonkeyPatch) -> None:
    purposes = SimpleNamespace(**{**Purpose.__members__, "CONDUCT": Purpose.COIN})
    monkeypatch.setattr("accord.models.messages.base.Purpose", purposes)


@pytest.fixture(autouse=True)
def _no_compiled_loops(monkeypatch: pytest.MonkeyPatch) -> None:
    """Compiling would take longer than all runs. Other tests compare the compiled loops with the steps."""
    for work in ("_spent", "_expected"):
        monkeypatch.setattr(compiled, work, dict.fromkeys(compiled.Loops, -inf))


@pytest.mark.parametrize(("model", "settings"), list(list_entry_cases()))
def test_every_entry_treats_a_traitor_as_honest_until_its_crash(model: str, settings: Settings) -> None:
    for variant in list_networks(model, settings):
        assert_traitors_change_nothing(model, variant, [CRASH])


@pytest.mark.heavy_except("settlement-2")
@pytest.mark.parametrize(("model", "settings"), list(list_variant_cases()))
def test_every_conduct_is_honest_until_its_fault_begins(model: str, settings: Settings) -> None:
    late = list_late_conducts(model)
    offered = list_entries(model, "conduct")
    idle = [conduct for conduct in IDLE_CONDUCTS if conduct.partition("(")[0] in offered]
    if settings.get("rival_offers", "hidden") == "hidden":
        idle = [conduct for conduct in idle if not conduct.startswith("inventing")]

    tried: list[Any] = [*late, *idle, f"{CRASH} + {(idle or late)[0]}", f"honest + {CRASH}"]
    if settings.get("network"):  # otherwise, the parties have names instead of numbers
        tried.append(
            dict(zip(TRAITORS, (CRASH, "stale(at=99999)" if "stale" in offered else CRASH), strict=True))
        )
    for variant in list_networks(model, settings):
        assert_traitors_change_nothing(model, variant, tried)


@pytest.mark.parametrize(
    ("model", "number", "parameter"),
    [
        (model, *names)
        for model in WITH_CONDUCTS
        for names in OTHER_FAULTS.items()
        if has_parameter(model, names[1])
    ],
)
def test_faulty_clients_and_servers_are_honest_until_their_faults_begin(
    model: str, number: str, parameter: str
) -> None:
    settings = build_base(model) | {number: 1}
    if has_parameter(model, "proofs"):  # without proofs, traders believe a lying server
        settings["proofs"] = False
    if has_parameter(model, "scheduler"):
        settings |= {"scheduler": "random", "clients": 2}
    honest = play(model, settings | {parameter: "honest"})
    for conduct in list_late_conducts(model, parameter):
        assert find_difference(play(model, settings | {parameter: conduct}), honest) == "", conduct


def test_only_models_without_single_parties_have_traitors_without_conducts() -> None:
    others = [model for model in models if has_parameter(model, "traitors") and model not in WITH_CONDUCTS]
    assert others == ["sampling", "shards"]


class Town(Society):
    """Neighbours hear each other's values, bargain, and spread the last price."""

    def step(self) -> None:
        for listener, speaker in self.meetings(10):
            listener.value = (listener.value + self.hear(listener, speaker, "value")) / 2
            sale = bargain(listener, speaker, value=listener.value + 60, cost=speaker.value, deadline=10)
            listener.value += sale.price / 100
        entries = self.spread(self.at[0].value, self.at[:1], "quorum(1)", prices=(0, 100))
        for agent in self.at:
            agent.value += entries[agent] / 100


@pytest.mark.parametrize("conduct", ["honest", CRASH, f"{CRASH} + bluff(share=0)"])
def test_a_society_treats_a_traitor_as_honest_until_its_crash(conduct: str) -> None:
    def list_values(**faults: Any) -> list[float]:
        town = Town(network=CUT_NETWORK, rng=1, **faults)
        for node, agent in enumerate(town.at):
            agent.value = node**2
        for _ in range(3):
            town.step()
        return [agent.value for agent in town.at]

    assert list_values(traitors=2, conduct=conduct, placement=f"given(nodes={TRAITORS})") == list_values()


@pytest.mark.parametrize("trader", ["zip", "gjerstad-dickhaut"])
def test_a_market_changes_only_in_the_period_of_a_crash(trader: str) -> None:
    settings = build_base("market") | {"network": None, "trader": trader, "periods": 3, "traitors": 4}
    honest = models["market"](**settings, conduct="honest", rng=1).run()
    before = models["market"](**settings | {"periods": 2}, conduct="honest", rng=1).run().deals
    crashed = models["market"](**settings, conduct="crash(at=2)", rng=1).run()
    assert crashed.deals[: len(before)] == before != []

    traitors = set(crashed.traitors.tolist())
    assert any(traitors & set(deal.parties) for deal in honest.deals[len(before) :])
    assert not any(traitors & set(deal.parties) for deal in crashed.deals[len(before) :])


def test_lying_servers_favour_no_trader_before_its_crash() -> None:
    servers = {"quorum": False, "proofs": False, "faulty_servers": 3, "server_conduct": "forging"}
    assert_traitors_change_nothing("settlement", build_base("settlement") | servers, [CRASH])


def test_traders_of_a_settlement_forward_messages_until_their_crash() -> None:
    settings = build_base("settlement") | {"network": CUT_NETWORK}
    model = models["settlement"](**add_traitors("settlement", settings, "crash(at=7)"), rng=1)
    model.step()  # the rounds 1 to 5
    assert (model.liars.tolist(), model.search.connected) == ([], True)
    model.step()
    assert (model.liars.tolist(), model.search.connected) == (TRAITORS, False)
