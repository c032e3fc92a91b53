"""The two tiers of tests: `make test` runs the quick tier, and `make test-all` adds the rest.

A test belongs to the quick tier if its folder or file is in `QUICK`, unless the file is in `EXCEPTIONS` or the test has
the marker `slow`. The quick tier may use only the packages of the extra `test`, and no browser.
"""

from pathlib import Path

TESTS = Path(__file__).resolve().parent

QUICK = (
    # every model, with its known answers
    "analysis/theory",
    "contracts/test_judges.py",
    "contracts/test_models.py",
    "models/catalogue",
    # the economic code, in which `make mutations` plants faults
    "agents/bargaining",
    "agents/conducts",
    "agents/language",
    "agents/market",
    "agents/reputation",
    "agents/settlement",
    "contracts/test_defaults.py",
    "models/bargaining",
    "models/deals",
    "models/market",
    "models/settlement",
    # averaging, quorum voting and Merkle proofs
    "agents/merkle",
    "agents/messages",
    "agents/opinions",
    "agents/test_quorum.py",
    "models/price_ledger",
    # from a sweep to a report, with workers, interruptions and folders of released versions
    "analysis/statistics",
    "commands/test_sweeps.py",
    "contracts/test_caches.py",
    "docs/test_readme.py",
    "experiments/maintenance/test_released_folders.py",
    "experiments/test_sweeps.py",
    "models/test_seeds.py",
    "test_tiers.py",
)

EXCEPTIONS = (
    # they need optional packages or a server
    "agents/bargaining/tactics/test_negmas.py",
    "agents/bargaining/test_guest_session.py",
    "agents/language/test_real_server.py",
    # it tries many generated cases
    "models/bargaining/test_checks.py",
)


def has_quick_tests(path: Path) -> bool:
    """Return whether a file or folder is in the quick tier, or contains a part of it."""
    if any(path.is_relative_to(TESTS / name) for name in EXCEPTIONS):
        return False
    return any(path.is_relative_to(TESTS / name) or (TESTS / name).is_relative_to(path) for name in QUICK)


def has_only_quick_tests(path: Path) -> bool:
    """Return whether a path is a file of the quick tier that does not mention the marker `slow`."""
    return path.match("test_*.py") and has_quick_tests(path) and b"slow" not in path.read_bytes()
