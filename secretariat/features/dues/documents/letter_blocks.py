"""Build the blocks of dues letters: tables of dues and payments, payment instructions, headcount coupon."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import NOTHING, format_date, format_iban, format_money, format_short_date
from secretariat.features.association.letterhead_data import format_registered_address
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rows.payments import PaymentPart, PaymentRow
from secretariat.features.dues.rows.shares import NamedShare
from secretariat.features.dues.rules.shares import ShareKind, sum_shares
from secretariat.features.dues.text.payment_phrases import format_payment_method
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.pdf.letter_content import LetterLink, LetterTable, PaymentInstructions, ReplyCoupon
from secretariat.pdf.qr import SepaTransfer

MAX_REFERENCE_LENGTH = 140


def build_dues_table(dues: Sequence[DueRow], currency: str, on: date, *, is_reminder: bool = False) -> LetterTable:
    """Build a letter table with one row per due, and a total if there are several. A reminder gives the due dates."""

    def format_sum(amounts: Iterable[Decimal]) -> str:
        total = sum(amounts, ZERO)
        return format_money(total, currency) if total else NOTHING

    date_title = _("Requested on")
    if is_reminder:
        date_title = _("Due date")
    elif all(due.is_automatic for due in dues):
        date_title = _("Owed since") if all(due.called_on <= on for due in dues) else _("Owed from")

    total_row: tuple[str, ...] = ()
    if len(dues) > 1:
        total_row = (
            _("Total"),
            "",
            "",
            format_sum(due.called for due in dues),
            format_sum(due.paid for due in dues),
            format_sum(due.balance for due in dues),
        )

    rows: list[tuple[str, ...]] = []
    for due in dues:
        day = format_short_date(due.due_on if is_reminder else due.called_on)
        amounts = (format_sum([amount]) for amount in (due.called, due.paid, due.balance))
        rows.append((due.label, _format_reference(due), day, *amounts))
        rows += [(due.label, note, "", "", "", "") for note in _list_credit_notes(due)]

    return LetterTable(
        titles=(
            pgettext("one year", "Dues") if dues[0].is_due else _("For"),
            _("Reference"),
            date_title,
            _("Amount overdue") if is_reminder else _("Amount"),  # a reminder leaves out what is payable later
            _("Received"),
            _("Left to pay"),
        ),
        rows=tuple(rows),
        total=total_row,
        figures=frozenset({3, 4, 5}),
    )


def _list_credit_notes(due: DueRow) -> list[str]:
    return [_("Credit note {number}", number=number) for number in due.credit_notes]


def _format_reference(due: DueRow) -> str:
    return _("Invoice {number}", number=due.invoice) if due.invoice else due.reference


def build_shares_table(
    shares: Sequence[NamedShare], currency: str, deductions: Sequence[tuple[str, Decimal]] = ()
) -> LetterTable:
    """Build a letter table with each person's lines, less the (label, amount) deductions, and one total."""
    rows = [
        (share.person or _("Whole household"), share.label, format_money(share.amount, currency)) for share in shares
    ]
    rows += [(text, "", format_money(-amount, currency)) for text, amount in deductions if amount]

    total = sum_shares(shares) - sum(amount for _text, amount in deductions)
    return LetterTable(
        titles=(_("For"), _("Detail"), _("Amount")),
        rows=tuple(rows),
        total=(_("Total to pay") if deductions else _("Total"), "", format_money(total, currency)),
        figures=frozenset({2}),
    )


def drop_free_lines(shares: Sequence[NamedShare]) -> list[NamedShare]:
    """Return the lines of a due without the free activities, nor the free rate of somebody who pays for an activity."""
    paying_ids = {share.party_id for share in shares if share.amount and share.activity_id is not None}

    def is_dropped(share: NamedShare) -> bool:
        is_free_rate = share.kind is ShareKind.RATE and not share.price
        return share.activity_id is not None or (is_free_rate and share.party_id in paying_ids)

    return [share for share in shares if share.amount or not is_dropped(share)]


def separate_discounts(shares: Sequence[NamedShare]) -> list[NamedShare]:
    """Return the lines of a due at the season's prices, with one line for all that each person has off.

    That line gives no reason, since others than the member read these papers. Each person's total stays the same.
    """
    by_person: dict[tuple[int, str], list[NamedShare]] = {}
    for share in shares:
        by_person.setdefault((share.party_id, share.person), []).append(share)

    lines = []
    for (party_id, person), own in by_person.items():
        prices = [
            replace(share, amount=max(share.amount, share.price))
            for share in own
            if share.kind in (ShareKind.RATE, ShareKind.ACTIVITY)
        ]
        others = [share for share in own if share.kind not in (ShareKind.RATE, ShareKind.ACTIVITY)]
        others = [share for share in others if share.kind is not ShareKind.ADJUSTMENT or share.amount > 0]

        lines += prices
        if discount := sum_shares(own) - sum_shares(prices) - sum_shares(others):
            kind = ShareKind.ADJUSTMENT
            lines.append(NamedShare(party_id=party_id, kind=kind, amount=discount, person=person, label=_("Discount")))
        lines += others
    return lines


def build_owed_shares_table(
    dues: Sequence[DueRow], shares: Mapping[int, Sequence[NamedShare]], currency: str
) -> LetterTable:
    """Build the table of a reminder from the dues' lines, given by due id. Its total is the sum of their balances."""
    has_several_years = len({due.year for due in dues}) > 1
    lines = []
    for due in dues:
        for share in separate_discounts(drop_free_lines(shares[due.id])):
            label = f"{share.label}, {due.label}" if has_several_years else share.label
            if due.invoice:
                label += f" ({', '.join((_format_reference(due), *_list_credit_notes(due)))})"
            lines.append(replace(share, label=label))

    # A reminder leaves out later instalments, and changes that have not taken effect yet.
    later = sum_shares(lines) - sum(due.called for due in dues)
    deductions = [
        (_("Already received"), sum((due.paid for due in dues), ZERO)),
        (_("To be paid later") if later > 0 else _("Adjustment"), later),
    ]
    return build_shares_table(lines, currency, deductions)


