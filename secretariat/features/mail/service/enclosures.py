"""Build the optional enclosures that several types of letters offer."""

from __future__ import annotations

import io
from collections.abc import Mapping, Sequence
from datetime import date
from functools import cache

from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_iban
from secretariat.db.store import Store
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rows import AssociationDetail, Stationery
from secretariat.features.mail.queries.contents import load_personal_document
from secretariat.features.mail.rows import Enclosure, MailAttachment
from secretariat.features.members.queries.membership_cards import (
    format_card_year,
    load_cards_draft,
    load_current_member_ids,
)
from secretariat.features.members.rows import CardRow, CardsDraft
from secretariat.pdf.bulk_letter_writer import build_letter_pdfs
from secretariat.pdf.letter_content import Letter, PaymentInstructions


def build_card_enclosure(store: Store, association: AssociationDetail, on: date, days: Mapping[int, date]) -> Enclosure:
    """Build the enclosure with each active member's card; off by default.

    A card is for the season of the member's date in ``days``, which is by party id, or else for that of ``on``.
    """
    years = {format_card_year(association, day) for day in set(days.values()) or {on}}
    label = _("Membership card {year}", year=" / ".join(sorted(years)))

    @cache
    def load_cards(day: date) -> tuple[CardsDraft, dict[int, CardRow]]:
        with store.read() as unit:
            draft = load_cards_draft(unit.session, day, load_current_member_ids(unit.session, day))
        return draft, {row.party_id: row for row in draft.cards}

    def make(party_id: int) -> tuple[MailAttachment, ...]:
        from secretariat.features.members.cards_service import build_card_issuer, build_membership_card
        from secretariat.features.members.membership_card_pdf import write_card

        draft, rows = load_cards(days.get(party_id, on))
        if party_id not in rows:
            return ()

        page = io.BytesIO()
        write_card(page, build_card_issuer(draft), build_membership_card(draft, rows[party_id]))
        title = _("Membership card {year}", year=draft.year_label)
        name = safe_file_name(f"{title} - {rows[party_id].name}")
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
