"""Entries: kinds and names are found as users type them."""

import pytest
from accord.analysis.reports.catalogue_entries import (
    KINDS,
    MODEL_SPECIFIC_KINDS,
    find_entries,
    is_kind,
    list_accepting_models,
    load_catalogue,
    parse_kind,
    suggest_names,
)
from accord.analysis.reports.entry_texts import explain_entry
from accord.core.errors import UnknownNameError
from accord.experiments.frames.columns import listed
from accord.models.catalogue import models


def test_kinds_are_found_in_plural_with_capitals_and_by_the_name_of_their_catalogue() -> None:
    assert [parse_kind(text) for text in ("conduct", "Tactics", " weights ", "topologies", "schemes")] == [
        "conduct",
        "tactic",
        "weights",
        "network",
        "weights",
    ]
    assert not is_kind("w-msr")
    with pytest.raises(UnknownNameError, match="unknown kind 'conducting'"):
        parse_kind("conducting")


def test_a_name_in_a_catalogue_comes_before_names_from_the_literature() -> None:
    assert find_entries(KINDS, "silent") == ([("conduct", "silent")], False)
    assert find_entries(KINDS, "Time_Dependent")[0] == [("tactic", "time-dependent")]
    assert find_entries(KINDS, "boulware") == ([("tactic", "time-dependent")], True)
    assert find_entries(KINDS, "nosuch") == ([], True)


def test_up_to_three_similar_names_are_suggested() -> None:
    assert suggest_names(["conduct"], "silnt")[0] == "silent"
    assert suggest_names(KINDS, "silnt") == ["silent"]
    assert len(suggest_names(KINDS, "averagin")) == 3


def test_some_entries_fit_only_some_models() -> None:
    assert MODEL_SPECIFIC_KINDS == ("conduct", "protocol")
    assert list(list_accepting_models("protocol", "raft")) == ["servers", "settlement"]
    assert "Models: servers, settlement" in explain_entry("protocol", "raft")


@pytest.mark.parametrize("kind", KINDS)
def test_every_entry_is_explained(kind: str) -> None:
    name = next(iter(load_catalogue(kind)))
    heading, _, text, *_ = explain_entry(kind, name)
    assert heading == f"{name} ({kind})"
    assert text


def test_a_model_is_explained_with_its_columns_and_their_units() -> None:
    lines = list(explain_entry("model", "servers"))
    assert any(
        line.startswith("  latency (rounds): mean time from a command to its answer; ") for line in lines
    )
    for frame, columns in listed(models["servers"]).items():
        start = lines.index(f"Columns of the frame {frame} (texts and plain numbers have no unit)")
        units = [each.partition(":")[0].strip() for each in lines[start + 1 : start + 1 + len(columns)]]
        judged = {each.name for each in models["servers"].properties}
        shown = [
            name if column.unit == "1" else f"{name} ({column.unit})"
            for name, column in columns.items()
            if name not in judged
        ]
        assert units[: len(shown)] == shown
