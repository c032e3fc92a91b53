"""Sequence charts: the messages between parties in chronological order, for terminals and for print.

Each party that takes part has a lifeline. Time runs downwards, with one event per line. The position of an arrow shows
when its message arrives, not when it was sent. Only a message that never arrives is drawn at the time when it was sent.
If a message arrives at several parties at the same time, in consecutive events, it has one arrow with several heads.
Self-messages are not drawn. The lifeline of a party is interrupted while the party is down.
"""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, replace
from math import inf
from pathlib import Path
from typing import Any

lazy import matplotlib as mpl

from ....core.errors import InputError
from ....models.agreement import AgreementModel
from ....models.messages.trace import Promise, require_scheduler
from ...labels import heading, number, party_name, plural
from ...subjects.model_types import has_simulation
from ..diagrams.traced_run import read_trace
from .content import Content
from .lines import INCIDENTS, Line, latest_lines, lines_of
lazy from ....core.whole_files import replace_file
lazy from ....models.messages.base import MessageModel
lazy from ...styles.lettering import keep_as_text
lazy from ...styles.style import Page, style
lazy from .sheet import Sheet
lazy from .text import Page as TextPage

__all__ = ["MOST_IN_FILE", "Line", "SequenceChart"]

_MOST = 48  # lines that fit in a terminal, or on a page of a journal
MOST_IN_FILE = 400
"""Greatest number of lines of a chart in a file."""

_PLAIN = str.maketrans("│┊─├┤┼●▶◀○◷◆■▲✕⋮…═╪★⊗⊖⊕", "|:-++++><o@#%^x:~==*X!&")
_HOW = "arrows mark the arrival of messages; self-messages are not drawn"
_FORMATS = (".svg", ".pdf", ".png")


