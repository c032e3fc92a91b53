"""`Result.robustness`: repeat a sweep with one assumption changed at a time.

Read `trials.py` first. It takes the settings from `original.py`, chooses their variants with `variants.py` or
`own_variants.py`, judges the new runs with `verdicts.py`, and returns the table of `table.py`. `changes.py` applies an
alternative to a setting. The notes below the table come from `remarks.py` and `unvaried.py`.
`moved_gains.py` corrects the differences of gains if a society's traitors move.
"""
