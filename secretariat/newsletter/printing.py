"""The weekly letter as each reader gets it: on paper one page, by e-mail the same parts with what opens at a click."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any, Self
from urllib.parse import quote

from secretariat.base import formats
from secretariat.base.i18n import N_, _, ngettext, pgettext
from secretariat.documents.letter_parts import Image, Letter, News, NewsItem, Part, Words
from secretariat.mailing.phrases.wordings import one_line, wording
from secretariat.mailing.printing import WrittenLetters
from secretariat.mailing.rows import Addressee, File
from secretariat.members.rules import Channel, Gender, Purpose, gender_of
from secretariat.newsletter.phrases import LEAVING, day_text
from secretariat.newsletter.rows import BlockRow, DateLine, IssueSheet, TenderRow
from secretariat.newsletter.rules import BlockKind, standing_id

_GREETING = standing_id(BlockKind.GREETING)
_BEFORE_SIGN = re.compile(r"\s+(?=[,.])")  # « Bonjour , » where no first name is known
_COUNTS = N_("One Two Three Four Five Six Seven Eight Nine")


@dataclass(frozen=True, kw_only=True)
class NewsletterLetters(WrittenLetters):
    """The letter of a week; ``body`` is its greeting.

    ``domains`` are the domains of competence of whoever wants calls for tenders, ``convened`` the parties whom each
    meeting convenes, and ``registered`` the people of a member at each event, with whether they have a place.
    """

    issue: IssueSheet
    domains: Mapping[int, frozenset[str]]
    convened: Mapping[str, frozenset[int]]
    registered: Mapping[int, Mapping[str, Mapping[str, bool]]]

    def with_body(self, body: str) -> Self:
        return self.with_text(_GREETING, body)

    def with_text(self, block_id: int, text: str) -> Self:
        """The same with another text in one of its parts. Raises ``WrongWording``."""
        wording(self.wording, text)
        blocks = tuple(replace(each, text=text) if each.id == block_id else each for each in self.issue.blocks)
        body = text if block_id == _GREETING else self.body
        return replace(self, body=body, issue=replace(self.issue, blocks=blocks))

    def own_values(self, addressee: Addressee) -> Mapping[str, Any]:
        return {"week": str(self.issue.number)}

    def offers(self, addressee: Addressee) -> tuple[tuple[TenderRow, tuple[str, ...]], ...]:
        """The calls for tenders of one reader, each with those of its domains that are his."""
        own = self.domains.get(addressee.party_id, frozenset())
        found = ((each, tuple(name for name in each.domains if name in own)) for each in self._tenders)
        return tuple(each for each in found if each[1])

    def version(self, addressee: Addressee) -> str:
        count = len(self.offers(addressee))
        if not self._tenders:
            return ""
        return ngettext("{count} tender", "{count} tenders", count) if count else _("No tender")

    def files(self, addressee: Addressee, keys: Collection[str]) -> tuple[File, ...]:
        """On paper it is one page: what is joined goes by e-mail only."""
        return super().files(addressee, keys) if addressee.channel is Channel.EMAIL else self.enclosed(addressee, keys)

    def letter(self, addressee: Addressee, *, by_email: bool) -> Letter:
        values = {**self.values(addressee), "by_email": by_email}
        blocks = (self._block(each, addressee, values) for each in self.issue.blocks if each.is_on)
        sheet = self.stationery
        return Letter(
            subject=one_line(self.subject, values),
            subtitle=addressee.mention,
            parts=(*(part for parts in blocks for part in parts), self._leaving(addressee, by_email=by_email)),
            place_and_date=_("{city}, {date}", city=sheet.association.city, date=formats.date_text(sheet.on)),
            address_lines=addressee.address_lines or (addressee.name,),
            sender_lines=(sheet.association.name, *self.head.address_lines) if by_email else (),
        )

    @cached_property
    def _tenders(self) -> tuple[TenderRow, ...]:
        is_on = any(each.is_on for each in self.issue.blocks if each.kind is BlockKind.TENDERS)
        return self.issue.tenders if is_on else ()

    def _block(self, block: BlockRow, addressee: Addressee, values: Mapping[str, Any]) -> Iterator[Part]:
        """What a part of the letter says to one reader; nothing where it would be empty."""
        items: list[NewsItem] = []
        title, code = _(block.kind.label), ""
        match block.kind:
            case BlockKind.PROGRAMME:
                items = [self._date(each, addressee, values) for each in self._dates(addressee)]
            case BlockKind.TENDERS:
                found = self.offers(addressee)
                items = [_tender(tender, own, by_email=values["by_email"]) for tender, own in found]
                title = _calls_for_you(len(found))
                code = found[0][0].link if found and not values["by_email"] else ""
            case BlockKind.NEWCOMERS:
                items = [
                    NewsItem(text=each.name, note=", ".join(filter(None, (each.city, *each.domains[:2]))))
                    for each in self.issue.newcomers
                ]
            case BlockKind.POLL:
                title, *answers = [*filter(str.strip, block.text.splitlines()), ""]
                said = tuple((each, self._mail(f"{title} {each}")) for each in answers if each)
                items = [NewsItem(actions=said)] if said else []
            case BlockKind.IMAGE:
                content = next(each.content for each in self.joined if each.name == block.file_name)
                yield Image(name=block.file_name, content=content, words=block.text)
            case BlockKind.DOCUMENT:
                told = N_("Enclosed: {file}") if values["by_email"] else N_("On request: {file}")
                yield Words(paragraphs=(_(told, file=block.text or block.file_name),))
            case _:
                (_place, paragraphs), *_others = wording(self.wording, block.text).pieces(values)
                if paragraphs:
                    yield Words(paragraphs=tuple(_BEFORE_SIGN.sub("", each) for each in paragraphs))
        if items:
            yield News(title=title, items=tuple(items), code=code)

    def _dates(self, addressee: Addressee) -> Iterator[DateLine]:
        """The programme of one reader: meetings only where he is convened."""
        for each in self.issue.chosen_dates:
            if each.key not in self.convened or addressee.party_id in self.convened[each.key]:
                yield each

    def _date(self, line: DateLine, addressee: Addressee, values: Mapping[str, Any]) -> NewsItem:
        note = self._standing(line, addressee)
        is_event = line.key not in self.convened
        may_register = is_event and not note and values["by_email"] and self.stationery.association.email
        subject = _("Registration: {event}", event=line.title)
        return NewsItem(
            day=day_text(line.on),
            text=f"{line.title}, {formats.time_text(line.at)}",
            note=note,
            actions=((_("register"), self._mail(subject)),) if may_register else (),
        )

    def _standing(self, line: DateLine, addressee: Addressee) -> str:
        """« vous êtes inscrite », or who else of the company comes."""
        people = self.registered.get(addressee.party_id, {}).get(line.key, {})
        reader = self.readers[addressee.party_id]
        own = people.get(reader.representative if reader.is_organisation else reader.name)
        if own is None:
            return _("{names} will be there", names=formats.enumeration([*people])) if any(people.values()) else ""
        if not own:
            return _("you are on the waiting list")
        return {
            Gender.WOMAN: pgettext("woman", "you are registered"),
            Gender.MAN: pgettext("man", "you are registered"),
            Gender.NONE: pgettext("woman or man", "you are registered"),
        }[gender_of(reader.civility)]

    def _leaving(self, addressee: Addressee, *, by_email: bool) -> Part:
        """How to get no more of them."""
        association = self.stationery.association
        if not by_email or not association.email:
            phone = formats.phone(association.phone) if association.phone else ""
            reached = ", ".join(filter(None, (phone, association.email))) or association.name
            return Words(paragraphs=(_("To register, or to receive this letter no more: {contact}", contact=reached),))
        actions = [(_("the letter"), self._mail(_(LEAVING[Purpose.NEWSLETTER])))]
        if self.offers(addressee):
            actions.append((_("the calls for tenders"), self._mail(_(LEAVING[Purpose.TENDERS]))))
        return News(items=(NewsItem(day=_("Receive no more:"), actions=tuple(actions)),))

    def _mail(self, subject: str) -> str:
        """What opens a message to the association that is ready to be sent."""
        return f"mailto:{quote(self.stationery.association.email, safe='@')}?subject={quote(subject)}"


def _tender(tender: TenderRow, own: tuple[str, ...], *, by_email: bool) -> NewsItem:
    until = _("Answer before {date}", date=formats.full_day_month(tender.answer_by)) if tender.answer_by else ""
    concerned = ngettext(
        "for your domain {domains}", "for your domains {domains}", len(own), domains=formats.enumeration(own)
    )
    said = " · ".join(filter(None, (until, concerned)))
    page = "" if by_email else re.sub(r"^https?://(www\.)?|/$", "", tender.link)
    return NewsItem(text=tender.title, address=tender.link, detail="\n".join(filter(None, (said, page))))


def _calls_for_you(count: int) -> str:
    """« Deux appels d’offres pour vous »."""
    names = _(_COUNTS).split()
    shown = names[count - 1] if 0 < count <= len(names) else str(count)
    return ngettext("{count} call for tenders for you", "{count} calls for tenders for you", count, shown=shown)
