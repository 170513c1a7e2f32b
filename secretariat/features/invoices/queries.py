"""Load the invoices, and the present state of the debts that they are for."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import date

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.features.association.queries import (
    load_association_detail,
    load_currency,
    load_first_unlocked_date,
)
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.scales import load_season_taxations, select_taxed_dues
from secretariat.features.invoices.rows import DebtorDetails, InvoiceBook, InvoicedDebt
from secretariat.features.invoices.rules import (
    combine_debts,
    get_invoice_key,
)
from secretariat.features.ledger.models import (
    Invoice,
    InvoiceItem,
    Receivable,
)
from secretariat.features.ledger.queries.invoices import load_initial_dues_taxation, load_invoice_rows, select_invoiced
from secretariat.features.ledger.queries.receivable_balances import BalanceSql
from secretariat.features.ledger.rows.invoices import InvoiceRow
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import LATEST, ZERO, ReceivableKind
from secretariat.features.members.models import Membership, Party
from secretariat.features.members.queries.addressees import load_addressees
from secretariat.features.members.queries.member_emails import DUES_RECIPIENT_ROLES
from secretariat.features.members.rules.members import PartyKind


def load_invoice_book(session: Session, today: date, debtor_ids: Collection[int | None] = ()) -> InvoiceBook:
    """Load all invoices and credit notes, the tax territory and the currency, for invoicing some parties."""
    unnumbered = select(Party.id).where(Party.siret == "", ~Party.vat_number.startswith("FR"))
    unaddressed = session.scalars(unnumbered.where(Party.kind != PartyKind.PERSON, Party.vat_number == "")).all()
    without_factur_x = []
    if debtor_ids:
        ids = set(session.scalars(unnumbered.where(Party.email == ""))).intersection(debtor_ids)
        readers = load_addressees(session, today, DUES_RECIPIENT_ROLES, ids, with_non_members=True) if ids else {}
        without_factur_x = [party_id for party_id, reader in readers.items() if not reader.email]
    rows = load_invoice_rows(session)

    # Reading the dues makes the screens load this book again after each payment, so it is avoided without invoices.
    due_ids = session.scalars(select(Due.id).join(InvoiceItem, InvoiceItem.receivable_id == Due.id)) if rows else ()

    return InvoiceBook(
        unaddressed=frozenset(unaddressed),
        without_factur_x=frozenset(without_factur_x),
        rows=rows,
        season_taxations=load_season_taxations(session),
        due_ids=frozenset(due_ids),
        currency=load_currency(session).code,
        seller=load_association_detail(session),
        initial_dues_taxation=load_initial_dues_taxation(session),
    )


def load_debts(session: Session, *conditions: ColumnElement[bool]) -> list[InvoicedDebt]:
    """Load the matching receivables in order of reference."""
    balances = BalanceSql(Receivable, LATEST, *conditions)
    query = balances.select(
        Receivable, Party.name, balances.amount, balances.paid, balances.balance, balances.held, balances.last_paid_on
    )
    query = query.outerjoin(Party, Party.id == Receivable.party_id).order_by(Receivable.reference)

    taxed_dues = dict(session.execute(select_taxed_dues().where(*conditions)).all())
    debts = []
    row: Receivable
    for row, name, amount, paid, balance, held, last_paid_on in session.execute(query).all():
        debt = InvoicedDebt(
            id=row.id,
            is_due=row.kind is ReceivableKind.DUE,
            event_id=row.event_id if row.kind is ReceivableKind.TICKET else None,
            reference=row.reference,
            description=row.description,
            party_id=row.party_id or _find_party_id(session, row.counterparty),
            name=name or row.counterparty,
            starts_on=row.starts_on,
            ends_on=row.ends_on,
            due_on=row.due_on,
            amount=amount,
            paid=paid,
            balance=balance,
            held=min(held, max(balance, ZERO)),
            last_paid_on=last_paid_on,
            is_invoiceable=amount > 0 and row.cancelled_on is None and row.kind is not ReceivableKind.GRANT,
            taxation=taxed_dues.get(row.id, row.taxation),
            non_member=None,
        )
        debts.append(debt)
    return debts


def match_with_other_places(receivable_ids: Collection[int]) -> ColumnElement[bool]:
    """Build the SQL condition for some receivables and for all the places at their events."""
    is_place = Receivable.kind == ReceivableKind.TICKET
    events = select(Receivable.event_id).where(is_place, Receivable.id.in_(receivable_ids)).correlate(None)
    return Receivable.id.in_(receivable_ids) | (is_place & Receivable.event_id.in_(events))


def load_debts_to_invoice(session: Session, receivable_ids: Collection[int]) -> list[InvoicedDebt]:
    """Load the receivables that have no invoice in force, with the other places that go on their invoices."""
    invoiced = select_invoiced(InvoiceItem.receivable_id).correlate(None)
    debts = load_debts(session, match_with_other_places(receivable_ids), Receivable.id.not_in(invoiced))
    asked_ids = set(receivable_ids)
    keys = {get_invoice_key(debt) for debt in debts if debt.id in asked_ids}
    return [debt for debt in debts if debt.id in asked_ids or (debt.is_invoiceable and get_invoice_key(debt) in keys)]


def load_credited_debts(session: Session, *, since: date) -> dict[Taxation, list[InvoicedDebt]]:
    """Load the debts that a credit note has left without an invoice, by the tax of that note.

    A note without tax counts if it was issued since a date. One with tax counts until its date is locked, because the
    accounts take that tax for income meanwhile.
    """
    is_taxed = Invoice.taxation.in_([taxation for taxation in Taxation if taxation.rate])
    is_listed = (Invoice.issued_on >= since) | (is_taxed & (Invoice.issued_on >= load_first_unlocked_date(session)))
    notes = select(InvoiceItem.receivable_id, Invoice.taxation).join_from(InvoiceItem, Invoice)
    notes = notes.where(Invoice.cancels_id.is_not(None), is_listed).order_by(Invoice.id)
    taxations = dict(session.execute(notes).all())
    if not taxations:
        return {}

    debts: dict[Taxation, list[InvoicedDebt]] = {}
    for debt in load_debts_to_invoice(session, taxations.keys()):
        if debt.is_invoiceable and debt.id in taxations:
            debts.setdefault(taxations[debt.id], []).append(debt)
    return debts


def load_debts_by_invoice(session: Session, rows: Collection[InvoiceRow]) -> dict[int, InvoicedDebt]:
    """Load the present state of each invoice's debts, added up, by invoice id."""
    ids = [row.id for row in rows]
    covered = select(InvoiceItem.receivable_id).where(
        InvoiceItem.invoice_id.between(min(ids, default=0), max(ids, default=0))
    )
    debts = {debt.id: debt for debt in load_debts(session, Receivable.id.in_(covered.correlate(None)))}
    return {row.id: combine_debts([debts[id_] for id_ in row.receivable_ids]) for row in rows}


def _find_party_id(session: Session, name: str) -> int | None:
    """Find the only record with a debtor's name, which may have been created after the debt."""
    ids = session.scalars(select(Party.id).where(Party.folded_name == name, ~Party.is_archived).limit(2)).all()
    return ids[0] if name and len(ids) == 1 else None


def add_non_members(session: Session, debts: Sequence[InvoicedDebt]) -> list[InvoicedDebt]:
    """Return the debts with what is known of each debtor who is not in the directory."""
    is_member = select(Membership.id).where(Membership.party_id == Party.id).exists()
    details: dict[int | None, DebtorDetails] = {None: DebtorDetails()}
    for party in session.scalars(select(Party).where(Party.id.in_({debt.party_id for debt in debts}), ~is_member)):
        details[party.id] = copy_fields(DebtorDetails, party, country="" if party.country == "FR" else party.country)
    return [replace(debt, non_member=details.get(debt.party_id)) for debt in debts]
