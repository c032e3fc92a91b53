"""A local server in place of the internet, from which Solara fetches the scripts that are not installed."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

SCRIPT = re.compile(r"/(?P<package>(@[\w-]+/)?[\w-]+)@(?P<version>[\w.-]+)/(?P<file>.+)")


class LocalCdn(ThreadingHTTPServer):
    """A server that notes all requests. It answers with the scripts in a folder, if it has one.

    Attributes
    ----------
    requests : list of str
        The path or the host of each request.
    replaced : dict of str to str
        For each package whose expected version is missing, the version that was served under its name.
    """

    def __init__(self, scripts: Path | None) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.scripts = scripts
        self.requests: list[str] = []
        self.replaced: dict[str, str] = {}

    @property
    def environment(self) -> dict[str, str]:
        """The variables that lead Solara's CDN proxy, and all other requests of a Python process, to this server."""
        address = f"http://127.0.0.1:{self.server_port}/"
        proxies = {"http_proxy": address, "https_proxy": address, "no_proxy": "localhost,127.0.0.1"}
        return {"SOLARA_ASSETS_CDN": address, **proxies}

    def find_script(self, path: str) -> Path | None:
        """Return the file for a path such as /echarts@5.4.0/dist/echarts.js, from the nearest installed version."""
        asked = SCRIPT.fullmatch(path)
        if not (asked and self.scripts):
            return None
        folders = list(self.scripts.glob(f"{asked['package']}@*"))
        if not folders:
            return None
        nearest = min(folders, key=lambda folder: _measure_gap(_get_version(folder), asked["version"]))
        if _get_version(nearest) != asked["version"]:
            self.replaced[f"{asked['package']}@{asked['version']}"] = _get_version(nearest)
        file = nearest / asked["file"]
        return file if file.is_file() else None


class _Handler(BaseHTTPRequestHandler):
    server: LocalCdn

    def do_GET(self) -> None:
        self.server.requests.append(self.path)
        file = self.server.find_script(self.path)
        self.send_response(200 if file else 404)
        self.end_headers()
        self.wfile.write(file.read_bytes() if file else b"")

    do_POST = do_CONNECT = do_GET  # noqa: N815

    def log_message(self, *message: object) -> None:
        """Print nothing."""


def _get_version(folder: Path) -> str:
    return folder.name.rpartition("@")[2]


def _measure_gap(one: str, other: str) -> list[int]:
    """Return the differences between the numbers of two versions, the major number first."""
    numbers = zip(re.findall(r"\d+", one), re.findall(r"\d+", other), strict=False)
    return [abs(int(first) - int(second)) for first, second in numbers]


@contextmanager
def running_cdn(scripts: Path | None) -> Iterator[LocalCdn]:
    """Run the server in another thread."""
    with LocalCdn(scripts) as cdn:
        Thread(target=cdn.serve_forever, daemon=True).start()
        try:
            yield cdn
        finally:
            cdn.shutdown()
