"""Reports: the main study compared with saving its figures, 20 times as many runs, and the tournament.

Each measurement has a new process, so it finds no results in a cache. Times are processor times with one worker, unless
the line says otherwise. Those of the main study begin after the imports, and those of the tournament include them.

The first call computes the main study with 20 and with 400 replicates. This takes about six minutes of processor time
and 1.3 GB in accord/benchmarks in the user's cache folder. Later calls use the same runs. You can delete them.
"""

import os
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory

from accord.experiments.studies.traitors import traitors

from ._processes import output_of

FEW, MANY, REPEATS = 20, 400, 2

_IMPORTS = """
import sys
from time import process_time
from accord.commands.libraries import import_libraries
import_libraries()
"""

_STUDY = f"""{_IMPORTS}
from accord.analysis.styles.style import save, style
from accord.analysis.figures import figures
from accord.analysis.reports.report import write_report
from accord.experiments import Result
from accord.experiments.studies.traitors import traitors
result, out = Result.open(sys.argv[1]), sys.argv[2]
"""

_REPORT = f"""{_STUDY}
start = process_time()
write_report(result, traitors, out)
print(process_time() - start, peak())
"""

# `savefig` places the panels for each file. accord's `save` places them once for both, and is the stricter baseline.
_SAVING = f"""{_STUDY}
pages = {{name: figures[name].page(result) for name in traitors.figures}}
start = process_time()
for name, page in pages.items():
    if sys.argv[3] == "save":
        save(page, f"{{out}}/{{name}}")
    else:
        with style():
            page.savefig(f"{{out}}/{{name}}.png")
            page.savefig(f"{{out}}/{{name}}.pdf")
print(process_time() - start)
"""

_PLOT = """
import sys
from contextlib import redirect_stdout, suppress
from time import perf_counter
start = perf_counter()
from accord.__main__ import main
with suppress(SystemExit), redirect_stdout(None):
    main(["plot", sys.argv[1], "--out", sys.argv[2], "--workers", "2"])
print(perf_counter() - start)
"""

_TOURNAMENT = f"""{_IMPORTS}
from contextlib import redirect_stdout, suppress
from accord.__main__ import main
from accord.experiments import Result
with suppress(SystemExit), redirect_stdout(None):
    main(["run", "tournament", "--out", sys.argv[1]])
print(process_time(), Result.open(sys.argv[1]).runs["offers"].sum())
"""

_OFFERS = f"""{_IMPORTS}
from itertools import product
from accord.experiments.studies.tournament import tournament
from accord.models import Negotiation
factors = {{name: each if isinstance(each, list | tuple) else [each] for name, each in tournament.factors.items()}}
offers = 0
for levels in product(*factors.values()):
    scenario = Negotiation.Scenario(**dict(zip(factors, levels)))
    for replicate in range(tournament.replicates):
        model = Negotiation(scenario, rng=tournament.seed, replicate=replicate, record=()).run()
        offers += len(model.tables[0])
print(process_time(), offers)
"""


def measure() -> Iterator[str]:
    few, many = _folder(FEW), _folder(MANY)
    rounds = [
        (_numbers(_REPORT, few), _numbers(_SAVING, few, "savefig"), _numbers(_SAVING, few, "save"))
        for _ in range(REPEATS)
    ]
    (report, memory), (plain,), (once,) = map(min, zip(*rounds, strict=True))
    yield (
        f"report of the main study: {report:.1f} s, {memory:,.0f} MB; one savefig for each of its files: "
        f"{plain:.1f} s; {report / plain:.2f} times as long (target: 1.3)"
    )
    yield (
        f"the same files with one layout for PNG and PDF: {once:.1f} s; the report takes {report / once:.2f} times as "
        "long"
    )
    (waited,) = min(_numbers(_PLOT, few) for _ in range(REPEATS))
    yield (
        f"accord plot --workers 2, elapsed time with imports: {waited:.1f} s; {waited / plain:.2f} times as long as "
        "one savefig for each file"
    )
    long, more = _numbers(_REPORT, many)
    yield (
        f"report of {MANY // FEW} times as many runs: {long:.1f} s, {more:,.0f} MB; {long / report:.2f} times as long "
        "(target: 1.5)"
    )
    (command, recorded), (loop, offers) = _numbers(_TOURNAMENT), _numbers(_OFFERS)
    assert recorded == offers, "the command and the loop must make the same offers"
    yield (
        f"accord run tournament: {command:.1f} s; the same {offers:,.0f} offers in a loop that records nothing: "
        f"{loop:.1f} s; {command / loop:.2f} times as long (target: 1.5)"
    )


def _folder(replicates: int) -> Path:
    """Return a folder with the runs of the main study. Missing runs are computed."""
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    folder = cache / "accord" / "benchmarks" / f"traitors-{replicates}"
    traitors.but(replicates=replicates).run(out=folder, workers=os.cpu_count() or 1)
    return folder


def _numbers(program: str, source: Path | None = None, *more: str) -> list[float]:
    """Run a program that writes to a temporary folder, and return the numbers that it prints."""
    with TemporaryDirectory() as out:
        return [float(each) for each in output_of(program, *filter(None, [source, out, *more])).split()]
