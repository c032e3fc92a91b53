"""Run the benchmarks. Most of them compare accord with another program on the same machine.

`python -m benchmarks` runs all benchmarks except those of the tests, which takes more than an hour.
`python -m benchmarks sweep` runs the benchmarks whose names contain "sweep".

Each benchmark has its own process, so that it inherits no memory and no cache from another one.
"""

import os
import subprocess
import sys
from pathlib import Path

_PROGRAM = """
import sys
from importlib import import_module
module = import_module(f"benchmarks.{sys.argv[1]}")
print(f"\\n## {module.__doc__.splitlines()[0]}\\n", flush=True)
for line in module.measure():
    print(f"- {line}", flush=True)
"""


def main(words: list[str]) -> None:
    names = sorted(file.stem for file in Path(__file__).parent.glob("[a-z]*.py") if file.stem != "mutations")
    for word in words:
        if not any(word in name for name in names):
            sys.exit(f"no benchmark has {word!r} in its name; use one of: {', '.join(names)}")
    chosen = [name for name in names if (any(word in name for word in words) if words else name != "tests")]
    os.environ.setdefault("ACCORD_COMPILE", "eager")  # a cold cache must not change which code is measured
    failed = [name for name in chosen if subprocess.call([sys.executable, "-c", _PROGRAM, name])]
    if failed:
        sys.exit(f"these benchmarks failed: {', '.join(failed)}")


if __name__ == "__main__":
    main(sys.argv[1:])
