"""Find the features and collect what they contribute, so that no central file has to list them.

A feature is a package under ``secretariat.features``. Its ``__init__`` defines ``FEATURE``, and its ``hooks`` module
registers its contributions with the ``Hook`` objects that other code reads.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass
from functools import cache, partial
from importlib import import_module
from pkgutil import iter_modules
from typing import Generic, TypeVar

from secretariat.core.roles import Permission

_PACKAGE = "secretariat.features"

T = TypeVar("T")


@dataclass(frozen=True, slots=True, kw_only=True)
class Feature:
    """Describe a feature.

    Attributes:
        package: The ``__name__`` of its package.
        depends_on: Names of the features that it may import; never an optional one.
        permission: What a change of its tables needs, unless a model says otherwise; required if it has tables.
        is_optional: Whether an association can switch it off.
        is_on_by_default: Whether an optional feature starts on even for an association of persons.
        is_off_by_default: Whether it starts off even for an association of organisations.
        title: Untranslated name of an optional feature, shown beside its switch.
        summary: Untranslated sentence shown below that name.
        former_name: Its folder's name in earlier versions, if that differs.
    """

    package: str
    depends_on: tuple[str, ...] = ()
    permission: Permission | None = None
    is_optional: bool = False
    is_on_by_default: bool = False
    is_off_by_default: bool = False
    title: str = ""
    summary: str = ""
    former_name: str = ""

    @property
    def name(self) -> str:
        """Return the folder's name."""
        return self.package.rpartition(".")[2]

    @property
    def switch_name(self) -> str:
        """Return the name of its switch in association files and on the command line, which never changes."""
        return self.former_name or self.name


@cache
def get_features() -> Mapping[str, Feature]:
    """Return all features by name, in alphabetical order. Only their ``__init__`` modules are imported."""
    names = sorted(module.name for module in iter_modules(import_module(_PACKAGE).__path__) if module.ispkg)
    return {name: import_module(f"{_PACKAGE}.{name}").FEATURE for name in names}


def list_optional_features() -> list[Feature]:
    """List the features that an association can switch off."""
    return [feature for feature in get_features().values() if feature.is_optional]


def find_feature(module: str) -> Feature | None:
    """Return the feature that contains the module with this dotted name, or None if it is outside all of them."""
    return get_features().get(module.removeprefix(f"{_PACKAGE}.").partition(".")[0])


@cache
def _import_hook_modules() -> None:
    for feature in get_features().values():
        import_module(f"{feature.package}.hooks")


class Hook(Generic[T]):
    """Collect the values or functions of type ``T`` that features contribute.

    The first reading imports the ``hooks`` module of every feature. These modules must therefore stay light: they
    import the rest of their feature inside functions, and never read a hook while being imported.
    """

    def __init__(self) -> None:
        self._contributions: list[tuple[int, str, T]] = []

    def add(self, feature: Feature, contribution: T, *, order: int = 100) -> T:
        """Register a contribution and return it. A lower ``order`` comes first; ties go by feature name."""
        self._contributions.append((order, feature.name, contribution))
        return contribution

    def implement(self, feature: Feature, *, order: int = 100) -> Callable[[T], T]:
        """Return a decorator that registers a function, as ``add`` does."""
        return partial(self.add, feature, order=order)

    def all(self) -> list[T]:
        """List the contributions of all features, even those switched off. Use it to keep stored data correct."""
        return self.enabled(get_features())

    def enabled(self, features: Collection[str]) -> list[T]:
        """List the contributions of the features with these names. Use it for everything that users see."""
        _import_hook_modules()
        ordered = sorted(self._contributions, key=lambda entry: entry[:2])
        return [contribution for _order, name, contribution in ordered if name in features]
