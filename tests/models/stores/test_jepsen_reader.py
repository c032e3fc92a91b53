import json
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from accord.core.errors import InputError
from accord.models import Servers, jepsen_history
from accord.models.stores.histories import Access, Operation
from accord.models.stores.jepsen_reader import operations, read_history
from accord.models.stores.linearizability import linearizable
from accord.models.verdict import Status


def event(process: int, type_: str, f: str, value: Any = None, **more: Any) -> dict[str, Any]:
    return {"process": process, "type": type_, "f": f, "value": value, **more}


def test_events_become_operations() -> None:
    found = operations(
        [
            event(0, "invoke", "write", 1),
            event(1, "invoke", "read"),
            event(0, "ok", "write", 1),
            event(1, "ok", "read", 1),
            event(0, "invoke", "cas", [1, 2]),
            event(1, "invoke", "cas", [7, 8]),
            event(1, "fail", "cas", [7, 8]),  # it had no effect
            event(0, "info", "cas", [1, 2], error="timeout"),  # it may have had an effect
            event(2, "invoke", "write", 5),
        ]
    )
    assert found == [
        Operation(0, Access.WRITE, "register", value=1, invoked=1, returned=3),
        Operation(1, Access.READ, "register", result=1, invoked=2, returned=4),
        Operation(0, Access.CAS, "register", value=2, expected=1, invoked=5),
        Operation(2, Access.WRITE, "register", value=5, invoked=9),
    ]


def test_faults_of_the_system_are_no_operations() -> None:
    assert operations([{"process": "nemesis", "type": "info", "f": "kill", "value": None}]) == []


@pytest.mark.parametrize("name", ["client-0", ":client-0", " client-0"])
def test_clients_can_have_names(name: str) -> None:
    found = operations(
        [event(name, "invoke", "write", 1), event(3, "invoke", "read"), event(3, "ok", "read", 7)]
    )
    assert [str(each) for each in found] == [
        "client-0 write register = 1 in [1, ...)",
        "client 3 read register = 7 in [2, 3]",
    ]
    assert found[0].client == 4  # a number that no other client has
    assert linearizable(found).status is Status.VIOLATED


def test_the_number_of_a_client_can_have_any_form() -> None:
    forms = [0, 0.0, "0", "0.0"]
    events = [event(each, kind, "write", 1) for each in forms for kind in ("invoke", "ok")]
    assert [each.client for each in operations(events)] == [0] * 4


def test_a_value_can_stand_in_one_or_both_events() -> None:
    pairs = [
        (event(0, "invoke", "read", 1), event(0, "ok", "read", 1)),  # as Knossos completes histories
        (event(0, "invoke", "write", 1), event(0, "ok", "write")),
        (event(0, "invoke", "write", 1), event(0, "info", "write", "timed out")),
    ]
    assert [each.result or each.value for pair in pairs for each in operations(pair)] == [1, 1, 1]


def test_independent_keys() -> None:
    found = operations(
        [event(0, "invoke", "cas", ["x", [1, 2]]), event(0, "ok", "cas", ["x", [1, 2]])], keyed=True
    )
    assert found == [Operation(0, Access.CAS, "x", value=2, expected=1, result=True, invoked=1, returned=2)]


def test_a_stale_read_is_found_in_a_file(tmp_path: Path) -> None:
    events = [
        event(process, kind, f, value)
        for process, f, value in ((0, "write", 1), (0, "write", 2), (1, "read", 1))
        for kind in ("invoke", "ok")
    ]
    whole, lines = tmp_path / "history.json", tmp_path / "lines.json"
    whole.write_text(json.dumps(events))
    lines.write_text("\n".join(map(json.dumps, events)))
    assert read_history(whole) == read_history(lines)
    found = linearizable(read_history(whole))
    assert found.status is Status.VIOLATED
    assert len(found.operations) == 3


