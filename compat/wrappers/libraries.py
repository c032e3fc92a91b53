"""The released definition of a library, which includes the installed packages that build on accord."""

import sys


def is_library(module: str) -> bool:
    """Return whether a module belongs to accord, Python or an installed package."""
    file = str(getattr(sys.modules.get(module), "__file__", ""))
    is_installed = module != "__main__" and ("site-packages" in file or "dist-packages" in file)
    return is_installed or module.partition(".")[0] in {"accord", *sys.stdlib_module_names}
