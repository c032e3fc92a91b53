"""The note on a run outside the proven bounds names the f for which a bound holds."""

import pytest
from accord.analysis.browser.bound_notes import explain_bounds, reword_bound
from accord.analysis.browser.scenes import named
from accord.models.catalogue import models


@pytest.mark.parametrize(
    ("name", "changes", "note"),
    [
        (
            "two-faced-sender",
            {},
            "relays need connectivity 5 to tolerate f = 2 traitors, but this network has connectivity 3. The protocol "
            "is configured for f = 2, and this run has 3 traitors.",
        ),
        (
            "two-faced-sender",
            {"traitors": 2},
            "relays need connectivity 5 to tolerate f = 2 traitors, but this network has connectivity 3.",
        ),
        (
            "two-faced-sender",
            {"network": "complete(n=7)"},
            "Bracha is configured to tolerate f = 2 traitors, but there are 3.",
        ),
        (
            "one-crash-too-many",
            {},
            "PBFT needs at least 10 servers to tolerate f = 3 traitors, but has only 7.",
        ),
        (
            "one-crash-too-many",
            {"traitors": 1, "protocol": "pbft(commit=3)"},
            "PBFT is proven for commit=5 or more, not for commit=3. The protocol is configured for f = 2, and this "
            "run has 1 traitor.",
        ),
    ],
)
def test_a_bound_names_its_f(name: str, changes: dict[str, object], note: str) -> None:
    run = named(name).side.run
    kind = models[run.model]
    model = kind(run.scenario(kind).but(**changes), rng=1)
    assert explain_bounds(model) == f"Outside the proven bounds: {note}"


def test_a_run_within_the_bounds_has_no_note() -> None:
    assert explain_bounds(models["generals"](rng=1)) == explain_bounds(models["averaging"](rng=1)) == ""


def test_the_reason_of_an_inconclusive_property_has_the_same_words() -> None:
    model = models["servers"](
        network="complete(n=3)", protocol="pbft", traitors=1, allow_below_bound=True, rng=1
    )
    assert reword_bound(model, f"inconclusive: {model.uncovered}") == (
        "inconclusive: PBFT needs at least 4 servers to tolerate f = 1 traitor, but has only 3"
    )
