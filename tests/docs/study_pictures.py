"""Draw the pictures of studies for their pages: python -m tests.docs.study_pictures FOLDER STUDY [STUDY ...].

Each study runs in full into FOLDER/STUDY, and reuses the runs that are already there. Its page in docs/studies names
the files of the pictures. If the page has a line of Python that plots the study's folder, this line draws the picture.
"""

import io
import re
import sys
from pathlib import Path

import accord
from accord.analysis.figures import figures
from accord.experiments.studies import studies
from matplotlib.figure import Figure
from PIL import Image

DOCS = Path(accord.__file__).resolve().parent / "docs"
# A longer note lists settings that the page describes. A report, too, removes it from the figure.
MAX_NOTE_LENGTH = 160


def draw(name: str, page: str, folder: Path) -> list[Figure]:
    """Return the figures that the page of a study shows. Most pages show only the study's first figure."""
    study = studies[name]
    if name == "language-models":  # only the small version names a model
        study = study.at_small_size()
    result = study.run(out=folder / name, progress=False)

    if line := re.search(rf'^accord\.Result\.open\("results/{name}"\)(.+)', page, re.MULTILINE):
        return [eval(f"result{line[1]}", {"result": result}).figure]
    if name == "locks":
        result = result.select(lock=["test-and-set", "ticket", "mcs"])
    shown = ("tolerance-map", "trajectories") if name == "traitors" else study.figures[:1]
    return [figures[figure].page(result) for figure in shown]


def update(name: str, folder: Path) -> None:
    """Write the pictures of a study into the docs."""
    page = (DOCS / "studies" / f"{name}.md").read_text(encoding="utf-8")
    files = re.findall(r"\]\(\.\./(figures/\S+\.png)\)", page)
    for file, figure in zip(files, draw(name, page, folder), strict=True):
        if len(figure.get_suptitle()) > MAX_NOTE_LENGTH:
            figure.suptitle("")
        content = io.BytesIO()
        figure.savefig(content, format="png", dpi=200)
        Image.open(content).convert("RGB").save(DOCS / file, optimize=True)


if __name__ == "__main__":
    for argument in sys.argv[2:]:
        update(argument, Path(sys.argv[1]))
