"""Provide the newsletter page's header and subject field, and the footer shown after sending."""

from __future__ import annotations

from datetime import timedelta

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QFocusEvent, QKeyEvent
from PySide6.QtWidgets import QFrame, QLabel, QLineEdit, QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_time, format_weekday
from secretariat.core.roles import Permission
from secretariat.features.mail.ui.shared.composer_footer import FOOT_HEIGHT
from secretariat.features.newsletter.rows import IssueDetail
from secretariat.features.newsletter.rules import IssueState
from secretariat.ui.widgets.basic_controls import Pill, button, column, divider_line, label, row, wrap_layout
from secretariat.ui.widgets.page_header import PageHeader

_WEEK = timedelta(weeks=1)


def format_reader_counts(issue: IssueDetail, left_out_count: int) -> str:
    """Format the numbers of readers and opt-outs: « 171 lecteurs, 13 ne la veulent plus »."""
    parts = [ngettext("{count} recipient", "{count} recipients", issue.reader_count - left_out_count)]
    if left_out_count:
        parts.append(
            ngettext("{count} left out (empty newsletter)", "{count} left out (empty newsletter)", left_out_count)
        )
    if issue.refusing_count:
        parts.append(ngettext("{count} unsubscribed", "{count} unsubscribed", issue.refusing_count))
    return ", ".join(parts)


def format_issue_sent_time(issue: IssueDetail) -> str:
    """Format the time at which an issue was sent, or the number of its messages that have not left yet."""
    if issue.unsent_count:
        return ngettext(
            "{count} message is waiting in “Mail”", "{count} messages are waiting in “Mail”", issue.unsent_count
        )

    assert issue.sent_at is not None
    return _("Sent {day} at {time}", day=format_weekday(issue.sent_at.date()), time=format_time(issue.sent_at.time()))


class NewsletterIssueHeader(PageHeader):
    """Show the issue's week, readership and status, and a preview toggle in narrow windows."""

    def __init__(self) -> None:
        super().__init__(_("Newsletter"))
        self.preview = button(_("Preview"), icon="mail")
        self.preview.setCheckable(True)
        self.status = Pill()
        self.add_filters(self.status)
        self.add_actions(self.preview)

    def show_issue(self, issue: IssueDetail, left_out_count: int, *, has_recipients: bool) -> None:
        """Show an issue's week, readership and status; ``left_out_count`` readers have nothing to read."""
        left_out_count = min(left_out_count, issue.reader_count) if issue.state is IssueState.DRAFT else 0
        self.set_texts(_("Newsletter, week {week}", week=issue.number), format_reader_counts(issue, left_out_count))

        if issue.state is IssueState.DRAFT and not has_recipients:
            self.status.set_state(pgettext("letter", "Not ready"), "warn", "part")
        elif issue.unsent_count:
            self.status.set_state(_("Sending not finished"), "warn", "part")
        elif issue.state is IssueState.DRAFT:
            self.status.set_state(pgettext("letter", "Ready"), "ok", "done")
        elif issue.state is IssueState.SENT:
            self.status.set_state(pgettext("letter", "Sent"), "neutral", "done")
        else:
            self.status.set_state(pgettext("letter", "Skipped"), "neutral", "none")


class SentIssueFooter(QFrame):
    """Show when the issue was sent, with a button that emits ``next_requested`` to start the next one."""

    next_requested = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("panel", "surface")
        self._when = label("", "strong")
        self.next_button = button("", "primary", icon="edit", on=self.next_requested.emit, needs=Permission.SECRETARIAT)
        bar = wrap_layout(row(None, self._when, self.next_button, spacing=16, margins=(16, 0, 16, 0)))
        bar.setFixedHeight(FOOT_HEIGHT)
        self.setLayout(column(divider_line(), bar, spacing=0))

    def show_issue(self, issue: IssueDetail) -> None:
        """Show the sending time and the next week's number, if the issue was sent."""
        if issue.state is IssueState.SENT:
            self._when.setText(format_issue_sent_time(issue))
            next_week = (issue.week + _WEEK).isocalendar().week
            self.next_button.setText(_("Prepare week {week}", week=next_week))


class SubjectField(QLineEdit):
    """Cover the subject label while it is edited; emit ``renamed`` on Enter or loss of focus."""

    renamed = Signal(str)

    def __init__(self, subject: QLabel, card: QWidget) -> None:
        super().__init__(card)
        self._subject = subject
        self.setAccessibleName(_("Subject"))
        self.hide()

    def start_editing(self) -> None:
        """Show the field over the subject label, with the current subject selected."""
        self.setText(self._subject.text())
        rect = self._subject.geometry()
        height = self.sizeHint().height()
        self.setGeometry(rect.x() - 10, rect.center().y() - height // 2, rect.width() + 10, height)
        self.show()
        self.raise_()
        self.setFocus()
        self.selectAll()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Confirm the subject on Enter and restore it on Escape."""
        if event.key() == Qt.Key.Key_Escape:
            self.setText(self._subject.text())
            self.hide()
        elif event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self.hide()
        else:
            super().keyPressEvent(event)

    def focusOutEvent(self, event: QFocusEvent) -> None:
        """Apply the subject if it changed and is not empty, then hide the field."""
        super().focusOutEvent(event)
        text = " ".join(self.text().split())
        if text and text != self._subject.text():
            self._subject.setText(text)
            self.renamed.emit(text)
        self.hide()
