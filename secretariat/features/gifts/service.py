"""List gifts, and issue tax receipts: numbered without gaps, never changed, cancelled rather than deleted."""

from __future__ import annotations

from collections.abc import Collection
from contextlib import suppress
from dataclasses import replace
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError, StaleRecordError, UserError, ValidationError
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.locale_formatting import format_money
from secretariat.core.postal_addresses import PostalAddress, format_address_lines
from secretariat.core.progress import Progress
from secretariat.db.attachments import load_attachment_content
from secretariat.features.association.base_service import query_method
from secretariat.features.association.look import load_kept_letterhead
from secretariat.features.association.queries import (
    load_association,
    load_currency,
    load_financial_years,
)
from secretariat.features.gifts import queries
from secretariat.features.gifts.book_queries import load_gift_book
from secretariat.features.gifts.commands import (
    CancelTaxReceipt,
    IssueTaxReceipt,
    SaveEntitlement,
)
from secretariat.features.gifts.declaration_queries import load_entitlement
from secretariat.features.gifts.documents import TaxReceiptLetters, has_every_image
from secretariat.features.gifts.issuing import add_tax_receipt, finish_issue, prepare_issuer
from secretariat.features.gifts.models import TaxEntitlement, TaxReceipt
from secretariat.features.gifts.rows import (
    Gift,
    GiftBook,
    TaxReceiptRow,
    is_ready_for_receipt,
    list_pending_in,
)
from secretariat.features.gifts.rules import (
    NOT_IN_NEW_CALEDONIA,
    TaxReceiptError,
)
from secretariat.features.gifts.templates import TAX_RECEIPT
from secretariat.features.ledger.models import Transaction
from secretariat.features.ledger.queries.conditions import is_of_payments
from secretariat.features.mail.addressees import build_addressee, build_guest_recipient, find_already_sent_reason
from secretariat.features.mail.queries.messages import load_messages_by_document
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.rules.recipient_ids import build_stand_in_id
from secretariat.features.mail.service.common_letter_data import LetterServiceBase
from secretariat.features.members.queries.addressees import load_addressees
from secretariat.features.members.queries.member_emails import DUES_RECIPIENT_ROLES
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules.members import Channel
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.signature_blocks import DocumentSignatory


