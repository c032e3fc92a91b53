"""The quantities of locks."""

from ...core.columns import combine_properties

__all__ = ["QUANTITIES"]

QUANTITIES = {
    "exclusive": combine_properties("Mutual exclusion", "agreement")._replace(marks=("longest_wait",)),
}
