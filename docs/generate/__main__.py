"""Write all generated files again: ``make generate``, in the root of the repository."""

from pathlib import Path

from accord.experiments.frames.column_page import pages

from .api_page import api_page, detail_pages
from .catalogue_pages import catalogue_pages
from .commands_page import commands_page
from .gallery import gallery
from .model_stub import model_stub
from .notebook import build_notebook
from .run_counts import build_files_with_run_counts

files = {"docs/api.md": api_page(), "models/typed.pyi": model_stub()}
files |= {"docs/results.md": gallery(), "docs/commands.md": commands_page()}
files |= {f"docs/{name}": text for name, text in (pages() | catalogue_pages() | detail_pages()).items()}
files["docs/tutorial.ipynb"] = build_notebook(Path(__file__).parents[1] / "tutorial.md")
files |= build_files_with_run_counts()
for name, text in files.items():
    (Path(__file__).parents[2] / name).write_text(text, encoding="utf-8", newline="\n")