class GiftsService(LetterServiceBase):
    """List gifts; issue, cancel and print their tax receipts."""

    receipts = query_method(queries.load_receipt_rows)

    def book(self, year: int | None = None) -> GiftBook:
        """Load the financial year whose key is ``year``, by default the current one."""
        with self._store.read() as unit:
            return load_gift_book(unit.session, self._today(unit), year)

    def party_gifts(self, party_id: int) -> list[Gift]:
        """Load what remains of a party's gifts, latest first."""
        with self._store.read() as unit:
            of_party = is_of_payments(select(Transaction.id).where(Transaction.party_id == party_id).correlate(None))
            gifts = list(queries.load_gifts(unit.session, of_party).values())
            return gifts[::-1]

    def save_entitlement(self, command: SaveEntitlement) -> None:
        """Switch tax receipts on or off, and set what the next ones say.

        Raises ``TaxReceiptError`` in New Caledonia, and ``StaleRecordError`` if somebody else saved the settings
        meanwhile.
        """
        with self._store.write(N_("Settings of tax receipts saved")) as unit:
            if load_entitlement(unit.session, self._today(unit)) is None:
                raise TaxReceiptError(NOT_IN_NEW_CALEDONIA)
            stored_id = unit.session.scalar(select(TaxEntitlement.id))
            if stored_id is not None and command.version is None:
                raise StaleRecordError

            unit.save(TaxEntitlement, stored_id, command, skipped=("purpose", "street", "postcode", "city", "rna"))

            association = load_association(unit.session)
            association.purpose = command.purpose or association.purpose
            association.street = command.street or association.street
            association.postcode = command.postcode or association.postcode
            association.city = command.city or association.city
            association.rna = command.rna or association.rna

    def issue_receipt(self, command: IssueTaxReceipt, signer: str | None = None) -> int:
        """Issue a receipt dated today and return its id. Raises ``TaxReceiptError`` or ``ValidationError``."""
        with self._store.write() as unit:
            issuer = prepare_issuer(unit, signer)
            pending = queries.load_pending_gifts(unit.session, queries.load_gifts(unit.session))
            if not command.gift_keys or not pending.keys() >= set(command.gift_keys):
                raise TaxReceiptError(N_("This gift has a tax receipt already, or was changed meanwhile."))
            gifts = [pending[key] for key in sorted(set(command.gift_keys))]
            if len({(gift.donor_key, gift.given_on.year) for gift in gifts}) > 1:
                raise TaxReceiptError(N_("A tax receipt covers the gifts of one donor in one calendar year."))

            gifts = [
                gift._replace(method=command.method) if command.method and gift.lacks_method else gift for gift in gifts
            ]
            if not is_ready_for_receipt(command, gifts):
                raise ValidationError({"method": UserError(N_("This field is required."))})

            (receipt_id,) = finish_issue(unit, [add_tax_receipt(unit, issuer, command, gifts)])
            return receipt_id

    def issue_yearly_receipts(self, year: int, signer: str | None = None) -> tuple[int, ...]:
        """Issue one receipt per donor for a calendar year's gifts that have none, and return the ids.

        Donors with a missing mention are left out. Raises ``TaxReceiptError``.
        """
        with self._store.write() as unit:
            issuer = prepare_issuer(unit, signer)
            receipts = []
            for donor in load_gift_book(unit.session, self._today(unit)).all_donors:
                gifts = list_pending_in(donor, year)
                if gifts and is_ready_for_receipt(donor.details, gifts):
                    receipts.append(add_tax_receipt(unit, issuer, donor.details, gifts))

            if not receipts:
                raise TaxReceiptError(N_("No gift of {year} is ready for a tax receipt."), year=str(year))
            return finish_issue(unit, receipts)

    def cancel_receipt(self, command: CancelTaxReceipt) -> None:
        """Cancel a receipt, which keeps its number; its gifts can then change or get another one.

        Raises ``TaxReceiptError`` if it is cancelled already.
        """
        with self._store.write() as unit:
            receipt = unit.get(TaxReceipt, command.id)
            if receipt.cancelled_on is not None:
                raise TaxReceiptError(N_("This tax receipt was already cancelled."))
            receipt.cancelled_on = self._today(unit)
            receipt.cancel_reason = command.reason
            unit.label(N_("Tax receipt {number} cancelled"), number=receipt.number)

    def mark_declared(self, year: int) -> None:
        """Note that the receipts of the financial year whose key is ``year`` were declared."""
        with self._store.write() as unit:
            period = load_financial_years(unit.session).get(year)
            unit.label(N_("Gifts of {year} declared"), year=period.label)
            for entitlement in unit.session.scalars(select(TaxEntitlement)):
                entitlement.declared_until = max(period.ends_on, entitlement.declared_until or date.min)

    @document_language()
    def prepare_receipts(self, receipt_ids: Collection[int]) -> TaxReceiptLetters:
        """Prepare the letters of receipts, keeping the latest of each member. Raises ``NotFoundError``."""
        with self._store.read() as unit:
            session = unit.session
            today = self._today(unit)
            if not (rows := queries.load_receipt_rows(session, TaxReceipt.id.in_(receipt_ids))):
                raise NotFoundError(N_("This record no longer exists: it was deleted elsewhere."))

            party_ids = {row.party_id for row in rows if row.party_id}
            members = load_addressees(
                session, today, DUES_RECIPIENT_ROLES, party_ids, is_private=True, with_non_members=True
            )

            readers: dict[int, MemberAddressee] = {}
            receipts: dict[int, TaxReceiptRow] = {}
            for row in rows:
                reader = _build_reader(row, None if row.party_id is None else members.get(row.party_id))
                readers[reader.party_id] = reader
                receipts[reader.party_id] = row
            people = sorted(readers.values(), key=lambda person: person.sort_key)

            sent = load_messages_by_document(session, [row.number for row in rows], today)
            currency = load_currency(session)
            signatories = {row.id: _load_signatories(session, row) for row in receipts.values()}

            def to_addressee(reader: MemberAddressee) -> Addressee:
                row = receipts[reader.party_id]
                reason = None
                if message := sent.get(row.number):
                    # The message is that of this very receipt, whether the reader is known by id or by e-mail.
                    reason = find_already_sent_reason({reader.party_id: message, reader.email: message}, reader)

                addressee = build_addressee(reader, format_money(row.amount, currency), reason)
                if row.cancelled_on:
                    return addressee
                if not has_every_image(signatories[row.id]):
                    # An unsigned receipt is void, so it can only leave on paper, signed by hand.
                    addressee = replace(addressee, email="", channel=Channel.PAPER)
                return replace(addressee, document_number=row.number)

            return TaxReceiptLetters(
                **self._load_letter_fields(unit, TAX_RECEIPT, people),
                title=f"{_(TAX_RECEIPT.label)} {rows[0].number}" if len(rows) == 1 else _("Tax receipts"),
                detail_title=_("Amount"),
                receipts=receipts,
                issued_signatories=signatories,
                letterheads={look: load_kept_letterhead(unit.session, look) for look in {row.look for row in rows}},
                addressees=tuple(map(to_addressee, people)),
            )

    @document_language()
    def write_receipt(self, receipt_id: int, target: Target, progress: Progress | None = None) -> None:
        """Write a receipt as a PDF, marked as such if it is cancelled. Raises ``NotFoundError``."""
        letters = self.prepare_receipts((receipt_id,))
        letters.write_pages(target, letters.addressees, (), progress)


def _build_reader(receipt: TaxReceiptRow, member: MemberAddressee | None) -> MemberAddressee:
    """Build the recipient: a member at their present addresses, or else the donor at those of the receipt."""
    if member is not None and member.address_lines:
        return member
    donor = receipt.donor
    reader = member or build_guest_recipient(
        build_stand_in_id(receipt.id), donor.name, donor.email, is_person=not donor.is_company
    )
    address = copy_fields(PostalAddress, donor, defaulted=("attention", "building", "locality"))
    return replace(
        reader,
        channel=reader.channel if reader.email else Channel.PAPER,
        address=address,
        address_lines=format_address_lines(address),
        address_problem=None,
    )


def _load_signatories(session: Session, receipt: TaxReceiptRow) -> tuple[DocumentSignatory, ...]:
    """Load the names, titles and images with which a receipt was issued."""
    signatories = []
    for stored in receipt.issuer.signatories:
        image = None
        if stored.signature_digest:
            with suppress(NotFoundError):  # it was erased with its owner's personal data
                image = load_attachment_content(session, stored.signature_digest)
        signatories.append(DocumentSignatory(role=stored.title, name=stored.name, image=image, must_sign=True))
    return tuple(signatories)
