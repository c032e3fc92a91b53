"""Replays: repeat one run from a results folder or from a run file."""
