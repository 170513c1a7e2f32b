"""The convocation of a meeting as the desk « Écrire » is given it: each letter, its proxy form, the documents."""

from __future__ import annotations

import io
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import cached_property
from typing import Any, ClassVar, Self

from secretariat.association.rows import SignatoryRow
from secretariat.association.rules import ASSEMBLIES
from secretariat.base.formats import date_text, long_date, short_date
from secretariat.base.i18n import N_, Reason, _, ngettext
from secretariat.base.paths import safe_file_name
from secretariat.base.progress import Progress
from secretariat.documents.attendance_sheet import write_attendance_sheet
from secretariat.documents.convocation import as_letter, each_convocation, write_convocations
from secretariat.documents.letter_parts import Letter, Link
from secretariat.documents.target import Target
from secretariat.interchange.calendars import calendar_bytes
from secretariat.mailing.phrases.wordings import one_line
from secretariat.mailing.printing import Correspondence, Remedy
from secretariat.mailing.rows import Addressee, Enclosure, File
from secretariat.meetings.phrases import TO_MEETING, gaps_text, when_text
from secretariat.meetings.phrases.wordings import CONVOCATION
from secretariat.meetings.printing import LetterOptions, Letters
from secretariat.meetings.printing.agenda_entry import meeting_entry
from secretariat.meetings.records import Meeting
from secretariat.meetings.rows import ConvocationDraft, RecipientRow, in_envelopes
from secretariat.members.rules import Channel

_OWN, _DATE = "convocation", "date"


@dataclass(frozen=True, kw_only=True)
class ConvocationLetters(Correspondence):
    """What everybody who is convened gets; ``documents`` are the files that go along, by their enclosures' keys."""

    own: ClassVar[str] = _OWN

    draft: ConvocationDraft
    documents: Mapping[str, File] = field(default_factory=dict)

    def with_body(self, body: str) -> Self:
        draft = replace(self.draft, wordings={**self.draft.wordings, self.kind: body})
        made = replace(self, body=body, draft=draft)
        made._letters(by_email=True)
        return made

    @property
    def signers(self) -> Sequence[SignatoryRow]:
        return self.draft.signatories

    def with_signers(self, signers: tuple[SignatoryRow, ...]) -> Self:
        return replace(self, draft=replace(self.draft, signatories=signers))

    def standing(self, chosen: Collection[Addressee]) -> tuple[str, str]:
        days = (self.draft.issued_on - self.draft.meeting.sending.last_on).days
        if days <= 0:
            return _("In time"), "ok"
        if self.draft.meeting.sending.is_advised:
            return _("Short notice"), "warn"
        return ngettext("Too late by {count} day", "Too late by {count} days", days), "warn"

    def version(self, addressee: Addressee) -> str:
        if self.draft.meeting.kind not in ASSEMBLIES:
            return ""
        return _("Voters") if self._rows[addressee.party_id].may_vote else _("Without a vote")

    def values(self, addressee: Addressee) -> Mapping[str, Any]:
        return self._letters(by_email=False).values(self._rows[addressee.party_id])

    def printed_subject(self, addressee: Addressee) -> str:
        return self._letters(by_email=False).shared.title

    def letter(self, addressee: Addressee, *, by_email: bool) -> Letter:
        letters, meeting = self._letters(by_email=by_email), self.draft.meeting
        shared = letters.shared
        letter = as_letter(shared, letters.letter(self._rows[addressee.party_id]))
        if not by_email:
            return letter
        subject = one_line(self.subject, letters.values(self._rows[addressee.party_id]))
        link = (Link(words=_("Join the meeting by video"), address=meeting.video_link),) if meeting.video_link else ()
        opening, *others = letter.parts
        if self.is_erratum:
            subject = _("Corrected: {subject}", subject=subject)
        sender_lines = (shared.letterhead.name, *shared.letterhead.address_lines)
        return replace(letter, subject=subject, parts=(opening, *link, *others), sender_lines=sender_lines)

    def enclosed(self, addressee: Addressee, keys: Collection[str]) -> tuple[File, ...]:
        own: tuple[File, ...] = ()
        if _OWN in keys:
            if addressee.party_id not in self._ahead:
                self.make_ahead((addressee,), keys)
            label = next(each.label for each in self.enclosures if each.key == _OWN)
            name = safe_file_name(f"{label} - {addressee.name}")
            own = (File(name=f"{name}.pdf", content=self._ahead.pop(addressee.party_id)),)
        return (*own, *(file for key, file in self.documents.items() if key in keys))

    def make_ahead(self, addressees: Sequence[Addressee], keys: Collection[str]) -> None:
        if _OWN in keys:
            letters = self._letters(by_email=False)
            made = [letters.letter(self._rows[each.party_id], each.mention) for each in addressees]
            pages = each_convocation(letters.shared, made)
            self._ahead.update(zip((each.party_id for each in addressees), pages, strict=True))

    def write_pages(
        self, target: Target, addressees: Sequence[Addressee], keys: Collection[str], progress: Progress | None = None
    ) -> None:
        """One envelope for an organisation, the documents behind its last letter; what is handed over comes last, with
        the list to sign for it (AG-9)."""
        from secretariat.documents.merging import is_pdf, written_with

        letters, on_recto = self._letters(by_email=False), self.draft.association.letters_on_recto
        by_hand = {each.party_id: each.channel is Channel.HAND for each in addressees}
        mentions = {each.party_id: each.mention for each in addressees}
        rows = [row for row in self.draft.recipients if row.id in by_hand]
        handed = [row for row in rows if by_hand[row.id]]
        posted = [row for row in rows if not (by_hand[row.id] or mentions[row.id])]
        registered = [(row,) for row in rows if mentions[row.id]]  # each is signed for by its own reader
        titles = {each.key: each.label for each in self.enclosures}
        files = {**self.documents, **{file.name: file for file in self.joined}}
        joined = [
            (titles.get(key, key), file.content) for key, file in files.items() if key in keys and is_pdf(file.content)
        ]
        made, behind = [], []
        for rank, envelope in enumerate((*in_envelopes(posted), *registered, *in_envelopes(handed)), start=1):
            count = len(envelope)
            for at, row in enumerate(envelope, start=1):
                note = _("Envelope {rank}: letter {at} of {count}", rank=rank, at=at, count=count) if count > 1 else ""
                made.append(letters.letter(row, mentions[row.id], note))
                behind.append(joined if at == count else [])
        if handed:
            receipts = io.BytesIO()
            write_attendance_sheet(receipts, letters.receipts(handed))
            behind[-1] = [*behind[-1], (_("Receipts to sign"), receipts.getvalue())]
        written_with(
            target,
            lambda file, pages_of: write_convocations(
                file, letters.shared, made, on_recto=on_recto, progress=progress, pages_of=pages_of
            ),
            behind,
            on_recto=on_recto,
        )

    @cached_property
    def _ahead(self) -> dict[int, bytes]:
        """Convocations that were made and not asked for yet, by party."""
        return {}

    @cached_property
    def _rows(self) -> Mapping[int, RecipientRow]:
        return {row.id: row for row in self.draft.recipients}

    @cached_property
    def _made(self) -> dict[bool, Letters]:
        return {}

    def _letters(self, *, by_email: bool) -> Letters:
        if by_email not in self._made:
            options = LetterOptions(joins_files=bool(self.documents), is_erratum=self.is_erratum, by_email=by_email)
            self._made[by_email] = Letters(self.draft, options)
        return self._made[by_email]


