"""The shell command that computes the runs of a comparison."""

import sys
from collections.abc import Mapping
from hashlib import sha256

from ...core.shell import format_shell_command
from ...experiments.user_code.file_paths import renamed
from ...experiments.user_code.loading import from_here, get_model_address
from ...experiments.user_code.own_parts import locate_named_parts
from ...models.agreement import AgreementModel
from ...models.files.safe_names import file_name
from .site import SITE

__all__ = ["format_sweep_command"]


def format_sweep_command(
    model_class: type[AgreementModel], levels: Mapping[str, str], replicates: int, seed: int
) -> str:
    """Return the command for a sweep with these levels. It names the user's files from the current folder.

    A folder takes only the runs of one sweep, so the name of the results folder depends on all arguments. The same
    arguments give other runs after the user has edited a file. The command therefore sets earlier results aside.
    """
    settings = [f"{name}={text}" for name, text in levels.items()]
    settings = renamed(settings, locate_named_parts(" ".join(settings)))
    model = from_here(get_model_address(model_class))
    arguments = [model, *settings, "--replicates", str(replicates), "--seed", str(seed)]

    model_name = file_name(model.rpartition(":")[2].lower())
    digest = sha256(ascii(arguments).encode()).hexdigest()
    folder = f"results/{model_name}-{digest[:6]}"
    return format_shell_command(*_name_program(levels), "sweep", *arguments, "--out", folder, "--overwrite")


def _name_program(levels: Mapping[str, str]) -> list[str]:
    """Return the words that start accord. To find a graph or a table from Python, it must open its folder first."""
    if not (SITE.results and any("#" in text for text in levels.values())):
        return ["accord"]
    code = f"import accord.__main__; accord.Result.open({str(SITE.results)!r}); accord.__main__.main()"
    return [sys.executable, "-c", code]
