"""What the reply of a server means: an answer with its outcome, or a fault with its cause."""

import json
import re
from contextlib import suppress
from datetime import UTC, datetime
from email.utils import parsedate_to_datetime
from math import inf
from typing import Any, NamedTuple

from .answer_files import INVALID

__all__ = ["INTERRUPTED", "LATE", "UNREACHED", "Fault", "Meaning", "advice", "read"]

# These numbers replace the HTTP status if there is no reply: the connection failed, it broke, or the time ran out.
UNREACHED, INTERRUPTED, LATE = -1, -2, -3

# These errors arise when a reply does not have the expected form.
_MALFORMED_REPLY_ERRORS = (ValueError, LookupError, TypeError, AttributeError, OverflowError, RecursionError)
# A server says in `finish_reason` why an answer ended. Some reasons give the outcome of the answer, and others mean
# that the server could not finish it. Gateways can pass on the words of a provider instead of those of OpenAI.
_OUTCOMES = {
    "length|model_length|max_tokens|max_output_tokens|model_context_window_exceeded": "cut",
    "content_filter|content_filtered|guardrail_intervened|sensitive": "filtered",  # OpenAI, Bedrock, Zhipu
    "safety|recitation|blocklist|prohibited_content|spii": "filtered",  # Gemini
    "refusal": "refusal",
}
_UNFINISHED = ("error", "abort", "network_error", "insufficient_system_resource")
_RETRY_DELAY = re.compile(r"retryDelay\W+([\d.]+)s")  # Gemini names its pause in the body
# The field failed_generation has the model's rejected output. Errors in the request can name it, or leave it empty.
# If a gateway quotes the error of its provider, backslashes precede the quotation marks.
_FAILED_GENERATION = r"""failed_generation\\*["']:\s*+(?!null|None|(\\*["'])\1|\{\}|\[\])"""
# Each key is a pattern for the words with which a server refuses a request. The first match gives the advice.
_ADVICE = {
    r"context.(size|length|window)|prompt is too long": "give the server a larger context, or shorten the runs",
    r"max_completion_tokens": "give the language model extra={max_completion_tokens: N} instead of max_tokens",
    r"\bseed\b": "give the language model the setting omit=seed",
    r"\bstrict\b": "change the setting strict of the language model (true or false), or give it omit=response_format",
    r"response.format|schema|grammar": "give the language model the setting omit=response_format",
    r"\btemperature\b": "give the language model another temperature, or the setting omit=temperature",
    r"\bmax_tokens\b": "change the setting max_tokens of the language model",
}


class Meaning(NamedTuple):
    """The consequence of an error: the `outcome` of a recorded answer, or a `message` that follows the server's name.

    If it `waits`, the request is repeated first. If it `halts`, the sweep stops; otherwise, only the run fails.
    If it `may_be_restart`, the address is wrong or the server is restarting, so only a known server is waited for.
    """

    message: str = ""
    outcome: str = ""
    waits: bool = False
    halts: bool = False
    may_be_restart: bool = False


