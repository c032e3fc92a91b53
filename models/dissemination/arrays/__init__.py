"""The fast path: a dissemination on arrays, for most built-in mechanisms.

`Rounds` and the files in `agents/mechanisms/` are the definition. This folder computes the same `History`, to the last
bit, without objects for servers or messages. `choice.py` decides whether a run takes this path.

`rounds.py` plays plain and trimmed averaging with numpy, round by round, and shares its lies and its rule for ending
with the agents. If the lies are constant and the channel is perfect, `playing.py` plays a whole run in compiled loops,
which are imported only if numba is available. `claims.py` then lets the real mechanism verify each distinct claim. Both
read the arrays of `layout.py`.
"""
