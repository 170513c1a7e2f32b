"""Provide the header of the newsletter page and the footer shown after sending."""

from __future__ import annotations

from datetime import timedelta

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QFrame

from secretariat.core.i18n import _, pgettext
from secretariat.features.mail.ui.composer.header_footer import FOOT_HEIGHT
from secretariat.features.newsletter.rows import IssueDetail
from secretariat.features.newsletter.rules import IssueState
from secretariat.features.newsletter.ui.page_summary_labels import format_issue_sent_time, format_reader_counts
from secretariat.ui.widgets.basic_controls import Pill, button, column, divider_line, label, row, wrap_layout
from secretariat.ui.widgets.layout_containers import PageHeader

_HEIGHT, _WEEK = 63, timedelta(weeks=1)


class NewsletterIssueHeader(QFrame):
    """Show the issue's week, readership and status, and a preview toggle in narrow windows."""

    def __init__(self) -> None:
        super().__init__()
        self.preview = button(_("Preview"), icon="mail")
        self.preview.setCheckable(True)
        self.status = Pill()
        self._texts = PageHeader("", "", self.status, self.preview)
        head = wrap_layout(column(None, self._texts, None, spacing=0, margins=(16, 0, 16, 0)))
        head.setFixedHeight(_HEIGHT)
        self.setLayout(column(head, divider_line(), spacing=0))

    def show_issue(self, issue: IssueDetail) -> None:
        """Show the week number, readership and status of an issue."""
        self._texts.set_texts(_("The letter, week {week}", week=issue.number), format_reader_counts(issue))
        text, tone, sign = {
            IssueState.DRAFT: (pgettext("letter", "Ready"), "ok", "done"),
            IssueState.SENT: (pgettext("letter", "Left"), "neutral", "done"),
            IssueState.SKIPPED: (pgettext("letter", "Skipped"), "neutral", "none"),
        }[issue.state]
        self.status.set_state(text, tone, sign)


class SentIssueFooter(QFrame):
    """Show when the issue was sent, with a button that emits ``next_requested`` to start the next one."""

    next_requested = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("panel", "surface")
        self._when = label("", "strong")
        self.next_button = button("", "primary", icon="edit", on=self.next_requested.emit)
        bar = wrap_layout(row(None, self._when, self.next_button, spacing=16, margins=(16, 0, 16, 0)))
        bar.setFixedHeight(FOOT_HEIGHT)
        self.setLayout(column(divider_line(), bar, spacing=0))

    def show_issue(self, issue: IssueDetail) -> None:
        """Show the sending time and the next week's number, if the issue was sent."""
        if issue.state is IssueState.SENT:
            self._when.setText(format_issue_sent_time(issue))
            next_week = (issue.week + _WEEK).isocalendar().week
            self.next_button.setText(_("Prepare week {week}", week=next_week))
