"""Choose the date on which a change enters the accounts (docs/design/money.md#corrections).

The correction of a mistake takes the date of the fact that it corrects. A new fact takes the date on which it happens.
"""

from collections.abc import Collection
from datetime import date

from sqlalchemy import Row, func, select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date, join_texts
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_financial_years, load_first_unlocked_date, load_today
from secretariat.features.ledger.models import (
    Invoice,
    InvoiceItem,
    Receivable,
    ReceivableAdjustment,
    Split,
    Transaction,
)
from secretariat.features.ledger.queries.conditions import select_splits
from secretariat.features.ledger.rules.kinds import AdjustmentKind


def announce_correction_date(unit: WriteUnit, fact_on: date) -> date:
    """Return ``fact_on``. If that day is locked, return the first unlocked day and tell the user in a notice."""
    open_on = load_first_unlocked_date(unit.session)
    if fact_on >= open_on:
        return fact_on

    notice = _("The accounts are locked, so this change is dated {date}.", date=format_short_date(open_on))
    if notice not in unit.notices:
        unit.notices.append(notice)
    return open_on


def ask_if_new_fact(unit: WriteUnit, fact_on: date, subject: str = "") -> bool:
    """Return whether the user says that a change happens today, instead of correcting a mistake made on ``fact_on``.

    The user is asked only if the answer decides the financial year. Without a question, the change is a correction.
    ``subject`` is a sentence that says what changes.
    """
    today = load_today(unit)
    corrected_on = max(fact_on, load_first_unlocked_date(unit.session))
    if is_in_same_financial_year(unit, corrected_on, today):
        return False

    explanation = _(
        "A mistake is corrected as of {date}, in the accounts of that financial year. "
        "A change that happens today counts in the current financial year.",
        date=format_short_date(corrected_on),
    )
    question = ActionQuestion(
        title=_("Are you correcting a mistake?"),
        text=join_texts(subject, explanation, separator="\n\n"),
        proposed=_("Correct a mistake"),
        alternative=_("Change from today"),
    )
    return chooses_alternative(question)


def ask_new_fact_date(unit: WriteUnit, fact_on: date, changed_on: date | None) -> date | None:
    """Return the date of a new fact, which is ``changed_on`` or today. Return None if the change is a correction."""
    if changed_on is None and ask_if_new_fact(unit, fact_on):
        return load_today(unit)
    return changed_on


def choose_change_date(unit: WriteUnit, fact_on: date, changed_on: date | None = None) -> date:
    """Return the date of a change to a fact of ``fact_on``, moved out of the locked period with a notice.

    It is ``changed_on`` if the user typed one. Otherwise it is ``fact_on`` for a correction, and today for a new fact.
    Raises ``ValidationError`` on ``changed_on`` if it is before ``fact_on`` or in the future.
    """
    today = load_today(unit)
    fact_on = min(fact_on, today)

    if changed_on is None:
        changed_on = today if ask_if_new_fact(unit, fact_on) else fact_on
    elif not fact_on <= changed_on <= today:
        message = N_("This amount dates from {date}. Enter a date between then and today.")
        raise ValidationError({"changed_on": UserError(message, date=format_short_date(fact_on))})
    return announce_correction_date(unit, changed_on)


def is_in_same_financial_year(unit: WriteUnit, earlier: date, later: date) -> bool:
    """Return whether both dates are in the same financial year, or ``later`` is not after ``earlier``."""
    return later <= earlier or load_financial_years(unit.session).find(later).starts_on <= earlier


def load_first_changeable_date(unit: WriteUnit, receivable: Receivable) -> date:
    """Load the earliest date that a change to a debt may take.

    It is normally the day on which the debt arose. An invoice fixes the debt until a credit note cancels it, so the
    date is then that of this credit note, or today while the invoice stands, even lowered.
    """
    return load_first_changeable_dates(unit, [receivable])[receivable.id]


def load_first_changeable_dates(unit: WriteUnit, receivables: Collection[Receivable]) -> dict[int, date]:
    """Load by id the :func:`load_first_changeable_date` of several debts."""
    query = select(InvoiceItem.receivable_id, Invoice.cancels_id, Invoice.issued_on).join_from(InvoiceItem, Invoice)
    last_invoices: dict[int, Row[int, int | None, date]] = {}
    for condition in iter_id_filters(InvoiceItem.receivable_id, [receivable.id for receivable in receivables]):
        last_invoices |= {
            row.receivable_id: row for row in unit.session.execute(query.where(condition).order_by(Invoice.id))
        }

    today = load_today(unit)
    renewal_dates = _load_renewal_dates(unit, receivables)
    dates = {}
    for receivable in receivables:
        last = last_invoices.get(receivable.id)
        if last is None:
            dates[receivable.id] = min(receivable.called_on, renewal_dates.get(receivable.id, today))
        elif last.cancels_id is None:
            dates[receivable.id] = today
        else:
            dates[receivable.id] = min(max(receivable.called_on, last.issued_on), today)
    return dates


def _load_renewal_dates(unit: WriteUnit, receivables: Collection[Receivable]) -> dict[int, date]:
    """Load by id the day of each early renewal, or of its first payment if that is earlier. Other debts have none."""
    dates = {receivable.id: receivable.renewed_on for receivable in receivables if receivable.renewed_on}
    query = select_splits(Split.receivable_id, func.min(Transaction.booked_on)).group_by(Split.receivable_id)
    for condition in iter_id_filters(Split.receivable_id, dates):
        for receivable_id, paid_on in unit.session.execute(query.where(condition)):
            dates[receivable_id] = min(dates[receivable_id], paid_on or date.max)
    return dates


def load_amount_date(unit: WriteUnit, receivable: Receivable) -> date:
    """Load the day on which a debt took its present amount. A correction of the amount takes this date."""
    return load_amount_dates(unit, [receivable])[receivable.id]


def load_amount_dates(unit: WriteUnit, receivables: Collection[Receivable]) -> dict[int, date]:
    """Load by id the :func:`load_amount_date` of several debts."""
    line = ReceivableAdjustment
    query = select(line.receivable_id, func.max(line.noted_on)).group_by(line.receivable_id)
    # A payment that replaces what was settled before the import does not change the price.
    query = query.where((line.kind != AdjustmentKind.SETTLED) | line.payment_id.is_(None))

    dates = load_first_changeable_dates(unit, receivables)
    for condition in iter_id_filters(line.receivable_id, dates):
        for receivable_id, changed_on in unit.session.execute(query.where(condition)):
            dates[receivable_id] = max(dates[receivable_id], min(changed_on, load_today(unit)))
    return dates
