"""The adapters of the scenario. Each class with a `name` of its own in a module of this package is one."""

import pkgutil
from importlib import import_module

from conformance.operators.system import System


def discover() -> list[type[System]]:
    modules = (import_module(f"{__name__}.{found.name}") for found in pkgutil.iter_modules(__path__))
    classes = {value for module in modules for value in vars(module).values() if isinstance(value, type)}
    adapters = (found for found in classes if issubclass(found, System) and "name" in vars(found))
    return sorted(adapters, key=lambda adapter: adapter.name)
