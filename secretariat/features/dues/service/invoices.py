"""Issue invoices for dues: numbered without gaps, immutable, cancelled only by a credit note (COT-6, COT-7)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from datetime import date
from typing import Any

from sqlalchemy import select

from secretariat.core import locale_formatting
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.i18n import N_, _
from secretariat.core.money import get_currency
from secretariat.core.postal_addresses import PostalAddress, get_address_country
from secretariat.db.change_journal import RowChange
from secretariat.db.undo import NothingToUndoError
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.association.letterhead_data import format_registered_address
from secretariat.features.association.queries import add_switch_hint, load_association_detail, load_today
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.dues import queries
from secretariat.features.dues.commands import CreditInvoice, IssueInvoices
from secretariat.features.dues.models import Due, Invoice
from secretariat.features.dues.rows import DueRow
from secretariat.features.dues.rules import ZERO, DueLineKind
from secretariat.features.dues.rules.invoice_tax import Taxation, TaxMismatchError, compute_net_amounts
from secretariat.features.dues.text import format_due_period
from secretariat.features.members.models import Party
from secretariat.features.members.queries.addressees import DUES_RECIPIENT_ROLES, load_addressees
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules import PartyKind
from secretariat.formats.facturx_xml_writer import FacturXParty

INVOICES_COUNTER = "dues.credit_invoices"
_LINE_LABELS = {
    DueLineKind.ENTRY_FEE: N_("Entry fee"),
    DueLineKind.COMPLEMENT: N_("Complement"),
    DueLineKind.REDUCTION: N_("Reduction"),
}


class InvoiceImmutableError(UserError):
    """Raised when an action would change an invoiced due, or credit an invoice that is not active."""


class CannotInvoiceError(UserError):
    """Raised when mandatory invoice data is missing or there is nothing to invoice."""


class InvoiceActions(BaseService):
    """Issue invoices and credit notes."""

    invoices = query_method(queries.load_invoice_book)

    def issue_invoices(self, command: IssueInvoices) -> tuple[int, ...]:
        """Issue an invoice dated today for each due, all or none, and return the invoice ids.

        A due that has an invoice keeps it. Raises ``CannotInvoiceError``, or ``ValidationError`` if the tax does not
        fit the territory or a due.
        """
        with self._store.write(N_("Invoices issued")) as unit:
            session, today = unit.session, self._today(unit)
            association = load_association_detail(session)
            _check_seller(association, command.taxation)
            session.execute(select(Due.id).where(Due.id.in_(command.due_ids)).with_for_update())
            existing = {
                row.due_id: row.id
                for row in queries.load_invoice_rows(session, due_ids=command.due_ids)
                if row.is_active
            }
            uninvoiced = Due.id.in_(set(command.due_ids) - existing.keys())
            dues = queries.load_due_rows(session, today, uninvoiced, order_by=(Due.reference,))
            people = load_addressees(session, today, DUES_RECIPIENT_ROLES, {due.party_id for due in dues})
            invoices = [_issue_invoice(unit, command, association, due, people[due.party_id], today) for due in dues]
            if len(invoices) == 1:
                unit.label(N_("Invoice {number} issued to {name}"), number=invoices[0].number, name=dues[0].name)
            elif invoices:
                unit.label(N_("Invoices {first} to {last} issued"), first=invoices[0].number, last=invoices[-1].number)
            if invoices:
                unit.set_undo_handler(INVOICES_COUNTER, ids=[invoice.id for invoice in invoices])
            return (*existing.values(), *(invoice.id for invoice in invoices))

    def credit_invoice(self, command: CreditInvoice) -> int:
        """Cancel an invoice by a full credit note and return the note's id.

        The due remains and can be changed again. Raises ``InvoiceImmutableError`` for a cancelled invoice or a credit
        note.
        """
        with self._store.write(N_("Credit note issued")) as unit:
            invoice = unit.load(Invoice, command.id)
            if not queries.load_invoice_rows(unit.session, (invoice.id,))[0].is_active:
                raise InvoiceImmutableError(
                    N_("{number} is cancelled already, or is itself a credit note."), number=invoice.number
                )
            note = issue_credit_note(unit, invoice, command.reason, self._today(unit))
            unit.label(N_("{number} cancelled by the credit note {note}"), number=invoice.number, note=note.number)
            unit.is_undoable = False  # the credit note is numbered: issue a new invoice instead
            return note.id


def undo_invoices(unit: WriteUnit, values: Mapping[str, Any]) -> None:
    """Undo invoices by credit notes; being numbered, they are never deleted."""
    active_ids = [row.id for row in queries.load_invoice_rows(unit.session, values["ids"]) if row.is_active]
    if not active_ids:
        raise NothingToUndoError(N_("This invoice was cancelled already."))
    reason, today = _("Issued by mistake"), load_today(unit)
    notes = [issue_credit_note(unit, unit.load(Invoice, invoice_id), reason, today).number for invoice_id in active_ids]
    unit.label(N_("Invoicing, by the credit note {notes}"), notes=" … ".join(sorted({notes[0], notes[-1]})))


def check_invoices_preserved(_unit: WriteUnit, changes: Sequence[RowChange]) -> None:
    """Reject an undo or redo that would delete or recreate an invoice or credit note."""
    if any(change.table == Invoice.__tablename__ and change.operation != "update" for change in changes):
        raise NothingToUndoError(N_("A credit note is never erased: issue the invoice anew."))


def check_not_invoiced(unit: WriteUnit, due: Due) -> None:
    """Raise ``InvoiceImmutableError`` if the due has an active invoice, which freezes its amount."""
    for row in queries.load_invoice_rows(unit.session, due_ids=(due.id,)):
        if row.is_active:
            error = InvoiceImmutableError(
                N_("{reference} has its invoice, {number}: first cancel that by a credit note."),
                reference=due.reference,
                number=row.number,
            )
            raise add_switch_hint(unit.session, "invoices", error)


def _check_seller(association: AssociationDetail, taxation: Taxation) -> None:
    if taxation.territory is not association.territory:
        raise ValidationError({"taxation": UserError(N_("Choose one of the listed values."))})
    if not (association.city and (association.street or association.locality)):
        raise CannotInvoiceError(N_("An invoice names the seat of the association: complete it in the settings."))
    if taxation.rate and not (association.siret or association.ridet):
        raise CannotInvoiceError(N_("An invoice with tax names the SIRET or the RIDET: complete it in the settings."))


def _issue_invoice(
    unit: WriteUnit,
    command: IssueInvoices,
    association: AssociationDetail,
    due: DueRow,
    reader: MemberAddressee,
    today: date,
) -> Invoice:
    if due.is_cancelled or not due.called:
        raise CannotInvoiceError(N_("Nothing is asked of {name}: leave this due out."), name=due.name)
    if not reader.address_lines:
        raise CannotInvoiceError(
            N_("An invoice names the address of {name}: complete the record first."), name=due.name
        )
    changes = [line for line in due.lines if line.kind is not DueLineKind.VAT]
    texts = [
        _("Dues {year}, {period} ({reference})", year=due.label, period=format_due_period(due), reference=due.reference)
    ]
    texts += [" – ".join(filter(None, (_(_LINE_LABELS[line.kind]), line.reason))) for line in changes]
    amounts = [due.called - sum(line.amount for line in due.lines), *(line.amount for line in changes)]
    try:
        nets = compute_net_amounts(
            amounts, due.called - sum(amounts), command.taxation, get_currency(association.currency)
        )
    except TaxMismatchError as error:
        raise ValidationError({"taxation": error}) from error
    party = unit.get(Party, due.party_id)
    particulars = {
        "name": due.name,
        "parties": _build_party_lines(association, command.taxation, party),
        "traders": _build_traders(association, party) if command.taxation.is_vat else [],
        "lines": [[text, str(net)] for text, net in zip(texts, nets, strict=True)],
        "received": [str(due.paid), due.last_paid_on.isoformat() if due.last_paid_on else None],
    }
    unit.touch(unit.get(Due, due.id))  # prevents undoing earlier changes to the due
    return unit.add(
        Invoice(
            number=_take_number(unit, "FAC", today),
            due_id=due.id,
            party_id=due.party_id,
            issued_on=today,
            due_on=max(today, due.due_on, *(part.due_on for part in due.instalments)),
            taxation=command.taxation,
            net=sum(nets, ZERO),
            tax=due.called - sum(nets),
            order_reference=command.order_reference,
            particulars=particulars,
        )
    )


def issue_credit_note(unit: WriteUnit, invoice: Invoice, reason: str, today: date) -> Invoice:
    """Create the year's next credit note, which cancels an active invoice in full."""
    overrides = {"number": _take_number(unit, "AV", today), "issued_on": today, "due_on": today, "reason": reason}
    return unit.add(Invoice(**Invoice.column_values(invoice) | overrides | {"cancels_id": invoice.id}))


