"""Verdicts: lookups and their text."""

import copy
import pickle
from dataclasses import replace

import pytest
from accord.models.verdict import Judgement, Kind, Property, Status, Verdict

VERDICT = Verdict(
    (
        Property("agreement", Kind.SAFETY, "all alike", "not at first"),
        Property("rest", Kind.LIVENESS, "stops", "moved"),
    ),
    (Judgement(Status.VIOLATED, 7, (0, 3), "range 2"), Judgement(Status.HELD, vacuous=True)),
)


def test_by_name_and_by_attribute() -> None:
    assert VERDICT["agreement"].witnesses == (0, 3)
    assert VERDICT.agreement == "violated"
    assert list(VERDICT) == ["agreement", "rest"]
    assert VERDICT.violated == ("agreement",)
    with pytest.raises(KeyError):
        VERDICT["nothing"]
    with pytest.raises(AttributeError, match="no property 'nothing'; use one of agreement, rest"):
        VERDICT.nothing  # noqa: B018


def test_it_can_be_read() -> None:
    assert (
        str(VERDICT) == "agreement  violated at step 7: range 2 (see parties 0 and 3)\nrest       not tested"
    )


def test_it_says_why_safety_is_not_guaranteed() -> None:
    verdict = replace(VERDICT, uncovered="abd is proven for quorum=3 or more, not for quorum=1")
    *judged, caveat = str(verdict).splitlines()
    assert judged == str(VERDICT).splitlines()
    assert caveat == "Outside the proven bounds: abd is proven for quorum=3 or more, not for quorum=1"
    assert verdict == VERDICT


def test_it_can_be_copied_and_sent() -> None:
    assert copy.deepcopy(VERDICT) == VERDICT
    assert pickle.loads(pickle.dumps(VERDICT)) == VERDICT


@pytest.mark.parametrize(
    ("nodes", "named"),
    [
        ((13,), "server 13"),
        ((1,), "Salviati"),
        ((1, 13), "Salviati and server 13"),
        ((4, 2, 7, 8, 9), "servers 4, 2 and 3 more"),
    ],
)
def test_parties_read_neither_as_amounts_nor_as_culprits(nodes: tuple[int, ...], named: str) -> None:
    judged = Property("validity", Kind.SAFETY, "", "", violation="a price was false")
    judgement = Judgement(Status.VIOLATED, 7, nodes)
    verdict = Verdict((judged,), (judgement,), {1: "Salviati"}, party_nouns=("server", "servers"))
    text = verdict.describe_property(judged, max_parties=2)
    assert text == f"violated at step 7: a price was false (see {named})"
