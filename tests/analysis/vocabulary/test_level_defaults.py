"""A caption says which level gets which default."""

import accord
import pytest
from accord.analysis.vocabulary.default_notes import write_default_note

SIZES = ["complete(n=4)", "complete(n=11)"]
BY_SIZE = (
    "The fault threshold f is 1 on the complete network (n = 4), and 3 on the complete network (n = 11)."
)


def write_note(model, factors):
    result = accord.sweep(model, factors, seed=1, workers=1)
    return write_default_note(result, result.runs)


@pytest.mark.parametrize(
    ("model", "factors", "note"),
    [
        ("generals", {"network": SIZES, "traitors": [0, 1]}, BY_SIZE),
        ("servers", {"network": SIZES, "protocol": "pbft", "commands": 1}, BY_SIZE),
        (
            "generals",
            {"network": {"Small": SIZES[0], "Large": SIZES[1]}},
            "The fault threshold f is 1 on the network “Small”, and 3 on the network “Large”.",
        ),
        (
            "generals",
            {"network": "complete", "network.n": range(4, 14)},
            "The fault threshold f ranges from 1 to 4, depending on the number of nodes.",
        ),
        (
            "generals",
            {"network": "complete(n=9)", "protocol": ["bracha", "phase-king"]},
            "With Bracha, all initial values are 1; with phase king, initial values are random bits that are 1 with "
            "probability 0.5.",
        ),
    ],
)
def test_a_default_is_stated_with_its_levels(model, factors, note):
    assert write_note(model, factors) == note


@pytest.mark.parametrize("factors", [{"protocol": "raft"}, {"protocol": "pbft", "f": [0, 1]}])
def test_an_idle_or_typed_threshold_has_no_sentence(factors):
    assert "The fault threshold" not in write_note("servers", {"network": SIZES, "commands": 1, **factors})
