"""Show the blocks of an issue and run the user's actions on them."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from datetime import date
from functools import partial
from typing import Any, Protocol

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QApplication, QPushButton, QTextEdit, QWidget

from secretariat.application import Application
from secretariat.core.i18n import _, pgettext
from secretariat.core.routes import MemberRoute
from secretariat.features.mail.mail_merge import read_mail_attachment
from secretariat.features.mail.ui.shared.recipients import (
    RecipientExclusion,
    format_exclusion_reason,
)
from secretariat.features.newsletter.commands import AddBlock, SetBlock
from secretariat.features.newsletter.documents import NOTHING_TO_READ, NewsletterLetters
from secretariat.features.newsletter.rows import BlockRow, IssueDetail, TenderRow
from secretariat.features.newsletter.rules import STANDARD_BLOCKS, WITH_FILE, BlockKind, IssueState
from secretariat.features.newsletter.service import NewsletterService
from secretariat.features.newsletter.ui.blocks import BlockFrame, NewsletterBlockList
from secretariat.features.newsletter.ui.generated_blocks import (
    NewcomersBlock,
    UpcomingDatesBlock,
    format_newcomer_count,
    format_programme_summary,
)
from secretariat.features.newsletter.ui.readers_dialog import NewsletterReadersDialog
from secretariat.features.newsletter.ui.tenders import TendersBlock
from secretariat.features.newsletter.ui.text_drafts import NewsletterTextDrafts
from secretariat.features.newsletter.ui.text_field import NewsletterTextField
from secretariat.ui.actions import act
from secretariat.ui.background_jobs import Job
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import (
    button,
    label,
    row,
    set_shown,
    wrap_layout,
)

_IMAGE_PATTERNS = "*.png *.jpg *.jpeg"


class BlockEditorHost(Protocol):
    """Describe what the block editor uses of the newsletter's page."""

    context: UiContext
    live: LiveQuery

    @property
    def is_read_only(self) -> bool: ...
    def refresh_view(self) -> None: ...
    def open_letter(self, party_id: int) -> None: ...
    def on_text_edited(self, block_id: int, text: str) -> None: ...
    def run_change(
        self, call: Callable[[Application, date], object], then: Callable[[Any], object] | None = None
    ) -> Job: ...