def _take_number(unit: WriteUnit, series: str, today: date) -> str:
    return f"{series}-{today.year}-{unit.take_number(f'{series}-{today.year}'):04d}"


def _build_party_lines(association: AssociationDetail, taxation: Taxation, party: Party) -> list[list[str]]:
    """Build the [label, text] lines for seller and buyer, with their known registration numbers."""
    from stdnum.fr.siret import to_tva

    has_vat = bool(association.siret) and bool(taxation.rate) and not association.ridet
    seller = _format_registration_numbers(
        association.siret, association.ridet, f"FR{to_tva(association.siret)}" if has_vat else ""
    )
    town = f"{party.postcode} {party.city}".strip()
    address = filter(None, (party.name, party.street, party.locality, town))
    buyer = _format_registration_numbers(party.siret, party.ridet, party.vat_number)
    return [
        [_("Issued by"), " · ".join((f"{association.name}, {format_registered_address(association)}", *seller))],
        [_("Issued to"), " · ".join((", ".join(address), *buyer))],
    ]


def _build_traders(association: AssociationDetail, party: Party) -> list[dict[str, Any]]:
    """Build the Factur-X seller and buyer fields; empty unless the association has a SIRET and uses euros."""
    from stdnum.fr.siret import to_tva

    if not association.siret or association.currency != "EUR":
        return []
    vat_number, home = f"FR{to_tva(association.siret)}", get_address_country(association.address)
    seller = copy_fields(FacturXParty, association, country=home, vat_number=vat_number, is_person=False)
    country = get_address_country(copy_fields(PostalAddress, party))
    return [
        asdict(seller),
        asdict(copy_fields(FacturXParty, party, country=country, is_person=party.kind is PartyKind.PERSON)),
    ]


def _format_registration_numbers(siret: str, ridet: str, vat: str) -> list[str]:
    numbers = (
        (_("SIRET"), siret, locale_formatting.format_siret),
        (_("RIDET"), ridet, locale_formatting.format_ridet),
        (_("VAT number"), vat, str),
    )
    return [f"{label}{locale_formatting.NO_BREAK}{formatter(value)}" for label, value, formatter in numbers if value]