@pytest.mark.parametrize(
    ("events", "message"),
    [
        ([3], "event 1 is not an object"),
        ([{"process": 0, "type": "invoke"}], "event 1: the key 'f' is missing"),
        ([event(0, "begin", "read")], "event 1: type='begin' is unknown; use one of invoke, ok, fail, info"),
        ([event(0, "invoke", "append")], "event 1: f='append' is unknown; use one of read, write, cas"),
        ([event(0, "ok", "read")], "event 1: process 0 completes an operation that it did not invoke"),
        (
            [event(0, "invoke", "read")] * 2,
            "event 2: process 0 invokes an operation before its last one, event 1",
        ),
        (
            [event(0, "invoke", "read"), event(0, "ok", "write")],
            "event 2: f='write', but event 1 invoked 'read'",
        ),
        ([event(0, "invoke", "cas", 3)], "event 1: value=3 must be a list of two entries"),
        (
            [event(None, "invoke", "read")],
            "event 1: process=None is not a client; write its name or its number",
        ),
        ([event(True, "invoke", "read")], "event 1: process=True is not a client"),
        ([event(float("nan"), "invoke", "read")], "event 1: process=nan is not a client"),
        ([event("shaker", "info", "kill")], "event 1: f='kill' is unknown"),
        ([event(0, "invoke", "write", float("nan"))], "event 1: NaN is not a valid value; write null"),
        ([{"process": 0, "type": "invoke", "f": "write"}], "event 1: the key 'value' is missing"),
        (
            [event(0, "invoke", "read"), {"process": 0, "type": "ok", "f": "read", "result": 3}],
            "event 2: the key 'value' is missing",
        ),
        (
            [event(0, "invoke", "read", key="x"), event(0, "ok", "read", 1, key="y")],
            "event 2: key='y', but event 1 has key='x' for the same operation",
        ),
        (
            [event(0, "invoke", "write", 1), event(0, "ok", "write", "OK")],
            "event 2: value='OK', but event 1 has value=1 for the same operation",
        ),
        (
            [event(0, "invoke", "read", [5, None]), event(0, "ok", "read", [5, 1])],
            "or use --keyed if each value is a list of a key and a value",
        ),
        (
            [event(0, "invoke", "read", index=4), event(0, "ok", "read", 1, index=3)],
            "event 2: index=3 must be greater than 4; sort the events by their index",
        ),
    ],
)
def test_invalid_events_are_named(events: list[Any], message: str) -> None:
    with pytest.raises(InputError, match=message.replace("[", r"\[")):
        operations(events)


def test_a_file_that_is_no_history(tmp_path: Path) -> None:
    with pytest.raises(InputError, match="there is no such file"):
        read_history(tmp_path / "missing.json")
    (tmp_path / "text.json").write_text("hello")
    with pytest.raises(InputError, match="is not a history"):
        read_history(tmp_path / "text.json")


@pytest.mark.parametrize(
    ("text", "complaint"),
    [
        ("", "the file is empty"),
        ("[]", "is not a history"),
        ("\n", "is not a history"),
        (json.dumps([event("nemesis", "info", "kill")]), "nothing to check, .* in the 1 events"),
        (
            json.dumps([event(0, kind, "write", 1) for kind in ("invoke", "fail")]),
            "nothing to check, because no operation took effect in the 2 events",
        ),
        ('[{"type": "ok"}\n{"type": "ok"}]', "line 2: not valid JSON .Expecting ',' delimiter"),
        ('{"type": "ok",\n"type": "fail"}', "an object has the key 'type' twice"),
        ('{"type": ' + "[" * 100_000, "brackets are nested too deeply"),
        ('{"type": 1' + "0" * 5000 + "}", "a whole number has too many digits"),
        ("{:type :ok\n:type :fail}", "line 2: a map has a key twice"),
        ("{:type " + "[" * 100_000, "more than 100 brackets are open"),
        ("0 :invoke :read nil\n0 has ended", "'0 has ended' is not an event"),
        (
            '[{"process": 0, "type": "invoke", "f": "write", "value": ' + "[" * 700 + "]" * 700 + "}]",
            "nested too deeply",
        ),
    ],
)
def test_a_history_that_cannot_be_checked(tmp_path: Path, text: str, complaint: str) -> None:
    file = tmp_path / "history.json"
    file.write_text(text)
    with pytest.raises(InputError, match=complaint) as error:
        read_history(file)
    assert str(error.value).count(str(file)) == 1
    assert len(str(error.value)) < 400 + len(str(file))


