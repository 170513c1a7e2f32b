"""Import and remove bank statements, and match their lines with payments, refunds and categories."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path
from typing import Any

from sqlalchemy import func, select
from sqlalchemy.orm import InstrumentedAttribute

from secretariat.core.errors import NotFoundError, OperationCancelledError, UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import collapse_spaces, normalize
from secretariat.db.change_journal import RowChange
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.accounting.bank_matches import (
    UNMATCH_ACTION,
    acquire_bank_lock,
    apply_bank_date_to_deposit_slip,
    apply_bank_date_to_payment,
    build_payment_received_filter,
    revert_matches_and_refunds,
)
from secretariat.features.accounting.models import BankLayout, BankLine, BankMatch, BankStatement
from secretariat.features.accounting.rules.bank_lines import CHEQUE_PATTERN, REVERSAL_KINDS, MatchKind
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.association.models import Association
from secretariat.features.association.queries import load_currency, load_first_unlocked_date, load_year_starting_in
from secretariat.features.bank import queries
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.importing import StatementImporter, UnansweredImportQuestionError
from secretariat.features.bank.queries import get_shared_line_ids, reconciliation_lines
from secretariat.features.bank.queries.matching_context import iter_uncalled_dues_plans, select_bank_movements
from secretariat.features.bank.queries.reconciliation_lines import load_unmatched_dates
from secretariat.features.bank.rows import AccountFinding, BankImportResult, BankOverview, ReconciliationLineRow
from secretariat.features.bank.rules.line_text_parsing import extract_payer_name
from secretariat.features.bank.rules.matching_types import BankLineShare, BankMatchProposal, BankMovement
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries import load_open_charges
from secretariat.features.dues.rules import OverAllocationError, split_payment
from secretariat.features.dues.service.due_creation import insert_planned_dues
from secretariat.features.dues.service.payments import insert_payments
from secretariat.features.finance.mutations import refund_credit as create_credit_refund
from secretariat.features.finance.models import Account, DepositSlip, Payment, Refund
from secretariat.features.finance.mutations import reverse_payment
from secretariat.features.finance.rules import PaymentMethod, PaymentReversal
from secretariat.features.members.models import Party
from secretariat.formats.sandboxed_readers import open_statement

_BATCH_SIZE = 5_000


class AlreadyMatchedError(UserError):
    """Raised when another workstation has already matched the line or its target."""


class BankMatchRecorder:
    """Validate and apply the bank matches of one action.

    Raises ``AlreadyMatchedError``, ``ValidationError``, or ``UserError`` if a line no longer exists.
    """

    def __init__(self, unit: WriteUnit, commands: Sequence[MatchLine], today: date) -> None:
        self._unit, self._commands, self._today = unit, commands, today
        self._currency, self._open_on = load_currency(unit.session), load_first_unlocked_date(unit.session)
        self.lines: dict[int, BankMovement] = {}
        self._foreign: set[int] = set()
        self._claimed: set[object] = set()
        for condition in _iter_id_filters(BankLine.id, (command.line_id for command in commands)):
            done = select(BankLine.booked_on, BankMatch.matched_by).join(BankMatch).where(condition)
            if (existing := unit.session.execute(done.limit(1)).first()) is not None:
                message = N_("The line of {day} was explained meanwhile, by {name}: look at the list again.")
                raise AlreadyMatchedError(message, day=format_short_date(existing[0]), name=existing[1])
            for *line, currency in unit.session.execute(select_bank_movements(Account.currency).where(condition)):
                self.lines[line[0]] = BankMovement(*line)
                self._foreign.update(() if currency in ("", self._currency.code) else line[:1])
        if len(self.lines) != len(commands):
            raise NotFoundError(N_("This line is no longer there, or was named twice: look at the list again."))
        newcomers = {
            share.party_id: share.amount for command in commands for share in command.shares if share.is_called
        }
        for campaign, plan in iter_uncalled_dues_plans(unit.session, today) if newcomers else ():
            priced = (due for (party_id, price), due in plan.by_price.items() if newcomers.get(party_id) == price)
            if new_dues := (*(due for due in plan.dues if due.party_id in newcomers), *priced):
                first = min(
                    map(self._compute_accounting_date, self.lines.values())
                )  # so that no payment predates its due
                insert_planned_dues(
                    unit, campaign, replace(plan, dues=new_dues), min(max(first, campaign.called_on), today)
                )
        parties = {share.party_id for command in commands for share in command.shares if share.party_id}
        for condition in _iter_id_filters(Due.party_id, parties):  # lock first: another workstation may be paying them
            unit.session.execute(select(Due.id).where(condition).order_by(Due.id).with_for_update())
        self._charges = load_open_charges(unit.session, parties if len(parties) < _BATCH_SIZE else None)

    def apply(self) -> list[dict[str, Any]]:
        """Record the payments, reversals and refunds, and return the ``BankMatch`` rows to insert."""
        rows: list[dict[str, Any]] = []
        new: list[tuple[dict[str, Any], RecordPayment]] = []
        for command in self._commands:
            line, first = self.lines[command.line_id], len(rows)
            self._check_shares(line, command.shares)
            paying = [part for part in command.shares if part.kind is MatchKind.PAYMENT and part.payment_id is None]
            if paying:
                payment = self._build_payment(line, paying)
                rows.append(
                    self._build_match_row(line, 0, BankLineShare(MatchKind.PAYMENT, payment.amount), is_recorded=True)
                )
                new.append((rows[-1], payment))
            for share in command.shares:
                if share.kind is MatchKind.CREDIT:
                    refunded = share._replace(payment_id=None, refund_id=self._get_or_create_refund(line, share))
                    rows.append(
                        self._build_match_row(line, len(rows) - first, refunded, is_recorded=share.refund_id is None)
                    )
                elif share not in paying:
                    rows.append(
                        self._build_match_row(
                            line, len(rows) - first, share, is_recorded=self._apply_share(line, share)
                        )
                    )
                    rows[-1]["typed_on"] = self._apply_bank_date(line, share)
        ids = insert_payments(self._unit, [payment for _row, payment in new], self._today) if new else []
        for (row, payment), id_ in zip(new, ids, strict=True):
            row["payment_id"] = id_
            for due_id in (payment.allocation or ()) if payment.party_id is None else ():
                self._unit.touch(self._unit.get(Due, due_id))  # the payment itself names no member
        return rows

    def _build_match_row(
        self, line: BankMovement, rank: int, share: BankLineShare, *, is_recorded: bool
    ) -> dict[str, Any]:
        return BankMatch.column_values(share) | {
            "line_id": line.id,
            "rank": rank,
            "is_recorded": is_recorded,
            "matched_by": self._unit.actor,
            "matched_on": self._today,
            "typed_on": None,
            "counts_on": self._open_on if line.booked_on < self._open_on else None,
        }

    def _compute_accounting_date(self, line: BankMovement) -> date:
        """Return the line's date, or the first unlocked date if later, but never after today."""
        return min(max(line.booked_on, self._open_on), self._today)

    def _get_or_create_refund(self, line: BankMovement, share: BankLineShare) -> int:
        """Return the id of the share's existing refund, or of a newly recorded one."""
        if share.refund_id is not None:
            refund, match_filter = self._unit.get(Refund, share.refund_id), BankMatch.refund_id == share.refund_id
            self._check_and_claim_target(
                share, self._unit.get(Payment, refund.payment_id).number, -refund.amount, match_filter, None
            )
            return refund.id
        method = PaymentMethod.CARD if line.is_online else PaymentMethod.TRANSFER
        try:
            return create_credit_refund(
                self._unit, share.payment_id or 0, -share.amount, self._compute_accounting_date(line), method
            ).id
        except ValidationError as error:
            raise ValidationError({"shares": error.errors["amount"]}) from error

    def _apply_bank_date(self, line: BankMovement, share: BankLineShare) -> date | None:
        unit, day = self._unit, min(line.booked_on, self._today)
        if share.slip_id is not None:
            return apply_bank_date_to_deposit_slip(unit, unit.get(DepositSlip, share.slip_id), day, self._open_on)
        if share.payment_id is None:
            return None
        return apply_bank_date_to_payment(unit, unit.get(Payment, share.payment_id), share.kind, day, self._open_on)

    def _check_shares(self, line: BankMovement, shares: Sequence[BankLineShare]) -> None:
        if rest := line.amount - sum(share.amount for share in shares):
            raise _build_shares_error(
                N_("{rest} are left to share: the amounts must add up to the line."), rest=self._format_amount(rest)
            )
        if line.id in self._foreign and any(
            share.kind not in (MatchKind.CLASSED, MatchKind.IGNORED) for share in shares
        ):
            raise _build_shares_error(N_("This account is kept in another currency than the dues: class the line."))

    def _build_payment(self, line: BankMovement, shares: Sequence[BankLineShare]) -> RecordPayment:
        """Build one payment for all members of a line; a surplus becomes credit only for a single member."""
        parties = {share.party_id or 0 for share in shares}
        parts: defaultdict[int, Decimal] = defaultdict(Decimal)
        for share in sorted(shares, key=lambda item: item.due_id is None):
            party_id = share.party_id or 0
            charges = self._charges.get(party_id, ())
            try:
                allocation = split_payment(
                    share.amount, charges, {share.due_id: share.amount} if share.due_id else None
                )
            except OverAllocationError as error:
                raise ValidationError({"shares": error}) from error
            if allocation.rest:
                name = self._unit.get(Party, party_id).name
                if len(parties) > 1:
                    owed = self._format_amount(share.amount - allocation.rest)
                    raise _build_shares_error(N_("{name} owes {owed} only: lower its share."), name=name, owed=owed)
            self._charges[party_id] = tuple(
                replace(charge, paid=charge.paid + allocation.parts.get(charge.id, 0)) for charge in charges
            )
            for due_id, part in allocation.parts.items():
                parts[due_id] += part
        is_one, is_cheque = len(parties) == 1, CHEQUE_PATTERN.search(normalize(line.text))
        method = PaymentMethod.CARD if line.is_online else PaymentMethod.CHEQUE if is_cheque else PaymentMethod.TRANSFER
        return RecordPayment(
            party_id=shares[0].party_id if is_one else None,
            payer="" if is_one else extract_payer_name(line) or "?",
            paid_on=self._compute_accounting_date(line),
            amount=sum((share.amount for share in shares), Decimal(0)),
            method=method,
            reference=collapse_spaces(line.reference or line.text),
            allocation=parts,
            keep_credit=True,
        )

    def _apply_share(self, line: BankMovement, share: BankLineShare) -> bool:
        """Check a share against its deposit slip or payment; return whether it reversed that payment."""
        if share.slip_id is not None:
            deposit_slip = self._unit.get(DepositSlip, share.slip_id)
            self._check_and_claim_target(
                share,
                deposit_slip.number,
                deposit_slip.total,
                BankMatch.slip_id == deposit_slip.id,
                deposit_slip.cancelled_on,
            )
        if share.payment_id is None:
            return False
        payment, is_ending = self._unit.get(Payment, share.payment_id), share.kind in REVERSAL_KINDS
        match_filter = (BankMatch.payment_id == payment.id) & BankMatch.kind.in_(
            REVERSAL_KINDS if is_ending else (share.kind,)
        )
        read = self._unit.session.scalar
        is_received = read(select(build_payment_received_filter()).select_from(Payment).where(Payment.id == payment.id))
        amount = payment.amount
        if is_ending:
            amount = (read(select(func.sum(Refund.amount)).where(Refund.payment_id == payment.id)) or 0) - amount
        self._check_and_claim_target(
            share, payment.number, amount, match_filter, None if is_received else payment.cancelled_on
        )
        if not is_received:
            raise _build_shares_error(
                N_("The cheque {number} is kept: first note that it went to the bank."), number=payment.number
            )
        if not is_ending:
            if payment.slip_id is not None:
                raise _build_shares_error(
                    N_("The payment {number} is on a slip: match the slip."), number=payment.number
                )
            return False
        if max(line.booked_on, self._open_on) < payment.paid_on:
            raise _build_shares_error(N_("The payment {number} was received after this line."), number=payment.number)
        if payment.cancelled_on is not None:
            return False
        reason = _("Returned unpaid by the bank") if share.kind is MatchKind.BOUNCE else _("Refunded")
        ending = PaymentReversal.BOUNCED if share.kind is MatchKind.BOUNCE else PaymentReversal.REFUNDED
        reverse_payment(self._unit, payment, reason, self._today, self._compute_accounting_date(line), ending)
        return True

    def _check_and_claim_target(
        self, share: BankLineShare, number: str, amount: Decimal, match_filter: Any, cancelled_on: date | None
    ) -> None:
        key = (number, share.kind in REVERSAL_KINDS, share.refund_id)
        if key in self._claimed or self._unit.session.scalar(select(BankMatch.id).where(match_filter).limit(1)):
            raise AlreadyMatchedError(N_("{number} has its line already: look at the list again."), number=number)
        self._claimed.add(key)
        if cancelled_on is not None:
            raise _build_shares_error(N_("{number} was cancelled meanwhile: look at the list again."), number=number)
        if share.amount != amount:
            raise _build_shares_error(
                N_("{number} is of another amount: {amount}."), number=number, amount=self._format_amount(abs(amount))
            )

    def _format_amount(self, amount: Decimal) -> str:
        return format_money(amount, self._currency)


