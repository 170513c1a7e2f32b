"""Build each reader's newsletter: one page on paper, or the same blocks with links by e-mail."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any, NamedTuple, Self
from urllib.parse import quote

from secretariat.core import locale_formatting
from secretariat.core.i18n import N_, Reason, _, document_language, ngettext, pgettext
from secretariat.core.locale_formatting import join_details
from secretariat.features.association.letterhead_data import format_registered_address
from secretariat.features.mail.letter_correspondence import LetterCorrespondence
from secretariat.features.mail.rows import Addressee, MailAttachment
from secretariat.features.mail.text.merge_fields import format_place_and_date
from secretariat.features.mail.text.template_engine import compile_template, render_subject
from secretariat.features.members.rules.members import Channel, Gender, Purpose, infer_gender
from secretariat.features.newsletter.rows import BlockRow, IssueDetail, Newcomer, NewsletterProgrammeLine, TenderRow
from secretariat.features.newsletter.rules import BlockKind, standard_block_id
from secretariat.features.newsletter.text import UNSUBSCRIBE_SUBJECTS, format_programme_date
from secretariat.pdf.letter_content import Letter, LetterImage, LetterNews, LetterParagraphs, LetterPart, NewsItem

_GREETING_ID = standard_block_id(BlockKind.GREETING)
_SPACE_BEFORE_PUNCTUATION = re.compile(r"\s+(?=[,.])")  # « Bonjour , » without a first name
NOTHING_TO_READ: Reason = (N_("This newsletter is empty"), {})
_NUMBER_NAMES = N_("One Two Three Four Five Six Seven Eight Nine")


class TenderMatch(NamedTuple):
    """Pair a call for tenders with those of its domains that a reader has."""

    tender: TenderRow
    domains: tuple[str, ...]


@dataclass(frozen=True, kw_only=True)
class NewsletterLetters(LetterCorrespondence):
    """Build the personalised letters of one issue. ``body`` is the greeting.

    ``domains`` holds the competence domains of each reader who accepts calls for tenders, and ``convened`` the parties
    convened to each meeting. ``registered`` maps party id, event key and attendee name to True for a place or False for
    the waiting list.
    """

    is_signed = False

    issue: IssueDetail
    domains: Mapping[int, frozenset[str]]
    convened: Mapping[str, frozenset[int]]
    registered: Mapping[int, Mapping[str, Mapping[str, bool]]]

    def with_body(self, body: str) -> Self:
        return self.with_text(_GREETING_ID, body)

    def with_text(self, block_id: int, text: str) -> Self:
        """Return a copy with the text of one block replaced. Raises ``UserError`` if the template text is invalid."""
        compile_template(self.template, text)
        blocks = tuple(replace(block, text=text) if block.id == block_id else block for block in self.issue.blocks)
        body = text if block_id == _GREETING_ID else self.body
        return replace(self, body=body, issue=replace(self.issue, blocks=blocks))

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        return {"week": str(self.issue.number)}

    def find_tenders(self, addressee: Addressee) -> tuple[TenderMatch, ...]:
        """Return the calls for tenders that match a reader's domains or are for everybody."""
        reader_domains = self.domains.get(addressee.party_id)
        if reader_domains is None:
            return ()

        matches = []
        for tender in self._tenders:
            domains = tuple(name for name in tender.domains if name in reader_domains)
            if domains or tender.is_for_all:
                matches.append(TenderMatch(tender, domains))
        return tuple(matches)

    def without_empty_letters(self, default_greeting: str) -> Self:
        """Return a copy that leaves out the readers whose letter would hold nothing but the usual greeting.

        An issue without any date or call for tenders is left as it is: the page asks before it is written.
        """
        if not (self.issue.dates or self.issue.tenders):
            return self
        blocks = [block for block in self.issue.blocks if block.is_on]
        if any(self._is_news_for_all(block, default_greeting) for block in blocks):
            return self

        has_programme = any(block.kind is BlockKind.PROGRAMME for block in blocks)

        def exclude_if_empty(addressee: Addressee) -> Addressee:
            if addressee.exclusion_reason or self.find_tenders(addressee):
                return addressee
            if has_programme and any(self._iter_programme(addressee)):
                return addressee
            return replace(addressee, exclusion_reason=NOTHING_TO_READ)

        addressees = tuple(map(exclude_if_empty, self.addressees))
        return replace(self, addressees=addressees)

    def _is_news_for_all(self, block: BlockRow, default_greeting: str) -> bool:
        match block.kind:
            case BlockKind.GREETING:
                return not block.is_last_weeks and block.text.strip() not in ("", default_greeting.strip())
            case BlockKind.NEWCOMERS:
                return bool(self.issue.newcomers)
        return bool(block.text.strip() or block.file_name)

    def format_variant_name(self, addressee: Addressee) -> str:
        """Label a reader's version by its number of tenders; return "" if the issue has none."""
        count = len(self.find_tenders(addressee))
        if not self._tenders:
            return ""
        return ngettext("{count} tender", "{count} tenders", count) if count else _("No tender")

    @document_language()
    def build_attachments(self, addressee: Addressee, keys: Collection[str]) -> tuple[MailAttachment, ...]:
        """Return a reader's attachments. The issue's own files go by e-mail only, to keep paper to one page."""
        if addressee.channel is Channel.EMAIL:
            return super().build_attachments(addressee, keys)
        return self.build_enclosures(addressee, keys)

    @document_language()
    def build_letter(self, addressee: Addressee, *, by_email: bool) -> Letter:
        """Build one reader's newsletter from the enabled blocks, followed by the unsubscribe notice."""
        values = {**self.build_merge_values(addressee), "by_email": by_email}
        parts: list[LetterPart] = []
        for block in self.issue.blocks:
            if block.is_on and (part := self._render_block(block, addressee, values)):
                parts.append(part)
        parts.append(self._build_unsubscribe_part(addressee, by_email=by_email))

        stationery = self.stationery
        return Letter(
            subject=render_subject(self.subject, values),
            subtitle=addressee.delivery_mention,
            parts=tuple(parts),
            place_and_date=format_place_and_date(stationery.association.city, stationery.on),
            address_lines=addressee.address_lines or (addressee.name,),
            sender_lines=(stationery.association.name, *self.head.address_lines) if by_email else (),
        )

    @cached_property
    def _tenders(self) -> tuple[TenderRow, ...]:
        is_on = any(block.is_on for block in self.issue.blocks if block.kind is BlockKind.TENDERS)
        return self.issue.tenders if is_on else ()

    def _render_block(self, block: BlockRow, addressee: Addressee, values: Mapping[str, Any]) -> LetterPart | None:
        """Return the letter's part for one block and one reader, or None if it would be empty."""
        match block.kind:
            case BlockKind.PROGRAMME:
                items = [
                    self._build_programme_item(line, addressee, values) for line in self._iter_programme(addressee)
                ]
                return _build_news(_(block.kind.label), items)
            case BlockKind.TENDERS:
                return self._render_tenders(addressee, by_email=values["by_email"])
            case BlockKind.NEWCOMERS:
                items = [_build_newcomer_item(newcomer) for newcomer in self.issue.newcomers]
                return _build_news(_(block.kind.label), items)
            case BlockKind.POLL:
                return self._render_poll(block.text)
            case BlockKind.IMAGE:
                content = next(file.content for file in self.attached_files if file.name == block.file_name)
                return LetterImage(name=block.file_name, content=content, alt_text=block.text)
            case BlockKind.DOCUMENT:
                message = N_("Enclosed: {file}") if values["by_email"] else N_("On request: {file}")
                return LetterParagraphs(paragraphs=(_(message, file=block.text or block.file_name),))
            case _:
                return self._render_text(block.text, values)

    def _render_tenders(self, addressee: Addressee, *, by_email: bool) -> LetterNews | None:
        matches = self.find_tenders(addressee)
        if not matches:
            return None

        items = tuple(_build_tender_item(tender, domains, by_email=by_email) for tender, domains in matches)
        code = "" if by_email else matches[0].tender.link
        return LetterNews(title=_format_tenders_title(len(matches)), items=items, code=code)

    def _render_poll(self, text: str) -> LetterNews | None:
        """Render a poll whose first line is the question. Each further line is an answer, sent by a link."""
        lines = [line for line in text.splitlines() if line.strip()]
        if len(lines) < 2:
            return None

        question, *answers = lines
        links = tuple((answer, self._build_mailto(f"{question} {answer}")) for answer in answers)
        return _build_news(question, [NewsItem(actions=links)])

    def _render_text(self, text: str, values: Mapping[str, Any]) -> LetterParagraphs | None:
        sections = compile_template(self.template, text).render_sections(values)
        _placeholder, paragraphs = sections[0]  # the text before any placeholder
        if not paragraphs:
            return None
        return LetterParagraphs(paragraphs=tuple(_SPACE_BEFORE_PUNCTUATION.sub("", text) for text in paragraphs))

    def _iter_programme(self, addressee: Addressee) -> Iterator[NewsletterProgrammeLine]:
        """Yield a reader's programme lines, omitting the meetings to which the reader is not convened."""
        for line in self.issue.chosen_dates:
            if line.key not in self.convened or addressee.party_id in self.convened[line.key]:
                yield line

    def _build_programme_item(
        self, line: NewsletterProgrammeLine, addressee: Addressee, values: Mapping[str, Any]
    ) -> NewsItem:
        note = self._format_registration_status(line, addressee)
        is_event = line.key not in self.convened
        may_register = is_event and not note and values["by_email"] and self.stationery.association.email
        subject = _("Registration: {event}", event=line.title)
        return NewsItem(
            day=format_programme_date(line.on),
            text=f"{line.title}, {locale_formatting.format_time(line.at)}" if line.at else line.title,
            note=note,
            actions=((_("register"), self._build_mailto(subject)),) if may_register else (),
        )

    def _format_registration_status(self, line: NewsletterProgrammeLine, addressee: Addressee) -> str:
        """Return the reader's registration status for an event, or else the colleagues who will attend."""
        people = self.registered.get(addressee.party_id, {}).get(line.key, {})
        reader = self.readers[addressee.party_id]
        has_place = people.get(reader.representative if reader.is_organisation else reader.name)

        if has_place is None:  # the reader is not registered
            if not any(people.values()):
                return ""
            return _("{names} will be there", names=locale_formatting.format_list([*people]))
        if not has_place:
            return _("you are on the waiting list")

        return {
            Gender.WOMAN: pgettext("woman", "you are registered"),
            Gender.MAN: pgettext("man", "you are registered"),
            Gender.NONE: pgettext("woman or man", "you are registered"),
        }[infer_gender(reader.civility)]

    def _build_unsubscribe_part(self, addressee: Addressee, *, by_email: bool) -> LetterPart:
        """Build the closing part, with unsubscribe links or the association's contact details."""
        if not by_email or not self.stationery.association.email:
            return LetterParagraphs(paragraphs=(self._format_unsubscribe_notice(by_email=by_email),))
        actions = [(_("the letter"), self._build_mailto(_(UNSUBSCRIBE_SUBJECTS[Purpose.NEWSLETTER])))]
        if self.find_tenders(addressee):
            actions.append((_("the calls for tenders"), self._build_mailto(_(UNSUBSCRIBE_SUBJECTS[Purpose.TENDERS]))))
        return LetterNews(items=(NewsItem(day=_("Unsubscribe from:"), actions=tuple(actions)),))

    def _format_unsubscribe_notice(self, *, by_email: bool) -> str:
        """Say how to unsubscribe where there can be no link."""
        if by_email:
            return _("To register, or to receive this letter no more, reply to this message.")

        association = self.stationery.association
        phone = locale_formatting.format_phone(association.phone) if association.phone else ""
        contact = ", ".join(filter(None, (phone, association.email)))
        if not contact and association.street:
            contact = format_registered_address(association)
        if not contact:
            return _("To register, or to receive this letter no more, tell an officer of the association.")
        return _("To register, or to receive this letter no more: {contact}", contact=contact)

    def _build_mailto(self, subject: str) -> str:
        """Return a ``mailto:`` link to the association with the given subject."""
        return f"mailto:{quote(self.stationery.association.email, safe='@')}?subject={quote(subject)}"


