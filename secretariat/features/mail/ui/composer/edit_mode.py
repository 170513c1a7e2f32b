"""Manage the composer's edit mode, in which the editor replaces the list and the preview follows typing."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from functools import cached_property, partial
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject, QTimer

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import collapse_spaces
from secretariat.features.association.commands import SetTemplate
from secretariat.features.association.default_letter_texts import load_default_subject, load_default_template
from secretariat.features.association.service import TemplateConflictError
from secretariat.features.mail.correspondence import Correspondence, ObstacleSource
from secretariat.features.mail.templates import check_template_content, get_letter_template
from secretariat.features.mail.text.member_templates import CUSTOM_TEMPLATE_PREFIX, LETTER
from secretariat.features.mail.text.template_engine import find_merge_field
from secretariat.features.mail.ui.composer.correspondence_loading import can_add_recipients, find_merge_field_route
from secretariat.features.mail.ui.composer.drafts import build_typed_text_key
from secretariat.features.mail.ui.composer.text_editor import ComposerTextEditor
from secretariat.features.mail.ui.template_editor.edit_conflict import confirm_template_overwrite
from secretariat.ui.actions import act

if TYPE_CHECKING:
    from secretariat.features.mail.ui.composer.page import MailComposerPage

PREVIEW_WIDTH = 436


class ComposerEditMode(QObject):
    """Control text editing: typing is a draft until accepted, and « Annuler » restores the previous text."""

    def __init__(self, composer: MailComposerPage) -> None:
        super().__init__(composer)
        self._composer, self._context = composer, composer.context
        self._before_edit: Correspondence | None = None
        self._base_template = "", ""  # stored (subject, body) when editing began
        self._latest_template = "", ""  # stored (subject, body) at the last load
        self._changed: tuple[str, datetime] | None = None  # author and time of the last change
        self.is_email_only = False  # the previewed recipient gets no PDF or paper letter
        self._overrides: dict[str, tuple[str, str]] = {}  # (subject, body) accepted for this mailing, by kind

    @cached_property
    def editor(self) -> ComposerTextEditor:
        """Return the text editor, building it on first use."""
        editor = ComposerTextEditor()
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
        if "editor" not in vars(self):
            return True
        editor = self.editor
        is_previewed = is_narrow and editor.preview.isChecked()
        editor.setVisible(self.is_open and not is_previewed)
        editor.foot.setVisible(self.is_open)
        editor.set_narrow(is_narrow)
        return not self.is_open or not is_narrow or is_previewed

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
        self._latest_template, self._changed = (text.subject, text.body), changed
        if self.is_open:
            self._warn_if_conflict()
        else:
            self._base_template = self._latest_template
        if text.kind in self._overrides:
            text = _with_texts(text, *self._overrides[text.kind])
        if self._before_edit is None or self._before_edit.kind != text.kind:
            self._before_edit = None
            return text
        self._before_edit = text
        return _with_texts(text, *self.editor.texts())

    # Editing

    def open(self) -> None:
        """Open the editor for the previewed recipient once loading ends, restoring any typed draft."""
        self._composer.query.call_when_loaded(self._load_merge_values)

    def _load_merge_values(self) -> None:
        composer, text = self._composer, self._composer.correspondence
        if text is not None and not self.is_open:
            people = [
                (recipient.addressee, composer.recipients.gets_email(recipient))
                for recipient in composer.recipients.selected()
            ]

            def build_values(_progress: Progress) -> list[dict[str, Any]]:
                get_letter_template(text.kind)  # import the declarations here rather than at the first keystroke
                return [{**text.build_merge_values(addressee), "by_email": by_email} for addressee, by_email in people]

            act(
                self._context,
                build_values,
                lane="files",
                owner=composer,
                on_done=partial(self._open, text),
            )

    def _open(self, text: Correspondence, people: Sequence[Mapping[str, Any]]) -> None:
        composer, reader = self._composer, self._composer.current_recipient()
        if text is not composer.correspondence:  # reloaded meanwhile
            self.open()
            return
        draft = self._context.drafts.get(self._draft_name()) or {}
        is_printed = (
            composer.options.enclosure_states().get(text.letter_key)
            or reader is None
            or composer.recipients.gets_letter(reader)
        )
        self.is_email_only = not (is_printed or text.remark)
        self.editor.open_text(
            text.template,
            str(draft.get("subject", text.subject)),
            str(draft.get("text", text.body)),
            {**text.build_merge_values(reader.addressee), "by_email": self.is_email_only} if reader is not None else {},
            people,
        )
        self.editor.configure_save_option(
            as_new_template=text.kind == LETTER.name, is_optional=not composer.is_template_mode
        )
        self.editor.set_read_only(self._context.opened.store.is_read_only)
        self._update_default_button()
        self._before_edit = text
        composer.refresh_preview()
        composer.update_layout()
        composer.header.show_status("", "")
        composer.message.show_obstacle("")  # no warning while the text is being edited
        set_focus = (
            self.editor.subject.setFocus if text.kind == CUSTOM_TEMPLATE_PREFIX else self.editor.body_editor.focus_text
        )
        QTimer.singleShot(0, self.editor.body_editor, set_focus)  # once it is shown
        if draft:
            subject, body = draft.get("over", self._base_template)
            self._base_template = subject, body  # a colleague may have changed it since
            self._warn_if_conflict()
            self._on_typed()

    def _warn_if_conflict(self) -> None:
        if self._latest_template not in (self._base_template, self.editor.texts()):
            self.editor.conflict_strip.show_conflict(self._context, self._changed)

    def _on_typed(self) -> None:
        """Save the typed text as a draft, validate it and update the preview."""
        before, current = self._before_edit, self._composer.correspondence
        if before is None or current is None:
            return
        subject, body = self.editor.texts()
        self._update_default_button()
        self._context.drafts.save(
            self._draft_name(), {"subject": subject, "text": body, "over": list(self._base_template)}
        )
        self._composer.header.show_status(_("Draft kept"), "neutral")
        try:
            check_template_content(before.template, subject, body)
            self._composer.correspondence = replace(
                before.with_body(body), subject=subject, attached_files=current.attached_files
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
        if text is None or not self.editor.fault.isHidden():
            return
        if not text.body.strip():
            self.editor.show_error(_("Write the text first."))
            return
        if self._before_edit is not None and (text.subject, text.body) != (
            self._before_edit.subject,
            self._before_edit.body,
        ):
            self._composer.show_test_sent("")  # the test e-mail had the old text
        saves_template = self.editor.save_template_box.isChecked()
        is_new_template = text.kind == CUSTOM_TEMPLATE_PREFIX or (
            text.kind == LETTER.name and not self._composer.is_template_mode
        )
        if saves_template and is_new_template and collapse_spaces(text.mailing_title) in ("", text.title):
            self.editor.show_error(_("Give it a subject first: the model is called by it."))
            self.editor.subject.setFocus()
            self.editor.subject.selectAll()
            return
        if is_new_template or not saves_template:
            self._overrides[text.kind] = text.subject, text.body
            self._composer.keep_draft()
        if not saves_template:
            self.close()
            return
        name, over = (
            (f"{CUSTOM_TEMPLATE_PREFIX}{collapse_spaces(text.mailing_title)}", ("", ""))
            if is_new_template
            else (text.kind, self._base_template)
        )
        self._save_template(
            SetTemplate(name=name, body=text.body, subject=text.subject, previous=over), is_new_template=is_new_template
        )

    def _save_template(self, command: SetTemplate, *, is_new_template: bool) -> None:
        def on_error(error: UserError) -> None:
            if not isinstance(error, TemplateConflictError):
                self.editor.show_error(str(error))
            elif is_new_template:
                self.editor.show_error(_("Another model is called so already: change the subject, or keep no model."))
            elif confirm_template_overwrite(self._context, self.editor, error):
                self._save_template(replace(command, previous=None), is_new_template=False)

        app = self._context.opened
        act(
            self._context,
            lambda _progress: app.association.set_template(command),
            on_done=lambda _none: self.close() if is_new_template else self._on_template_saved(),
            on_refused=on_error,
            owner=self.editor,
        )

    def _on_template_saved(self) -> None:
        self._overrides.clear()
        self.close()

    def _cancel(self) -> None:
        """Discard the typed text, with a notice that can restore it."""
        composer, name, route = self._composer, self._draft_name(), self._composer.route
        before, (subject, body) = self._before_edit, self.editor.texts()
        self._revert_text()
        self.close()

        def resume() -> None:
            self._context.drafts.save(name, {"subject": subject, "text": body})
            if route is not None:
                self._context.go_to(route)
                if not composer.is_template_mode:
                    self.open()

        if before is not None and (subject, body) != (before.subject, before.body):
            self._context.notify(_("What you typed is given up."), action=_("Take it up again"), on_action=resume)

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
            self._context.notify(_("What you typed is put aside: it leaves only after “Keep this text”."))
        self._revert_text()
        self._go_back()

    def _go_back(self) -> None:
        self._show_recipients()
        if self._composer.is_template_mode:
            self._composer.leave()

    def _show_recipients(self) -> None:
        composer, self._before_edit = self._composer, None
        composer.update_layout()
        # otherwise the notice takes the focus
        (composer if composer.list.isHidden() else composer.list.table).setFocus()
        composer.start_validation()

    def _restore_default(self) -> None:
        """Restore the built-in text, with a notice that can undo it."""
        if self._before_edit is not None:
            undo = partial(self.editor.replace_texts, *self.editor.texts())
            self.editor.replace_texts(*self._get_default_texts())
            self._context.notify(_("The original text is back."), action=_("Undo"), on_action=undo)

    def _load_latest_template(self) -> None:
        self._base_template = self._latest_template
        self.editor.replace_texts(*self._latest_template)
        self.editor.body_editor.focus_text()
        self.editor.conflict_strip.clear_conflict()

    def _update_default_button(self) -> None:
        self.editor.original.setEnabled(self._get_default_texts() not in (("", ""), self.editor.texts()))

    def _get_default_texts(self) -> tuple[str, str]:
        """Return the built-in (subject, body); both are empty for a custom template."""
        kind = (
            self._composer.correspondence.kind if self._composer.correspondence is not None else CUSTOM_TEMPLATE_PREFIX
        )
        return (
            ("", "")
            if kind.startswith(CUSTOM_TEMPLATE_PREFIX)
            else (load_default_subject(kind), load_default_template(kind))
        )

    def _go_to_origin(self, name: str) -> None:
        """Open the screen that edits a merge field's value, keeping the typed text."""
        text, reader, field = self._composer.correspondence, self._composer.current_recipient(), find_merge_field(name)
        if text is not None and reader is not None and field is not None:
            self._context.go_to(find_merge_field_route(field, text, reader.id))


def _with_texts(text: Correspondence, subject: str, body: str) -> Correspondence:
    """Return the correspondence with another subject and body; an invalid body sets its obstacle."""
    try:
        return replace(text.with_body(body), subject=subject)
    except UserError as error:
        return replace(text, subject=subject, body=body, obstacle=str(error), remedy=ObstacleSource.TEXT)
