"""The server of a language model: its settings in the environment, and requests in OpenAI's interface.

- ``ACCORD_LLM_URL``: the address, without ``/chat/completions``. It has no default.
- ``ACCORD_LLM_KEY``: the key, if the server needs one.
- ``ACCORD_LLM_TIMEOUT``: the time limit of one request in seconds. Default: 300.
- ``ACCORD_LLM_PARALLEL``: the largest number of simultaneous requests of a sweep. Default: 16.

A server with a name has ``ACCORD_LLM_URL_NAME`` and ``ACCORD_LLM_KEY_NAME``. It never gets the key of another server.
A request can thus choose among the user's servers, but it can name no address and no other variable.

The key goes only to this address, so redirects are refused. Messages name only the host and the port. If the server
echoes the key or a value from the query of the address, it is replaced before anything is shown or recorded.
Well-known placeholders for the key, such as ``anything``, stay, because they are ordinary words in answers and names.
"""

import json
import os
import re
import time
from collections.abc import Mapping
from contextlib import suppress
from math import inf
from typing import Any, NamedTuple
from urllib.parse import SplitResult, parse_qsl, quote, urlsplit, urlunsplit
lazy import http.client
lazy import urllib.request as web

from ...core.errors import InputError, quote_value
from .progress import Progress
from .reading import replace_lone_surrogates
from .replies import INTERRUPTED, LATE, UNREACHED, Fault, advice, read
from .waiting import pause
lazy from .meter import Meter

__all__ = [
    "PADDING",
    "SERVER_NAME",
    "SET_ADDRESS",
    "HaltError",
    "Server",
    "ServerError",
    "has_address",
    "read_parallel_request_limit",
    "set_address",
]

SET_ADDRESS = "set ACCORD_LLM_URL to the address of a server, such as http://127.0.0.1:11434/v1 for Ollama"
"""The advice for a missing address. accord never connects to the address in it by itself."""

SERVER_NAME = r"^([a-z][a-z0-9_]{0,39})?$"
"""The form of the name of a server. The default server has the empty name."""

PADDING = " x" * 12
"""The end of a prompt that only tests how many tokens the server reads."""

_PAUSES = (1.0, 2.0, 4.0, 8.0, 16.0, 32.0)  # seconds before each repetition of a request
_LONGEST_PAUSE = 600.0  # if a server asks to wait for more seconds, the request is not repeated
_RATE_LIMIT_STATUSES = (429, 503, 529)  # too many requests, a full queue, and an overloaded server
_MAX_REPLY_BYTES = 2**24
_MIN_SECRET_LENGTH = 8  # shorter values in the query of an address are settings, such as a version
# Answers contain a shorter key, such as x or 50, by chance. To hide it there would destroy moves.
_MIN_HIDDEN_LENGTH = 4
# Users give these keys to servers that need none. Any other word could be a password.
_PLACEHOLDER = re.compile(
    r"anything|something|nothing|whatever|placeholder|empty|blank|none|null|unused|ignored|local|1234"
    r"|(dummy|fake|test)(-key)?|not-(needed|required|used)|(sk-)?no-key(-required)?"
    r"|lm-?studio|o?llama|llama[-.]cpp|localai|openai|vllm"
)
_LOCAL_HOSTS = ("127.0.0.1", "::1", "localhost")


class ServerError(InputError):
    """The server cannot be reached, or refuses a request."""


class HaltError(ServerError):
    """Further requests are useless or not permitted. A sweep stops, and does not count the run as failed."""


def has_address(server: str = "") -> bool:
    """Return whether the user has set the address of a server."""
    return bool(os.environ.get(_compose_variable_name("URL", server), "").strip())


def set_address(server: str = "") -> str:
    """Return the advice for a missing address of a server."""
    return SET_ADDRESS.replace("ACCORD_LLM_URL", _compose_variable_name("URL", server))


