"""Files that may go with the e-mails of many kinds of text; each is made or read when it is asked for."""

from __future__ import annotations

import io
from collections.abc import Mapping, Sequence
from datetime import date
from functools import cache

from secretariat.association.printing import letterhead
from secretariat.association.rows import AssociationSheet, Stationery
from secretariat.base.formats import iban
from secretariat.base.i18n import _
from secretariat.base.paths import safe_file_name
from secretariat.documents.letter import each_letter
from secretariat.documents.letter_parts import Letter, Settling
from secretariat.mailing.reads import own_paper
from secretariat.mailing.rows import Enclosure, File
from secretariat.members.reads.cards import cards_draft, year_of_cards
from secretariat.members.rows import CardRow, CardsDraft
from secretariat.store.store import Store


def membership_card(store: Store, association: AssociationSheet, on: date) -> Enclosure:
    """The card of each active member for the year that a day lies in, on a page of its own; not ticked."""
    label = _("Membership card {year}", year=year_of_cards(association, on))

    @cache
    def cards() -> tuple[CardsDraft, dict[int, CardRow]]:
        with store.read() as unit:
            draft = cards_draft(unit.session, on)
        return draft, {row.party_id: row for row in draft.cards}

    def make(party_id: int) -> tuple[File, ...]:
        from secretariat.documents.membership_card import write_card
        from secretariat.members.printing import card_document, card_issuer

        draft, rows = cards()
        if party_id not in rows:
            return ()
        page = io.BytesIO()
        write_card(page, card_issuer(draft), card_document(draft, rows[party_id]))
        return (File(name=f"{safe_file_name(f'{label} - {rows[party_id].name}')}.pdf", content=page.getvalue()),)

    return Enclosure(key="card", label=label, is_on=False, make=make)


def bank_details(stationery: Stationery) -> tuple[Enclosure, ...]:
    """The account of the association as accounting departments ask for it; not ticked. Nothing without an IBAN."""
    association, label = stationery.association, _("Bank details of the association")

    @cache
    def file() -> File:
        lines = (
            (_("Account holder"), association.account_holder or association.name),
            (_("IBAN"), iban(association.iban)),
            (_("BIC"), association.bic),
        )
        said = Letter(subject=label, parts=(Settling(title=association.name, lines=tuple(filter(all, lines))),))
        (content,) = each_letter(letterhead(association, stationery.logo), (said,), lambda each: each, title=label)
        return File(name=f"{safe_file_name(label)}.pdf", content=content)

    made = Enclosure(key="bank", label=label, is_own=False, is_on=False, make=lambda _party_id: (file(),))
    return (made,) if association.iban else ()


def sent_before(store: Store, label: str, messages: Mapping[int, Sequence[int]]) -> tuple[Enclosure, ...]:
    """The very papers that readers got with these messages, by party; nothing when nobody got any."""

    def make(party_id: int) -> tuple[File, ...]:
        with store.read() as unit:
            return tuple(filter(None, (own_paper(unit.session, each) for each in messages.get(party_id, ()))))

    return (Enclosure(key="sent", label=label, detail=_("The one that each was sent"), make=make),) if messages else ()
