"""Tolerance: how many traitors each setting of a sweep withstood. Read `table.py` first.

`failures.py` judges each run, `rows.py` pools the runs of each setting, and `notes.py` says what was tried.
"""