def _build_shares_error(message: str, **values: object) -> ValidationError:
    return ValidationError({"shares": UserError(message, **values)})


def _iter_id_filters(column: InstrumentedAttribute[int], ids: Iterable[int]) -> Iterator[Any]:
    """Yield ``IN`` conditions for the ids, in batches within the database's parameter limit."""
    wanted = sorted(ids)
    return (column.in_(wanted[start : start + _BATCH_SIZE]) for start in range(0, len(wanted), _BATCH_SIZE))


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
        with self._store.read() as unit:
            period = None if year is None else load_year_starting_in(unit.session, year)
            conditions = () if period is None else (BankLine.booked_on.between(period.starts_on, period.ends_on),)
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


class LineStillMatchedError(UserError):
    """Raised when removing a statement would delete a matched or categorised line."""


class SharedLinesError(UserError):
    """Raised when undoing an import would delete lines that a later file also contains."""


def delete_statement(unit: WriteUnit, statement: BankStatement) -> None:
    """Delete a statement and its lines, moving shared lines to another statement that contains them.

    Deleting an account's last statement also deletes the account. Raises ``LineStillMatchedError``.
    """
    session = unit.session
    # serialise with concurrent matches and imports
    session.execute(select(Association.id).with_for_update())
    others = select(BankStatement).filter_by(account_id=statement.account_id).where(BankStatement.id != statement.id)
    new_owners = {
        id_: other for other in session.scalars(others.order_by(BankStatement.id)) for id_ in get_shared_line_ids(other)
    }
    in_statement = BankLine.statement_id == statement.id
    matched_ids = set(session.scalars(select(BankMatch.line_id).join(BankLine).where(in_statement)))
    for line in session.scalars(select(BankLine).where(in_statement).order_by(BankLine.id)).all():
        if (new_owner := new_owners.get(line.id)) is not None and new_owner.shared is not None:
            line.statement_id, line.fingerprint = (
                new_owner.id,
                new_owner.shared["prints"].get(str(line.id), line.fingerprint),
            )
        elif line.id in matched_ids:
            message = N_("The line “{text}” of {day} is explained: first have it decided again.")
            raise LineStillMatchedError(message, text=line.text, day=format_short_date(line.booked_on))
        else:
            session.delete(line)
    for layout in session.scalars(select(BankLayout).filter_by(layout=statement.layout)).all():
        layout.answers = {}  # a wrong answer may be the reason for the removal
    session.flush()
    unit.delete(statement)
    if session.scalar(others.limit(1)) is None:
        for layout in session.scalars(select(BankLayout).filter_by(account_id=statement.account_id)).all():
            layout.account_id = None
        session.flush()
        unit.delete(unit.get(Account, statement.account_id))


