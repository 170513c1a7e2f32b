"""Issue invoices for debts: numbered without gaps, immutable, cancelled only by a credit note (COT-6, COT-7)."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import asdict, replace
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, func, select
from sqlalchemy.orm import Session

from secretariat.core import locale_formatting
from secretariat.core.errors import NotFoundError, UserError, ValidationError
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.locale_formatting import format_date, format_money, join_details
from secretariat.core.money import get_currency
from secretariat.core.postal_addresses import PostalAddress, get_address_country
from secretariat.core.progress import Progress
from secretariat.core.untrusted_files import write_untrusted_file
from secretariat.db.column_types import Cents
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import query_method
from secretariat.features.association.letterhead_data import format_registered_address
from secretariat.features.association.queries import (
    load_association_detail,
    load_currency,
    load_territory,
    load_today,
)
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.dues import queries
from secretariat.features.dues.models import Campaign, Due, Enrolment, EnrolmentActivity
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.text.dues_phrases import format_due_period
from secretariat.features.invoices.commands import CreditInvoice, IssueInvoices, SaveDebtor
from secretariat.features.invoices.documents import InvoiceLetters
from secretariat.features.invoices.routes import SendInvoicesRoute
from secretariat.features.invoices.rows import DebtorDetails, InvoiceBook, InvoicedDebt, ListedInvoice
from secretariat.features.invoices.rules import (
    TaxMismatchError,
    combine_debts,
    compute_net_amounts,
    get_invoice_key,
    group_by_invoice,
)
from secretariat.features.invoices.templates import DUES_CREDIT_NOTE, DUES_INVOICE
from secretariat.features.ledger.invoicing import (
    INVOICES_COUNTER,
    InvoiceImmutableError,
    issue_credit_note,
    take_invoice_number,
)
from secretariat.features.ledger.models import (
    Invoice,
    InvoiceItem,
    Receivable,
    ReceivableAdjustment,
    Split,
    TicketReceivable,
)
from secretariat.features.ledger.mutations import reallocate
from secretariat.features.ledger.queries.allocations import load_allocations
from secretariat.features.ledger.queries.invoices import load_invoice_rows, select_invoiced
from secretariat.features.ledger.queries.receivable_balances import BalanceSql, load_amount_and_paid
from secretariat.features.ledger.rows.invoices import InvoiceRow
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import LATEST, ZERO, AdjustmentKind, ReceivableKind
from secretariat.features.mail.addressees import build_addressee, find_already_sent_reason
from secretariat.features.mail.queries.contents import load_personal_document
from secretariat.features.mail.queries.messages import load_messages_by_document
from secretariat.features.mail.rows import Addressee, MessageRow
from secretariat.features.mail.service.common_letter_data import LetterServiceBase
from secretariat.features.members.models import Activity, Membership, Party
from secretariat.features.members.mutations.edit_member import set_departement
from secretariat.features.members.mutations.party_names import update_party_names
from secretariat.features.members.queries.addressees import load_addressees
from secretariat.features.members.queries.member_emails import DUES_RECIPIENT_ROLES
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.members_tab.rows import MemberTimelineEntry, MemberTimelineTopic
from secretariat.formats.facturx_xml_writer import FacturXParty

_LINE_LABELS = {
    AdjustmentKind.ENTRY_FEE: N_("Entry fee"),
    AdjustmentKind.COMPLEMENT: N_("Complement"),
    AdjustmentKind.REDUCTION: N_("Reduction"),
    AdjustmentKind.SETTLED: N_("Already settled"),
}


class _InvoiceLine(NamedTuple):
    text: str
    amount: Decimal


class CannotInvoiceError(UserError):
    """Raised when mandatory invoice data is missing or there is nothing to invoice."""


def load_invoice_book(session: Session) -> InvoiceBook:
    """Load all invoices and credit notes, with the tax territory and the currency."""
    unnumbered = select(Party.id).where(Party.siret == "", Party.vat_number == "")
    unaddressed = session.scalars(unnumbered.where((Party.kind != PartyKind.PERSON) | (Party.email == "")))
    rows = load_invoice_rows(session)

    # Reading the dues makes the screens load this book again after each payment, so it is avoided without invoices.
    due_ids = session.scalars(select(Due.id).join(InvoiceItem, InvoiceItem.receivable_id == Due.id)) if rows else ()

    association = load_association_detail(session)
    return InvoiceBook(
        unaddressed=frozenset(unaddressed),
        rows=rows,
        due_ids=frozenset(due_ids),
        territory=load_territory(session),
        currency=load_currency(session).code,
        has_seller_address=association.has_address,
        has_iban=bool(association.iban),
    )


def load_debts(session: Session, *conditions: ColumnElement[bool]) -> list[InvoicedDebt]:
    """Load the matching receivables in order of reference."""
    balances = BalanceSql(Receivable, LATEST, *conditions)
    query = balances.select(
        Receivable, Party.name, balances.amount, balances.paid, balances.balance, balances.held, balances.last_paid_on
    )
    query = query.outerjoin(Party, Party.id == Receivable.party_id).order_by(Receivable.reference)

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
            non_member=None,
        )
        debts.append(debt)
    return debts


def _match_with_other_places(receivable_ids: Collection[int]) -> ColumnElement[bool]:
    """Build the SQL condition for some receivables and for all the places at their events."""
    is_place = Receivable.kind == ReceivableKind.TICKET
    events = select(Receivable.event_id).where(is_place, Receivable.id.in_(receivable_ids)).correlate(None)
    return Receivable.id.in_(receivable_ids) | (is_place & Receivable.event_id.in_(events))


def _load_debts_to_invoice(session: Session, receivable_ids: Collection[int]) -> list[InvoicedDebt]:
    """Load the receivables that have no invoice in force, with the other places that go on their invoices."""
    invoiced = select_invoiced(InvoiceItem.receivable_id).correlate(None)
    debts = load_debts(session, _match_with_other_places(receivable_ids), Receivable.id.not_in(invoiced))
    asked_ids = set(receivable_ids)
    keys = {get_invoice_key(debt) for debt in debts if debt.id in asked_ids}
    return [debt for debt in debts if debt.id in asked_ids or (debt.is_invoiceable and get_invoice_key(debt) in keys)]


def _load_debts_by_invoice(session: Session, rows: Collection[InvoiceRow]) -> dict[int, InvoicedDebt]:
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


def _load_non_member(session: Session, debt: InvoicedDebt) -> DebtorDetails | None:
    """Load what is known of a debtor who is not in the directory; None for one who is."""
    if debt.party_id is None:
        return DebtorDetails()
    if session.scalar(select(Membership.id).filter_by(party_id=debt.party_id).limit(1)):
        return None
    party = session.get_one(Party, debt.party_id)
    return copy_fields(DebtorDetails, party, country="" if party.country == "FR" else party.country)


def _save_debtor(unit: WriteUnit, debt: InvoicedDebt, command: SaveDebtor) -> int:
    """Store a debtor's details in a record without a membership, and return that record's id."""
    values = asdict(command)
    if debt.party_id is None:
        last_name = debt.name if command.kind is PartyKind.PERSON else ""
        party = Party(name=debt.name, first_name="", last_name=last_name, **values)
        update_party_names(party)
    else:
        party = unit.get(Party, debt.party_id)
        for field in values.keys() - {"kind"}:
            setattr(party, field, values[field])
    set_departement(party)
    return unit.add(party).id


class InvoicesService(LetterServiceBase):
    """Issue invoices and credit notes, and prepare their letters."""

    invoices = query_method(load_invoice_book)

    def listed_invoices(self) -> tuple[ListedInvoice, ...]:
        """Return the invoices and credit notes with the present state of their debts, latest first."""
        with self._store.read() as unit:
            session = unit.session
            currency = load_currency(session).code
            rows = load_invoice_rows(session)
            debts = _load_debts_by_invoice(session, rows)
            invoiced_members = select(Invoice.party_id).join(Membership, Membership.party_id == Invoice.party_id)
            member_ids = set(session.scalars(invoiced_members))

            return tuple(
                ListedInvoice(
                    id=row.id,
                    invoice=row,
                    debt=debts[row.id],
                    currency=currency,
                    is_for_member=row.party_id in member_ids,
                )
                for row in reversed(rows)
            )

    def debts(self, receivable_ids: Collection[int]) -> list[InvoicedDebt]:
        """Return the present state of receivables, in order of reference."""
        with self._store.read() as unit:
            debts = load_debts(unit.session, Receivable.id.in_(receivable_ids))
            return [replace(debt, non_member=_load_non_member(unit.session, debt)) for debt in debts]

    def debts_to_invoice(self, receivable_ids: Collection[int]) -> list[InvoicedDebt]:
        """Return the debts that invoicing some receivables would cover, in order of reference."""
        with self._store.read() as unit:
            debts = _load_debts_to_invoice(unit.session, receivable_ids)
        return self.debts([debt.id for debt in debts])

    def find_debt(self, reference: str) -> InvoicedDebt | None:
        """Return the receivable with a reference, such as « BIL-2027-0012 »."""
        with self._store.read() as unit:
            return next(iter(load_debts(unit.session, Receivable.reference == reference.strip().upper())), None)

    def issue_invoices(self, command: IssueInvoices) -> tuple[int, ...]:
        """Invoice receivables with today's date, all or none, and return the invoice ids.

        One that has an invoice keeps it. Raises ``CannotInvoiceError``, or ``ValidationError`` if the tax does not
        fit the territory or a debt.
        """
        with self._store.write(N_("Invoices issued")) as unit:
            session = unit.session
            today = self._today(unit)
            association = load_association_detail(session)
            _check_seller(association, command.taxation)

            concerned = select(Receivable.id).where(_match_with_other_places(command.due_ids))
            session.execute(concerned.order_by(Receivable.id).with_for_update())
            existing = [row.id for row in load_invoice_rows(session, receivable_ids=command.due_ids) if row.is_active]
            debts = _load_debts_to_invoice(session, command.due_ids)
            if command.debtor is not None and len(group_by_invoice(debts)) == 1:
                party_id = _save_debtor(unit, debts[0], command.debtor)
                debts = [replace(debt, party_id=party_id) for debt in debts]

            dues = {due.id: due for due in queries.load_due_rows(session, today, Due.id.in_(command.due_ids))}
            party_ids = {debt.party_id or 0 for debt in debts}
            people = load_addressees(session, today, DUES_RECIPIENT_ROLES, party_ids, with_non_members=True)
            invoices = []
            for group in group_by_invoice(debts):
                first = group[0]
                reader = people.get(first.party_id or 0)
                invoices.append(_issue_invoice(unit, command, association, group, dues.get(first.id), reader))

            if len(invoices) == 1:
                unit.label(N_("Invoice {number} issued to {name}"), number=invoices[0].number, name=debts[0].name)
            elif invoices:
                unit.label(N_("Invoices {first} to {last} issued"), first=invoices[0].number, last=invoices[-1].number)
            if invoices:
                unit.set_undo_handler(INVOICES_COUNTER, ids=[invoice.id for invoice in invoices])
            return (*existing, *(invoice.id for invoice in invoices))

    def credit_invoice(self, command: CreditInvoice) -> int:
        """Cancel an invoice by a full credit note and return the note's id.

        A debt that is still owed can then be changed and invoiced again; any other ends. Raises
        ``InvoiceImmutableError`` for a cancelled invoice or a credit note.
        """
        with self._store.write(N_("Credit note issued")) as unit:
            invoice = unit.load(Invoice, command.id)
            (row,) = load_invoice_rows(unit.session, (invoice.id,))
            if not row.is_active:
                raise InvoiceImmutableError(
                    N_("{number} is already cancelled, or is itself a credit note."), number=invoice.number
                )

            note = issue_credit_note(unit, invoice, command.reason, is_confirmed=True)
            if not command.is_still_owed:
                for receivable_id in row.receivable_ids:
                    _end_debt(unit, unit.get(Receivable, receivable_id), command.reason, note.issued_on)

            unit.label(N_("{number} cancelled by the credit note {note}"), number=invoice.number, note=note.number)
            unit.is_undoable = False  # the credit note is numbered: issue a new invoice instead
            return note.id

    @document_language()
    def prepare_invoices(self, invoice_ids: Collection[int]) -> InvoiceLetters:
        """Prepare the letters for invoices or credit notes, keeping the latest per member.

        Raises ``NotFoundError`` if none of the ids exists.
        """
        with self._store.read() as unit:
            session = unit.session
            if not (rows := load_invoice_rows(session, invoice_ids)):
                raise NotFoundError(N_("This record no longer exists: it was deleted elsewhere."))

            # One mailing holds either invoices or credit notes; the latest document decides.
            last = rows[-1]
            kind = DUES_CREDIT_NOTE if last.cancels else DUES_INVOICE
            by_party = {row.party_id: row for row in rows if bool(row.cancels) == bool(last.cancels)}
            readers = load_addressees(session, self._today(unit), DUES_RECIPIENT_ROLES, by_party, with_non_members=True)
            people = sorted(readers.values(), key=lambda person: person.sort_key)

            currency = load_currency(session)
            on = self._today(unit)
            sent = load_messages_by_document(session, [row.number for row in by_party.values()], on)
            previous: dict[int | str, MessageRow] = {row.party_id: row for row in sent.values()}
            debts = _load_debts_by_invoice(session, by_party.values())
            campaign_id = session.scalar(select(Due.campaign_id).where(Due.id.in_(last.receivable_ids)))

            def to_addressee(reader: MemberAddressee) -> Addressee:
                row = by_party[reader.party_id]
                recipient = build_addressee(
                    reader, format_money(row.total, currency), find_already_sent_reason(previous, reader)
                )
                return recipient if row.cancelled_by else replace(recipient, document_number=row.number)

            return InvoiceLetters(
                **self._load_letter_fields(unit, kind, people, with_bank=not last.cancels),
                title=f"{_(kind.label)} {last.number}" if len(by_party) == 1 else _("Invoices"),
                about_table=Campaign.__tablename__ if campaign_id else "",
                about_id=campaign_id,
                detail_title=_("Total"),
                invoices=by_party,
                debts={party_id: debts[row.id] for party_id, row in by_party.items()},
                addressees=tuple(map(to_addressee, people)),
            )

    @document_language()
    def write_invoice(self, invoice_id: int, target: Path, progress: Progress, *, is_updated: bool = False) -> None:
        """Write a copy of an invoice: the PDF that was sent, or else one showing the payments at issue.

        ``is_updated`` shows today's payments instead. A cancelled invoice is always marked as such. Raises
        ``NotFoundError`` if the invoice does not exist.
        """
        letters = self.prepare_invoices((invoice_id,))
        ((party_id, invoice),) = letters.invoices.items()

        if not (is_updated or invoice.cancelled_by):
            sent_copy = self._load_sent_copy(invoice.number)
            if sent_copy is not None:
                write_untrusted_file(target, sent_copy)
                return

            if invoice.received is not None:
                paid, last_paid_on = invoice.received
                at_issue = replace(letters.debts[party_id], paid=paid, held=invoice.held, last_paid_on=last_paid_on)
                letters = replace(letters, debts={party_id: at_issue})

        letters.write_pages(target, letters.addressees, (), progress)

    def _load_sent_copy(self, number: str) -> bytes | None:
        """Load the PDF of an invoice as it was sent, or None if there is none."""
        with self._store.read() as unit:
            message = load_messages_by_document(unit.session, (number,), self._today(unit)).get(number)
            document = load_personal_document(unit.session, message.id) if message else None
        return None if document is None else document.content


def _end_debt(unit: WriteUnit, receivable: Receivable, reason: str, today: date) -> None:
    """End a debt with its VAT. What was paid becomes a credit for dues, and is to be refunded otherwise."""
    if isinstance(receivable, TicketReceivable):  # a place is never cancelled, as it may come to be owed again
        amount, _paid = load_amount_and_paid(unit.session, receivable.id)
        unit.add(
            ReceivableAdjustment(
                receivable_id=receivable.id,
                kind=AdjustmentKind.REDUCTION,
                amount=-amount,
                reason=reason,
                noted_on=today,
            )
        )
        unit.touch(receivable)
        return

    if isinstance(receivable, Due):
        for allocation in load_allocations(unit.session, Split.receivable_id == receivable.id):
            reallocate(unit, allocation, {}, today)
    if receivable.cancelled_on is None:
        receivable.cancelled_on = today
        receivable.is_corrected = True
    receivable.reason = reason


def _check_seller(association: AssociationDetail, taxation: Taxation) -> None:
    if taxation.territory is not association.territory:
        raise ValidationError({"taxation": UserError(N_("Choose one of the listed values."))})
    if not association.has_address:
        raise CannotInvoiceError(N_("An invoice must show the association’s address. Enter it in the settings."))
    if taxation.rate and not (association.siret or association.ridet):
        raise CannotInvoiceError(N_("An invoice with tax must show the SIRET or RIDET. Enter it in the settings."))


def _issue_invoice(
    unit: WriteUnit,
    command: IssueInvoices,
    association: AssociationDetail,
    debts: Sequence[InvoicedDebt],
    due: DueRow | None,
    reader: MemberAddressee | None,
) -> Invoice:
    """Issue one invoice for a due, a sale, or the places of one debtor at one event."""
    debt = combine_debts(debts)
    if not all(part.is_invoiceable for part in debts):
        raise CannotInvoiceError(N_("There is nothing to invoice to {name} for this item."), name=debt.name)
    if reader is None:
        message = N_("The address of {name} is missing. Issue this invoice on its own to enter it.")
        raise CannotInvoiceError(message, name=debt.name)
    if not reader.address_lines:
        raise CannotInvoiceError(
            N_("The invoice must show the address of {name}. Complete the record first."), name=debt.name
        )

    today = load_today(unit)
    lines = _list_due_lines(unit.session, due) if due else [_build_line(unit.session, part) for part in debts]
    net_lines = _remove_tax(lines, debt.amount, command.taxation, association.currency)
    nets = [line.amount for line in net_lines]

    party = unit.get(Party, reader.party_id)
    # The law asks for a company's head office, wherever its invoices are posted.
    address = copy_fields(PostalAddress, party) if reader.is_organisation and party.city else reader.address
    particulars = {
        "name": party.name,
        "parties": _build_party_lines(association, command.taxation, party, address),
        "traders": _build_traders(association, party, address) if command.taxation.is_vat else [],
        "lines": [[line.text, str(line.amount)] for line in net_lines],
        "received": [str(debt.paid), debt.last_paid_on.isoformat() if debt.last_paid_on else None],
        "held": str(debt.held),
    }

    instalments = due.instalments if due else ()
    invoice = unit.add(
        Invoice(
            number=take_invoice_number(unit, "FAC", today),
            party_id=party.id,
            issued_on=today,
            due_on=max(today, debt.due_on, *(part.due_on for part in instalments)),
            taxation=command.taxation,
            net=sum(nets, ZERO),
            tax=debt.amount - sum(nets),
            order_reference=command.order_reference,
            particulars=particulars,
        )
    )

    # A due is one item whatever its lines, whereas each place or sale has one line.
    item_nets = [invoice.net] if due else nets
    for part, net in zip(debts, item_nets, strict=True):
        unit.add(InvoiceItem(invoice_id=invoice.id, receivable_id=part.id, net=net, tax=part.amount - net))
        unit.touch(unit.get(Receivable, part.id))  # prevents undoing earlier changes to the debt
    return invoice


def _remove_tax(lines: Sequence[_InvoiceLine], owed: Decimal, taxation: Taxation, currency: str) -> list[_InvoiceLine]:
    """Return the lines with net amounts that, with tax, add up to what is owed. Raises ``ValidationError``."""
    amounts = [line.amount for line in lines]
    try:
        nets = compute_net_amounts(amounts, owed - sum(amounts), taxation, get_currency(currency))
    except TaxMismatchError as error:
        raise ValidationError({"taxation": error}) from error
    return [_InvoiceLine(line.text, net) for line, net in zip(lines, nets, strict=True)]


def _build_line(session: Session, debt: InvoicedDebt) -> _InvoiceLine:
    """Build the text and the amount of the line for a place or a sale, without any tax that was added to it."""
    added_tax = select(func.sum(ReceivableAdjustment.amount, type_=Cents))
    added_tax = added_tax.filter_by(receivable_id=debt.id, kind=AdjustmentKind.VAT)

    dates = format_date(debt.starts_on)
    if debt.ends_on > debt.starts_on:
        dates = _("from {first} to {last}", first=dates, last=format_date(debt.ends_on))
    text = f"{debt.description}, {dates} ({debt.reference})"
    return _InvoiceLine(text, debt.amount - (session.scalar(added_tax) or ZERO))


def _list_due_lines(session: Session, due: DueRow) -> list[_InvoiceLine]:
    """List the text and the amount of each line for a due, without any tax that was added to it."""
    changes = [line for line in due.lines if line.kind is not AdjustmentKind.VAT]
    price = due.called - sum(line.amount for line in due.lines)
    title = _(
        "Dues {year}, {period} ({reference})", year=due.label, period=format_due_period(due), reference=due.reference
    )

    if details := _describe_enrolments(session, due):
        # The details are those of today, so the amount beside them includes what enrolments have changed since.
        title = " – ".join((title, *details))
        price += sum(line.amount for line in changes if line.is_automatic)
        changes = [line for line in changes if not line.is_automatic]

    lines = [_InvoiceLine(title, price)]
    for change in changes:
        label = _(_LINE_LABELS[change.kind])
        lines.append(_InvoiceLine(f"{label} – {change.reason}" if change.reason else label, change.amount))
    return lines


def _describe_enrolments(session: Session, due: DueRow) -> list[str]:
    """Name a due's activities and say if it is reduced; empty if its members have no activity or discount."""
    enrolments = session.scalars(select(Enrolment).where(Enrolment.due_id == due.id)).all()
    taken = select(EnrolmentActivity.activity_id).join(Enrolment).where(Enrolment.due_id == due.id)
    names = session.scalars(select(Activity.name).where(Activity.id.in_(taken)).order_by(Activity.position)).all()

    details = []
    if names:
        details.append(_("including {activities}", activities=locale_formatting.format_list(names)))
    # The reason for a discount is private, and an invoice often goes to an employer.
    if any(enrolment.discount for enrolment in enrolments) or (names and due.reduction):
        details.append(_("after discount"))
    return details


