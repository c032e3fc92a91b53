"""The server of the pages. It runs in this process and needs no internet connection."""

import socket
import sys
import threading
import traceback
import webbrowser
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any

lazy from solara.server.starlette import app
lazy from starlette.responses import HTMLResponse, PlainTextResponse

from ...core.errors import InputError, optional
from ...core.parameters import also_checked
from ...models.files import only_from
from ...models.seeds import make_threads_take_turns
from .bounds import require_watchable
from .origins import guarded, host_names, own_names
from .rehearsal import rehearsing
from .site import SITE, Site
from .views import views

__all__ = ["serve"]


def serve(
    site: Site,
    path: str = "/",
    *,
    tell: Callable[[str], None],
    host: str = "localhost",
    port: int = 8765,
    names: Iterable[str] = (),
    show: bool = True,
) -> None:
    """Serve a site until the process is stopped.

    The address of a page can name files. The server reads only files in the results folder, and files that this process
    has already read for the command line. It does not build models that are too large for the browser. It refuses
    requests that other websites send. It asks language models only in the run that the site's allowance names.

    The names and addresses of this machine are always accepted. `names` adds others, such as the name of a proxy. Port
    0 selects any free port. `path` is the first page. `tell` gets its address as soon as the server accepts
    connections, and `show` opens it in the user's browser.

    Raises InputError if the extra `browser` is not installed, if the host or port cannot be used, or if a name is not a
    host name.
    """
    given = host_names(names)
    with optional("solara", "the browser view needs Solara", "browser"):
        import uvicorn
        from solara.server import app as solara_app
        from solara.server import settings
    listener = _listen(host, port)
    vars(SITE).update(vars(site))  # the pages have imported this object, so it cannot be replaced
    settings.telemetry.mixpanel_enable = False  # send no usage data
    settings.main.mode = "production"
    settings.theme.variant = settings.ThemeVariant.light
    settings.theme.title = "accord"
    settings.theme.show_banner = False
    settings.kernel.cull_timeout = "10m"  # a tab that reconnects within this time continues its run
    settings.assets.fontawesome_enabled = False
    settings.assets.extra_locations = [str(Path(__file__).with_name("assets"))]
    script = solara_app.apps["__default__"] = solara_app.AppScript("accord.analysis.browser.page")
    script.check()  # import the pages and views now, so that the first page opens quickly
    tuple(views.values())

    app.add_exception_handler(404, _nowhere)
    app.add_exception_handler(500, _report_server_error)
    address = f"http://{_bracket_ipv6_host(host)}:{listener.getsockname()[1]}{path}"
    listener.listen()  # from now on, requests wait until the server runs
    tell(address)
    if show:
        threading.Thread(target=webbrowser.open, args=(address,), daemon=True).start()
    own = own_names(host, listener.getsockname()[0])
    config = uvicorn.Config(
        guarded(app, own, given),
        log_level="critical",
        timeout_graceful_shutdown=1,  # otherwise, an open page would prevent the server from stopping
        # While Solara builds a page, the browser's reply to a ping stays unread. On a busy machine, a time limit would
        # close the connection, and the page would show a JavaScript error in place of the widgets that were lost.
        ws_ping_timeout=None,
    )
    with (
        only_from(*filter(None, [site.results])),
        also_checked(require_watchable),
        site.allowance.serving(),
        make_threads_take_turns(),
        rehearsing(),
    ):
        uvicorn.Server(config).run(sockets=[listener])


async def _nowhere(request: Any, error: Any) -> Any:
    return HTMLResponse('<p>There is no such page. <a href="/">Show all models</a></p>', 404)


async def _report_server_error(request: Any, error: Exception) -> Any:
    """Print the cause of a failed request. The page omits it, because other people may see the page."""
    sys.stderr.write(f"accord: the request for {request.url.path!r} has failed:\n")
    traceback.print_exception(error)
    return PlainTextResponse("Internal Server Error. The terminal of accord watch shows the cause.", 500)


def _listen(host: str, port: int) -> socket.socket:
    """Return a socket that is bound to this host and port."""
    try:
        family, kind, proto, _, where = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)[0]
    except socket.gaierror:
        raise InputError(
            f"--host {host}: there is no such host", "omit --host to serve only this machine"
        ) from None
    listener = socket.socket(family, kind, proto)
    if sys.platform != "win32":  # on Windows, this option would let two servers share a port
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    try:
        listener.bind(where)
    except OSError as error:
        listener.close()
        raise InputError(
            f"--port {port} on {host} cannot be used ({error.strerror})",
            "use another port, or --port 0 for a free one",
        ) from None
    return listener


def _bracket_ipv6_host(host: str) -> str:
    return f"[{host}]" if ":" in host else host
