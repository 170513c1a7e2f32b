"""Admit the selected members by one decision: which meeting, which day, what it will do."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Self

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QLineEdit

from secretariat.base.dates import Tense
from secretariat.base.formats import short_date
from secretariat.base.i18n import _, ngettext
from secretariat.directory.rows import MemberRow
from secretariat.meetings.rows import MeetingRow
from secretariat.meetings.rules import MeetingState
from secretariat.members.commands import AdmitMembers
from secretariat.members.rows import AdmissionSummary
from secretariat.ui.act import act
from secretariat.ui.members.bulk import ManyDialog
from secretariat.ui.widgets.basics import fill
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.form import Form

if TYPE_CHECKING:
    from secretariat.ui.members.page import MembersPage

_OFFERED = 24
_NAMED = 5
_HELD = (MeetingState.OPEN, MeetingState.CLOSED, MeetingState.CONVENED)


class AdmissionDialog(ManyDialog):
    """A meeting that was held gives the organ and the day; both may be typed."""

    def __init__(self, page: MembersPage, rows: Sequence[MemberRow]) -> None:
        count = ngettext("{count} member", "{count} members", len(rows))
        super().__init__(
            page,
            rows,
            _("Admit {members}", members=count),
            _("Candidates become members on the day of the decision."),
            QSize(600, 420),
        )
        self._meetings: dict[int, MeetingRow] = {}
        self.meeting = ComboField([(None, "—")])
        form, members = Form(), page.app.members
        form.add("meeting", _("Meeting that decided"), self.meeting)
        form.add("admitted_by", _("Admitted by"), QLineEdit(), 8, required=True, help=_("Board of 12 March, assembly…"))
        day = DateEdit(Tense.ORIGIN, today=lambda: page.setting.today)
        form.add("admitted_on", _("Admitted on"), day, 4, required=True)
        self.serve(form, _("Admit"), members.describe_admission, members.admit_members)
        fill(self.body, form, self.summary, None)
        self.meeting.activated.connect(self._take_meeting)

    def begin(self) -> Self:
        """Read the meetings that may have decided, and open."""
        self.form.set_values({"admitted_on": self.page.setting.today})
        self.keep_typed(self.page.context.drafts, "admission", self.form)
        self.open()
        self.form.focus("meeting")
        meetings = self.page.app.meetings
        act(self.page.context, lambda _progress: meetings.meetings(), on_done=self._offer, owner=self)
        self.describe()
        return self

    def _offer(self, meetings: Sequence[MeetingRow]) -> None:
        today = self.page.setting.today
        held = [each for each in meetings if each.held_on <= today and each.state in _HELD]
        held.sort(key=lambda each: (each.held_on, each.starts), reverse=True)
        self._meetings = {each.id: each for each in held[:_OFFERED]}
        self.meeting.set_options(
            [
                (None, "—"),
                *((each.id, f"{short_date(each.held_on)} · {each.title}") for each in self._meetings.values()),
            ]
        )
        self.form.fields["meeting"].setVisible(bool(self._meetings))

    def _take_meeting(self, _at: int) -> None:
        meeting = self._meetings.get(self.meeting.value() or 0)
        if meeting is not None:
            self.form.set_values({"admitted_by": meeting.title, "admitted_on": meeting.held_on})
            self.describe()

    def command(self) -> AdmitMembers:
        values = self.form.values()
        return AdmitMembers(party_ids=self.ids, admitted_on=values["admitted_on"], admitted_by=values["admitted_by"])

    def described(self, found: AdmissionSummary) -> None:
        if found.refused:
            names = ", ".join(found.refused[:_NAMED]) + ("…" if len(found.refused) > _NAMED else "")
            self.summary.set_result(
                "bad", _("Cannot be admitted by this decision: {names}. Deselect them first.", names=names)
            )
            return
        lines = []
        if found.completed_count:
            lines.append(
                ngettext(
                    "{count} is a member already: the decision that was missing is recorded.",
                    "{count} are members already: the decision that was missing is recorded.",
                    found.completed_count,
                )
            )
        if found.known_count:
            lines.append(
                ngettext(
                    "{count} was admitted already and does not change.",
                    "{count} were admitted already and do not change.",
                    found.known_count,
                )
            )
        title = ngettext(
            "{count} candidate becomes a member", "{count} candidates become members", found.admitted_count
        )
        self.summary.set_result("info" if found.changed_count else "neutral", title, "\n".join(lines))
        self.record.setEnabled(bool(found.changed_count))
