"""Load the unpaid dues as « À encaisser » and the reminders ask for them (docs/design/money.md#reminders)."""

from dataclasses import replace
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.due_balances import load_unpaid_dues
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rules.settlement import DuesOrigin
from secretariat.features.ledger.queries.invoices import load_invoice_due_dates
from secretariat.features.ledger.rules.kinds import ZERO


def load_later_call_ids(session: Session, on: date) -> set[int]:
    """Load the ids of the dues that were requested with a date after ``on``. They count in no total until then."""
    return set(session.scalars(select(Due.id).where(Due.origin == DuesOrigin.CALL, Due.called_on > on)))


def load_dues_to_collect(session: Session, on: date) -> list[DueRow]:
    """Load the dues that are unpaid as of a date, each with the due date from which its reminders count.

    That is the date of its oldest unpaid part or, without instalments, that of an invoice issued late or replaced.
    """
    dues = list(load_unpaid_dues(session, on))
    if not any(due.invoice for due in dues):
        return dues

    invoice_dates = load_invoice_due_dates(session, on)
    dated_dues = []
    for due in dues:
        invoice_due_on = invoice_dates.get(due.id, due.due_on)
        if due.due_on < invoice_due_on and not due.instalments and not due.online:
            overdue = due.overdue if invoice_due_on <= on else ZERO  # the invoice prints the date of a rise to come
            dated_dues.append(replace(due, due_on=invoice_due_on, overdue=overdue))
        else:
            dated_dues.append(due)
    return dated_dues
