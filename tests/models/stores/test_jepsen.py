"""Jepsen histories: requests and answers in the order of a run, in EDN."""

import re
from typing import Any

import pytest
from accord.core.errors import InputError
from accord.models import Registers, Servers, jepsen_history

LINE = re.compile(
    r"{:index (\d+), :type :(invoke|ok|fail|info), :process (\d+), :time (\d+), :f :txn, "
    r":value \[\[:([rw]) (\d+) (nil|\d+)\]\]}"
)


def read(text: str) -> list[tuple[str, int, int, str, str]]:
    """Type, process, time, action and value of each line."""
    lines = [LINE.fullmatch(line) for line in text.splitlines()]
    assert [line and int(line[1]) for line in lines] == list(range(len(lines)))
    return [(line[2], int(line[3]), int(line[4]), line[5], line[7]) for line in lines if line]


@pytest.mark.parametrize("load", [{}, {"rate": 5.0, "warmup": 50}])
def test_each_process_has_one_command_at_a_time_and_no_answer_comes_early(load: dict[str, Any]) -> None:
    model = Servers(network="complete(n=3)", clients=3, commands=5, keys=2, rng=1, **load).run()
    lines = read(jepsen_history(model.operations))
    assert [time for _, _, time, _, _ in lines] == sorted(time for _, _, time, _, _ in lines)
    lines = lines[4:]  # the initial values of two keys
    assert len(lines) == 30
    processes = {process: [kind for kind, its, *_ in lines if its == process] for _, process, *_ in lines}
    assert all(kinds == ["invoke", "ok"] * (len(kinds) // 2) for kinds in processes.values())
    assert {3, 4, 5} <= set(processes)
    assert (len(processes) == 3) == (not load)  # a client whose commands overlap has several processes
    # two commands are in the same order as in the history that the judges use
    events = sorted(
        [(each.returned, 0, "ok") for each in model.history]
        + [(each.invoked, 1, "invoke") for each in model.history]
    )
    assert [kind for kind, *_ in lines] == [kind for _, _, kind in events]


def test_keys_start_with_the_value_0_as_in_the_frame() -> None:
    model = Servers(network="complete(n=3)", clients=1, commands=2, reads=1, rng=1).run()
    assert model.operations["result"].tolist() == [0, 0]
    lines = [(kind, action, value) for kind, _, _, action, value in read(jepsen_history(model.operations))]
    assert lines == [("invoke", "w", "0"), ("ok", "w", "0"), *[("invoke", "r", "nil"), ("ok", "r", "0")] * 2]


def test_commands_without_an_answer_and_writes_of_liars_may_have_happened() -> None:
    model = Servers(
        network="complete(n=3)", clients=2, liars=1, commands=2, reads=0, warmup=50, rng=1, max_steps=52
    )
    lines = read(jepsen_history(model.run().operations))
    assert [kind for kind, its, *_ in lines if its == 3] == ["invoke", "info"]
    others = [line for line in lines[2:] if line[1] != 3]  # without the initial value
    assert len({its for _, its, *_ in others}) == len(others) / 2  # each write has its process
    assert others[0][:3] == ("invoke", 5, 0)


def test_a_read_without_a_trusted_value_fails() -> None:
    given = {"network": "complete(n=4)", "protocol": "masking", "f": 1, "allow_below_bound": True, "pause": 1}
    for seed in range(20):
        model = Registers(**given, clients=4, channel="exponential(mean=2)", rng=seed).run()
        if blank := model.outcome()["blank_reads"]:
            kinds = [kind for kind, *_ in read(jepsen_history(model.operations))]
            assert kinds.count("fail") == blank
            return
    pytest.fail("no run had a blank read")


def test_a_history_has_one_run() -> None:
    operations = Servers(network="complete(n=3)", commands=1, rng=1).run().operations
    with pytest.raises(InputError, match=r"2 runs, .* use operations\[operations\['run'\] == 0\]"):
        jepsen_history(operations.assign(run=[0, 1]))
