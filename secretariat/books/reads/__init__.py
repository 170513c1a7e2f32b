"""The accounts of a period, derived each time that they are asked for."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.reads import association_sheet, standing_locks
from secretariat.association.rules import membership_period
from secretariat.bank.records import BankAccount, BankStatement
from secretariat.base.fields import made_from
from secretariat.books.reads.gaps import gaps
from secretariat.books.reads.lists import cheques_over, dues_over, lines_over, payments_over, totals_twice
from secretariat.books.reads.stories import Stories
from secretariat.books.records import AccountNumber, Handover
from secretariat.books.rows import Accounts, Given, Locking
from secretariat.books.rules.chart import Account
from secretariat.books.rules.entries import Entry, journal, of_period
from secretariat.books.rules.periods import Span, last_quarters, year_in_hand, years_since
from secretariat.dues.reads import invoice_rows
from secretariat.store.attachments import content_of


def accounts(session: Session, span: Span | None, today: date) -> Accounts:
    """Those of a period, or of the year that is most likely wanted; in a constant number of statements."""
    association, stories, locks = association_sheet(session), Stories(session), standing_locks(session)
    every = journal(stories.dues.values(), list(stories.payments.values()), stories.lines.values())
    this_year = membership_period(association.year_kind, association.year_start_month, today)
    years = years_since(every[0].on if every else today, Span(this_year.starts_on, this_year.ends_on))
    until = locks[-1].until if locks else None
    span = span or year_in_hand(today, years, until)
    year = membership_period(association.year_kind, association.year_start_month, span.first_on)
    entries, numbers = of_period(every, *span), account_numbers(session)
    dues, payments, lines = dues_over(session, stories, span), payments_over(stories, span), lines_over(stories, span)
    figures = _fingerprint(entries, numbers)
    return Accounts(
        association=association,
        span=span,
        year=year.label if span == (year.starts_on, year.ends_on) else "",
        today=today,
        years=tuple(years),
        quarters=tuple(last_quarters(today, years[0])),
        entries=tuple(entries),
        members=stories.members,
        numbers=numbers,
        figures=figures,
        payments=payments,
        dues=dues,
        lines=lines,
        totals=totals_twice(session, span, entries, dues, payments),
        gaps=gaps(session, stories, entries, lines, span, today),
        invoices=tuple(
            replace(row, party_id=stories.dues[row.due_id].party_id)
            for row in invoice_rows(session)
            if span.holds(row.issued_on)
        ),
        cheques=cheques_over(stories, span),
        locked_until=until,
        files=tuple(
            made_from(Given, made, is_outdated=made.is_withdrawn or made.figures != figures)
            for made in files_of(session, span)
        ),
        locking=next((made_from(Locking, lock) for lock in locks if lock.until >= span.last_on), None),
    )


def account_numbers(session: Session) -> dict[Account, str]:
    """The number of each account: the usual one, unless the accountant gave another."""
    given = {row.account: row.number for row in session.scalars(select(AccountNumber))}
    return {account: given.get(account, account.value) for account in Account}


def files_of(session: Session, span: Span) -> list[Handover]:
    """The files that were made of just this period, the latest first."""
    query = select(Handover).where(Handover.first_on == span.first_on, Handover.last_on == span.last_on)
    return list(session.scalars(query.order_by(Handover.id.desc())))


def originals(session: Session, span: Span) -> list[tuple[str, bytes]]:
    """The name and the bytes of each file of a bank that tells of a period, as it came; the earliest first."""
    told = (BankStatement.first_on <= span.last_on, BankStatement.last_on >= span.first_on)
    query = select(BankStatement.digest, BankStatement.file_name).join(BankAccount).where(~BankAccount.is_online, *told)
    names = {row[0]: row[1] for row in session.execute(query.order_by(BankStatement.first_on, BankStatement.id))}
    return [(name, content_of(session, digest)) for digest, name in names.items() if digest]


def _fingerprint(entries: Sequence[Entry], numbers: Mapping[Account, str]) -> str:
    digest = hashlib.sha256()
    for entry in entries:
        for post, amount in entry.amounts:
            digest.update(f"{entry.on} {entry.piece} {numbers[post.account]} {post.party_id} {amount:.2f}\n".encode())
    return digest.hexdigest()
