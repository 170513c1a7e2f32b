"""Move money between dues and their members' credit, within a unit of work."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from decimal import Decimal

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.models import Due
from secretariat.features.ledger.models import Split
from secretariat.features.ledger.mutations import reallocate
from secretariat.features.ledger.queries.allocations import PaymentCredit, is_booked, load_allocations, load_credits


def apply_credit(unit: WriteUnit, credits: Sequence[PaymentCredit], due_id: int, limit: Decimal, on: date) -> None:
    """Allocate credit to a due, oldest first, up to ``limit``."""
    for credit in credits:
        if (part := min(credit.amount, limit)) > 0:
            reallocate(unit, credit.allocation, {due_id: part}, on, is_automatic=True)
            limit -= part


def cover_increase_with_credit(unit: WriteUnit, due: Due, increase: Decimal, on: date) -> None:
    """Pay an increase of a due from the member's credit first, as is done for a new call."""
    apply_credit(unit, load_credits(unit.session, [due.party_id]).get(due.party_id, ()), due.id, increase, on)


def keep_as_credit(unit: WriteUnit, due: Due, excess: Decimal, on: date) -> None:
    """Turn a due's overpayment into credit for its payers from a date on, latest allocation first."""
    for allocation in reversed(load_allocations(unit.session, Split.receivable_id == due.id, is_booked())):
        if (part := min(allocation.amount, excess)) > 0:
            reallocate(unit, allocation, {due.id: allocation.amount - part}, on, is_automatic=True)
            excess -= part
