"""Show the header of the member inspector: name, status and main actions."""

from __future__ import annotations

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QBoxLayout, QSizePolicy, QWidget

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.features.member_directory.rows import MemberOverview
from secretariat.features.member_directory.ui import formatters_and_sort_keys
from secretariat.features.members.rules import STATE_LABELS, State
from secretariat.ui.badge_and_gauge_painting import PillSpec
from secretariat.ui.widgets.basic_controls import Avatar, column, label, row
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.inspector_items import FactButton, PillFlow
from secretariat.ui.widgets.layout_containers import Panel

_NOT_ADMITTED_STATES = (State.PROSPECT, State.CANDIDATE)


class MemberHeader(Panel):
    """Show a member's name, status and actions: stacked in the side panel, in one row when enlarged."""

    def __init__(self, *actions: QWidget) -> None:
        super().__init__("surface", margins=(16, 0, 16, 10), spacing=10)
        self._avatar = Avatar("", 48, square=True)
        self.name, self._short_name = label("", "title", wrap=True), ElidedLabel("", "title")
        self.name.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Preferred)
        self._short_name.setSizePolicy(QSizePolicy.Policy.Maximum, QSizePolicy.Policy.Fixed)
        self._facts, self.pills = ElidedLabel("", "small"), PillFlow()
        self._title = row(self.name, self._short_name, spacing=12)
        self.phone = FactButton("phone")
        names = column(self._title, self._facts, self.phone, spacing=2)
        head = row((self._avatar, Qt.AlignmentFlag.AlignTop), (names, 1), spacing=12)
        self.add(head, self.pills, row(*actions, None))
        self._short_name.hide()

    def set_large(self, is_large: bool) -> None:
        """Switch between the horizontal full-width layout and the stacked one."""
        self.content.setDirection(QBoxLayout.Direction.LeftToRight if is_large else QBoxLayout.Direction.TopToBottom)
        self.content.setStretch(0, int(is_large))
        self.name.setVisible(not is_large)
        self._short_name.setVisible(is_large)
        if is_large:
            self._title.addWidget(self.pills, 1, Qt.AlignmentFlag.AlignVCenter)
        else:
            self.content.insertWidget(1, self.pills)

    def set_member(self, member: MemberOverview, *, is_large: bool) -> None:
        """Show the name, key facts and status pills of a member."""
        detail, membership = member.detail, member.detail.membership
        self._avatar.set_name(detail.name)
        self.name.setText(detail.name)
        self._short_name.setText(detail.name)
        since = (
            membership.joined_on if membership is not None and membership.state not in _NOT_ADMITTED_STATES else None
        )
        parts = (
            _("No. {number}", number=membership.number) if membership is not None and membership.number else "",
            detail.legal_form or detail.short_name,
            formatters_and_sort_keys.format_employee_count(member.headcount)
            if is_large and member.headcount is not None
            else "",
            _("since {year}", year=since.year) if since is not None else "",
        )
        facts_text = " · ".join(part for part in parts if part)
        self._facts.setText(facts_text[:1].upper() + facts_text[1:])
        pills = []
        if member.status is not None:
            tone, sign = formatters_and_sort_keys.STATUS_STYLES[member.status]
            pills.append(
                PillSpec(text=formatters_and_sort_keys.format_member_status(member.status), tone=tone, sign=sign)
            )
        if membership is not None and membership.scheduled_state is not None:
            coming = membership.scheduled_state
            text = _(
                "{state} on {date}",
                state=_(STATE_LABELS[coming.state]),
                date=locale_formatting.format_short_date(coming.since),
            )
            pills.append(PillSpec(text=text, tone="warn", sign="wait"))
        if membership is not None:
            pills += [PillSpec(text=name) for name in dict.fromkeys((membership.category, membership.college))]
        if detail.is_archived:
            pills.append(PillSpec(text=_("Archived"), sign="none"))
        self.pills.set_pills(pills)
