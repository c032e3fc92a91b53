"""A sweep of negotiations is refused before its first run, also if its network or its domain is random."""

import pytest
from accord import sweep
from accord.core.errors import InputError


@pytest.mark.parametrize("network", ["ring(n=5)", "erdos-renyi(n=5, p=0.9)"])
@pytest.mark.parametrize(
    ("settings", "fault"),
    [
        ({"traitors": 6, "conduct": "breach"}, "use traitors <= 5"),
        ({"traitors": 1, "conduct": "breach", "placement": "given(nodes=[nobody])"}, "nobody"),
        ({"domain": "trade", "roles": [{"nobody": "seller", "*": "buyer"}]}, "nobody"),
        ({"domain": "trade", "roles": [{"*": "buyer"}]}, "no link between different roles"),
        ({"tactics": [{"nobody": "micro"}]}, "nobody"),
        ({"domain": "random(issues=1, parties=3)"}, "needs a complete network of 3 nodes"),
        ({"domain": "random(issues=1, parties=3)", "procedure": "sealed-offers"}, "is for two parties"),
    ],
)
def test_settings_that_can_never_run_are_refused(network, settings, fault):
    with pytest.raises(InputError, match=fault):
        sweep("negotiation", {"network": network, **settings})
