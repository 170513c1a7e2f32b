"""Show the newsletter's blocks in a list: texts, upcoming dates, new members and calls for tenders."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

from PySide6.QtCore import QEvent, QObject, QPoint, Qt, Signal
from PySide6.QtGui import QGuiApplication, QKeyEvent, QKeySequence, QMouseEvent, QTextCursor
from PySide6.QtWidgets import QApplication, QCheckBox, QFrame, QGridLayout, QLineEdit, QTextEdit, QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import StaleRecordError, UserError
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_day_month, format_short_day_month, format_time, join_details
from secretariat.core.member_kind import MemberKind
from secretariat.features.mail.text.template_types import TemplateType
from secretariat.features.mail.ui.shared.letter_editor import LetterTemplateEditor
from secretariat.features.newsletter.commands import SaveTender
from secretariat.features.newsletter.rows import BlockRow, IssueDetail, Newcomer, NewsletterProgrammeLine, TenderRow
from secretariat.features.newsletter.rules import STANDARD_BLOCKS
from secretariat.features.newsletter.service import NewsletterService
from secretariat.features.newsletter.text import format_programme_date
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.ensure_visible import scroll_into_view
from secretariat.ui.icons import FieldIcon
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    ThemedIcon,
    button,
    clear_layout,
    column,
    divider_line,
    icon_button,
    label,
    row,
    set_layout_spacing,
    set_shown,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.draft_autosave_badge import FormDraft
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.form_footer import FormFooter
from secretariat.ui.widgets.form_frame import format_edit_conflict_message
from secretariat.ui.widgets.form_to_command import build_command_from_form, show_field_errors
from secretariat.ui.widgets.inspector_items import ListEntry, ListEntryButton
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.tags_edit import TagsEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget, set_control_value

_DEBOUNCE_MS = 300
_INDENT = 62
_RIGHT_MARGIN = 16
_SCROLLBAR_WIDTH = 12
_PAUSE_MS = 400
_LINK = re.compile(r"(https?://|www\.)[^\s/]+\.\S+")
_END_OF_SENTENCE = re.compile(r"[.!?…]\s+")
_DAY_WIDTH = 76
_LINE_HEIGHT = 20


class BlockDragHandle(ThemedIcon):
    """Emit ``dragged`` with the pointer's global y coordinate, and ``dropped`` on release."""

    dragged = Signal(int)
    dropped = Signal()

    def __init__(self) -> None:
        super().__init__("grip", "text3")
        self.setCursor(Qt.CursorShape.SizeVerCursor)
        self.setToolTip(_("Drag this section to move it (or Alt+↑ and Alt+↓)"))

    def mousePressEvent(self, event: QMouseEvent) -> None:
        event.accept()  # needed to receive the move and release events

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        self.dragged.emit(event.globalPosition().toPoint().y())

    def mouseReleaseEvent(self, _event: QMouseEvent) -> None:
        self.dropped.emit()


