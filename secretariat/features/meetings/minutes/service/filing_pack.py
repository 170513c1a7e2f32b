"""Prepare what must be declared after a meeting: the folder of documents for the prefecture and the bank (AG-38)."""

from __future__ import annotations

import io
import textwrap
from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from pathlib import Path

from sqlalchemy.orm import Session

from secretariat.core.file_names import ensure_folder, find_unused_path, safe_file_name
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.locale_formatting import format_date, format_list
from secretariat.core.structs import Struct
from secretariat.core.untrusted_files import write_untrusted_file
from secretariat.db.attachments import load_attachment_content
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import ReadUnit
from secretariat.features.association import queries as association_queries
from secretariat.features.association.letterhead_data import format_registered_address
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.association.signers import load_signers, select_signers
from secretariat.features.committees.departed_officers import settle_before_certifying
from secretariat.features.committees.documents import build_officers_list, write_officers
from secretariat.features.committees.queries.declarations import load_change_to_declare
from secretariat.features.committees.queries.officer_notices import (
    build_remaining_bureau_notices,
    build_vacant_office_notices,
)
from secretariat.features.committees.rows import OfficerRow, OfficersDiff
from secretariat.features.committees.rules import compute_declaration_deadline
from secretariat.features.meetings.decisions.models import MeetingDecision
from secretariat.features.meetings.minutes.book_rows import FilingPack, OfficerRecord, PostMeetingTasks
from secretariat.features.meetings.minutes.corrections import has_changed_records
from secretariat.features.meetings.minutes.documents.certified_extract import (
    WHOLE_TEXT_NOTICE,
    format_plain_text,
    list_preamble,
    needs_whole_text,
)
from secretariat.features.meetings.minutes.documents.filing_guide import build_filing_guide
from secretariat.features.meetings.minutes.queries.former_names import (
    load_association_of_the_day,
    restore_officer_names,
)
from secretariat.features.meetings.minutes.queries.last_version import find_finished_text
from secretariat.features.meetings.minutes.queries.post_meeting_tasks import (
    load_adopted_resolutions,
    load_earlier_meetings_to_declare,
    load_post_meeting_tasks,
)
from secretariat.features.meetings.minutes.queries.quoted_text import can_quote_minutes
from secretariat.features.meetings.minutes.queries.seals import find_current_version
from secretariat.features.meetings.minutes.service.extracts import MinutesExtractActions
from secretariat.features.meetings.minutes.service.files import MinutesPrintingActions, render_minutes_pdf
from secretariat.features.meetings.minutes.service.state_checks import (
    MinutesNotFinishedError,
    check_minutes_finished,
)
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.pdf.minutes import MinutesContent
from secretariat.features.meetings.queries.meetings import load_minutes_record
from secretariat.features.meetings.queries.minutes_data import load_minutes_draft
from secretariat.features.meetings.rows import MinutesDraft
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.states import MinutesState
from secretariat.features.members.models import Membership
from secretariat.features.members.queries.contacts import load_contacts


class _Declaration(Struct, frozen=True, kw_only=True):
    """Describe what the declaration of a meeting covers, with what earlier meetings left to declare."""

    tasks: PostMeetingTasks
    earlier_meetings: Sequence[Meeting]
    officers_change: OfficersDiff
    earlier_change_on: date | None  # the first change of officers, if it precedes the meeting
    amended_on: date | None  # the last of these meetings that amended the statutes


class _PackPart(Struct, frozen=True, kw_only=True):
    """Hold some ``(name, content)`` files of a filing pack, and the notices on what they lack."""

    files: Sequence[tuple[str, bytes]] = ()
    notices: Sequence[str] = ()


