"""Commands that accord prints, quoted so that they work when a user pastes them into a shell."""

import os
import re
import shlex
import sys
from importlib.util import find_spec

__all__ = ["format_install_command", "format_shell_command"]

_PLAIN_ON_WINDOWS = re.compile(r"[\w+=:./\\-]+")  # PowerShell reads commas and a leading @ as syntax


def format_shell_command(*words: object) -> str:
    """Return a command for the shell of this system. Each word stays one argument, whatever it contains.

    Give paths as `Path`, so that a name with a leading hyphen is not read as an option.

    >>> from pathlib import Path
    >>> print(format_shell_command("accord", "replay", Path("my results"), 3))
    accord replay 'my results' 3
    >>> print(format_shell_command("accord", "plot", Path("-old")))
    accord plot ./-old
    """
    quote = _for_windows if sys.platform == "win32" else shlex.quote
    return " ".join(quote(_text(word)) for word in words)


def format_install_command(*arguments: str) -> str:
    """Return the command that installs packages for the running Python, even if its environment is not activated."""
    if find_spec("pip") is None:  # uv creates environments without pip
        return format_shell_command("uv", "pip", "install", *arguments, "--python", sys.executable)
    return format_shell_command(sys.executable, "-m", "pip", "install", *arguments)


def _text(word: object) -> str:
    text = str(word)
    return f".{os.sep}{text}" if isinstance(word, os.PathLike) and text.startswith("-") else text


def _for_windows(word: str) -> str:
    """Put a word in double quotes, because cmd.exe knows no others. Backslashes are special only before a quote."""
    if _PLAIN_ON_WINDOWS.fullmatch(word):
        return word
    inside = re.sub(r'(\\*)("|\Z)', lambda found: found[1] * 2 + found[2] * 2, word)
    return f'"{inside}"'
