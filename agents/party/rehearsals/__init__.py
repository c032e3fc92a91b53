"""Rehearsals: how a traitor in `generals` learns what a user's code would send if a false value were true.

Conducts choose only the value and the topic of a lie. Its data, such as a checksum, must come from the user's code. A
party often repeats only what others have told it, so a hidden copy of the traitor alone, its double, would never send
the false value. A rehearsal therefore runs doubles of all parties with other inputs (`rehearsal.py`, `doubles.py`),
which the real agents never notice (`../isolation.py`). `search.py` keeps the rehearsals of a run, and `matching.py`
finds the message in them that corresponds to a real one. `signatures.py` spoils whatever only an honest party could
have made, and `fitting.py` puts the result into the traitor's messages. A traitor can also lie in the name of a party
whose messages it would forward (`authors.py`, `substitutes.py`).
"""
