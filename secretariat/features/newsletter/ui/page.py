"""Provide the page « Lettre d’information », which edits, previews and sends the weekly issue."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any

from PySide6.QtCore import Qt, QTimer
from PySide6.QtGui import QHideEvent, QKeySequence, QResizeEvent, QShortcut
from PySide6.QtWidgets import QApplication, QWidget

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_day_month
from secretariat.core.roles import Permission
from secretariat.core.routes import MemberRoute
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.mail.accounts import MailAccount
from secretariat.features.mail.ui.shared.composer_page import (
    NARROW_COMPOSER_WIDTH,
    BaseComposerPage,
    list_accounts_without_password,
)
from secretariat.features.mail.ui.shared.excluded_recipients_panel import ExcludedRecipientsPanel
from secretariat.features.mail.ui.shared.recipients import (
    IMMEDIATE_REMEDIES,
    ComposerRecipient,
    RecipientExclusion,
    build_composer_recipients,
)
from secretariat.features.mail.ui.shared.validation import MailValidationResult
from secretariat.features.newsletter.documents import NOTHING_TO_READ, NewsletterLetters
from secretariat.features.newsletter.routes import NewsletterRoute
from secretariat.features.newsletter.rows import IssueDetail
from secretariat.features.newsletter.rules import IssueState
from secretariat.features.newsletter.service import NewsletterService
from secretariat.features.newsletter.ui.block_editor import NewsletterBlockEditor
from secretariat.features.newsletter.ui.issue_widgets import NewsletterIssueHeader, SentIssueFooter, SubjectField
from secretariat.features.newsletter.ui.text_drafts import NewsletterTextDrafts
from secretariat.features.newsletter.ui.text_field import get_clipboard_link
from secretariat.ui.actions import act
from secretariat.ui.background_jobs import Job
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    divider_line,
    make_stack,
    row,
)
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.layout_containers import Panel, make_centred_panel

_BLOCKS_WIDTH = 488
_CARD_WIDTH = 640
_UNLIMITED_WIDTH = 16_777_215  # Qt's QWIDGETSIZE_MAX
_BLOCKS_PAGE = 0
_EMPTY_PAGE = 1


@dataclass(frozen=True, slots=True)
class NewsletterPageData:
    """Hold the data that the newsletter page loads in one query."""

    letters: NewsletterLetters
    association: AssociationDetail
    domains: tuple[str, ...]
    accounts_without_password: tuple[MailAccount, ...]

    @classmethod
    def load(cls, app: Application) -> NewsletterPageData:
        """Load the current issue's letters, the association, the domains and the accounts without a password."""
        domains = tuple(domain.name for domain in app.members.domains())
        letters = app.service(NewsletterService).letters().without_bounced_addresses(app.outbox.bounced_addresses())
        return cls(letters, app.association.detail(), domains, list_accounts_without_password(app))


