"""Stores: how often truncated hashes let a false block pass, short names for faults (nemeses), and their tables."""

from math import isnan, nan
from typing import Any, NamedTuple

from pandas import DataFrame, Series

from ...agents.conducts import Conduct, Joined
from ...agents.conducts.crash import Crash
from ...agents.messages.base import Protocol
from ...agents.stores.protocols.merkle_disk import MerkleDisk
from ...core.frame_types import TextSeries
from ...core.parameters import get_public_name
from ...models.declarations import Theory
from ...models.messages.channels import Channel, Row
from ..runs.stored_fields import UNKNOWN, read_field_values
from ..statistics.summary_tables import spread_levels
from ..theory.merkle import false_accept
from ..vocabulary.text_forms import level_labels
from . import prediction

__all__ = ["Cut", "by_protocol", "cut", "false_accepts", "nemeses"]

_SHORT_CONDUCT_NAMES = {"hunting": "leaders hunted"}
_SHORT_CHANNEL_NAMES = {"stabilisation": "late stabilisation"}


class Cut(NamedTuple):
    """Truncation of hashes: the number of bits that remain, and the truncated levels ("root" or "every-level")."""

    bits: int
    level: str


@prediction(Theory.HASHES, otherwise=None)
def cut(protocol: Protocol) -> Cut | None:
    """Return the truncation of hashes in a protocol; None if its hashes are not truncated.

    >>> cut(MerkleDisk(bits=8)), cut(MerkleDisk())
    (Cut(bits=8, level='every-level'), None)
    """
    if not isinstance(protocol, MerkleDisk) or protocol.bits is None:
        return None
    return Cut(protocol.bits, protocol.cut)


@prediction(Theory.HASHES, otherwise=nan)
def false_accepts(protocol: Protocol, hashes: float) -> float:
    """Return the probability that a client accepts a false block that comes with the path of the true block.

    The path is the list of sibling hashes up to the root. The client computes `hashes` hashes to check the block. The
    result is NaN if the protocol does not truncate hashes.

    >>> round(false_accepts(MerkleDisk(bits=4), 7), 4), false_accepts(MerkleDisk(bits=4, cut="root"), 7)
    (0.3635, 0.0625)
    """
    truncation = cut(protocol)
    if truncation is None or isnan(hashes):
        return nan
    truncated_hashes = 1 if truncation.level == "root" else int(hashes)
    return false_accept(truncation.bits, truncated_hashes)


def by_protocol(table: DataFrame, *results: str) -> DataFrame:
    """Return some results of a summary, with a column for each result and protocol.

    >>> by_protocol(DataFrame({"nodes": 4, "protocol": ["raft", "pbft"], "runs": 1, "delays": [4, 5]}), "delays")
       nodes  delays: Raft  delays: PBFT
    0      4             4             5
    """
    table = table.assign(protocol=table["protocol"].map(level_labels(table["protocol"])))
    columns = {}
    for result in results:
        # `spread_levels` makes a column for each protocol, with a name such as "protocol=Raft"
        wide_table = spread_levels(table, "protocol", result)
        for name, column in wide_table.to_dict("series").items():
            heading = str(name).replace("protocol=", f"{result}: ")
            columns[heading] = column
    return DataFrame(columns)


def nemeses(runs: DataFrame) -> TextSeries:
    """Return a short name for the faults of each run: the traitors' conduct, and channel faults other than delays.

    If runs of one protocol have different conducts or channels but the same short name, the name also contains these
    settings.

    >>> channel = "uniform + partition(groups=[[0]], blocks=out)"
    >>> runs = DataFrame({"protocol": "raft", "traitors": [0, 2, 1], "channel": ["uniform", "bridge", channel]})
    >>> nemeses(runs.assign(model="servers", conduct="hunting(recover=9)")).tolist()
    ['Calm', 'Leaders hunted, bridge', 'Leaders hunted, one-way partition']
    """
    conduct_texts = runs["conduct"].where(runs["traitors"] > 0, "")  # empty without traitors
    settings = DataFrame({"conduct": conduct_texts, "channel": runs["channel"]})
    conducts = read_field_values(runs, "conduct")
    channels = read_field_values(runs, "channel")
    names = [
        _name_faults(*faults)
        for faults in zip(conducts, channels, conduct_texts, runs["channel"], strict=True)
    ]

    # A name is ambiguous if one protocol has it for several different settings.
    distinct = settings.assign(name=names, protocol=runs["protocol"]).drop_duplicates()
    is_repeated = distinct.duplicated(["protocol", "name"])
    ambiguous_names = set(distinct.loc[is_repeated, "name"])

    # An ambiguous name is followed by the labels of its conduct and its channel, in parentheses.
    all_texts = [*conduct_texts.unique(), *runs["channel"].unique()]
    labels = level_labels([text for text in all_texts if text])
    for index, texts in enumerate(settings.itertuples(index=False, name=None)):
        if names[index] in ambiguous_names:
            names[index] += f" ({', '.join(labels[text] for text in texts if text)})"
    return Series(names, index=runs.index, dtype=object)


def _name_faults(conduct: Any, channel: Any, conduct_text: str, channel_text: str) -> str:
    """Return a short name for a conduct and a channel. If accord does not know one of them, use its recorded text."""
    faults = []
    if conduct_text:
        faults.append(conduct_text if conduct is UNKNOWN else _name_conduct(conduct))
    if channel is UNKNOWN:
        faults.append(channel_text)
    else:
        # A channel is a row of stages, as in "uniform + bridge". A stage that sets the delays is no fault.
        faults += [_name_channel(stage) for stage in Row.of(channel).stages if not stage.delays]
    name = ", ".join(faults) or "calm"
    return name[:1].upper() + name[1:]


def _name_conduct(conduct: Conduct) -> str:
    """Return a short name for a conduct."""
    if isinstance(conduct, Joined):
        return " and ".join(map(_name_conduct, conduct.parts))
    if not isinstance(conduct, Crash):
        name = get_public_name(type(conduct))
        return _SHORT_CONDUCT_NAMES.get(name, name.replace("-", " "))
    if conduct.loses == "disk":
        return "lost disks"
    if conduct.recover is None:
        return "crashes"
    return "rolling restarts" if conduct.stagger else "restarts"


def _name_channel(stage: Channel) -> str:
    """Return a short name for one stage of a channel."""
    name = get_public_name(type(stage))
    direction = "one-way " if getattr(stage, "blocks", "both") != "both" else ""
    return direction + _SHORT_CHANNEL_NAMES.get(name, name.replace("-", " "))
