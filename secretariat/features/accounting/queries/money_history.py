"""Load the full history of dues, payments and bank lines, from which accounting entries are derived."""

from __future__ import annotations

from datetime import date
from typing import Any

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.text_normalization import normalize
from secretariat.features.accounting.models import BankLine, BankMatch, BankStatement
from secretariat.features.accounting.rules.bank_lines import PAYOUT_PATTERN, BankCategory, MatchKind
from secretariat.features.accounting.rules.chart_of_accounts import LedgerAccount
from secretariat.features.accounting.rules.journal_entries import (
    BankLineHistory,
    DatedAllocation,
    DueAmountChange,
    DueHistory,
    DueInvoiceEvent,
    FundsArrival,
    PaymentHistory,
    RecordedMovement,
    RefundOutflow,
    format_statement_voucher,
    get_category_account,
)
from secretariat.features.association.models import PeriodLock
from secretariat.features.association.queries import load_active_locks, load_association
from secretariat.features.dues.models import Campaign, Due
from secretariat.features.finance.models import (
    Account,
    DepositSlip,
    Invoice,
    Payment,
    ReceivableAdjustment,
    Refund,
)
from secretariat.features.finance.rules import AccountKind, AdjustmentKind, PaymentMethod
from secretariat.features.members.models import Membership, Party

_ACCOUNT_BY_METHOD = {PaymentMethod.CASH: LedgerAccount.CASH, PaymentMethod.CARD: LedgerAccount.CARDS}


def _booked_party_column(kind: Any) -> Any:
    """Return the column for the party that a due or payment is booked to; merges do not move locked ones."""
    return func.coalesce(kind.booked_to, kind.party_id).label("party_id")


