"""Add meetings, attendance, decisions, minutes and their documents to the full export."""

from functools import partial

from sqlalchemy import select

from secretariat.core.i18n import N_, _
from secretariat.features.association.export_archive import FULL_EXPORT, ArchivePath, ExportArchive
from secretariat.features.mail.full_export import MAILINGS_WITH_CODES
from secretariat.features.mail.models import Mailing
from secretariat.features.meetings import FEATURE
from secretariat.features.meetings.decisions.queries import load_decision_rows
from secretariat.features.meetings.minutes.models import Seal
from secretariat.features.meetings.minutes.queries.minutes import load_annexes
from secretariat.features.meetings.minutes.queries.seals import load_signed_document_rows
from secretariat.features.meetings.minutes.service.minute_book import MinuteBookService
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem, MeetingDocument
from secretariat.features.meetings.queries.meetings import load_minutes_record
from secretariat.features.meetings.rules.states import HELD_MEETING_STATES, MinutesState
from secretariat.features.meetings.service.meetings import MeetingsService

# Votes appear only as the minutes print them. Ballots and the files of online voting tools stay out: such a file may
# hold the voters' access codes, or times from which a secret vote can be traced.


@FULL_EXPORT.implement(FEATURE)
def _export_lists(archive: ExportArchive) -> None:
    folder = _("Meetings")
    archive.add_records(
        (folder, _("Meetings")),
        {
            N_("Date"): Meeting.held_on,
            N_("Time"): Meeting.starts,
            N_("Reference"): Meeting.reference,
            N_("Title"): Meeting.title,
            N_("Governing or working body"): Meeting.committee_id,
            N_("Place"): Meeting.room,
            N_("Town"): Meeting.city,
            N_("State"): Meeting.state,
        },
    )

    archive.add_rows(
        (folder, _("Decisions")),
        load_decision_rows(archive.session),
        {
            N_("Date"): lambda row: row.held_on,
            N_("Reference"): lambda row: row.reference,
            N_("Meeting"): lambda row: row.meeting,
            N_("Decision"): lambda row: row.text,
            N_("Person in charge"): lambda row: row.responsible,
            N_("Deadline"): lambda row: row.due_on,
        },
    )

    archive.add_records(
        (folder, _("Minute book")),
        {
            N_("Number"): Seal.number,
            N_("Title"): Seal.title,
            N_("Date"): Seal.sealed_at,
            N_("Fingerprint"): Seal.fingerprint,
        },
    )


@FULL_EXPORT.implement(FEATURE)
def _export_meetings(archive: ExportArchive) -> None:
    for meeting in archive.session.scalars(select(Meeting).order_by(Meeting.held_on, Meeting.id)):
        folder = (_("Meetings"), f"{meeting.reference} {meeting.title}")
        _add_minutes(archive, folder, meeting)
        _add_meeting_lists(archive, folder, meeting)
        if minutes := load_minutes_record(archive.session, meeting.id):
            archive.add_pictures(folder, minutes.body)

        for file in archive.session.scalars(select(MeetingDocument).filter_by(meeting_id=meeting.id)):
            archive.add_attachment((*folder, _("Documents"), file.file_name), file.digest)
        for annex in load_annexes(archive.session, meeting.id):
            archive.add_attachment((*folder, _("Annexes"), f"{annex.number} {annex.file_name}"), annex.digest)


@MAILINGS_WITH_CODES.implement(FEATURE)
def _load_mailings_of_coming_meetings(archive: ExportArchive) -> list[int]:
    # Until the meeting, a member's proxy form would let somebody else claim her vote.
    coming = select(Meeting.id).where(Meeting.held_on >= archive.today)
    query = select(Mailing.id).where(Mailing.about_table == Meeting.__tablename__, Mailing.about_id.in_(coming))
    return list(archive.session.scalars(query))


def _add_minutes(archive: ExportArchive, folder: ArchivePath, meeting: Meeting) -> None:
    """Add the archived PDF of each version and erratum, and the present text if none of them holds it."""
    session = archive.session
    documents = load_signed_document_rows(session, meeting)
    has_several_versions = bool(documents) and documents[-1].version_number > 1
    for document in documents:
        name = _(document.kind.label) + f" {meeting.reference}"
        if has_several_versions:
            name = _("{title} (version {number})", title=name, number=document.version_number)
        archive.add_attachment((*folder, f"{name}.pdf"), document.pdf_digest)
        for rank, erratum in enumerate(document.errata, start=1):
            archive.add_attachment((*folder, _("Erratum {number}", number=rank) + ".pdf"), erratum.pdf_digest)

    write = partial(MinuteBookService(archive.store).print_minutes, meeting.id, progress=archive.progress)
    if meeting.minutes_state is MinutesState.SEALED:
        if not documents:
            archive.add_document((*folder, _("Minutes {reference}", reference=meeting.reference) + ".pdf"), write)
    elif meeting.state in HELD_MEETING_STATES or meeting.minutes_state is MinutesState.DRAFT:
        archive.add_document((*folder, _("Draft") + f" {meeting.reference}.pdf"), write)


def _add_meeting_lists(archive: ExportArchive, folder: ArchivePath, meeting: Meeting) -> None:
    """Add a meeting's agenda and, from its day on, its attendance."""
    agenda = select(MeetingAgendaItem).filter_by(meeting_id=meeting.id).order_by(MeetingAgendaItem.position)
    archive.add_rows(
        (*folder, _("Agenda")),
        archive.session.scalars(agenda),
        {N_("Title"): lambda row: row.title, N_("Details"): lambda row: row.details},
    )

    if meeting.held_on <= archive.today:
        attendance = MeetingsService(archive.store).attendance(meeting.id)
        archive.add_rows(
            (*folder, _("Attendance")),
            [row for row in attendance if row.presence is not None],
            {
                N_("Number"): lambda row: row.number,
                N_("Name"): lambda row: row.name,
                N_("Details"): lambda row: row.organisation,
                N_("State"): lambda row: row.presence,
                N_("Represented by"): lambda row: row.represented_by,
            },
        )