class BlockFrame(Panel):
    """Show one block: a header with checkbox, title, ``note`` and ``link``, above its ``body``.

    Emits ``switched`` when the checkbox is toggled, and ``removed`` when the remove button is clicked.
    """

    switched = Signal(bool)
    removed = Signal()

    def __init__(self, block: BlockRow, body: QWidget) -> None:
        super().__init__("surface", margins=(0,), spacing=0)
        self.block = block
        self.body = body

        name = _(block.kind.label)
        self.grip = BlockDragHandle()
        self.box = QCheckBox()
        self.box.setAccessibleName(name)
        self.box.setFixedWidth(28)
        self.note = ElidedLabel("", "small")
        self.typed_by = label("", "small", tone="accent")
        self.link = button("", "link", compact=True)
        self.remove = icon_button("x", _("Remove this part"), on=self.removed.emit, compact=True)

        self._head = wrap_layout(
            row(
                self.grip,
                6,
                self.box,
                label(name, "strong"),
                9,
                (self.note, 1),
                self.typed_by,
                self.link,
                self.remove,
                spacing=0,
                margins=(12, 0, _RIGHT_MARGIN, 0),
            )
        )
        self._head.setFixedHeight(28)
        self._holder = wrap_layout(column(body, spacing=0, margins=(_INDENT, 4, _RIGHT_MARGIN, 0)))
        self.add(9, self._head, self._holder, 10, divider_line())

        self.box.toggled.connect(self._holder.setVisible)
        self.box.toggled.connect(self.switched)
        set_shown(self.link, False)
        self.show_block(block)

    def show_block(self, block: BlockRow, *, is_read_only: bool = False) -> None:
        """Show whether the block is enabled, and who is editing it on another workstation."""
        self.block = block
        self.box.blockSignals(True)
        self.box.setChecked(block.is_on)
        self.box.blockSignals(False)
        self.box.setEnabled(not is_read_only)
        self.typed_by.setText(_("{name} is editing this section", name=block.typed_by) if block.typed_by else "")
        set_shown(self.typed_by, bool(block.typed_by))
        set_shown(self.grip, not is_read_only)
        set_shown(self.remove, block.kind not in STANDARD_BLOCKS and not is_read_only)
        set_shown(self._holder, block.is_on)

    def set_right_margin(self, margin: int) -> None:
        """Set the right margin of the header and the body, in pixels."""
        for part in (self._head, self._holder):
            layout = part.layout()
            assert layout is not None
            margins = layout.contentsMargins()
            margins.setRight(margin)
            layout.setContentsMargins(margins)

    def set_header_texts(self, note: str, link: str = "") -> None:
        """Set the note and the link text beside the block's title."""
        self.note.setText(note)
        self.link.setText(link)
        set_shown(self.link, bool(link) and self.block.is_on)


class NewsletterBlockList(ScrollColumn):
    """Show reorderable block frames. ``moved`` emits a block's id and new position when a move ends."""

    moved = Signal(int, int)

    def __init__(self, *below: QWidget) -> None:
        self._container = Panel("surface", margins=(0,), spacing=0)
        super().__init__(self._container)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.frames: list[BlockFrame] = []
        self._container.add(*below, None)
        self.verticalScrollBar().rangeChanged.connect(self._adjust_margins)
        self._moved: BlockFrame | None = None
        self._move_timer = make_debounce_timer(self, _DEBOUNCE_MS, self.flush_move)

    @property
    def is_moving(self) -> bool:
        """Return whether a block was moved and ``moved`` has not been emitted yet."""
        return self._moved is not None

    def show_frames(self, frames: Sequence[BlockFrame]) -> None:
        """Show these frames in this order and delete the others."""
        for frame in self.frames:
            if frame not in frames:
                self._container.content.removeWidget(frame)
                frame.hide()
                frame.deleteLater()

        for index, frame in enumerate(frames):
            if frame not in self.frames:
                frame.grip.dragged.connect(lambda y, frame=frame: self._drag(frame, y))
                frame.grip.dropped.connect(self.flush_move)
            if self._container.content.indexOf(frame) != index:
                self._container.content.insertWidget(index, frame)

        self.frames = list(frames)
        self._adjust_margins(0, self.verticalScrollBar().maximum())

    def _adjust_margins(self, _minimum: int, maximum: int) -> None:
        """Take the scrollbar's width from the right margin, so that text does not reflow when it appears."""
        for frame in self.frames:
            frame.set_right_margin(_RIGHT_MARGIN - _SCROLLBAR_WIDTH if maximum else _RIGHT_MARGIN)

    def move_focused_block(self, step: int) -> None:
        """Move the block that has the focus up (-1) or down (1)."""
        focus = QApplication.focusWidget()
        focused_frame = next((frame for frame in self.frames if focus is not None and frame.isAncestorOf(focus)), None)
        if focused_frame is not None:
            self._move_frame(focused_frame, self.frames.index(focused_frame) + step)

    def _drag(self, frame: BlockFrame, y: int) -> None:
        """Move the dragged frame when the pointer passes the middle of a neighbour."""
        local_y = self._container.mapFromGlobal(QPoint(0, y)).y()
        others_above = [
            other for other in self.frames if other is not frame and other.geometry().center().y() < local_y
        ]
        self._move_frame(frame, len(others_above))

    def _move_frame(self, frame: BlockFrame, index: int) -> None:
        if frame.grip.isHidden() or not 0 <= index < len(self.frames) or index == self.frames.index(frame):
            return

        if self._moved is not frame:
            self.flush_move()
        self.frames.remove(frame)
        self.frames.insert(index, frame)
        self._container.content.insertWidget(index, frame)
        self._moved = frame
        self._move_timer.start()
        scroll_into_view(frame)

    def flush_move(self) -> None:
        """Emit ``moved`` now for the pending block move, if there is one."""
        moved = self._moved
        self._moved = None
        if moved is not None:
            self._move_timer.stop()
            self.moved.emit(moved.block.id, self.frames.index(moved))


