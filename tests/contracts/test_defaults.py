"""The defaults and bounds of the economic models are those of the released versions.

A default decides the results of every program that leaves the parameter out. A narrower bound refuses programs that
ran, and a wider one accepts settings without a meaning, such as a share above 1. A new parameter needs a new entry.
"""

import pkgutil
from importlib import import_module

import pytest
from accord.core.parameters import Parameters
from accord.core.signatures import read_annotations

pytestmark = pytest.mark.quick

PACKAGES = [
    *(f"accord.agents.{subject}" for subject in ("market", "bargaining", "reputation")),
    *(f"accord.models.{subject}" for subject in ("market", "bargaining", "deals", "settlement")),
]
SIGNS = {"ge": ">=", "gt": ">", "le": "<=", "lt": "<", "min_length": "len>=", "max_length": "len<="}

RELEASED = {
    "bargaining.Additive": "values len>=1; weights=()",
    "bargaining.Annealing": "heat=0.1 >0",
    "bargaining.Aspiring": "trade_off=0.0 >=0",
    "bargaining.Bayesian": "concession=0.003 >=0 <=1; sigma=0.25 >0",
    "bargaining.ChatterjeeSamuelson": "k=None >=0 <=1",
    "bargaining.CobbDouglas": "powers=(1.0,) len>=1; rest=False",
    "bargaining.Combined": "after=0.99 >=0 <=1; level=0.0 >=0 <=1",
    "bargaining.Constant": "level=0.8 >=0 <=1",
    "bargaining.Constraints": "cuboids len>=1",
    "bargaining.Continuous": "low=0.0; high=1.0; levels=None >=2",
    "bargaining.Example": "discount=1.0",
    "bargaining.Fair": "envy=1.0 >=0; guilt=0.5 >=0; noise=0.04 >=0; tolerance=1.0 >=0",
    "bargaining.File": "profiles=(); levels=11 >=2; rounds=None >=1",
    "bargaining.Integer": "low=0; high=10",
    "bargaining.Issue": "name len>=1",
    "bargaining.Items": "goods=('food', 'water', 'firewood'); counts=(3, 3, 3); first=(5, 4, 3); "
    "second=(3, 4, 5); reservation=0.0; discount=1.0",
    "bargaining.LanguageModel": "talk=True",
    "bargaining.LegislatureScenario": "discount=1.0 >0 <=1; deadline=None >=1 <=10000; break_off=0.0 >=0 <1; "
    "generosity=1.0 >=0; demand=1.0 >=0; tremble=0.0 >=0 <=1",
    "bargaining.Lying": "turn=0.0 >=0 <=1; node=0",
    "bargaining.NegotiationScenario": "deadline=100 >=1; break_off=0.0 >=0 <1; capacity=None >=0",
    "bargaining.Next": "scale=1.0 >0; plus=0.0",
    "bargaining.Pie": "size=1.0 >0; steps=100 >=1 <5e+07; powers=(1.0, 1.0); reservation=0.0; discount=1.0",
    "bargaining.QuasiLinear": "worth=0.0; values=(); needed=None >0",
    "bargaining.Random": "issues=3 >=1 <=25; levels=10 >=2; parties=2 >=2; opposition=None >=0; "
    "reservation=0.0; discount=1.0",
    "bargaining.SealedOffers": "k=0.5 >=0 <=1",
    "bargaining.SingleText": "patience=200 >=1",
    "bargaining.Table": "utilities len>=1",
    "bargaining.Time": "after=0.99 >=0 <=1",
    "bargaining.TimeDependent": "beta=0.2 >0 <=1000; k=0.0 >=0 <=1",
    "bargaining.TitForTat": "lag=1 >=1",
    "bargaining.Trade": "steps=100 >=1 <5e+07; discount=1.0",
    "bargaining._Listed": "values len>=1",
    "deals.DealingScenario": "traitors=0 >=0; traitor_share=None >=0 <=1",
    "market.CallAuction": "k=0.5 >=0 <=1",
    "market.CommonValues": "buyers=6 >=2 <=1e+06; low=25.0 >0; high=225.0; error=12.0 >0; redraw=False",
    "market.ContinuousDoubleAuction": "clear=True",
    "market.Dutch": "step=1 >=1",
    "market.English": "step=1 >=1",
    "market.File": "low=None >=0",
    "market.Frame": "low=None >=0",
    "market.GjerstadDickhaut": "memory=5 >=1",
    "market.GodeSunder": "market=1 >=1 <=5",
    "market.MarketScenario": "periods=5 >=1; shouts=None >=1; tick=0.01 >0; tolerance=0.05 >=0; tax=0.0 >=0; "
    "escrow=True; accidents=0.0 >=0 <=1; gang=True",
    "market.Mix": "strategies=(); shares=()",
    "market.PrivateValues": "buyers=6 >=2 <=1e+06; units=1 >=1; low=0.0 >=0; high=100.0; cost=0.0 >=0; "
    "redraw=False",
    "market.QLearning": "rate=0.05 >0 <=1; discount=0.99 >=0 <1; explore=0.025 >=0 <=1; decay=0.0002 >=0; "
    "optimism=1.0 >=0 <=1000",
    "market.Reinforced": "prices=19 >=2 <=1000",
    "market.RothErev": "forgetting=0.1 >=0 <1; experimentation=0.2 >=0 <1; strength=1.0 >=1e-09 <=1e+09",
    "market.Shaded": "share=0.1 >=0 <=1",
    "market.Shift": "demand=0.0; supply=0.0",
    "market.Shocks": "valuations=('gode-sunder(market=1)', 'gode-sunder(market=2)'); starts=()",
    "market.Smith": "buyers=11 >=1 <=1e+06; sellers=11 >=1 <=1e+06",
    "market.Uniform": "buyers=10 >=1; sellers=10 >=1; units=1 >=1; low=0.0; high=100.0; redraw=False",
    "market.ZeroIntelligence": "constrained=True",
    "market.Zip": "rate=(0.1, 0.5); momentum=(0.0, 0.1); margin=(0.05, 0.35); spread=0.05 >=0 <1; "
    "nudge=0.05 >=0",
    "reputation.Accusers": "q=3 >=1; quota=2 >=1; record=True; forget=None >=1; deposit=0.0 >=0",
    "settlement.SettlementScenario": "quorum=True; proofs=True; servers=4 >=2 <=1000; "
    "faulty_servers=None >=0; periods=5 >=1 <=100000; patience=50 >=1; tick=0.01 >0; "
    "tolerance=0.001 >0 <=0.1; ranked=False",
}


