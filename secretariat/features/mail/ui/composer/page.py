"""Provide the composer (« Écrire »): write one text, preview it for each recipient and send it."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from uuid import uuid4

from PySide6.QtCore import Qt, QTimer
from PySide6.QtGui import QGuiApplication, QResizeEvent
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.draft_storage import Draft
from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext
from secretariat.core.routes import MemberRoute, PreviousPageRoute, Route
from secretariat.features.mail.correspondence import Correspondence, ObstacleSource
from secretariat.features.mail.mail_merge import read_mail_attachment
from secretariat.features.mail.routes import ComposerRoute, EditTemplateRoute, WriteToMembersRoute
from secretariat.features.mail.rows import Addressee, ExtraRecipient, MailAttachment
from secretariat.features.mail.rules.kinds import is_common_mailing
from secretariat.features.mail.rules.recipient_ids import find_unused_stand_in_id, has_party_record
from secretariat.features.mail.templates import load_correspondence
from secretariat.features.mail.ui.composer.base_page import NARROW_COMPOSER_WIDTH, BaseComposerPage
from secretariat.features.mail.ui.composer.data import (
    ComposerData,
    can_add_recipients,
    is_single_recipient_route,
)
from secretariat.features.mail.ui.composer.drafts import (
    MARKDOWN_KEY,
    archive_sent_draft,
    build_draft_key,
    build_typed_text_key,
    has_draft_text,
    notify_draft_saved,
    read_draft,
    restore_withdrawn_drafts,
    save_letter_draft,
)
from secretariat.features.mail.ui.composer.edit_mode import ComposerEditMode
from secretariat.features.mail.ui.composer.header import ComposerHeader
from secretariat.features.mail.ui.composer.options_panel import OPTIONS_WIDTH, ComposerOptionsPanel
from secretariat.features.mail.ui.composer.preview import PREVIEW_HEADER_HEIGHT
from secretariat.features.mail.ui.composer.recipients import (
    ComposerRecipient,
    DeliveryChannels,
    RecipientExclusion,
    format_exclusion_reason,
)
from secretariat.features.mail.ui.composer.recipients_panel import RecipientsPanel
from secretariat.features.mail.ui.composer.rendering import MailPreviewRequest, list_enclosures
from secretariat.features.mail.ui.composer.validation import MailValidationResult
from secretariat.features.members.rules.members import Channel
from secretariat.features.members.ui.shared.member_choices import describe_payer
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.basic_controls import button, column, divider_line, row
from secretariat.ui.widgets.search_field import SearchField

CorrespondenceLoader = Callable[[Application, ComposerRoute, Mapping[int, str]], Correspondence]

_NO_LIMIT = 16_777_215  # Qt's QWIDGETSIZE_MAX
PREVIEW_WIDTH = 436


class MailComposerPage(BaseComposerPage):
    """Compose a mailing on a page without tabs. Changes are saved as a draft until it is sent."""

    has_own_frame = True

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(context, parent)
        self.setProperty("panel", "window")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)

        self.route: ComposerRoute | None = None
        self._loader: CorrespondenceLoader = load_correspondence
        # Recipients added by hand: {member id: name of the contact by which the member was found}. A stand-in id
        # holds the text of an ``ExtraRecipient``.
        self.added: Mapping[int, str] = {}
        self._is_list_requested = False
        self._test_sent_at = ""
        self._previous_page = ""

        self.header = ComposerHeader()
        self.list = RecipientsPanel(self.recipients)
        self.options = ComposerOptionsPanel()
        self._edge = divider_line(vertical=True)
        self.middle = row(self.list, self._edge, (self.message, 1), self.options, spacing=0)
        self.below = column(self.foot, spacing=0)
        self.setLayout(column(self.header, (self.middle, 1), self.below, spacing=0))

        self.query = LiveQuery(self, context)
        # Sending outdates the list of recipients, but then leaves the page: reading it again would delay the printing.
        self.query.is_shown = lambda: self.isVisible() and not self.sending.is_running
        self.editing = ComposerEditMode(self, parent=self)
        self.files: dict[str, str] = {}  # paths of the attached files, by name
        self._has_chosen_copies = False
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
        self.options.parent_copies.clicked.connect(self._on_parent_copies_clicked)
        self.options.bcc.clicked.connect(self._on_bcc_clicked)
        self.options.proof_requested.connect(self.sending.preview_proof)
        self.sending.ended.connect(self._reload_if_still_shown)

        self.list.added.connect(self._add_recipient)
        self.list.group_added.connect(self._add_group)
        self.list.member_picker.address_chosen.connect(self._add_address)
        self.header.add_recipient.clicked.connect(self._offer_more_recipients)

        self.options.kind_chosen.connect(self._choose_kind)
        self.options.sender_chosen.connect(self._choose_sender)
        self.options.signer_chosen.connect(self._choose_signer)
        self.options.channels_chosen.connect(self._choose_channels)
        self.options.all_on_paper.clicked.connect(self.list.set_all_on_paper)
        self.options.attach_requested.connect(self._choose_attachment)

    def run_default_action(self) -> None:
        """Handle Ctrl+Enter: accept the text being edited, or else send the mailing."""
        if self.editing.is_open:
            self.editing.editor.accept()
            self._repeat_guard.start(QGuiApplication.styleHints().mouseDoubleClickInterval())
            return

        is_repeated_key = self._repeat_guard.isActive()  # a double press that accepts the text must not also send
        if not self.is_template_mode and not is_repeated_key:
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
            return self.editing.editor.open_field_search()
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
        if not self.sending.is_running:
            if can_add_recipients(self.route) and self.correspondence is not None:
                notify_draft_saved(self.context, self.draft_name())
            if can_add_recipients(self.route) or self.is_template_mode:
                self.route = None  # reopen from the draft, which is complete and may be discarded meanwhile
        self.context.go_to(PreviousPageRoute())

    # Loading

    def start_composing(self, route: ComposerRoute, loader: CorrespondenceLoader = load_correspondence) -> None:
        """Show the correspondence of a route with its draft, and reload it whenever its data changes."""
        self.keep_draft()
        self.editing.reset()

        self._loader = loader
        self.files = {}
        self._is_list_requested = False
        self.list.allow_addresses(can_add_recipients(route))
        self.route = route
        self.correspondence = None
        self.added = {}
        self._test_sent_at = ""

        self._has_chosen_copies = False
        self.options.bcc.setChecked(True)
        self.list.reset_filters()
        self.recipients.reset()
        self.update_layout()
        self.reload()

    def reload(self) -> None:
        """Load the text and recipients; sending is disabled until they are shown and validated."""
        route = self.route
        added = self.added
        loader = self._loader
        if route is None:
            return

        self.validator.stop()
        self.validation = None
        self.refresh_summary()
        self.query.set_query(
            lambda app: ComposerData.load(
                app, loader(app, route, added).with_screen_labels(), with_groups=can_add_recipients(route)
            ),
            self._on_loaded,
            on_refused=self._on_load_failed,
        )

    def _reload_if_still_shown(self) -> None:
        if self.isVisible():
            self.query.reload_if_stale()

    def _on_load_failed(self, error: UserError) -> None:
        self.context.notify(str(error), kind="refused")
        self.start_validation()
        if self.correspondence is None and self.is_template_mode:
            self.leave()

    def _on_loaded(self, loaded: ComposerData) -> None:
        drafts = self.context.drafts
        is_first_load = self.correspondence is None
        restore_withdrawn_drafts(drafts, loaded.withdrawn_ids)
        draft = read_draft(drafts, build_draft_key(self.route, loaded.text))

        # The recipients that a draft added by hand are only known now, and need a second load.
        if is_first_load and draft.get("added") and not self.added:
            self.added = {party_id: draft.get("people", {}).get(str(party_id), "") for party_id in draft["added"]}
            self.reload()
            return

        text = self._set_correspondence(loaded, draft)
        self._show_options(text, loaded, draft.get("ticks", {}) if is_first_load else None)

        self.list.member_picker.set_choices(map(describe_payer, loaded.members))
        self.list.show_groups(loaded.groups)
        self.list.show_recipients(text.detail_title, text.unrenewed_ids)
        if is_first_load:  # do not keep the row selected for the previous correspondence
            self.list.table.selectRow(0)

        self.update_layout()
        self.start_validation()
        if is_first_load:
            self._start_first_step(text)

    def _set_correspondence(self, loaded: ComposerData, draft: Draft) -> Correspondence:
        """Make the loaded text and recipients current, with the user's changes so far or those of the draft."""
        before = self.correspondence
        if before is None:
            self.message_signer = draft.get("signer", "")
        self.correspondence = text = self._apply_signer(loaded.text)
        if before is None or before.kind != text.kind:
            self.editing.restore(text, draft.get("text", ()))

        if before is None:
            if isinstance(self.route, WriteToMembersRoute) and self.route.by_email:
                draft["ways"] = {party_id: [Channel.EMAIL] for party_id in self.route.party_ids}
            self.recipients.restore(draft)
            for path in draft.get("files", ()):
                self.attach_file(Path(path))
        else:
            text = replace(text, attached_files=before.attached_files)

        self.correspondence = text = self.editing.apply_edits(text, loaded.changed)
        self.recipients.set_recipients(loaded.readers)
        return text

    def _show_options(self, text: Correspondence, loaded: ComposerData, ticks: Mapping[str, bool] | None) -> None:
        """Show the senders, enclosures and templates; without ``ticks``, the enclosures stay ticked as they are."""
        self.senders.set_association(loaded.association, loaded.accounts_without_password)
        self.show_senders()
        if text.bcc_counterpart:
            self.options.bcc.setChecked(is_common_mailing(text.mailing_kind))
        self.show_enclosures(text, self.options.enclosure_states() if ticks is None else ticks)
        self.options.show_templates(
            [(template_type.name, _(template_type.label)) for template_type in text.kinds or (text.template,)],
            text.kind,
        )

    def _start_first_step(self, text: Correspondence) -> None:
        """Lead the user to what a newly opened letter needs first: recipients, a text or the sender's details."""
        starts_with_text = text.is_blank and not self.context.opened.store.is_read_only
        if self.lacks_recipients and not starts_with_text:
            self.list.open_member_picker()
        else:
            self.list.table.setFocus()

        has_typed_text = self.context.drafts.get(build_typed_text_key(self.draft_name()))
        if starts_with_text or has_typed_text or self.is_template_mode:
            self.editing.open()
        elif text.remedy is ObstacleSource.SENDER:
            self.ask_sender_details()  # other letters ask when they are sent, but these cannot be

    @property
    def lacks_recipients(self) -> bool:
        """Return whether the user has yet to choose any recipient."""
        return not self.recipients.all and can_add_recipients(self.route)

    @property
    def is_template_mode(self) -> bool:
        """Return whether the composer was opened only to edit a template."""
        return isinstance(self.route, EditTemplateRoute)

    def draft_name(self) -> str:
        """Return the key under which the current draft is saved."""
        text = self.correspondence
        assert text is not None
        return build_draft_key(self.route, text)

    def keep_draft(self) -> None:
        """Save the user's changes to the recipients, attachments and text as a draft."""
        text = self.correspondence
        ticks = self.options.enclosure_states()
        if text is None or self.route is None or self.is_template_mode:
            return

        files = [path for name, path in self.files.items() if ticks.get(name)]
        draft = {**self.recipients.to_draft(), "ticks": ticks, "files": files, "text": self.editing.to_draft()}
        draft[MARKDOWN_KEY] = True
        if self.message_signer:
            draft["signer"] = self.message_signer
        if isinstance(self.route, WriteToMembersRoute):
            draft |= {
                "members": sorted(self.route.party_ids),
                "added": list(self.added),
                "kind": text.kind,
                "title": f"{text.mailing_title} · {self._format_audience()}",
                "draft": self.route.draft,
                "committee": self.route.committee_id,
                "people": {str(party_id): name for party_id, name in self.added.items() if name},
            }
        save_letter_draft(self.context.drafts, self.draft_name(), draft)

    def _format_audience(self) -> str:
        names = [recipient.addressee.name for recipient in self.recipients.selected()]
        return names[0] if len(names) == 1 else ngettext("{count} recipient", "{count} recipients", len(names))

    def leave_after_sending(self, mailing_id: int) -> Callable[[], object]:
        """Archive the draft, return to the previous page, and return a callback that reopens the draft."""
        self.keep_draft()
        drafts = self.context.drafts
        name = self.draft_name()
        loader = self._loader
        draft = drafts.get(name) or {}

        archive_sent_draft(drafts, name, mailing_id)
        route = self.route
        self.route = None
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

    def show_test_sent(self, sent_at: str) -> None:
        """Show in the checklist the time of the last test e-mail; an empty string means that there is none."""
        self._test_sent_at = sent_at
        self.options.show_validation(self.validation, len(self.recipients.selected()), sent_at)

    def enclosure_keys(self) -> Collection[str]:
        return self.options.enclosure_keys()

    def show_senders(self) -> None:
        super().show_senders()
        self.options.show_senders(self.senders.options(), self.senders.current_key())
        self._update_test_controls()

    def _update_test_controls(self) -> None:
        """Offer a test e-mail if one can be sent, unless all recipients get paper only."""
        chosen = self.recipients.selected()
        is_offered = self.can_send_test and (not chosen or any(map(self.recipients.gets_email, chosen)))
        self.options.test_check.setVisible(is_offered)
        self.foot.test_button.setVisible(is_offered)

    def refresh_summary(self) -> None:
        """Update the counts, channels, status and checklist for the selected recipients."""
        text = self.correspondence
        chosen = self.recipients.selected()
        if text is None:
            return

        self.list.update_counts()
        self._update_channel_options(text, chosen)
        if not self.editing.is_open:
            self.header.show_status(*text.format_status([recipient.addressee for recipient in chosen]))
        self.options.show_deliveries(*self.group_deliveries(), text.format_shared_contents(self.enclosure_keys()))
        has_several_drafts = self.senders.prefers_drafts and len(self.recipients.list_emailed()) > 1
        self.options.bcc.setVisible(self.offers_bcc or (has_several_drafts and bool(text.bcc_counterpart)))
        self.options.show_enclosure_note(text.letter_key, not self.uses_bcc)
        if self.uses_bcc:
            self.options.show_bcc([addressee.name for addressee in self.list_personal_addressees()])
        self.options.show_validation(self.validation, len(chosen), self._test_sent_at)
        self._update_test_controls()
        super().refresh_summary()

    def _update_channel_options(self, text: Correspondence, chosen: Sequence[ComposerRecipient]) -> None:
        sole_recipient = self.current_recipient() if self._has_single_recipient() else None
        if sole_recipient:
            self.options.show_channels(
                self.recipients.list_channel_options(sole_recipient), self.recipients.get_channels(sole_recipient)
            )
        else:
            self.options.show_channels((), ())

        has_email_by_default = any(recipient.addressee.channel is Channel.EMAIL for recipient in chosen)
        self.options.all_on_paper.setVisible(sole_recipient is None and has_email_by_default)
        emailed = self.recipients.list_emailed()
        self.options.all_on_paper.setChecked(not emailed)
        if not self._has_chosen_copies:
            # A letter to one address may be meant for that parent alone.
            is_private = can_add_recipients(self.route) and len({addressee.email for addressee in emailed}) == 1
            self.options.parent_copies.setChecked(not is_private)
        self._show_parent_copies(text.list_parent_copies(emailed))

    def _on_parent_copies_clicked(self) -> None:
        self._has_chosen_copies = True
        self.refresh_summary()

    def _show_parent_copies(self, copies: Sequence[Sequence[Addressee]]) -> None:
        """Offer the copies to second parents and, unless they are declined, show where they go."""
        self.options.parent_copies.setVisible(bool(copies))

        sent = copies if self.wants_parent_copies() else ()
        self.recipients.copy_addresses = {child.party_id: child.email for children in sent for child in children}
        self.options.show_copy_addresses([children[0].email for children in sent])

    def _update_footer(self) -> None:
        super()._update_footer()
        if self.editing.is_open:  # a check that ends late must not ask the user to open the editor
            self.message.show_obstacle("")

        printed = [recipient for recipient in self.recipients.selected() if self.recipients.gets_letter(recipient)]
        bounced_names = [recipient.addressee.name for recipient in printed if recipient.addressee.has_bounced]
        _emails, envelopes = self.recipients.group_deliveries()
        # The envelopes of families are expected to be thicker.
        letter_count = len(printed) if len(printed) == len(envelopes) else 0
        self.options.show_letter_warnings(
            bounced_names, letter_count, self.page_counter.pages, self.page_counter.longer
        )
        if self.correspondence is not None:
            addressees = [recipient.addressee for recipient in self.recipients.selected()]
            self.options.show_caution(*self.correspondence.find_caution(addressees))

    def current_recipient(self) -> ComposerRecipient | None:
        """Return the recipient selected in the list, or the sole recipient, or None."""
        selected: ComposerRecipient | None = self.list.table.current_row()
        if selected is None and self._has_single_recipient():
            return next(iter(self.recipients.all.values()))
        return selected

    def _has_single_recipient(self) -> bool:
        return len(self.recipients.all) == 1 and is_single_recipient_route(self.route) and not self._is_list_requested

    def _on_bcc_clicked(self) -> None:
        text = self.correspondence
        if text is not None and text.bcc_counterpart:
            self._choose_kind(text.bcc_counterpart)
        else:
            self.refresh_summary()

    def wants_bcc(self) -> bool:
        return self.options.bcc.isChecked()

    def wants_parent_copies(self) -> bool:
        return self.options.parent_copies.isChecked()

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
        if self.list.chips.current() == "email":
            return readers
        return [recipient for recipient in readers if self.recipients.gets_letter(recipient)] or readers

    def _open_member_record(self, exclusion: RecipientExclusion) -> None:
        """Save the draft and open the record of an excluded recipient."""
        self.keep_draft()
        party_id = exclusion.recipient.addressee.record_id
        if has_party_record(party_id):  # a typed address has none
            self.context.go_to(MemberRoute(party_id))

    # Options and recipients

    def show_enclosures(self, text: Correspondence, ticks: Mapping[str, bool]) -> None:
        """Show the available enclosures, ticked as in ``ticks`` or else as by default."""
        available = list_enclosures(text)
        self.options.show_enclosures(
            available, [enclosure.key for enclosure in available if ticks.get(enclosure.key, enclosure.is_selected)]
        )

    def _choose_sender(self, key: str) -> None:
        self.senders.choose(key)
        self.show_senders()
        self.refresh_summary()

    def _apply_signer(self, text: Correspondence) -> Correspondence:
        """Return the text with the signer chosen for this message, and show that choice."""
        choices = text.list_signer_choices()
        choice = self.message_signer if self.message_signer in dict(choices) else ""

        self.options.show_signers(choices, choice)
        return text.with_signer(choice)

    def _choose_signer(self, choice: str) -> None:
        self.message_signer = choice
        self.reload()

    def _choose_kind(self, kind: str) -> None:
        """Switch to another template for the same recipients."""
        self.keep_draft()
        if not has_draft_text(self.context.drafts, self.draft_name()):
            # the recipients move to the new template's draft
            self.context.drafts.discard(self.draft_name())
        if self.route is not None:
            self.route = self.route.with_kind(kind)
            self.reload()

    def _choose_channels(self, channels: DeliveryChannels) -> None:
        reader = self.current_recipient()
        if reader is not None:
            self.recipients.set_channels(reader, channels)
            self.refresh_summary()

    def _add_recipient(self, party_id: int, person: str) -> None:
        """Add and preview a member; one found by a contact's name is addressed to that contact.

        If the member is listed already with somebody else, both get the message.
        """
        existing = self.recipients.all.get(party_id)
        if existing is None and can_add_recipients(self.route):
            self._reload_with(party_id, person)
        elif existing is None:
            self.context.notify(_("This text is not for this member."), kind="refused")
        elif can_add_recipients(self.route) and person not in ("", existing.addressee.person):
            self._add_extra_recipient(ExtraRecipient(party_id, person))
        else:
            self.list.include(existing)

    def _add_group(self, party_ids: Sequence[int]) -> None:
        """Add members to the recipients, and tick again those of them who are listed already."""
        listed = [self.recipients.all[party_id] for party_id in party_ids if party_id in self.recipients.all]
        self.recipients.set_selected(listed, True)
        self.added = {**self.added, **{party_id: "" for party_id in party_ids if party_id not in self.recipients.all}}
        self.list.show_all()
        self.reload()

    def _add_address(self, address: str) -> None:
        """Add a typed e-mail address, unless a listed recipient already has it."""
        recipients = self.recipients.all.values()
        listed = next((other for other in recipients if other.addressee.email.casefold() == address.casefold()), None)
        if listed is not None:
            self.list.include(listed)
        else:
            self._add_extra_recipient(ExtraRecipient(None, address))

    def _add_extra_recipient(self, recipient: ExtraRecipient) -> None:
        text = recipient.to_text()
        unused_key = find_unused_stand_in_id(self.added)
        key = next((key for key, added in self.added.items() if added == text), unused_key)
        if key in self.recipients.all:
            self.list.include(self.recipients.all[key])
        else:
            self._reload_with(key, text)

    def _reload_with(self, key: int, text: str) -> None:
        """Reload with one more recipient added by hand, and preview that one."""

        def show_added() -> None:
            if key in self.recipients.all:
                self.list.select_recipient(key)
            else:
                self.context.notify(_("This text cannot be sent to this recipient."), kind="refused")

        self.added = {**self.added, key: text}
        self.reload()
        self.query.call_when_loaded(show_added)

    def _offer_more_recipients(self) -> None:
        """Show the list beside a message that was meant for one member, and open its search."""
        self._is_list_requested = True
        self.update_layout()
        self.refresh_summary()
        self.list.open_member_picker()

    def show_empty_state(self, _reader: ComposerRecipient | None) -> None:
        """Explain why there is no message to preview, and offer to add or fix recipients."""
        recipients = list(self.recipients.all.values())
        exclusion = self.recipients.find_exclusion(recipients[0]) if len(recipients) == 1 else None
        if not self.recipients.all:
            buttons = [button(_("Add"), icon="plus", on=self.list.open_member_picker)]
            if can_add_recipients(self.route):
                buttons.append(button(_("All active members"), icon="people", on=self.add_all_members))
            if self.list.groups:
                buttons.append(button(_("A class"), icon="people", on=lambda: self.list.offer_groups(buttons[-1])))
            message = _(
                "Add a recipient by searching for their name. To write to a group, tick the people in the "
                "“Members” tab, then click “Write”."
            )
            self.message.set_empty_state(_("No recipients"), message, *buttons)
        elif exclusion is None:
            self.message.set_empty_state(_("No recipients"), _("Tick at least one person in the list."))
        else:
            remedy = button(_(exclusion.remedy.label), on=partial(self.list.resolve_exclusion, exclusion))
            self.message.set_empty_state(exclusion.recipient.addressee.name, format_exclusion_reason(exclusion), remedy)

    def add_all_members(self) -> None:
        """Add all active members as recipients."""
        app = self.context.opened

        def add(party_ids: tuple[int, ...]) -> None:
            self.added = dict.fromkeys(party_ids, "")
            self.list.show_all()
            self.reload()

        act(
            self.context,
            lambda _progress: app.members.active_ids(),
            on_done=add,
            owner=self,
        )

    def _choose_attachment(self) -> None:
        """Ask for a file to attach to every message."""
        path = self.context.ask_open(self, _("Attach a file"), ((_("All files"), "*"),))
        if path is not None:
            self.attach_file(path)

    def attach_file(self, path: Path) -> None:
        """Read a file in the background and attach it to every message; errors are shown as notices."""
        on_read = partial(self._on_file_read, self.files, path)
        act(
            self.context,
            lambda _progress: read_mail_attachment(path),
            on_done=on_read,
            owner=self,
            lane="files",
        )

    def _on_file_read(self, files: dict[str, str], path: Path, file: MailAttachment) -> None:
        text = self.correspondence
        if text is None or files is not self.files:  # another letter was started meanwhile
            return

        files[file.name] = str(path)
        others = tuple(attachment for attachment in text.attached_files if attachment.name != file.name)
        self.correspondence = replace(text, attached_files=(*others, file))
        self.show_enclosures(self.correspondence, self.options.enclosure_states() | {file.name: True})

        if not file.is_pdf and any(map(self.recipients.gets_letter, self.recipients.selected())):
            message = _("“{name}” will not be printed with the letters. Attach a PDF instead.", name=file.name)
            self.context.notify(message, kind="warning")
        self.refresh_summary()

    # Layout

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.update_layout()

    def update_layout(self) -> None:
        """Show or hide the composer's panes for the current width and mode.

        In a narrow window the options overlay the preview on demand. The editor replaces the recipient list.
        """
        is_narrow = self.width() < NARROW_COMPOSER_WIDTH
        is_writing = self.editing.is_open
        if not is_narrow or is_writing:
            self.message.options.setChecked(False)

        is_read_only = self.context.opened.store.is_read_only
        has_options = not is_writing and (not is_narrow or self.message.options.isChecked())
        has_message = self.editing.update_visibility(is_narrow=is_narrow)
        has_list = not is_writing and not self._has_single_recipient()
        can_edit = not is_writing and not is_read_only
        for part, is_shown in (
            (self.list, has_list),
            (self._edge, has_list),
            (self.foot, not is_writing and not self.is_template_mode),
            (self.foot.send, not is_read_only),
            (self.list.add, not is_read_only),
            (self.header.add_recipient, self._has_single_recipient() and can_edit),
            (self.options, has_options),
            (self.message, has_message),
            (self.message.options, is_narrow and not is_writing),
            (self.message.position_label, not is_writing),
            (self.message.mail.edit, can_edit),
            (self.message.change, can_edit),
        ):
            part.setVisible(is_shown)

        self._position_options(is_narrow)
        self.message.setMaximumWidth(PREVIEW_WIDTH if is_writing and not is_narrow else _NO_LIMIT)
        self.message.set_compact(is_narrow or is_writing)
        self.list.set_narrow(is_narrow, is_picked=can_add_recipients(self.route))
        self.foot.key.setVisible(not is_narrow and not is_read_only)
        self.options.set_read_only(is_read_only)
        self._update_header_texts(is_writing=is_writing)

    def _update_header_texts(self, *, is_writing: bool) -> None:
        self.header.back.setText(_("Mailing") if is_writing and not self.is_template_mode else self._previous_page)
        if self.correspondence is None:
            return

        if is_writing:
            subtitle = self.correspondence.remark or _("The same for the e-mail and the letter")
            if self.lacks_recipients:
                subtitle = _("You will choose the recipients next.")
            elif can_add_recipients(self.route):
                subtitle = self._format_audience()
            self.header.show_texts(_(self.correspondence.template.label), subtitle)
        elif self._has_single_recipient():
            name = next(iter(self.recipients.all.values())).addressee.name
            self.header.show_texts(_("Write to {name}", name=name), self.correspondence.title)
        else:
            self.header.show_texts(self.correspondence.title, self.correspondence.subtitle)

    def _toggle_options(self, is_shown: bool) -> None:
        self.update_layout()
        focused = self.options.kinds if is_shown else self.message.options
        focused.setFocus()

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
