"""Build the lines of an invoice."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Sequence
from decimal import Decimal
from typing import NamedTuple

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core import locale_formatting
from secretariat.core.errors import ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_date
from secretariat.core.money import get_currency
from secretariat.db.column_types import Cents
from secretariat.features.dues.models import Enrolment, EnrolmentActivity
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.text.dues_phrases import format_due_period
from secretariat.features.invoices.rows import InvoicedDebt
from secretariat.features.invoices.rules import (
    TaxMismatchError,
    compute_net_amounts,
)
from secretariat.features.ledger.models import (
    ReceivableAdjustment,
)
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import ZERO, AdjustmentKind
from secretariat.features.members.models import Activity

_LINE_LABELS = {
    AdjustmentKind.ENTRY_FEE: N_("Entry fee"),
    AdjustmentKind.COMPLEMENT: N_("Complement"),
    AdjustmentKind.REDUCTION: N_("Reduction"),
    AdjustmentKind.SETTLED: N_("Already settled"),
}


class InvoiceLineDraft(NamedTuple):
    text: str
    amount: Decimal
    prices: Sequence[Decimal] = ()  # those of the activities that the amount includes


def remove_tax(
    lines: Sequence[InvoiceLineDraft], owed: Decimal, taxation: Taxation, currency: str, *, is_typed_net: bool
) -> list[InvoiceLineDraft]:
    """Return the lines with net amounts that, with tax, add up to what is owed. Raises ``ValidationError``.

    If the prices were typed before this tax (``is_typed_net``), each has its typed net and the tax takes the rounding.
    """
    amounts = [line.amount for line in lines]
    if is_typed_net and owed == sum(amounts):
        return [InvoiceLineDraft(line.text, _sum_typed_nets(line, taxation, currency)) for line in lines]

    try:
        nets = compute_net_amounts(amounts, owed - sum(amounts), taxation, get_currency(currency))
    except TaxMismatchError as error:
        raise ValidationError({"taxation": error}) from error
    return [InvoiceLineDraft(line.text, net) for line, net in zip(lines, nets, strict=True)]


def _sum_typed_nets(line: InvoiceLineDraft, taxation: Taxation, currency: str) -> Decimal:
    prices = (line.amount - sum(line.prices, ZERO), *line.prices)
    return sum((taxation.remove_tax(price, get_currency(currency)) for price in prices), ZERO)


class BilledEnrolments(NamedTuple):
    """The enrolments of one due, with the name and the price of each activity that they hold."""

    enrolments: list[Enrolment]
    activity_names: dict[int, str]  # by activity id, in their order
    activity_prices: list[Decimal]


def load_billed_enrolments(session: Session, due_ids: Collection[int]) -> dict[int | None, BilledEnrolments]:
    """Load the enrolments of dues by due id. Any other id gives none."""
    by_due: dict[int | None, BilledEnrolments] = defaultdict(lambda: BilledEnrolments([], {}, []))
    of_dues = Enrolment.due_id.in_(due_ids)
    for enrolment in session.scalars(select(Enrolment).where(of_dues)):
        by_due[enrolment.due_id].enrolments.append(enrolment)

    activities = (
        select(Enrolment.due_id, Activity.id, Activity.name, EnrolmentActivity.amount)
        .join_from(EnrolmentActivity, Enrolment)
        .join(Activity, Activity.id == EnrolmentActivity.activity_id)
        .where(of_dues)
    )
    for due_id, activity_id, name, price in session.execute(activities.order_by(Activity.position, Activity.id)):
        by_due[due_id].activity_names[activity_id] = name
        by_due[due_id].activity_prices.append(price)
    return by_due


def load_added_taxes(session: Session, receivable_ids: Collection[int]) -> dict[int, Decimal]:
    """Load by receivable id the tax that was added to a price, where there is any."""
    receivable_id = ReceivableAdjustment.receivable_id
    query = select(receivable_id, func.sum(ReceivableAdjustment.amount, type_=Cents)).group_by(receivable_id)
    query = query.where(receivable_id.in_(receivable_ids), ReceivableAdjustment.kind == AdjustmentKind.VAT)
    return dict(session.execute(query).all())


def build_debt_line(debt: InvoicedDebt, added_tax: Decimal) -> InvoiceLineDraft:
    """Build the text and the amount of the line for a place or a sale, without any tax that was added to it."""
    dates = format_date(debt.starts_on)
    if debt.ends_on > debt.starts_on:
        dates = _("from {first} to {last}", first=dates, last=format_date(debt.ends_on))
    text = f"{debt.description}, {dates} ({debt.reference})"
    return InvoiceLineDraft(text, debt.amount - added_tax)


def list_due_lines(due: DueRow, billed: BilledEnrolments) -> list[InvoiceLineDraft]:
    """List the text and the amount of each line for a due, without any tax that was added to it."""
    # What the enrolments have changed since the call is part of the price, as if they had been right from the start.
    changes = [line for line in due.lines if line.kind is not AdjustmentKind.VAT and not line.is_automatic]

    # The reduction of a scale keeps its own line, as long as it is that of today's price.
    details = _describe_enrolments(due, billed)
    automatic = [line for line in due.lines if line.kind is not AdjustmentKind.VAT and line.is_automatic]
    if due.reduction and not details and len(automatic) == 1:
        changes = [*automatic, *changes]

    tax = sum(line.amount for line in due.lines if line.kind is AdjustmentKind.VAT)
    price = due.called - tax - sum(line.amount for line in changes)
    title = _(
        "Dues {year}, {period} ({reference})", year=due.label, period=format_due_period(due), reference=due.reference
    )

    lines = [InvoiceLineDraft(" – ".join((title, *details)), price, billed.activity_prices)]
    for change in changes:
        label = _(_LINE_LABELS[change.kind])
        lines.append(InvoiceLineDraft(f"{label} – {change.reason}" if change.reason else label, change.amount))
    return lines


def _describe_enrolments(due: DueRow, billed: BilledEnrolments) -> list[str]:
    """Name a due's activities and say if it is reduced; empty if its members have no activity or discount."""
    enrolments = billed.enrolments
    names = list(billed.activity_names.values())

    details = []
    if names:
        details.append(_("including {activities}", activities=locale_formatting.format_list(names)))
    # The reason for a discount is private, and an invoice often goes to an employer.
    if any(enrolment.family_reduction for enrolment in enrolments):
        details.append(_("after family discount"))
    elif any(enrolment.discount for enrolment in enrolments) or (names and due.reduction):
        details.append(_("after discount"))
    return details
