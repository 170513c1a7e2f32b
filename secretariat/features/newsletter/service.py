"""Save calls for tenders, prepare the newsletter for the composer, and record unsubscriptions."""

from __future__ import annotations

from datetime import date

from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.locale_formatting import format_list
from secretariat.core.text_normalization import normalize
from secretariat.features.association.default_letter_texts import load_default_template
from secretariat.features.mail.addressees import build_addressee
from secretariat.features.mail.queries.unsubscribed import SECOND_PARENT_PURPOSE
from secretariat.features.mail.service.common_letter_data import LetterServiceBase, fall_back_on_sending_address
from secretariat.features.members.mutations.consent_withdrawal import withdraw_party_consent
from secretariat.features.members.mutations.domains import get_or_create_domain_ids
from secretariat.features.newsletter import queries
from secretariat.features.newsletter.audience import (
    find_children_copied_to,
    find_readers_by_email,
    load_newsletter_audience,
    load_newsletter_recipients,
)
from secretariat.features.newsletter.commands import SaveTender
from secretariat.features.newsletter.documents import NewsletterLetters, format_tender_titles
from secretariat.features.newsletter.models import Tender
from secretariat.features.newsletter.rows import EndedConsent, TenderRow
from secretariat.features.newsletter.text import NEWSLETTER, UNSUBSCRIBED_MESSAGES, parse_unsubscribe_subject
from secretariat.formats.bounce_parser import parse_reply_headers


class UnknownReaderError(NotFoundError):
    """Raised when an unsubscribe request comes from an address that receives no newsletter."""


class NewsletterService(LetterServiceBase):
    """The service of calls for tenders and of the newsletter that announces them."""

    def list_tenders(self) -> tuple[TenderRow, ...]:
        """Return all calls for tenders, the open ones first."""
        with self._store.read() as unit:
            return queries.load_tenders(unit.session, self._today(unit))

    def save_tender(self, command: SaveTender) -> int:
        """Add or update a call for tenders and return its id. A domain that does not exist yet is created.

        Raises ``NotFoundError`` or ``StaleRecordError`` if the call was deleted or changed meanwhile.
        """
        with self._store.write(N_("Call for tenders “{title}” recorded"), title=command.title) as unit:
            id_by_name = get_or_create_domain_ids(unit, command.domains)
            domain_ids = sorted({id_by_name[normalize(name)] for name in command.domains if name.strip()})
            return unit.save(Tender, command.id, command, domain_ids=domain_ids, skipped=("domains",)).id

    def remove_tender(self, tender_id: int) -> None:
        """Delete a call for tenders. Raises ``NotFoundError`` if it is already gone."""
        with self._store.write() as unit:
            tender = unit.get(Tender, tender_id)
            unit.label(N_("Call for tenders “{title}” removed"), title=tender.title)
            unit.delete(tender)

    @document_language()
    def build_letters(self) -> NewsletterLetters:
        """Build today's newsletter for all its readers, from the template, the coming events and the open tenders."""
        with self._store.read() as unit:
            session = unit.session
            today = self._today(unit)
            audience = load_newsletter_audience(session, today)
            recipients = load_newsletter_recipients(session, today, audience).values()

            tenders: dict[int, list[TenderRow]] = {}
            for tender in queries.load_tenders(session, today, audience):
                for party_id in tender.readers:
                    tenders.setdefault(party_id, []).append(tender)

            letter_fields = self._load_letter_fields(unit, NEWSLETTER, recipients, attach_letter=False)
            stationery = fall_back_on_sending_address(unit, letter_fields.pop("stationery"))
            has_organisations = stationery.association.member_kind.has_organisations
            return NewsletterLetters(
                **letter_fields,
                stationery=stationery,
                title=_(NEWSLETTER.label),
                detail_title=_("Calls for tenders") if tenders else "",
                addressees=tuple(
                    build_addressee(reader, format_tender_titles(tenders.get(reader.party_id, [])))
                    for reader in sorted(recipients, key=lambda reader: reader.sort_key)
                ),
                events=queries.load_coming_events(session, today, self._store.clock.now()),
                tenders=tenders,
                default_body=load_default_template(NEWSLETTER.name, has_organisations=has_organisations),
            )

    def process_unsubscribe_reply(self, content: bytes, *, is_automatic: bool = False) -> EndedConsent | None:
        """Withdraw the sender's consent if a raw e-mail unsubscribes from the newsletter or from tenders.

        Return None for any other e-mail. With ``is_automatic`` the change cannot be undone. Raises
        ``UnknownReaderError`` if the sender is not a reader.
        """
        (answer,) = parse_reply_headers([content])
        purpose = parse_unsubscribe_subject(answer.subject)
        # An empty sender would match every party without an address.
        if purpose is None or "@" not in answer.sender:
            return None

        with self._store.write(UNSUBSCRIBED_MESSAGES[purpose]) as unit:
            if is_automatic:
                unit.workstation = ""
                unit.is_undoable = False
            on = min(answer.on or date.max, self._today(unit))
            parties = find_readers_by_email(unit.session, answer.sender, self._today(unit))
            children = find_children_copied_to(unit.session, answer.sender)
            if not parties and not children:
                raise UnknownReaderError(
                    N_("No newsletter recipient has the address “{address}”."), address=answer.sender
                )

            unsubscribed = parties or children
            ids = tuple(party.id for party in unsubscribed)
            names = tuple(party.name for party in unsubscribed)
            unit.label(UNSUBSCRIBED_MESSAGES[purpose], name=format_list(names))
            for party in parties:
                withdraw_party_consent(unit, party.id, purpose, on, answer.subject)
            for child in children:
                withdraw_party_consent(unit, child.id, SECOND_PARENT_PURPOSE, on, answer.subject)
            return EndedConsent(party_ids=ids, names=names, purpose=purpose, on=on)
