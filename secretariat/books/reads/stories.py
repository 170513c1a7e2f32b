"""Everything that ever happened to money, read once, in the shapes from which entries follow."""

from __future__ import annotations

from datetime import date
from typing import Any

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.association.reads import association_row, standing_locks
from secretariat.association.records import Lock
from secretariat.bank.records import BankAccount, BankLine, BankMatch, BankStatement
from secretariat.bank.rules.kinds import Heading, MatchKind
from secretariat.bank.rules.texts import PAID_OUT
from secretariat.base.text import fold
from secretariat.books.rules.chart import Account
from secretariat.books.rules.entries import (
    Banking,
    Change,
    DueStory,
    Invoiced,
    LineStory,
    Outflow,
    PaymentStory,
    Share,
    Typed,
    account_of,
    statement_piece,
)
from secretariat.dues.records import Allocation, Campaign, Due, DueLine, Invoice, Payment, Refund, Slip
from secretariat.dues.rules import LineKind, PaymentMethod
from secretariat.members.records import Membership, Party

_HELD_IN = {PaymentMethod.CASH: Account.CASH, PaymentMethod.CARD: Account.CARDS}


def _whose(kind: Any) -> Any:
    """Under whom the accounts hold a due or a payment: a merge gives none that is locked to another."""
    return func.coalesce(kind.booked_to, kind.party_id).label("party_id")


