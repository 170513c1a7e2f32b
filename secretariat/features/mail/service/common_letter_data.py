"""Load the data and the optional enclosures common to all types of letters."""

from __future__ import annotations

import io
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from functools import cache
from typing import Any

from sqlalchemy import select

from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_iban
from secretariat.db.store import Store
from secretariat.db.unit_of_work import ReadUnit
from secretariat.features.association import queries
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rows import AssociationDetail, Stationery
from secretariat.features.mail.correspondence import LETTER_KEY
from secretariat.features.mail.models import StoredMailAccount
from secretariat.features.mail.queries.contents import load_personal_document
from secretariat.features.mail.rows import Enclosure, MailAttachment
from secretariat.features.mail.text.template_engine import TemplateType
from secretariat.features.members.queries.membership_cards import (
    format_card_year,
    load_cards_draft,
    load_current_member_ids,
)
from secretariat.features.members.rows import CardRow, CardsDraft, MemberAddressee
from secretariat.pdf.bulk_letter_writer import build_letter_pdfs
from secretariat.pdf.letter_content import Letter, PaymentInstructions


def build_card_enclosure(store: Store, association: AssociationDetail, on: date) -> Enclosure:
    """Build the enclosure with each active member's card for the year of a date; off by default."""
    label = _("Membership card {year}", year=format_card_year(association, on))

    @cache
    def load_cards() -> tuple[CardsDraft, dict[int, CardRow]]:
        with store.read() as unit:
            draft = load_cards_draft(unit.session, on, load_current_member_ids(unit.session, on))
        return draft, {row.party_id: row for row in draft.cards}

    def make(party_id: int) -> tuple[MailAttachment, ...]:
        from secretariat.features.members.cards_service import build_card_issuer, build_membership_card
        from secretariat.features.members.membership_card_pdf import write_card

        draft, rows = load_cards()
        if party_id not in rows:
            return ()

        page = io.BytesIO()
        write_card(page, build_card_issuer(draft), build_membership_card(draft, rows[party_id]))
        name = safe_file_name(f"{label} - {rows[party_id].name}")
        return (MailAttachment(name=f"{name}.pdf", content=page.getvalue()),)

    return Enclosure(key="card", label=label, is_selected=False, make=make)


def build_bank_details_enclosure(stationery: Stationery) -> tuple[Enclosure, ...]:
    """Build the enclosure with the association's bank details; off by default, empty without an IBAN."""
    association = stationery.association
    label = _("Bank details of the association")

    @cache
    def build_file() -> MailAttachment:
        lines = (
            (_("Account holder"), association.account_holder or association.name),
            (_("IBAN"), format_iban(association.iban)),
            (_("BIC"), association.bic),
        )
        filled_lines = tuple((name, value) for name, value in lines if value)
        letter = Letter(subject=label, parts=(PaymentInstructions(title=association.name, lines=filled_lines),))
        (content,) = build_letter_pdfs(
            build_letterhead(association, stationery.logo), (letter,), lambda item: item, title=label
        )
        return MailAttachment(name=f"{safe_file_name(label)}.pdf", content=content)

    enclosure = Enclosure(
        key="bank", label=label, is_personal=False, is_selected=False, make=lambda _party_id: (build_file(),)
    )
    return (enclosure,) if association.iban else ()


def build_previous_documents_enclosure(
    store: Store, label: str, messages: Mapping[int, Sequence[int]]
) -> tuple[Enclosure, ...]:
    """Build the enclosure that attaches again the exact documents sent with earlier messages.

    ``messages`` maps party ids to message ids; if it is empty, so is the result.
    """

    def make(party_id: int) -> tuple[MailAttachment, ...]:
        with store.read() as unit:
            documents = [load_personal_document(unit.session, message_id) for message_id in messages.get(party_id, ())]
        return tuple(document for document in documents if document is not None)

    if not messages:
        return ()
    return (Enclosure(key="sent", label=label, detail=_("The document already sent to each recipient"), make=make),)


def fall_back_on_sending_address(unit: ReadUnit, stationery: Stationery) -> Stationery:
    """Give an association without an e-mail its latest sending address, for mail that must tell how to answer."""
    if stationery.association.email:
        return stationery
    address = unit.session.scalar(select(StoredMailAccount.address).order_by(StoredMailAccount.id.desc()).limit(1))
    return replace(stationery, association=replace(stationery.association, email=address or ""))


class LetterServiceBase(BaseService):
    """Base class of the services that prepare letters."""

    def _load_letter_fields(
        self,
        unit: ReadUnit,
        kind: TemplateType,
        readers: Iterable[MemberAddressee],
        *,
        attach_letter: bool = True,
        with_card: bool = False,
        with_bank: bool = False,
        annexes: Iterable[Enclosure] = (),
    ) -> dict[str, Any]:
        """Load the common arguments of a ``LetterCorrespondence``: template, stationery and recipients.

        Args:
            attach_letter: Attach the letter's PDF to the e-mail by default.
            with_card: Offer the membership card as an enclosure.
            with_bank: Offer the bank details as an enclosure.
            annexes: Other enclosures to offer.
        """
        stationery = queries.load_stationery(unit.session, self._today(unit), self._store.person)
        optional_enclosures = list(annexes)
        if with_card:
            optional_enclosures.append(build_card_enclosure(self._store, stationery.association, stationery.on))
        if with_bank:
            optional_enclosures.extend(build_bank_details_enclosure(stationery))

        return {
            "template": kind,
            "subject": queries.load_template_subject(unit.session, kind.name),
            "body": queries.load_template_body(unit.session, kind.name),
            "enclosures": (
                Enclosure(key=LETTER_KEY, label=_(kind.label), is_selected=attach_letter),
                *optional_enclosures,
            ),
            "stationery": stationery,
            "readers": {reader.party_id: reader for reader in readers},
        }