def get_clipboard_link() -> str:
    """Return the clipboard text if it is a URL, otherwise an empty string."""
    text = QGuiApplication.clipboard().text().strip()
    return text if _LINK.fullmatch(text) else ""


class _LinkAwareEditor(LetterTemplateEditor):
    """Emit ``link_pasted`` instead of inserting a URL pasted at the start of a paragraph."""

    link_pasted = Signal(str)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if isinstance(event, QKeyEvent) and event.type() == QEvent.Type.KeyPress:
            link = get_clipboard_link() if event.matches(QKeySequence.StandardKey.Paste) else ""
            # A link pasted after other text (« Inscrivez-vous ici : ») is part of the sentence.
            cursor = watched.textCursor() if isinstance(watched, QTextEdit) else None
            follows_text = cursor is not None and cursor.selectionStart() > cursor.block().position()
            if link and not follows_text:
                self.link_pasted.emit(link)
                return True
        return super().eventFilter(watched, event)


class NewsletterTextField(QFrame):
    """Edit a text block; emit ``typed`` after a pause in typing and ``left`` on loss of focus."""

    typed = Signal()
    left = Signal()

    def __init__(self, name: str, menu_parent: QWidget) -> None:
        """Create the field; the placeholder menu opened by « / » is shown over ``menu_parent``."""
        super().__init__()
        self.setProperty("tags", True)
        self.editor = _LinkAwareEditor(is_small=True)
        self.editor.setAccessibleName(name)
        self.editor.menu.set_container(menu_parent)
        self.has_cursor = False

        self._typing_timer = make_debounce_timer(self, _PAUSE_MS, self.typed)
        self._focus_out_timer = make_debounce_timer(self, 0, lambda: self._set_focused(False))
        self.editor.changed.connect(self._typing_timer.start)
        self.editor.changed.connect(self._scroll_into_view)
        self.setFocusProxy(self.editor)
        self.setLayout(column(self.editor, spacing=0, margins=(7, 5, 7, 5)))

        application = QApplication.instance()
        assert isinstance(application, QApplication)
        application.focusChanged.connect(self._on_focus_changed)

    def set_read_only(self, is_read_only: bool) -> None:
        """Disable or enable editing of the text."""
        self.setEnabled(not is_read_only)
        if is_read_only:
            self._set_focused(False)

    def set_template(self, kind: TemplateType, text: str, values: Mapping[str, Any], member_kind: MemberKind) -> None:
        """Show a template text with its placeholders filled from one reader's values."""
        self.editor.set_template_type(kind, has_organisations=member_kind.has_organisations)
        self.editor.set_merge_values(values)
        self.editor.set_template(text)

    def text(self) -> str:
        """Return the text as template source."""
        return self.editor.template()

    @property
    def is_new(self) -> bool:
        """Return whether no text has been set yet."""
        return not self.editor.editors()

    @property
    def is_typing(self) -> bool:
        """Return whether there are edits for which ``typed`` has not been emitted yet."""
        return self._typing_timer.isActive()

    def focus_at_end(self, *, on_last_sentence: bool) -> None:
        """Focus the end of the text, optionally selecting the last sentence to be typed over."""
        last = self.editor.editors()[-1]
        cursor = last.textCursor()
        cursor.movePosition(QTextCursor.MoveOperation.End)
        if on_last_sentence:
            ends = [match.end() for match in _END_OF_SENTENCE.finditer(last.toPlainText().rstrip())]
            cursor.setPosition(ends[-1] if ends else 0)
            cursor.movePosition(QTextCursor.MoveOperation.End, QTextCursor.MoveMode.KeepAnchor)
        last.setTextCursor(cursor)
        last.setFocus()

    def flush(self) -> None:
        """Emit a pending ``typed`` signal immediately."""
        if self._typing_timer.isActive():
            self._typing_timer.stop()
            self.typed.emit()

    def _scroll_into_view(self) -> None:
        if self.has_cursor:
            scroll_into_view(self)

    def _on_focus_changed(self, _before: QWidget | None, focused: QWidget | None) -> None:
        if focused is None:
            return  # another window is active: typing resumes when the user comes back
        if self.isAncestorOf(focused):
            self._focus_out_timer.stop()
            self._set_focused(True)
        elif self.has_cursor:
            self._focus_out_timer.start()  # deferred: after Enter, the new paragraph is about to get the focus

    def _set_focused(self, has_cursor: bool) -> None:
        if has_cursor == self.has_cursor:
            return

        self.has_cursor = has_cursor
        set_prop(self, within=has_cursor)
        edge = 6 if has_cursor else 7
        self.layout().setContentsMargins(edge, edge - 2, edge, edge - 2)  # type: ignore[union-attr]
        if not has_cursor:
            self.editor.menu.hide()
            self.flush()
            self.left.emit()


