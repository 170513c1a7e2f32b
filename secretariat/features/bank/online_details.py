"""Store what HelloAsso's list of payments holds besides the money: receipts, addresses, payouts and refusals."""

from collections.abc import Mapping, Sequence
from datetime import date
from decimal import Decimal

from sqlalchemy import select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.ledger.bank_models import BankLine, RefusedPayment
from secretariat.formats.statements.statement_types import OnlinePaymentDetails, StatementLine, StatementSection


def build_detail_columns(details: OnlinePaymentDetails) -> dict[str, object]:
    """Return the details of a payment by column of ``BankLine``."""
    columns = details._asdict()
    if details.promo_amount is not None:
        columns["promo_amount"] = Decimal(details.promo_amount).scaleb(-2)
    return columns


def update_details(unit: WriteUnit, lines: Sequence[StatementLine], ids_by_fingerprint: Mapping[int, int]) -> None:
    """Complete the stored lines that a file repeats. An older export, with empty cells, removes nothing."""
    details_by_id = {
        ids_by_fingerprint[line.fingerprint]: line.details
        for line in lines
        if line.details and any(line.details) and line.fingerprint in ids_by_fingerprint
    }
    if not details_by_id:
        return

    for stored in unit.session.scalars(select(BankLine).where(BankLine.id.in_(details_by_id))):
        details = details_by_id[stored.id]
        if not stored.email and not stored.reference:
            # The payer was erased, so her address must not come back.
            details = OnlinePaymentDetails(paid_out_on=details.paid_out_on)
        for name, value in build_detail_columns(details).items():
            if value:
                setattr(stored, name, value)


def store_refusals(unit: WriteUnit, sections: Sequence[StatementSection]) -> None:
    """Store each refused payment once, and forget those that were paid since. Call after inserting the lines."""
    stored = unit.session.scalars(select(RefusedPayment)).all()
    listed = [refusal for section in sections for refusal in section.refused]
    if not stored and not listed:
        return

    paid = set(unit.session.scalars(select(BankLine.payment_reference).where(BankLine.payment_reference != "")))
    known = {(refusal.reference, refusal.payment_reference or refusal.refused_on.isoformat()) for refusal in stored}
    for refusal in stored:
        if refusal.payment_reference in paid:
            unit.delete(refusal)

    for day, cents, reference, payment_reference in listed:
        key = (reference, payment_reference or day)
        if key in known or payment_reference in paid:
            continue
        known.add(key)
        unit.add(
            RefusedPayment(
                reference=reference,
                payment_reference=payment_reference,
                refused_on=date.fromisoformat(day),
                amount=Decimal(cents).scaleb(-2),
            )
        )
