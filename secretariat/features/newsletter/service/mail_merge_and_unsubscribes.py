"""Build the personalised letters of an issue and process unsubscribe replies."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from mimetypes import guess_type

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_list
from secretariat.db.attachments import load_attachment_content
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.rows import MailAttachment, build_addressee
from secretariat.features.mail.service.common_letter_data import LetterServiceBase
from secretariat.features.members.models import Contact, Party
from secretariat.features.members.mutations.consent_withdrawal import withdraw_party_consent
from secretariat.features.newsletter import queries
from secretariat.features.newsletter.documents import NewsletterLetters
from secretariat.features.newsletter.models import Issue
from secretariat.features.newsletter.queries.audience import (
    Audience,
    load_newsletter_audience,
    load_newsletter_recipients,
)
from secretariat.features.newsletter.queries.upcoming_events import (
    load_convened_by_meeting,
    load_programme_registrations,
)
from secretariat.features.newsletter.rows import BlockRow, EndedConsent
from secretariat.features.newsletter.rules import BlockKind, monday_of_week
from secretariat.features.newsletter.text import NEWSLETTER, UNSUBSCRIBED_MESSAGES, parse_unsubscribe_subject
from secretariat.formats.bounce_parser import parse_reply_headers


class UnknownReaderError(NotFoundError):
    """Raised when an unsubscribe request comes from an address that receives no newsletter."""


class NewsletterLettersActions(LetterServiceBase):
    """Build the letters of an issue and record unsubscriptions."""

    def letters(self, week: date | None = None) -> NewsletterLetters:
        """Load the personalised letters of a week's issue, by default the current one, in one read unit."""
        with self._store.read() as unit:
            session, on = unit.session, self._today(unit)
            week = monday_of_week(week) if week else queries.find_current_issue_week(session, on)
            readers = load_newsletter_audience(session, on)
            issue = queries.load_issue_detail(
                session, week, self._store.clock.now(), workstation=self._store.workstation, readers=readers
            )
            recipients = load_newsletter_recipients(session, on, readers)
            greeting = next(block.text for block in issue.blocks if block.kind is BlockKind.GREETING)
            frame = self._load_letter_fields(unit, NEWSLETTER, recipients.values())
            return NewsletterLetters(
                **frame | {"subject": issue.subject, "body": greeting, "enclosures": ()},
                title=_("The letter"),
                called=_("The letter, week {week}", week=issue.number),
                about_table=Issue.__tablename__,
                stamp=queries.compute_issue_stamp(issue),
                issue=issue,
                domains=_load_reader_domains(session, readers),
                convened=load_convened_by_meeting(session, issue.chosen_dates),
                registered=load_programme_registrations(session, issue.chosen_dates),
                attached_files=tuple(
                    _load_attachment(session, block) for block in issue.blocks if block.is_on and block.digest
                ),
                addressees=tuple(
                    build_addressee(reader)
                    for reader in sorted(recipients.values(), key=lambda reader: reader.sort_key)
                ),
            )

    def process_unsubscribe_reply(self, content: bytes, *, is_automatic: bool = False) -> EndedConsent | None:
        """Withdraw the sender's consent if a raw e-mail unsubscribes from the newsletter or from tenders.

        Return None for any other e-mail. With ``is_automatic`` the change cannot be undone. Raises
        ``UnknownReaderError`` if the sender is not a reader.
        """
        (answer,) = parse_reply_headers([content])
        purpose = parse_unsubscribe_subject(answer.subject)
        # an empty sender would match all without an address
        if purpose is None or "@" not in answer.sender:
            return None
        with self._store.write(UNSUBSCRIBED_MESSAGES[purpose]) as unit:
            if is_automatic:
                unit.workstation, unit.is_undoable = "", False
            on = min(answer.on or date.max, self._today(unit))
            parties = _find_readers_by_email(unit.session, answer.sender, self._today(unit))
            if not parties:
                raise UnknownReaderError(N_("Nobody gets the letter at “{address}”."), address=answer.sender)
            ids, names = zip(*((party.id, party.name) for party in parties), strict=True)
            unit.label(UNSUBSCRIBED_MESSAGES[purpose], name=format_list(names))
            for party in parties:
                withdraw_party_consent(unit, party.id, purpose, on, answer.subject)
            return EndedConsent(party_ids=ids, names=names, purpose=purpose, on=on)


def _load_attachment(session: Session, block: BlockRow) -> MailAttachment:
    kind = guess_type(block.file_name)[0] or "application/octet-stream"
    return MailAttachment(
        name=block.file_name, content=load_attachment_content(session, block.digest or ""), media_type=kind
    )


def _load_reader_domains(session: Session, readers: Audience) -> Mapping[int, frozenset[str]]:
    """Load the competence domain names of each reader who accepts calls for tenders, by party id."""
    names = queries.load_domain_names(session)
    return {
        party_id: frozenset(names[domain_id] for domain_id in readers.domains_of(party_id))
        for party_id in readers.readers - readers.without_tenders
    }


def _find_readers_by_email(session: Session, address: str, on: date) -> Sequence[Party]:
    """Return the parties that were sent the newsletter at an address, or else the readers who have it."""
    address = address.lower()
    past_recipients = (
        select(Message.party_id)
        .join(Mailing, Mailing.id == Message.mailing_id)
        .where(Mailing.kind == NEWSLETTER.name, func.lower(Message.address) == address)
    )
    works_for = select(Contact.organisation_id).join(Party, Party.id == Contact.person_id)
    works_for = works_for.where((func.lower(Contact.email) == address) | (func.lower(Party.email) == address))
    in_order = select(Party).order_by(Party.sort_key, Party.id)
    if parties := session.scalars(in_order.where(Party.id.in_(past_recipients))).all():
        return parties
    readers = load_newsletter_audience(session, on).readers
    by_address = in_order.where((func.lower(Party.email) == address) | Party.id.in_(works_for))
    return [party for party in session.scalars(by_address) if party.id in readers]