# `Server` fills the placeholders of the messages. {said} has the server's words, and {cause} also the status. {url} is
# the variable with the address. {lower}, {key}, {ending} and {fix} are pieces of advice.
_FILTERED = Meaning(outcome="filtered")
_REFUSAL = Meaning(outcome="refusal")
_CUT = Meaning(outcome="cut")
_REJECTED = Meaning(outcome="rejected")
_LIMIT_SPENT = Meaning(
    "says that a limit is used up ({said}); raise it, or wait until it is reset", halts=True
)
_NO_CREDIT = Meaning("says that the account is empty ({said}); add credit", halts=True)
_CREDIT_RESERVED = Meaning(
    "has too little free credit ({said}); add credit, or {lower}", waits=True, halts=True
)
_BUSY = Meaning("is busy or has a fault ({cause}); try later, or {lower}", waits=True)
_NO_ACCESS = Meaning("refuses access to {model} ({cause}); {key}")
_NO_COMPLETION_MESSAGE = "did not reply with a chat completion ({cause}); correct {url}, {ending}"
_MOVED = Meaning("redirects the request (status {status}), and the key must not follow; correct {url}")
_UNREACHED_MESSAGE = "cannot be reached ({said}); start it, or correct {url}"
# A row has a status or a regular expression for it, a regular expression for words in the error, and their meaning.
# The first row that fits counts. An empty pattern fits every error. The comments name the providers that use the words.
_MEANINGS = (
    (LATE, "", Meaning("gave no answer in {seconds:g} s; raise ACCORD_LLM_TIMEOUT, or {lower}")),
    (UNREACHED, "", Meaning(_UNREACHED_MESSAGE, may_be_restart=True)),
    (INTERRUPTED, "", Meaning(_UNREACHED_MESSAGE, waits=True)),
    # These errors can quote the model's output, so their rows precede those whose words could occur in it.
    ("200|400|422", r"could not finish the message because max_tokens", _CUT),  # OpenAI
    ("200|400|422", r"max completion tokens reached before", _CUT),  # Groq
    ("200|400|422", _FAILED_GENERATION, _REJECTED),  # Groq, Cerebras
    ("200|400|422", r"failed to (generate|validate) JSON(?! schema)", _REJECTED),
    ("200|400|422", r"(json_validate|output_parse|tool_use)_failed|incomplete_json_output", _REJECTED),
    ("200|400|422", r"model produced invalid content", _REJECTED),  # OpenAI
    ("200|400|422", r"JSON mode couldn't be met", _REJECTED),  # Cloudflare
    # OpenAI. The pattern requires the field `code`, because in OpenRouter's field `error_type`, invalid_prompt means
    # a malformed message.
    ("200|40[03]", r"code\W+(invalid_prompt|content_filter)|content_policy_violation", _FILTERED),
    ("200|40[03]", r"flagged_input|request blocked: ", _FILTERED),  # OpenRouter
    ("200|40[03]", r"content filtering policy", _FILTERED),  # Anthropic
    ("200|40[03]", r"error_type\W+refusal", _REFUSAL),  # OpenRouter
    (".*", r"(spend|usage|billing_hard)_limit", _LIMIT_SPENT),  # OpenAI, Anthropic
    (".*", r"your specified (workspace )?API usage", _LIMIT_SPENT),  # Anthropic
    ("40[23]", r"openrouter_(key_limit|guardrail|workspace)|(key|budget) limit exceeded", _LIMIT_SPENT),
    # Gemini's daily quota, even with a pause
    ("429", r"quotaId\W+\w+PerDay|code\W+quota_exceeded", _LIMIT_SPENT),
    # OpenRouter, OpenAI, Groq
    ("429", r"openrouter_\w+_daily|free-models-per-day|(requests|tokens) per day", _LIMIT_SPENT),
    ("4..", r"type\W+budget_exceeded", _LIMIT_SPENT),  # LiteLLM
    (402, r"^Retry-After|in_flight_budget", _CREDIT_RESERVED),  # OpenRouter reserves credit for open requests
    (402, "", _NO_CREDIT),
    (".*", r"insufficient[_ ](quota|credit|balance)|credit[_ ]balance", _NO_CREDIT),  # OpenAI, Anthropic
    ("408|429|[5-9]..", "", _BUSY),
    ("40[13]", "", _NO_ACCESS),
    # This row fits any malformed reply that names no error. The server may have died after it sent the status, or a
    # wrong address may have returned a complete HTML page.
    (200, "^$", Meaning(_NO_COMPLETION_MESSAGE, may_be_restart=True)),
    ("[12]..", "", Meaning(_NO_COMPLETION_MESSAGE)),
    ("3..", "", _MOVED),
    (".*", "", Meaning("refuses the request for {model} ({cause}); {fix}")),
)


class Fault(NamedTuple):
    """A reply without an answer: its status, the server's words, their meaning, and the pause that it asks for."""

    status: int
    cause: str
    meaning: Meaning
    pause: float = 0.0


def read(status: int, text: str, retry_after: str = "") -> dict[str, Any] | Fault:
    """Return the answer or the fault in a reply. An error inside a reply with status 200 has its own status.

    >>> read(200, '{"error": {"code": 502, "message": "no provider"}}')[:2]
    (502, 'no provider')
    """
    with suppress(*_MALFORMED_REPLY_ERRORS):
        reply = json.loads(text)
        reply = reply[0] if isinstance(reply, list) else reply  # Gemini puts errors into a list
        choice = (reply.get("choices") or [{}])[0]
        error = reply.get("error") or choice.get("error")
        if not error and status != 200:
            error = reply
        if error:
            error_fields = error if isinstance(error, dict) else {"message": error}
            return _interpret_error(status, error_fields, retry_after)
        if _read_finish_reason(choice) in _UNFINISHED:
            message = f"the answer ended with {choice['finish_reason']}"
            # Status 502 counts as a temporary fault of the server, so the request is repeated.
            return _interpret_error(502, {"message": message}, retry_after)
        return _extract_answer(reply, choice)
    # The reply is malformed, so only its status can be interpreted.
    return Fault(status, text, _find_meaning(status, "", retry_after), _parse_pause(retry_after))


def advice(cause: str, request: Any) -> str | None:
    """Return the setting that helps if a server refuses a request with these words; None if there is none."""
    # The name of a model, such as seed-oss, must not be taken for the name of a setting. A very short name
    # stays, because removing it could damage other words.
    if len(request["model"]) > 4:
        cause = cause.replace(request["model"], "")
    for name in request.get("extra", ()):
        if name in cause:
            return f"correct or remove {name} in the setting extra of the language model"
    return next((fix for words, fix in _ADVICE.items() if re.search(words, cause, re.I)), None)


