"""Run a program in its own process, and measure the memory of a process."""

import re
import subprocess
import sys
from pathlib import Path

__all__ = ["output_of", "peak"]


def output_of(program: str, *arguments: object) -> str:
    """Run Python code in a new process, and return what it prints. The code can call `peak`."""
    code = f"from benchmarks._processes import peak\n{program}"
    command = [sys.executable, "-c", code, *map(str, arguments)]
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout.strip()


def peak() -> float:
    """Return the most memory that this process has used so far, in MB. This needs Linux.

    `resource.getrusage` cannot tell this, because its value starts with the memory of the parent process.
    """
    (kilobytes,) = re.findall(r"VmHWM:\s*(\d+) kB", Path("/proc/self/status").read_text())
    return int(kilobytes) / 1024
