"""The two tiers of tests: `make test` runs the quick tier, and `make test-all` adds the rest.

A test belongs to the quick tier if its folder or file is in `QUICK`, unless the file is in `EXCEPTIONS` or the test has
the marker `slow`. The quick tier may use only the packages of the extra `test`, and no browser.
"""

from pathlib import Path

TESTS = Path(__file__).resolve().parent

QUICK = (
    # the rules of all agents and models, with their known answers
    "agents",
    "models",
    # the numbers that users take from their runs
    "analysis/statistics",
    "analysis/theory",
    # what holds for every model
    "contracts/test_caches.py",
    "contracts/test_defaults.py",
    "contracts/test_judges.py",
    "contracts/test_mesa_habits.py",
    "contracts/test_models.py",
    # from a sweep to a report, with workers, interruptions and folders of released versions
    "commands/test_sweeps.py",
    "docs/test_readme.py",
    "experiments/folders/test_store.py",
    "experiments/frames",
    "experiments/maintenance/test_released_folders.py",
    "experiments/test_result.py",
    "experiments/test_sweeps.py",
    "test_tiers.py",
)

EXCEPTIONS = (
    # they need optional packages or a server
    "agents/bargaining/tactics/test_negmas.py",
    "agents/bargaining/test_guest_session.py",
    "agents/language/test_real_server.py",
    "agents/party/test_parts.py",
    "models/networks/formats",
    "models/spreadsheets",
    # they try many generated cases
    "agents/test_advice.py",
    "models/bargaining/test_checks.py",
    "models/exchange/test_batch.py",
    "models/files/test_safe_names.py",
    "models/networks/test_damaged_files.py",
    "models/opinions/test_engine.py",
    "models/parties/test_table_parts.py",
)


def has_quick_tests(path: Path) -> bool:
    """Return whether a file or folder is in the quick tier, or contains a part of it."""
    if any(path.is_relative_to(TESTS / name) for name in EXCEPTIONS):
        return False
    return any(path.is_relative_to(TESTS / name) or (TESTS / name).is_relative_to(path) for name in QUICK)
