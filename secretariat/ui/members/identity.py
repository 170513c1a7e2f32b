"""The head of a record: who it is, how it stands, and the first things to do with it."""

from __future__ import annotations

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QBoxLayout, QSizePolicy, QWidget

from secretariat.base import formats
from secretariat.base.i18n import _
from secretariat.directory.rows import MemberSheet
from secretariat.members.rules import STATE_LABELS, State
from secretariat.ui.draw import PillSpec
from secretariat.ui.members import words
from secretariat.ui.widgets.basics import Avatar, column, label, row
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.lines import Fact, PillFlow
from secretariat.ui.widgets.panels import Panel

_NOT_YET = (State.PROSPECT, State.CANDIDATE)


class Identity(Panel):
    """One part below the other beside the list; in one band once the record is enlarged."""

    def __init__(self, *actions: QWidget) -> None:
        super().__init__("surface", margins=(16, 0, 16, 10), spacing=10)
        self._avatar = Avatar("", 48, square=True)
        self.name, self._short_name = label("", "title", wrap=True), ElidedLabel("", "title")
        self.name.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Preferred)
        self._short_name.setSizePolicy(QSizePolicy.Policy.Maximum, QSizePolicy.Policy.Fixed)
        self._facts, self.pills = ElidedLabel("", "small"), PillFlow()
        self._title = row(self.name, self._short_name, spacing=12)
        self.phone = Fact("phone")
        names = column(self._title, self._facts, self.phone, spacing=2)
        head = row((self._avatar, Qt.AlignmentFlag.AlignTop), (names, 1), spacing=12)
        self.add(head, self.pills, row(*actions, None))
        self._short_name.hide()

    def set_large(self, is_large: bool) -> None:
        """Take the whole width, or that of the panel."""
        self.content.setDirection(QBoxLayout.Direction.LeftToRight if is_large else QBoxLayout.Direction.TopToBottom)
        self.content.setStretch(0, int(is_large))
        self.name.setVisible(not is_large)
        self._short_name.setVisible(is_large)
        if is_large:
            self._title.addWidget(self.pills, 1, Qt.AlignmentFlag.AlignVCenter)
        else:
            self.content.insertWidget(1, self.pills)

    def set_sheet(self, sheet: MemberSheet, *, is_large: bool) -> None:
        """Show a member."""
        detail, membership = sheet.detail, sheet.detail.membership
        self._avatar.set_name(detail.name)
        self.name.setText(detail.name)
        self._short_name.setText(detail.name)
        since = membership.joined_on if membership is not None and membership.state not in _NOT_YET else None
        parts = (
            _("No. {number}", number=membership.number) if membership is not None and membership.number else "",
            detail.legal_form or detail.short_name,
            words.employees_text(sheet.headcount) if is_large and sheet.headcount is not None else "",
            _("since {year}", year=since.year) if since is not None else "",
        )
        said = " · ".join(part for part in parts if part)
        self._facts.setText(said[:1].upper() + said[1:])
        pills = []
        if sheet.status is not None:
            tone, sign = words.STATUS_LOOKS[sheet.status]
            pills.append(PillSpec(text=words.status_word(sheet.status), tone=tone, sign=sign))
        if membership is not None and membership.coming is not None:
            coming = membership.coming
            text = _("{state} on {date}", state=_(STATE_LABELS[coming.state]), date=formats.short_date(coming.since))
            pills.append(PillSpec(text=text, tone="warn", sign="wait"))
        if membership is not None:
            pills += [PillSpec(text=each) for each in dict.fromkeys((membership.category, membership.college))]
        if detail.extra.get("charter_signed_on"):
            pills.append(PillSpec(text=_("Charter signed"), tone="info", sign="wait"))
        if detail.is_archived:
            pills.append(PillSpec(text=_("Archived"), sign="none"))
        self.pills.set_pills(pills)
