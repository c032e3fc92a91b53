"""Subjects: one file for each subject, which prepares its runs for measures and figures.

A file selects the runs of its subject, adds columns to them, and has the predictions for them.
"""

from ..runs.predictions import Prediction, prediction

__all__ = ["Prediction", "prediction"]
