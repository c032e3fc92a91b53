"""Designs: the points at which a sweep runs a model."""
