"""Different conducts in the models with deals, from a column or by name or role; and runs in which everybody lies."""

from typing import Any

import accord
import numpy as np
import pandas as pd
import pytest
from accord.agents.conducts import conducts
from accord.core.errors import InputError
from accord.models import Market, Negotiation, models

from ...tiers import QUICK_MODELS

pytestmark = [pytest.mark.quick, pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")]

TRADERS = {"valuation": "uniform(buyers=3, sellers=3)", "periods": 2}
SIX: dict[str, dict[str, Any]] = {
    "market": {**TRADERS, "network": "complete(n=6)", "trader": "truthful"},
    "settlement": {**TRADERS, "network": "complete(n=6)"},
    "negotiation": {"network": "ring(n=6)", "domain": "pie(steps=10)", "deadline": 10},
    "matching": {"network": "ring(n=6)", "max_steps": 30},
    "exchange": {"network": "ring(n=6)", "max_steps": 10},
    "dispatch": {"max_steps": 30},
}
MODELS = [name if name in QUICK_MODELS else pytest.param(name, marks=pytest.mark.slow) for name in SIX]


@pytest.mark.parametrize("conduct", ["bluff", "extreme", "silent", "breach"])
@pytest.mark.parametrize("name", MODELS)
@pytest.mark.slow
def test_everybody_can_lie(name: str, conduct: str) -> None:
    n = models[name](**SIX[name], rng=1).network.n
    model = models[name](**SIX[name], conduct=conduct, traitors=n, rng=1, record=["steps", "parties"]).run()
    run = model.recorded().run
    assert np.isnan(run["honest_gain"])
    assert run["traitor_gain"] == pytest.approx(model.gains().mean())


@pytest.mark.parametrize("conduct", ["bluff(share=0.4)", "extreme", "silent", "breach"])
@pytest.mark.parametrize("name", MODELS)
@pytest.mark.slow
def test_each_traitor_follows_only_its_own_conduct(name: str, conduct: str) -> None:
    """A traitor that claims the truth changes nothing, whatever the other one does."""
    kind, settings = models[name], SIX[name] | ({"faulty_servers": 0} if name == "settlement" else {})
    first, _, third = kind(**settings, rng=2).network.node_labels[:3]
    both = kind(**settings, conduct={first: "bluff(share=0)", third: conduct}, rng=2).run()
    alone = kind(**settings, conduct=conduct, traitors=1, placement="given(nodes=[2])", rng=2).run()
    assert both.traitors.tolist() == [0, 2]
    assert 0 not in both.caught
    if conduct != "extreme":  # it looks at the honest parties
        assert both.gains() == pytest.approx(alone.gains(), rel=1e-3)


def test_a_column_gives_the_run_of_names() -> None:
    table = pd.DataFrame({"name": [*"abcdef"], "lie": ["bluff", "", "breach", "", "", "extreme"]})
    one, other = (
        models["exchange"](parties=table, conduct=conduct, max_steps=5, rng=1).run()
        for conduct in ("attribute(name=lie)", "{a: bluff, c: breach, f: extreme}")
    )
    assert one.gains().tolist() == other.gains().tolist()
    assert one.caught[2] == "settlement"


@pytest.mark.parametrize("seed", range(4))
def test_a_role_follows_its_traders_to_their_random_nodes(seed: int) -> None:
    market = Market(**SIX["market"], conduct={"seller": "breach"}, rng=seed).run()
    assert market.traitors.tolist() == np.flatnonzero(~market.session.buys).tolist()
    assert market.breached == len(market.deals)


def test_two_hagglers_bluff_in_their_own_ways() -> None:
    def price(**lies: str) -> Any:
        return Negotiation(domain="trade(value=80, cost=30)", conduct=lies, rng=1).run().gains()[0]

    small, large = "bluff(share=0.05)", "bluff(share=0.2)"
    assert price(buyer=large, seller=small) != price(buyer=small, seller=large)


@pytest.mark.slow
def test_names_survive_the_text_form_and_a_folder(tmp_path: Any) -> None:
    named = conducts.choose({"buyer": "bluff(share=0.2)", "seller": "breach"})
    assert conducts.choose(str(named)) == conducts.choose(named.canonical()) == named
    levels = {"domain": "trade", "conduct": [{"buyer": "bluff"}, "{buyer: bluff, seller: bluff + breach}"]}
    for replicates in (1, 2):
        runs = accord.sweep("negotiation", levels, replicates=replicates, out=tmp_path / "own").runs
    assert sorted(runs["traitor_nodes"]) == ["0", "0", "0 1", "0 1"]


def test_an_unknown_name_is_refused() -> None:
    with pytest.raises(InputError, match="did you mean 'seller'"):
        Market(conduct={"seler": "bluff"})
