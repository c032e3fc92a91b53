"""Origins: the server answers only pages that it has served itself.

A website that is open in the user's browser can send requests to this machine. A browser states the address that it
requests as `Host`, and the website that sends the request as `Origin`. The server refuses requests in which one of them
is foreign. Other websites cannot show its pages inside their own pages either.
"""

import re
import socket
from collections.abc import Collection, Iterable
from ipaddress import ip_address
from typing import Any
from urllib.parse import urlsplit

from ...core.errors import InputError, quote_value

__all__ = ["guarded", "host_names", "own_names"]

_THIS_MACHINE = frozenset({"localhost", "127.0.0.1", "::1"})
_REFUSAL = (
    b"This server does not know the name in the address, or another website sent the request. "
    b"If the name is correct, restart the server with: accord watch --name NAME"
)


def host_names(given: Iterable[str]) -> frozenset[str]:
    """Return the host names that a user gave with the option `--name`, in lower case.

    Raises InputError if a text contains no host name.

    >>> sorted(host_names(["Lab.example.org", "https://lab.example.org:8443/", "[::2]"]))
    ['::2', 'lab.example.org']
    """
    names = {text: _host(text) for text in given}
    for text, name in names.items():
        if not re.fullmatch(r"[\w.:-]+", name):
            raise InputError(
                f"--name {quote_value(text)} is not a host name", "write a name such as lab.example.org"
            )
    return frozenset(names.values())


def own_names(host: str, address: str) -> frozenset[str]:
    """Return the names of this machine for a server that listens on `host`, which has the given IP address."""
    names = {*_THIS_MACHINE, host.lower()}
    if not ip_address(address.partition("%")[0]).is_loopback:
        name = socket.gethostname().lower()
        names |= {name, f"{name}.local", socket.getfqdn().lower()}
    return frozenset(names)


def guarded(app: Any, own: Collection[str], given: Collection[str] = ()) -> Any:
    """Return an ASGI application that refuses foreign requests, and passes all others to `app`.

    `own` has the names of this machine. The address at which a request arrives is always accepted too. `given` has
    other names that the user accepts. They can be names of a proxy that forwards requests with another `Host`.
    """

    def is_foreign(scope: Any) -> bool:
        headers = {name.lower(): value.decode("latin-1").lower() for name, value in scope["headers"]}
        host, origin = headers.get(b"host", ""), headers.get(b"origin")
        # a server for IPv6 sees the address 10.0.0.5 as ::ffff:10.0.0.5
        address = (scope.get("server") or ("",))[0].removeprefix("::ffff:")
        if not _host(host) or _host(host) not in {*own, *given, address}:
            return True
        return origin is not None and origin.partition("://")[2] != host and _host(origin) not in given

    async def answer(scope: Any, receive: Any, send: Any) -> None:
        async def send_unframed(message: Any) -> None:
            if message["type"] == "http.response.start":
                rule = (b"content-security-policy", b"frame-ancestors 'self'")
                message = {**message, "headers": [*message.get("headers", ()), rule]}
            await send(message)

        if scope["type"] not in ("http", "websocket") or not is_foreign(scope):
            await app(scope, receive, send_unframed)
        elif scope["type"] == "websocket":
            await receive()
            await send({"type": "websocket.close", "code": 1008})
        else:
            headers = [(b"content-type", b"text/plain")]
            await send({"type": "http.response.start", "status": 400, "headers": headers})
            await send({"type": "http.response.body", "body": _REFUSAL})

    return answer


def _host(text: str) -> str:
    """Return the host name in an address, or in a header such as "localhost:8765"; empty if there is none."""
    try:
        return urlsplit(text if "://" in text else f"//{text}").hostname or ""
    except ValueError:
        return ""
