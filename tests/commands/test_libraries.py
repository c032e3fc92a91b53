"""The import of large libraries for commands."""

import gc
import subprocess
import sys

import mesa  # noqa: F401
import pytest
from accord.commands.libraries import import_libraries


@pytest.mark.heavy
def test_later_garbage_is_still_collected() -> None:
    code = (
        "import gc, sys, weakref\n"
        "from accord.commands.libraries import import_libraries\n"
        "import_libraries()\n"
        "assert 'mesa' in sys.modules and gc.isenabled() and gc.get_freeze_count() > 50_000\n"
        "model = sys.modules['mesa'].Model(); model.cycle = model; alive = weakref.ref(model); del model\n"
        "gc.collect(); assert alive() is None"
    )
    subprocess.run([sys.executable, "-c", code], check=True)


def test_the_objects_of_another_program_are_left_alone() -> None:
    before = gc.get_freeze_count()
    import_libraries()
    assert gc.get_freeze_count() <= before
