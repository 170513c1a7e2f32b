"""Load what editing a payment starts from."""

from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.dues.models import Campaign, Due
from secretariat.features.dues.queries import load_payer_rows
from secretariat.features.dues.queries.payment_destinations import load_payment_destinations
from secretariat.features.dues.queries.payments import load_payment_rows
from secretariat.features.dues.queries.season_periods import load_period, load_season
from secretariat.features.dues.rows.payment_edits import PaymentEditDraft
from secretariat.features.ledger.bank_models import BankLine, BankMatch
from secretariat.features.ledger.models import Payment
from secretariat.features.ledger.queries.allocations import load_allocations
from secretariat.features.ledger.queries.conditions import is_of_payments
from secretariat.features.members.rows import PayerRow


def load_payment_edit_draft(session: Session, today: date, payment: Payment) -> PaymentEditDraft:
    """Load a payment with the members and seasons to which it can move."""
    (row,) = load_payment_rows(session, ids=[payment.id])
    members = load_payer_rows(session, today)
    if row.party_id is not None and all(member.party_id != row.party_id for member in members):
        payer = PayerRow(party_id=row.party_id, number=row.member_number, name=row.name, sort_key="", search_key="")
        members = (*members, payer)

    paid_years = load_paid_years(session, payment)
    around = range(load_period(session, payment.paid_on).year, load_period(session, today).year + 2)
    years = sorted({*around, *session.scalars(select(Campaign.year))}, reverse=True)
    return PaymentEditDraft(
        payment=row,
        account_id=payment.account_id,
        is_at_bank=payment.slip_id is not None or payment.is_cleared,
        year=paid_years[0] if len(paid_years) == 1 else None,
        seasons=tuple((year, load_season(session, year).label) for year in years),
        members=members,
        destinations=load_payment_destinations(session, today),
    )


def load_paid_years(session: Session, payment: Payment) -> list[int]:
    """Load the starting years of the seasons that a payment pays, earliest first."""
    ids = [part.receivable_id for part in load_allocations(session, is_of_payments([payment.id]))]
    return sorted(set(session.scalars(select(Campaign.year).join(Due).where(Due.id.in_(ids)))))


def find_bank_line_date(session: Session, transaction_id: int) -> date | None:
    """Return the date of the bank line with which a transaction is matched, or None."""
    return session.scalar(select(BankLine.booked_on).join(BankMatch).where(BankMatch.transaction_id == transaction_id))
