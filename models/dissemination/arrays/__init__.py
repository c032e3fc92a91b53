"""The fast path: a whole dissemination on arrays, for most built-in mechanisms and constant lies.

`Rounds` and the files in `agents/mechanisms/` are the definition. This folder computes the same `History`, to the last
bit, without objects for servers or messages. `choice.py` decides whether a run takes this path, and `playing.py` plays
it. `claims.py` lets the real mechanism verify each distinct claim. The compiled loops read the arrays of `layout.py`,
and are imported only if numba is available.
"""
