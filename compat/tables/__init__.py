"""The released names of each layer, by the current path of their module."""
