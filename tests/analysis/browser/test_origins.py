"""Origins: requests of foreign websites get no answer."""

import asyncio
import socket
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
from accord.analysis.browser.origins import guarded, host_names, own_names
from accord.core.errors import InputError

LOCAL = own_names("localhost", "127.0.0.1")


def answered(host: str | None, origin: str | None = None, kind: str = "http", **names: Any) -> bool:
    """Return whether a request with these headers reaches the application."""
    reached, sent = [], []

    async def app(scope: Any, receive: Any, send: Any) -> None:
        reached.append(scope["type"])
        await send({"type": "http.response.start", "status": 200, "headers": []})

    async def receive() -> Any:
        return {"type": "websocket.connect"}

    async def send(message: Any) -> None:
        sent.append(message)

    headers = {b"host": host, b"origin": origin}
    scope = {
        "type": kind,
        "headers": [(name, text.encode()) for name, text in headers.items() if text is not None],
        "server": (names.pop("address", "127.0.0.1"), 8765),
    }
    with ThreadPoolExecutor(
        1
    ) as other:  # after a test of the browser, Playwright's event loop runs in this thread
        other.submit(asyncio.run, guarded(app, **{"own": LOCAL, **names})(scope, receive, send)).result()
    if reached:
        assert sent[0]["headers"] == [(b"content-security-policy", b"frame-ancestors 'self'")]
    elif kind == "websocket":
        assert sent == [{"type": "websocket.close", "code": 1008}]
    else:
        assert sent[0]["status"] == 400
    return bool(reached)


@pytest.mark.parametrize("kind", ["http", "websocket"])
@pytest.mark.parametrize(
    ("host", "origin", "expected"),
    [
        ("localhost:8765", None, True),
        ("localhost:8765", "http://localhost:8765", True),
        ("LOCALHOST:8765", "http://localhost:8765", True),
        ("127.0.0.1:8765", "http://127.0.0.1:8765", True),
        ("[::1]:8765", "http://[::1]:8765", True),
        ("[::1]", "http://[::1]", True),
        ("localhost:9000", "http://localhost:9000", True),  # through an SSH tunnel
        ("localhost:8765", "https://website.example", False),
        ("localhost:8765", "http://localhost:3000", False),
        ("localhost:8765", "null", False),
        ("localhost:8765", "", False),
        ("website.example:8765", None, False),
        ("website.example:8765", "http://website.example:8765", False),
        ("localhost.website.example", None, False),
        ("[", None, False),
        ("", None, False),
        (None, None, False),
    ],
)
def test_only_pages_of_the_server_are_answered(
    host: str | None, origin: str | None, expected: bool, kind: str
) -> None:
    assert answered(host, origin, kind) == expected


def test_the_names_and_addresses_of_the_machine_are_accepted(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(socket, "gethostname", lambda: "Lab7")
    monkeypatch.setattr(socket, "getfqdn", lambda: "lab7.example.org")
    own = own_names("0.0.0.0", "0.0.0.0")
    for name in ("lab7", "lab7.local", "lab7.example.org", "localhost", "10.0.0.5"):
        assert answered(f"{name}:8765", f"http://{name}:8765", own=own, address="::ffff:10.0.0.5"), name
    assert not answered("lab8.example.org:8765", own=own, address="10.0.0.5")
    assert not answered("10.0.0.6:8765", own=own, address="10.0.0.5")
    assert "lab7" not in own_names("localhost", "127.0.0.1")


def test_a_given_name_is_accepted_even_if_a_proxy_changes_the_host() -> None:
    given = host_names(["Accord.example.org"])
    assert answered("accord.example.org", "https://accord.example.org", given=given)
    assert answered("localhost:8765", "https://accord.example.org", given=given)
    assert not answered("accord.example.org", "https://website.example", given=given)


@pytest.mark.parametrize("name", ["", "*", "my lab", "https://"])
def test_an_invalid_name_is_reported(name: str) -> None:
    with pytest.raises(InputError, match="is not a host name; write a name such as lab"):
        host_names([name])
