"""Networks that were made in Python: let a row find the copy that its run had.

A cell such as "given(trade#95074eb2)" identifies the links of a graph, but not the attributes of its nodes. If the
nodes have attributes, the row therefore names its results folder. Otherwise, any copy without attributes will do.
"""

from collections import Counter
from collections.abc import Mapping
from pathlib import Path
from typing import NamedTuple

from ...core.errors import InputError, SettingWarning
from ...core.user_line import warn_at_user_line
from ...experiments.folders.file_names import MANIFEST
from ...experiments.result import Result
from ...experiments.storage.manifest import NETWORKS, read_manifest_and_layout
from ...models.networks.stored import list_digest_prefixes, prefer_copies_without_attributes, search_in
from .setting_columns import Row

__all__ = ["prefer_own_networks", "warn_of_replaced_graphs", "warn_of_uncertain_attributes"]


class _Graph(NamedTuple):
    """The two checksums by which a manifest identifies a graph."""

    digest: str
    attributes: str


def prefer_own_networks(row: Row, column: str) -> None:
    """Let the next search for the networks in a cell find the copies that belong to the row."""
    folder = row.get("results_folder")
    for digest_prefix in _list_named_digests(row[column]):
        if isinstance(folder, str):
            search_in(Path(folder) / NETWORKS)
        else:
            prefer_copies_without_attributes(digest_prefix)


def warn_of_uncertain_attributes(row: Row) -> None:
    """Warn if a repeated run may get the node attributes of another graph with the same links."""
    folder = row.get("results_folder")
    digest_prefixes = _list_named_digests(row.get("network"))
    if not digest_prefixes or not isinstance(folder, str):
        return

    if not (Path(folder) / MANIFEST).is_file():
        warn_at_user_line(
            f"the results in {folder} have been moved or deleted, so network={row['network']} comes from another "
            "folder, in which its nodes can have other attributes; keep the result, or open it in its new place",
            SettingWarning,
        )
    elif not _find_shared_digests(Path(folder)).isdisjoint(digest_prefixes):
        warn_at_user_line(
            "the sweep has graphs that differ only in the attributes of their nodes or in their diagonals, and its "
            "folder stores only one of them, so repeated runs can use the wrong one; make one sweep for each graph",
            SettingWarning,
        )


def warn_of_replaced_graphs(result: Result) -> None:
    """Warn if a later sweep has taken the folder of a result, and has given its graphs other node attributes."""
    own_graphs = _collect_graphs(result.manifest["identity"]["factors"].get("network"))
    if not own_graphs:
        return

    later_digests = {graph.digest for graph in _read_graphs(result.folder) - own_graphs}
    if any(graph.digest in later_digests for graph in own_graphs):
        warn_at_user_line(
            f"a later sweep in {result.folder} has the same graph with other attributes of its nodes, so repeated "
            "runs can have the wrong attributes; give each sweep its own folder",
            SettingWarning,
        )


def _list_named_digests(cell: object) -> list[str]:
    return list_digest_prefixes(cell) if isinstance(cell, str) else []


def _find_shared_digests(folder: Path) -> set[str]:
    """Return the beginnings of the digests that several graphs of a sweep share, although their attributes differ."""
    counts = Counter(graph.digest[:8] for graph in _read_graphs(folder))
    return {digest_prefix for digest_prefix, count in counts.items() if count > 1}


def _read_graphs(folder: Path) -> set[_Graph]:
    """Return the graphs of the sweep that is now in a folder; none if its manifest is lost."""
    try:
        manifest, _ = read_manifest_and_layout(folder)
    except InputError:
        return set()
    return _collect_graphs(manifest["identity"]["factors"].get("network"))


def _collect_graphs(content: object) -> set[_Graph]:
    """Return the graphs in the recorded form of levels, including those inside a wrapper such as `shuffled`."""
    if isinstance(content, Mapping):
        if {"sha256", "attributes"} <= content.keys():
            return {_Graph(content["sha256"], content["attributes"])}
        content = list(content.values())
    if not isinstance(content, list):
        return set()
    return {graph for entry in content for graph in _collect_graphs(entry)}
