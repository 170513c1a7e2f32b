"""Fields by their names: rows made from what has the same ones, and requests checked so that a form shows everything
that is wrong at once."""

from __future__ import annotations

import enum
from collections.abc import Callable, Collection
from dataclasses import fields
from datetime import date
from functools import cache
from typing import Any, Final, TypeVar

from secretariat.base.dates import wrong_years
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.i18n import N_
from secretariat.base.text import squeeze

T = TypeVar("T")


class Kept(enum.Enum):
    """The value of a field that a request leaves as it is."""

    KEPT = "kept"


KEPT: Final = Kept.KEPT


def changing(facts: type, *, but: Collection[str] = ()) -> Callable[[type[T]], type[T]]:
    """Give a request, below its ``dataclass``, every field of ``facts`` that it does not have: those that are not given
    are :data:`KEPT`."""

    def changed(request: type[T]) -> type[T]:
        for each in fields(facts):
            if each.name not in request.__annotations__ and each.name not in but:
                request.__annotations__[each.name] = Any
                setattr(request, each.name, KEPT)
        return request

    return changed


def made_from(kind: type[T], source: object, /, **others: Any) -> T:
    """One of ``kind`` with what ``source`` holds under the same names, and the others as they are given."""
    same = {name: getattr(source, name) for name in _shared((kind, type(source)), *others)}
    return kind(**same, **others)


@cache
def _shared(kinds: tuple[type, type], *others: str) -> tuple[str, ...]:
    kind, source = kinds
    names = getattr(kind, "__dataclass_fields__", kind.__annotations__)
    return tuple(name for name in names if name not in others and hasattr(source, name))


class FieldCheck:
    """Reads the fields of one frozen request, writes their one spelling back, and gathers the refusals.

    Fields that are :data:`KEPT` are passed over. Call :meth:`finish` last: it raises ``Invalid`` when needed.
    """

    def __init__(self, request: object) -> None:
        self.request = request
        self._errors: dict[str, Refusal] = {}

    def squeeze(self, *fields: str) -> None:
        """Put texts on one line, without spaces at either end."""
        for field in fields:
            value = getattr(self.request, field)
            if isinstance(value, str):
                object.__setattr__(self.request, field, squeeze(value))

    def squeeze_all(self, *but: str) -> None:
        """The same for every text of the request, but those that have several lines."""
        request: Any = self.request
        self.squeeze(
            *(
                each.name
                for each in fields(request)
                if type(getattr(request, each.name)) is str and each.name not in but
            )
        )

    def require(self, field: str, message: str = N_("This field is required.")) -> None:
        """Refuse an empty text."""
        value = getattr(self.request, field)
        if value is None or (isinstance(value, str) and not value.strip()):
            self.refuse(field, message)

    def read(self, field: str, check: Callable[[str], Any]) -> None:
        """Replace a text that is not empty by what ``check`` makes of it, or keep its refusal."""
        value = getattr(self.request, field)
        if not isinstance(value, str):
            return
        if not value.strip():
            object.__setattr__(self.request, field, "")
            return
        try:
            object.__setattr__(self.request, field, check(value))
        except Refusal as refusal:
            self._errors.setdefault(field, refusal)

    def word(self, field: str, words: type[enum.StrEnum]) -> None:
        """Replace a text by the word of an enumeration."""
        value = getattr(self.request, field)
        if isinstance(value, Kept):
            return
        try:
            object.__setattr__(self.request, field, words(value))
        except ValueError:
            self.refuse(field, N_("“{text}” is not one of the choices."), text=value)

    def between(self, field: str, low: int, high: int, *, is_required: bool = False) -> None:
        """Refuse a count outside two bounds, both included; none at all passes, unless one ``is_required``."""
        value = getattr(self.request, field)
        if (value is None and is_required) or (isinstance(value, int) and not low <= value <= high):
            self.refuse(field, N_("Type a number between {low} and {high}."), low=low, high=high)

    def years(self) -> None:
        """Refuse days whose year is a slip of the finger."""
        request: Any = self.request
        values = {each.name: getattr(request, each.name) for each in fields(request)}
        for field, refusal in wrong_years(**{name: day for name, day in values.items() if type(day) is date}).items():
            self._errors.setdefault(field, refusal)

    def refuse(self, field: str, message: str, **values: object) -> None:
        """Keep a refusal for a field; the first one counts."""
        self._errors.setdefault(field, Refusal(message, **values))

    def take(self, prefix: str, inner: FieldCheck) -> None:
        """Keep the refusals of a part of the request, under names that begin with ``prefix``."""
        for field, refusal in inner._errors.items():
            self._errors.setdefault(prefix + field, refusal)

    def finish(self) -> None:
        if self._errors:
            raise Invalid(self._errors)