class FilingPackActions(MinutesPrintingActions, MinutesExtractActions):
    """List the tasks left after a meeting, and gather the documents to file."""

    def post_meeting_tasks(self, meeting_id: int) -> PostMeetingTasks:
        """Return the tasks left after a meeting: declaration, rule updates and mailing."""
        with self._store.read() as unit:
            return self._load_tasks(unit, unit.get(Meeting, meeting_id))

    @document_language()
    def build_filing_pack(self, meeting_id: int, *, departed_stay: bool | None = None) -> FilingPack:
        """Build the documents that the prefecture and the bank need after a meeting, with a guide.

        They include the earlier changes of officers that this meeting's declaration covers. It first asks whether
        the officers who left the association stay, unless ``departed_stay`` answers, and refuses without an answer.
        Raises ``MinutesNotFinishedError`` if the minutes are a draft, or if a correction has changed their records.
        """
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            _check_ready_to_declare(unit, meeting)
            held_on = meeting.held_on
        settle_before_certifying(self._store, held_on, stay=departed_stay)

        with self._store.read() as unit:
            session = unit.session
            meeting = unit.get(Meeting, meeting_id)
            today = self._today(unit)
            current_association = association_queries.load_association_detail(session)
            former_association = load_association_of_the_day(session, meeting_id)
            draft = replace(load_minutes_draft(session, meeting, today), association=current_association)
            declaration = self._load_declaration(unit, meeting, current_association, today)

            minutes = self._build_minutes_part(unit, meeting)
            earlier = self._build_earlier_part(unit, declaration)
            officers = _build_officers_part(session, meeting, declaration, former_association, draft.logo)
            statutes = _build_statutes_part(session, meeting, declaration, today)
            records = _load_records_to_complete(session, declaration.officers_change, today)

        files = [*minutes.files, *earlier.files, *officers.files, *statutes.files]
        missing = [
            *officers.notices,
            *earlier.notices,
            *_list_association_changes(former_association, current_association),
            *minutes.notices,
            *statutes.notices,
        ]
        pack = _assemble_filing_pack(draft, declaration.tasks, files, missing, has_statutes=bool(statutes.files))
        return replace(pack, records_to_complete=records)

    def write_filing_pack(self, pack: FilingPack, parent: Path) -> Path:
        """Write a filing pack to a new subfolder of ``parent``, and return that subfolder.

        Raises ``InfrastructureError`` on a disk error.
        """
        folder = ensure_folder(find_unused_path(parent / pack.name))
        for name, content in pack.files:
            write_untrusted_file(folder / name, content)
        return folder

    def _load_tasks(self, unit: ReadUnit, meeting: Meeting) -> PostMeetingTasks:
        return load_post_meeting_tasks(unit.session, meeting, self._today(unit))

    def _load_declaration(
        self, unit: ReadUnit, meeting: Meeting, association: AssociationDetail, today: date
    ) -> _Declaration:
        own_tasks = self._load_tasks(unit, meeting)
        earlier_meetings = load_earlier_meetings_to_declare(unit.session, meeting, today)
        tasks, amended_on = self._add_earlier_tasks(unit, own_tasks, meeting.held_on, earlier_meetings)

        change = load_change_to_declare(unit.session, meeting.held_on, today)
        first_day = change.first_changed_on or change.changed_on
        earlier_change_on = first_day if first_day < meeting.held_on else None
        if earlier_change_on is not None:
            deadline = compute_declaration_deadline(earlier_change_on, association.territory)
            tasks = replace(tasks, has_other_officers=True, deadline=deadline)

        return _Declaration(
            tasks=tasks,
            earlier_meetings=earlier_meetings,
            officers_change=change,
            earlier_change_on=earlier_change_on,
            amended_on=amended_on,
        )

    def _add_earlier_tasks(
        self, unit: ReadUnit, tasks: PostMeetingTasks, held_on: date, earlier_meetings: Sequence[Meeting]
    ) -> tuple[PostMeetingTasks, date | None]:
        """Add to a meeting's tasks what earlier meetings left to declare.

        Return the tasks and the date of the last of these meetings that amended the statutes, if any.
        """
        amended_on = held_on if tasks.amending else None
        for earlier in reversed(earlier_meetings):
            earlier_tasks = self._load_tasks(unit, earlier)
            if earlier_tasks.amending and amended_on is None:
                amended_on = earlier.held_on
                tasks = replace(tasks, amending=earlier_tasks.amending)
            if earlier_tasks.moves_head_office:
                tasks = replace(tasks, moves_head_office=True)
        return tasks, amended_on

    def _build_minutes_part(self, unit: ReadUnit, meeting: Meeting) -> _PackPart:
        """Gather the minutes, their annexes, and an extract of the votes to declare if they offer one."""
        files = [(file.name, file.content) for _label, file in self._load_signed_files(unit, meeting)]
        if not can_quote_minutes(unit.session, meeting.id):
            return _PackPart(files=files)

        quoted = self._load_quoted_text(unit, meeting)
        numbers = _load_numbers_to_declare(unit.session, meeting)
        extract = self._build_declared_extract(unit, meeting)
        if extract is not None:
            files.append((_("Certified extract") + ".pdf", render_minutes_pdf(extract)))

        notices = []
        if needs_whole_text(quoted.select_votes(numbers, with_elections=True)):
            notices.append(_(WHOLE_TEXT_NOTICE))
        elif extract is not None and (preamble := list_preamble(quoted)):
            text = textwrap.shorten(format_plain_text("\n\n".join(preamble)), width=300, placeholder="…")
            notices.append(_("The extract includes your text before the first title: “{text}”", text=text))
        return _PackPart(files=files, notices=notices)

    def _build_declared_extract(self, unit: ReadUnit, meeting: Meeting) -> MinutesContent | None:
        numbers = _load_numbers_to_declare(unit.session, meeting)
        decisions = load_records_by(unit.session, MeetingDecision.meeting_id, meeting.id)
        texts = [decision.text for decision in decisions if decision.subject not in (None, AgendaSubject.OTHER)]
        return self._build_extract(unit, meeting, numbers, texts)

    def _build_earlier_part(self, unit: ReadUnit, declaration: _Declaration) -> _PackPart:
        """Gather an extract of each earlier meeting, else its whole minutes, or a notice if they are not finished."""
        files = []
        notices = []
        for meeting in declaration.earlier_meetings:
            try:
                _check_ready_to_declare(unit, meeting)
            except MinutesNotFinishedError:
                notices.append(_("The minutes of “{title}” are still a draft. Finish them first.", title=meeting.title))
                continue

            if not can_quote_minutes(unit.session, meeting.id):
                files += [(file.name, file.content) for _label, file in self._load_signed_files(unit, meeting)]
                continue

            extract = self._build_declared_extract(unit, meeting)
            if extract is not None:
                files.append((_("Certified extract") + f" {meeting.reference}.pdf", render_minutes_pdf(extract)))

        if declaration.earlier_change_on is not None:
            notices.append(_format_earlier_change_notice(declaration.earlier_change_on))
        return _PackPart(files=files, notices=notices)


