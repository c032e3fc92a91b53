"""The columns that the frames of all stores have."""

from ...core.columns import Column, Duration
from ..messages.base import ACCUSATIONS, CONNECTIVITY, COVERED, ENDINGS, EVENTS, UNCOVERED
from ..records import PARTY_POSITION

__all__ = ["FRAME_OUTCOMES", "OUTCOMES", "PARTY_OUTCOMES", "STEP_OUTCOMES"]

OUTCOMES = {
    "nodes": Column.of_parties("number of servers", title="Number of servers", worse="neither"),
    "edges": Column("int64", "edges", "links between servers", title="Number of links", worse="neither"),
    "connectivity": CONNECTIVITY,
    "f": Column(
        "int64",
        "servers",
        "number of faulty servers that the protocol is configured to tolerate",
        title="Configured fault threshold f",
        worse="neither",
    ),
    "covered": COVERED,
    "uncovered": UNCOVERED,
    "ended": Column.of_text(
        "ending of the run: answered (all commands of honest clients), blocked (some of them can no longer be "
        "answered), step-limit, event-limit, or schedule-limit (the run was repeated from a schedule, and the "
        "schedule ended)",
        endings=ENDINGS,
    ),
    "asked": Column(
        "int64", "commands", "commands of all honest clients", title="Number of commands", worse="neither"
    ),
    "answered": Column(
        "int64",
        "commands",
        "answered commands of honest clients",
        title="Number of answered commands",
        worse="lower",
    ),
    "unanswered": Column.of_number(
        "share of the commands of honest clients that got no answer; latencies omit them",
        title="Share of unanswered commands",
        worse="higher",
    ),
    "latency": Column.of_rounds(
        "mean time from a command to its answer; missing if there are no answers, and a lower bound if some "
        "commands have none (see `unanswered`)",
        title="Mean latency (rounds)",
        worse="neither",
        duration=Duration(waits="unanswered"),
    ),
    "latency_median": Column.of_rounds(
        "median time from a command to its answer; missing if there are no answers",
        title="Median latency (rounds)",
        worse="neither",
        duration=Duration(waits="unanswered"),
    ),
    "latency_p95": Column.of_rounds(
        "95th percentile of the time from a command to its answer; missing if there are no answers",
        title="95th percentile of latency (rounds)",
        worse="neither",
        duration=Duration(waits="unanswered"),
    ),
    "latency_p99": Column.of_rounds(
        "99th percentile of the time from a command to its answer; missing if there are no answers",
        title="99th percentile of latency (rounds)",
        worse="neither",
        duration=Duration(waits="unanswered"),
    ),
    "latency_max": Column.of_rounds(
        "longest time from a command to its answer; missing if there are no answers",
        title="Maximum latency (rounds)",
        worse="neither",
        duration=Duration(waits="unanswered"),
    ),
    "throughput": Column(
        "float64",
        "commands / round",
        "answered commands per round after the warm-up; missing if no time passed",
        title="Throughput (commands per round)",
        worse="lower",
    ),
    "messages": Column.of_messages(
        "messages that all parties sent to others", title="Number of messages", worse="neither"
    ),
    "bytes": Column(
        "int64",
        "bytes",
        "total size of the messages sent to others",
        title="Total size of messages (bytes)",
        worse="neither",
    ),
    "events": EVENTS,
    "accusations": ACCUSATIONS,
    "traitor_nodes": Column.of_text(
        "names of the faulty servers and clients, or their node ids if the servers have no names; empty if there "
        "are none"
    ),
    "quorum_lost": Column.of_flag(
        "whether a waiting client cannot reach a quorum without the servers that are silent or have crashed for good; "
        "False does not prove that it can, because other faults and the channel do not count",
        title="Quorum lost (share of runs)",
        worse="higher",
        kind_of_runs="that lost their quorum",
    ),
}

STEP_OUTCOMES = {
    "answered": Column(
        "int64",
        "commands",
        "answered commands of honest clients so far",
        title="Cumulative number of answered commands",
    ),
    "throughput": Column(
        "float64",
        "commands / round",
        "commands answered in this step, which lasts one round",
        title="Throughput (commands per round)",
    ),
    "messages": Column.of_messages("messages sent to others so far", title="Cumulative number of messages"),
}

PARTY_OUTCOMES = {
    "party": PARTY_POSITION,
    "label": Column.of_text("the node's name"),
    "role": Column.of_text("server, client or traitor"),
    "entries": Column(
        "int64",
        "entries",
        "number of entries that a server stores, or in `servers` has ever committed; for a client, number of answered "
        "commands",
    ),
    "messages": Column.of_messages("messages that the party sent to others", title="Number of messages sent"),
}

FRAME_OUTCOMES = {
    "operations": {
        "client": Column.of_integer("the client's node id"),
        "number": Column.of_integer("number of the command among the client's commands, from 0"),
        "access": Column.of_text("read or write"),
        "key": Column.of_integer("storage key that the command reads or writes"),
        "value": Column.of_number("value to write; missing for a read"),
        "requested": Column.of_rounds(
            "time of the request, or time at which it was due if `rate` is set; missing for a write of a faulty "
            "client, which may have happened at any time or never"
        ),
        "answered": Column.of_rounds("time of the answer; missing if there is none"),
        "result": Column.of_number(
            "value that was read; missing for a write, without an answer, or if the client could not trust any "
            "value"
        ),
        "request_event": Column(
            "Int64",
            "1",
            "number of the event in which the client sent the request; it gives the order of requests and answers "
            "at the same time; missing if `requested` is missing",
        ),
        "answer_event": Column(
            "Int64",
            "1",
            "number of the event in which the client received the answer; missing if `answered` is missing",
        ),
    },
}