def convocation_letters(
    draft: ConvocationDraft, subject: str, documents: Mapping[int, File], *, is_erratum: bool, now: datetime
) -> ConvocationLetters:
    """The convocation of a draft, or the corrected one, with the files of the meeting's documents by their ids."""
    meeting, association = draft.meeting, draft.association
    to_meeting = _(TO_MEETING[meeting.kind])
    entry = meeting_entry(meeting, [item.title for item in meeting.agenda], association.card_key, now)
    date_name = safe_file_name(f"{meeting.title}, {date_text(meeting.held_on)}")
    date_file = File(
        name=f"{date_name}.ics",
        content=calendar_bytes([entry], name=association.name),
        media_type="text/calendar",
    )
    titles = {each.id: each.title for each in meeting.documents}
    files = {f"document-{id_}": file for id_, file in documents.items()}
    allows_proxies = meeting.kind in ASSEMBLIES and meeting.statutes.proxies_allowed
    return ConvocationLetters(
        wording=CONVOCATION,
        subject=subject,
        body=draft.wordings[CONVOCATION.name],
        title=_("Convene {to_meeting}", to_meeting=to_meeting)
        if not is_erratum
        else _("Send a corrected convocation {to_meeting}", to_meeting=to_meeting),
        called=" · ".join(
            filter(None, (_("Convocation {to_meeting}", to_meeting=to_meeting), _("corrected") if is_erratum else ""))
        ),
        subtitle=_(
            N_("{when} · sending advised by {last}")
            if meeting.sending.is_advised
            else N_("{when} · last day of sending: {last}"),
            when=when_text(meeting.held_on, meeting.starts),
            last=long_date(meeting.sending.last_on),
        ),
        about_table=Meeting.__tablename__,
        about_id=meeting.id,
        is_erratum=is_erratum,
        stamp=draft.stamp,
        addressees=tuple(
            sorted((*(_addressee(row, is_erratum) for row in draft.recipients), *draft.leaving), key=_place)
        ),
        enclosures=(
            Enclosure(key=_OWN, label=_("Convocation and proxy form") if allows_proxies else _("Convocation")),
            *(Enclosure(key=f"document-{id_}", label=titles[id_], is_own=False) for id_ in documents),
            Enclosure(key=_DATE, label=_("Date for the calendar"), is_own=False),
        ),
        obstacle=_("The convocation lacks {what}. Complete it, then try again.", what=gaps_text(meeting.gaps))
        if meeting.gaps
        else "",
        remedy=_remedy(draft),
        draft=draft,
        documents={**files, _DATE: date_file},
    )


def _remedy(draft: ConvocationDraft) -> Remedy:
    if not draft.meeting.gaps:
        return Remedy.TEXT
    if not draft.association.city.strip():
        return Remedy.IDENTITY
    return Remedy.SUBJECT if draft.signatories else Remedy.SIGNATORIES


def _place(addressee: Addressee) -> tuple[str, str]:
    return addressee.sort_key, addressee.number


def _addressee(row: RecipientRow, is_erratum: bool) -> Addressee:
    """Somebody who is convened; set aside is who has his convocation already, and who needs none or cannot get it."""
    aside: Reason | None = row.address_problem
    if aside is None and row.is_candidate:
        aside = row.reasons[0]
    elif aside is None and is_erratum and row.made_on is None:
        aside = N_("was sent no convocation"), {}
    elif aside is None and not is_erratum and row.sent_on is not None:
        aside = N_("convened on {date}"), {"date": short_date(row.sent_on)}
    elif aside is None and not is_erratum and row.made_on is not None:
        aside = N_("convocation of {date} still to leave"), {"date": short_date(row.made_on)}
    return Addressee(
        party_id=row.id,
        name=row.name,
        sort_key=row.sort_key,
        number=row.number,
        person=row.representative,
        email=row.email,
        address_lines=row.address_lines,
        channel=row.channel,
        aside=aside,
        may_be_included=row.address_problem is None,
    )
