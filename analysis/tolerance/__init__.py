"""Tolerance: how many traitors each setting of a sweep withstood. Read `table.py` first.

`search.py` tries the attacks that a sweep lacks. `failures.py` judges each run, and `rows.py` pools the runs of each
setting. `heading.py` and `notes.py` say what was tried, and `advice.py` what else to try. `paper.py` writes the note
and the caption for a paper, and `glossary.py` defines the names in them. `typesetting.py` writes the table in LaTeX,
and `figure.py` draws it.
"""
