"""`Society`, the base class for Mesa models with networks and traitors. Start with `society.py`."""
