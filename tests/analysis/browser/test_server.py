import socket
import sys
from typing import Any

import pytest
from accord.analysis.browser.server import serve
from accord.analysis.browser.site import Site
from accord.core.errors import InputError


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
    assert "pip install 'solara>=1.50' 'ipyvuetify<3' 'ipyvue<3' solara-assets 'altair>=5'" in told(port=0)