def _interpret_error(status: int, error: dict[str, Any], retry_after: str) -> dict[str, Any] | Fault:
    """Return the fault that an error means, or an answer if the error concerns the model's output."""
    error_json = json.dumps(error)
    cause = str(error.get("message") or error.get("detail") or error)
    if status == 200:
        code = str(error.get("code"))
        if re.fullmatch(r"[45]\d\d", code):  # the error carries its own HTTP status
            status = int(code)
    meaning = _find_meaning(status, error_json, retry_after)
    if meaning.outcome:
        answer = {"text": cause, "model": "", "fingerprint": "", "tokens": 0, "outcome": meaning.outcome}
        if meaning in (_CUT, _REJECTED):
            # The text goes back to the model as its own answer, so it must not be the words of the server.
            output = error.get("failed_generation") if meaning is _REJECTED else None
            answer |= {"text": str(output or ""), INVALID: True}
        return answer

    with suppress(*_MALFORMED_REPLY_ERRORS):
        cause += f": {error['metadata']['raw']}"  # OpenRouter passes on the words of its provider
    requested_pauses = [retry_after, *_RETRY_DELAY.findall(error_json)]
    return Fault(status, cause, meaning, max(map(_parse_pause, requested_pauses)))


def _find_meaning(status: int, error: str, retry_after: str) -> Meaning:
    """Return the meaning in the first row of `_MEANINGS` that fits the status and the error."""
    # With this prefix, a pattern can test whether the reply has the header Retry-After.
    searched_text = f"Retry-After {error}" if retry_after else error

    def fits(statuses: object, words: str) -> bool:
        return bool(re.fullmatch(str(statuses), str(status)) and re.search(words, searched_text, re.I))

    return next(meaning for statuses, words, meaning in _MEANINGS if fits(statuses, words))


def _parse_pause(retry_after: str) -> float:
    """Return the pause that the header Retry-After asks for, which is a number or a date; 0 for any other text.

    >>> _parse_pause("2"), _parse_pause("Sun, 06 Nov 1994 08:49:37 GMT"), _parse_pause("soon")
    (2.0, 0.0, 0.0)
    """
    with suppress(ValueError):
        return float(retry_after) if 0 < float(retry_after) < inf else 0.0
    with suppress(ValueError, TypeError):
        return max((parsedate_to_datetime(retry_after) - datetime.now(UTC)).total_seconds(), 0.0)
    return 0.0


def _read_finish_reason(choice: dict[str, Any]) -> str:
    """Return why an answer ended, in small letters and without the details that follow a colon."""
    reason, _, _ = str(choice.get("finish_reason")).partition(":")
    return reason.lower()


def _extract_answer(reply: dict[str, Any], choice: dict[str, Any]) -> dict[str, Any]:
    """Return the answer in a reply, in the form of a record. `choice` is the first of the reply's choices."""
    reason = _read_finish_reason(choice)
    outcome = next((name for reasons, name in _OUTCOMES.items() if re.fullmatch(reasons, reason)), None)
    # Only an answer that was cut, filtered or refused may lack a message. Otherwise, the reply is malformed.
    message = (choice.get("message") or {}) if outcome else choice["message"]
    content = message.get("content")
    refusal = message.get("refusal") or _join_text_parts(content, "refusal")
    if refusal:
        text = refusal
    elif isinstance(content, list):
        text = _join_text_parts(content, "text")
    else:
        text = content or ""
    thoughts = (
        message.get("reasoning_content") or message.get("reasoning") or _join_text_parts(content, "thinking")
    )

    usage = reply.get("usage") or {}
    prompt_tokens = _count_prompt_tokens(usage)
    tokens = usage.get("total_tokens") or (prompt_tokens + (usage.get("completion_tokens") or 0))

    answer = {
        "text": str(text),
        "model": str(reply.get("model") or ""),
        "fingerprint": str(reply.get("system_fingerprint") or ""),
        "tokens": int(tokens),
    }
    optional = {
        "outcome": "refusal" if refusal else outcome,
        INVALID: outcome == "cut",  # even complete JSON can be a draft in the model's reasoning
        "reasoning": str(thoughts),
        "prompt_tokens": prompt_tokens,
    }
    return {**answer, **{name: value for name, value in optional.items() if value}}


def _count_prompt_tokens(usage: dict[str, Any]) -> int:
    """Return the tokens of a prompt. Some servers count the tokens from their cache apart."""
    cached = sum(usage.get(f"cache_{action}_input_tokens") or 0 for action in ("read", "creation"))
    tokens = int(usage.get("prompt_tokens") or 0)
    # If a server sends "prompt_tokens_details", its count already includes the cached tokens.
    if cached and "prompt_tokens_details" not in usage:
        tokens += int(cached)
    return tokens


def _join_text_parts(content: Any, kind: str) -> str:
    """Return the "text", the "refusal" or the "thinking" in the content of a message; empty unless it is a list.

    Each part of the list is a plain text, or a dict such as {"text": "Hello"}, whose value can again be such a list.
    """
    if not isinstance(content, list):
        return ""
    texts = []
    for part in content:
        fields = part if isinstance(part, dict) else {"text": part}
        text = fields.get(kind) or ""
        texts.append(_join_text_parts(text, "text") if isinstance(text, list) else text)
    return "".join(texts)
