"""Control the editing of a mailing's text in the composer."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial
from typing import Any, Protocol

from PySide6.QtCore import QObject, QTimer
from PySide6.QtWidgets import QHBoxLayout, QVBoxLayout, QWidget

from secretariat.core.draft_storage import Draft
from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import collapse_spaces
from secretariat.core.text_pictures import list_picture_names
from secretariat.features.association.commands import SetTemplate
from secretariat.features.association.default_letter_texts import load_default_subject, load_default_template
from secretariat.features.association.service import TemplateConflictError
from secretariat.features.mail.correspondence import Correspondence, ObstacleSource
from secretariat.features.mail.routes import ComposerRoute
from secretariat.features.mail.templates import check_template_content, get_letter_template
from secretariat.features.mail.text.member_templates import (
    CUSTOM_TEMPLATE_PREFIX,
    LETTER,
    NEW_TEMPLATE,
    is_custom_template,
)
from secretariat.features.mail.text.template_types import find_merge_field
from secretariat.features.mail.ui.composer.data import (
    can_add_recipients,
    find_merge_field_route,
)
from secretariat.features.mail.ui.composer.drafts import (
    MARKDOWN_KEY,
    build_typed_text_key,
    read_draft,
)
from secretariat.features.mail.ui.composer.header import ComposerHeader
from secretariat.features.mail.ui.composer.options_panel import ComposerOptionsPanel
from secretariat.features.mail.ui.composer.preview import MailPreviewPane
from secretariat.features.mail.ui.composer.recipients import (
    ComposerRecipient,
    RecipientSelection,
)
from secretariat.features.mail.ui.composer.recipients_panel import RecipientsPanel
from secretariat.features.mail.ui.composer.text_editor import ComposerTextEditor, confirm_template_overwrite
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery


class EditedComposer(Protocol):
    """Describe what the edit mode uses of the composer's page."""

    context: UiContext
    route: ComposerRoute | None
    correspondence: Correspondence | None
    recipients: RecipientSelection
    query: LiveQuery
    header: ComposerHeader
    list: RecipientsPanel
    message: MailPreviewPane
    options: ComposerOptionsPanel
    middle: QHBoxLayout
    below: QVBoxLayout

    @property
    def lacks_recipients(self) -> bool: ...
    @property
    def is_template_mode(self) -> bool: ...
    def current_recipient(self) -> ComposerRecipient | None: ...
    def draft_name(self) -> str: ...
    def keep_draft(self) -> None: ...
    def refresh_preview(self) -> None: ...
    def update_layout(self) -> None: ...
    def start_validation(self) -> None: ...
    def show_test_sent(self, sent_at: str) -> None: ...
    def leave(self) -> None: ...


