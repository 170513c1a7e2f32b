"""Match and unmatch bank lines: record dues payments, link existing records and categorise the rest."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.db.store import Store
from secretariat.db.undo import NothingToUndoError, UndoLog
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.models import Association
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.models import BankLine, BankMatch
from secretariat.features.bank.queries import reconciliation_lines
from secretariat.features.bank.queries.matching_context import TicketLoader
from secretariat.features.bank.rows import BankOverview, ReconciliationLineRow
from secretariat.features.bank.rules.match_kinds_and_categories import MatchKind
from secretariat.features.bank.rules.match_proposal_types import BankMatchProposal
from secretariat.features.bank.service.match_recording import (
    BankMatchRecorder,
    EndPayment,
    GiveBack,
    RaiseDues,
    RecordPayments,
)
from secretariat.features.bank.service.payment_redating_and_voiding import (
    reinstate_payment,
    restore_deposit_slip_date,
    restore_payment_date,
    void_payments,
)
from secretariat.features.dues.models import DepositSlip, Payment
from secretariat.features.dues.queries.scales import load_currency

_COUNTER = "bank.unmatch"


class LineNotMatchedError(UserError):
    """Raised when an action needs a matched bank line but the line has no match."""


class PaymentReversedError(UserError):
    """Raised when unmatching a line whose payment was reversed by another line."""


class ReconciliationActions(BaseService):
    """Match and unmatch bank lines. The callbacks are operations of the dues and events features."""

    def __init__(
        self,
        store: Store,
        *,
        call: RaiseDues,
        record: RecordPayments,
        end: EndPayment,
        tickets: TicketLoader,
        give_back: GiveBack,
        withdraw: Callable[[WriteUnit, int], None],
    ) -> None:
        super().__init__(store)
        self._call, self._record, self._end, self._tickets = call, record, end, tickets
        self._give_back, self._withdraw = give_back, withdraw

    def register_counters(self, log: UndoLog) -> None:
        """Register the undo of matches. Their payments are numbered, so they are cancelled rather than deleted."""
        log.register(_COUNTER, self._undo_matches)

    def detail(self) -> BankOverview:
        """Return the data of the bank page: each account with its statements, lines and issues."""
        with self._store.read() as unit:
            return reconciliation_lines.load_bank_detail(unit.session, self._today(unit), self._tickets)

    def unmatched_lines(self) -> tuple[ReconciliationLineRow, ...]:
        """Return the unmatched bank lines with their proposals, oldest first."""
        with self._store.read() as unit:
            return reconciliation_lines.load_unmatched_lines(unit.session, self._today(unit), self._tickets)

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
            _acquire_bank_lock(unit)
            recorder = BankMatchRecorder(unit, commands, self._today(unit), self._call, self._end)
            if len(commands) == 1:
                line = recorder.lines[commands[0].line_id]
                amount = format_money(line.amount, load_currency(unit.session))
                unit.label(
                    N_("Bank line of {day} explained: {amount}"), day=format_short_date(line.booked_on), amount=amount
                )
            rows = recorder.apply(self._record, self._give_back)
            ids = unit.insert_rows(BankMatch, rows)
            if any(row["is_recorded"] and row["kind"] is MatchKind.PAYMENT for row in rows):
                unit.set_undo_handler(_COUNTER, first_id=ids[0], last_id=ids[-1])
            return sum((line.amount for line in recorder.lines.values()), Decimal(0))

    def unmatch(self, line_id: int) -> None:
        """Remove a line's matches, cancelling payments that they created and restoring those they reversed.

        Raises ``LineNotMatchedError`` or ``PaymentReversedError``.
        """
        with self._store.write(N_("Bank line to be decided again")) as unit:
            _acquire_bank_lock(unit)
            self._revert_matches_and_refunds(unit, _load_line_matches(unit, line_id))

    def forget(self, line_id: int) -> None:
        """Stop using a line's match in proposals for the same payer or text.

        Raises ``LineNotMatchedError``.
        """
        with self._store.write(N_("Payer or text no longer remembered")) as unit:
            for match in _load_line_matches(unit, line_id):
                match.is_remembered = False

    def _undo_matches(self, unit: WriteUnit, values: Mapping[str, Any]) -> None:
        _acquire_bank_lock(unit)
        query = select(BankMatch).where(BankMatch.id.between(values["first_id"], values["last_id"]))
        if not (matches := unit.session.scalars(query).all()):
            raise NothingToUndoError(N_("These lines wait again already."))
        self._revert_matches_and_refunds(unit, matches)

    def _revert_matches_and_refunds(self, unit: WriteUnit, matches: Sequence[BankMatch]) -> None:
        refund_ids = [match.refund_id for match in matches if match.refund_id and match.is_recorded]
        revert_matches(unit, matches, self._today(unit))
        unit.session.flush()
        for refund_id in refund_ids:
            self._withdraw(unit, refund_id)


def revert_matches(unit: WriteUnit, matches: Sequence[BankMatch], today: date) -> None:
    """Revert the effects of bank matches on payments and deposit slips, and delete the matches."""
    query = select(BankMatch.id, BankMatch.payment_id, BankLine.booked_on).join(BankLine)
    endings = unit.session.execute(query.where(BankMatch.kind.in_(BankMatchRecorder.REVERSAL_KINDS))).all()
    match_ids = {match.id for match in matches}
    reversal_dates = {payment_id: day for id_, payment_id, day in endings if id_ not in match_ids}
    open_on, recorded = load_first_unlocked_date(unit.session), []
    for match in matches:
        if match.slip_id is not None and match.typed_on is not None:
            restore_deposit_slip_date(unit, unit.get(DepositSlip, match.slip_id), match.typed_on)
        if match.payment_id is None:
            continue
        if match.is_recorded and match.kind is MatchKind.PAYMENT:
            if match.payment_id in reversal_dates:
                message = N_("The line of {day} says that this payment came back: undo that one first.")
                raise PaymentReversedError(message, day=format_short_date(reversal_dates[match.payment_id]))
            recorded.append(match.payment_id)
        elif match.is_recorded:
            reinstate_payment(unit, unit.get(Payment, match.payment_id), -match.amount)
        elif match.typed_on and match.typed_on >= open_on:
            restore_payment_date(unit, unit.get(Payment, match.payment_id), match.kind, match.typed_on)
    void_payments(unit, recorded, today)
    for match in matches:
        unit.session.delete(match)


def _acquire_bank_lock(unit: WriteUnit) -> None:
    """Lock the association row to serialise concurrent matches and imports."""
    unit.session.execute(select(Association.id).with_for_update())


def _load_line_matches(unit: WriteUnit, line_id: int) -> Sequence[BankMatch]:
    if not (matches := unit.session.scalars(select(BankMatch).where(BankMatch.line_id == line_id)).all()):
        raise LineNotMatchedError(N_("This line is still to be decided."))
    return matches
