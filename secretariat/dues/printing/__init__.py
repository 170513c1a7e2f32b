"""What letters show of amounts: tables of dues and of payments, how to pay, the coupon for the headcount."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from decimal import Decimal

from secretariat.association.printing import seat_line
from secretariat.association.rows import AssociationSheet
from secretariat.association.rules.transfers import transfer_code
from secretariat.base.formats import NOTHING, date_text, iban, money, short_date
from secretariat.base.i18n import _, pgettext
from secretariat.documents.letter_parts import Coupon, Settling, Table
from secretariat.dues.phrases import means_text
from secretariat.dues.rows import DueRow, PaymentRow
from secretariat.dues.rows.debtors import Debtor
from secretariat.dues.rules import ZERO
from secretariat.dues.rules.headcounts import counted_from

_LONGEST_REFERENCE = 140


def dues_table(dues: Sequence[DueRow], currency: str) -> Table:
    """One line for each due, the oldest first, and what is left of all."""

    def shown(amounts: Iterable[Decimal]) -> str:
        total = sum(amounts, ZERO)
        return money(total, currency) if total else NOTHING

    return Table(
        titles=(
            pgettext("one year", "Dues"),
            _("Reference"),
            _("Called on"),
            _("Amount"),
            _("Received"),
            _("Left to pay"),
        ),
        rows=tuple(
            (
                due.label,
                due.reference,
                short_date(due.called_on),
                *(shown([amount]) for amount in (due.called, due.paid, due.balance)),
            )
            for due in dues
        ),
        total=(
            _("Total"),
            "",
            "",
            shown(due.called for due in dues),
            shown(due.paid for due in dues),
            shown(due.balance for due in dues),
        )
        if len(dues) > 1
        else (),
        figures=frozenset({3, 4, 5}),
    )


def payments_table(payments: Sequence[PaymentRow], currency: str) -> Table:
    """One line for each payment with its number, which is that of the receipt, and one for each of its refunds."""
    total = sum((payment.received for payment in payments), ZERO)
    rows: list[tuple[str, ...]] = []
    for each in payments:
        rows.append(
            (
                each.number,
                short_date(each.paid_on),
                means_text(each.method, each.cheque_number),
                each.allocated_to or NOTHING,
                money(each.amount, currency),
            )
        )
        rows += [
            (
                each.number,
                short_date(back.refunded_on),
                means_text(back.method, ""),
                _("Refunded"),
                money(-back.amount, currency),
            )
            for back in each.refunds
        ]
    return Table(
        titles=(_("Receipt no."), _("Date"), _("Means"), _("For"), _("Amount")),
        rows=tuple(rows),
        total=(_("Total"), "", "", "", money(total, currency)) if len(rows) > 1 else (),
        figures=frozenset({4}),
    )


def settling(association: AssociationSheet, owed: Decimal, reference: str) -> Settling:
    """How to pay what a member owes: by transfer, with the code that fills it in where it is in euros, or by cheque."""
    amount = money(owed, association.currency)
    holder = association.account_holder or association.name
    transfer = (
        ((_("Transfer to"), holder), (_("IBAN"), iban(association.iban)), (_("BIC"), association.bic))
        if association.iban
        else ()
    )
    lines = (
        *transfer,
        (_("Reference to quote"), reference),
        (_("Amount"), amount),
        (_("Order of the cheque"), holder),
    )
    is_euro = association.currency == "EUR"
    return Settling(
        title=_("How to pay"),
        lines=tuple(line for line in lines if line[1]),
        code=transfer_code(holder=holder, iban=association.iban, amount=owed, text=reference) if is_euro else "",
    )


def reference_of(dues: Sequence[DueRow]) -> str:
    """The references of all dues, as many as a bank transmits."""
    said = ""
    for due in dues:
        longer = f"{said} {due.reference}".strip()
        if len(longer) > _LONGEST_REFERENCE:
            break
        said = longer
    return said


def headcount_coupon(association: AssociationSheet, debtor: Debtor, due: DueRow) -> Coupon:
    """What a member returns to say the headcount that its dues depend on."""
    reader = debtor.reader
    return Coupon(
        title=_("Headcount of {name} (member no. {number})", name=reader.name, number=reader.number),
        labels=(
            _("Number of employees on {date}", date=date_text(counted_from(due.starts_on, due.called_on))),
            _("Name, date and signature"),
        ),
        return_text=_(
            "To be returned, even if the headcount is the same: {address}. It is used to compute your dues; you may "
            "see it and have it corrected at any time.",
            address=association.email or f"{association.name}, {seat_line(association)}",
        ),
    )