class NewsletterPage(BaseComposerPage):
    """Show the blocks of the issue on the left and one reader's letter on the right."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(context, parent)
        self.page_data: NewsletterPageData | None = None
        self.typed = NewsletterTextDrafts(self)
        self._reader_id: int | None = None
        self._pending_changes = 0
        self._deferred_action: Callable[[], object] | None = None
        self._write_anyway_week: date | None = None
        self._is_first_load = True
        self._are_letters_checked = False
        self._is_empty = False

        self.head = NewsletterIssueHeader()
        self.sent_footer = SentIssueFooter()
        self.parts = NewsletterBlockEditor(self, self.typed, parent=self)
        self.subject = SubjectField(self.message.mail.subject, self.message.mail.card)
        self.empty = EmptyState("mail", "")
        self._stack = make_stack(self.parts.view, make_centred_panel(self.empty))

        self.left = Panel("surface", margins=(0,), spacing=0)
        self.aside = ExcludedRecipientsPanel()
        self.left.add((self._stack, 1), self.aside)
        self._edge = divider_line(vertical=True)
        self._middle = row(self.left, self._edge, (self.message, 1), spacing=0)
        self.setLayout(column(self.head, (self._middle, 1), self.foot, self.sent_footer, spacing=0))

        for widget in (
            self.head,
            self.left,
            self._edge,
            self.message,
            self.foot,
            self.sent_footer,
            self.message.options,
        ):
            widget.hide()  # until there is a letter to show

        self.message.set_compact(True)
        self.message.mail.card.setMaximumWidth(_CARD_WIDTH)
        self.live = LiveQuery(self, context, NewsletterPageData.load, self._show)
        self._connect()

    def _connect(self) -> None:
        self.head.preview.toggled.connect(self._update_layout)
        self.sent_footer.next_requested.connect(self._prepare_next)
        self.aside.remedy_requested.connect(self._resolve_exclusion)
        self.aside.list_requested.connect(self.parts.show_unreachable_readers)
        self.message.mail.edit_requested.connect(self.subject.start_editing)
        self.message.change.clicked.connect(self.activate)
        self.subject.renamed.connect(
            lambda text: self.run_change(lambda app, week: app.service(NewsletterService).set_subject(week, text))
        )

        for keys, call in (
            (QKeySequence.StandardKey.Paste, self._paste),
            ("Alt+Up", lambda: self.parts.view.move_focused_block(-1)),
            ("Alt+Down", self._step_down),
        ):
            key = QShortcut(QKeySequence(keys), self, context=Qt.ShortcutContext.WidgetWithChildrenShortcut)
            key.activated.connect(call)

    # Page interface, called by the main window

    def activate(self) -> None:
        """Focus the greeting, selecting its last sentence if the text is still last week's."""
        self.live.call_when_loaded(self._begin_typing)

    def _begin_typing(self) -> None:
        block = next((candidate for candidate in self.issue.blocks if candidate.id in self.parts.texts), None)
        if block is None or not block.is_on or self.is_read_only:
            widget = self.sent_footer.next_button if self.sent_footer.isVisible() else self.message.mail.text
            widget.setFocus()
            return

        field = self.parts.texts[block.id]
        is_unedited = block.is_last_weeks and block.id not in self.typed.texts
        QTimer.singleShot(0, field, lambda: field.focus_at_end(on_last_sentence=is_unedited))  # after layout

    def focus_areas(self) -> list[QWidget]:
        return [self.parts.view, self.message, self.foot]

    def on_escape(self) -> None:
        """Handle Escape: leave the attachment view, or else the date chooser, or else the preview."""
        if self.message.close_attachment():
            return
        if self.parts.programme.is_choosing:
            self.parts.toggle_date_selection()
        elif self.head.preview.isChecked():
            self.head.preview.setChecked(False)

    # Showing

    @property
    def issue(self) -> IssueDetail:
        """Return the displayed issue."""
        assert self.page_data is not None
        return self.page_data.letters.issue

    @property
    def is_read_only(self) -> bool:
        """Return whether editing is disabled, because the issue was sent or the database is read-only."""
        return not self.context.can_write(Permission.SECRETARIAT) or self.issue.state is IssueState.SENT

    def _show(self, data: NewsletterPageData) -> None:
        if self._pending_changes:
            return  # this result predates a pending change; a reload follows

        self.page_data = data
        if self._is_first_load:
            self.typed.restore()
        self.correspondence = self.typed.apply_to(data.letters)
        self.recipients.set_recipients(build_composer_recipients(data.letters.addressees))
        self.senders.set_association(data.association, data.accounts_without_password)

        self.show_senders()
        self.refresh_view()
        self.start_validation()
        self._is_first_load = False

    def refresh_view(self) -> None:
        """Redisplay the issue from the data already loaded."""
        if self.page_data is None:
            return

        reader = self.current_recipient()
        values = {}
        if self.correspondence is not None and reader is not None:
            values = dict(self.correspondence.build_merge_values(reader.addressee))

        left_out_count = sum(exclusion.reason == NOTHING_TO_READ for exclusion in self.recipients.exclusions())
        self.head.show_issue(self.issue, left_out_count, has_recipients=bool(self.recipients.selected()))
        self.sent_footer.show_issue(self.issue)
        self.parts.show_issue(self.page_data.letters, values, self.page_data.domains)
        self._update_empty_state()
        self._update_layout()

    def _update_empty_state(self) -> None:
        """Show the empty state if the issue is skipped or has nothing to announce, as may happen in August."""
        issue = self.issue
        has_no_content = not issue.dates and not issue.tenders and all(block.is_last_weeks for block in issue.blocks)
        is_skipped = issue.state is IssueState.SKIPPED
        is_blank_draft = issue.state is IssueState.DRAFT and has_no_content and self._write_anyway_week != issue.week
        self._is_empty = is_skipped or is_blank_draft

        if self._is_empty:
            if issue.next_on:
                until = _("No date before {day}", day=format_day_month(issue.next_on))
            else:
                until = _("No date yet")
            self.empty.set_texts(_("No newsletter this week") if is_skipped else until)
            actions = [button(_("Write anyway"), icon="edit", on=self._write_anyway)]
            if not is_skipped:
                actions.append(button(_("Skip this week"), "primary", on=self._skip))
            self.empty.set_actions(actions if self.context.can_write(Permission.SECRETARIAT) else [])
        self._stack.setCurrentIndex(_EMPTY_PAGE if self._is_empty else _BLOCKS_PAGE)

    @needs(Permission.SECRETARIAT)
    def _prepare_next(self) -> None:
        self.run_change(lambda app, _week: app.service(NewsletterService).prepare_next(), lambda _week: self.activate())

    @needs(Permission.SECRETARIAT)
    def _skip(self) -> None:
        self.run_change(lambda app, week: app.service(NewsletterService).skip(week))

    @needs(Permission.SECRETARIAT)
    def _write_anyway(self) -> None:
        self._write_anyway_week = self.issue.week
        if self.issue.state is IssueState.SKIPPED:
            self.run_change(lambda app, week: app.service(NewsletterService).resume(week))
        self.refresh_view()
        self.activate()

    def _resolve_exclusion(self, exclusion: RecipientExclusion) -> None:
        """Include a reader who has nothing to read, or open the record of one who cannot be reached."""
        if exclusion.remedy in IMMEDIATE_REMEDIES:
            self.recipients.set_selected((exclusion.recipient,), True)
            self.refresh_view()
            self.start_validation()
        else:
            self.context.go_to(MemberRoute(exclusion.recipient.id))

    # Previewed reader

    def current_recipient(self) -> ComposerRecipient | None:
        """Return the reader being previewed, by default the first selected recipient."""
        chosen = self.recipients.selected()
        return next((candidate for candidate in chosen if candidate.id == self._reader_id), next(iter(chosen), None))

    def preview_recipient(self, party_id: int) -> None:
        """Preview the issue as this reader will receive it."""
        self._reader_id = party_id
        self.refresh_preview()

    def open_letter(self, party_id: int) -> None:
        """Preview a reader's letter, switching to the preview in a narrow window."""
        self.head.preview.setChecked(self.head.preview.isVisible())
        self.preview_recipient(party_id)

    def step(self, by: int) -> None:
        """Move the preview by the given number of readers, stopping at either end."""
        chosen = self.recipients.selected()
        previewed = self.current_recipient()
        if previewed is not None:
            index = min(max(chosen.index(previewed) + by, 0), len(chosen) - 1)
            self.preview_recipient(chosen[index].id)

    def enclosure_keys(self) -> Collection[str]:
        return [file.name for file in self.correspondence.attached_files] if self.correspondence is not None else ()

    def order_variants(self, versions: Mapping[str, int]) -> Mapping[str, int]:
        """Sort the versions of the letter by decreasing number of calls for tenders."""
        return {name: versions[name] for name in sorted(versions, key=_parse_tender_count, reverse=True)}

    def show_empty_state(self, _reader: ComposerRecipient | None) -> None:
        if any(exclusion.reason == NOTHING_TO_READ for exclusion in self.recipients.exclusions()):
            hint = _("Write a few words, or tick a date.")
        else:
            hint = _("All members receive it, except those who have unsubscribed.")
        self.message.set_empty_state(_("Nobody gets the newsletter yet"), hint)

    def pick_sample_recipient(self, readers: list[ComposerRecipient]) -> ComposerRecipient:
        """Return the reader to preview, preferably an e-mail recipient, since a paper page is slower to read."""
        return next(filter(self.recipients.gets_email, readers), readers[0])

    def start_validation(self) -> None:
        """Start checking every reader's letter. Earlier results stay visible, and sending waits for the new ones."""
        if self.correspondence is not None:
            self._are_letters_checked = False
            self.validator.start(self.correspondence, self.recipients.eligible_addressees())
            self.refresh_summary()

    def _on_validated(self, checked: MailValidationResult) -> None:
        self._are_letters_checked = True
        super()._on_validated(checked)
        if self._reader_id is None and checked.versions:
            self._show_version(max(checked.versions.values(), key=_parse_tender_count))
        self.aside.show_exclusions(self.recipients.exclusions(), len(self.recipients.all))
        self._run_deferred_action()

    # Editing and sending

    def on_text_edited(self, block_id: int, text: str) -> None:
        """Keep a block's edited text and cancel any pending request to send."""
        self._deferred_action = None
        self.typed.update_text(block_id, text)

    def show_text_error(self, error: UserError) -> None:
        """Show above the preview why the edited text cannot be rendered."""
        self.message.fault.set_result("bad", str(error))

    def keep_draft(self) -> None:
        """Flush the latest input of all text fields, so that it survives closing the window."""
        for field in self.parts.texts.values():
            field.flush()

    def run_change(
        self, call: Callable[[Application, date], object], then: Callable[[Any], object] | None = None
    ) -> Job:
        """Run ``call(app, week)`` on the displayed issue in the background and pass its result to ``then``.

        The page reloads when all pending changes have finished.
        """
        app = self.context.opened
        week = self.issue.week
        self._pending_changes += 1
        self._are_letters_checked = False
        self.validator.stop()

        job = act(
            self.context,
            lambda _progress: call(app, week),
            on_done=then,
            on_refused=self.cancel_send_with_error,
            owner=self,
        )
        job.ended.connect(self._on_change_ended)
        return job

    def cancel_send_with_error(self, error: UserError | str) -> None:
        """Show an error and cancel any pending request to send."""
        self._deferred_action = None
        self.context.notify(str(error), kind="refused")

    def _on_change_ended(self) -> None:
        self._pending_changes -= 1
        if not self._pending_changes:
            self.live.reload()

    def send_test(self) -> None:
        self._when_ready(self.sending.send_test)

    def send(self) -> None:
        self._when_ready(self.sending.send)

    def run_default_action(self) -> None:
        """Handle Ctrl+Enter: save the call for tenders being edited, or else send the newsletter."""
        form = self.parts.tenders.form
        focus = QApplication.focusWidget()
        if form is not None and focus is not None and form.isAncestorOf(focus):
            form.save()
        else:
            self.send()

    def leave_after_sending(self, mailing_id: int) -> Callable[[], object]:
        return lambda: self.context.go_to(NewsletterRoute())

    def _when_ready(self, call: Callable[[], object]) -> None:
        """Run ``call`` once all edits and moves are saved and the letters have been checked."""
        self.subject.hide()
        self.keep_draft()
        self.parts.view.flush_move()
        self._deferred_action = call
        self.typed.save()
        self._run_deferred_action()

    def _run_deferred_action(self) -> None:
        action = self._deferred_action
        is_saved = not self.typed.texts and not self._pending_changes
        if action is not None and is_saved and self._are_letters_checked:
            self._deferred_action = None
            action()

    def _paste(self) -> None:
        """Start a call for tenders from the link on the clipboard, wherever the focus is on the page."""
        link = get_clipboard_link()
        if link and not self.is_read_only:
            self.parts.start_tender_from_link(link)

    def _step_down(self) -> None:
        focus = QApplication.focusWidget()
        if isinstance(focus, DateEdit):
            focus.open_calendar()  # in a date field, Alt+Down opens the calendar
        else:
            self.parts.view.move_focused_block(1)

    # Layout

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Adapt the layout to the new size."""
        super().resizeEvent(event)
        self._update_layout()

    def _update_layout(self) -> None:
        """Lay out the page. In a narrow window, « Aperçu » switches between the blocks and the preview."""
        if self.page_data is None:
            return

        is_narrow = self.width() < NARROW_COMPOSER_WIDTH
        is_empty = self._is_empty
        can_write = self.context.can_write(Permission.SECRETARIAT)
        is_sent = self.issue.state is IssueState.SENT
        is_preview = is_narrow and self.head.preview.isChecked() and not is_empty

        holder = self.left.content if is_narrow else self._middle
        if holder.indexOf(self.message) < 0:
            holder.addWidget(self.message, 1)

        for part, is_shown in (
            (self.head, True),
            (self.left, True),
            (self.head.preview, is_narrow and not is_empty),
            (self._stack, not is_preview),
            (self.message, not is_empty and (is_preview or not is_narrow)),
            (self._edge, not is_narrow and not is_empty),
            (self.foot, not is_empty and not is_sent),
            (self.foot.send, can_write),
            (self.sent_footer, is_sent),
            (self.foot.key, not is_narrow and can_write),
            (self.sent_footer.next_button, can_write),
            (self.message.mail.edit, not self.is_read_only),
            (self.message.change, not self.is_read_only),
        ):
            part.setVisible(is_shown)

        self.left.setMinimumWidth(0 if is_narrow or is_empty else _BLOCKS_WIDTH)
        self.left.setMaximumWidth(_UNLIMITED_WIDTH if is_narrow or is_empty else _BLOCKS_WIDTH)

    def hideEvent(self, event: QHideEvent) -> None:
        """Keep the draft and save the texts being edited."""
        super().hideEvent(event)
        if self.page_data is not None and self.context.app is not None:
            self.keep_draft()
            self.typed.save()


def _parse_tender_count(version: str) -> int:
    """Return the number of calls for tenders in a version label such as « 2 offres »."""
    count, _space, _rest = version.partition(" ")
    return int(count) if count.isdecimal() else 0
