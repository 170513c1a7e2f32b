"""Define the validated commands for grants. Each raises ``ValidationError`` on invalid input."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from secretariat.core.field_validation import FieldValidator, find_name_length_error
from secretariat.core.i18n import N_
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import name_key
from secretariat.features.grants.rules import MAX_GRANT_YEARS, AidType

_FIRST_YEAR = 1990
_LAST_YEAR = 2150


class SaveGrant(Struct, frozen=True, kw_only=True):
    """A new grant, or new values for grant ``id``; see ``Grant``. An unknown funder is created."""

    id: int | None = None
    version: int | None = None
    funder: str
    purpose: str
    aid: AidType = AidType.MONEY
    year_from: int
    year_to: int | None = None
    asked: Decimal | None = None
    granted: Decimal | None = None
    decided_on: date | None = None
    is_refused: bool = False
    report_due_on: date | None = None
    reported_on: date | None = None
    task: str = ""
    task_due_on: date | None = None
    note: str = ""

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces("note")
        check.check_years()
        check.parse_choice("aid", AidType)
        _check_name(check, "funder", N_("Enter the funder’s name."))
        _check_name(check, "purpose", N_("Enter what the grant is for."))
        _check_positive(check, "asked", "granted")

        check.check_range("year_from", _FIRST_YEAR, _LAST_YEAR, is_required=True)
        if self.year_from is not None:
            check.check_range("year_to", self.year_from, self.year_from + MAX_GRANT_YEARS - 1)

        if self.granted and self.is_refused:
            check.add_error("granted", N_("This application is marked as refused. Clear the amount or untick the box."))
        elif self.granted:
            check.require("decided_on", N_("Enter the date the decision was notified."))
        elif self.decided_on and not self.is_refused:
            check.add_error("granted", N_("Enter the amount granted, or tick “Application refused”."))

        if self.task:
            check.require("task_due_on", N_("Enter the deadline of this task."))
        elif self.task_due_on:
            check.add_error("task", N_("Enter what must be done by this date."))
        check.finish()


class CorrectGrantPayment(Struct, frozen=True, kw_only=True):
    """New values for the part of a transaction that pays grant ``former_grant_id``.

    Without a grant, that part is an income in the category of grants. ``version`` is the transaction's.
    """

    transaction_id: int
    version: int | None = None
    former_grant_id: int | None
    grant_id: int | None
    amount: Decimal
    paid_on: date

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.require("amount", N_("Enter the amount."))
        check.require("paid_on")
        _check_positive(check, "amount")
        check.finish()


def _check_positive(check: FieldValidator, *fields: str) -> None:
    for field in fields:
        amount = getattr(check.request, field)
        if amount is not None and amount <= 0:
            check.add_error(field, N_("Enter an amount above zero."))


def _check_name(check: FieldValidator, field: str, missing_message: str) -> None:
    name = getattr(check.request, field)
    if not name_key(name):
        check.add_error(field, missing_message)
    elif error := find_name_length_error(name):
        check.add_error(field, error.message, **error.values)
