import copy
import heapq
import pickle
from hashlib import sha256
from unittest.mock import patch

import numpy as np
import pytest
from accord import Ledger
from accord.agents import InputError
from accord.agents.merkle import ledger as ledger_module
from hypothesis import given
from hypothesis import strategies as st

pytestmark = pytest.mark.quick


def test_the_root_is_that_of_rfc_6962():
    leaves = [sha256(b"\0" + each).digest() for each in (b"7", b"'paid'")]
    assert Ledger([7, "paid"]).root == (sha256(b"\1" + b"".join(leaves)).digest(), 2)


def test_only_the_true_entry_at_its_place_passes_the_check():
    ledger = Ledger([10, 20.5, "20.5", b"x", 10])
    for index, entry in enumerate(ledger):
        passed = [each for each in ledger if Ledger.check(ledger.root, index, each, ledger.proof(index))]
        assert set(passed) == {entry}
    assert Ledger.check(ledger.root, 0, np.float64(10), ledger.proof(0))
    assert ledger.proof(-1) == ledger.proof(4)


@pytest.mark.parametrize(
    ("entry", "proof"), [(None, ()), (1, None), (float("inf"), ()), ([1], "x"), (1, (b"",))]
)
def test_nonsense_from_a_traitor_fails_the_check(entry, proof):
    assert not Ledger.check(Ledger([1, 2]).root, 0, entry, proof)


@pytest.mark.parametrize("root", [None, (), {}, "root", (b"", 2), (b"", -1), (b"", 2**80)])
def test_a_nonsensical_root_fails_the_check(root):
    assert not Ledger.check(root, 0, 1, Ledger([1, 2]).proof(0))


def test_the_check_takes_the_same_indices_as_the_proof():
    ledger = Ledger([5, 9, 7])
    indices = [np.int64(2), -1, -2, -4, 5, None, slice(2)]
    passed = [index for index in indices if Ledger.check(ledger.root, index, 7, ledger.proof(2))]
    assert passed == [2, -1]


def test_other_entries_are_refused():
    with pytest.raises(InputError, match="a ledger cannot contain"):
        Ledger([{}]).proof(0)


def compute_root(entries):
    """The recursive definition of RFC 6962, section 2.1, for integers."""
    if not entries:
        return sha256().digest()
    if len(entries) == 1:
        return sha256(b"\0%d" % entries[0]).digest()
    middle = 2 ** ((len(entries) - 1).bit_length() - 1)
    return sha256(b"\1" + compute_root(entries[:middle]) + compute_root(entries[middle:])).digest()


CHANGES = {
    "append": lambda ledger, entry: ledger.append(entry),
    "extend": lambda ledger, entry: ledger.extend([entry, 4, 1]),
    "insert": lambda ledger, entry: ledger.insert(1, entry),
    "replace": lambda ledger, entry: ledger.__setitem__(slice(1, 2), [entry]),
    "shorten": lambda ledger, entry: ledger.__delitem__(slice(-1, None)),
    "double": lambda ledger, entry: ledger.__imul__(2),
    "clear": lambda ledger, entry: ledger.clear(),
    "sort": lambda ledger, entry: ledger.sort(),
    "reverse": lambda ledger, entry: ledger.reverse(),
    "heappush": heapq.heappush,
}
COPIES = {
    "none": lambda ledger: ledger,
    "shallow": copy.copy,
    "deep": copy.deepcopy,
    "pickle": lambda ledger: pickle.loads(pickle.dumps(ledger)),
}


@pytest.mark.parametrize("change", CHANGES)
def test_the_root_follows_a_change(change):
    ledger = Ledger([5, 9, 7])
    before = ledger.root
    CHANGES[change](ledger, 2)
    assert ledger.root == (compute_root(ledger), len(ledger)) != before


EDITS = st.tuples(st.sampled_from([*COPIES]), st.sampled_from([*CHANGES]), st.integers(), st.booleans())


@pytest.mark.slow
@given(st.lists(EDITS, max_size=10))
def test_roots_and_proofs_stay_right_after_any_changes_and_copies(edits):
    ledgers = [Ledger([5, 9, 7])]
    for way, change, entry, is_read in edits:
        ledgers.append(COPIES[way](ledgers[-1]))
        CHANGES[change](ledgers[-1], entry)
        for ledger in ledgers if is_read else ():
            assert ledger.root == (compute_root(ledger), len(ledger))
            assert not ledger or Ledger.check(ledger.root, 0, ledger[0], ledger.proof(0))


def test_a_growing_ledger_hashes_each_entry_once():
    ledger = Ledger()
    with patch.object(ledger_module, "_leaf", wraps=ledger_module._leaf) as leaf:
        for entry in range(7):
            ledger.append(entry)
            ledger.proof(entry)
            assert ledger.root[0] == compute_root(ledger)
    assert leaf.call_count == 7


TWIN = np.float32(0.1)  # equal to 0.1, but with another leaf
SUBTLE_EDITS = {
    "__init__": lambda ledger: ledger.__init__([0.1, 0.1]),
    "__setitem__": lambda ledger: ledger.__setitem__(0, TWIN),
    "a generator that reads the root": lambda ledger: ledger.__setitem__(
        slice(1), (TWIN for _ in range(1) if ledger.root)
    ),
    "__delitem__": lambda ledger: (ledger.__delitem__(0), ledger.append(TWIN)),
    "__imul__": lambda ledger: ledger.__imul__(0).__iadd__([TWIN, TWIN]),
    "clear": lambda ledger: (ledger.clear(), ledger.extend([TWIN, TWIN])),
    "insert": lambda ledger: ledger.insert(0, TWIN),
    "pop": lambda ledger: (ledger.pop(), ledger.append(0.1)),
    "remove": lambda ledger: (ledger.remove(0.1), ledger.append(TWIN)),
    "reverse": lambda ledger: ledger.reverse(),
    "sort": lambda ledger: ledger.sort(key=lambda entry: entry is not TWIN),
}


@pytest.mark.parametrize("edit", SUBTLE_EDITS)
def test_an_equal_entry_with_another_leaf_changes_the_root(edit):
    ledger = Ledger([0.1, TWIN])
    before = ledger.root
    SUBTLE_EDITS[edit](ledger)
    assert ledger.root == Ledger(ledger).root != before


def test_an_edit_of_entries_that_were_not_yet_hashed_keeps_the_tree():
    ledger = Ledger([5, 6])
    tree = ledger._update_tree()
    ledger.insert(2, 7)
    ledger[-1] = 8
    assert ledger._update_tree() is tree
    assert ledger.root == Ledger([5, 6, 8]).root


def test_a_ledger_recovers_from_a_refused_entry():
    ledger = Ledger([5])
    ledger.proof(0)
    ledger += [9, None]
    with pytest.raises(InputError):
        ledger.proof(0)
    ledger[2] = 7
    assert ledger.root == (compute_root([5, 9, 7]), 3)


def test_reading_a_ledger_does_not_change_its_pickle():
    ledger = Ledger([5, 9])
    before = pickle.dumps(ledger)
    ledger.proof(0)
    assert pickle.dumps(ledger) == before
