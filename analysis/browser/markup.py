"""Texts and links on a page. They are escaped here, so that a user's names cannot become markup."""

from html import escape
from typing import Any

import solara
from solara.alias import rv

__all__ = ["ListedLink", "PlainText"]


def PlainText(tag: str, text: str, **options: Any) -> solara.Element:
    """Show a text in an element such as "p" or "h2". The `options` are those of `solara.HTML`."""
    return solara.HTML(tag=tag, unsafe_innerHTML=escape(text), **options)


def ListedLink(path: str, text: str) -> None:
    """Show a link as an item of a list."""
    with rv.Html(tag="li"), solara.Link(path):
        PlainText("span", text)
