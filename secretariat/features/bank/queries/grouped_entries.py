"""Find the grouped entries of a statement that are already stored as one line."""

from __future__ import annotations

from collections import Counter
from datetime import date

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.features.bank.rules.cents import from_cents
from secretariat.features.ledger.bank_models import BankLine
from secretariat.formats.statements.statement_types import StatementFile


def find_entries_stored_whole(session: Session, file: StatementFile) -> list[tuple[str, int]]:
    """Return the file's ``split_entries`` whose parts would count twice. Consumes the file's blocks.

    Version 2.0 stored each entry as one line, and so does the bank's CSV file of the same days.
    """
    listed_counts = Counter((line.booked_on, line.amount) for _index, lines in file.blocks for line in lines)

    entries = []
    for section in file.sections:
        for iso_day, cents in section.split_entries:
            day = date.fromisoformat(iso_day)
            query = select(func.count()).where(BankLine.booked_on == day, BankLine.amount == from_cents(cents))
            if session.scalars(query).one() > listed_counts[day, cents]:
                entries.append((iso_day, cents))
    return entries
