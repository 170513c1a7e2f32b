"""What is made of signed minutes: their PDF, an extract, the pack for the prefecture, the letter to the members."""

from __future__ import annotations

import io
from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import timedelta
from mimetypes import guess_type
from pathlib import Path

from secretariat.association import reads as association_reads
from secretariat.base.errors import Refusal
from secretariat.base.fields import made_from
from secretariat.base.formats import enumeration
from secretariat.base.i18n import N_, _
from secretariat.base.paths import ensure_folder, free_file, safe_file_name
from secretariat.base.progress import Progress
from secretariat.base.writing import replacing
from secretariat.bodies.printing import officers_list
from secretariat.bodies.reads.officers import empty_offices, left_in_bureau, officers_change
from secretariat.bodies.rows import OfficersChange
from secretariat.documents.merging import page_count
from secretariat.documents.minutes import Minutes, write_minutes
from secretariat.documents.officers import write_officers
from secretariat.documents.target import Target, whole_file
from secretariat.mailing.reads import already
from secretariat.mailing.rows import Enclosure, File, addressee, had_already
from secretariat.mailing.service.written import WritingActions
from secretariat.meetings.phrases.wordings import MINUTES
from secretariat.meetings.reads.minutes_drafts import minutes_draft
from secretariat.meetings.records import Meeting
from secretariat.meetings.register import reads
from secretariat.meetings.register.printing import source_notes
from secretariat.meetings.register.printing.letters import MinutesLetters
from secretariat.meetings.register.printing.pack import guide_paper
from secretariat.meetings.register.reads.afterwards import adopted, afterwards, readers
from secretariat.meetings.register.reads.annexed import held_annexes
from secretariat.meetings.register.rows import Afterwards, Pack, PaperRow
from secretariat.meetings.rules import LOCKED_MINUTES
from secretariat.meetings.service.base import MeetingsPart
from secretariat.meetings.writing.printing import extract_paper, minutes_paper
from secretariat.meetings.writing.reads import meeting_facts
from secretariat.meetings.writing.reads.living import annexes
from secretariat.meetings.writing.rules.facts import MeetingFacts
from secretariat.meetings.writing.service import NoSuchResolution, chosen_resolutions
from secretariat.members.rows import Reader
from secretariat.store.attachments import content_of
from secretariat.store.units import ReadUnit


class NotSigned(Refusal):
    """The minutes are still a draft."""


def refuse_unsigned(meeting: Meeting) -> None:
    """Raise :class:`NotSigned` for minutes that may still be edited."""
    if meeting.minutes_state not in LOCKED_MINUTES:
        raise NotSigned(N_("The minutes of “{title}” are still a draft: have them signed first."), title=meeting.title)