def check_no_shared_lines(unit: WriteUnit, changes: Sequence[RowChange]) -> None:
    """Raise ``SharedLinesError`` if undoing an import would delete lines that a later file contains."""
    blocks = [change for change in changes if change.table == BankLine.__tablename__ and change.operation == "block"]
    if unit.kind != "undo" or not blocks:
        return
    undone_ids = {change.first_id for change in changes if change.table == BankStatement.__tablename__}
    for later in unit.session.scalars(select(BankStatement).where(BankStatement.id.not_in(undone_ids))):
        id_ranges = (later.shared or {}).get("runs", ())
        if any(first <= block.last_id and block.first_id <= last for first, last in id_ranges for block in blocks):
            message = N_("“{file}” holds some of these lines too. Remove the file in “Bank”, “Files”: they stay.")
            raise SharedLinesError(message, file=later.file_name)


_MAX_PLAUSIBLE_AGE = timedelta(days=548)  # the accounts of a year are closed within six months of its end


class _DryRunRollbackError(OperationCancelledError):
    """Raised to roll back the transaction of a dry run."""


class BankService(ReconciliationActions):
    """Import bank statements and HelloAsso payments without duplicates, and match their lines."""

    accounts = query_method(queries.load_bank_accounts)
    statements = query_method(queries.load_bank_statements)
    lines = query_method(queries.load_bank_lines)
    unmatched_dates = query_method(load_unmatched_dates)

    def remove_statement(self, statement_id: int) -> None:
        """Delete a bank statement and its lines, except those that another file also contains.

        Raises ``LineStillMatchedError``, or ``UserError`` for lines in a locked period.
        """
        with self._store.write("") as unit:
            statement = unit.get(BankStatement, statement_id)
            unit.label(N_("Bank statement “{file}” removed"), file=statement.file_name)
            delete_statement(unit, statement)

    def statement_issues(self) -> tuple[AccountFinding, ...]:
        """Return the gaps and inconsistencies in the statements of all accounts."""
        with self._store.read() as unit:
            return tuple(queries.iter_statement_issues(unit.session))

    def set_balance(self, statement_id: int, closing: Decimal) -> None:
        """Set the closing balance of a statement whose file had none."""
        with self._store.write(N_("Balance of the statement typed")) as unit:
            statement = unit.get(BankStatement, statement_id)
            statement.closing, statement.closing_on = closing, statement.last_on

    def import_file(
        self,
        source: Path | bytes,
        *,
        file_name: str = "",
        answers: Mapping[str, str] | None = None,
        account_id: int | None = None,
        adds_account: bool = False,
        dry_run: bool = False,
        progress: Progress | None = None,
    ) -> BankImportResult:
        """Import the new lines of a bank file, all or none; a dry run only reports the result.

        Raises ``UnansweredImportQuestionError`` or ``AmbiguousAccountError`` if the user must decide something,
        ``UserError`` for an unreadable or inconsistent file, and ``InfrastructureError``. Can be cancelled through
        ``progress``.
        """
        from secretariat.formats.table_reader import read_import_file

        progress = progress or Progress()
        name = file_name or (source.name if isinstance(source, Path) else "?")
        with self._store.read() as unit:
            remembered = queries.load_layout_answers(unit.session)
        content = read_import_file(source, progress) if isinstance(source, Path) else source
        file = open_statement(content, file_name=name, answers=answers, remembered=remembered, progress=progress)
        if file.question is not None:
            raise UnansweredImportQuestionError(file.question)
        try:
            with self._store.write(N_("Bank statement “{file}” imported"), file=name) as write:
                importer = StatementImporter(write, file, name, account_id=account_id, may_add_account=adds_account)
                results = importer.import_lines(progress, (answers or {}).get("twins", ""))
                importer.store_original(content)
                importer.remember_answers(answers or {})
                write.session.flush()
                findings, long_ago = (
                    tuple(queries.iter_statement_issues(write.session)),
                    write.now.date() - _MAX_PLAUSIBLE_AGE,
                )
                if dry_run:
                    raise _DryRunRollbackError
        except _DryRunRollbackError:
            pass
        last_on = max((result.last_on for result in results if result.last_on and result.added_count), default=date.max)
        return BankImportResult(
            file_name=name,
            statements=results,
            is_doubled=file.is_doubled,
            is_written=not dry_run,
            findings=findings,
            stale_on=last_on if last_on < long_ago else None,
        )
