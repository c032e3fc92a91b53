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
    schema = request.get("response_format", {}).get("json_schema", {}).get("schema", {})
    return json.dumps(_draw_instance(schema, _seed_generator(request)))


def conceding(request: Mapping[str, Any]) -> str:
    """Return the move of a negotiator that concedes steadily. Other requests get the answer of `any_valid`.

    The script reads its points from the rules. Like real models, it sometimes answers without JSON, but never twice for
    one move.
    """
    # The first message has the rules, and the second one the situation.
    rules, *later_texts = [message["content"] for message in request["messages"]]
    situation = later_texts[0] if later_texts else ""
    points = _read_points(rules)
    reservation_match = re.search(r"Without a deal, you get (\S+) points", rules)
    deal_count = prod(len(values) for values in points.values())
    if not points or not reservation_match or deal_count > _MOST_DEALS:
        return any_valid(request)

    rng = _seed_generator(request)
    is_first_try = len(request["messages"]) == 2
    if is_first_try and rng.random() < _INVALID_SHARE:
        return "I would like a better deal, please."

    # A deal is a tuple with one value for each issue.
    worth = {
        deal: sum(points[issue][value] for issue, value in zip(points, deal, strict=True))
        for deal in product(*points.values())
    }
    reservation_value = float(reservation_match[1])
    best_worth = max(worth.values())
    demanded_share = _compute_demanded_share(situation)
    demand = reservation_value + (best_worth - reservation_value) * demanded_share * rng.uniform(0.9, 1)

    offer_match = re.search(r"^You can accept .*\((\S+) points for you\)", situation, re.MULTILINE)
    if offer_match and float(offer_match[1]) >= demand:
        return json.dumps({"move": "accept", "offer": None, "text": "Agreed."})
    if best_worth < reservation_value:
        return json.dumps({"move": "leave", "offer": None, "text": "No deal suits me."})
    # It offers the deal that is closest to its demand, and prefers those that meet the demand.
    deal = min(worth, key=lambda candidate: (worth[candidate] < demand, abs(worth[candidate] - demand)))
    offer = dict(zip(points, map(json.loads, deal), strict=True))
    return json.dumps({"move": "offer", "offer": offer, "text": f"I offer {', '.join(deal)}."})


def _compute_demanded_share(situation: str) -> float:
    """Return the share of the largest gain above its reservation value that the negotiator demands in this round.

    The share falls from 1 to 0.3 in the last round. Without a deadline, it reaches 0.3 in round 20, and goes on
    falling. It is 0 if the situation names no round.
    """
    round_match = re.search(
        r"^Your offer would be in round (\d+)(?: of at most (\d+))?", situation, re.MULTILINE
    )
    if not round_match:
        return 0.0
    this_round = int(round_match[1])
    last_round = int(round_match[2] or 20)
    return max(0.0, 1 - 0.7 * this_round / last_round)


def _read_points(rules: str) -> dict[str, dict[str, float]]:
    """Return the party's points for each value of each issue; empty unless the rules list them. Values are JSON."""
    # The listing consists of the lines after this sentence that begin with a dash or a space.
    section = re.search(r"^Your points for a deal are the sum.*\n((?:[- ] .*\n)+)", rules, re.MULTILINE)
    listing = section[1] if section else ""

    points: dict[str, dict[str, float]] = {}
    # Each line has the form "- ISSUE: VALUE -> POINTS, VALUE -> POINTS". A value can be a quoted text.
    for issue, line in re.findall(r"^- (.+?): (.*)", listing, re.MULTILINE):
        pairs = re.findall(
            r'("(?:[^"\\]|\\.)*"'  # a quoted value, which can contain escaped characters
            r"|[^ ,]+)"  # or a bare value
            r" -> ([^,]+)",  # its points
            line,
        )
        points[issue] = {value: float(worth) for value, worth in pairs}

    # For a numeric issue, the rules list only the two ends of its range.
    for issue in re.findall(r"^- (.+?): .*and linear between them$", listing, re.MULTILINE):
        step_match = re.search(rf"^- {re.escape(issue)}: a number .* in steps of (\S+)", rules, re.MULTILINE)
        step = float(step_match[1]) if step_match else 1.0
        points[issue] = _interpolate_points(points[issue], step)
    return points


def _interpolate_points(points_at_ends: Mapping[str, float], step: float) -> dict[str, float]:
    """Return the points for the values of a numeric issue, given those for its lowest and its highest value."""
    low, high = map(json.loads, points_at_ends)
    low_worth, high_worth = points_at_ends.values()
    step_count = round((high - low) / step)
    # A range with more than 100 steps is represented by about 20 values.
    stride = 1 if step_count <= 100 else step_count // 20

    points = {}
    for level in (*range(0, step_count, stride), step_count):
        share = level / step_count
        value = low + share * (high - low)
        points[f"{value:.12g}"] = low_worth + share * (high_worth - low_worth)
    return points


def _seed_generator(request: Mapping[str, Any]) -> random.Random:
    return random.Random(json.dumps(request, sort_keys=True))  # noqa: S311  # no secret depends on it


def _draw_instance(schema: Mapping[str, Any], rng: random.Random) -> Any:
    """Return a random value of a schema. It is null only if the schema permits nothing else."""
    if "enum" in schema:
        return rng.choice(schema["enum"])
    if "anyOf" in schema:
        # False sorts before True, so `min` finds the first option that is not null.
        first_option = min(schema["anyOf"], key=lambda option: option.get("type") == "null")
        return _draw_instance(first_option, rng)

    kind = schema.get("type", "object")
    if not isinstance(kind, str):  # a list of types, of which the first one that is not null is used
        kind = min(kind, key=lambda name: name == "null")
    # Without a minimum, numbers begin at 0, or at the maximum if this is negative.
    low = schema.get("minimum", min(0, schema.get("maximum", 0)))
    high = schema.get("maximum", low + 1)
    match kind:
        case "object":
            return {
                name: _draw_instance(property_schema, rng)
                for name, property_schema in schema.get("properties", {}).items()
            }
        case "array":
            return [_draw_instance(schema.get("items", {}), rng) for _ in range(schema.get("minItems", 0))]
        case "integer":
            return rng.randint(int(low), int(high))
        case "number" if step := schema.get("multipleOf"):
            return round(step * rng.randint(round(low / step), round(high / step)), 10)
        case "number":
            return rng.uniform(low, high)
        case "boolean":
            return rng.random() < 0.5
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
            request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            status, answer = self.server.answer(request)
        except Exception as error:  # with status 400, the client shows the message and does not try again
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
        thread = Thread(target=server.serve_forever, kwargs={"poll_interval": 0.01}, daemon=True)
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