class MoneyHistory:
    """Load ``dues``, ``payments`` and ``lines`` by id in a constant number of SQL statements.

    The ``…_rows`` attributes hold the raw records. Lines in another currency are excluded, and a line imported after
    its date was locked is booked after the lock. Each recorded movement is attached to its bank line, or listed in
    ``unmatched``.
    """

    def __init__(self, session: Session) -> None:
        self._session = session
        named = select(Party.id, Membership.number, Party.name).outerjoin(Membership, Membership.party_id == Party.id)
        concerned = Party.id.in_(select(_booked_party_column(Due))) | Party.id.in_(
            select(_booked_party_column(Payment))
        )
        rows = session.execute(named.where(concerned).order_by(Membership.number))
        self.members = {id_: (number or "", name) for id_, number, name in rows}
        self.deposit_slip_rows = self._load_rows(DepositSlip, DepositSlip.cancelled_on.is_(None))
        self.payment_rows = self._load_rows(Payment)
        self.dues = self._load_dues()
        self.payments = {id_: self._build_payment(row) for id_, row in self.payment_rows.items()}
        self._refunds = self._load_rows(Refund)
        self.refunded = {id_: row.payment_id for id_, row in self._refunds.items()}
        self._attach_allocations()
        self._locks, self.line_rows = load_active_locks(session), self._load_line_rows()
        self.matches: dict[int, list[Any]] = {}
        for match in self._load_rows(BankMatch).values():
            self.matches.setdefault(match.line_id, []).append(match)
        self.lines = {id_: self._build_line(row) for id_, row in self.line_rows.items()}
        self.unmatched: list[RecordedMovement] = []
        self._link_movements_to_lines()

    def _load_rows(self, kind: Any, *conditions: Any) -> dict[int, Any]:
        columns = (
            _booked_party_column(kind) if column.name == "party_id" and kind in (Due, Payment) else column
            for column in kind.__table__.columns
        )
        return {row.id: row for row in self._session.execute(select(*columns).where(*conditions).order_by(kind.id))}

    def _load_dues(self) -> dict[int, DueHistory]:
        years = self._load_rows(Campaign)
        dues = {
            id_: DueHistory(
                reference=row.reference,
                party_id=row.party_id,
                name=self.members[row.party_id][1],
                year=years[row.campaign_id].label or str(years[row.campaign_id].year),
                year_on=years[row.campaign_id].starts_on,
                called_on=row.called_on,
                amount=row.amount,
                cancelled_on=row.cancelled_on,
            )
            for id_, row in self._load_rows(Due).items()
        }
        for line in self._load_rows(ReceivableAdjustment).values():
            dues[line.due_id].changes.append(
                DueAmountChange(line.noted_on, line.amount, line.kind is AdjustmentKind.VAT)
            )
        for row in self._load_rows(Invoice).values():
            dues[row.due_id].invoices.append(
                DueInvoiceEvent(row.issued_on, row.number, None if row.cancels_id else row.tax)
            )
        return dues

    def _build_payment(self, row: Any) -> PaymentHistory:
        deposit_slip = self.deposit_slip_rows.get(row.slip_id)
        return PaymentHistory(
            number=row.number,
            amount=row.amount,
            party_id=row.party_id,
            name=self.members[row.party_id][1] if row.party_id else row.payer,
            held_in=LedgerAccount.CHEQUES
            if row.deposit_from
            else _ACCOUNT_BY_METHOD.get(row.method, LedgerAccount.BANK),
            banking=FundsArrival(deposit_slip.deposited_on, deposit_slip.number, LedgerAccount.BANK)
            if deposit_slip
            else None,
        )

    def _attach_allocations(self) -> None:
        same_day: dict[int, DatedAllocation] = {}
        for row in self._load_rows(Allocation, Allocation.begins_on.is_not(None)).values():
            due = self.dues.get(row.due_id)
            party_id = due.party_id if due else self.payment_rows[row.payment_id].party_id
            share = DatedAllocation(row.due_id, party_id, row.amount, row.begins_on, row.ends_on)
            if not share.is_effective_on(share.begins_on):
                same_day.setdefault(row.payment_id, share)
                continue
            self.payments[row.payment_id].shares.append(share)
            if due:
                due.shares.append(share)
        for id_, share in same_day.items():
            payment, row = self.payments[id_], self.payment_rows[id_]
            # otherwise it was a mistake
            if row.cancelled_on and not payment.shares and (row.ending or payment.banking):
                payment.same_day_share = share._replace(amount=row.amount)

    def _link_movements_to_lines(self) -> None:
        """Attach each recorded movement to its bank line.

        A refund uses the line's account only if the line was matched by then, so that earlier dates never change.
        """
        lines_by_target: dict[tuple[MatchKind, int], BankLineHistory] = {
            (
                MatchKind.REFUND if match.kind is MatchKind.BOUNCE else match.kind,
                match.payment_id or match.slip_id or match.refund_id,
            ): line
            for id_, line in self.lines.items()
            for match in self.matches.get(id_, ())
        }

        def attach(kind: MatchKind, id_: int, movement: RecordedMovement) -> None:
            (lines_by_target[kind, id_].movements if (kind, id_) in lines_by_target else self.unmatched).append(
                movement
            )

        def find_source_account(kind: MatchKind, id_: int, on: date) -> LedgerAccount | None:
            line = lines_by_target.get((kind, id_))
            return None if line is None or line.is_unmatched_on(on) else line.account

        for id_, row in self.deposit_slip_rows.items():
            attach(MatchKind.SLIP, id_, RecordedMovement(row.number, row.deposited_on, row.total, LedgerAccount.BANK))
        for id_, row in self._refunds.items():
            payment, on = self.payments[row.payment_id], row.refunded_on
            account = find_source_account(MatchKind.CREDIT, id_, on) or _ACCOUNT_BY_METHOD.get(
                row.method, LedgerAccount.BANK
            )
            payment.refunds.append(RefundOutflow(on, row.amount, account))
            payment.same_day_share = payment.same_day_share and payment.same_day_share._replace(
                amount=payment.same_day_share.amount - row.amount
            )
            attach(MatchKind.CREDIT, id_, RecordedMovement(payment.number, on, -row.amount, account))
        for id_, payment in self.payments.items():
            attach(
                MatchKind.PAYMENT,
                id_,
                RecordedMovement(payment.number, payment.received_on, payment.amount, payment.held_in),
            )
            if self.payment_rows[id_].cancelled_on is not None:
                day, rest = payment.reversed_on or date.max, payment.amount - payment.refunded_by(date.max)
                payment.taken_from = find_source_account(MatchKind.REFUND, id_, day)
                attach(
                    MatchKind.REFUND,
                    id_,
                    RecordedMovement(payment.number, payment.reversed_on, -rest, payment.get_reversal_account(day)),
                )

    def _load_line_rows(self) -> dict[int, Any]:
        session = self._session
        query = (
            select(
                BankLine.id,
                BankLine.booked_on,
                BankLine.amount,
                BankLine.text,
                BankLine.payer,
                Account.name,
                (Account.kind == AccountKind.ONLINE).label("is_online"),
                BankStatement.file_name,
            )
            .join(Account, Account.id == BankLine.account_id)
            .join(BankStatement, BankStatement.id == BankLine.statement_id)
            .where(Account.currency.in_(("", load_association(session).currency)))
            .order_by(BankLine.booked_on, BankLine.id)
        )
        return {row.id: row for row in session.execute(query)}

    def _build_line(self, row: Any) -> BankLineHistory:
        """Build a bank line's history, and set the banking date of the payments matched with it."""
        account, matches = LedgerAccount.CARDS if row.is_online else LedgerAccount.BANK, self.matches.get(row.id, ())
        on = PeriodLock.compute_accounting_date(self._locks, row.id, row.booked_on)
        matched_on = max([on, *(match.counts_on or on for match in matches)])
        for match in matches:
            if match.kind is MatchKind.PAYMENT:
                payment = self.payments[match.payment_id]
                if payment.banking is None or matched_on < payment.banking.on:
                    payment.banking = FundsArrival(matched_on, format_statement_voucher(on), account)
        categorised_parts = [
            # HelloAsso exports have no payout line, so credit the account that received its payments.
            (
                LedgerAccount.CARDS
                if match.heading is BankCategory.TRANSFER and PAYOUT_PATTERN.search(normalize(row.text))
                else LedgerAccount.EVENTS
                if match.registration_id  # a ticket refund is not an expense
                else get_category_account(match.heading, match.amount),
                match.amount,
            )
            for match in matches
            if match.kind in (MatchKind.CLASSED, MatchKind.IGNORED)
        ]
        return BankLineHistory(
            on=on,
            matched_on=matched_on if matches else None,
            amount=row.amount,
            text=row.text or row.payer,
            account=account,
            parts=categorised_parts,
        )
