"""Give the global search the payments and the dues, and the palette the amounts overdue."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, datetime, timedelta
from decimal import Decimal
from functools import cache, partial
from typing import TYPE_CHECKING

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import (
    format_money,
    join_details,
)
from secretariat.core.routes import Route
from secretariat.features.association.queries import load_currency
from secretariat.features.dues import FEATURE
from secretariat.features.dues.models import Due
from secretariat.features.dues.routes import LateDuesRoute, MemberDuesRoute, PaymentRoute, SendRemindersRoute
from secretariat.features.dues.rows.debts import DebtRow, DebtsDetail, count_owing_members
from secretariat.features.dues.text.payment_phrases import PAYMENT_METHOD_LABELS
from secretariat.features.ledger.models import Payment
from secretariat.features.ledger.named_means import build_means_name
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.models import (
    Party,
)
from secretariat.hookspecs.search import (
    SEARCH_SOURCES,
    SearchEntry,
    SearchEntrySource,
    SearchGroup,
)

if TYPE_CHECKING:
    from secretariat.application import Application

_SEARCHED_DUES_AGE = timedelta(days=3 * 365)  # keeps the index of an old, large association small


@SEARCH_SOURCES.implement(FEATURE, order=80)
def iter_payment_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry per payment, found by its amount, its number, or its kind and its payer's name."""
    query = select(
        Payment.id,
        Party.name,
        Payment.payer,
        Payment.number,
        Payment.paid_on,
        Payment.amount,
        Payment.method,
        build_means_name(Payment),
        Payment.cheque_number,
        Payment.reference,
        Payment.note,
        Payment.cancelled_on,
    ).outerjoin(Party, Party.id == Payment.party_id)

    format_amount = cache(partial(format_money, currency=load_currency(session)))
    category = _("Payment")
    context_words = _("paid dues amount")
    rows = session.execute(query)
    method_labels = {method: _(label) for method, label in PAYMENT_METHOD_LABELS.items()}

    for id_, name, payer, number, day, amount, method, means_name, cheque, reference, note, cancelled_on in rows:
        means = means_name or method_labels[method]
        method_text = f"{means} {cheque}".strip()
        detail = join_details(name or payer, method_text, _("cancelled") if cancelled_on else "")
        route = PaymentRoute(id_)
        source = SearchEntrySource(name or payer, join_details(category, number))
        yield SearchEntry(
            SearchGroup.PAYMENTS,
            route,
            source,
            format_amount(amount),
            join_details(reference, note),
            detail,
            day,
            codes=(number, cheque) if cheque else (number,),
            about=f"{detail} {context_words}",
            kind=f"{category} {means}",
        )


@SEARCH_SOURCES.implement(FEATURE, order=82)
def iter_due_entries(session: Session, _now: datetime, today: date) -> Iterator[SearchEntry]:
    """Yield a search entry per recent due, found by its reference, its amount, or its kind and a name."""
    query = (
        select(Due.party_id, Party.name, Due.reference, Due.amount, Due.called_on)
        .join(Party, Party.id == Due.party_id)
        .where(Due.cancelled_on.is_(None), Due.ends_on >= today - _SEARCHED_DUES_AGE)
    )

    format_amount = cache(partial(format_money, currency=load_currency(session)))
    category = _("Dues")
    kind = _("call for dues owes")
    for party_id, name, reference, amount, day in session.execute(query):
        yield SearchEntry(
            SearchGroup.PAYMENTS,
            MemberDuesRoute(party_id),
            SearchEntrySource(name, join_details(category, reference)),
            format_amount(amount),
            detail=join_details(name, category, reference),
            day=day,
            codes=(reference,),
            about=name,
            kind=kind,
        )


def load_overdue_details(app: Application) -> dict[Route, str]:
    """Load the number of members and the amount that the commands about unpaid dues concern.

    A club counts everyone who owes for the season, since its list of unpaid dues does not wait for a deadline.
    """
    debts = app.dues.debts_detail(app.today)
    if app.member_kind.has_organisations:
        unpaid = _describe_late([row for row in debts.rows if row.late], debts.currency) or _("Nobody is late")
    else:
        unpaid = _describe_club_debts(debts) or _("Nobody owes dues")

    to_remind = _describe_late(debts.list_debtors_to_remind(is_notice=False), debts.currency)
    return {SendRemindersRoute(): to_remind or _("Nobody to remind today"), LateDuesRoute(): unpaid}


def _describe_late(rows: Sequence[DebtRow], currency: str) -> str:
    return _describe_debtors(rows, sum((row.late for row in rows), ZERO), currency)


def _describe_club_debts(debts: DebtsDetail) -> str:
    """Say who owes for the season and how much, then the total of earlier debts; empty if nothing is owed."""
    earlier = debts.earlier_balances
    owing = []
    total = ZERO
    for row in debts.rows:
        if owed := sum((due.unpaid for due in row.dues if due.id not in earlier), ZERO):
            owing.append(row)
            total += owed

    text = _describe_debtors(owing, total, debts.currency)
    if not earlier:
        return text
    amount = format_money(sum(earlier.values(), ZERO), debts.currency)
    return join_details(text, _("Earlier debts: {amount}", amount=amount))


def _describe_debtors(rows: Sequence[DebtRow], total: Decimal, currency: str) -> str:
    """Format the number of members who owe, with a total; empty without rows."""
    if not rows:
        return ""
    amount = format_money(total, currency)
    return ngettext("{count} member, {amount}", "{count} members, {amount}", count_owing_members(rows), amount=amount)
