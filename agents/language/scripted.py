"""A scripted server with OpenAI's chat interface, for tests and examples that need no language model.

A script is a function that takes a request and returns the text of the answer. The server listens on this computer
only. It answers only for the model name `scripted`, so its answers are never recorded under the name of a real model.
"""

import json
import os
import random
import re
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from itertools import product
from math import prod
from threading import Thread
from typing import Any

from .server import PADDING

__all__ = ["SCRIPTED", "ScriptedServer", "any_valid", "conceding", "scripted_server"]

SCRIPTED = "scripted"
"""The only model name for which the server answers."""

Script = Callable[[dict[str, Any]], str]

_INVALID_SHARE = 0.05  # share of the first answers in negotiations that are invalid
_MOST_DEALS = 10_000  # largest number of deals that `conceding` compares


def any_valid(request: Mapping[str, Any]) -> str:
    """Return a random answer that the JSON schema of a request permits. Equal requests get equal answers.

    >>> schema = {"type": "object", "properties": {"price": {"enum": [7]}}}
    >>> any_valid({"response_format": {"json_schema": {"schema": schema}}})
    '{"price": 7}'
    """
    return json.dumps(_draw_instance(_get_schema(request), _seed_generator(request)))


def conceding(request: Mapping[str, Any]) -> str:
    """Return the move of a negotiator that concedes steadily. Other requests get the answer of `any_valid`.

    The script reads its points from the rules. Like real models, it sometimes answers without JSON, but never twice for
    one move.
    """
    # The first message has the rules, and the second one the situation, which is empty if it is missing.
    rules, situation, *_ = [*(message["content"] for message in request["messages"]), ""]
    points = _read_points(rules)
    reservation_match = re.search(r"Without a deal, you get (\S+) points", rules)
    if not points or not reservation_match or prod(map(len, points.values())) > _MOST_DEALS:
        return any_valid(request)

    luck = _seed_generator(request)
    is_first_try = len(request["messages"]) == 2
    if is_first_try and luck.random() < _INVALID_SHARE:
        return "I would like a better deal, please."

    worth = {
        deal: sum(points[issue][value] for issue, value in zip(points, deal, strict=True))
        for deal in product(*points.values())
    }
    reservation_value = float(reservation_match[1])
    best_worth = max(worth.values())
    round_match = re.search(
        r"^Your offer would be in round (\d+)(?: of at most (\d+))?", situation, re.MULTILINE
    )
    # It demands a share of the gain above its reservation value. The share falls from 1 to 0.3 in the last round.
    # Without a deadline, it reaches 0.3 in round 20, and goes on falling.
    demanded_share = 0.0
    if round_match:
        this_round, last_round = int(round_match[1]), int(round_match[2] or 20)
        demanded_share = max(0.0, 1 - 0.7 * this_round / last_round)
    demand = reservation_value + (best_worth - reservation_value) * demanded_share * luck.uniform(0.9, 1)

    offer_match = re.search(r"^You can accept .*\((\S+) points for you\)", situation, re.MULTILINE)
    if offer_match and float(offer_match[1]) >= demand:
        return json.dumps({"move": "accept", "offer": None, "text": "Agreed."})
    if best_worth < reservation_value:
        return json.dumps({"move": "leave", "offer": None, "text": "No deal suits me."})
    # It offers the deal that is closest to its demand, and prefers those that meet the demand.
    deal = min(worth, key=lambda candidate: (worth[candidate] < demand, abs(worth[candidate] - demand)))
    offer = dict(zip(points, map(json.loads, deal), strict=True))
    return json.dumps({"move": "offer", "offer": offer, "text": f"I offer {', '.join(deal)}."})


def _read_points(rules: str) -> dict[str, dict[str, float]]:
    """Return the party's points for each value of each issue; empty unless the rules list them. Values are JSON."""
    section = re.search(r"^Your points for a deal are the sum.*\n((?:[- ] .*\n)+)", rules, re.MULTILINE)
    listing = section[1] if section else ""

    points: dict[str, dict[str, float]] = {}
    # Each line has the form "- ISSUE: VALUE -> POINTS, VALUE -> POINTS". A value can be a quoted text.
    for issue, line in re.findall(r"^- (.+?): (.*)", listing, re.MULTILINE):
        pairs = re.findall(r'("(?:[^"\\]|\\.)*"|[^ ,]+) -> ([^,]+)', line)
        points[issue] = {value: float(worth) for value, worth in pairs}

    # For a numeric issue, the rules list only the two ends of its range.
    for issue in re.findall(r"^- (.+?): .*and linear between them$", listing, re.MULTILINE):
        (low, low_worth), (high, high_worth) = (
            (json.loads(value), worth) for value, worth in points[issue].items()
        )
        step_match = re.search(rf"^- {re.escape(issue)}: a number .* in steps of (\S+)", rules, re.MULTILINE)
        step_count = round((high - low) / float(step_match[1] if step_match else 1))
        # A range with more than 100 steps is represented by about 20 values.
        stride = 1 if step_count <= 100 else step_count // 20
        shares = [level / step_count for level in (*range(0, step_count, stride), step_count)]
        points[issue] = {
            f"{low + share * (high - low):.12g}": low_worth + share * (high_worth - low_worth)
            for share in shares
        }
    return points


