"""Styles, fonts and layouts that all plots and figures share."""
