"""Check that a grant's state, years and dates allow an action."""

from __future__ import annotations

from datetime import date

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.grants.rows import GrantRow
from secretariat.features.grants.rules import GrantStepKind


def check_grant_year(row: GrantRow, year: int) -> None:
    """Raise ``ValidationError`` unless a grant covers the financial year that starts in ``year``."""
    if not row.year_from <= year <= row.year_to:
        raise build_field_error("year", N_("This grant is for {years}. Choose a year in this period."), years=row.years)


def build_field_error(field: str, message: str, **values: object) -> ValidationError:
    """Build the error that shows a message at a field of a form."""
    return ValidationError({field: UserError(message, **values)})


def check_granted(row: GrantRow) -> None:
    """Raise ``UserError`` if nothing is granted yet."""
    if not row.granted:
        raise UserError(N_("Nothing has been granted yet. Record the funder’s decision first."))


def check_step_date(row: GrantRow, done_on: date | None, after: GrantStepKind | None) -> None:
    """Raise ``ValidationError`` if a step is done in the future, or before the step ``after``."""
    if done_on is not None and done_on > row.today:
        raise build_field_error("done_on", N_("This date is in the future. Enter it as the expected date."))
    if done_on and after and (earliest := row.step(after).done_on) and done_on < earliest:
        raise build_field_error(
            "done_on",
            N_("This date is before the “{step}” step ({day}). Correct one of the two dates."),
            step=_(after.label),
            day=format_short_date(earliest),
        )
