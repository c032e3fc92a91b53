"""Past faults: recognise the results folders that a fault of an earlier version has affected.

A new sweep only records the names in `corrections.py`, so you can skip this folder when you first read the code.
"""
