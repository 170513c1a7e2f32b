"""Write the chapters of the activity report. Text is saved as it is typed."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Any, NamedTuple

from PySide6.QtCore import Qt, QTimer
from PySide6.QtGui import QHideEvent
from PySide6.QtWidgets import QCheckBox, QToolButton, QWidget

from secretariat.core.errors import StaleRecordError, UserError
from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.core.text_normalization import collapse_spaces
from secretariat.features.annual_report.chapter_listing import format_chapter_preview
from secretariat.features.annual_report.commands import SaveReportChapter
from secretariat.features.annual_report.rows import AnnualReport, ReportChapterRow
from secretariat.features.annual_report.rules import PRESIDENT_CHAPTER, is_own_chapter
from secretariat.features.annual_report.ui.cover_line import ReportCoverLine
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.spell_checker import SpellChecker
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    button,
    divider_line,
    icon_button,
    label,
    make_placeholder_edit,
    row,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.rich_text_edit import RichTextEdit
from secretariat.ui.widgets.rich_text_toolbar import RichTextToolbar
from secretariat.ui.widgets.text_list import TextList

_AUTOSAVE_DELAY_MS = 1200


class _FieldContents(NamedTuple):
    """Hold what the title and text fields show, with the draft name that identifies the chapter."""

    draft_name: str
    title: str
    text: str


class ReportChapterEditor(QWidget):
    """List a report's chapters and edit one of them.

    Typed text is kept as a workstation draft until it is saved, so that a refusal or a crash loses nothing. A draft
    holds the typed ``title`` and ``text``, and in ``over_title`` and ``over_text`` the stored ones that they replace.
    """

    _report: AnnualReport | None = None  # a class default, because Qt hides a widget that is being collected

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self._context = context
        self._live = LiveQuery(self, context)
        self._chapters: tuple[ReportChapterRow, ...] = ()
        self._key = PRESIDENT_CHAPTER
        self._wanted_key: str | None = None  # selected as soon as it is listed
        self._shown: _FieldContents | None = None
        self._submitted: dict[str, tuple[str, str]] = {}  # title and text being saved, by draft name
        self._conflicts: set[str] = set()  # draft names of the chapters that a colleague has changed
        self._shown_listing = ""
        self._is_filling = False

        self._timer = QTimer(self, singleShot=True, interval=_AUTOSAVE_DELAY_MS)
        self._timer.timeout.connect(self.save_pending)
        self.setLayout(row(self._build_list(), divider_line(vertical=True), (self._build_form(), 1), spacing=0))

    def _build_list(self) -> QWidget:
        self.chapter_list = with_accessible_name(TextList(), _("Chapters"))
        self.chapter_list.setWordWrap(True)
        self.chapter_list.setSpacing(4)
        self.chapter_list.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.chapter_list.selectionModel().currentChanged.connect(self._on_chapter_chosen)

        self.add_button = button(_("Add a chapter"), icon="plus", on=self.add_chapter)
        self.up_button = icon_button("up", _("Move the chapter up"), on=lambda: self._move(-1), needs=Permission.COMMON)
        self.down_button = icon_button(
            "down", _("Move the chapter down"), on=lambda: self._move(1), needs=Permission.COMMON
        )

        panel = Panel("surface", margins=(12,), spacing=8)
        self.cover = ReportCoverLine(self._context)
        panel.add(self.cover, divider_line())
        panel.add((self.chapter_list, 1), row(self.add_button, None, self.up_button, self.down_button, spacing=2))
        panel.setFixedWidth(max(290, panel.minimumSizeHint().width()))
        return panel

    def _build_form(self) -> QWidget:
        self.title = make_placeholder_edit(_("Chapter title"))
        self.title.textEdited.connect(self._on_edited)
        self.included = QCheckBox(_("Include in the report"))
        self.included.clicked.connect(self._save_inclusion)
        self.delete_button = icon_button("trash", _("Delete the chapter"), on=self._delete)

        self.text = with_accessible_name(RichTextEdit(), _("Chapter text"))
        self.text.use_context(self._context)
        self.text.use_spell_checker(SpellChecker(self.text, self._context))
        self.text.setMinimumHeight(90)
        self.text.edited.connect(self._on_edited)
        self.title.returnPressed.connect(self.text.setFocus)

        toolbar = RichTextToolbar(self.text)
        for tool in toolbar.findChildren(QToolButton):
            tool.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self._tools = toolbar

        self.keep_button = button(_("Keep my text"), compact=True, on=lambda: self._end_conflict(keeps_mine=True))
        discard_button = button(_("Use their text"), compact=True, on=lambda: self._end_conflict(keeps_mine=False))
        warning = label(_("Somebody else has changed this chapter."), tone="warn", wrap=True)
        self.conflict_bar = wrap_layout(row((warning, 1), self.keep_button, discard_button))

        self._note = label("", "small", wrap=True)
        self.listing = with_accessible_name(RichTextEdit(), _("Added automatically"))
        self.listing.setReadOnly(True)

        form = Panel("surface", margins=(16, 12, 16, 12), spacing=8)
        form.add(row((self.title, 1), self.included, self.delete_button, spacing=12), self.conflict_bar, self._tools)
        form.add((self.text, 1), self._note, (self.listing, 2))

        for widget in (self.conflict_bar, self.listing, self.delete_button):
            widget.hide()
        restrict(Permission.COMMON, self.title, self.included, self._tools)
        self.text.setReadOnly(True)  # until the chapters are loaded
        return ScrollColumn(form)

    # Display

    def show_report(self, report: AnnualReport) -> None:
        """Load and show the chapters of a report."""
        self.cover.show_report(report)
        self._live.set_query(
            lambda app: app.annual_report.chapters(report),
            partial(self._show, report),
            on_refused=lambda _error: None,  # the version was undone, and the page is loading another
        )

    def _show(self, report: AnnualReport, chapters: tuple[ReportChapterRow, ...]) -> None:
        if self._report is not None and self._report.year != report.year:
            self.save_pending()
        self._report = report
        self._chapters = chapters

        keys = [chapter.key for chapter in chapters]
        is_just_added = self._wanted_key in keys
        if is_just_added:
            assert self._wanted_key is not None
            self._key = self._wanted_key
            self._wanted_key = None
        elif self._key not in keys:
            self._key = keys[0]

        self._is_filling = True
        self.chapter_list.set_texts([self._format_list_entry(report, chapter) for chapter in chapters])
        self.chapter_list.setCurrentRow(keys.index(self._key))
        self._is_filling = False
        self._show_chapter()

        if is_just_added:
            self.title.setFocus()
        if not self._timer.isActive():
            self.save_pending()  # left by an earlier run

    def _format_list_entry(self, report: AnnualReport, chapter: ReportChapterRow) -> str:
        title = chapter.heading or _("Untitled chapter")
        if not chapter.is_included:
            return _("{title} (left out)", title=title)
        is_empty = not (chapter.text or format_chapter_preview(report, self._chapters, chapter))
        return _("{title} (empty)", title=title) if is_empty else title

    def _get_chapter(self) -> ReportChapterRow:
        return next(chapter for chapter in self._chapters if chapter.key == self._key)

    @property
    def _is_editable(self) -> bool:
        """Return whether a report is shown and is still a draft."""
        return self._report is not None and self._report.frozen_on is None

    def _get_draft_name(self, key: str) -> str:
        assert self._report is not None
        return f"report:{self._report.year}:chapter:{key}"

    def _on_chapter_chosen(self) -> None:
        if not self._is_filling and (index := self.chapter_list.currentRow()) >= 0:
            self.save_pending()
            self._key = self._chapters[index].key
            self._show_chapter()

    def _show_chapter(self) -> None:
        assert self._report is not None
        chapter = self._get_chapter()
        is_editable = self._is_editable
        self._fill_fields(chapter, is_editable=is_editable)
        self._update_controls(chapter, is_editable=is_editable)
        self._show_listing(self._report, chapter)

    def _fill_fields(self, chapter: ReportChapterRow, *, is_editable: bool) -> None:
        """Show the chapter's unsaved draft if there is one, else its stored title and text."""
        name = self._get_draft_name(chapter.key)
        draft = self._context.drafts.get(name) if is_editable else None
        if draft:
            contents = _FieldContents(name, str(draft["title"]), str(draft["text"]))
        else:
            contents = _FieldContents(name, chapter.title, chapter.text)

        if self._shown != contents:  # refilling would move the cursor
            self._shown = contents
            self.title.setText(contents.title or chapter.default_title)
            self.text.set_markdown(contents.text)
        elif not self.title.hasFocus():
            self.title.setText(contents.title or chapter.default_title)

    def _update_controls(self, chapter: ReportChapterRow, *, is_editable: bool) -> None:
        is_automatic = chapter.key != PRESIDENT_CHAPTER and not is_own_chapter(chapter.key)
        placeholder = _("Your introduction (optional)") if is_automatic else _("Type or paste your text here.")
        self.text.setPlaceholderText(placeholder if is_editable else "")
        for field in (self.title, self.text):  # setReadOnly would keep the former background
            set_prop(field, readOnly=not (is_editable and self._context.can_write(Permission.COMMON)))

        self.included.setChecked(chapter.is_included)
        self.included.setEnabled(is_editable)
        self.add_button.setEnabled(is_editable)
        self.up_button.setEnabled(is_editable and chapter is not self._chapters[0])
        self.down_button.setEnabled(is_editable and chapter is not self._chapters[-1])

        self.delete_button.setVisible(is_editable and is_own_chapter(chapter.key))
        self._tools.setVisible(is_editable)
        self.conflict_bar.setVisible(is_editable and self._get_draft_name(chapter.key) in self._conflicts)

    def _show_listing(self, report: AnnualReport, chapter: ReportChapterRow) -> None:
        """Show what the program adds to the chapter, and the note above it."""
        listing = format_chapter_preview(report, self._chapters, chapter)
        if listing != self._shown_listing:
            self._shown_listing = listing
            self.listing.set_markdown(listing)
        self.listing.setVisible(bool(listing))

        if report.frozen_on is not None:
            note = _("The {year} report is frozen. Choose “Create a new version” to edit it.", year=report.label)
        elif listing:
            note = _("Added automatically after your text:")
        else:
            note = _("Your text is saved automatically. An empty chapter is not printed.")
        self._note.setText(note)

    # Saving

    def _on_edited(self) -> None:
        if not self._is_editable:
            return

        chapter = self._get_chapter()
        name = self._get_draft_name(self._key)
        title = collapse_spaces(self.title.text())
        if title == chapter.default_title:
            title = ""
        text = self.text.markdown()

        contents = _FieldContents(name, title, text)
        if self._shown != contents:
            self._shown = contents
            draft = self._context.drafts.get(name) or {"over_title": chapter.title, "over_text": chapter.text}
            self._context.drafts.save(name, draft | {"title": title, "text": text})
            self._timer.start()

    def save_pending(self) -> None:
        """Save at once what was typed. Actions started afterwards see it, because the database runs them in order."""
        self._timer.stop()
        if not self._is_editable or self._context.app is None:
            return
        assert self._report is not None

        for chapter in self._chapters:
            name = self._get_draft_name(chapter.key)
            draft = self._context.drafts.get(name)
            if draft is None or name in self._conflicts:
                continue

            title = str(draft["title"])
            text = str(draft["text"])
            if self._submitted.get(name) != (title, text):
                over = self._submitted.get(name, (str(draft["over_title"]), str(draft["over_text"])))
                self._submit(
                    name, SaveReportChapter(year=self._report.year, key=chapter.key, title=title, text=text, over=over)
                )

    def _submit(self, name: str, command: SaveReportChapter) -> None:
        service = self._context.opened.annual_report
        typed = (command.title, command.text)
        self._submitted[name] = typed

        def forget_submission() -> None:
            if self._submitted.get(name) == typed:  # otherwise a later text is being saved
                del self._submitted[name]

        job = act(
            self._context,
            lambda _progress: service.save_chapter(command),
            on_done=lambda _nothing: self._on_saved(name, command),
            on_refused=partial(self._on_save_refused, name),
            owner=self,
            is_quiet=True,
        )
        job.ended.connect(forget_submission)

    def _on_saved(self, name: str, command: SaveReportChapter) -> None:
        if (draft := self._context.drafts.get(name)) is not None:
            if (draft["title"], draft["text"]) == (command.title, command.text):
                self._context.drafts.discard(name)
            else:
                self._context.drafts.save(name, draft | {"over_title": command.title, "over_text": command.text})

        chapters = list(self._chapters)
        for index, chapter in enumerate(chapters):
            if self._get_draft_name(chapter.key) == name:
                chapters[index] = replace(chapter, title=command.title, text=command.text)
        self._chapters = tuple(chapters)

    def _on_save_refused(self, name: str, error: UserError) -> None:
        if isinstance(error, StaleRecordError):
            self._conflicts.add(name)
            self._live.refresh()
        self._context.notify(str(error), kind="refused")

    def _end_conflict(self, *, keeps_mine: bool) -> None:
        chapter = self._get_chapter()
        name = self._get_draft_name(self._key)
        drafts = self._context.drafts
        self._conflicts.discard(name)
        if keeps_mine and (draft := drafts.get(name)) is not None:
            drafts.save(name, draft | {"over_title": chapter.title, "over_text": chapter.text})
            self.save_pending()
        else:
            drafts.discard(name)
        self._show_chapter()

    def hideEvent(self, event: QHideEvent) -> None:
        super().hideEvent(event)
        if self._report is not None:
            self.save_pending()

    # Actions

    def _run(
        self, call: Callable[..., Any], *arguments: object, on_done: Callable[[Any], object] | None = None
    ) -> None:
        """Save what was typed, then call a service method with the report's year and ``arguments``."""
        if self._report is not None:
            self.save_pending()
            work = partial(call, self._report.year, *arguments)
            act(self._context, lambda _progress: work(), on_done=on_done, owner=self)

    @needs(Permission.COMMON)
    def add_chapter(self) -> None:
        """Add a chapter below the current one and focus its title."""
        self._run(
            partial(self._context.opened.annual_report.add_chapter, after=self._key), on_done=self._select_when_listed
        )

    def _select_when_listed(self, key: str) -> None:
        self._wanted_key = key
        self._live.refresh()

    @needs(Permission.COMMON)
    def _move(self, step: int) -> None:
        index = self.chapter_list.currentRow() + step
        if 0 <= index < len(self._chapters):
            self._run(self._context.opened.annual_report.swap_chapters, self._key, self._chapters[index].key)

    @needs(Permission.COMMON)
    def _save_inclusion(self) -> None:
        self._run(self._context.opened.annual_report.set_chapter_included, self._key, self.included.isChecked())

    @needs(Permission.COMMON)
    def _delete(self) -> None:
        forget_draft = partial(self._context.drafts.discard, self._get_draft_name(self._key))
        self._run(self._context.opened.annual_report.delete_chapter, self._key, on_done=lambda _nothing: forget_draft())
