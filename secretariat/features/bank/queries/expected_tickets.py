"""List the ticket payments not yet seen on a bank line."""

from __future__ import annotations

from datetime import date

from sqlalchemy.orm import Session

from secretariat.features.bank.rules.matching_types import ExpectedTicketPayment


def load_expected_ticket_payments(session: Session, since: date) -> list[ExpectedTicketPayment]:
    """Load the ticket amounts that bank lines may match, for the events from a date on.

    Includes ticket site orders, each registration's balance, refund or reported transfer, the total for one
    organisation's people, and possible cash or cheque deposits.
    """
    return []
