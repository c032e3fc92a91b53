"""The fast path: a whole dissemination on arrays, for the built-in mechanisms and constant lies.

`Rounds` and the files in `agents/mechanisms/` are the definition. This folder computes the same `History`, to the last
bit, without objects for servers or messages. `playing.py` is its entrance. `claims.py` lets the real mechanism verify
each distinct claim, and the other files have compiled loops, which are imported only if numba is available.
"""
