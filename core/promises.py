"""Promises of a class about its methods, such as that `__call__` takes arrays. They permit accord's shortcuts."""

__all__ = ["makes_promise"]


def makes_promise(kind: type, attribute: str, *methods: str) -> bool:
    """Return whether a class attribute is true, and no subclass has replaced one of the methods since it was set.

    >>> class Mean:
    ...     takes_arrays = True
    ...     def __call__(self): ...
    >>> class Renamed(Mean): ...
    >>> class Noisy(Mean):
    ...     def __call__(self): ...
    >>> [makes_promise(kind, "takes_arrays", "__call__") for kind in (Mean, Renamed, Noisy)]
    [True, True, False]
    """
    for base in kind.__mro__:
        members = vars(base)
        if attribute in members:
            return bool(members[attribute])
        if any(method in members for method in methods):
            return False
    return False
