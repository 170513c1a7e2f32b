"""Edit the subject and body of a mailing in the composer, next to the preview."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from typing import Any

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QKeyEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QCheckBox, QFrame, QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_time
from secretariat.features.association.service import TemplateConflictError
from secretariat.features.mail.text.template_document import phrase_to_subject, subject_to_phrase
from secretariat.features.mail.text.template_types import TemplateType
from secretariat.features.mail.ui.composer.body_edit import LetterBodyEdit
from secretariat.features.mail.ui.composer.footer import FOOT_HEIGHT
from secretariat.features.mail.ui.composer.merge_field_list import MergeFieldList
from secretariat.features.mail.ui.composer.template_edit import PhraseEdit
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.spell_checker import SpellChecker
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    button,
    column,
    divider_line,
    label,
    row,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.layout_containers import CardPanel, Panel
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.rich_text_toolbar import RichTextToolbar
from secretariat.ui.widgets.search_field import SearchField

_DEBOUNCE_MS = 400
_FIELDS_WIDTH = 236


class TemplateConflictStrip(ResultStrip):
    """Warn that a colleague changed the template; ``see`` loads the colleague's version into the editor."""

    def __init__(self, see: Callable[[], object]) -> None:
        super().__init__("warn")
        self.see = button(_("See"), "link", on=see)
        self.see.setToolTip(_("Shows that text instead of yours. Ctrl+Z restores yours."))
        self.add_action(self.see)

    def show_conflict(self, context: UiContext, changed: tuple[str, datetime] | None) -> None:
        """Show the warning; ``changed`` is the (author, time) of the colleague's change, if known."""
        author, changed_at = changed or ("", None)
        if author and changed_at is not None:
            time = format_time(context.to_local_time(changed_at).time())
            message = _("{name} changed this text at {time}", name=author, time=time)
        else:
            message = _("This template was changed in the meantime")
        self.set_result("warn", message)

    def clear_conflict(self) -> None:
        """Clear the warning about a colleague's change."""
        self.set_result("warn", "")


def confirm_template_overwrite(context: UiContext, editor: QWidget, changed: TemplateConflictError) -> bool:
    """Ask whether to overwrite a template that a colleague saved in the meantime."""
    message = _("If you save your text, it will replace theirs.")
    return context.ask(editor, str(changed), message, verb=_("Replace with my text"))


class ConditionalTextLegend(QWidget):
    """Draw sample text with the dotted underline of conditional passages."""

    def __init__(self) -> None:
        super().__init__()
        self.setFixedSize(24, 20)

    def paintEvent(self, _event: QPaintEvent) -> None:
        """Paint "abc" with the dotted underline that marks conditional text."""
        look = theme.current()
        painter = QPainter(self)
        painter.setFont(look.font("body"))
        painter.setPen(look.color("text"))
        painter.drawText(self.rect(), int(Qt.AlignmentFlag.AlignHCenter), "abc")
        painter.setPen(QPen(look.color("text2"), 1, Qt.PenStyle.DotLine))
        painter.drawLine(0, self.height() - 2, self.width(), self.height() - 2)
        painter.end()


