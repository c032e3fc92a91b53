"""Notes: the messages that say what accord did, such as relaying or compiling. They go to the logger "accord".

A message about something that can make a conclusion false is a caution instead; see `cautions.py`.
"""

__all__ = ["Note"]


class Note(str):
    """A sentence that says what accord did."""
