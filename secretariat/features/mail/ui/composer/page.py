"""Provide the composer (« Écrire »): write one text, preview it for each recipient and send it."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import replace
from pathlib import Path
from uuid import uuid4

from PySide6.QtCore import Qt, QTimer
from PySide6.QtGui import QGuiApplication, QResizeEvent
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext
from secretariat.core.routes import (
    ComposerRoute,
    EditTemplateRoute,
    MemberRoute,
    PreviousPageRoute,
    Route,
    WriteToMembersRoute,
)
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.templates import load_correspondence
from secretariat.features.mail.ui.composer import drafts as composer_drafts
from secretariat.features.mail.ui.composer.correspondence_loading import (
    ComposerData,
    can_add_recipients,
    is_single_recipient_route,
)
from secretariat.features.mail.ui.composer.dry_run_validation import MailValidationResult
from secretariat.features.mail.ui.composer.edit_mode import PREVIEW_WIDTH, ComposerEditMode
from secretariat.features.mail.ui.composer.header_footer import ComposerHeader
from secretariat.features.mail.ui.composer.option_handlers import ComposerOptionHandlers
from secretariat.features.mail.ui.composer.options_and_checklist import WIDTH as OPTIONS_WIDTH
from secretariat.features.mail.ui.composer.options_and_checklist import ComposerOptionsPanel
from secretariat.features.mail.ui.composer.page_base import NARROW_COMPOSER_WIDTH, BaseComposerPage
from secretariat.features.mail.ui.composer.preview_pane import PREVIEW_HEADER_HEIGHT
from secretariat.features.mail.ui.composer.preview_rendering import MailPreviewRequest
from secretariat.features.mail.ui.composer.recipient_selection import ComposerRecipient, RecipientExclusion
from secretariat.features.mail.ui.composer.recipients_panel import RecipientsPanel
from secretariat.features.members.rules import Channel
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.basic_controls import column, divider_line, row
from secretariat.ui.widgets.labelled_search_combo_fields import SearchField

CorrespondenceLoader = Callable[[Application, ComposerRoute, Mapping[int, str]], Correspondence]

_NO_LIMIT = 16_777_215  # Qt's QWIDGETSIZE_MAX


class MailComposerPage(BaseComposerPage):
    """Compose a mailing on a page without tabs. Changes are saved as a draft until it is sent."""

    has_own_frame = True

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(context, parent)
        self.setProperty("panel", "window")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.route: ComposerRoute | None = None
        self._loader: CorrespondenceLoader = load_correspondence
        # member id -> name of the contact by which the member was found
        self.added: Mapping[int, str] = {}
        self._test_sent_at = self._previous_page = ""
        self.header = ComposerHeader()
        self.list = RecipientsPanel(self.recipients)
        self.options = ComposerOptionsPanel()
        self._edge = divider_line(vertical=True)
        self.middle = row(self.list, self._edge, (self.message, 1), self.options, spacing=0)
        self.below = column(self.foot, spacing=0)
        self.setLayout(column(self.header, (self.middle, 1), self.below, spacing=0))
        self.query = LiveQuery(self, context)
        self.editing, self.choices = ComposerEditMode(self), ComposerOptionHandlers(self)
        self._repeat_guard = QTimer(self, singleShot=True)
        self._connect()

    def _connect(self) -> None:
        self.header.back_requested.connect(self.leave)
        self.list.table.current_changed.connect(lambda _row: self.refresh_preview())
        self.list.changed.connect(self.refresh_summary)
        self.list.remedy_requested.connect(self._open_member_record)
        self.message.options.toggled.connect(self._toggle_options)
        self.message.edit_requested.connect(self.editing.open)
        self.options.edit_requested.connect(self.editing.open)
        self.options.enclosures_changed.connect(self.refresh_summary)
        self.options.proof_requested.connect(self.sending.preview_proof)

    def run_default_action(self) -> None:
        """Handle Ctrl+Enter: accept the text being edited, or else send the mailing."""
        if self.editing.is_open:
            self.editing.editor.accept()
            self._repeat_guard.start(QGuiApplication.styleHints().mouseDoubleClickInterval())
        # a double key press must not also send
        elif not self.is_template_mode and not self._repeat_guard.isActive():
            self.send()

    # Page interface called by the window

    def set_origin_label(self, page: str) -> None:
        """Set the name of the page that the back button returns to."""
        self._previous_page = page
        self.update_layout()

    def go_to(self, route: Route) -> None:
        """Open the composer for a route, restoring its draft."""
        if isinstance(route, ComposerRoute) and (route != self.route or self.correspondence is None):
            if type(route) is ComposerRoute:  # « Écrire » always starts a new letter
                route = WriteToMembersRoute(draft=uuid4().hex)
            self.start_composing(route)
        self.list.table.setFocus()

    def activate(self) -> None:
        self.list.table.setFocus()

    def search_field(self) -> SearchField:
        """Return the merge field search while editing; otherwise open and return the recipient search."""
        if self.editing.is_open:
            return self.editing.editor.field_search
        self.list.open_search()
        return self.list.search

    def edit_record(self) -> None:
        """Handle F2: edit the text or, while editing, explain the merge field at the cursor."""
        if self.editing.is_open:
            self.editing.editor.body_editor.open_popup_at_cursor()
        elif not self.context.opened.store.is_read_only:
            self.editing.open()

    def focus_areas(self) -> list[QWidget]:
        return [self.list, self.message, self.options, self.foot]

    def on_escape(self) -> None:
        """Handle Escape: close the attachment, editor, options or search, or else leave the composer."""
        if self.message.close_attachment():
            return
        if self.editing.is_open:
            self.editing.leave()
        elif self.message.options.isChecked():
            self.message.options.setChecked(False)
        elif not self.list.show_all():
            self.leave()

    def leave(self) -> None:
        """Close the text editor if it is open; otherwise save the draft and return to the previous page."""
        if self.editing.is_open:
            self.editing.leave()
            return
        self.keep_draft()
        if can_add_recipients(self.route) and self.correspondence is not None and not self.sending.is_running:
            composer_drafts.notify_draft_saved(self.context, self.draft_name())
        if (can_add_recipients(self.route) or self.is_template_mode) and not self.sending.is_running:
            self.route = None  # reopen from the draft, which is complete and may be discarded meanwhile
        self.context.go_to(PreviousPageRoute())

    # Loading

    def start_composing(self, route: ComposerRoute, loader: CorrespondenceLoader = load_correspondence) -> None:
        """Show the correspondence of a route with its draft, and reload it whenever its data changes."""
        self.keep_draft()
        self.editing.reset()
        self._loader = loader
        self.choices.files = {}
        self.route, self.correspondence, self.added, self._test_sent_at = route, None, {}, ""
        self.list.reset_filters()
        self.recipients.reset()
        self.update_layout()
        self.reload()

    def reload(self) -> None:
        """Load the text and recipients; sending is disabled until they are shown and validated."""
        route, added, loader = self.route, self.added, self._loader
        if route is None:
            return
        self.validator.stop()
        self.validation = None
        self.refresh_summary()
        self.query.set_query(
            lambda app: ComposerData.load(app, loader(app, route, added)),
            self._on_loaded,
            on_refused=self._on_load_failed,
        )

    def _on_load_failed(self, error: UserError) -> None:
        self.context.notify(str(error), kind="refused")
        self.start_validation()
        if self.correspondence is None and self.is_template_mode:
            self.leave()

    def _on_loaded(self, loaded: ComposerData) -> None:
        text = self.choices.apply_saved_signer(loaded.text)
        drafts, before = self.context.drafts, self.correspondence
        composer_drafts.restore_withdrawn_drafts(drafts, loaded.withdrawn_ids)
        draft = drafts.get(composer_drafts.build_draft_key(self.route, text)) or {}
        if before is None and draft.get("added") and not self.added:
            self.added = {party_id: draft.get("people", {}).get(str(party_id), "") for party_id in draft["added"]}
            self.reload()
            return
        self.correspondence = text
        if before is None or before.kind != text.kind:
            self.editing.restore(text, draft.get("text", ()))
        if before is None:
            if isinstance(self.route, WriteToMembersRoute) and self.route.by_email:
                draft["ways"] = {party_id: [Channel.EMAIL] for party_id in self.route.party_ids}
            self.recipients.restore(draft)
            for path in draft.get("files", ()):
                self.choices.attach_file(Path(path))
        else:
            text = replace(text, attached_files=before.attached_files)
        self.correspondence = text = self.editing.apply_edits(text, loaded.changed)
        self.recipients.set_recipients(loaded.readers, self.route.preselected_ids if self.route else ())
        self.senders.set_association(loaded.association, loaded.accounts_without_password)
        self.show_senders()
        self.choices.show_enclosures(
            text, draft.get("ticks", {}) if before is None else self.options.enclosure_states()
        )
        self.options.show_templates(
            [(template_type.name, _(template_type.label)) for template_type in text.kinds or (text.template,)],
            text.kind,
        )
        self.list.member_picker.set_payers(loaded.members)
        self.list.show_recipients(text.detail_title)
        if before is None:  # do not keep the row selected for the previous correspondence
            self.list.table.selectRow(0)
        self.update_layout()
        self.start_validation()
        if before is None and not self.recipients.all and can_add_recipients(self.route):
            self.list.open_member_picker()
        elif before is None:
            self.list.table.setFocus()
        has_typed_text = can_add_recipients(self.route) and drafts.get(
            composer_drafts.build_typed_text_key(self.draft_name())
        )
        if before is None and (has_typed_text or self.is_template_mode):
            self.editing.open()

    @property
    def is_template_mode(self) -> bool:
        """Return whether the composer was opened only to edit a template."""
        return isinstance(self.route, EditTemplateRoute)

    def draft_name(self) -> str:
        """Return the key under which the current draft is saved."""
        text = self.correspondence
        assert text is not None
        return composer_drafts.build_draft_key(self.route, text)

    def keep_draft(self) -> None:
        """Save the user's changes to the recipients, attachments and text as a draft."""
        text, ticks = self.correspondence, self.options.enclosure_states()
        if text is None or self.route is None or self.is_template_mode:
            return
        files = [path for name, path in self.choices.files.items() if ticks.get(name)]
        draft = {**self.recipients.to_draft(), "ticks": ticks, "files": files, "text": self.editing.to_draft()}
        if isinstance(self.route, WriteToMembersRoute):
            names = [recipient.addressee.name for recipient in self.recipients.selected()]
            audience = names[0] if len(names) == 1 else ngettext("{count} reader", "{count} readers", len(names))
            draft |= {
                "members": sorted(self.route.party_ids),
                "added": list(self.added),
                "kind": text.kind,
                "title": f"{text.mailing_title} · {audience}",
                "draft": self.route.draft,
                "people": {str(party_id): name for party_id, name in self.added.items() if name},
            }
        composer_drafts.save_letter_draft(self.context.drafts, self.draft_name(), draft)

    def leave_after_sending(self, mailing_id: int) -> Callable[[], object]:
        """Archive the draft, return to the previous page, and return a callback that reopens the draft."""
        self.keep_draft()
        drafts, name, loader = self.context.drafts, self.draft_name(), self._loader
        draft = drafts.get(name) or {}
        composer_drafts.archive_sent_draft(drafts, name, mailing_id)
        route, self.route = self.route, None
        self.context.go_to(PreviousPageRoute())

        def reopen() -> None:
            if route is not None:
                self.start_composing(route, loader)
                drafts.save(name, draft)
                self.context.go_to(route)

        return reopen

    # Selected recipients and preview

    def _on_validated(self, checked: MailValidationResult) -> None:
        super()._on_validated(checked)
        self.list.refilter()

    def show_test_sent(self, position: str) -> None:
        """Note in the pre-send checklist that a test e-mail was sent."""
        self._test_sent_at = position
        self.options.show_validation(self.validation, len(self.recipients.selected()), position)

    def enclosure_keys(self) -> Collection[str]:
        return self.options.enclosure_keys()

    def show_senders(self) -> None:
        super().show_senders()
        self.options.show_senders(self.senders.options(), self.senders.current_key())
        self.options.test_check.setVisible(self.can_send_test)

    def refresh_summary(self) -> None:
        """Update the counts, channels, status and checklist for the selected recipients."""
        text, chosen = self.correspondence, self.recipients.selected()
        if text is None:
            return
        self.list.update_counts()
        sole_recipient = self.current_recipient() if self._has_single_recipient() else None
        self.options.show_channels(
            *(self.recipients.list_channel_options(sole_recipient), self.recipients.get_channels(sole_recipient))
            if sole_recipient
            else ((), ())
        )
        if not self.editing.is_open:
            self.header.show_status(*text.format_status([recipient.addressee for recipient in chosen]))
        self.options.show_shared_addresses(self.recipients.shared_addresses())
        self.options.show_validation(self.validation, len(chosen), self._test_sent_at)
        super().refresh_summary()

    def _update_footer(self) -> None:
        super()._update_footer()
        printed = [recipient for recipient in self.recipients.selected() if self.recipients.gets_letter(recipient)]
        bounced_names = [recipient.addressee.name for recipient in printed if recipient.addressee.has_bounced]
        self.options.show_letter_warnings(
            bounced_names, len(printed), self.page_counter.pages, self.page_counter.longer
        )

    def current_recipient(self) -> ComposerRecipient | None:
        """Return the recipient selected in the list, or the sole recipient, or None."""
        current: ComposerRecipient | None = self.list.table.current_row()
        return current or (next(iter(self.recipients.all.values())) if self._has_single_recipient() else None)

    def _has_single_recipient(self) -> bool:
        return len(self.recipients.all) == 1 and is_single_recipient_route(self.route)

    def build_preview_request(self, text: Correspondence, reader: ComposerRecipient) -> MailPreviewRequest:
        """Build the preview request; while editing, show the whole page, unless the text is e-mail only."""
        request = super().build_preview_request(text, reader)
        is_page = self.editing.is_open and not self.editing.is_email_only
        return replace(request, by_email=False, keys=(), fits_whole_page=True) if is_page else request

    def preview_recipient(self, party_id: int) -> None:
        self.list.select_recipient(party_id)

    def step(self, by: int) -> None:
        self.list.table.step(by)

    def pick_sample_recipient(self, readers: list[ComposerRecipient]) -> ComposerRecipient:
        """Return the first of the recipients that is visible in the list, or else the first one."""
        return next((recipient for recipient in self.list.table.shown_rows() if recipient in readers), readers[0])

    def list_proof_recipients(self) -> list[ComposerRecipient]:
        """Return the visible paper recipients for a proof, or else the visible e-mail recipients."""
        visible_ids = {recipient.id for recipient in self.list.table.shown_rows()}
        readers = [recipient for recipient in self.recipients.selected() if recipient.id in visible_ids]
        printed = [] if self.list.chips.current() == "email" else list(filter(self.recipients.gets_letter, readers))
        return printed or readers

    def show_empty_state(self, _reader: ComposerRecipient | None) -> None:
        self.choices.show_empty_state()

    def _open_member_record(self, exclusion: RecipientExclusion) -> None:
        """Save the draft and open the record of an excluded recipient."""
        self.keep_draft()
        self.context.go_to(MemberRoute(exclusion.recipient.id))

    # Layout

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.update_layout()

    def update_layout(self) -> None:
        """Show or hide the composer's panes for the current width and mode.

        In a narrow window the options overlay the preview on demand. The editor replaces the recipient list.
        """
        is_narrow, is_writing = self.width() < NARROW_COMPOSER_WIDTH, self.editing.is_open
        if not is_narrow or is_writing:
            self.message.options.setChecked(False)
        is_read_only = self.context.opened.store.is_read_only
        has_options = not is_writing and (not is_narrow or self.message.options.isChecked())
        has_message = self.editing.update_visibility(is_narrow=is_narrow)
        for part, is_shown in (
            *((widget, not is_writing and not self._has_single_recipient()) for widget in (self.list, self._edge)),
            (self.foot, not is_writing and not self.is_template_mode),
            (self.foot.send, not is_read_only),
            (self.list.add, not is_read_only),
            (self.options, has_options),
            (self.message, has_message),
            (self.message.options, is_narrow and not is_writing),
            (self.message.position_label, not is_writing),
            *(
                (widget, not is_writing and not is_read_only)
                for widget in (self.message.mail.edit, self.message.change)
            ),
        ):
            part.setVisible(is_shown)
        self._position_options(is_narrow)
        self.message.setMaximumWidth(PREVIEW_WIDTH if is_writing and not is_narrow else _NO_LIMIT)
        self.message.set_compact(is_narrow or is_writing)
        self.list.set_narrow(is_narrow, is_picked=can_add_recipients(self.route))
        self.foot.key.setVisible(not is_narrow and not is_read_only)
        self.options.set_read_only(is_read_only)
        self.foot.test_button.setVisible(not self.senders.prefers_drafts)
        self.header.back.setText(_("Mailing") if is_writing and not self.is_template_mode else self._previous_page)
        if self.correspondence is not None and is_writing:
            subtitle = self.correspondence.remark or _("The same for the e-mail and the letter")
            self.header.show_texts(_(self.correspondence.template.label), subtitle)
        elif self.correspondence is not None and self._has_single_recipient():
            name = next(iter(self.recipients.all.values())).addressee.name
            self.header.show_texts(_("Write to {name}", name=name), self.correspondence.title)
        elif self.correspondence is not None:
            self.header.show_texts(self.correspondence.title, self.correspondence.subtitle)

    def _toggle_options(self, is_shown: bool) -> None:
        self.update_layout()
        (self.options.kinds if is_shown else self.message.options).setFocus()

    def _position_options(self, is_narrow: bool) -> None:
        """Overlay the options on the preview in a narrow window, or else put them beside it."""
        if not is_narrow:
            self.middle.addWidget(self.options)
            return
        self.middle.removeWidget(self.options)
        self.middle.activate()
        page = self.message.geometry()
        self.options.setGeometry(
            self.width() - OPTIONS_WIDTH,
            page.y() + PREVIEW_HEADER_HEIGHT,
            OPTIONS_WIDTH,
            page.height() - PREVIEW_HEADER_HEIGHT,
        )
        self.options.raise_()
