"""The guard against a takeover: it reads, tells and prints; it keeps nothing but its limits (decision 060)."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.association import reads as association
from secretariat.association.actions import Actions
from secretariat.association.printing import letterhead
from secretariat.association.rules import ASSEMBLIES
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.documents.findings import write_findings
from secretariat.documents.target import Target
from secretariat.guard import phrases, reads
from secretariat.guard.commands import SetLimits
from secretariat.guard.records import GuardLimits
from secretariat.guard.rows import Findings
from secretariat.meetings.records import Meeting
from secretariat.store.following import refuse_overtaken


class NotAnAssembly(Refusal):
    """Members vote at assemblies only."""


class GuardService(Actions):
    """One method for each read and action."""

    def findings(self, meeting_id: int) -> Findings:
        """What ties the voters of an assembly, as it is known now. Raises :class:`NotAnAssembly`, ``NotFound``."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            if meeting.kind not in ASSEMBLIES:
                raise NotAnAssembly(N_("Ties between voters are looked at before a general assembly: choose one."))
            return reads.findings(unit.session, meeting, self._store.clock.now(), self._today(unit))

    def print_findings(self, target: Target, meeting_id: int) -> int:
        """The page for the executive committee; the number of pages. No copy is kept."""
        found = self.findings(meeting_id)
        with self._store.read() as unit:
            head = letterhead(association.association_sheet(unit.session), association.logo(unit.session))
        return write_findings(
            target,
            head,
            phrases.title(),
            caution=phrases.caution(),
            basis=phrases.basis(found),
            chapters=phrases.chapters(found),
        )

    def set_limits(self, command: SetLimits) -> None:
        """Change from where on things are marked."""
        with self._store.write(N_("Limits of the ties between voters changed")) as unit:
            refuse_overtaken(command.over, reads.limits(unit.session))
            row = unit.session.scalars(select(GuardLimits).order_by(GuardLimits.id)).first() or GuardLimits()
            for name, value in GuardLimits.told_by(command).items():
                setattr(row, name, value)
            unit.add(row)