def _build_party_lines(
    association: AssociationDetail, taxation: Taxation, party: Party, address: PostalAddress
) -> list[list[str]]:
    """Build the [label, text] lines for seller and buyer, with their known registration numbers."""
    from stdnum.fr.siret import to_tva

    has_vat = bool(association.siret) and bool(taxation.rate) and not association.ridet
    seller = _format_registration_numbers(
        association.siret, association.ridet, f"FR{to_tva(association.siret)}" if has_vat else ""
    )

    town = f"{address.postcode} {address.city}".strip()
    lines = filter(None, (party.name, address.street, address.locality, town))
    buyer = _format_registration_numbers(party.siret, party.ridet, party.vat_number)
    return [
        [_("Issued by"), " · ".join((f"{association.name}, {format_registered_address(association)}", *seller))],
        [_("Issued to"), " · ".join((", ".join(lines), *buyer))],
    ]


def _build_traders(association: AssociationDetail, party: Party, address: PostalAddress) -> list[dict[str, Any]]:
    """Build the Factur-X seller and buyer fields; empty unless the association has a SIRET and uses euros."""
    from stdnum.fr.siret import to_tva

    if not association.siret or association.currency != "EUR":
        return []

    vat_number = f"FR{to_tva(association.siret)}"
    home = get_address_country(association.address)
    seller = copy_fields(FacturXParty, association, country=home, vat_number=vat_number, is_person=False)

    buyer = asdict(copy_fields(FacturXParty, party, is_person=party.kind is PartyKind.PERSON))
    buyer |= {key: value for key, value in asdict(address).items() if key in buyer and key != "name"}
    return [asdict(seller), buyer | {"country": get_address_country(address)}]


def _format_registration_numbers(siret: str, ridet: str, vat: str) -> list[str]:
    numbers = (
        (_("SIRET"), siret, locale_formatting.format_siret),
        (_("RIDET"), ridet, locale_formatting.format_ridet),
        (_("VAT number"), vat, str),
    )
    return [f"{label}{locale_formatting.NO_BREAK}{formatter(value)}" for label, value, formatter in numbers if value]


def iter_invoice_timeline_entries(session: Session, party_id: int, currency: str) -> Iterator[MemberTimelineEntry]:
    """Yield a member's invoices and credit notes as entries of their activity."""
    for invoice in session.scalars(select(Invoice).where(Invoice.party_id == party_id).order_by(Invoice.id.desc())):
        title = _("Credit note {number}") if invoice.cancels_id else _("Invoice {number}")
        yield MemberTimelineEntry(
            f"invoice:{invoice.id}",
            MemberTimelineTopic.MONEY,
            "euro",
            "ok",
            title.format(number=invoice.number),
            join_details(format_money(invoice.net + invoice.tax, currency), invoice.reason),
            invoice.issued_on,
            route=SendInvoicesRoute((invoice.id,)),
        )
