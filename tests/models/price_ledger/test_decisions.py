"""Built-in servers have a `decision`, as the user's own servers do."""

from pathlib import Path

import accord
import pytest
from accord.agents.mechanisms import mechanisms
from accord.models import PriceLedger


@pytest.mark.parametrize("mechanism", mechanisms)
def test_the_decision_is_the_recorded_price_of_the_first_deal(mechanism):
    model = PriceLedger(mechanism=mechanism, network="complete(n=8)", traitors=1, pairs=2, max_steps=5, rng=4)
    assert {server.decision for server in model.servers} == {None}
    for server in model.run().servers:
        assert server.decision == (None if server.is_traitor else server.ledger[0])
    assert model.prices[0] in [server.decision for server in model.servers]


def test_a_server_that_crashes_late_has_decided():
    model = PriceLedger(mechanism="quorum", network="complete(n=8)", traitors=1, conduct="crash(at=4)", rng=4)
    assert {server.decision for server in model.run().servers} == {model.prices[0]}


def test_a_script_can_keep_its_own_decision_on_a_server():
    server = PriceLedger(rng=4).servers[0]
    server.decision = 7
    assert server.decision == 7


@pytest.mark.heavy
@pytest.mark.parametrize("mechanism", ["Sceptic", '"quorum"'])
def test_the_example_for_solara_draws_false_prices_in_orange(mechanism):
    pytest.importorskip("solara")
    page = (Path(accord.__file__).resolve().parent / "docs" / "solara.md").read_text(encoding="utf-8")
    code = page.partition("```python\n")[2].partition("page = ")[0]
    names = {"__name__": __name__}
    exec(code.replace("mechanism=Sceptic", f"mechanism={mechanism}"), names)
    model = names["model"].run()
    colours = {server.decision: names["portray_server"](server).color for server in model.servers}
    del colours[None]
    assert colours.pop(model.prices[0]) == "tab:blue"
    assert set(colours.values()) == {"tab:orange"}
