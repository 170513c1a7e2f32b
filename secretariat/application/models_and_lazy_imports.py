"""Import all ORM models at startup, and provide lazy imports for services and hooks."""

from __future__ import annotations

from collections.abc import Callable
from functools import cached_property
from importlib import import_module
from typing import Any

from secretariat.db.idempotency import make_idempotent
from secretariat.hookspecs.database import MODELS

# Import all models: opening a file checks every table, and a deletion or an undo may affect any of them.
for _import_models in MODELS.all():
    _import_models()


def lazy_import(path: str) -> Callable[..., Any]:
    """Return a wrapper that imports ``feature.module:name`` when called, and forwards the call to it."""
    module, _colon, name = path.partition(":")
    return lambda *args, **kwargs: getattr(import_module(f"secretariat.{module}"), name)(*args, **kwargs)


def lazy_service(path: str, **dependencies: str) -> Any:
    """Return a cached property that imports and creates a service on first use; a command needs few.

    Args:
        path: Location of the service class, as ``feature.module:name``.
        dependencies: Locations of the functions passed to the constructor, by parameter name.
    """
    factory, functions = (
        lazy_import(path),
        {name: lazy_import(function_path) for name, function_path in dependencies.items()},
    )
    return cached_property(lambda app: make_idempotent(factory(app.store, **functions)))
