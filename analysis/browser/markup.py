"""Texts and links on a page. They are escaped here, so that a user's names cannot become markup."""

from collections.abc import Sequence
from functools import cache
from html import escape
from typing import Any, Literal

import ipyvuetify
import solara
from solara.alias import rv
from traitlets import Unicode

__all__ = ["Alert", "ListedLink", "Markup", "PlainText"]


class _HtmlWithContent(ipyvuetify.Html):  # type: ignore[misc]
    """An element whose content is a text in HTML. Vue sets each trait as a property of the element."""

    innerHTML = Unicode().tag(sync=True)  # noqa: N815


@cache
def _make_widget_class(tag: str) -> type[_HtmlWithContent]:
    """Return a class for each tag. Solara reuses widgets of the same class, but an element cannot change its tag."""
    return type(f"Html_{tag}", (_HtmlWithContent,), {})


def Markup(
    tag: str, html: str, classes: Sequence[str] = (), attributes: dict[str, str] | None = None
) -> solara.Element:
    """Show HTML in an element. The caller must have escaped all texts in it.

    `solara.HTML` is slower, because the browser compiles a template for each of its elements.
    """
    return _make_widget_class(tag).element(
        tag=tag, innerHTML=html, class_=" ".join(classes), attributes=attributes or {}
    )


def PlainText(tag: str, text: str, **options: Any) -> solara.Element:
    """Show a text in an element such as "p" or "h2". The `options` are those of `Markup`."""
    return Markup(tag, escape(text), **options)


def Alert(kind: Literal["info", "warning", "error"], text: str, dense: bool = False) -> solara.Element:
    """Show a message in a coloured box. Solara's own boxes differ between its versions."""
    return rv.Alert(type=kind, variant="tonal", density="compact" if dense else "default", children=[text])


def ListedLink(path: str, text: str) -> None:
    """Show a link as an item of a list."""
    with rv.Html(tag="li"), solara.Link(path):
        PlainText("span", text)
