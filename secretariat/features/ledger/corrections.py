"""Date a change: a mistake counts from the date of what it corrects, a new fact from its own (decision 035)."""

from datetime import date

from sqlalchemy import func, select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date, join_texts
from secretariat.core.questions import ActionQuestion, chooses_alternative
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


def find_correction_date(unit: WriteUnit, fact_on: date) -> date:
    """Return the date of the corrected fact or, if that is locked, the first open day, which a notice then gives."""
    open_on = load_first_unlocked_date(unit.session)
    if fact_on >= open_on:
        return fact_on

    notice = _("The accounts are locked, so this change is dated {date}.", date=format_short_date(open_on))
    if notice not in unit.notices:
        unit.notices.append(notice)
    return open_on


def ask_if_new_fact(unit: WriteUnit, fact_on: date, subject: str = "") -> bool:
    """Ask whether a change corrects a mistake made on a date or happens today, if the financial year would differ.

    Otherwise, and with nobody to ask, it is a mistake. ``subject`` is a sentence that says what changes.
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
    """Return the date typed for a change, else today if the user calls it a new fact; None for a mistake."""
    if changed_on is None and ask_if_new_fact(unit, fact_on):
        return load_today(unit)
    return changed_on


def choose_change_date(unit: WriteUnit, fact_on: date, changed_on: date | None = None) -> date:
    """Return the date of a change to what dates from ``fact_on``: the one typed, else as the user decides.

    Raises ``ValidationError`` on ``changed_on`` if it is before ``fact_on`` or in the future.
    """
    today = load_today(unit)
    fact_on = min(fact_on, today)

    if changed_on is None:
        changed_on = today if ask_if_new_fact(unit, fact_on) else fact_on
    elif not fact_on <= changed_on <= today:
        message = N_("This amount dates from {date}. Enter a date between then and today.")
        raise ValidationError({"changed_on": UserError(message, date=format_short_date(fact_on))})
    return find_correction_date(unit, changed_on)


def is_in_same_financial_year(unit: WriteUnit, earlier: date, later: date) -> bool:
    """Return whether no financial year starts after one date and by another."""
    return later <= earlier or load_financial_years(unit.session).find(later).starts_on <= earlier


def load_first_changeable_date(unit: WriteUnit, receivable: Receivable) -> date:
    """Load the day on which a debt arose or, since an invoice stands until then, that of its last credit note."""
    today = load_today(unit)
    query = select(Invoice).join(InvoiceItem).where(InvoiceItem.receivable_id == receivable.id)
    last = unit.session.scalar(query.order_by(Invoice.id.desc()).limit(1))

    if last is None:
        return min(receivable.called_on, _load_renewal_date(unit, receivable) or today)
    if last.cancels_id is None:
        return today
    return min(max(receivable.called_on, last.issued_on), today)


def _load_renewal_date(unit: WriteUnit, receivable: Receivable) -> date | None:
    """Load the day of a renewal made before its season, which a statement may show to have been paid even earlier."""
    if receivable.renewed_on is None:
        return None

    first_payment = select_splits(func.min(Transaction.booked_on)).where(Split.receivable_id == receivable.id)
    return min(receivable.renewed_on, unit.session.scalar(first_payment) or date.max)


def load_amount_date(unit: WriteUnit, receivable: Receivable) -> date:
    """Load the day since which a debt has had its present amount, from which a mistake in it is corrected."""
    query = select(func.max(ReceivableAdjustment.noted_on)).where(ReceivableAdjustment.receivable_id == receivable.id)
    # A payment that replaces what was settled before the import does not change the price.
    query = query.where(
        (ReceivableAdjustment.kind != AdjustmentKind.SETTLED) | ReceivableAdjustment.payment_id.is_(None)
    )
    changed_on = unit.session.scalar(query) or date.min
    return max(load_first_changeable_date(unit, receivable), min(changed_on, load_today(unit)))
