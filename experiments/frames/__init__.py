"""Frames: the columns of the results, and functions that combine them."""
