"""Build each reader's newsletter: the text, its two lists and the way to unsubscribe."""

from __future__ import annotations

import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.locale_formatting import format_date, format_date_and_time, format_phone, join_details
from secretariat.features.association.letterhead_data import format_registered_address
from secretariat.features.events.rows.events import EventRow
from secretariat.features.events.rules.events import EventStatus
from secretariat.features.mail.letter_correspondence import LetterCorrespondence
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.text.merge_fields import build_association_values
from secretariat.features.mail.text.template_engine import MergeLines, compile_template, render_subject
from secretariat.features.mail.text.template_types import find_names_in_tags
from secretariat.features.members.rules.members import Purpose
from secretariat.features.newsletter.rows import TenderRow
from secretariat.features.newsletter.text import UNSUBSCRIBE_SUBJECTS
from secretariat.pdf.canvas import to_link_url
from secretariat.pdf.letter_content import Letter, LetterParagraphs, LetterPart, ReplyLink

_FINAL_PUNCTUATION = re.compile(r"[.,;:!?)]$")


@dataclass(frozen=True, kw_only=True)
class NewsletterLetters(LetterCorrespondence):
    """The letters of one newsletter.

    ``tenders`` holds the open calls of each reader who has some, by party id. ``default_body`` is the built-in text,
    which has no news of its own.
    """

    is_signed = False

    events: tuple[EventRow, ...]
    tenders: Mapping[int, list[TenderRow]]
    default_body: str

    @property
    def mailing_title(self) -> str:
        """Return the subject as it is sent, unless it depends on the reader."""
        fallback = super().mailing_title
        values = build_association_values(self.stationery.association, self.stationery.on)
        if values.keys() >= set(find_names_in_tags(self.subject)):
            with suppress(UserError):  # The composer reports a faulty subject.
                return render_subject(self.subject, values) or fallback
        return fallback

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        tenders = self.tenders.get(addressee.party_id, ())
        return {"coming_events": self._event_lines, "tenders": MergeLines("\n".join(map(_format_tender, tenders)))}

    @cached_property
    def _event_lines(self) -> MergeLines:
        return MergeLines("\n".join(map(_format_event, self.events)))

    def format_variant_name(self, addressee: Addressee) -> str:
        """Name a reader's version after the calls for tenders that it announces."""
        if not self.tenders:
            return super().format_variant_name(addressee)
        if not self._announces_tenders(addressee):
            return _("No tender")
        return format_tender_titles(self.tenders[addressee.party_id])

    def _announces_tenders(self, addressee: Addressee) -> bool:
        """Return whether a reader has calls for tenders, and the text prints them."""
        if addressee.party_id not in self.tenders:
            return False
        return self._render(self.body, addressee) != self._render(self.body, addressee, tenders="")

    def _render(self, body: str, addressee: Addressee, **replaced_values: str) -> object:
        """Render a text for a reader, to compare it with another."""
        values = {**self.build_merge_values(addressee), "by_email": bool(addressee.email), **replaced_values}
        return compile_template(self.template, body).render_sections(values)

    @document_language()
    def build_letter(self, addressee: Addressee, *, by_email: bool) -> Letter:
        """Build a reader's letter, which ends with the way to unsubscribe whatever the text contains.

        Raises ``UserError`` if it would hold nothing but the built-in greeting.
        """
        empty_letter = self._render(self.default_body, addressee, coming_events="", tenders="")
        if self._render(self.body, addressee) == empty_letter:
            raise UserError(N_("There is nothing to announce. Add your news to the text of the newsletter."))

        letter = super().build_letter(addressee, by_email=by_email)
        return replace(letter, parts=(*letter.parts, *self._build_unsubscribe_parts(addressee, by_email=by_email)))

    def _build_unsubscribe_parts(self, addressee: Addressee, *, by_email: bool) -> list[LetterPart]:
        address = self.stationery.association.email
        if not by_email or not address:
            return [LetterParagraphs(paragraphs=(self._format_unsubscribe_notice(by_email=by_email),))]

        purposes = [Purpose.NEWSLETTER]
        if self._announces_tenders(addressee):
            purposes.append(Purpose.TENDERS)
        return [ReplyLink(address=address, subject=_(UNSUBSCRIBE_SUBJECTS[purpose])) for purpose in purposes]

    def _format_unsubscribe_notice(self, *, by_email: bool) -> str:
        """Say how to unsubscribe where there can be no link."""
        if by_email:
            return _("To register, or to receive this letter no more, reply to this message.")

        association = self.stationery.association
        phone = format_phone(association.phone) if association.phone else ""
        contact = ", ".join(filter(None, (phone, association.email)))
        if not contact and association.street:
            contact = format_registered_address(association)
        if not contact:
            return _("To register, or to receive this letter no more, tell an officer of the association.")
        return _("To register, or to receive this letter no more: {contact}", contact=contact)


def format_tender_titles(tenders: list[TenderRow]) -> str:
    return join_details(*(tender.title for tender in tenders))


def _format_event(event: EventRow) -> str:
    when = format_date_and_time(event.starts_on, event.starts_at.time())
    text = ", ".join(filter(None, (event.title, when, event.city)))
    if event.status is EventStatus.FULL:
        text = _("{event} (full)", event=text)
    return f"• {text}"


def _format_tender(tender: TenderRow) -> str:
    """Format a call's title and deadline, with its link on a second line."""
    text = tender.title
    if tender.answer_by:
        text = _("{title} (deadline: {date})", title=text, date=format_date(tender.answer_by))

    # Mail programs leave final punctuation out of a link, unless it is percent-encoded.
    link = _FINAL_PUNCTUATION.sub(lambda sign: f"%{ord(sign[0]):02X}", to_link_url(tender.link))
    return f"• {text}\n{link}".strip()
