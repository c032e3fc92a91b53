import socket
import subprocess
import sys
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from urllib.parse import urlsplit

import pytest
from accord.analysis.browser import server
from accord.analysis.browser.server import serve
from accord.analysis.browser.site import Site
from accord.core.errors import InputError

from ...waiting import PATIENCE


def told(**where: Any) -> str:
    with pytest.raises(InputError) as error:
        serve(Site(), tell=lambda url: None, show=False, **where)
    assert "\n" not in str(error.value)
    return str(error.value)


def test_a_port_in_use_is_reported() -> None:
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        taken.listen()
        port = taken.getsockname()[1]
        assert f"--port {port}" in told(host="127.0.0.1", port=port)


def test_an_invalid_host_is_reported() -> None:
    assert "no such host" in told(host="nowhere.invalid", port=0)
    assert "192.0.2.1" in told(host="192.0.2.1", port=0)


def test_a_missing_extra_is_reported_with_its_installation(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, "uvicorn", None)
    command = "pip install 'solara[assets]>=1.58.2' 'ipyvuetify>=3.1.1' 'ipyvue>=3.2.2' 'altair>=6.4.0'"
    assert command in told(port=0)


@pytest.mark.parametrize(("platform", "is_reused"), [("win32", False), ("linux", True)])
def test_windows_does_not_share_the_port(
    monkeypatch: pytest.MonkeyPatch, platform: str, is_reused: bool
) -> None:
    monkeypatch.setattr(server, "sys", SimpleNamespace(platform=platform))
    with server._listen("127.0.0.1", 0) as listener:
        assert bool(listener.getsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR)) == is_reused


@pytest.mark.heavy
def test_a_slow_page_keeps_its_connection() -> None:
    """uvicorn's default would close it after 40 seconds, which is too long for a test to wait."""
    script = """
import uvicorn
from accord.analysis.browser.server import serve
from accord.analysis.browser.site import Site

uvicorn.Server.run = lambda server, sockets: print(f"time limit: {server.config.ws_ping_timeout}")
serve(Site(), tell=print, host="127.0.0.1", port=0, show=False)
"""
    assert "time limit: None" in subprocess.check_output([sys.executable, "-c", script], text=True)


BROKEN_SERVER = """
import sys
from accord.analysis.browser.server import serve
from accord.analysis.browser.site import Site

def fail(*arguments, **options):
    raise OSError("a script is missing")

def break_pages(address):
    sys.modules["solara.server.server"].read_root = fail
    print(address, flush=True)

serve(Site(), tell=break_pages, host="127.0.0.1", port=0, show=False)
"""


@pytest.mark.heavy
def test_an_internal_error_prints_its_cause(tmp_path: Path) -> None:
    command = [sys.executable, "-c", BROKEN_SERVER]
    log = tmp_path / "errors.txt"
    with (
        log.open("wb") as errors,
        subprocess.Popen(command, stdout=subprocess.PIPE, stderr=errors, text=True) as process,
    ):
        try:
            address = next(line for line in process.stdout if line.startswith("http"))
            with closing(HTTPConnection(urlsplit(address).netloc, timeout=PATIENCE)) as connection:
                connection.request("GET", "/")
                response = connection.getresponse()
                assert response.status == 500
                assert b"missing" not in response.read()
        finally:
            process.kill()
    assert b"OSError: a script is missing" in log.read_bytes()
