"""Provide the service of the page « Opérations »."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from pathlib import Path

from sqlalchemy import func, select

from secretariat.core.i18n import N_
from secretariat.core.name_matching import NameChoice
from secretariat.features.accounts_tab.queries import (
    iter_vat_rows,
    load_book_listing,
    load_cleared_balance,
)
from secretariat.features.accounts_tab.transaction_rows import (
    VAT_ROW_ID,
    BookChoices,
    BookListing,
    BookOverview,
)
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.paper_files import read_paper_file
from secretariat.features.association.queries import (
    load_association,
    load_currency,
    load_financial_years,
    load_first_unlocked_date,
    load_today,
)
from secretariat.features.dues.queries import load_payer_rows
from secretariat.features.dues.queries.dues_to_collect import load_later_call_ids
from secretariat.features.dues.queries.season_periods import load_period
from secretariat.features.events.queries.event_names import load_event_names
from secretariat.features.ledger.commands import ReceiptFile, SaveTransaction
from secretariat.features.ledger.models import (
    Transaction,
    VatLiability,
)
from secretariat.features.ledger.mutations import add_receivable
from secretariat.features.ledger.queries.accounts import (
    load_account_rows,
    load_category_rows,
    load_default_account_id,
    load_imported_account_ids,
)
from secretariat.features.ledger.queries.receivables import load_receivable_rows
from secretariat.features.ledger.queries.result_parts import load_grant_names, load_part_choices
from secretariat.features.ledger.recording import record_typed_transaction
from secretariat.features.ledger.rows.book import (
    ReceivableFilter,
    TransactionFilter,
)
from secretariat.features.ledger.rules.kinds import (
    ZERO,
)
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.ledger.service import LedgerService
from secretariat.features.members.queries.membership_cards import load_card_contacts


def read_receipt_file(path: Path) -> ReceiptFile:
    """Read a file to keep with a transaction. Raises ``UserError`` if it is empty or too large."""
    return ReceiptFile(name=path.name, content=read_paper_file(path))


class TransactionListService(BaseService):
    def listing(self, chosen: TransactionFilter) -> BookListing:
        with self._store.read() as unit:
            return load_book_listing(unit.session, chosen, self._today(unit))

    def overview(self) -> BookOverview:
        with self._store.read() as unit:
            session = unit.session
            today = self._today(unit)
            receivables = load_receivable_rows(session, ReceivableFilter())
            later_ids = load_later_call_ids(session, today)
            return BookOverview(
                financial_years=load_financial_years(session),
                currency=load_currency(session),
                accounts=load_account_rows(session),
                categories=load_category_rows(session),
                owed=(*(row for row in receivables if row.id not in later_ids), *iter_vat_rows(session, today)),
                requested_later=tuple(row for row in receivables if row.id in later_ids),
                first_on=session.scalar(select(func.min(Transaction.booked_on))),
                cleared_balance=load_cleared_balance(session, load_default_account_id(session)),
                imported_account_ids=frozenset(load_imported_account_ids(session)),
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
            parts = load_part_choices(unit.session, load_event_names(unit.session, self._today(unit)))
            payers = load_payer_rows(unit.session, self._today(unit))

            contacts_by_payer = load_card_contacts(unit.session)
            contacts = []
            for payer in payers:
                for contact in contacts_by_payer.get(payer.party_id, ()):
                    contacts.append(NameChoice(contact.person_id, contact.name, aliases=(payer.name,)))
            return BookChoices(
                payers=payers,
                contacts=tuple(contacts),
                parts=parts,
                grants=tuple(load_grant_names(unit.session).items()),
                first_unlocked_on=load_first_unlocked_date(unit.session),
            )

    def save(self, command: SaveTransaction, receipt: Path | None = None) -> int:
        """Save a transaction with a receipt and return its id; a split on ``VAT_ROW_ID`` pays the VAT held."""
        if receipt is not None:
            command = replace(command, receipt=read_receipt_file(receipt))
        if all(split.receivable_id != VAT_ROW_ID for split in command.splits):
            return LedgerService(self._store).save_transaction(command)

        with self._store.write(N_("Payment of VAT recorded")) as unit:
            vat_id = unit.session.scalar(select(VatLiability.id).limit(1))
            if vat_id is None:
                vat_id = add_receivable(unit, VatLiability(amount=ZERO, called_on=load_today(unit)), "TVA").id

            splits = tuple(
                split._replace(receivable_id=vat_id) if split.receivable_id == VAT_ROW_ID else split
                for split in command.splits
            )
            return record_typed_transaction(unit, replace(command, splits=splits)).id