def _compose_variable_name(kind: str, server: str) -> str:
    """Return the name of the environment variable with the "URL" or the "KEY" of a server."""
    if not re.fullmatch(SERVER_NAME, server):
        raise InputError("server must be a name of small letters, digits and _, such as server=local")
    return f"ACCORD_LLM_{kind}_{server.upper()}" if server else f"ACCORD_LLM_{kind}"


def read_parallel_request_limit() -> int:
    """Return the largest number of simultaneous requests of a sweep."""
    return int(_read_setting("ACCORD_LLM_PARALLEL", int, 16))


def _read_setting(name: str, kind: type[int] | type[float], default: int) -> float:
    """Return the positive number in an environment variable, or the default if the variable is empty."""
    text = os.environ.get(name, "").strip() or str(default)
    with suppress(ValueError):
        if 0 < kind(text) < 1e6:
            return kind(text)
    number = "a whole number" if kind is int else "a number"
    raise InputError(
        f"{name}={quote_value(text)} must be {number} above 0 and below a million, such as {default}"
    )


class _Reply(NamedTuple):
    """The HTTP status, the text and the header Retry-After of a reply. Without a reply, the text is the reason."""

    status: int
    text: str
    retry_after: str = ""


class Server:
    """The server that the environment has under a name.

    The `meter` tells whether the other workers of a sweep get answers from this server.

    Raises
    ------
    InputError
        If a setting is missing or invalid. The message quotes neither the address nor the key.
    """

    def __init__(self, name: str = "", meter: Meter | None = None) -> None:
        self._url_variable = _compose_variable_name("URL", name)
        self._key_variable = _compose_variable_name("KEY", name)
        self._key = os.environ.get(self._key_variable, "").strip()
        self._timeout = _read_setting("ACCORD_LLM_TIMEOUT", float, 300)

        address = os.environ.get(self._url_variable, "").strip()
        url = _parse_address(address)
        if url is None:
            raise InputError(
                f"{self._url_variable} is not an address with http:// or https://; {set_address(name)}"
            )
        if "@" in address:
            raise InputError(
                f"{self._url_variable} contains a name or a password",
                f"put the key into {self._key_variable}",
            )
        if not _is_visible_ascii(self._key):
            raise InputError(
                f"{self._key_variable} contains spaces or special characters", "copy the key again"
            )

        path = url.path.rstrip("/").removesuffix("/chat/completions") + "/chat/completions"
        self._url = urlunsplit((url.scheme, url.netloc, path, url.query, ""))
        self._progress = Progress(self._url, meter)
        self._name = f"the server {url.netloc}"
        self._is_local = url.hostname in _LOCAL_HOSTS
        # The query of the address can contain a key, as the value of a field or as a field without a value.
        query_values = [value or field for field, value in parse_qsl(url.query, keep_blank_values=True)]
        long_values = [value for value in query_values if len(value) >= _MIN_SECRET_LENGTH]
        self._secrets = [text for text in (self._key, url.query, *long_values) if not _is_placeholder(text)]

    def answer(self, request: Mapping[str, Any]) -> dict[str, Any]:
        """Send a request, and return the answer in the form of a record.

        The entries `server`, `extra` and `omit` of the request are settings: the body gets the fields in `extra`, and
        lacks those in `omit`. An empty answer in the messages is sent as "(no answer)", because servers refuse it.

        If waiting can help, the request is repeated up to six times. The pauses double, and are at least as long as the
        server asks. Under a rate limit, the count begins anew whenever another request has got an answer. A server that
        has answered before gets six more repetitions for a restart.

        Raises
        ------
        ServerError
            If there is no answer. The message says why, and what to check.
        """
        reply = self._send_with_retries(_build_body(request))
        if isinstance(reply, Fault):
            # The error is raised outside of any `except` block. Otherwise, its traceback would show the earlier
            # exception, whose text comes from the server and can contain a secret.
            raise self._build_error(reply, request)
        return {
            name: self._hide_secrets(value, _MIN_HIDDEN_LENGTH) if isinstance(value, str) else value
            for name, value in reply.items()
        }

    def padded(self, request: Mapping[str, Any]) -> dict[str, Any]:
        """Return the shortest answer to a slightly longer prompt. It has no tokens if the server refuses the prompt."""
        # The count of prompt tokens in this answer shows whether the server reads the padding, or cuts the prompt.
        *earlier, last = request["messages"]
        messages = [*earlier, {**last, "content": last["content"] + PADDING}]
        body = _build_body({**request, "messages": messages, "max_tokens": 1})
        reply = self._send_with_retries(body)
        if not isinstance(reply, Fault):
            return reply
        is_prompt_refused = reply.status in (400, 413, 422)  # bad request, too large, or cannot be processed
        if reply.meaning.halts or not is_prompt_refused:
            raise self._build_error(reply, request)
        return {"text": "", "tokens": 0}

    def hide_key(self, text: str) -> str:
        """Return a text in which the key is hidden, even if it is a placeholder."""
        return text.replace(self._key, "[hidden]") if self._key else text

    def _send_with_retries(self, body: bytes) -> dict[str, Any] | Fault:
        """Send a request, and repeat it while waiting can help. Return the answer, or the last fault."""
        pauses = iter(_PAUSES)
        restart_pauses = iter(_PAUSES)  # a restart gets its full time, also after a wait for another reason
        earlier_count = self._progress.count_answers()

        while isinstance(reply := read(*self._send(body)), Fault):
            answer_count = self._progress.count_answers()
            if reply.status in _RATE_LIMIT_STATUSES and answer_count > earlier_count:
                pauses = iter(_PAUSES)  # the limit lets requests pass, and others were only faster
            earlier_count = answer_count

            expects_restart = reply.meaning.may_be_restart and answer_count > 0
            if not (reply.meaning.waits or expects_restart):
                return reply
            usual_pause = next(restart_pauses if expects_restart else pauses, inf)
            seconds = max(usual_pause, reply.pause)
            if seconds > _LONGEST_PAUSE:
                if expects_restart:  # otherwise, each remaining run would wait for a server that is gone
                    self._progress.forget_answers()
                return reply
            pause(seconds)

        self._progress.add_answer()
        return reply

    def _send(self, body: bytes) -> _Reply:
        """Send a request once. It ends at the time limit, also if the server sends its reply very slowly."""
        opener = web.OpenerDirector()  # it has no handler for redirects
        proxies: dict[str, str] | None = {} if self._is_local else None  # None: the proxies of the system
        for handler in (web.ProxyHandler(proxies), web.HTTPHandler(), web.HTTPSHandler()):
            opener.add_handler(handler)

        headers = {"Content-Type": "application/json", "User-Agent": "accord"}
        if self._key:
            headers["Authorization"] = f"Bearer {self._key}"

        deadline = time.monotonic() + self._timeout
        content = bytearray()
        try:
            with opener.open(web.Request(self._url, body, headers), timeout=self._timeout) as reply:
                while len(content) <= _MAX_REPLY_BYTES:
                    piece = reply.read1(2**16)
                    if not piece:
                        break
                    content += piece
                    if time.monotonic() > deadline:
                        raise TimeoutError
                # `reply.length` is the number of bytes that the server has announced, but that were not read.
                if reply.length and len(content) <= _MAX_REPLY_BYTES:
                    return _Reply(INTERRUPTED, "the reply is incomplete")
                retry_after = reply.headers["Retry-After"] or ""
                return _Reply(reply.status, content.decode(errors="replace"), retry_after)
        except (OSError, ValueError, http.client.HTTPException) as error:
            reason = getattr(error, "reason", error)
            if isinstance(reason, TimeoutError):
                return _Reply(LATE, "")
            dropped = isinstance(reason, ConnectionResetError | BrokenPipeError | http.client.IncompleteRead)
            return _Reply(INTERRUPTED if dropped else UNREACHED, str(reason))

    def _hide_secrets(self, text: str, shortest: int = 1) -> str:
        """Return a text without the secrets that have at least this length, also in the forms of JSON and URLs."""
        for secret in self._secrets:
            if len(secret) < shortest:
                continue
            if secret.isdecimal() and len(secret) < _MIN_SECRET_LENGTH:
                # A longer number, such as the move 0.54711, contains these few digits by chance.
                text = re.sub(rf"(?<!\d)(?<!\d\.){secret}(?!\.?\d)", "[hidden]", text)
                continue
            # The slice removes the quotation marks. Some servers also escape slashes in JSON.
            escaped = json.dumps(secret)[1:-1]
            for form in (secret, escaped, escaped.replace("/", "\\/"), quote(secret, safe="")):
                text = text.replace(form, "[hidden]")
        return text

    def _build_error(self, fault: Fault, request: Mapping[str, Any]) -> ServerError:
        """Return the error for a fault. Its meaning has a template of the message, whose placeholders are filled."""
        said = self._quote_without_secrets(fault.cause)
        url = self._url_variable
        ending = "which usually ends in /v1"
        fix = advice(fault.cause, request) or f"check the name of the model, and {url}, {ending}"
        message = fault.meaning.message.format(
            said=said,
            status=fault.status,
            cause=f"status {fault.status}: {said}" if said else f"status {fault.status}",
            model=request["model"],
            seconds=self._timeout,
            url=url,
            ending=ending,
            key=f"{'correct' if self._key else 'set'} {self._key_variable}",
            lower="lower ACCORD_LLM_PARALLEL",
            fix=fix,
        )
        error_class = HaltError if fault.meaning.halts else ServerError
        return error_class(f"{self._name} {message}")

    def _quote_without_secrets(self, text: str) -> str:
        """Return the beginning of a text of the server, without the words that show a secret or a part of it."""
        fragments = ["***"]  # a word with asterisks can be a partly masked key
        for secret in self._secrets:
            if len(secret) >= _MIN_SECRET_LENGTH:
                fragments += [secret[:5], secret[-4:]]  # servers also quote the two ends of a key

        def hide_word(word: str) -> str:
            return "[hidden]" if any(fragment in word for fragment in fragments) else word

        first_words = self._hide_secrets(text).split()[:100]
        quotation = " ".join(map(hide_word, first_words))
        printable = "".join(filter(str.isprintable, quotation))
        return printable[:200]


