"""Answers: the latest reads and writes of each client of a store, with the wrong answers in red."""

from ....agents.stores.registers.base import Consistency
from ....models.stores.histories import Access, Operation
from ....models.stores.registers.consistency import wrong_reads
from ...labels import shortened
from ...styles.style import BLUE, GREEN, GREY, VERMILION
from . import diagram
from .sketch import Sketch
lazy from ....models.stores.base import StoreModel

__all__ = ["answers"]

_MAX_COMMANDS = 12  # of each client
_MAX_CLIENTS = 4
_MAX_LETTERS = 12  # of a value that was read
_WRITE, _READ, _WRONG, _OPEN = "write", "read", "wrong answer", "no answer"


def _can_show_answers(model: StoreModel) -> bool:
    # Only disks have `audits`. Their clients check proofs, which another diagram shows.
    return not hasattr(model, "audits") and len(model.party_setup.clients) <= _MAX_CLIENTS


@diagram("Answers", features=("store",), fits=_can_show_answers, place=1)
def answers(model: StoreModel) -> Sketch:
    """Columns are the latest commands of the clients. A read is wrong if its value is old, or was never written."""
    history: list[Operation] = model.history
    # a safe register may return anything while a write is in progress
    is_safe = getattr(model.scenario.protocol, "promise", None) is Consistency.SAFE
    wrong_answers = set(wrong_reads(history, initial=0, overlapping=not is_safe))

    clients = [client for client in model.party_setup.clients if client not in model.party_setup.liars]
    commands_by_client = {}
    for client in clients:
        commands_by_client[client] = [command for command in history if command.client == client]
    longest_history = max(map(len, commands_by_client.values()), default=0)
    first_shown = max(longest_history - _MAX_COMMANDS, 0)
    has_several_keys = len({command.key for command in history}) > 1

    cells_by_label = {}
    for client in clients:
        shown = commands_by_client[client][first_shown:]
        cells_by_label[model.label(client)] = [
            _build_cell(command, is_wrong=command in wrong_answers, has_several_keys=has_several_keys)
            for command in shown
        ]

    sketch = Sketch()
    colours = {_WRITE: GREEN, _READ: BLUE, _WRONG: VERMILION, _OPEN: GREY}
    headings = [f"command {index}" for index in range(first_shown, longest_history)]
    sketch.grid(headings, cells_by_label, colours)
    return sketch


def _build_cell(command: Operation, *, is_wrong: bool, has_several_keys: bool) -> tuple[str, str]:
    """Return the meaning of a command's cell, which decides its colour, and its text."""
    key = f"key {command.key}: " if has_several_keys else ""
    is_open = command.returned is None  # the command has no answer yet
    if command.access is not Access.READ:
        return (_OPEN if is_open else _WRITE, f"{key}writes {command.value}")
    if is_open:
        return (_OPEN, f"{key}reads ?")
    result = "nothing" if command.result is None else shortened(str(command.result), _MAX_LETTERS)
    if is_wrong:
        return (_WRONG, f"{key}reads {result} (wrong)")
    return (_READ, f"{key}reads {result}")
