"""The number of runs of each study, for `accord list studies` and for the study's page."""

import re
from unittest.mock import patch

from accord.experiments.studies import studies
from accord.experiments.study import Study

from .gallery import PAGES

_HEAD = '''"""The number of runs of each study and of its small version, including the control runs.

`make generate` writes this file, because planning all studies would be too slow for `accord list studies`.
"""

RUN_COUNTS = {
'''
_COMMAND_AND_COUNT = re.compile(
    r"(?P<command>```bash\naccord run [^`]+```\n)(\nThe study has [\d,]+ runs, or [\d,]+ with `--small`\.\n)?"
)


def count_runs(study: Study) -> int:
    """Return the number of runs that a study would make, without making them."""
    if study.until:
        raise ValueError(f"the study {study.name} uses until, so its number of runs is not known in advance")
    # a subclass can change its factors in `run`, so this is the only way to get the real plan
    with patch("accord.experiments.study.run_plan") as run_plan:
        study.run()
    plan = run_plan.call_args.args[0]
    return int(len(plan.design) * plan.replicates)


def count_full_and_small_runs(name: str) -> tuple[int, int]:
    """Return the number of runs of a study, and that of its small version."""
    study = studies[name]
    if name == "language-models":  # the user must name a model, but the number is the same for each
        study = study.but(factors={"model": "scripted"})
    return count_runs(study), count_runs(study.at_small_size())


def add_run_counts(page: str, full: int, small: int) -> str:
    """Return the text of a study's page, with the numbers of runs below its command."""
    sentence = f"The study has {full:,} runs, or {small:,} with `--small`."
    return _COMMAND_AND_COUNT.sub(rf"\g<command>\n{sentence}\n", page, count=1)


def build_files_with_run_counts() -> dict[str, str]:
    """Return the text of each file that gives numbers of runs, by its path in the repository."""
    files = {}
    module = _HEAD
    for name in studies:
        full, small = count_full_and_small_runs(name)
        page = (PAGES / f"{name}.md").read_text(encoding="utf-8")
        files[f"docs/studies/{name}.md"] = add_run_counts(page, full, small)
        module += f'    "{name}": ({full:_}, {small:_}),\n'
    files["experiments/studies/_run_counts.py"] = module + "}\n"
    return files
