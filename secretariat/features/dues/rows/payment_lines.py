"""Give each refund its own line in a list of payments."""

from collections.abc import Iterable
from dataclasses import replace

from secretariat.core.locale_formatting import format_short_date
from secretariat.core.text_normalization import search_key
from secretariat.features.dues.rows.payments import PaymentRow, RefundRow
from secretariat.features.ledger.rules.kinds import ZERO


def list_payment_lines(payments: Iterable[PaymentRow]) -> list[PaymentRow]:
    """List payments and their refunds, latest first. Their ``listed_amount`` adds up to the money kept."""
    lines: dict[int, PaymentRow] = {}
    for payment in payments:
        lines[payment.id] = payment
        for refund in _list_counted_refunds(payment):
            line = _build_refund_line(payment, refund)
            if (known := lines.get(refund.id)) is not None:  # one refund gives back several payments
                line = replace(known, amount=known.amount + line.amount)
            lines[refund.id] = line
    return sorted(lines.values(), key=lambda line: (line.paid_on, line.id), reverse=True)


def _list_counted_refunds(payment: PaymentRow) -> list[RefundRow]:
    if payment.is_void:  # what went back with its own refunds is all that it brought
        return [refund for refund in payment.refunds if refund.is_direct]
    if payment.final_refund is None:
        return list(payment.refunds)
    return [*payment.refunds, replace(payment.final_refund, parts=payment.parts)]


def _build_refund_line(payment: PaymentRow, refund: RefundRow) -> PaymentRow:
    return PaymentRow(
        id=refund.id,
        version=0,
        refunded_payment_id=payment.id,
        party_id=payment.party_id,
        member_number=payment.member_number,
        name=payment.name,
        payer_name=payment.payer_name,
        sort_key=payment.sort_key,
        number=payment.number,
        paid_on=refund.refunded_on,
        received_on=refund.refunded_on,
        amount=-refund.amount,
        method=refund.method,
        cheque_number="",
        bank="",
        reference="",
        note="",
        parts=refund.parts,
        allocated_to=", ".join(part.reference for part in refund.parts if part.reference),
        credit=ZERO,
        kept_until=None,
        cancelled_on=None,
        cancel_reason="",
        search_key=f"{payment.search_key}\n{search_key(format_short_date(refund.refunded_on))}",
    )