def _parse_address(address: str) -> SplitResult | None:
    """Return the parts of an address with http:// or https://; None if it is invalid."""
    try:
        url = urlsplit(address)
        port = url.port  # raises ValueError unless the port is missing or a number in its range
    except ValueError:
        return None
    is_valid = url.scheme in ("http", "https") and url.hostname and port != 0 and _is_visible_ascii(address)
    return url if is_valid else None


def _is_placeholder(key: str) -> bool:
    """Return whether a key is a well-known placeholder, in any spelling such as EMPTY or not_needed."""
    return bool(_PLACEHOLDER.fullmatch(key.lower().replace("_", "-")))


def _build_body(request: Mapping[str, Any]) -> bytes:
    """Return the JSON that the server gets for a request."""
    left_out = {"server", "extra", "omit", *request.get("omit", ())}
    fields = {name: value for name, value in request.items() if name not in left_out}
    fields["messages"] = [*map(_fill_empty_answer, request.get("messages", ()))]
    body = json.dumps({**fields, **request.get("extra", {})}, ensure_ascii=False)
    # The messages can repeat an invalid answer with a lone surrogate, for which servers refuse the whole request.
    return replace_lone_surrogates(body).encode()


def _fill_empty_answer(message: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return a message, with "(no answer)" in place of an empty answer of the model."""
    is_empty = message.get("role") == "assistant" and not str(message.get("content")).strip()
    return {**message, "content": "(no answer)"} if is_empty else message


def _is_visible_ascii(text: str) -> bool:
    """Return whether a text has only printable ASCII characters, and no spaces."""
    return text.isascii() and text.isprintable() and " " not in text
