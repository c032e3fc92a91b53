"""`Result.robustness`: repeat a sweep with one assumption changed at a time.

Read `trials.py` first. It takes the settings from `original.py`, changes them with `variants.py`, judges the new runs
with `verdicts.py`, and returns the table of `table.py`. `unvaried.py` lists the defaults that remain untested.
"""