def test_a_history_has_a_limit(tmp_path: Path) -> None:
    with (tmp_path / "history.json").open("wb") as file:
        file.truncate(2**28 + 1)
    with pytest.raises(InputError, match="use a part of the history"):
        read_history(tmp_path / "history.json")


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "cp1252"])
def test_a_history_in_the_encodings_of_other_systems(tmp_path: Path, encoding: str) -> None:
    events = [event("Zoë", kind, "write", 1) for kind in ("invoke", "ok")]
    (tmp_path / "history").write_bytes(json.dumps(events, ensure_ascii=False).encode(encoding))
    assert [each.name for each in read_history(tmp_path / "history")] == ["Zoë"]


def test_a_log_is_a_history(tmp_path: Path) -> None:
    log, edn = tmp_path / "history.txt", tmp_path / "history.edn"
    log.write_text(
        "INFO  jepsen.util - 0\t:invoke\t:cas\t[1 2]\n0 :info :cas :timed-out\n"
        "1   \t:invoke\t:read\tnil\n:nemesis\t:info\t:kill\tnil\n1\t:ok\t:read\t2\n"
    )
    edn.write_text(
        "{:process 0 :type :invoke :f :cas :value [1 2]} {:process 0 :type :info :f :cas :value :timed-out}"
        "{:process 1 :type :invoke :f :read :value nil} {:process :nemesis :type :info :f :kill}"
        "{:process 1 :type :ok :f :read :value 2}"
    )
    assert read_history(log) == read_history(edn)
    assert len(read_history(log)) == 2


def test_events_in_another_order_than_their_times(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    file = tmp_path / "history.json"
    events = [event(0, "invoke", "write", 1, time=2), event(0, "ok", "write", 1, time=1)]
    file.write_text(json.dumps(events))
    read_history(file)
    assert "not in the order of their times" in caplog.text
    caplog.clear()
    file.write_text(json.dumps([{**each, "index": index} for index, each in enumerate(events)]))
    read_history(file)
    assert not caplog.text


@pytest.mark.parametrize("load", [{}, {"rate": 5.0}])
def test_histories_that_accord_writes(tmp_path: Path, load: dict[str, float]) -> None:
    model = Servers(network="complete(n=3)", clients=3, commands=5, keys=2, rng=1, **load).run()
    file = tmp_path / "history.edn"
    file.write_text(jepsen_history(model.operations))
    found = read_history(file)
    assert len(found) == 15 + 2  # the commands, and the initial values of two keys
    assert linearizable(found).status is Status.HELD
    first = next(each for each in found if each.result not in (None, 0))
    changed = [replace(each, result=99) if each is first else each for each in found]
    assert linearizable(changed).status is Status.VIOLATED


def test_edn_and_json_are_equal(tmp_path: Path) -> None:
    edn, plain = tmp_path / "a.edn", tmp_path / "a.json"
    edn.write_text(
        "; a comment\n#jepsen.history.Op{:index 0, :process 0, :type :invoke, :f :cas, :value [1 2]}\n"
        "{:index 1, :process :nemesis, :type :info, :f :kill, :value nil}"
    )
    plain.write_text(json.dumps([event(0, "invoke", "cas", [1, 2])]))
    assert read_history(edn) == read_history(plain)


def test_transactions_with_several_operations_are_refused() -> None:
    with pytest.raises(InputError, match="is not one read or write"):
        operations([event(0, "invoke", "txn", [["append", 1, 2]])])
