"""What the bank knows of slips and payments, for dues, which stand below it."""

from __future__ import annotations

from sqlalchemy import Subquery, select

from secretariat.bank.records import BankMatch


def matches() -> Subquery:
    """A row for each thing that a line of the bank was found to be."""
    return select(BankMatch.slip_id, BankMatch.payment_id).subquery()