class UpcomingDatesBlock(QWidget):
    """Show the announced dates or, in selection mode, all dates with a check box each.

    ``chosen`` is emitted with the keys of the checked dates.
    """

    chosen = Signal(object)

    def __init__(self) -> None:
        super().__init__()
        self._grid = QGridLayout()
        set_layout_spacing(self._grid, spacing=0)
        self._grid.setHorizontalSpacing(8)
        self._grid.setColumnMinimumWidth(0, _DAY_WIDTH)
        self._grid.setColumnStretch(1, 1)
        self.setLayout(self._grid)

        self._dates: tuple[NewsletterProgrammeLine, ...] = ()
        self._dropped: tuple[str, ...] = ()
        self.is_choosing = False
        self.boxes: dict[str, QCheckBox] = {}

    def show_dates(self, dates: Sequence[NewsletterProgrammeLine], dropped: Sequence[str]) -> None:
        """Show the upcoming dates and the titles of the cancelled ones (``dropped``)."""
        if (tuple(dates), tuple(dropped)) != (self._dates, self._dropped):
            self._dates = tuple(dates)
            self._dropped = tuple(dropped)
            self._refresh()

    def set_selection_mode(self, is_choosing: bool) -> None:
        """Show all dates with check boxes, or only the announced dates."""
        self.is_choosing = is_choosing
        self._refresh()
        first = next(iter(self.boxes.values()), None)
        if first is not None:
            first.setFocus()

    def _refresh(self) -> None:
        visible_dates = [date_line for date_line in self._dates if date_line.is_chosen or self.is_choosing]

        # The check boxes are kept while they list the same dates.
        if self.is_choosing and list(self.boxes) == [date_line.key for date_line in visible_dates]:
            for date_line in visible_dates:
                self.boxes[date_line.key].blockSignals(True)
                self.boxes[date_line.key].setChecked(date_line.is_chosen)
                self.boxes[date_line.key].blockSignals(False)
            return

        clear_layout(self._grid)
        self.boxes.clear()
        for index, date_line in enumerate(visible_dates):
            self._grid.addWidget(self._build_day_widget(date_line), index, 0)
            self._grid.addWidget(ElidedLabel(date_line.title), index, 1)
            self._grid.addWidget(label(format_time(date_line.at), "small"), index, 2, Qt.AlignmentFlag.AlignRight)
            self._grid.setRowMinimumHeight(index, _LINE_HEIGHT)

        if self._dropped:
            dropped_text = _("Removed: {titles}", titles=", ".join(self._dropped))
            self._grid.addWidget(label(dropped_text, "small", tone="warn", wrap=True), len(visible_dates), 0, 1, 3)

    def _build_day_widget(self, date_line: NewsletterProgrammeLine) -> QWidget:
        """Build the label of a date or, in selection mode, its check box."""
        day = format_programme_date(date_line.on)
        if not self.is_choosing:
            return label(day, "small")

        box = QCheckBox(day)
        box.setChecked(date_line.is_chosen)
        box.setAccessibleName(f"{day}, {date_line.title}")
        box.toggled.connect(self._emit_selection)
        self.boxes[date_line.key] = box
        return box

    def _emit_selection(self) -> None:
        self.chosen.emit(tuple(key for key, box in self.boxes.items() if box.isChecked()))


