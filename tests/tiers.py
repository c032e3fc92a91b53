"""The two tiers of tests: `make test` runs the quick tier, and `make test-all` adds the rest.

A test belongs to the quick tier if its folder or file is in `QUICK` and not in `EXCEPTIONS`, unless the test has the
marker `slow`. Tests with Hypothesis belong to it only in `ECONOMIC`. The quick tier may use only the packages of the
extra `test`, and no browser.
"""

from pathlib import Path

TESTS = Path(__file__).resolve().parent

ECONOMIC_MODELS = ("market", "negotiation", "settlement")
QUICK_MODELS = (*ECONOMIC_MODELS, "averaging", "generals", "price-ledger", "servers")
"""The core models and `settlement`. The other tier tests all other models, with their theory and contracts."""

ECONOMIC = (
    *(f"models/catalogue/test_{model}.py" for model in ECONOMIC_MODELS),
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
)
"""The tests that must catch the faults that `make mutations` plants in the subject `economics`."""

SOCIETY = (
    *("society", "society_kinds", "society_reporters", "neighbours", "default_grid", "calls"),
    *("talk", "says", "honest_values", "own_traitors", "spreading", "observations"),
    *("topics", "watched_values", "imitation", "call_limits", "society_settings"),
)
PRICE_LEDGER = ("array_rounds", "arrays", "faults", "guarantees", "judge", "lies", "own_agents", "theory")

CORE = (
    "agents/merkle",
    "agents/test_quorum.py",
    *(f"models/mesa_model/test_{part}.py" for part in SOCIETY),
    "models/placements",
    "models/catalogue/test_price_ledger.py",
    "models/price_ledger/test_judged_histories.py",
    *(f"models/price_ledger/test_{part}.py" for part in PRICE_LEDGER),
    "analysis/test_tolerance.py",
    "analysis/test_tolerance_criterion.py",
    "analysis/test_weak_spots.py",
    "analysis/robustness",
    "analysis/reports/test_printed_summary.py",
    "analysis/reports/test_summary_texts.py",
    "analysis/statistics",
)
"""The tests that must catch planted faults in the subject `core`, which is the code that the README shows."""

QUICK_THEORY = (
    *("auctions", "false_bids", "reputation", "vcg", "zero_intelligence"),
    *("bargaining", "bilateral_trade", "concession", "pie"),
    *("bounded_confidence", "capture", "influence", "modes", "robustness", "spectral", "voter"),
    *("ben_or", "bounds", "connectivity", "merkle", "message_cost", "quorums"),
)

QUICK = (
    *ECONOMIC,
    *CORE,
    # the known answers and contracts of the models
    *(f"models/catalogue/test_{model.replace('-', '_')}.py" for model in QUICK_MODELS),
    *(f"analysis/theory/test_{subject}.py" for subject in QUICK_THEORY),
    "contracts/test_judges.py",
    "contracts/test_models.py",
    # protocols and rules
    "agents/messages",
    "agents/opinions",
    # from a sweep to a report, with workers and interruptions
    "commands/test_sweeps.py",
    "docs/test_readme.py",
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
    # they repeat the checks of a related protocol
    "agents/messages/protocols/test_ben_or_byzantine.py",
    "agents/messages/protocols/test_berman_garay_perry.py",
    # they run many sweeps
    "analysis/statistics/test_by_factor.py",
    "analysis/statistics/test_endings.py",
    "analysis/statistics/test_of_result.py",
    # they mainly serve models that are not in `QUICK_MODELS`
    "agents/messages/protocols/test_ratification.py",
    "agents/opinions/rules/test_geometric_median.py",
    "models/bargaining/legislature",
)


def has_quick_tests(path: Path) -> bool:
    """Return whether a file or folder is in the quick tier, or contains a part of it."""
    if any(path.is_relative_to(TESTS / name) for name in EXCEPTIONS):
        return False
    return any(path.is_relative_to(TESTS / name) or (TESTS / name).is_relative_to(path) for name in QUICK)


def is_economic(path: Path) -> bool:
    """Return whether a file is a part of `ECONOMIC`."""
    return any(path.is_relative_to(TESTS / name) for name in ECONOMIC)


def has_only_quick_tests(path: Path) -> bool:
    """Return whether a path is a file of the quick tier whose text shows that it has no test of the other tier."""
    if not path.match("test_*.py") or not has_quick_tests(path):
        return False
    text = path.read_bytes()
    return b"slow" not in text and (b"hypothesis" not in text or is_economic(path))
