"""Load what the page « Opérations » shows, and save what its forms add to the commands of the book."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import date
from decimal import Decimal
from pathlib import Path
from zoneinfo import ZoneInfo

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date, join_details
from secretariat.core.name_matching import NameChoice
from secretariat.db.attachments import read_attachment_file
from secretariat.db.column_types import Cents
from secretariat.features.accounts_tab.transaction_rows import (
    VAT_ROW_ID,
    BookChoices,
    BookLine,
    BookListing,
    BookOverview,
)
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.queries import (
    load_association,
    load_currency,
    load_financial_years,
    load_first_unlocked_date,
    load_today,
)
from secretariat.features.dues.queries import load_payer_rows
from secretariat.features.dues.queries.season_periods import load_period
from secretariat.features.events.models import Event
from secretariat.features.ledger.commands import ReceiptFile, SaveTransaction
from secretariat.features.ledger.conversion_notes import load_conversion_notes
from secretariat.features.ledger.models import (
    Account,
    Invoice,
    ReceivableAdjustment,
    Split,
    Transaction,
    VatLiability,
)
from secretariat.features.ledger.mutations import add_receivable
from secretariat.features.ledger.queries.accounts import (
    load_account_balances,
    load_account_rows,
    load_category_rows,
    load_default_account_id,
)
from secretariat.features.ledger.queries.allocations import is_booked, select_splits
from secretariat.features.ledger.queries.entries import load_accounting_basis, load_entries, load_money_held
from secretariat.features.ledger.queries.receivables import load_receivable_rows
from secretariat.features.ledger.queries.transactions import load_transaction_rows
from secretariat.features.ledger.rows.book import (
    ReceivableFilter,
    ReceivableRow,
    SplitRow,
    TransactionFilter,
    TransactionRow,
)
from secretariat.features.ledger.rules.entries import TargetKind
from secretariat.features.ledger.rules.kinds import (
    ZERO,
    AccountKind,
    AdjustmentKind,
    BookFigure,
    CategoryKind,
    ReceivableKind,
)
from secretariat.features.ledger.rules.periods import DAY, AccountingPeriod
from secretariat.features.ledger.service import LedgerService, record_typed_transaction
from secretariat.features.members.queries.membership_cards import load_card_contacts

_Sides = Mapping[int | None, CategoryKind]


def load_book_listing(session: Session, chosen: TransactionFilter, today: date) -> BookListing:
    """Load the lines that match a filter, latest first."""
    sides: _Sides = {category.id: category.kind for category in load_category_rows(session)}
    lines = tuple(
        BookLine(row.id, row.search_key, row, *_divide_share(row, chosen, sides))
        for row in load_transaction_rows(session, chosen)
    )

    has_only_dates = chosen == TransactionFilter(first_on=chosen.first_on, last_on=chosen.last_on, basis=chosen.basis)
    if has_only_dates:
        # Like the report, stop today: an advance is no income until its season has really started.
        return BookListing(
            lines=lines,
            cleared_balance=None,
            held_at_start=load_money_held(session, min(chosen.first_on - DAY, today)) if chosen.first_on else ZERO,
            held_at_end=load_money_held(session, min(chosen.last_on or today, today)),
        )

    cleared_balance = None
    account = None if chosen.account_id is None else session.get(Account, chosen.account_id)
    if account is not None and account.kind is not AccountKind.CHEQUES:
        cleared_balance = _load_cleared_balance(session, account.id)
    return BookListing(lines=lines, cleared_balance=cleared_balance)


def _divide_share(row: TransactionRow, chosen: TransactionFilter, sides: _Sides) -> tuple[Decimal, Decimal]:
    """Return a row's share as (income, expense): by direction on one account, otherwise by the side of its category."""
    if chosen.account_id is not None or chosen.figure not in (None, BookFigure.RESULT):
        return max(row.share, ZERO), max(ZERO - row.share, ZERO)

    splits = [split for split in row.splits if _is_chosen(split, chosen, sides)]
    expenses = [
        split
        for split in splits
        if sides.get(split.category_id) is CategoryKind.EXPENSE or split.receivable_kind is ReceivableKind.VAT
    ]
    if expenses and len(expenses) == len(splits):
        return ZERO, ZERO - row.share
    expense = ZERO - sum((split.amount for split in expenses), ZERO)
    return row.share + expense, expense


def _is_chosen(split: SplitRow, chosen: TransactionFilter, sides: _Sides) -> bool:
    pairs = (
        (chosen.category_id, split.category_id),
        (chosen.category_kind, sides.get(split.category_id)),
        (chosen.event_id, split.event_id),
        (chosen.grant_id, split.grant_id),
        (chosen.receivable_id, split.receivable_id),
    )
    return split.account_id is None and all(wanted in (None, value) for wanted, value in pairs)