class NewcomersBlock(QWidget):
    """List the members who joined since the last issue."""

    def __init__(self) -> None:
        super().__init__()
        self._lines = column(spacing=2)
        self.setLayout(self._lines)
        self._newcomers: tuple[Newcomer, ...] = ()

    def show_newcomers(self, newcomers: Sequence[Newcomer]) -> None:
        """Show the name and town of each new member."""
        if tuple(newcomers) != self._newcomers:
            self._newcomers = tuple(newcomers)
            clear_layout(self._lines)
            for newcomer in newcomers:
                self._lines.addWidget(ElidedLabel(", ".join(filter(None, (newcomer.name, newcomer.city)))))


def format_programme_summary(issue: IssueDetail) -> str:
    """Summarise the announced dates: « 5 rendez-vous, jusqu’au 26 janvier »."""
    dates = issue.chosen_dates
    if not dates:
        return _("nothing in the next six weeks") if not issue.dates else _("nothing chosen")
    last = format_day_month(dates[-1].on)
    return ngettext("{count} date, on {last}", "{count} dates, until {last}", len(dates), last=last)


def format_newcomer_count(issue: IssueDetail) -> str:
    """Format the number of new members: « 3 depuis la dernière lettre »."""
    count = len(issue.newcomers)
    if not count:
        return _("no new member since the last newsletter")
    return ngettext("{count} since the last letter", "{count} since the last letter", count)


def format_tender_summary(tender: TenderRow) -> str:
    """Format a tender's deadline and domains: « 15 janv. · Cybersécurité, Réseaux »."""
    until = format_short_day_month(tender.answer_by) if tender.answer_by else ""
    return join_details(until, _("Everybody") if tender.is_for_all else ", ".join(tender.domains))


