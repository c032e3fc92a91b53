"""Tests of the quotes in printed commands."""

import subprocess
import sys

import pytest
from accord.core.shell import format_shell_command

from ..systems import skip_on_windows


@skip_on_windows("the test needs a POSIX shell")
def test_a_shell_reads_each_word_back() -> None:
    words = ["""Ann's "new" results""", "$HOME `id` *", "a\\b", "one\ntwo", ""]
    typed = format_shell_command("printf", "%s|", *words)
    assert subprocess.check_output(["sh", "-c", typed], text=True) == "|".join([*words, ""])


def test_windows_gets_double_quotes(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys, "platform", "win32")
    found = format_shell_command("accord", r"C:\data\r", "Ann's results\\", 'role="a, b"')
    assert found == r'''accord C:\data\r "Ann's results\\" "role=""a, b"""'''