class AfterwardsActions(MeetingsPart, WritingActions):
    """Reads only."""

    def afterwards(self, meeting_id: int) -> Afterwards:
        """What the meeting leaves to do."""
        with self._store.read() as unit:
            return self._afterwards(unit, unit.get(Meeting, meeting_id))

    def paper_pdf(self, paper: PaperRow) -> bytes:
        """Signed minutes or an erratum, as they were archived."""
        with self._store.read() as unit:
            return content_of(unit.session, paper.pdf_digest)

    def print_minutes(self, meeting_id: int, target: Target, progress: Progress | None = None) -> int:
        """Write the minutes as PDF, the archived one once they are signed; the number of pages."""
        with self._store.read() as unit:
            content = self._minutes_pdf(unit, unit.get(Meeting, meeting_id), progress)
        with whole_file(target) as file:
            file.write(content)
        return page_count(content)

    def print_extract(
        self,
        meeting_id: int,
        numbers: Sequence[int],
        target: Target,
        *,
        with_elections: bool = False,
        name: str = "",
        quality: str = "",
        progress: Progress | None = None,
    ) -> int:
        """Print the chosen resolutions in full, and the elections if asked, certified true (AG-35); how many pages.

        Without a name the default signatory certifies, or who kept the minutes. Raises ``NoSuchResolution``.
        """
        with self._store.read() as unit:
            paper = self._extract(unit, unit.get(Meeting, meeting_id), numbers, with_elections, name, quality)
        if paper is None:
            raise NoSuchResolution(N_("Choose at least one resolution for the extract."))
        return write_minutes(target, paper, progress=progress)

    def pack(self, meeting_id: int) -> Pack:
        """All that the prefecture and the bank ask for after a meeting, behind a page that says what to do with it.

        Raises :class:`NotSigned`.
        """
        with self._store.read() as unit:
            session, meeting, today = unit.session, unit.get(Meeting, meeting_id), self._today(unit)
            refuse_unsigned(meeting)
            day, draft, left = meeting.held_on, minutes_draft(session, meeting, today), self._afterwards(unit, meeting)
            files = [(file.name, file.content) for _label, file in self._signed_files(unit, meeting)]
            numbers = [each.number for each in adopted(session, meeting)]
            if (extract := self._extract(unit, meeting, numbers, with_elections=True)) is not None:
                files.append((_("Certified extract") + ".pdf", _pdf(lambda file: write_minutes(file, extract))))
            change = officers_change(session, day - timedelta(days=1), day)
            lacks = [*left_in_bureau(session, day), *empty_offices(session, day), *_officers_lack(change)]
            if change.incoming or change.changed or change.unchanged:
                officers = officers_list(draft.association, draft.logo, change, draft.signatories)
                files.append((f"{officers.title}.pdf", _pdf(lambda file: write_officers(file, officers))))
            statutes = association_reads.statute_text(session, max(day, today) if left.amending else day)
            has_statutes = statutes is not None and not (left.amending and statutes.effective_on < day)
            if statutes is None:
                lacks.append(_("The statutes are not in the file: join their PDF."))
            elif not has_statutes:
                lacks.append(_("The statutes in the file are those of before this meeting: join the updated ones."))
            else:
                files.append((_("Statutes") + ".pdf", content_of(session, statutes.digest)))
        named = [(safe_file_name(f"{rank:02d} {name}"), content) for rank, (name, content) in enumerate(files, start=1)]
        guide = guide_paper(draft, left, [name for name, _content in named], lacks)
        return Pack(
            name=safe_file_name(_("Prefecture and bank {reference}", reference=draft.meeting.reference)),
            files=((safe_file_name(f"00 {guide.title}.pdf"), _pdf(lambda file: write_minutes(file, guide))), *named),
            lacks=tuple(lacks),
            has_statutes=has_statutes,
        )

    def write_pack(self, pack: Pack, parent: Path) -> Path:
        """Write a pack into a new folder of ``parent``; that folder. Raises ``EnvironmentFault``."""
        folder = ensure_folder(free_file(parent / pack.name))
        for name, content in pack.files:
            with replacing(folder / name) as file:
                file.write_bytes(content)
        return folder

    def minutes_letters(self, meeting_id: int) -> MinutesLetters:
        """The signed minutes for those who were convened, with annexes and errata. Raises :class:`NotSigned`.

        Who was sent them is set aside, until there is an erratum that he has not had.
        """
        with self._store.read() as unit:
            session, meeting, today = unit.session, unit.get(Meeting, meeting_id), self._today(unit)
            refuse_unsigned(meeting)
            sheet, papers = self._sheet(unit, meeting_id), reads.paper_rows(session, meeting)
            found = [made_from(Reader, row, party_id=row.id) for row in readers(session, meeting, today)]
            had = already(session, MINUTES.name, Meeting.__tablename__, meeting_id, today)
            since = papers[-1].signed_on if len(papers) > 1 else meeting.held_on
            had = {key: row for key, row in had.items() if (row.sent_on or today) >= since}
            files = {f"document-{rank}": each for rank, each in enumerate(self._signed_files(unit, meeting))}
            enclosures = [Enclosure(key=key, label=label, is_own=False) for key, (label, _file) in files.items()]
            marks = (*(each.mark for each in papers), reads.latest_mark(session))
            return MinutesLetters(
                **self._frame(unit, MINUTES, found, is_paper=False, annexes=enclosures),
                title=_("Send the minutes"),
                called=_("Minutes {reference}", reference=sheet.reference),
                subtitle=sheet.title,
                about_table=Meeting.__tablename__,
                about_id=meeting_id,
                stamp=papers[-1].fingerprint if papers else "",
                addressees=tuple(addressee(each, aside=had_already(had, each)) for each in found),
                sheet=sheet,
                marks=tuple(dict.fromkeys(marks)) if papers else (),
                documents={key: file for key, (_label, file) in files.items()},
            )

    def _afterwards(self, unit: ReadUnit, meeting: Meeting) -> Afterwards:
        return afterwards(unit.session, meeting, now=self._store.clock.now(), today=self._today(unit))

    def _facts(self, unit: ReadUnit, meeting: Meeting) -> MeetingFacts:
        return meeting_facts(unit.session, meeting, now=self._store.clock.now(), today=self._today(unit))

    def _minutes_pdf(self, unit: ReadUnit, meeting: Meeting, progress: Progress | None = None) -> bytes:
        if papers := reads.paper_rows(unit.session, meeting):
            return content_of(unit.session, papers[0].pdf_digest)
        paper = minutes_paper(minutes_draft(unit.session, meeting, self._today(unit)), self._facts(unit, meeting))
        paper = replace(paper, annexes=held_annexes(unit.session, meeting.id))
        return _pdf(lambda file: write_minutes(file, paper, progress=progress))

    def _signed_files(self, unit: ReadUnit, meeting: Meeting) -> list[tuple[str, File]]:
        """The minutes, their errata and their annexes, each with what it is called."""
        session = unit.session
        found = [(_("Minutes {reference}", reference=meeting.reference), ".pdf", self._minutes_pdf(unit, meeting))]
        found += [
            (_("Erratum {number}", number=rank), ".pdf", content_of(session, each.pdf_digest))
            for rank, each in enumerate(reads.paper_rows(session, meeting)[1:], start=1)
        ]
        found += [
            (
                _("Annex {number}: {title}", number=each.number, title=each.title),
                Path(each.file_name).suffix,
                content_of(session, each.digest),
            )
            for each in annexes(session, meeting.id)
            if each.digest
        ]
        return [
            (
                label,
                File(
                    name=safe_file_name(label + ending),
                    content=content,
                    media_type=guess_type(f"a{ending}")[0] or "application/octet-stream",
                ),
            )
            for label, ending, content in found
        ]

    def _extract(
        self,
        unit: ReadUnit,
        meeting: Meeting,
        numbers: Sequence[int],
        with_elections: bool,
        name: str = "",
        quality: str = "",
    ) -> Minutes | None:
        draft, facts = minutes_draft(unit.session, meeting, self._today(unit)), self._facts(unit, meeting)
        resolutions = chosen_resolutions(facts, numbers)
        elections = [each for item in facts.all_items for each in item.elections if each.rounds and with_elections]
        if not resolutions and not elections:
            return None
        secretary = facts.signing_secretary
        signatory = next((each for each in draft.signatories if each.is_default), None)
        paper = extract_paper(
            draft,
            facts,
            resolutions,
            elections=elections,
            notes=source_notes(draft, reads.paper_rows(unit.session, meeting)),
            signed_on=draft.meeting.today,
            name=name or (signatory.name if signatory else secretary.text if secretary else ""),
            quality=quality or (signatory.title if signatory else _("Secretary of the meeting")),
        )
        return replace(paper, mark=reads.latest_mark(unit.session))


def _pdf(write: Callable[[io.BytesIO], object]) -> bytes:
    write(file := io.BytesIO())
    return file.getvalue()


def _officers_lack(change: OfficersChange) -> list[str]:
    """The registry asks profession, nationality and domicile of each (AG-38)."""
    seated = (*change.incoming, *change.changed, *change.unchanged)
    if not seated:
        return [_("Nobody is recorded as in charge on that day: enter the board under “Bodies”.")]
    names = [
        f"{each.first_name} {each.last_name}".strip()
        for each in seated
        if not (each.profession and each.nationality and each.domicile)
    ]
    if not names:
        return []
    return [_("Profession, nationality or domicile is missing for: {names}.", names=enumeration(names))]
