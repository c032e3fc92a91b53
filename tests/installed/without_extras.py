"""Use an installation that has no extras, in an empty folder. `make test-wheel` runs this script.

It does without pytest, whose own dependencies could hide a package that accord fails to declare.
"""

import io
import os
import re
import subprocess
import sys
from contextlib import chdir, redirect_stdout
from importlib.util import find_spec
from pathlib import Path
from tempfile import TemporaryDirectory
from unittest.mock import patch

import accord
from accord.analysis.reports.catalogue_entries import KINDS, list_names
from accord.commands.listing import show
from accord.experiments.studies import studies
from accord.models import models
from matplotlib import pyplot as plt

CHECKOUT = Path(__file__).resolve().parents[2]
STUDIES_WITH_EXTRAS = {"dispatch"}


def check_installation():
    assert Path(accord.__file__).is_relative_to(sys.prefix), accord.__file__
    assert not any(map(find_spec, ["numba", "pypower", "pytest", "solara"]))


def plot_every_model():
    for name, model in models.items():
        figure = model(rng=1).run().plot()
        assert figure.axes, name
        figure.savefig(f"{name}.png", dpi=50)
        plt.close(figure)


def show_every_entry():
    for kind in KINDS:
        for name in list_names(kind):
            with redirect_stdout(io.StringIO()) as printed:
                show(f"{kind}:{name}")
            assert name in printed.getvalue(), f"{kind}:{name}"


def plan_every_study():
    for name in sorted(studies.keys() - STUDIES_WITH_EXTRAS):
        study = studies[name]
        if name == "language-models":  # only the small version names a model
            study = study.at_small_size()
        with patch("accord.experiments.study.run_plan") as run_plan:
            study.run()
        (plan,) = run_plan.call_args.args
        assert len(plan.design), name


def run_readme_and_tutorials():
    for page in ("README.md", "docs/tutorial.md", "docs/market-tutorial.md"):
        text = (CHECKOUT / page).read_text(encoding="utf-8")
        blocks = re.findall(r"^```python\n(.*?)^```", text, re.MULTILINE | re.DOTALL)
        script = Path(Path(page).stem, "page.py")
        script.parent.mkdir()
        script.write_text("\n".join(blocks), encoding="utf-8")
        subprocess.run(
            [sys.executable, script.name], cwd=script.parent, stdout=subprocess.DEVNULL, check=True
        )
        assert any(script.parent.glob("*.png")), page


def run_main_study():
    program = Path(sys.executable).with_name("accord")
    subprocess.run([program, "run", "mechanisms", "--small", "--workers", "2"], check=True)
    assert Path("results/mechanisms/figures/ledger-entries.png").exists()


if __name__ == "__main__":
    with TemporaryDirectory() as folder, chdir(folder):
        os.environ["XDG_CONFIG_HOME"] = folder
        for step in (
            check_installation,
            plot_every_model,
            show_every_entry,
            plan_every_study,
            run_readme_and_tutorials,
            run_main_study,
        ):
            print(step.__name__, flush=True)
            step()
