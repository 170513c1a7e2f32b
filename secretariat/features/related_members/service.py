"""Report related voters to guard against a takeover; only the thresholds are stored (decision 060)."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.version_conflicts import check_value_unchanged
from secretariat.features.association import queries as association
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.models import Meeting
from secretariat.features.related_members import queries
from secretariat.features.related_members import text as related_members_text
from secretariat.features.related_members.commands import SetRelatedMembersLimits
from secretariat.features.related_members.models import RelatedMembersSettings
from secretariat.features.related_members.report_pdf import write_findings
from secretariat.features.related_members.rows import RelatedVotersReport
from secretariat.pdf.atomic_file_output import Target


class AssemblyRequiredError(UserError):
    """Raised when the report is requested for a meeting that is not a general assembly."""


class RelatedMembersService(BaseService):
    """Compute and print the related members report, and set its thresholds."""

    def findings(self, meeting_id: int) -> RelatedVotersReport:
        """Return the relations between the voters of an assembly.

        Raises ``AssemblyRequiredError`` or ``NotFoundError``.
        """
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            if meeting.kind not in ASSEMBLIES:
                raise AssemblyRequiredError(
                    N_("Ties between voters are looked at before a general assembly: choose one.")
                )
            return queries.load_related_voters(unit.session, meeting, self._store.clock.now(), self._today(unit))

    def print_findings(self, target: Target, meeting_id: int) -> int:
        """Write the report for the executive committee as PDF and return its page count; no copy is kept."""
        findings = self.findings(meeting_id)
        with self._store.read() as unit:
            head = build_letterhead(
                association.load_association_detail(unit.session), association.load_logo(unit.session)
            )
        return write_findings(
            target,
            head,
            related_members_text.get_report_title(),
            caution=related_members_text.get_report_disclaimer(),
            basis=related_members_text.format_report_basis(findings),
            chapters=related_members_text.build_report_chapters(findings),
        )

    def set_limits(self, command: SetRelatedMembersLimits) -> None:
        """Set the thresholds from which the report highlights a finding."""
        with self._store.write(N_("Limits of the ties between voters changed")) as unit:
            check_value_unchanged(command.over, queries.load_report_limits(unit.session))
            row = (
                unit.session.scalars(select(RelatedMembersSettings).order_by(RelatedMembersSettings.id)).first()
                or RelatedMembersSettings()
            )
            for name, value in RelatedMembersSettings.column_values(command).items():
                setattr(row, name, value)
            unit.add(row)