def _check_ready_to_declare(unit: ReadUnit, meeting: Meeting) -> None:
    """Raise ``MinutesNotFinishedError`` unless the records, which give the officers, are those of finished minutes."""
    if meeting.minutes_state is MinutesState.SEALED or find_current_version(unit.session, meeting) is None:
        check_minutes_finished(meeting)
        return

    minutes = load_minutes_record(unit.session, meeting.id)
    if minutes is None or has_changed_records(unit.session, meeting, minutes):
        raise MinutesNotFinishedError(N_("These minutes are being corrected. Finish the correction first."))


def _load_numbers_to_declare(session: Session, meeting: Meeting) -> list[int]:
    """Load the numbers of the adopted resolutions that the prefecture must be told of."""
    return [resolution.number for resolution in load_adopted_resolutions(session, meeting)]


def _build_officers_part(
    session: Session,
    meeting: Meeting,
    declaration: _Declaration,
    association: AssociationDetail,
    logo: bytes | None,
) -> _PackPart:
    """Print the list of officers, under the names that the finished minutes give them."""
    day = meeting.held_on
    text = find_finished_text(session, meeting.id) or ""
    change, renaming_notices = restore_officer_names(session, declaration.officers_change, text)
    notices = [
        *build_remaining_bureau_notices(session, day),
        *build_vacant_office_notices(session, day),
        *_list_missing_officer_details(change),
        *renaming_notices,
    ]
    if not (change.incoming or change.changed or change.unchanged):
        return _PackPart(notices=notices)

    officers = build_officers_list(association, logo, change, select_signers(load_signers(session, day)))
    pdf = io.BytesIO()
    write_officers(pdf, officers)
    return _PackPart(files=[(f"{officers.title}.pdf", pdf.getvalue())], notices=notices)