class ComposerTextEditor(QFrame):
    """Edit a subject and body, with the list of merge fields.

    ``typed`` is debounced. ``default_requested`` asks for the built-in text, ``latest_requested`` for a colleague's
    newer template, and ``preview_requested`` toggles the preview in a narrow window.
    """

    typed = Signal()
    accepted = Signal()
    cancelled = Signal()
    default_requested = Signal()
    preview_requested = Signal()
    latest_requested = Signal()

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self.setProperty("panel", "surface")
        self.fields = MergeFieldList()
        self.body_editor = LetterBodyEdit()
        self.subject = with_accessible_name(PhraseEdit(), _("Subject"))
        self._build_fields_panel()
        self._build_warnings()
        self._build_foot()
        letter = self._build_letter()

        panes = row(self.fields_panel, divider_line(vertical=True), (letter, 1), divider_line(vertical=True), spacing=0)
        self.setLayout(column(self.fault, self.conflict_strip, (panes, 1), self.channel_warning, spacing=0))

        self._subjects: dict[str, str] = {}  # as they were loaded, by the source in their editor
        self.is_plain_message = False  # it rarely needs merge fields, so they wait behind « Insérer »
        self._debounce = make_debounce_timer(self, _DEBOUNCE_MS, self.typed)
        self.body_editor.edited.connect(self._debounce.start)
        self.subject.edited.connect(self._debounce.start)
        self.subject.installEventFilter(self)

        checker = SpellChecker(self, context)
        self.subject.use_spell_checker(checker)
        self.body_editor.use_context(context)
        self.body_editor.use_spell_checker(checker)
        self.body_editor.editor_added.connect(lambda editor: editor.use_spell_checker(checker))

    def _build_fields_panel(self) -> None:
        self.field_search = SearchField(_("Insert…"), key="/")
        self.field_search.searched.connect(self.fields.apply_filter)
        self.field_search.list_focus_requested.connect(self._insert_first_match)

        caption = label(_("Conditional text"), "small", wrap=True)
        self._legend = wrap_layout(row(ConditionalTextLegend(), (caption, 1), KeyCap("F2"), margins=(16, 10, 12, 10)))
        search = row(self.field_search, margins=(12, 12, 12, 0))
        self.fields_panel = wrap_layout(
            column(search, (row(self.fields, margins=(12, 0, 0, 0)), 1), divider_line(), self._legend, spacing=6)
        )
        self.fields_panel.setFixedWidth(_FIELDS_WIDTH)

        self.body_editor.connect_field_list(self.fields)

    def _build_warnings(self) -> None:
        self.fault = ResultStrip("bad", "")
        self.channel_warning = ResultStrip("warn", "")
        self.channel_warning.add_action(button(_("See both"), "link", on=self.body_editor.open_channel_cases))
        warning = _("This passage has an e-mail version and a letter version. You have changed only one.")
        self.body_editor.single_channel_edited.connect(
            lambda is_shown: self.channel_warning.set_result("warn", warning if is_shown else "")
        )
        self.conflict_strip = TemplateConflictStrip(self.latest_requested.emit)

    def _build_foot(self) -> None:
        self.original = button(_("Restore the original text"), "quiet", icon="undo", on=self.default_requested.emit)
        self.cancel = button(_("Discard the draft"), on=self.cancelled.emit)
        self.accept_button = button(_("Apply the text"), "primary", icon="check", on=self.accept)
        self.save_template_box = QCheckBox(_("Update the template too"))
        self.insert = button(_("Insert"), icon="plus", on=lambda: self.fields_panel.setVisible(self.insert.isChecked()))
        self.preview = button(_("Preview"), icon="file", on=self.preview_requested.emit)
        self.key = KeyCap("Ctrl+Return")
        for toggle in (self.insert, self.preview):
            toggle.setCheckable(True)

        buttons = (self.insert, self.preview, self.save_template_box, self.cancel, self.accept_button, self.key)
        foot = wrap_layout(row(self.original, None, *buttons, margins=(16, 0, 16, 0)))
        foot.setFixedHeight(FOOT_HEIGHT)
        self.foot = Panel("surface", margins=(0,), spacing=0)  # also extends below the preview
        self.foot.add(divider_line(), foot)

    def _build_letter(self) -> QWidget:
        """Build the card with the subject above the body, on its background."""
        self.toolbar = RichTextToolbar(self.body_editor)
        title = label(_("Subject"), "small")
        title.setContentsMargins(0, 0, 0, 8)  # aligns with the subject, whose line spacing is below its text
        head = row(title, (self.subject, 1), spacing=12, margins=(20, 10, 16, 4))
        self._head = wrap_layout(column(head, row(divider_line(), margins=(20, 0)), spacing=0))

        letter = CardPanel(margins=(1, 1, 1, 0), spacing=0)
        letter.add(self._head, row(self.toolbar, margins=(12, 4, 12, 0)), (self.body_editor, 1))
        background = Panel("window", margins=(24, 16, 24, 0), spacing=0)
        background.add((letter, 1))
        return background

    def eventFilter(self, _watched: QObject, event: QEvent) -> bool:
        """Move the focus from the subject to the body on Tab."""
        if isinstance(event, QKeyEvent) and event.type() == QEvent.Type.KeyPress and event.key() == Qt.Key.Key_Tab:
            self.body_editor.focus_text()
            return True
        return False

    def open_text(
        self,
        kind: TemplateType,
        subject: str,
        body: str,
        values: Mapping[str, Any],
        people: Sequence[Mapping[str, Any]],
        *,
        has_organisations: bool = True,
    ) -> None:
        """Load a subject and body, shown with one recipient's merge ``values``; ``people`` has everyone's."""
        self.show_error("")
        self.conflict_strip.clear_conflict()
        self.channel_warning.hide()
        self._head.setVisible(kind.has_subject)
        self._legend.setVisible("{%" in body)

        hints = {}
        for name, field in kind.fields.items():
            if field.is_personal and not field.sign:
                count = sum(person.get(name) == "" for person in people)
                if count:
                    hints[name] = ngettext("missing for {count}", "missing for {count}", count)
        self.fields.set_template_type(kind, has_organisations=has_organisations)
        self.fields.set_hints(hints)

        self.body_editor.set_template_type(kind, has_organisations=has_organisations)
        self.body_editor.set_merge_values(values, people)
        self.body_editor.set_markdown(body)
        self.subject.values = values
        self._subjects = {subject_to_phrase(subject): subject}
        self.subject.set_markdown(subject_to_phrase(subject))

    def set_narrow(self, is_narrow: bool) -> None:
        """Switch to the narrow layout, in which the field list and the preview are shown on demand."""
        hides_fields = is_narrow or self.is_plain_message
        self.fields_panel.setVisible(not hides_fields or self.insert.isChecked())
        self.insert.setVisible(hides_fields)
        self.preview.setVisible(is_narrow)
        self.key.setVisible(not is_narrow)

    def open_field_search(self) -> SearchField:
        """Show the list of merge fields if it is hidden, and return its search field."""
        if self.fields_panel.isHidden():
            self.insert.setChecked(True)
            self.fields_panel.show()
        return self.field_search

    def set_read_only(self, is_read_only: bool) -> None:
        """Disable or enable editing and the buttons that change the text."""
        self.body_editor.setReadOnly(is_read_only)
        for part in (self.subject, self.fields_panel, self.toolbar, *self.body_editor.switches.boxes):
            part.setEnabled(not is_read_only)
        self.original.setVisible(not is_read_only and not self.is_plain_message)
        self.accept_button.setVisible(not is_read_only)
        self.cancel.setText(_("Close") if is_read_only else _("Discard the draft"))

    def configure_save_option(self, *, as_new_template: bool, is_optional: bool) -> None:
        """Set up the checkbox that saves the text as a template: unticked if optional, else ticked and hidden."""
        self.save_template_box.setChecked(not is_optional)
        self.save_template_box.setVisible(is_optional)
        self.save_template_box.setText(_("Save as a template") if as_new_template else _("Update the template too"))

    def replace_texts(self, subject: str, body: str) -> None:
        """Replace the subject and body; Ctrl+Z restores either."""
        self._subjects[subject_to_phrase(subject)] = subject
        self.subject.replace_markdown(subject_to_phrase(subject))
        self.body_editor.replace_markdown(body)

    def _insert_first_match(self) -> None:
        """Insert the first field that matches the search at the cursor."""
        index = self.fields.currentIndex()
        if self.field_search.text() and index.isValid():
            self.field_search.clear()
            self.fields.activated.emit(index)

    def texts(self) -> tuple[str, str]:
        """Return the current (subject, body) as template source."""
        phrase = self.subject.markdown()
        return self._subjects.get(phrase) or phrase_to_subject(phrase).strip(), self.body_editor.markdown()

    @property
    def has_error(self) -> bool:
        """Return whether ``show_error`` is showing a message."""
        return not self.fault.isHidden()

    def show_error(self, text: str) -> None:
        """Show an error above the editor; an empty text hides it."""
        self.fault.set_result("bad", text)

    def accept(self) -> None:
        """Accept the typed text and emit ``accepted``."""
        self._debounce.stop()
        self.accepted.emit()
