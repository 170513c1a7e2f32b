"""Issue invoices for debts: numbered without gaps, immutable, changed only by a credit note (COT-6, COT-7)."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable
from dataclasses import replace
from functools import cache, partial
from pathlib import Path

from sqlalchemy import select

from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.locale_formatting import format_money
from secretariat.core.progress import Progress
from secretariat.core.untrusted_files import write_untrusted_file
from secretariat.features.association.base_service import today_query_method
from secretariat.features.association.look import load_kept_letterhead
from secretariat.features.association.queries import (
    load_association_detail,
    load_currency,
)
from secretariat.features.association.sender_completion import save_sender_details
from secretariat.features.dues import queries
from secretariat.features.dues.models import Campaign, Due
from secretariat.features.invoices.commands import CreditInvoice, IssueInvoices, LowerInvoice
from secretariat.features.invoices.crediting import end_debt, load_active_invoice, lower_invoice
from secretariat.features.invoices.documents import CREDIT_NOTES_KEY, InvoiceLetters
from secretariat.features.invoices.issuing import check_seller, draft_invoice, load_billed_records, save_debtor
from secretariat.features.invoices.queries import (
    add_non_members,
    load_debts,
    load_debts_by_invoice,
    load_debts_to_invoice,
    load_invoice_book,
    match_with_other_places,
)
from secretariat.features.invoices.rows import InvoicedDebt, ListedInvoice
from secretariat.features.invoices.rules import (
    group_by_invoice,
)
from secretariat.features.invoices.templates import DUES_CREDIT_NOTE, get_template
from secretariat.features.ledger.invoicing import (
    INVOICES_COUNTER,
    add_invoices,
    issue_credit_note,
)
from secretariat.features.ledger.models import (
    Invoice,
    Receivable,
)
from secretariat.features.ledger.queries.invoices import load_invoice_rows
from secretariat.features.ledger.rows.invoices import InvoiceRow
from secretariat.features.mail.addressees import build_addressee, find_already_sent_reason
from secretariat.features.mail.queries.contents import load_personal_document
from secretariat.features.mail.queries.messages import load_messages_by_document
from secretariat.features.mail.rows import Addressee, Enclosure, MessageRow
from secretariat.features.mail.service.common_letter_data import LetterServiceBase
from secretariat.features.members.models import Membership
from secretariat.features.members.queries.addressees import load_addressees
from secretariat.features.members.queries.member_emails import DUES_RECIPIENT_ROLES
from secretariat.features.members.rows import MemberAddressee


class InvoicesService(LetterServiceBase):
    """Issue invoices and credit notes, and prepare their letters."""

    invoices = today_query_method(load_invoice_book)

    def listed_invoices(self) -> tuple[ListedInvoice, ...]:
        """Return the invoices and credit notes with the present state of their debts, latest first."""
        with self._store.read() as unit:
            session = unit.session
            currency = load_currency(session).code
            rows = load_invoice_rows(session)
            debts = load_debts_by_invoice(session, rows)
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
            return add_non_members(unit.session, load_debts(unit.session, Receivable.id.in_(receivable_ids)))

    def debts_to_invoice(self, receivable_ids: Collection[int]) -> list[InvoicedDebt]:
        """Return the debts that invoicing some receivables would cover, in order of reference."""
        with self._store.read() as unit:
            debts = load_debts_to_invoice(unit.session, receivable_ids)
        return self.debts([debt.id for debt in debts])

    def find_receivable_ids(self, references: Iterable[str]) -> list[int | None]:
        """Return the id of the receivable with each reference, or None."""
        references = [reference.strip().upper() for reference in references]
        with self._store.read() as unit:
            query = select(Receivable.reference, Receivable.id).where(Receivable.reference.in_(references))
            return list(map(dict(unit.session.execute(query).all()).get, references))

    def issue_invoices(self, command: IssueInvoices) -> tuple[int, ...]:
        """Invoice receivables with today's date, all or none, and return the invoice ids.

        One that has an invoice keeps it. Raises ``CannotInvoiceError``, or ``ValidationError`` if the tax does not
        fit the territory or a debt.
        """
        with self._store.write(N_("Invoices issued")) as unit:
            session = unit.session
            today = self._today(unit)
            if command.seller is not None:
                save_sender_details(unit, command.seller)
            association = load_association_detail(session)
            check_seller(association, command.taxation)

            concerned = select(Receivable.id).where(match_with_other_places(command.due_ids))
            session.execute(concerned.order_by(Receivable.id).with_for_update())
            existing = [row.id for row in load_invoice_rows(session, receivable_ids=command.due_ids) if row.is_active]
            debts = load_debts_to_invoice(session, command.due_ids)
            if command.debtor is not None and len(group_by_invoice(debts)) == 1:
                party_id = save_debtor(unit, debts[0], command.debtor)
                debts = [replace(debt, party_id=party_id) for debt in debts]

            dues = {due.id: due for due in queries.load_due_rows(session, today, Due.id.in_(command.due_ids))}
            party_ids = {debt.party_id for debt in debts if debt.party_id is not None}
            people = load_addressees(session, today, DUES_RECIPIENT_ROLES, party_ids, with_non_members=True)
            records = load_billed_records(session, debts)
            drafts = []
            for group in group_by_invoice(debts):
                first = group[0]
                reader = None if first.party_id is None else people.get(first.party_id)
                due = dues.get(first.id)
                drafts.append(draft_invoice(command, association, group, due, reader, records, today))

            add_invoices(unit, "FAC", dict(drafts))
            with unit.batch():
                for debt in debts:
                    unit.touch(records.receivables[debt.id])  # prevents undoing earlier changes to the debt

            invoices = [invoice for invoice, _items in drafts]
            if len(invoices) == 1:
                unit.label(N_("Invoice {number} issued to {name}"), number=invoices[0].number, name=debts[0].name)
            elif invoices:
                unit.label(N_("Invoices {first} to {last} issued"), first=invoices[0].number, last=invoices[-1].number)
            if invoices:
                unit.set_undo_handler(INVOICES_COUNTER, ids=[invoice.id for invoice in invoices])
            return (*existing, *(invoice.id for invoice in invoices))

    def credit_invoice(self, command: CreditInvoice) -> int:
        """Cancel what remains of an invoice by a credit note and return the note's id.

        A debt that is still owed can then be changed and invoiced again; any other ends. Raises
        ``InvoiceImmutableError`` for a cancelled invoice or a credit note.
        """
        with self._store.write(N_("Credit note issued")) as unit:
            row = load_active_invoice(unit, command.id)
            invoice = unit.get(Invoice, row.id)
            note = issue_credit_note(unit, invoice, command.reason, is_confirmed=True)
            if not command.is_still_owed:
                for receivable_id in row.receivable_ids:
                    end_debt(unit, unit.get(Receivable, receivable_id), command.reason, note.issued_on)

            unit.label(N_("{number} cancelled by the credit note {note}"), number=invoice.number, note=note.number)
            unit.is_undoable = False  # the credit note is numbered: issue a new invoice instead
            return note.id

    def lower_invoice(self, command: LowerInvoice) -> int:
        """Lower an invoice and its debts by a partial credit note, and return the note's id.

        Raises ``InvoiceImmutableError`` as ``credit_invoice`` does, or ``ValidationError`` if nothing would remain.
        """
        with self._store.write(N_("Credit note issued")) as unit:
            note = lower_invoice(unit, load_active_invoice(unit, command.id), command)
            unit.label(N_("{number} lowered by the credit note {note}"), number=note.lowers, note=note.number)
            unit.is_undoable = False
            return note.id

    @document_language()
    def prepare_invoices(self, invoice_ids: Collection[int]) -> InvoiceLetters:
        """Prepare the letters for invoices or credit notes, keeping the latest per member.

        An invoice that replaces another comes with its credit note, unless that was sent on its own. Raises
        ``NotFoundError`` if none of the ids exists.
        """
        letters = self._prepare_letters(invoice_ids)
        credit_notes: dict[int, list[InvoiceLetters]] = {}
        for party_id, note_id in self._list_unsent_credit_notes(letters.invoices.values()):
            credit_notes.setdefault(party_id, []).append(self._prepare_letters((note_id,)))
        if not credit_notes:
            return letters

        enclosure = Enclosure(key=CREDIT_NOTES_KEY, label=_(DUES_CREDIT_NOTE.label))
        return replace(letters, credit_notes=credit_notes, enclosures=(*letters.enclosures, enclosure))

    def _list_unsent_credit_notes(self, invoices: Collection[InvoiceRow]) -> list[tuple[int, int]]:
        """List the party id and the id of each credit note that some invoices name, and that was not sent."""
        numbers = {note for invoice in invoices for _number, note in invoice.replaces}
        with self._store.read() as unit:
            unsent = numbers - load_messages_by_document(unit.session, numbers, self._today(unit)).keys()
            query = select(Invoice.party_id, Invoice.id).where(Invoice.number.in_(unsent)).order_by(Invoice.id)
            return [(party_id, note_id) for party_id, note_id in unit.session.execute(query)]

    def _prepare_letters(self, invoice_ids: Collection[int]) -> InvoiceLetters:
        with self._store.read() as unit:
            session = unit.session
            if not (rows := load_invoice_rows(session, invoice_ids)):
                raise NotFoundError(N_("This record no longer exists: it was deleted elsewhere."))

            # One mailing holds one kind of document; the latest document decides.
            last = rows[-1]
            kind = get_template(last)
            by_party = {row.party_id: row for row in rows if get_template(row) is kind}
            readers = load_addressees(session, self._today(unit), DUES_RECIPIENT_ROLES, by_party, with_non_members=True)
            people = sorted(readers.values(), key=lambda person: person.sort_key)

            currency = load_currency(session)
            on = self._today(unit)
            sent = load_messages_by_document(session, [row.number for row in by_party.values()], on)
            previous: dict[int | str, MessageRow] = {row.party_id: row for row in sent.values()}
            debts = load_debts_by_invoice(session, by_party.values())
            campaign_id = session.scalar(select(Due.campaign_id).where(Due.id.in_(last.receivable_ids)))

            def to_addressee(reader: MemberAddressee) -> Addressee:
                row = by_party[reader.party_id]
                recipient = build_addressee(
                    reader, format_money(row.remainder, currency), find_already_sent_reason(previous, reader)
                )
                return recipient if row.cancelled_by else replace(recipient, document_number=row.number)

            return InvoiceLetters(
                **self._load_letter_fields(unit, kind, people, with_bank=not last.is_credit_note),
                title=f"{_(kind.label)} {last.number}" if len(by_party) == 1 else _("Invoices"),
                about_table=Campaign.__tablename__ if campaign_id else "",
                about_id=campaign_id,
                detail_title=_("Total"),
                invoices=by_party,
                letterheads={look: load_kept_letterhead(session, look) for look in {row.look for row in rows}},
                debts={party_id: debts[row.id] for party_id, row in by_party.items()},
                message_ids={number: message.id for number, message in sent.items()},
                addressees=tuple(map(to_addressee, people)),
            )

    def write_invoice(self, invoice_id: int, target: Path, progress: Progress, *, is_updated: bool = False) -> None:
        """Write a copy of an invoice: the PDF that was sent, or else one showing the payments at issue.

        ``is_updated`` shows today's payments instead. A cancelled invoice is always marked as such. Raises
        ``NotFoundError`` if the invoice does not exist.
        """
        get_letters = partial(self._prepare_letters, (invoice_id,))
        self._write_copy(get_letters, invoice_id, target, progress, is_updated=is_updated)

    def list_copy_writers(self, invoices: Iterable[InvoiceRow]) -> dict[int, partial[None]]:
        """Return by id ``write_invoice`` without its first argument, from letters that many invoices share."""
        # Letters hold one kind of document, and one for each party. A lost logo must fail only those that show it.
        earlier_counts = Counter[tuple[str, int]]()
        batches = defaultdict(list)
        for invoice in invoices:
            kind = get_template(invoice).name
            batches[kind, invoice.look, earlier_counts[kind, invoice.party_id]].append(invoice.id)
            earlier_counts[kind, invoice.party_id] += 1

        writers: dict[int, partial[None]] = {}
        for ids in batches.values():
            get_letters = cache(partial(self._prepare_letters, ids))
            writers |= {id_: partial(self._write_copy, get_letters, id_) for id_ in ids}
        return writers

    @document_language()
    def _write_copy(
        self,
        get_letters: Callable[[], InvoiceLetters],
        invoice_id: int,
        target: Path,
        progress: Progress,
        *,
        is_updated: bool = False,
    ) -> None:
        letters = get_letters()
        invoice = next(row for row in letters.invoices.values() if row.id == invoice_id)
        party_id = invoice.party_id

        if not (is_updated or invoice.cancelled_by):
            message_id = letters.message_ids.get(invoice.number)
            sent_copy = message_id and self._store.query(load_personal_document, message_id)
            if sent_copy:
                write_untrusted_file(target, sent_copy.content)
                return

            if invoice.received is not None:
                paid, last_paid_on = invoice.received
                at_issue = replace(letters.debts[party_id], paid=paid, held=invoice.held, last_paid_on=last_paid_on)
                as_issued = replace(invoice, lowered_by=())
                letters = replace(letters, invoices={party_id: as_issued}, debts={party_id: at_issue})

        letters.write_pages(target, [entry for entry in letters.addressees if entry.party_id == party_id], (), progress)