class TenderForm(QWidget):
    """Edit one call for tenders; emit ``closed`` once it is saved or cancelled.

    When started from a URL, the fields still empty are filled from that web page.
    """

    closed = Signal()

    def __init__(self, context: UiContext, tender: TenderRow, domains: Sequence[str]) -> None:
        super().__init__()
        self._context = context
        self.tender = tender

        form = FormWidget(context)
        self.form = form
        form.add_text("title", _("Title"), required=True)
        self._link = QLineEdit()
        form.add("link", _("Link to the notice"), self._link, 7)
        form.add_date("answer_by", _("Answer before"), tense=DateTense.COMING, span=5)
        self._domains = TagsEdit(suggestions=domains, is_closed=True)
        form.add(
            "domains",
            _("Areas of expertise"),
            self._domains,
            help=_("Leave it empty to announce it to all recipients."),
        )
        form.set_values(_build_form_values(tender))
        form.submitted.connect(self.save)

        self.remove_button = button(_("Remove"), "quiet", on=self._remove, compact=True)
        set_shown(self.remove_button, bool(tender.id))
        footer = FormFooter()
        footer.buttons.insertWidget(0, self.remove_button)
        self.save_button = footer.add_form_buttons(_("Save"), on=self.save, on_close=self.closed.emit)

        self._draft = FormDraft(context.drafts, form)
        footer.follow_draft(self._draft, self.closed.emit)
        self._draft.begin(f"tender:{tender.id or 'new'}")
        self.setLayout(column(form, footer, margins=(0, 4, 0, 4)))

    def start_editing(self, link: str = "") -> None:
        """Focus the form and, given a link, fetch its page in the background to prefill the fields."""
        if link:
            self.form.restore_draft({"link": link})
            self._link.home(False)
            newsletter = self._context.opened.service(NewsletterService)
            act(
                self._context,
                lambda _progress: newsletter.suggest_tender_from_link(link),
                on_done=self._fill_empty_fields,
                owner=self,
                lane="files",
            ).hide_progress()

        if self.tender.id:
            self.form.focus("title")
        else:
            self._focus_first_empty_field()

    def _focus_first_empty_field(self) -> None:
        """Focus the first empty field, or else the last one, where Enter submits the form."""
        keys = [key for key in self.form.fields if key != "link"]
        self.form.focus(next((key for key in keys if not self.form.value(key)), keys[-1]))

    def _fill_empty_fields(self, fetched: TenderRow) -> None:
        was_typing = bool(self.form.value("title"))
        for key, value in _build_form_values(fetched).items():
            if value and not self.form.value(key):
                set_control_value(self.form.fields[key].control, value)
        if not was_typing:
            self._focus_first_empty_field()

    def save(self) -> None:
        """Save the call for tenders, including the domain that is still being typed."""
        self._domains.add_typed()

        def on_error(error: UserError) -> None:
            if not show_field_errors(self.form, error):
                message = format_edit_conflict_message() if isinstance(error, StaleRecordError) else str(error)
                self._context.notify(message, kind="refused")

        command = build_command_from_form(self.form, self._build_command, on_refused=on_error)
        if command is not None:
            submit_form_command(
                self._context,
                self.form,
                command,
                self._context.opened.service(NewsletterService).save_tender,
                on_done=lambda _id: self.discard_and_close(),
                on_refused=on_error,
                owner=self,
            )

    def _build_command(self, values: dict[str, Any]) -> SaveTender:
        is_existing = bool(self.tender.id)
        return SaveTender(
            id=self.tender.id if is_existing else None, version=self.tender.version if is_existing else None, **values
        )

    def discard_and_close(self) -> None:
        """Delete the form's draft and emit ``closed``."""
        self._draft.discard()
        self.closed.emit()

    def _remove(self) -> None:
        newsletter = self._context.opened.service(NewsletterService)
        tender = self.tender
        act(
            self._context,
            lambda _progress: newsletter.remove_tender(tender.id),
            on_done=lambda _none: self.discard_and_close(),
            owner=self,
        )

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Close the form on Escape."""
        if event.key() == Qt.Key.Key_Escape:
            self.closed.emit()
        else:
            super().keyPressEvent(event)


class TenderLinkField(QLineEdit):
    """Start a call for tenders: emit ``submitted`` with a pasted URL, or with the text on Enter."""

    submitted = Signal(str)

    def __init__(self) -> None:
        super().__init__()
        with_accessible_name(self, _("Paste the link to a call for tenders…"))
        self.setPlaceholderText(self.accessibleName())
        FieldIcon(self, "link")
        self.returnPressed.connect(self._submit)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Submit a link as soon as it is pasted."""
        if event.matches(QKeySequence.StandardKey.Paste) and (link := get_clipboard_link()):
            self.submitted.emit(link)
        else:
            super().keyPressEvent(event)

    def _submit(self) -> None:
        text = self.text().strip()
        self.clear()
        self.submitted.emit(text)