class NewsletterBlockEditor(QObject):
    """Show the saved blocks of an issue and run the user's actions on them."""

    def __init__(self, page: BlockEditorHost, typed: NewsletterTextDrafts, *, parent: QWidget) -> None:
        super().__init__(parent)
        self._page = page
        self._typed = typed
        self._parent_widget = parent
        self._context = page.context
        self.programme = UpcomingDatesBlock()
        self.newcomers = NewcomersBlock()
        self.tenders = TendersBlock(page.context)
        self.texts: dict[int, NewsletterTextField] = {}

        self.add_button = self._build_add_button()
        self._add_row = wrap_layout(row(self.add_button, None, margins=(58, 10, 16, 10)))
        self.view = NewsletterBlockList(self._add_row)
        self._frames: dict[int, BlockFrame] = {}

        self.view.moved.connect(self._move_block)
        self.programme.chosen.connect(self._choose_dates)
        self.tenders.readers_requested.connect(self._list_readers)
        self.tenders.unreached_members_requested.connect(self._list_without_domains)

    # Showing

    def show_issue(self, letters: NewsletterLetters, values: dict[str, Any], domains: tuple[str, ...]) -> None:
        """Show the blocks of a week's issue, without overwriting a text that is being typed."""
        issue = letters.issue
        is_read_only = self._page.is_read_only

        self.programme.show_dates(issue.dates, issue.dropped)
        self.newcomers.show_newcomers(issue.newcomers)
        self.tenders.show_tenders(issue, domains, is_read_only=is_read_only)

        frames = [self._get_or_create_frame(block) for block in issue.blocks]
        for frame, block in zip(frames, issue.blocks, strict=True):
            frame.show_block(block, is_read_only=is_read_only)
            frame.set_header_texts(*self._format_block_header(issue, block))
            if block.id in self.texts:
                self.texts[block.id].set_read_only(is_read_only)
                self._show_text(block, letters, values)

        if not self.view.is_moving:
            self.view.show_frames(frames)
        self._frames = {frame.block.id: frame for frame in frames}
        self.texts = {id_: field for id_, field in self.texts.items() if id_ in self._frames}
        set_shown(self._add_row, not is_read_only)

    def _show_text(self, block: BlockRow, letters: NewsletterLetters, values: dict[str, Any]) -> None:
        """Show the draft or saved text of a block, unless the user is typing in it."""
        field = self.texts[block.id]
        typed = self._typed.texts
        text = typed.get(block.id, block.text)
        has_cursor = field.has_cursor
        is_typed = has_cursor and (field.is_typing or block.id in typed)
        if field.is_new or (field.text() != text and not is_typed):
            field.set_template(letters.template, text, values, letters.stationery.association.member_kind)
            if has_cursor:
                field.focus_at_end(on_last_sentence=False)

    def _format_block_header(self, issue: IssueDetail, block: BlockRow) -> tuple[str, str]:
        """Return the caption and the link label of a block's header; either may be empty."""
        is_draft = issue.state is IssueState.DRAFT and not self._page.is_read_only
        match block.kind:
            case BlockKind.PROGRAMME:
                link_label = pgettext("dates", "Done") if self.programme.is_choosing else _("Choose")
                return format_programme_summary(issue), link_label if is_draft and issue.dates else ""
            case BlockKind.TENDERS:
                return _("according to each recipient’s fields"), ""
            case BlockKind.NEWCOMERS:
                return format_newcomer_count(issue), ""
            case BlockKind.POLL:
                return _("write the question, then one answer per line"), ""
        return "", ""

    def _get_or_create_frame(self, block: BlockRow) -> BlockFrame:
        existing = self._frames.get(block.id)
        if existing is not None:
            return existing

        frame = BlockFrame(block, self._build_block_body(block))
        frame.switched.connect(partial(self._set_block_enabled, block.id))
        frame.removed.connect(
            lambda: self._page.run_change(lambda app, week: app.service(NewsletterService).remove_block(week, block.id))
        )
        if block.kind is BlockKind.PROGRAMME:
            frame.link.clicked.connect(self.toggle_date_selection)
        return frame

    def _build_block_body(self, block: BlockRow) -> QWidget:
        match block.kind:
            case BlockKind.PROGRAMME:
                return self.programme
            case BlockKind.TENDERS:
                return self.tenders
            case BlockKind.NEWCOMERS:
                return self.newcomers
        if block.kind in WITH_FILE:
            return label(block.file_name, wrap=True)

        field = NewsletterTextField(_(block.kind.label), self._parent_widget)
        self.texts[block.id] = field
        field.typed.connect(lambda: self._page.on_text_edited(block.id, field.text()))
        field.left.connect(self._typed.save)
        field.editor.link_pasted.connect(self.start_tender_from_link)
        return field

    # User actions

    def _move_block(self, block_id: int, index: int) -> None:
        self._page.run_change(lambda app, week: app.service(NewsletterService).move_block(week, block_id, index))

    def _choose_dates(self, keys: Collection[str]) -> None:
        self._page.run_change(lambda app, week: app.service(NewsletterService).choose_dates(week, keys))

    def _set_block_enabled(self, block_id: int, is_on: bool) -> None:
        self._page.run_change(
            lambda app, week: app.service(NewsletterService).set_block(
                SetBlock(week=week, block_id=block_id, is_on=is_on)
            )
        )

    def toggle_date_selection(self) -> None:
        """Show or hide the check boxes that select the dates to announce."""
        self.programme.set_selection_mode(not self.programme.is_choosing)
        self._page.refresh_view()

    def start_tender_from_link(self, link: str) -> None:
        """Start a new call for tenders from its URL, and enable the tenders block if it is off."""
        frame = next((candidate for candidate in self._frames.values() if candidate.body is self.tenders), None)
        if frame is not None:
            frame.box.setChecked(True)
            self.tenders.start_new_tender(link)
        elif isinstance(editor := QApplication.focusWidget(), QTextEdit):  # a club has no calls for tenders
            editor.insertPlainText(link)

    def _list_readers(self, tender: TenderRow) -> None:
        NewsletterReadersDialog(
            self._parent_widget,
            self._context,
            _("Recipients"),
            tender.title,
            _("See the letter"),
            lambda app: app.service(NewsletterService).list_tender_readers(tender.id),
            self._page.open_letter,
        ).open()

    def _list_without_domains(self) -> None:
        """List the members who get no call for tenders because they have no domain of competence."""
        NewsletterReadersDialog(
            self._parent_widget,
            self._context,
            _("Members without a domain"),
            _("These members receive no calls for tenders."),
            _("Complete"),
            lambda app: app.service(NewsletterService).list_readers_without_domains(),
            lambda party_id: self._context.go_to(MemberRoute(party_id)),
        ).open()

    def show_unreachable_readers(self, left_out: Sequence[RecipientExclusion]) -> None:
        """Open a dialog of the readers the newsletter cannot reach, to complete their records."""
        addressees = tuple(exclusion.recipient.addressee for exclusion in left_out)
        NewsletterReadersDialog(
            self._parent_widget,
            self._context,
            _("Left out"),
            format_exclusion_reason(left_out[0]),
            _("Open") if left_out[0].reason == NOTHING_TO_READ else _("Complete"),
            lambda _app: addressees,
            lambda party_id: self._context.go_to(MemberRoute(party_id)),
        ).open()

    def _build_add_button(self) -> QPushButton:
        add_button = button(_("Add"), "link", icon="plus")
        menu = PlainMenu(add_button)
        for kind in BlockKind:
            if kind not in STANDARD_BLOCKS:
                menu.addAction(_(kind.label), partial(self._add_block, kind))
        add_button.setMenu(menu)
        return add_button

    def _add_block(self, kind: BlockKind) -> None:
        """Append a block to the issue, first asking for the file of an image or document."""
        if kind not in WITH_FILE:
            self._append_block(kind)
            return

        pattern = _IMAGE_PATTERNS if kind is BlockKind.IMAGE else "*"
        path = self._context.ask_open(self._parent_widget, _(kind.label), ((_(kind.label), pattern),))
        if path is not None:
            act(
                self._context,
                lambda _progress: read_mail_attachment(path),
                owner=self,
                lane="files",
                on_done=lambda file: self._append_block(kind, file.name, file.content),
            )

    def _append_block(self, kind: BlockKind, file_name: str = "", content: bytes = b"") -> None:
        def add(app: Application, week: date) -> int:
            command = AddBlock(week=week, kind=kind, file_name=file_name, content=content)
            return app.service(NewsletterService).add_block(command)

        self._page.run_change(add, self._focus_block)

    def _focus_block(self, block_id: int) -> None:
        """Focus the text of a new block once it is displayed."""

        def focus_field() -> None:
            field = self.texts.get(block_id)
            if field is not None:
                field.focus_at_end(on_last_sentence=False)

        self._page.live.call_when_loaded(focus_field)
