"""The price range and the tick size in words, for reports and warnings."""

__all__ = ["OWN_RANGES", "range_text"]

OWN_RANGES = "in a sweep, each value or cost needs its own range"
"""The clause that ends any advice on `low` and `high`, because such advice suits only one value and one cost."""


def range_text(name: str, low: float, high: float, *steps: float) -> str:
    """Return a range with its step, or with its smallest and its greatest step.

    >>> range_text("prices", 3000, 8000, 50), range_text("days", 1, 7, 1, 5)
    ('prices from 3,000 to 8,000 in steps of 50', 'days from 1 to 7 in steps of 1 to 5')
    """
    sizes = " to ".join(dict.fromkeys(f"{step:,.6g}" for step in steps))
    return f"{name} from {low:,.12g} to {high:,.12g} in steps of {sizes}"