def build_payments_table(payments: Sequence[PaymentRow], currency: str) -> LetterTable:
    """Build a letter table with one row per payment and per refund, or per part if a payment is not only for dues.

    The payment number serves as the receipt number.
    """
    total = sum((payment.received for payment in payments), ZERO)
    rows: list[tuple[str, ...]] = []
    for payment in payments:
        parts = _list_receipt_parts(payment)
        day = format_short_date(payment.paid_on)
        method = format_payment_method(payment.method, payment.cheque_number, payment.means_name)
        rows += [(payment.number, day, method, text, format_money(amount, currency)) for text, amount in parts]
        rows += [
            (
                payment.number,
                format_short_date(refund.refunded_on),
                format_payment_method(refund.method, ""),
                _("Refunded"),
                format_money(-refund.amount, currency),
            )
            for refund in payment.refunds
        ]

    return LetterTable(
        titles=(_("Receipt no."), _("Date"), _("Method"), _("For"), _("Amount")),
        rows=tuple(rows),
        total=(_("Total"), "", "", "", format_money(total, currency)) if len(rows) > 1 else (),
        figures=frozenset({4}),
    )


def _list_receipt_parts(payment: PaymentRow) -> list[tuple[str, Decimal]]:
    """List the (label, amount) lines of a payment: one if it pays only dues, else one per part and one for the rest."""
    if all(part.is_due for part in payment.parts):
        return [(payment.allocated_to or NOTHING, payment.amount)]

    # What was refunded from a credit is no longer among the payment's parts, but it first paid its debt.
    refunded = [part for refund in payment.refunds if not refund.is_direct for part in refund.parts]
    amounts: dict[PaymentPart, Decimal] = {}
    for part in (*payment.parts, *refunded):
        key = part._replace(amount=ZERO)
        amounts[key] = amounts.get(key, ZERO) + part.amount

    parts = [(part.reference if part.is_due else part.label, amount) for part, amount in amounts.items()]
    if rest := payment.amount - sum(amounts.values()):
        parts.append((pgettext("payment", "Credit"), rest))
    return parts


def build_enrolment_link(url: str) -> LetterLink | None:
    """Build the link to the association's page for enrolling or paying, or return None if ``url`` is empty."""
    return LetterLink(label=_("Online enrolment or payment"), address=url) if url else None


def build_payment_instructions(
    association: AssociationDetail, owed: Decimal | None, reference: str, *, years: Collection[int] = ()
) -> PaymentInstructions:
    """Build the « How to pay » block for transfer or cheque, with a transfer QR code for euros.

    ``years`` are the starting years of the seasons whose dues are asked. The enrolment link is added if it serves them
    all. If the reader works out what is ``owed``, it is None, and there is no QR code.
    """
    amount = "" if owed is None else format_money(owed, association.currency)
    holder = association.account_holder or association.name

    transfer = []
    if association.iban:
        transfer = [(_("Transfer to"), holder), (_("IBAN"), format_iban(association.iban)), (_("BIC"), association.bic)]
    lines = (
        *transfer,
        (_("Reference to quote"), reference),
        (_("Amount"), amount),
        (_("Cheque payable to"), holder),
    )

    title = _("How to pay")
    has_link = bool(years) and all(map(association.get_enrolment_url, years))
    link = build_enrolment_link(association.enrolment_url) if has_link else None
    if link is not None:
        # The page may be a form that takes no money, so the other ways to pay remain.
        title = _("Payment by transfer or cheque") if association.iban else _("Payment by cheque")

    sepa_transfer = None
    if owed is not None and association.currency == "EUR":
        sepa_transfer = SepaTransfer(holder, association.iban, owed, reference)

    return PaymentInstructions(
        title=title,
        link=link,
        lines=tuple((label, value) for label, value in lines if value),
        transfer=sepa_transfer,
    )


def join_due_references(dues: Sequence[DueRow]) -> str:
    """Join as many invoice numbers or due references as fit in the 140 characters of a bank transfer label."""
    text = ""
    for reference in dict.fromkeys(due.invoice or due.reference for due in dues):
        longer = f"{text} {reference}".strip()
        if len(longer) > MAX_REFERENCE_LENGTH:
            break
        text = longer
    return text


def build_size_coupon(
    association: AssociationDetail, reader: MemberAddressee, measure: SizeMeasure, counted_on: date
) -> ReplyCoupon:
    """Build the reply coupon on which a member declares its number of employees or its turnover on a date."""
    title = measure.pick(
        N_("Headcount of {name} (member no. {number})"), N_("Turnover of {name} (member no. {number})")
    )
    figure = measure.pick(N_("Number of employees on {date}"), N_("Last yearly turnover known on {date}"))
    return ReplyCoupon(
        title=_(title, name=reader.name, number=reader.number),
        labels=(_(figure, date=format_date(counted_on)), _("Name, date and signature")),
        return_text=_(
            "To be returned, even if {measure} is the same: {address}. It is used to compute your dues; you may "
            "see it and have it corrected at any time.",
            measure=measure.pick(_("the headcount"), _("the turnover")),
            address=association.email or f"{association.name}, {format_registered_address(association)}",
        ),
    )
