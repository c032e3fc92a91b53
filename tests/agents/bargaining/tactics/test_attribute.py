"""Tactics from an attribute of the nodes."""

import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.models import Negotiation

pytestmark = pytest.mark.quick

TABLE = pd.DataFrame({"name": ["ann", "bob", "cy"], "tactic": ["micro", "time-dependent(beta=3)", "micro"]})


def test_the_run_equals_that_with_tactics_by_name() -> None:
    one, other, usual = (
        repr(Negotiation(parties=TABLE, **each, rng=1).run().recorded().run)
        for each in ({"tactic": "attribute(name=tactic)"}, {"tactics": dict(TABLE.to_numpy())}, {})
    )
    assert one == other != usual


def test_the_tactics_of_all_parties_are_checked() -> None:
    with pytest.raises(InputError, match="tactic of bob=zeuthen needs the other party's preferences"):
        Negotiation(
            parties=TABLE.assign(tactic=["micro", "zeuthen", "micro"]), tactic="attribute(name=tactic)"
        )
    with pytest.raises(InputError, match="omit rivals"):
        Negotiation(parties=TABLE, tactic="attribute(name=tactic)", rivals="micro")
