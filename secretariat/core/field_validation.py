"""Validate the fields of a command, so that a form can show all errors at once."""

from __future__ import annotations

import enum
from collections.abc import Callable
from dataclasses import fields
from datetime import date
from functools import cache
from typing import Any

from secretariat.core.date_parsing import find_year_errors
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_copying import Unchanged
from secretariat.core.i18n import N_
from secretariat.core.structs import set_frozen_field
from secretariat.core.text_normalization import collapse_spaces

MAX_NAME_LENGTH = 200


@cache
def _list_name_fields(request_type: Any) -> tuple[str, ...]:
    """List the fields of a command that hold the name of somebody or something. A file's name is not ours to limit."""
    keys = (spec.name for spec in fields(request_type) if spec.name != "file_name")
    return tuple(key for key in keys if key.split("_")[-1] == "name" or key in ("payer", "counterparty"))


def find_name_length_error(name: object) -> UserError | None:
    """Return the error for a text that is too long for a name, which cards and letters could not print."""
    if isinstance(name, str) and len(name) > MAX_NAME_LENGTH:
        return UserError(N_("Shorten this name to {most} characters."), most=MAX_NAME_LENGTH)
    return None


class FieldValidator:
    """Validate and normalise the fields of a frozen command in place, collecting the errors.

    ``UNCHANGED`` fields are skipped. Call :meth:`finish` last.
    """

    def __init__(self, request: object) -> None:
        self.request = request
        self._errors: dict[str, UserError] = {}

    def collapse_spaces(self, *fields: str) -> None:
        """Collapse whitespace and strip both ends in the given text fields."""
        for field in fields:
            value = getattr(self.request, field)
            if isinstance(value, str):
                set_frozen_field(self.request, field, collapse_spaces(value))

    def collapse_all_spaces(self, *excluded: str) -> None:
        """Collapse whitespace in every text field except the ``excluded`` multi-line ones."""
        request: Any = self.request
        for spec in fields(request):
            if type(getattr(request, spec.name)) is str and spec.name not in excluded:
                self.collapse_spaces(spec.name)

    def require(self, field: str, message: str = N_("This field is required.")) -> None:
        """Add an error if a field is None or blank."""
        value = getattr(self.request, field)
        if value is None or (isinstance(value, str) and not value.strip()):
            self.add_error(field, message)

    def parse(self, field: str, check: Callable[[str], Any]) -> None:
        """Replace a non-blank text field with the result of ``check``, or record the error that it raises."""
        value = getattr(self.request, field)
        if not isinstance(value, str):
            return
        if not value.strip():
            set_frozen_field(self.request, field, "")
            return

        try:
            set_frozen_field(self.request, field, check(value))
        except UserError as error:
            self._errors.setdefault(field, error)

    def parse_choice(self, field: str, choices: type[enum.StrEnum]) -> None:
        """Convert a field to a member of an enum, or add an error."""
        value = getattr(self.request, field)
        if isinstance(value, Unchanged):
            return
        try:
            set_frozen_field(self.request, field, choices(value))
        except ValueError:
            self.add_error(field, N_("“{text}” is not one of the choices."), text=value)

    def check_range(self, field: str, low: int, high: int, *, is_required: bool = False) -> None:
        """Add an error if an integer is outside the inclusive bounds, or is None although required."""
        value = getattr(self.request, field)
        if (value is None and is_required) or (isinstance(value, int) and not low <= value <= high):
            self.add_error(field, N_("Type a number between {low} and {high}."), low=low, high=high)

    def check_years(self) -> None:
        """Add an error for each date field outside the supported years."""
        request: Any = self.request
        values = {spec.name: getattr(request, spec.name) for spec in fields(request)}
        days = {name: value for name, value in values.items() if type(value) is date}
        for field, error in find_year_errors(**days).items():
            self._errors.setdefault(field, error)

    def add_error(self, field: str, message: str, **values: object) -> None:
        """Record an error for a field, unless it already has one."""
        self._errors.setdefault(field, UserError(message, **values))

    def merge_errors(self, prefix: str, inner: FieldValidator) -> None:
        """Copy the errors of a nested validator, prefixing their field names."""
        inner._check_name_lengths()
        for field, error in inner._errors.items():
            self._errors.setdefault(prefix + field, error)

    def _check_name_lengths(self) -> None:
        request_type: Any = type(self.request)
        for field in _list_name_fields(request_type):
            if error := find_name_length_error(getattr(self.request, field)):
                self._errors.setdefault(field, error)

    def finish(self) -> None:
        """Raise ``ValidationError`` if any error was recorded, or if a name is too long."""
        self._check_name_lengths()
        if self._errors:
            raise ValidationError(self._errors)
