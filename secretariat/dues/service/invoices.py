"""Invoices of dues: numbered without a gap, never changed, cancelled by a credit note only (COT-6, COT-7)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from datetime import date
from typing import Any

from sqlalchemy import select

from secretariat.association.actions import Actions, reading
from secretariat.association.printing import seat_line
from secretariat.association.reads import association_sheet
from secretariat.association.rows import AssociationSheet
from secretariat.base import formats
from secretariat.base.addresses import PostalAddress, country_of
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.fields import made_from
from secretariat.base.i18n import N_, _
from secretariat.base.money import currency
from secretariat.dues import reads
from secretariat.dues.commands import CreditInvoice, IssueInvoices
from secretariat.dues.phrases import period_text
from secretariat.dues.records import Due, Invoice
from secretariat.dues.rows import DueRow
from secretariat.dues.rules import ZERO, LineKind
from secretariat.dues.rules.invoices import OtherTax, Taxation, net_amounts
from secretariat.interchange.facturx import Trader
from secretariat.members.reads.readers import DUES_TO, readers
from secretariat.members.records import Party
from secretariat.members.rows import Reader
from secretariat.members.rules import PartyKind
from secretariat.store.journal import Image
from secretariat.store.undo import NothingToUndo
from secretariat.store.units import WriteUnit

INVOICES_COUNTER = "dues.credit_invoices"
_LINES = {
    LineKind.ENTRY_FEE: N_("Entry fee"),
    LineKind.COMPLEMENT: N_("Complement"),
    LineKind.REDUCTION: N_("Reduction"),
}


class Invoiced(Refusal):
    """An invoice stands for the due: what it says does not change."""


class CannotInvoice(Refusal):
    """Something is missing that every invoice must say, or there is nothing to ask for."""


class InvoiceActions(Actions):
    """Invoices and credit notes."""

    invoices = reading(reads.invoice_book)

    def issue_invoices(self, command: IssueInvoices) -> tuple[int, ...]:
        """Give each of these dues its invoice, dated today, all or none; their ids. A due that has one keeps it.

        Raises ``CannotInvoice``, and ``Invalid`` for a tax that is not that of the territory or of a due.
        """
        with self._store.write(N_("Invoices issued")) as unit:
            session, today = unit.session, self._today(unit)
            association = association_sheet(session)
            _check_seller(association, command.taxation)
            session.execute(select(Due.id).where(Due.id.in_(command.due_ids)).with_for_update())
            there = {row.due_id: row.id for row in reads.invoice_rows(session, due_ids=command.due_ids) if row.stands}
            wanted = Due.id.in_(set(command.due_ids) - there.keys())
            dues = reads.dues_where(session, today, wanted, by=(Due.reference,))
            people = readers(session, today, DUES_TO, {due.party_id for due in dues})
            made = [_issue(unit, command, association, due, people[due.party_id], today) for due in dues]
            if len(made) == 1:
                unit.label(N_("Invoice {number} issued to {name}"), number=made[0].number, name=dues[0].name)
            elif made:
                unit.label(N_("Invoices {first} to {last} issued"), first=made[0].number, last=made[-1].number)
            if made:
                unit.countered_by(INVOICES_COUNTER, ids=[each.id for each in made])
            return (*there.values(), *(each.id for each in made))

    def credit_invoice(self, command: CreditInvoice) -> int:
        """Cancel an invoice by a credit note for all of it; the id of that. The due stays, and may be changed again.

        Raises ``Invoiced`` for what is cancelled already, or is a credit note.
        """
        with self._store.write(N_("Credit note issued")) as unit:
            invoice = unit.load(Invoice, command.id)
            if not reads.invoice_rows(unit.session, (invoice.id,))[0].stands:
                raise Invoiced(N_("{number} is cancelled already, or is itself a credit note."), number=invoice.number)
            note = credit_note(unit, invoice, command.reason, self._today(unit))
            unit.label(N_("{number} cancelled by the credit note {note}"), number=invoice.number, note=note.number)
            unit.is_undoable = False  # it has its number: another invoice is issued instead
            return note.id

    def _counter_invoices(self, unit: WriteUnit, values: Mapping[str, Any]) -> None:
        standing = [row.id for row in reads.invoice_rows(unit.session, values["ids"]) if row.stands]
        if not standing:
            raise NothingToUndo(N_("This invoice was cancelled already."))
        reason, today = _("Issued by mistake"), self._today(unit)
        notes = [credit_note(unit, unit.load(Invoice, each), reason, today).number for each in standing]
        unit.label(N_("Invoicing, by the credit note {notes}"), notes=" … ".join(sorted({notes[0], notes[-1]})))


def keep_numbered(_unit: WriteUnit, images: Sequence[Image]) -> None:
    """No key erases an invoice or a credit note, as redoing what a credit note undid would."""
    if any(each.table == Invoice.__tablename__ and each.operation != "update" for each in images):
        raise NothingToUndo(N_("A credit note is never erased: issue the invoice anew."))


def refuse_invoiced(unit: WriteUnit, due: Due) -> None:
    """Raise :class:`Invoiced` when what a due amounts to is about to change under its invoice."""
    for row in reads.invoice_rows(unit.session, due_ids=(due.id,)):
        if row.stands:
            raise Invoiced(
                N_("{reference} has its invoice, {number}: first cancel that by a credit note."),
                reference=due.reference,
                number=row.number,
            )


def _check_seller(association: AssociationSheet, taxation: Taxation) -> None:
    if taxation.territory is not association.territory:
        raise Invalid({"taxation": Refusal(N_("Choose one of the listed values."))})
    if not (association.city and (association.street or association.locality)):
        raise CannotInvoice(N_("An invoice names the seat of the association: complete it in the settings."))
    if taxation.rate and not (association.siret or association.ridet):
        raise CannotInvoice(N_("An invoice with tax names the SIRET or the RIDET: complete it in the settings."))


def _issue(
    unit: WriteUnit, command: IssueInvoices, association: AssociationSheet, due: DueRow, reader: Reader, today: date
) -> Invoice:
    if due.is_cancelled or not due.called:
        raise CannotInvoice(N_("Nothing is asked of {name}: leave this due out."), name=due.name)
    if not reader.address_lines:
        raise CannotInvoice(N_("An invoice names the address of {name}: complete the record first."), name=due.name)
    changes = [line for line in due.lines if line.kind is not LineKind.VAT]
    texts = [_("Dues {year}, {period} ({reference})", year=due.label, period=period_text(due), reference=due.reference)]
    texts += [" – ".join(filter(None, (_(_LINES[line.kind]), line.reason))) for line in changes]
    amounts = [due.called - sum(line.amount for line in due.lines), *(line.amount for line in changes)]
    try:
        nets = net_amounts(amounts, due.called - sum(amounts), command.taxation, currency(association.currency))
    except OtherTax as refusal:
        raise Invalid({"taxation": refusal}) from refusal
    party = unit.get(Party, due.party_id)
    particulars = {
        "name": due.name,
        "parties": _parties(association, command.taxation, party),
        "traders": _traders(association, party) if command.taxation.is_vat else [],
        "lines": [[text, str(net)] for text, net in zip(texts, nets, strict=True)],
        "received": [str(due.paid), due.last_paid_on.isoformat() if due.last_paid_on else None],
    }
    unit.touch(unit.get(Due, due.id))  # what changed it before is no longer undone
    return unit.add(
        Invoice(
            number=_number(unit, "FAC", today),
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


def credit_note(unit: WriteUnit, invoice: Invoice, reason: str, today: date) -> Invoice:
    """Cancel the whole of an invoice that stands, by the next credit note of the year."""
    own = {"number": _number(unit, "AV", today), "issued_on": today, "due_on": today, "reason": reason}
    return unit.add(Invoice(**Invoice.told_by(invoice) | own | {"cancels_id": invoice.id}))


def _number(unit: WriteUnit, series: str, today: date) -> str:
    return f"{series}-{today.year}-{unit.take_number(f'{series}-{today.year}'):04d}"


def _parties(association: AssociationSheet, taxation: Taxation, party: Party) -> list[list[str]]:
    """Who sells and who buys, each with the numbers that are known: a label and its value for each line."""
    from stdnum.fr.siret import to_tva

    has_vat = bool(association.siret) and bool(taxation.rate) and not association.ridet
    seller = _numbers(association.siret, association.ridet, f"FR{to_tva(association.siret)}" if has_vat else "")
    town = f"{party.postcode} {party.city}".strip()
    place = filter(None, (party.name, party.street, party.locality, town))
    buyer = _numbers(party.siret, party.ridet, party.vat_number)
    return [
        [_("Issued by"), " · ".join((f"{association.name}, {seat_line(association)}", *seller))],
        [_("Issued to"), " · ".join((", ".join(place), *buyer))],
    ]


def _traders(association: AssociationSheet, party: Party) -> list[dict[str, Any]]:
    """The same two, field by field, for Factur-X; nobody where the association has no VAT number or no euros."""
    from stdnum.fr.siret import to_tva

    if not association.siret or association.currency != "EUR":
        return []
    vat_number, home = f"FR{to_tva(association.siret)}", country_of(association.address)
    seller = made_from(Trader, association, country=home, vat_number=vat_number, is_person=False)
    country = country_of(made_from(PostalAddress, party))
    return [asdict(seller), asdict(made_from(Trader, party, country=country, is_person=party.kind is PartyKind.PERSON))]


def _numbers(siret: str, ridet: str, vat: str) -> list[str]:
    told = ((_("SIRET"), siret, formats.siret), (_("RIDET"), ridet, formats.ridet), (_("VAT number"), vat, str))
    return [f"{label}{formats.NO_BREAK}{spell(value)}" for label, value, spell in told if value]