class Stories:
    """``dues``, ``payments`` and ``lines`` by id, in a constant number of statements; the ``…_rows`` are their records.

    Lines in another currency are left out. One that was told after its day was locked enters after that lock.
    What is typed stands with its line, or among the ``unseen``.
    """

    def __init__(self, session: Session) -> None:
        self._session = session
        named = select(Party.id, Membership.number, Party.name).outerjoin(Membership, Membership.party_id == Party.id)
        concerned = Party.id.in_(select(_whose(Due))) | Party.id.in_(select(_whose(Payment)))
        found = session.execute(named.where(concerned).order_by(Membership.number))
        self.members = {id_: (number or "", name) for id_, number, name in found}
        self.slip_rows = self._rows(Slip, Slip.cancelled_on.is_(None))
        self.payment_rows = self._rows(Payment)
        self.dues = self._dues()
        self.payments = {id_: self._payment(row) for id_, row in self.payment_rows.items()}
        self._refunds = self._rows(Refund)
        self.refunded = {id_: row.payment_id for id_, row in self._refunds.items()}
        self._share()
        self._locks, self.line_rows = standing_locks(session), self._line_rows()
        self.matches: dict[int, list[Any]] = {}
        for match in self._rows(BankMatch).values():
            self.matches.setdefault(match.line_id, []).append(match)
        self.lines = {id_: self._line(row) for id_, row in self.line_rows.items()}
        self.unseen: list[Typed] = []
        self._tie()

    def _rows(self, kind: Any, *which: Any) -> dict[int, Any]:
        columns = (
            _whose(kind) if each.name == "party_id" and kind in (Due, Payment) else each
            for each in kind.__table__.columns
        )
        return {row.id: row for row in self._session.execute(select(*columns).where(*which).order_by(kind.id))}

    def _dues(self) -> dict[int, DueStory]:
        years = self._rows(Campaign)
        dues = {
            id_: DueStory(
                reference=row.reference,
                party_id=row.party_id,
                name=self.members[row.party_id][1],
                year=years[row.campaign_id].label or str(years[row.campaign_id].year),
                year_on=years[row.campaign_id].starts_on,
                called_on=row.called_on,
                amount=row.amount,
                cancelled_on=row.cancelled_on,
            )
            for id_, row in self._rows(Due).items()
        }
        for line in self._rows(DueLine).values():
            dues[line.due_id].changes.append(Change(line.noted_on, line.amount, line.kind is LineKind.VAT))
        for row in self._rows(Invoice).values():
            dues[row.due_id].invoices.append(Invoiced(row.issued_on, row.number, None if row.cancels_id else row.tax))
        return dues

    def _payment(self, row: Any) -> PaymentStory:
        slip = self.slip_rows.get(row.slip_id)
        return PaymentStory(
            number=row.number,
            amount=row.amount,
            party_id=row.party_id,
            name=self.members[row.party_id][1] if row.party_id else row.payer,
            held_in=Account.CHEQUES if row.deposit_from else _HELD_IN.get(row.method, Account.BANK),
            banking=Banking(slip.deposited_on, slip.number, Account.BANK) if slip else None,
        )

    def _share(self) -> None:
        passing: dict[int, Share] = {}
        for row in self._rows(Allocation, Allocation.begins_on.is_not(None)).values():
            due = self.dues.get(row.due_id)
            party_id = due.party_id if due else self.payment_rows[row.payment_id].party_id
            share = Share(row.due_id, party_id, row.amount, row.begins_on, row.ends_on)
            if not share.counts(share.begins_on):
                passing.setdefault(row.payment_id, share)
                continue
            self.payments[row.payment_id].shares.append(share)
            if due:
                due.shares.append(share)
        for id_, share in passing.items():
            story, row = self.payments[id_], self.payment_rows[id_]
            if row.cancelled_on and not story.shares and (row.ending or story.banking):  # else it was never made
                story.passing = share._replace(amount=row.amount)

    def _tie(self) -> None:
        """Money leaves the account of its line, if that was explained by then: no earlier day is changed."""
        shown: dict[tuple[MatchKind, int], LineStory] = {
            (
                MatchKind.REFUND if each.kind is MatchKind.BOUNCE else each.kind,
                each.payment_id or each.slip_id or each.refund_id,
            ): line
            for id_, line in self.lines.items()
            for each in self.matches.get(id_, ())
        }

        def note(kind: MatchKind, id_: int, typed: Typed) -> None:
            (shown[kind, id_].typed if (kind, id_) in shown else self.unseen).append(typed)

        def left(kind: MatchKind, id_: int, on: date) -> Account | None:
            line = shown.get((kind, id_))
            return None if line is None or line.waits(on) else line.account

        for id_, row in self.slip_rows.items():
            note(MatchKind.SLIP, id_, Typed(row.number, row.deposited_on, row.total, Account.BANK))
        for id_, row in self._refunds.items():
            story, on = self.payments[row.payment_id], row.refunded_on
            account = left(MatchKind.CREDIT, id_, on) or _HELD_IN.get(row.method, Account.BANK)
            story.refunds.append(Outflow(on, row.amount, account))
            story.passing = story.passing and story.passing._replace(amount=story.passing.amount - row.amount)
            note(MatchKind.CREDIT, id_, Typed(story.number, on, -row.amount, account))
        for id_, story in self.payments.items():
            note(MatchKind.PAYMENT, id_, Typed(story.number, story.came_on, story.amount, story.held_in))
            if self.payment_rows[id_].cancelled_on is not None:
                day, rest = story.went_on or date.max, story.amount - story.refunded_by(date.max)
                story.taken_from = left(MatchKind.REFUND, id_, day)
                note(MatchKind.REFUND, id_, Typed(story.number, story.went_on, -rest, story.leaves(day)))

    def _line_rows(self) -> dict[int, Any]:
        session = self._session
        query = (
            select(
                BankLine.id,
                BankLine.booked_on,
                BankLine.amount,
                BankLine.text,
                BankLine.payer,
                BankAccount.name,
                BankAccount.is_online,
                BankStatement.file_name,
            )
            .join(BankAccount, BankAccount.id == BankLine.account_id)
            .join(BankStatement, BankStatement.id == BankLine.statement_id)
            .where(BankAccount.currency.in_(("", association_row(session).currency)))
            .order_by(BankLine.booked_on, BankLine.id)
        )
        return {row.id: row for row in session.execute(query)}

    def _line(self, row: Any) -> LineStory:
        """Also tells the payments that it explains when they reached the bank."""
        account, matches = Account.CARDS if row.is_online else Account.BANK, self.matches.get(row.id, ())
        on = Lock.day_of_line(self._locks, row.id, row.booked_on)
        explained_on = max([on, *(match.counts_on or on for match in matches)])
        for match in matches:
            if match.kind is MatchKind.PAYMENT:
                payment = self.payments[match.payment_id]
                if payment.banking is None or explained_on < payment.banking.on:
                    payment.banking = Banking(explained_on, statement_piece(on), account)
        own = [
            # HelloAsso tells no line for what it pays out: that leaves the account which its payments came to.
            (
                Account.CARDS
                if each.heading is Heading.TRANSFER and PAID_OUT.search(fold(row.text))
                else Account.EVENTS
                if each.registration_id  # a place that is paid back is no expense
                else account_of(each.heading, each.amount),
                each.amount,
            )
            for each in matches
            if each.kind in (MatchKind.CLASSED, MatchKind.IGNORED)
        ]
        return LineStory(
            on=on,
            explained_on=explained_on if matches else None,
            amount=row.amount,
            text=row.text or row.payer,
            account=account,
            parts=own,
        )
