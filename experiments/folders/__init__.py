"""Folders: the format of a results folder, with its file names, its layout and the keys of its manifest."""
