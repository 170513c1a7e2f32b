"""Add an invoice within an action of the service."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import asdict
from datetime import date
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_
from secretariat.core.postal_addresses import PostalAddress
from secretariat.core.structs import Struct
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.invoices.commands import IssueInvoices, SaveDebtor
from secretariat.features.invoices.lines import (
    BilledEnrolments,
    build_debt_line,
    list_due_lines,
    load_added_taxes,
    load_billed_enrolments,
    remove_tax,
)
from secretariat.features.invoices.parties import build_party_lines, build_traders
from secretariat.features.invoices.rows import InvoicedDebt
from secretariat.features.invoices.rules import (
    combine_debts,
    find_order_reference,
)
from secretariat.features.ledger.models import (
    Invoice,
    InvoiceItem,
    Receivable,
)
from secretariat.features.ledger.queries.invoices import load_invoice_rows
from secretariat.features.ledger.rows.invoices import InvoiceRow
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.models import Party
from secretariat.features.members.mutations.edit_member import set_departement
from secretariat.features.members.mutations.party_names import update_party_names
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules.members import PartyKind


class CannotInvoiceError(UserError):
    """Raised when mandatory invoice data is missing or there is nothing to invoice."""


class BilledRecords(Struct, frozen=True, kw_only=True):
    """The records needed to invoice some debts, by receivable id; ``parties`` is by party id."""

    receivables: Mapping[int, Receivable]
    parties: Mapping[int, Party]
    invoices: Mapping[int, Sequence[InvoiceRow]]
    enrolments: Mapping[int | None, BilledEnrolments]
    added_taxes: Mapping[int, Decimal]


def load_billed_records(session: Session, debts: Sequence[InvoicedDebt]) -> BilledRecords:
    """Load in a few statements what ``draft_invoice`` needs for all these debts."""
    ids = [debt.id for debt in debts]
    party_ids = {debt.party_id for debt in debts}
    invoices = defaultdict(list)
    for invoice in load_invoice_rows(session, receivable_ids=ids):
        for receivable_id in invoice.receivable_ids:
            invoices[receivable_id].append(invoice)

    return BilledRecords(
        receivables={row.id: row for row in session.scalars(select(Receivable).where(Receivable.id.in_(ids)))},
        parties={row.id: row for row in session.scalars(select(Party).where(Party.id.in_(party_ids)))},
        invoices=invoices,
        enrolments=load_billed_enrolments(session, ids),
        added_taxes=load_added_taxes(session, ids),
    )


def save_debtor(unit: WriteUnit, debt: InvoicedDebt, command: SaveDebtor) -> int:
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


def check_seller(association: AssociationDetail, taxation: Taxation) -> None:
    """Check that the association may issue an invoice with this tax.

    Raises ``ValidationError`` for a tax of another territory, and ``CannotInvoiceError`` if its address or number is
    missing.
    """
    if taxation.territory is not association.territory:
        raise ValidationError({"taxation": UserError(N_("Choose one of the listed values."))})
    if not association.has_address:
        raise CannotInvoiceError(N_("An invoice must show the association’s address. Enter it in the settings."))
    if taxation.rate and not (association.siret or association.ridet):
        raise CannotInvoiceError(N_("An invoice with tax must show the SIRET or RIDET. Enter it in the settings."))


def draft_invoice(
    command: IssueInvoices,
    association: AssociationDetail,
    debts: Sequence[InvoicedDebt],
    due: DueRow | None,
    reader: MemberAddressee | None,
    records: BilledRecords,
    today: date,
) -> tuple[Invoice, list[InvoiceItem]]:
    """Build, for ``add_invoices``, the invoice of a due, a sale, or the places of one debtor at one event.

    Raises ``CannotInvoiceError`` if nothing is owed or the debtor's address is missing, and ``ValidationError`` if the
    tax does not fit.
    """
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

    if due:
        lines = list_due_lines(due, records.enrolments[due.id])
    else:
        lines = [build_debt_line(part, records.added_taxes.get(part.id, ZERO)) for part in debts]
    is_typed_net = all(part.taxation is command.taxation for part in debts)
    net_lines = remove_tax(lines, debt.amount, command.taxation, association.currency, is_typed_net=is_typed_net)
    nets = [line.amount for line in net_lines]

    party = records.parties[reader.party_id]
    # The law asks for a company's head office, wherever its invoices are posted.
    address = reader.address
    if reader.is_organisation and party.city:
        address = copy_fields(PostalAddress, party, defaulted=("attention",))

    earlier_by_id = {row.id: row for part in debts for row in records.invoices[part.id]}
    earlier = [earlier_by_id[id_] for id_ in sorted(earlier_by_id)]
    particulars = {
        "name": party.name,
        "parties": build_party_lines(association, command.taxation, party, address),
        "traders": build_traders(association, party, address, reader.email) if command.taxation.is_vat else [],
        "lines": [[line.text, str(line.amount)] for line in net_lines],
        "received": [str(debt.paid), debt.last_paid_on.isoformat() if debt.last_paid_on else None],
        "held": str(debt.held),
        "replaces": [[row.cancels, row.number] for row in earlier if row.cancels and row.party_id == party.id],
    }

    due_dates = [today, debt.due_on]
    if due:
        due_dates += [part.due_on for part in (*due.instalments, *due.list_payable_parts())]

    order_reference = command.order_reference
    if order_reference is None:
        order_reference = find_order_reference(debts, earlier)

    invoice = Invoice(
        party_id=party.id,
        due_on=max(due_dates),
        taxation=command.taxation,
        net=sum(nets, ZERO),
        tax=debt.amount - sum(nets),
        order_reference=order_reference,
        particulars=particulars,
    )

    # A due is one item whatever its lines, whereas each place or sale has one line.
    item_nets = [invoice.net] if due else nets
    parts = zip(debts, item_nets, strict=True)
    return invoice, [InvoiceItem(receivable_id=part.id, net=net, tax=part.amount - net) for part, net in parts]