def _load_cleared_balance(session: Session, account_id: int) -> Decimal:
    """Load an account's balance without the lines that are not ticked; its opening balance counts as ticked."""
    opened_on = session.scalar(select(Account.opened_on).where(Account.id == account_id))
    since_opening = (is_booked(), Transaction.booked_on >= (opened_on or date.min))
    direct = select(func.sum(Transaction.amount, type_=Cents)).where(Transaction.account_id == account_id)
    transfers = select_splits(func.sum(Split.amount, type_=Cents)).where(Split.account_id == account_id)

    balance = load_account_balances(session).get(account_id, ZERO)
    unticked_in = session.scalar(direct.where(*since_opening, ~Transaction.is_cleared)) or ZERO
    unticked_out = session.scalar(transfers.where(*since_opening, ~Split.is_cleared)) or ZERO
    return balance - unticked_in + unticked_out


def _iter_vat_rows(session: Session, today: date) -> Iterator[ReceivableRow]:
    """Yield one row for the VAT collected and not yet paid to the State, if there is any."""
    sources = (
        select(Invoice.id).where(Invoice.tax != 0),
        select(ReceivableAdjustment.id).where(ReceivableAdjustment.kind == AdjustmentKind.VAT),
    )
    if not any(session.scalar(source.limit(1)) for source in sources):
        return

    entries = load_entries(session, load_accounting_basis(session), today)
    balance = sum((entry.sum_postings(TargetKind.VAT) for entry in entries), ZERO)
    if balance < 0:
        yield ReceivableRow(
            id=VAT_ROW_ID,
            version=0,
            kind=ReceivableKind.VAT,
            reference="",
            description=_("VAT collected"),
            party_id=None,
            name=_("Tax office"),
            category_id=None,
            category="",
            event_id=None,
            grant_id=None,
            called_on=today,
            due_on=today,
            is_cancelled=False,
            amount=balance,
            paid=ZERO,
        )


def _load_event_choices(session: Session, today: date) -> tuple[tuple[int, str], ...]:
    """Load the events as (id, text), nearest to today first."""
    days = {}
    texts = {}
    for event in session.execute(select(Event.id, Event.title, Event.starts_at, Event.time_zone)):
        days[event.id] = event.starts_at.astimezone(ZoneInfo(event.time_zone)).date()
        texts[event.id] = join_details(event.title, format_short_date(days[event.id]))
    nearest_first = sorted(days, key=lambda event_id: abs(days[event_id] - today))
    return tuple((event_id, texts[event_id]) for event_id in nearest_first)


def read_receipt_file(path: Path) -> ReceiptFile:
    """Read a file to keep with a transaction. Raises ``UserError`` if it is empty or too large."""
    return ReceiptFile(name=path.name, content=read_attachment_file(path))


class TransactionListService(BaseService):
    def listing(self, chosen: TransactionFilter) -> BookListing:
        with self._store.read() as unit:
            return load_book_listing(unit.session, chosen, self._today(unit))

    def overview(self) -> BookOverview:
        with self._store.read() as unit:
            session = unit.session
            return BookOverview(
                financial_years=load_financial_years(session),
                currency=load_currency(session),
                accounts=load_account_rows(session),
                categories=load_category_rows(session),
                owed=(*load_receivable_rows(session, ReceivableFilter()), *_iter_vat_rows(session, self._today(unit))),
                first_on=session.scalar(select(func.min(Transaction.booked_on))),
                conversion_notes=tuple(load_conversion_notes(session)),
                cleared_balance=_load_cleared_balance(session, load_default_account_id(session)),
            )

    def propose_opening_date(self) -> date:
        """Return the start of the first unlocked financial year that has a transaction or a past season."""
        with self._store.read() as unit:
            session = unit.session
            today = self._today(unit)
            first_on = session.scalar(select(func.min(Transaction.booked_on))) or today

            dues_from = load_association(session).automatic_dues_from
            if dues_from is not None and dues_from < load_period(session, today).starts_on:
                first_on = min(first_on, dues_from)

            first_on = max(first_on, load_first_unlocked_date(session))
            year = load_financial_years(session).find(min(first_on, today))
            return AccountingPeriod.from_year(year).first_on

    def choices(self) -> BookChoices:
        with self._store.read() as unit:
            events = _load_event_choices(unit.session, self._today(unit))
            payers = load_payer_rows(unit.session, self._today(unit))

            contacts_by_payer = load_card_contacts(unit.session)
            contacts = []
            for payer in payers:
                for contact in contacts_by_payer.get(payer.party_id, ()):
                    contacts.append(NameChoice(contact.person_id, contact.name, aliases=(payer.name,)))
            return BookChoices(payers=payers, contacts=tuple(contacts), events=events)

    def save(self, command: SaveTransaction, receipt: Path | None = None) -> int:
        """Save a transaction with a receipt and return its id; a split on ``VAT_ROW_ID`` pays the VAT held."""
        if receipt is not None:
            command = replace(command, receipt=read_receipt_file(receipt))
        if all(split.receivable_id != VAT_ROW_ID for split in command.splits):
            return LedgerService(self._store).save_transaction(command)

        with self._store.write(N_("Payment of VAT recorded")) as unit:
            vat_id = unit.session.scalar(select(VatLiability.id).limit(1))
            vat_id = vat_id or add_receivable(unit, VatLiability(amount=ZERO, called_on=load_today(unit)), "TVA").id
            splits = tuple(
                split._replace(receivable_id=vat_id) if split.receivable_id == VAT_ROW_ID else split
                for split in command.splits
            )
            return record_typed_transaction(unit, replace(command, splits=splits)).id