class TendersBlock(QWidget):
    """List the calls for tenders with their reader counts, above a form to edit one of them.

    ``readers_requested`` carries a tender; ``unreached_members_requested`` asks for the members without a domain.
    """

    readers_requested = Signal(object)
    unreached_members_requested = Signal()

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self._context = context
        self._tenders: tuple[TenderRow, ...] = ()
        self._domains: tuple[str, ...] = ()

        self._lines = column(spacing=5)
        self.link = TenderLinkField()
        self.link.submitted.connect(self.start_new_tender)
        self.form: TenderForm | None = None
        self._form_layout = column(self.link, spacing=0)
        self._unreached_label = label("", "small")
        complete = button(_("Complete"), "link", compact=True, on=self.unreached_members_requested.emit)
        self._unreached_row = wrap_layout(row(self._unreached_label, complete, None, spacing=4))

        self.setLayout(column(self._lines, self._form_layout, self._unreached_row, spacing=8))
        self._is_read_only = False

    def show_tenders(self, issue: IssueDetail, domains: Sequence[str], *, is_read_only: bool) -> None:
        """Show the calls for tenders of an issue, leaving an open form untouched."""
        self._domains = tuple(domains)
        tenders = issue.tenders
        unreached_count = issue.without_domains_count
        self._unreached_label.setText(
            ngettext("{count} member without a domain", "{count} members without a domain", unreached_count)
        )
        has_targeted = any(not tender.is_for_all for tender in tenders)
        set_shown(self._unreached_row, bool(unreached_count) and has_targeted and not is_read_only)
        set_shown(self.link, not is_read_only and self.form is None)

        if tenders == self._tenders and is_read_only == self._is_read_only:
            return
        self._tenders = tenders
        self._is_read_only = is_read_only
        clear_layout(self._lines)
        for tender in tenders:
            self._lines.addWidget(self._build_tender_line(tender))

    def _build_tender_line(self, tender: TenderRow) -> QWidget:
        entry = ListEntryButton()
        tip = "" if self._is_read_only else _("Change")
        entry.set_entry(ListEntry(title=tender.title, detail=format_tender_summary(tender), tip=tip))
        entry.setEnabled(not self._is_read_only)
        entry.clicked.connect(lambda: self.edit(tender))

        count = ngettext("{count} recipient", "{count} recipients", tender.reader_count)
        readers = button(count, "link", compact=True, on=lambda: self.readers_requested.emit(tender))
        readers.setAccessibleDescription(tender.title)
        return wrap_layout(row((entry, 1), readers, spacing=8))

    def start_new_tender(self, link_or_title: str) -> None:
        """Open the form for a new call for tenders, prefilled from a URL or a title."""
        link = link_or_title if "://" in link_or_title or link_or_title.startswith("www.") else ""
        self.edit(TenderRow(id=0, title="" if link else link_or_title), link)

    def edit(self, tender: TenderRow, link: str = "") -> None:
        """Open the form of a call for tenders below the list."""
        self._close_form()
        self.form = TenderForm(self._context, tender, self._domains)
        self.form.closed.connect(self._close_form)
        self._form_layout.addWidget(self.form)
        self.link.hide()
        self.form.start_editing(link)
        scroll_into_view(self.form)

    def _close_form(self) -> None:
        if self.form is not None:
            self.form.hide()
            self.form.deleteLater()
            self.form = None
            self.link.setVisible(not self._is_read_only)
            self.link.setFocus()


def _build_form_values(tender: TenderRow) -> dict[str, Any]:
    return {"title": tender.title, "link": tender.link, "answer_by": tender.answer_by, "domains": tender.domains}
