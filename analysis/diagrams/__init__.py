"""Diagrams: the picture of one run as plain data. Matplotlib and the browser draw the same diagrams."""
