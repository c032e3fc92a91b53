"""Sequences: charts of the messages in a run."""
