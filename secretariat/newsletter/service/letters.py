"""What each reader gets of the weekly letter, and what he answers."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from mimetypes import guess_type

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.base.errors import NotFound
from secretariat.base.formats import enumeration
from secretariat.base.i18n import N_, _
from secretariat.interchange.reports import read_answers
from secretariat.mailing.records import Mailing, Message
from secretariat.mailing.rows import File, addressee
from secretariat.mailing.service.written import WritingActions
from secretariat.members.changes.consents import end_consent
from secretariat.members.records import Contact, Party
from secretariat.newsletter import reads
from secretariat.newsletter.phrases import ENDED, NEWSLETTER, left_by
from secretariat.newsletter.printing import NewsletterLetters
from secretariat.newsletter.reads.audience import Audience, audience, people
from secretariat.newsletter.reads.programme import convened, registered
from secretariat.newsletter.records import Issue
from secretariat.newsletter.rows import BlockRow, EndedConsent
from secretariat.newsletter.rules import BlockKind, monday
from secretariat.store.attachments import content_of


class UnknownReader(NotFound):
    """Somebody asks for no more letters who gets none under that address."""


class NewsletterLettersActions(WritingActions):
    """Makes the letters of a week, and reads who no longer wants them."""

    def letters(self, week: date | None = None) -> NewsletterLetters:
        """The letter of a week for each of its readers, read at one moment."""
        with self._store.read() as unit:
            session, on = unit.session, self._today(unit)
            week = monday(week) if week else reads.present_week(session, on)
            readers = audience(session, on)
            issue = reads.issue_sheet(session, week, self._store.clock.now(), seat=self._store.seat, readers=readers)
            found = people(session, on, readers)
            greeting = next(each.text for each in issue.blocks if each.kind is BlockKind.GREETING)
            frame = self._frame(unit, NEWSLETTER, found.values())
            return NewsletterLetters(
                **frame | {"subject": issue.subject, "body": greeting, "enclosures": ()},
                title=_("The letter"),
                called=_("The letter, week {week}", week=issue.number),
                about_table=Issue.__tablename__,
                stamp=reads.stamp_of(issue),
                issue=issue,
                domains=_domains(session, readers),
                convened=convened(session, issue.chosen_dates),
                registered=registered(session, issue.chosen_dates),
                joined=tuple(_file(session, each) for each in issue.blocks if each.is_on and each.digest),
                addressees=tuple(addressee(each) for each in sorted(found.values(), key=lambda each: each.sort_key)),
            )

    def take_answer(self, content: bytes, *, by_itself: bool = False) -> EndedConsent | None:
        """Read an e-mail by which somebody leaves the letter, or its calls for tenders; nothing for any other e-mail.

        It is nobody's to undo where the program found it ``by_itself``. Raises :class:`UnknownReader`.
        """
        (answer,) = read_answers([content])
        purpose = left_by(answer.subject)
        if purpose is None or "@" not in answer.sender:  # else it would be everybody who has no address
            return None
        with self._store.write(ENDED[purpose]) as unit:
            if by_itself:
                unit.seat, unit.is_undoable = "", False
            on = min(answer.on or date.max, self._today(unit))
            parties = _reached_at(unit.session, answer.sender, self._today(unit))
            if not parties:
                raise UnknownReader(N_("Nobody gets the letter at “{address}”."), address=answer.sender)
            ids, names = zip(*((party.id, party.name) for party in parties), strict=True)
            unit.label(ENDED[purpose], name=enumeration(names))
            for party in parties:
                end_consent(unit, party.id, purpose, on, answer.subject)
            return EndedConsent(party_ids=ids, names=names, purpose=purpose, on=on)


def _file(session: Session, block: BlockRow) -> File:
    kind = guess_type(block.file_name)[0] or "application/octet-stream"
    return File(name=block.file_name, content=content_of(session, block.digest or ""), media_type=kind)


def _domains(session: Session, readers: Audience) -> Mapping[int, frozenset[str]]:
    """The domains of competence of whoever wants calls for tenders, by name."""
    names = reads.domain_names(session)
    return {
        party_id: frozenset(names[each] for each in readers.domains_of(party_id))
        for party_id in readers.readers - readers.without_tenders
    }


def _reached_at(session: Session, address: str, on: date) -> Sequence[Party]:
    """Who was written the letter at an address, else the readers who are known by it."""
    address = address.lower()
    written = (
        select(Message.party_id)
        .join(Mailing, Mailing.id == Message.mailing_id)
        .where(Mailing.kind == NEWSLETTER.name, func.lower(Message.address) == address)
    )
    works_for = select(Contact.organisation_id).join(Party, Party.id == Contact.person_id)
    works_for = works_for.where((func.lower(Contact.email) == address) | (func.lower(Party.email) == address))
    in_order = select(Party).order_by(Party.sort_key, Party.id)
    if parties := session.scalars(in_order.where(Party.id.in_(written))).all():
        return parties
    readers = audience(session, on).readers
    known = in_order.where((func.lower(Party.email) == address) | Party.id.in_(works_for))
    return [party for party in session.scalars(known) if party.id in readers]
