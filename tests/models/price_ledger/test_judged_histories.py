"""Judgements on histories that are written by hand. The true prices are 100, 200 and 400, give or take 1 %."""

from math import nan
from types import SimpleNamespace

import numpy as np
import pytest
from accord.agents.mechanisms import mechanisms
from accord.models.dissemination.audit import Audit
from accord.models.dissemination.history import Ending, History
from accord.models.price_ledger.judge import Account, judge
from accord.models.verdict import Judgement, Status

pytestmark = pytest.mark.quick

TRUE = [100, 200, 400]
FALSE = [100, 230, 400]
EMPTY = [nan] * 3


def audit_ledgers(ledgers):
    prices = np.array(TRUE, dtype=float)
    return Audit([4, 6, 9], np.array(ledgers, dtype=float), prices, prices, 0.01, has_honest_witness=True)


def judge_rounds(*rounds, mechanism="averaging", ending=Ending.AT_REST):
    """Return agreement, validity and termination, given the ledgers of the servers 4, 6 and 9 in each round."""
    history = History(ledgers=np.array([EMPTY] * 3), audit=audit_ledgers([EMPTY] * 3), ending=ending)
    for ledgers in rounds:
        history.add_round(SimpleNamespace(audit_ledgers=audit_ledgers), ledgers)
    return judge(Account(history, mechanisms.choose(mechanism)))


def test_nothing_is_judged_before_the_first_round_or_while_opinions_move():
    for judgements in (judge_rounds(mechanism="quorum"), judge_rounds([TRUE] * 3, ending=None)):
        assert [judgement.status for judgement in judgements] == [Status.INCONCLUSIVE] * 3


def test_an_opinion_may_be_false_for_a_while():
    judgements = judge_rounds([FALSE] * 3, [TRUE] * 3, [TRUE] * 3)
    assert judgements == [Judgement(Status.HELD), Judgement(Status.HELD), Judgement(Status.HELD, 2)]


def test_a_lasting_violation_names_its_round_server_and_deal():
    last = [[100, nan, 400], [101.5, 203, 400], [100, 205, 450]]
    agreement, validity, _ = judge_rounds([FALSE] * 3, [TRUE] * 3, [TRUE] * 3, last)
    assert (agreement.step, agreement.witnesses) == (4, (9,))
    assert agreement.reason.endswith("deal 1 differed by 5")
    assert (validity.step, validity.witnesses) == (4, (6,))
    assert validity.reason.endswith("deal 0 was recorded at 101.5, not at 100")


def test_the_text_names_the_first_victim():
    rounds = [EMPTY] * 3, [EMPTY, EMPTY, FALSE], [TRUE, [100, 290, 400], FALSE]
    for judgement in judge_rounds(*rounds, mechanism="quorum")[:2]:
        assert (judgement.step, judgement.witnesses, judgement.named) == (2, (6,), (9,))
        assert judgement.reason == "deal 1 was recorded at 230, not at 200"


def test_empty_ledgers_do_not_test_safety():
    assert [judgement.vacuous for judgement in judge_rounds([EMPTY] * 3)] == [True, True, False]


def test_the_first_server_without_a_price_is_named():
    ledgers = [TRUE, [nan, 200, 400], [nan, 200, 400]]
    termination = judge_rounds(ledgers, ledgers)[2]
    assert (termination.status, termination.step, termination.witnesses) == (Status.VIOLATED, 1, (6,))
    assert termination.reason.startswith("2 of the 3 servers")


@pytest.mark.parametrize(
    ("ledgers", "status"),
    [
        ([EMPTY, EMPTY, FALSE], Status.INCONCLUSIVE),
        ([TRUE, FALSE], Status.VIOLATED),
        ([TRUE, TRUE], Status.HELD),
    ],
)
def test_false_opinions_that_never_moved_may_still_be_waiting(ledgers, status):
    rounds = [[ledger] * 3 for ledger in ledgers]
    assert judge_rounds(*rounds, ending=Ending.OUT_OF_PATIENCE)[1].status == status
