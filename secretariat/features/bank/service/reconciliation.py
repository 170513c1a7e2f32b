"""Match and unmatch bank lines: record dues payments, link existing records and categorise the rest."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.accounting.bank_matches import (
    UNMATCH_ACTION,
    acquire_bank_lock,
    revert_matches_and_refunds,
)
from secretariat.features.accounting.models import BankLine, BankMatch
from secretariat.features.accounting.rules.bank_lines import MatchKind
from secretariat.features.association.base_service import BaseService
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.queries import reconciliation_lines
from secretariat.features.bank.rows import BankOverview, ReconciliationLineRow
from secretariat.features.bank.rules.match_proposal_types import BankMatchProposal
from secretariat.features.bank.service.match_recording import (
    BankMatchRecorder,
)
from secretariat.features.dues.queries.scales import load_currency


class LineNotMatchedError(UserError):
    """Raised when an action needs a matched bank line but the line has no match."""


class ReconciliationActions(BaseService):
    """Match and unmatch bank lines."""

    def detail(self) -> BankOverview:
        """Return the data of the bank page: each account with its statements, lines and issues."""
        with self._store.read() as unit:
            return reconciliation_lines.load_bank_detail(unit.session, self._today(unit))

    def unmatched_lines(self) -> tuple[ReconciliationLineRow, ...]:
        """Return the unmatched bank lines with their proposals, oldest first."""
        with self._store.read() as unit:
            return reconciliation_lines.load_unmatched_lines(unit.session, self._today(unit), with_tickets=True)

    def proposals_for(self, line_id: int, party_id: int) -> tuple[BankMatchProposal, ...]:
        """Return the match proposals for a bank line that the user attributed to a member."""
        with self._store.read() as unit:
            return reconciliation_lines.load_member_proposals(unit.session, self._today(unit), line_id, party_id)

    def matched_lines(self, year: int | None = None) -> tuple[ReconciliationLineRow, ...]:
        """Return the matched, categorised or ignored bank lines, optionally for one year."""
        conditions = () if year is None else (BankLine.booked_on.between(date(year, 1, 1), date(year, 12, 31)),)
        with self._store.read() as unit:
            return reconciliation_lines.load_matched_lines(unit.session, *conditions)

    def match(self, commands: Sequence[MatchLine]) -> Decimal:
        """Match bank lines in one action, all or none, and return their total amount.

        Raises ``AlreadyMatchedError``, or ``ValidationError`` if shares do not add up to their line or do not agree
        with their records.
        """
        with self._store.write(N_("{count} lines of the bank accepted"), count=len(commands)) as unit:
            acquire_bank_lock(unit)
            recorder = BankMatchRecorder(unit, commands, self._today(unit))
            if len(commands) == 1:
                line = recorder.lines[commands[0].line_id]
                amount = format_money(line.amount, load_currency(unit.session))
                unit.label(
                    N_("Bank line of {day} explained: {amount}"), day=format_short_date(line.booked_on), amount=amount
                )
            rows = recorder.apply()
            ids = unit.insert_rows(BankMatch, rows)
            if any(row["is_recorded"] and row["kind"] is MatchKind.PAYMENT for row in rows):
                unit.set_undo_handler(UNMATCH_ACTION, first_id=ids[0], last_id=ids[-1])
            return sum((line.amount for line in recorder.lines.values()), Decimal(0))

    def unmatch(self, line_id: int) -> None:
        """Remove a line's matches, cancelling payments that they created and restoring those they reversed.

        Raises ``LineNotMatchedError`` or ``PaymentReversedError``.
        """
        with self._store.write(N_("Bank line to be decided again")) as unit:
            acquire_bank_lock(unit)
            revert_matches_and_refunds(unit, _load_line_matches(unit, line_id))

    def forget(self, line_id: int) -> None:
        """Stop using a line's match in proposals for the same payer or text.

        Raises ``LineNotMatchedError``.
        """
        with self._store.write(N_("Payer or text no longer remembered")) as unit:
            for match in _load_line_matches(unit, line_id):
                match.is_remembered = False


def _load_line_matches(unit: WriteUnit, line_id: int) -> Sequence[BankMatch]:
    if not (matches := unit.session.scalars(select(BankMatch).where(BankMatch.line_id == line_id)).all()):
        raise LineNotMatchedError(N_("This line is still to be decided."))
    return matches
