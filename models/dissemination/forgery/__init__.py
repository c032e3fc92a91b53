"""Lies among the user's servers or under the user's mechanism. Begin with `forger.py`."""