def _build_news(title: str, items: Sequence[NewsItem]) -> LetterNews | None:
    return LetterNews(title=title, items=tuple(items)) if items else None


def _build_newcomer_item(newcomer: Newcomer) -> NewsItem:
    return NewsItem(text=newcomer.name, note=", ".join(filter(None, (newcomer.city, *newcomer.domains[:2]))))


def _build_tender_item(tender: TenderRow, domains: tuple[str, ...], *, by_email: bool) -> NewsItem:
    until = ""
    if tender.answer_by:
        until = _("Answer before {date}", date=locale_formatting.format_day_month(tender.answer_by))
    concerned = ngettext(
        "for your domain {domains}",
        "for your domains {domains}",
        len(domains),
        domains=locale_formatting.format_list(domains),
    )
    summary = join_details(until, concerned if domains else "")

    page = "" if by_email else re.sub(r"^https?://(www\.)?|/$", "", tender.link)
    return NewsItem(text=tender.title, address=tender.link, detail="\n".join(filter(None, (summary, page))))


def _format_tenders_title(count: int) -> str:
    """Format the title of the tenders block, as in « Deux appels d’offres pour vous »."""
    names = _(_NUMBER_NAMES).split()
    count_text = names[count - 1] if 0 < count <= len(names) else str(count)
    return ngettext("{count} call for tenders for you", "{count} calls for tenders for you", count, shown=count_text)