def _get_schema(request: Mapping[str, Any]) -> Any:
    return request.get("response_format", {}).get("json_schema", {}).get("schema", {})


def _seed_generator(request: Mapping[str, Any]) -> random.Random:
    return random.Random(json.dumps(request, sort_keys=True))  # noqa: S311  # no secret depends on it


def _draw_instance(schema: Mapping[str, Any], luck: random.Random) -> Any:
    """Return a random value of a schema. It is null only if the schema permits nothing else."""
    if "enum" in schema:
        return luck.choice(schema["enum"])
    if "anyOf" in schema:
        # False sorts before True, so `min` finds the first option that is not null.
        first_option = min(schema["anyOf"], key=lambda option: option.get("type") == "null")
        return _draw_instance(first_option, luck)

    kind = schema.get("type", "object")
    if not isinstance(kind, str):
        kind = min(kind, key=lambda name: name == "null")
    low = schema.get("minimum", min(0, schema.get("maximum", 0)))
    high = schema.get("maximum", low + 1)
    match kind:
        case "object":
            return {
                name: _draw_instance(property_schema, luck)
                for name, property_schema in schema.get("properties", {}).items()
            }
        case "array":
            return [_draw_instance(schema.get("items", {}), luck) for _ in range(schema.get("minItems", 0))]
        case "integer":
            return luck.randint(int(low), int(high))
        case "number" if step := schema.get("multipleOf"):
            return round(step * luck.randint(round(low / step), round(high / step)), 10)
        case "number":
            return luck.uniform(low, high)
        case "boolean":
            return luck.random() < 0.5
        case "string":
            return "This is a scripted answer."
    return None


class ScriptedServer(ThreadingHTTPServer):
    """The server that `scripted_server` starts.

    Attributes
    ----------
    received : list of dict
        All requests so far, in the order of their arrival.
    """

    request_queue_size = 128  # with the default of 5, simultaneous requests wait for a second

    def __init__(self, script: Script, delay: float) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.script = script
        self.delay = delay
        self.received: list[dict[str, Any]] = []

    @property
    def url(self) -> str:
        """The address of the server, as in ``ACCORD_LLM_URL``."""
        return f"http://127.0.0.1:{self.server_port}/v1"

    @property
    def requests(self) -> int:
        """The number of requests so far."""
        return len(self.received)

    def answer(self, request: dict[str, Any]) -> tuple[HTTPStatus, dict[str, Any]]:
        """Return the status and the body of the answer to a request. Four characters count as one token."""
        # accord pads a prompt only to test whether a server cuts it. Such a test does not count as a request.
        if any(message["content"].endswith(PADDING) for message in request.get("messages", ())):
            return HTTPStatus.BAD_REQUEST, {"error": {"message": "the scripted server cuts no prompts"}}
        self.received.append(request)
        if request.get("model") != SCRIPTED:
            reason = f"the scripted server has no model {request.get('model')}; use model={SCRIPTED}"
            return HTTPStatus.NOT_FOUND, {"error": {"message": reason, "code": "model_not_found"}}

        time.sleep(self.delay)
        text = self.script(request)
        prompt_tokens = sum(len(message["content"]) for message in request["messages"]) // 4
        completion_tokens = len(text) // 4
        return HTTPStatus.OK, {
            "model": SCRIPTED,
            "choices": [
                {"index": 0, "message": {"role": "assistant", "content": text}, "finish_reason": "stop"}
            ],
            "usage": {
                "prompt_tokens": prompt_tokens,
                "completion_tokens": completion_tokens,
                "total_tokens": prompt_tokens + completion_tokens,
            },
        }


class _Handler(BaseHTTPRequestHandler):
    server: ScriptedServer

    def do_POST(self) -> None:
        try:
            status, answer = self.server.answer(
                json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            )
        except Exception as error:  # the client shows the fault of a script, and does not repeat status 400
            status, answer = HTTPStatus.BAD_REQUEST, {"error": {"message": f"the script failed: {error!r}"}}
        body = json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: Any) -> None:
        """Print nothing."""


@contextmanager
def scripted_server(script: Script = conceding, delay: float = 0) -> Iterator[ScriptedServer]:
    """Serve scripted answers in a thread. Inside the block, ``ACCORD_LLM_URL`` is the address of this server.

    Parameters
    ----------
    script
        A function that takes a request and returns the text of the answer.
    delay
        Seconds that the server waits before each answer.

    Notes
    -----
    A request with a recorded answer does not reach the server. To try another script with the same requests, begin with
    empty records: ``with kept_in({}), scripted_server(script)``.
    """
    with ScriptedServer(script, delay) as server:
        thread = Thread(target=server.serve_forever, args=(0.01,), daemon=True)
        thread.start()
        previous_url = os.environ.get("ACCORD_LLM_URL")
        os.environ["ACCORD_LLM_URL"] = server.url
        try:
            yield server
        finally:
            os.environ.pop("ACCORD_LLM_URL", None)
            if previous_url is not None:
                os.environ["ACCORD_LLM_URL"] = previous_url
            server.shutdown()
            thread.join()
