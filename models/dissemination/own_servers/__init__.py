"""Disseminations whose mechanism is a user's class of servers. Begin with `rounds.py`."""