class ComposerEditMode(QObject):
    """Control text editing: typing is a draft until accepted, and « Annuler » restores the previous text."""

    def __init__(self, composer: EditedComposer, *, parent: QWidget) -> None:
        super().__init__(parent)
        self._composer = composer
        self._page = parent
        self._context = composer.context
        self._editor: ComposerTextEditor | None = None
        self._before_edit: Correspondence | None = None
        self._base_template = "", ""  # stored (subject, body) when editing began
        self._latest_template = "", ""  # stored (subject, body) at the last load
        self._changed: tuple[str, datetime] | None = None  # author and time of the last change
        self.is_email_only = False  # the previewed recipient gets no PDF or paper letter
        self._overrides: dict[str, tuple[str, str]] = {}  # (subject, body) accepted for this mailing, by kind
        self._pictures: dict[str, bytes | None] = {}  # None while one is read, or if it is no longer stored

    @property
    def editor(self) -> ComposerTextEditor:
        """Return the text editor, building it on first use."""
        if self._editor is None:
            self._editor = self._build_editor()
        return self._editor

    def _build_editor(self) -> ComposerTextEditor:
        editor = ComposerTextEditor(self._context)
        editor.typed.connect(self._on_typed)
        editor.accepted.connect(self._accept)
        editor.cancelled.connect(self._cancel)
        editor.default_requested.connect(self._restore_default)
        editor.latest_requested.connect(self._load_latest_template)
        editor.preview_requested.connect(self._composer.update_layout)
        editor.body_editor.origin_requested.connect(self._go_to_origin)

        self._composer.middle.insertWidget(0, editor, 1)
        self._composer.below.addWidget(editor.foot)
        return editor

    def update_visibility(self, *, is_narrow: bool) -> bool:
        """Show or hide the editor and its buttons; return whether the preview should be visible."""
        editor = self._editor
        if editor is None:
            return True

        has_preview = not self._composer.lacks_recipients
        is_previewed = has_preview and is_narrow and editor.preview.isChecked()
        editor.setVisible(self.is_open and not is_previewed)
        editor.foot.setVisible(self.is_open)
        editor.set_narrow(is_narrow)
        editor.preview.setEnabled(has_preview)
        return not self.is_open or (has_preview and not is_narrow) or is_previewed

    @property
    def is_open(self) -> bool:
        return self._before_edit is not None

    # Text shown in the composer

    def reset(self) -> None:
        """Leave edit mode and drop the accepted texts, for a new correspondence."""
        if self.is_open:
            self._revert_text()
            self._show_recipients()
        self._overrides.clear()
        self._pictures.clear()

    def to_draft(self) -> list[str]:
        """Return the [subject, body] accepted for this mailing, or an empty list."""
        text = self._composer.correspondence
        return list(self._overrides.get(text.kind, ())) if text is not None else []

    def restore(self, text: Correspondence, draft: Sequence[str]) -> None:
        """Restore the subject and body saved by ``to_draft``."""
        if draft:
            subject, body = draft
            self._overrides[text.kind] = subject, body

    def apply_edits(self, text: Correspondence, changed: tuple[str, datetime] | None) -> Correspondence:
        """Return a freshly loaded correspondence with the accepted or currently typed text applied."""
        self._latest_template = (text.subject, text.body)
        self._changed = changed
        if self.is_open:
            self._warn_if_conflict()
        else:
            self._base_template = self._latest_template

        if text.kind in self._overrides:
            text = self._with_texts(text, *self._overrides[text.kind])
        if self._before_edit is None or self._before_edit.kind != text.kind:
            self._before_edit = None
            return text
        self._before_edit = text
        return self._with_texts(text, *self.editor.texts())

    # Editing

    def open(self) -> None:
        """Open the editor for the previewed recipient once loading ends, restoring any typed draft."""
        self._composer.query.call_when_loaded(self._load_merge_values)

    def _load_merge_values(self) -> None:
        composer = self._composer
        text = self._composer.correspondence
        if text is None or self.is_open:
            return

        people = [
            (recipient.addressee, composer.recipients.gets_email(recipient))
            for recipient in composer.recipients.selected()
        ]

        def build_values(_progress: Progress) -> list[dict[str, Any]]:
            get_letter_template(text.kind)  # import the declarations here rather than at the first keystroke
            return [{**text.build_merge_values(addressee), "by_email": by_email} for addressee, by_email in people]

        act(self._context, build_values, lane="files", owner=self._page, on_done=partial(self._open, text))

    def _open(self, text: Correspondence, people: Sequence[Mapping[str, Any]]) -> None:
        composer = self._composer
        if self.is_open or composer.route is None:  # requested twice, or left meanwhile
            return
        if text is not composer.correspondence:  # reloaded meanwhile
            self.open()
            return

        draft = read_draft(self._context.drafts, self._draft_name())
        self._fill_editor(text, people, draft)
        self._before_edit = text

        composer.refresh_preview()
        composer.update_layout()
        composer.header.show_status("", "")
        composer.message.show_obstacle("")  # no warning while the text is being edited

        # The focus can only be set once the editor is shown.
        if text.kind == NEW_TEMPLATE.name or (self._is_free_letter(text) and text.is_blank and not draft):
            self.editor.subject.selectAll()  # typing replaces the proposed subject
            QTimer.singleShot(0, self.editor.body_editor, self.editor.subject.setFocus)
        else:
            QTimer.singleShot(0, self.editor.body_editor, self.editor.body_editor.focus_text)

        if draft:
            subject, body = draft.get("over", self._base_template)
            self._base_template = subject, body  # a colleague may have changed it since
            self._warn_if_conflict()
            self._on_typed()

    def _fill_editor(self, text: Correspondence, people: Sequence[Mapping[str, Any]], draft: Draft) -> None:
        """Give the editor the typed draft or else the text, with the merge values of the previewed recipient."""
        composer = self._composer
        reader = composer.current_recipient()
        has_letter_attached = composer.options.enclosure_states().get(text.letter_key)
        is_printed = has_letter_attached or reader is None or composer.recipients.gets_letter(reader)
        self.is_email_only = not (is_printed or text.remark)

        values: dict[str, Any] = {}
        if reader is not None:
            values = {**text.build_merge_values(reader.addressee), "by_email": self.is_email_only}
        self.editor.open_text(
            text.template,
            str(draft.get("subject", text.subject)),
            str(draft.get("text", text.body)),
            values,
            people,
            has_organisations=self._context.member_kind.has_organisations,
        )

        self.editor.is_plain_message = self._is_free_letter(text)
        self.editor.configure_save_option(
            as_new_template=text.kind == LETTER.name, is_optional=not composer.is_template_mode
        )
        self.editor.set_read_only(self._context.opened.store.is_read_only)
        self._update_default_button()

    def _is_free_letter(self, text: Correspondence) -> bool:
        """Return whether the user writes a blank letter to send it, rather than editing its template."""
        return text.kind == LETTER.name and not self._composer.is_template_mode

    def _warn_if_conflict(self) -> None:
        if self._latest_template not in (self._base_template, self.editor.texts()):
            self.editor.conflict_strip.show_conflict(self._context, self._changed)

    def _on_typed(self) -> None:
        """Save the typed text as a draft, validate it and update the preview."""
        before = self._before_edit
        shown = self._composer.correspondence
        if before is None or shown is None:
            return

        subject, body = self.editor.texts()
        self._update_default_button()
        self._context.drafts.save(
            self._draft_name(),
            {"subject": subject, "text": body, "over": list(self._base_template), MARKDOWN_KEY: True},
        )
        self._composer.header.show_status(_("Draft kept"), "neutral")

        try:
            check_template_content(before.template, subject, body)
            self._composer.correspondence = replace(
                self._with_pictures(before, body).with_body(body), subject=subject, attached_files=shown.attached_files
            )
        except UserError as error:
            self.editor.show_error(str(error))
        else:
            self.editor.show_error("")
            self._composer.refresh_preview()

        if can_add_recipients(self._composer.route):
            self._composer.keep_draft()  # save the recipients too, for recovery after a crash

    def _accept(self) -> None:
        """Accept the text for this mailing and, if requested, save it as the template.

        A free letter is a one-off, so it is saved as a new template named after its subject.
        """
        if self._context.opened.store.is_read_only:
            return

        self._on_typed()
        text = self._composer.correspondence
        if text is None or self.editor.has_error:
            return
        if not text.body.strip():
            self.editor.show_error(_("Write the text first."))
            return

        before = self._before_edit
        if before is not None and (text.subject, text.body) != (before.subject, before.body):
            self._composer.show_test_sent("")  # the test e-mail had the old text

        saves_template = self.editor.save_template_box.isChecked()
        is_new_template = text.kind == NEW_TEMPLATE.name or self._is_free_letter(text)
        has_no_subject = collapse_spaces(text.mailing_title) in ("", text.title)  # the title is then its fallback
        if saves_template and is_new_template and has_no_subject:
            self.editor.show_error(_("Enter a subject first. It will be the template’s name."))
            self.editor.subject.setFocus()
            self.editor.subject.selectAll()
            return

        if is_new_template or not saves_template:
            self._overrides[text.kind] = text.subject, text.body
            self._composer.keep_draft()
        if not saves_template:
            self.close()
            return

        if is_new_template:
            name = f"{CUSTOM_TEMPLATE_PREFIX}{collapse_spaces(text.mailing_title)}"
            previous = ("", "")  # so that an existing template with this name is a conflict
        else:
            name = text.kind
            previous = self._base_template
        command = SetTemplate(name=name, body=text.body, subject=text.subject, previous=previous)
        self._save_template(command, is_new_template=is_new_template)

    def _save_template(self, command: SetTemplate, *, is_new_template: bool) -> None:
        def on_error(error: UserError) -> None:
            if not isinstance(error, TemplateConflictError):
                self.editor.show_error(str(error))
            elif is_new_template:
                self.editor.show_error(
                    _("Another template already has this name. Change the subject, or untick “Save as a template”.")
                )
            elif confirm_template_overwrite(self._context, self.editor, error):
                self._save_template(replace(command, previous=None), is_new_template=False)

        def on_saved(_result: object) -> None:
            if not is_new_template:
                self._overrides.clear()
            self.close()

        app = self._context.opened
        act(
            self._context,
            lambda _progress: app.association.set_template(command),
            on_done=on_saved,
            on_refused=on_error,
            owner=self.editor,
        )

    def _cancel(self) -> None:
        """Discard the typed text, with a notice that can restore it."""
        composer = self._composer
        name = self._draft_name()
        route = self._composer.route
        before = self._before_edit
        subject, body = self.editor.texts()
        self._revert_text()
        self.close()

        def resume() -> None:
            self._context.drafts.save(name, {"subject": subject, "text": body, MARKDOWN_KEY: True})
            if route is not None:
                self._context.go_to(route)
                if not composer.is_template_mode:
                    self.open()

        if before is not None and (subject, body) != (before.subject, before.body):
            self._context.notify(
                _("Your changes to the text were discarded."), action=_("Continue writing"), on_action=resume
            )

    def _revert_text(self) -> None:
        """Restore the text from before editing, keeping the files attached since."""
        if self._before_edit is not None and self._composer.correspondence is not None:
            self._composer.correspondence = replace(
                self._before_edit, attached_files=self._composer.correspondence.attached_files
            )

    def _draft_name(self) -> str:
        return build_typed_text_key(self._composer.draft_name())

    def close(self) -> None:
        """Leave edit mode with the current text and delete the typed draft."""
        if self._before_edit is not None:
            self._context.drafts.discard(self._draft_name())
        self._go_back()

    def leave(self) -> None:
        """Leave edit mode with the previous text (Escape); the typed text remains as a draft."""
        if self._before_edit is not None and self.editor.texts() != (self._before_edit.subject, self._before_edit.body):
            self._on_typed()  # include keystrokes that are still being debounced
            self._context.notify(_("Your changes are not applied yet. Click “Edit the text”, then “Apply the text”."))
        self._revert_text()
        self._go_back()

    def _go_back(self) -> None:
        self._show_recipients()
        if self._composer.is_template_mode:
            self._composer.leave()
        elif self._composer.lacks_recipients:
            self._composer.list.open_member_picker()

    def _show_recipients(self) -> None:
        composer = self._composer
        self._before_edit = None
        composer.update_layout()

        # Without this, the notice takes the focus.
        focused = self._page if composer.list.isHidden() else composer.list.table
        focused.setFocus()
        composer.start_validation()

    def _restore_default(self) -> None:
        """Restore the built-in text, with a notice that can undo it."""
        if self._before_edit is not None:
            undo = partial(self.editor.replace_texts, *self.editor.texts())
            self.editor.replace_texts(*self._get_default_texts())
            self._context.notify(_("The original text was restored."), action=_("Undo"), on_action=undo)

    def _load_latest_template(self) -> None:
        self._base_template = self._latest_template
        self.editor.replace_texts(*self._latest_template)
        self.editor.body_editor.focus_text()
        self.editor.conflict_strip.clear_conflict()

    def _update_default_button(self) -> None:
        self.editor.original.setEnabled(self._get_default_texts() not in (("", ""), self.editor.texts()))

    def _get_default_texts(self) -> tuple[str, str]:
        """Return the built-in (subject, body); both are empty for a custom template."""
        text = self._composer.correspondence
        if text is None or is_custom_template(text.kind):
            return "", ""
        return (
            load_default_subject(text.kind),
            load_default_template(text.kind, has_organisations=self._context.member_kind.has_organisations),
        )

    def _go_to_origin(self, name: str) -> None:
        """Open the screen that edits a merge field's value, keeping the typed text."""
        text = self._composer.correspondence
        reader = self._composer.current_recipient()
        field = find_merge_field(name)
        if text is not None and reader is not None and field is not None:
            self._context.go_to(find_merge_field_route(field, text, reader.id))

    def _with_texts(self, text: Correspondence, subject: str, body: str) -> Correspondence:
        """Return the correspondence with another subject and body; an invalid body sets its obstacle."""
        try:
            return replace(self._with_pictures(text, body).with_body(body), subject=subject)
        except UserError as error:
            return replace(text, subject=subject, body=body, obstacle=str(error), remedy=ObstacleSource.TEXT)

    def _with_pictures(self, text: Correspondence, body: str) -> Correspondence:
        """Give a correspondence the pictures of a body. New ones are read in the background, and follow."""
        names = list_picture_names(body)
        if not names:
            return text
        if not self._pictures.keys() >= set(names):
            self._pictures |= {name: None for name in names if name not in self._pictures}
            app = self._context.opened
            act(self._context, lambda _p: app.pictures.load(body), on_done=self._on_pictures_read, owner=self._page)
        return text.with_pictures({name: picture for name in names if (picture := self._pictures[name])})

    def _on_pictures_read(self, pictures: Mapping[str, bytes]) -> None:
        self._pictures |= pictures
        text = self._composer.correspondence
        if text is None or not any(name in text.body for name in pictures):
            return
        self._composer.correspondence = self._with_pictures(text, text.body)
        self._composer.refresh_preview()
        if not self.is_open:
            self._composer.start_validation()
