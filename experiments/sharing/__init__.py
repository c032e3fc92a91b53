"""Sharing: archives, comparisons, and merging the parts of a sweep."""
