"""Stored code: how a results folder records the user's classes and files, and finds them again."""
