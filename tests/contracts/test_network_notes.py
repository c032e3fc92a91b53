"""The note on a network says what the model does with its weights and directions."""

import pytest
from accord import models, sweep
from accord.models.networks.network import Network

RING = Network.from_edges(4, [0, 1, 2, 3], [1, 2, 3, 0], [1, 2, 3, 4], directed=True)


@pytest.mark.parametrize(
    ("model", "settings", "ending"),
    [
        ("Servers", {}, "weights not used (channel=link-delay reads them as delays)"),
        ("PriceLedger", {"channel": "link-delay"}, "(rounds = weight / per_round)"),
        ("Negotiation", {}, "weights not used, directions not used"),
        ("Matching", {}, "weighted, directions not used"),
        ("Averaging", {"weights": "metropolis", "rule": "median"}, "weights not used, directions not used"),
    ],
)
def test_the_note_follows_the_model(model, settings, ending):
    scenario = getattr(models, model).Scenario(network=RING, **settings)
    assert scenario.list_notes_on_inputs()[0].endswith(ending)


def test_a_model_that_uses_weights_and_directions_needs_no_note():
    assert models.Averaging.Scenario(network=RING, weights="uniform").list_notes_on_inputs() == []


@pytest.mark.parametrize("level", ["WARNING", "INFO"], ids=["python", "shell"])
def test_a_sweep_shows_the_note_once(tmp_path, caplog, level):
    file = tmp_path / "sites.csv"
    file.write_text("source,target,weight\nLima,Oslo,3\n")
    caplog.set_level(level, "accord")
    sweep("servers", {"network": file.as_posix(), "commands": 1}, workers=1, progress=False)
    [note] = (message for message in caplog.messages if "2 nodes" in message)
    assert "weights not used" in note
