"""The report of a year: one method per action."""

from __future__ import annotations

from io import BytesIO
from pathlib import Path

from sqlalchemy import func, select

from secretariat.association.actions import Actions
from secretariat.base.errors import Refusal, StaleRecord
from secretariat.base.i18n import N_, _
from secretariat.base.progress import Progress
from secretariat.documents.target import Target
from secretariat.meetings.records import Meeting, MeetingDocument
from secretariat.meetings.rules import ENDINGS, DocumentState
from secretariat.reports import changes
from secretariat.reports.commands import SaveSentence
from secretariat.reports.phrases import NO_FIGURES, file_name
from secretariat.reports.reads import versions
from secretariat.reports.reads.participations import participations
from secretariat.reports.records import ReportText, ReportVersion
from secretariat.reports.rows import Report, ReportSheet
from secretariat.reports.rules import Card
from secretariat.reports.service.given import write_paper
from secretariat.store.attachments import keep


class ReportsService(Actions):
    """Counts a year, keeps what was typed under its figures, freezes it, and writes its papers (decision 058)."""

    def sheet(
        self, year: int | None = None, *, compared_year: int | None = None, number: int | None = None
    ) -> ReportSheet:
        """All that the screen shows: of the year in hand, beside the year before, the latest version, unless told.

        A frozen version stays beside the year that it was frozen with. Raises ``Refusal``, ``NotFound``.
        """
        with self._store.read() as unit:
            return versions.report_sheet(unit.session, self._store.clock.now(), year, compared_year, number)

    def report(self, year: int, *, compared_year: int | None = None, number: int | None = None) -> Report:
        """Its figures and sentences alone."""
        with self._store.read() as unit:
            return versions.report(unit.session, self._store.clock.now(), year, compared_year, number)

    def year_in_hand(self, meeting_id: int | None = None) -> int:
        """The year whose report is being written, or that a meeting hears about."""
        with self._store.read() as unit:
            if meeting_id is not None:
                return versions.year_heard(unit.session, unit.get(Meeting, meeting_id))
            return versions.year_in_hand(unit.session, self._today(unit))

    def save_sentence(self, command: SaveSentence) -> None:
        """Correct the sentence of a card. Raises ``Frozen``, and ``StaleRecord`` with the ``text`` of a colleague."""
        with self._store.write(N_("Sentence of the report of {year} corrected"), year=command.year) as unit:
            version = changes.draft(unit, command.year)
            row = changes.texts(unit, version).get(command.card) or ReportText(report_id=version.id, card=command.card)
            if command.over is not None and row.text and row.text not in (command.over, command.text):
                raise StaleRecord(N_("Recorded meanwhile: “{text}”"), text=row.text)
            row.text = command.text
            unit.add(row)

    def propose_again(self, year: int, card: Card) -> None:
        """Let the figures say the sentence of a card again. Raises ``Frozen``."""
        with self._store.write(N_("Sentence of the report of {year} proposed again"), year=year) as unit:
            if (row := changes.texts(unit, changes.draft(unit, year)).get(card)) is not None:
                unit.delete(row)

    def set_options(self, year: int, *, names_firms: bool | None = None, counts_managers: bool | None = None) -> None:
        """Say whether the PDF names the firms that come most, or whether who has no employee counts for one job."""
        with self._store.write(N_("Report of {year} set"), year=year) as unit:
            version = changes.draft(unit, year)
            if names_firms is not None:
                version.names_firms = names_firms
            if counts_managers is not None:
                version.counts_managers = counts_managers

    def freeze(self, year: int, *, compared_year: int | None = None) -> None:
        """Keep the figures and the sentences of a draft for good. Raises ``Frozen``."""
        with self._store.write(N_("Report of {year} frozen"), year=year) as unit:
            changes.freeze(unit, changes.draft(unit, year), compared_year)

    def join(self, year: int, meeting_id: int, *, compared_year: int | None = None) -> None:
        """Make the latest version, frozen now if need be, the activity report among the documents of an assembly.

        Raises ``Refusal`` for another meeting than an ordinary assembly that is still to come, or an empty report.
        """
        with self._store.write(N_("Report of {year} frozen and joined to the assembly"), year=year) as unit:
            session, meeting, version = unit.session, unit.get(Meeting, meeting_id), changes.latest_version(unit, year)
            if meeting.kind not in versions.HEARS_REPORTS or meeting.state in ENDINGS:
                raise Refusal(N_("A report is joined to an ordinary general meeting that is still to come: plan one."))
            if version.approved_on is not None:
                raise Refusal(N_("This version was approved already. Choose “Make the report again” for another."))
            if version.meeting_id == meeting.id and versions.assembly_of(session, meeting).is_joined:
                return
            if version.meeting_id != meeting.id and changes.is_outrun(unit, version):
                raise Refusal(
                    N_(
                        "This version stops before the end of the year. Choose “Make the report again” to "
                        "take in the rest."
                    )
                )
            if version.frozen_at is None:
                changes.freeze(unit, version, compared_year)
            for other in session.scalars(select(ReportVersion).where(ReportVersion.meeting_id == meeting.id)).all():
                other.meeting_id = None
            version.meeting_id, version.assembly_on = meeting.id, meeting.held_on
            report, paper = versions.frozen_report(session, version), BytesIO()
            if not report.figures:
                raise Refusal(NO_FIGURES, year=report.label)
            write_paper(session, report, paper)
            last = select(func.max(MeetingDocument.position)).where(MeetingDocument.meeting_id == meeting.id)
            document = versions.report_document(session, meeting.id) or MeetingDocument(
                meeting_id=meeting.id, position=(session.scalar(last) or 0) + 1, title=_("Activity report")
            )
            digest = keep(session, paper.getvalue(), file_name=file_name(report), media_type="application/pdf")
            document.digest, document.file_name, document.state = digest, file_name(report), DocumentState.ATTACHED
            unit.add(document)

    def make_again(self, year: int) -> int:
        """Begin the next version, with the sentences that were typed; its number. The frozen one stays."""
        with self._store.write("") as unit:
            last = changes.latest_version(unit, year)
            if last.frozen_at is None:
                raise Refusal(N_("The report of {year} is a draft: it is counted anew each time."), year=year)
            unit.label(N_("Version {number} of the report of {year} begun"), number=last.number + 1, year=year)
            return changes.next_version(unit, last).number

    def write_pdf(self, report: Report, target: Target) -> int:
        """Write a report for the assembly; its number of pages. Raises ``CannotWrite``."""
        with self._store.read() as unit:
            return write_paper(unit.session, report, target)

    def write_portrait(self, report: Report, target: Target) -> int:
        """Write the one page for the press and the region; 1."""
        with self._store.read() as unit:
            return write_paper(unit.session, report, target, is_portrait=True)

    def write_workbook(self, report: Report, target: Path, progress: Progress | None = None) -> None:
        """Write a sheet for each card, and one with a row for each participation as they are known today."""
        from secretariat.interchange.writers import write_sheets
        from secretariat.reports.reads.counting import Ground, area_name
        from secretariat.reports.transfer import sheets

        with self._store.read() as unit:
            ground = Ground(unit.session, self._store.clock.now())
            came = participations(unit.session, report.span, ground.now)
            members = {
                id_: (ground.parties[id_].name if id_ else "", area_name(ground.area(id_)))
                for id_ in {each.member_id for each in came}
            }
        write_sheets(target, sheets(report, came, members), progress=progress)
