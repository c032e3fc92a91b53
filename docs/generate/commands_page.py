"""The text of docs/commands.md: what `--help` prints for each command."""

from inspect import cleandoc
from typing import Any

import typer
from accord.__main__ import EXIT_CODES, TASKS, app

from .docstrings import inline


def commands_page() -> str:
    """Return the help of all commands as Markdown."""
    group: Any = typer.main.get_command(app)
    introduction = "`make generate` writes this page from the texts of `accord COMMAND --help`."
    blocks = ["# Commands", introduction, inline(EXIT_CODES), _options(group, group.context_class(group))]
    for task, functions in TASKS.items():
        blocks.append(f"## {task}")
        for name in (function.__name__.rstrip("_") for function in functions):
            command = group.commands[name]
            context = command.context_class(command)
            usage = " ".join(command.collect_usage_pieces(context))
            blocks += [f"### accord {name}", f"`accord {name} {usage}`"]
            for paragraph in cleandoc(f"{command.help}\n\n{command.epilog or ''}").strip().split("\n\n"):
                is_example = paragraph.startswith("\b")
                blocks.append(f"```bash{paragraph[1:]}\n```" if is_example else inline(paragraph))
            blocks.append(_options(command, context))
    return "\n\n".join(blocks) + "\n"


def _options(command: Any, context: Any) -> str:
    records = filter(None, (parameter.get_help_record(context) for parameter in command.params))
    return "\n".join(f"- `{name}`: {inline(meaning)}" for name, meaning in records)
