"""Edit the blocks of the weekly newsletter, on the left of its page."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QPushButton, QWidget

from secretariat.core.i18n import _, pgettext
from secretariat.core.routes import MemberRoute
from secretariat.features.mail.ui.composer.excluded_recipients import format_exclusion_reason
from secretariat.features.mail.ui.composer.preview_rendering import read_mail_attachment
from secretariat.features.mail.ui.composer.recipient_selection import RecipientExclusion
from secretariat.features.newsletter.commands import AddBlock, SetBlock
from secretariat.features.newsletter.documents import NewsletterLetters
from secretariat.features.newsletter.rows import BlockRow, IssueDetail, TenderRow
from secretariat.features.newsletter.rules import STANDARD_BLOCKS, WITH_FILE, BlockKind, IssueState
from secretariat.features.newsletter.service import NewsletterService
from secretariat.features.newsletter.ui import page_summary_labels
from secretariat.features.newsletter.ui.block_list import BlockFrame, NewsletterBlockList
from secretariat.features.newsletter.ui.dates_and_newcomers_blocks import NewcomersBlock, UpcomingDatesBlock
from secretariat.features.newsletter.ui.readers_dialog import NewsletterReadersDialog
from secretariat.features.newsletter.ui.tenders_block import TendersBlock
from secretariat.features.newsletter.ui.text_block_field import NewsletterTextField
from secretariat.ui.actions import act
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import button, label, row, set_shown, wrap_layout

if TYPE_CHECKING:
    from secretariat.features.newsletter.ui.page import NewsletterPage

_IMAGE_PATTERNS = "*.png *.jpg *.jpeg"


class NewsletterBlockEditor(QObject):
    """Show the saved blocks of an issue and run the user's actions on them."""

    def __init__(self, page: NewsletterPage) -> None:
        super().__init__(page)
        self._page, self._context = page, page.context
        self.programme, self.newcomers, self.tenders = (
            UpcomingDatesBlock(),
            NewcomersBlock(),
            TendersBlock(page.context),
        )
        self.texts: dict[int, NewsletterTextField] = {}
        self.add_button = self._build_add_button()
        self._add_row = wrap_layout(row(self.add_button, None, margins=(58, 10, 16, 10)))
        self.view = NewsletterBlockList(self._add_row)
        self._frames: dict[int, BlockFrame] = {}
        self.view.moved.connect(
            lambda id_, index: page.run_change(
                lambda app, week: app.service(NewsletterService).move_block(week, id_, index)
            )
        )
        self.programme.chosen.connect(
            lambda keys: page.run_change(lambda app, week: app.service(NewsletterService).choose_dates(week, keys))
        )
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
        field, typed = self.texts[block.id], self._page.typed.texts
        text, has_cursor = typed.get(block.id, block.text), field.has_cursor
        is_typed = has_cursor and (field.is_typing or block.id in typed)
        if field.is_new or (field.text() != text and not is_typed):
            field.set_template(letters.template, text, values)
            if has_cursor:
                field.focus_at_end(on_last_sentence=False)

    def _format_block_header(self, issue: IssueDetail, block: BlockRow) -> tuple[str, str]:
        """Return the caption and the link label of a block's header; either may be empty."""
        is_draft = issue.state is IssueState.DRAFT and not self._page.is_read_only
        match block.kind:
            case BlockKind.PROGRAMME:
                link_label = pgettext("dates", "Done") if self.programme.is_choosing else _("Choose")
                return page_summary_labels.format_programme_summary(
                    issue
                ), link_label if is_draft and issue.dates else ""
            case BlockKind.TENDERS:
                return _("by the domains of each"), ""
            case BlockKind.NEWCOMERS:
                return page_summary_labels.format_newcomer_count(issue), ""
            case BlockKind.POLL:
                return _("a question, then one answer to a line"), ""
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
        field = self.texts[block.id] = NewsletterTextField(_(block.kind.label), self._page)
        field.typed.connect(lambda: self._page.on_text_edited(block.id, field.text()))
        field.left.connect(self._page.typed.save)
        field.editor.link_pasted.connect(self.start_tender_from_link)
        return field

    # User actions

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
        frame = next(candidate for candidate in self._frames.values() if candidate.body is self.tenders)
        frame.box.setChecked(True)
        self.tenders.start_new_tender(link)

    def _list_readers(self, tender: TenderRow) -> None:
        NewsletterReadersDialog(
            self._page,
            self._context,
            _("Who reads it"),
            tender.title,
            _("See the letter"),
            lambda app: app.service(NewsletterService).list_tender_readers(tender.id),
            self._page.open_letter,
        ).open()

    def _list_without_domains(self) -> None:
        """List the members who get no call for tenders because they have no domain of competence."""
        NewsletterReadersDialog(
            self._page,
            self._context,
            _("Members without a domain"),
            _("No call for tenders reaches them."),
            _("Complete"),
            lambda app: app.service(NewsletterService).list_readers_without_domains(),
            lambda party_id: self._context.go_to(MemberRoute(party_id)),
        ).open()

    def show_unreachable_readers(self, left_out: Sequence[RecipientExclusion]) -> None:
        """Open a dialog of the readers the newsletter cannot reach, to complete their records."""
        addressees = tuple(exclusion.recipient.addressee for exclusion in left_out)
        NewsletterReadersDialog(
            self._page,
            self._context,
            _("Left out"),
            format_exclusion_reason(left_out[0]),
            _("Complete"),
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
            self._page.run_change(
                lambda app, week: app.service(NewsletterService).add_block(AddBlock(week=week, kind=kind)),
                self._focus_block,
            )
            return
        pattern = _IMAGE_PATTERNS if kind is BlockKind.IMAGE else "*"
        file = self._context.ask_open(self._page, _(kind.label), ((_(kind.label), pattern),))
        if file is not None:
            act(
                self._context,
                lambda _progress: read_mail_attachment(file),
                owner=self,
                lane="files",
                on_done=lambda loaded_file: self._page.run_change(
                    lambda app, week: app.service(NewsletterService).add_block(
                        AddBlock(week=week, kind=kind, file_name=loaded_file.name, content=loaded_file.content)
                    ),
                    self._focus_block,
                ),
            )

    def _focus_block(self, block_id: int) -> None:
        """Focus the text of a new block once it is displayed."""

        def focus_field() -> None:
            field = self.texts.get(block_id)
            if field is not None:
                field.focus_at_end(on_last_sentence=False)

        self._page.live.call_when_loaded(focus_field)