@dataclass(frozen=True)
class SequenceChart(Content):
    """A message sequence chart of a run. `Content` explains its parameters.

    Examples
    --------
    >>> from accord.models import Generals
    >>> model = Generals(network="complete(n=2)", protocol="bracha(echo=1, amplify=1, deliver=1)", f=0, rng=1)
    >>> print(SequenceChart.of(model.run()).text())
      time        party 0         party 1
         0           ○               ○  start
                     ◆ decides 1     │
         1           ├─ initial(1) ─▶│
                     ├── echo(1) ───▶│
                     ├── ready(1) ──▶│
                     │               ◆ decides 1
         2           │◀── echo(1) ───┤
                     │◀── ready(1) ──┤
    <BLANKLINE>
      ○ start   ◆ decides
      arrows mark the arrival of messages; self-messages are not drawn
    """

    @classmethod
    def of(cls, model: AgreementModel) -> SequenceChart:
        """Return the chart of a run so far. A run that has not recorded its messages is repeated.

        Raises
        ------
        InputError
            If the parties of the model send no messages, or if the repetition differs from the run.
        """
        run = require_scheduler(model)
        trace = read_trace(run)
        promise = Promise.of(run.scenario.channel.with_network(run.network), run.scenario.protocol.timing)
        lines = lines_of(run, trace, lost=run.schedule is None and not promise.reliable)
        parties = _taking_part(lines)
        idle = [node for node in range(run.network.n) if node not in parties]
        notes = [_HOW]
        if trace.omitted:
            notes.append(f"the messages of the first {trace.omitted:,} events were not kept")
        if idle:
            named = [model.label(node) for node in idle]
            text = f"parties {', '.join(named)}" if len(idle) <= 5 else f"{len(idle)} parties"
            notes.append(
                f"{party_name(named[0])} takes no part" if len(idle) == 1 else f"{text} take no part"
            )
        if any(line.down for line in lines):
            notes.append("a party has no lifeline while it is down")
        under_way = _under_way(run)
        if under_way and not any(line.kind == "lost" for line in lines):
            notes.append(f"{plural(under_way, 'message')} still under way")
        traitors = tuple(int(node) for node in run.traitors)
        return cls(lines, parties, traitors, tuple(notes), _title(model), _labels(model, parties))

    @classmethod
    def latest(cls, model: AgreementModel, most: int = _MOST) -> SequenceChart:
        """Return a chart of the latest events of a run that records its messages, with at most `most` lines.

        The run may still be in progress. The method reads only the end of the trace, so it is fast even for long runs.
        """
        assert has_simulation(model)
        lines = latest_lines(model, most)
        traitors = tuple(int(node) for node in model.traitors)
        parties = _taking_part(lines)
        return cls(lines, parties, traitors, (_HOW,), labels=_labels(model, parties))

    def between(self, start: float = 0.0, end: float = inf) -> SequenceChart:
        """Return the part of the chart from time `start` to time `end`, both included.

        Raises
        ------
        InputError
            If nothing happened in this time.
        """
        lines = tuple(line for line in self.lines if start <= line.time <= end)
        if not lines:
            times = [line.time for line in self.lines] or [0.0]
            window = f"from={start:g}" if end == inf else f"from={start:g}, to={end:g}"
            raise InputError(
                f"{window}: nothing happened in this time; the events of this run are from {min(times):g} to "
                f"{max(times):g}"
            )
        return replace(self, lines=lines, notes=(*self.notes, *self._state_before(lines[0])))

    def _state_before(self, first: Line) -> Iterator[str]:
        """Yield notes on the leader and the partition that a part of the chart begins with."""
        for kind in ("leader", "partition"):
            earlier = [line for line in self.lines if line.time < first.time and line.kind == kind]
            if not earlier or earlier[-1].is_end:
                continue
            latest = earlier[-1]
            if not any(party in first.down for party in latest.parties):
                names = [self.name(party) for party in latest.parties]
                yield " ".join(["at the top:", *names, latest.text, f"since time {number(latest.time)}"])

    def cut(self, most: int = _MOST) -> SequenceChart:
        """Return the chart, shortened to at most `most` lines.

        The short chart has the first lines, about twice as many last lines, and all decisions. It also has all crashes,
        restarts, partitions and new leaders, if they and the gaps around them need at most two thirds of the lines.
        Each gap shows the number of lines that are left out. If the decisions alone need more than `most` lines, the
        chart is longer.
        """
        if len(self.lines) <= most:
            return self
        for kept, least in ((("decision", *INCIDENTS), most // 3), (("decision",), 0)):
            for outer in range(most, least - 1, -1):  # each gap also needs a line
                lines = self._without_the_middle(outer // 3, outer - outer // 3, kept)
                if len(lines) <= most:
                    return replace(self, lines=lines)
        return replace(self, lines=lines)

    def _without_the_middle(self, head: int, tail: int, kinds: Collection[str]) -> tuple[Line, ...]:
        """Return the first `head` lines, the last `tail` lines, and all lines of some kinds between them."""
        shown: list[Line] = []
        last = len(self.lines) - tail
        kept = [at for at, line in enumerate(self.lines) if not head <= at < last or line.kind in kinds]
        for before, at in zip([-1, *kept], [*kept, len(self.lines)], strict=True):
            between = self.lines[before + 1 : at]
            if len(between) > 1:
                text = f"{len(between):,} lines left out"
                between = (Line(between[0].time, "gap", (), text, down=between[-1].down),)
            shown += [*between, *self.lines[at : at + 1]]
        return tuple(shown)

    # In a terminal ------------------------------------------------------------------------------

    def text(self, width: int = 100, *, encoding: str = "utf-8") -> str:
        """Return the chart as text.

        Parameters
        ----------
        width
            Characters per line. A chart with many lifelines can be wider.
        encoding
            Encoding of the terminal. If it has no line-drawing characters, ASCII characters replace them.
        """
        drawn = "\n".join(TextPage(self, width).rows())
        try:
            drawn.encode(encoding)
        except UnicodeEncodeError:
            return drawn.translate(_PLAIN)
        return drawn

    # In print -----------------------------------------------------------------------------------

    def figure(self, width: float | None = None) -> Page:
        """Return the chart as a figure. Its default width in inches is between a journal's column and its page."""
        with style():
            sheet = Sheet(self, width)
            figure = Page(figsize=(sheet.width, sheet.height))
            figure.is_drawing = True
            ax = figure.add_axes((0, 0, 1, 1))
            ax.set(xlim=(0, sheet.width), ylim=(-sheet.height, 0))
            ax.set_axis_off()
            sheet.paint(ax)
            keep_as_text(figure)
        return figure

    def save(self, path: str | Path) -> Path:
        """Write the chart as SVG, PDF or PNG, depending on the file's suffix. Equal charts give identical files.

        A chart with more than 400 lines is shortened by `cut`.

        Raises
        ------
        InputError
            If the file has another suffix.
        """
        path = Path(path)
        if path.suffix not in _FORMATS:
            raise InputError(f"{path}: a chart is written as {', '.join(_FORMATS)}", f"use {path.stem}.svg")
        path.parent.mkdir(parents=True, exist_ok=True)
        nameless: dict[str, Any] = {
            ".svg": {"Date": None, "Creator": None},
            ".pdf": {"CreationDate": None, "Producer": None, "Creator": None},
            ".png": {"Software": None},
        }
        figure, options = self.cut(MOST_IN_FILE).figure(), {"metadata": nameless[path.suffix], "dpi": 200}
        with mpl.rc_context({"svg.hashsalt": "accord"}):
            replace_file(path, lambda file: figure.savefig(file, format=path.suffix[1:], **options))
        return path


def _taking_part(lines: Iterable[Line]) -> tuple[int, ...]:
    """Return the parties in the given lines, ascending."""
    parties = {party for line in lines for party in (*line.parties, line.sender) if party is not None}
    return tuple(sorted(parties))


def _labels(model: AgreementModel, parties: Iterable[int]) -> dict[int, str]:
    return {party: model.label(party) for party in parties}


def _under_way(model: MessageModel) -> int:
    return sum(event[3] >= 0 and event[3] != event[2] for event in model.simulation.pending())


def _title(model: AgreementModel) -> str:
    verdict = model.verdict
    lines = dict(zip(verdict, verdict.text.splitlines(), strict=False))
    violated = (f"{heading(name)} {' '.join(lines[name].split()[1:])}" for name in verdict.violated)
    return "; ".join(violated) or "No property violated"