def numbers_of(kind):
    """Return the default and the bounds of each parameter that a class declares, if it has a number or a bound."""
    found = []
    for name in read_annotations(kind):
        if field := kind.model_fields.get(name):
            bounds = [
                f"{sign}{getattr(rule, key):g}"
                for rule in field.metadata
                for key, sign in SIGNS.items()
                if getattr(rule, key, None) is not None
            ]
            if bounds or isinstance(field.default, int | float | tuple):
                found.append(" ".join([name if field.is_required() else f"{name}={field.default}", *bounds]))
    return "; ".join(found)


@pytest.fixture(scope="module")
def declared():
    modules = [
        import_module(found.name)
        for package in PACKAGES
        for found in pkgutil.walk_packages(import_module(package).__path__, f"{package}.")
        # these need NegMAS or numba, and declare no parameters
        if not found.name.endswith(("guest_session", "market.loops", "market.local_loop"))
    ]
    return {
        f"{module.__name__.split('.')[2]}.{name}": numbers
        for module in modules
        for name, kind in vars(module).items()
        if isinstance(kind, type) and issubclass(kind, Parameters) and kind.__module__ == module.__name__
        if (numbers := numbers_of(kind))
    }


def test_defaults_and_bounds_are_those_of_the_released_versions(declared):
    assert declared == RELEASED
