"""Provide the service that reports the links between an assembly's voters, and saves its thresholds.

The report is computed each time and never stored (decision 060).
"""

from __future__ import annotations

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, document_language
from secretariat.db.version_conflicts import check_value_unchanged
from secretariat.features.association import queries as association
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.related_members import text as related_members_text
from secretariat.features.related_members.commands import SetRelatedMembersLimits
from secretariat.features.related_members.documents import write_findings
from secretariat.features.related_members.models import RelatedMembersSettings
from secretariat.features.related_members.queries import find_report_settings, load_related_voters, load_report_limits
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
                raise AssemblyRequiredError(N_("Links between voters apply to a general assembly. Choose one first."))
            return load_related_voters(unit.session, meeting, self._store.clock.now(), self._today(unit))

    @document_language()
    def print_findings(self, target: Target, meeting_id: int) -> int:
        """Write the report for the executive committee as PDF and return its page count; no copy is kept.

        Raises ``AssemblyRequiredError`` for a meeting that is not a general assembly.
        """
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
        with self._store.write(N_("Thresholds for links between voters changed")) as unit:
            check_value_unchanged(command.over, load_report_limits(unit.session))
            row = find_report_settings(unit.session) or RelatedMembersSettings()
            _fill_limits(row, command)
            unit.add(row)


def _fill_limits(row: RelatedMembersSettings, command: SetRelatedMembersLimits) -> None:
    # The command has refused an empty field.
    assert command.group_percent is not None
    assert command.newcomers_percent is not None
    assert command.days is not None
    assert command.sponsored is not None
    assert command.proxies is not None

    row.group_percent = command.group_percent
    row.newcomers_percent = command.newcomers_percent
    row.days = command.days
    row.sponsored = command.sponsored
    row.proxies = command.proxies