def _build_statutes_part(session: Session, meeting: Meeting, declaration: _Declaration, today: date) -> _PackPart:
    """Load the statutes of the day of the meeting or, if they were amended, those that are now in force."""
    in_force_on = max(meeting.held_on, today) if declaration.tasks.amending else meeting.held_on
    statutes = association_queries.load_statute_text(session, in_force_on)
    if statutes is None:
        return _PackPart(notices=[_("The statutes are not stored in the program. Add their PDF to the folder.")])
    if declaration.amended_on and statutes.effective_on < declaration.amended_on:
        return _PackPart(notices=[_("The stored statutes predate this meeting. Add the updated ones to the folder.")])
    return _PackPart(files=[(_("Statutes") + ".pdf", load_attachment_content(session, statutes.digest))])


def _list_missing_officer_details(change: OfficersDiff) -> list[str]:
    """Report officers without the profession, nationality or domicile required for filing (AG-38)."""
    if not (change.incoming or change.changed or change.unchanged):
        return [_("No officer is recorded on that date. Enter the board members first.")]

    names = [_format_name(officer) for officer in _list_incomplete_officers(change)]
    if not names:
        return []
    return [_("Occupation, nationality or address is missing for: {names}.", names=format_list(names))]


def _format_name(officer: OfficerRow) -> str:
    return f"{officer.first_name} {officer.last_name}".strip()


def _list_incomplete_officers(change: OfficersDiff) -> list[OfficerRow]:
    officers = (*change.incoming, *change.changed, *change.unchanged)
    return [row for row in officers if not (row.profession and row.nationality and row.domicile)]


def _load_records_to_complete(session: Session, change: OfficersDiff, today: date) -> tuple[OfficerRecord, ...]:
    """Load where the missing details are typed. An officer who is neither a member nor a contact has no record."""
    records = []
    for officer in _list_incomplete_officers(change):
        person_id = officer.person_id
        member_ids = [row.party_id for row in load_records_by(session, Membership.party_id, person_id)]
        member_ids += [row.organisation_id for row in load_contacts(session, today, person_ids=[person_id])]
        if member_ids:
            records.append(OfficerRecord(name=_format_name(officer), person_id=person_id, member_id=member_ids[0]))
    return tuple(records)


def _list_association_changes(former: AssociationDetail, current: AssociationDetail) -> list[str]:
    """Report a name or an address that the settings no longer give as the minutes do."""
    pairs = ((former.name, current.name), (format_registered_address(former), format_registered_address(current)))
    return [
        _(
            "These documents say “{former}” and the settings “{current}”. "
            "If it was a typo, click “Correct” in the minutes, then “Finish”.",
            former=old,
            current=new,
        )
        for old, new in pairs
        if new and old != new
    ]


def _format_earlier_change_notice(changed_on: date) -> str:
    return _(
        "This folder also covers the change of officers of {date}. If it was declared separately, "
        "record that declaration, then prepare the folder again.",
        date=format_date(changed_on),
    )


def _assemble_filing_pack(
    draft: MinutesDraft,
    tasks: PostMeetingTasks,
    files: Sequence[tuple[str, bytes]],
    missing: Sequence[str],
    *,
    has_statutes: bool,
) -> FilingPack:
    """Prefix the ``(name, content)`` files with their rank, and put the guide before them."""
    numbered = [(safe_file_name(f"{rank:02d} {name}"), content) for rank, (name, content) in enumerate(files, start=1)]
    guide = build_filing_guide(draft, tasks, [name for name, _content in numbered], missing)
    guide_file = (safe_file_name(f"00 {guide.title}.pdf"), render_minutes_pdf(guide))
    return FilingPack(
        name=safe_file_name(_("Prefecture and bank {reference}", reference=draft.meeting.reference)),
        files=(guide_file, *numbered),
        missing=tuple(missing),
        has_statutes=has_statutes,
    )
