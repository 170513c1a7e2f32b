"""The left of the page: each part of the letter with what it holds, and « + » for another one."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QPushButton, QWidget

from secretariat.base.i18n import _, pgettext
from secretariat.directory.places import OneMember
from secretariat.newsletter.commands import AddBlock, SetBlock
from secretariat.newsletter.printing import NewsletterLetters
from secretariat.newsletter.rows import BlockRow, IssueSheet, TenderRow
from secretariat.newsletter.rules import STANDING, WITH_FILE, BlockKind, IssueState
from secretariat.ui.act import act
from secretariat.ui.mailing.desk_aside import reason_text
from secretariat.ui.mailing.desk_compose import read_file
from secretariat.ui.mailing.desk_readers import LeftOut
from secretariat.ui.newsletter import words
from secretariat.ui.newsletter.blocks import BlockFrame, Blocks
from secretariat.ui.newsletter.people import PeopleDialog
from secretariat.ui.newsletter.programme import Newcomers, Programme
from secretariat.ui.newsletter.tenders import Tenders
from secretariat.ui.newsletter.text import TextField
from secretariat.ui.widgets.basics import boxed, button, label, row, set_shown
from secretariat.ui.widgets.plain import PlainMenu

if TYPE_CHECKING:
    from secretariat.ui.newsletter.page import NewsletterPage

_IMAGES = "*.png *.jpg *.jpeg"


class Parts(QObject):
    """Shows the parts as they are recorded, and carries out what is asked of them."""

    def __init__(self, page: NewsletterPage) -> None:
        super().__init__(page)
        self._page, self._context = page, page.context
        self.programme, self.newcomers, self.tenders = Programme(), Newcomers(), Tenders(page.context)
        self.texts: dict[int, TextField] = {}
        self.add = self._adding()
        self._adder = boxed(row(self.add, None, margins=(58, 10, 16, 10)))
        self.view = Blocks(self._adder)
        self._frames: dict[int, BlockFrame] = {}
        self.view.moved.connect(lambda id_, at: page.do(lambda app, week: app.newsletter.move_block(week, id_, at)))
        self.programme.chosen.connect(lambda keys: page.do(lambda app, week: app.newsletter.choose_dates(week, keys)))
        self.tenders.readers_asked.connect(self._list_readers)
        self.tenders.others_asked.connect(self._list_without_domains)

    # Showing

    def show(self, letters: NewsletterLetters, values: dict[str, Any], domains: tuple[str, ...]) -> None:
        """Show the letter of a week; a text in which somebody types stays as it is."""
        issue = letters.issue
        is_read_only = self._page.is_read_only
        self.programme.show_dates(issue.dates, issue.dropped)
        self.newcomers.show_newcomers(issue.newcomers)
        self.tenders.show_tenders(issue, domains, is_read_only=is_read_only)
        frames = [self._frame(each) for each in issue.blocks]
        for frame, block in zip(frames, issue.blocks, strict=True):
            frame.show_block(block, is_read_only=is_read_only)
            frame.say(*self._beside(issue, block))
            if block.id in self.texts:
                self.texts[block.id].set_read_only(is_read_only)
                self._show_text(block, letters, values)
        if not self.view.is_moving:
            self.view.show_frames(frames)
        self._frames = {each.block.id: each for each in frames}
        self.texts = {id_: field for id_, field in self.texts.items() if id_ in self._frames}
        set_shown(self._adder, not is_read_only)

    def _show_text(self, block: BlockRow, letters: NewsletterLetters, values: dict[str, Any]) -> None:
        """Show a text as it is recorded, unless somebody types in it here."""
        field, typed = self.texts[block.id], self._page.typed.texts
        text, has_cursor = typed.get(block.id, block.text), field.has_cursor
        is_typed = has_cursor and (field.is_typing or block.id in typed)
        if field.is_new or (field.text() != text and not is_typed):
            field.begin(letters.wording, text, values)
            if has_cursor:
                field.take_cursor(on_last_sentence=False)

    def _beside(self, issue: IssueSheet, block: BlockRow) -> tuple[str, str]:
        """What a part says of itself, and its link."""
        is_draft = issue.state is IssueState.DRAFT and not self._page.is_read_only
        match block.kind:
            case BlockKind.PROGRAMME:
                done = pgettext("dates", "Done") if self.programme.is_choosing else _("Choose")
                return words.programme_text(issue), done if is_draft and issue.dates else ""
            case BlockKind.TENDERS:
                return _("by the domains of each"), ""
            case BlockKind.NEWCOMERS:
                return words.newcomers_text(issue), ""
            case BlockKind.POLL:
                return _("a question, then one answer to a line"), ""
        return "", ""

    def _frame(self, block: BlockRow) -> BlockFrame:
        """The frame of a part, made when it is first shown."""
        found = self._frames.get(block.id)
        if found is not None:
            return found
        made = BlockFrame(block, self._body(block))
        made.switched.connect(partial(self._switch, block.id))
        made.removed.connect(lambda: self._page.do(lambda app, week: app.newsletter.remove_block(week, block.id)))
        if block.kind is BlockKind.PROGRAMME:
            made.link.clicked.connect(self.choose_dates)
        return made

    def _body(self, block: BlockRow) -> QWidget:
        match block.kind:
            case BlockKind.PROGRAMME:
                return self.programme
            case BlockKind.TENDERS:
                return self.tenders
            case BlockKind.NEWCOMERS:
                return self.newcomers
        if block.kind in WITH_FILE:
            return label(block.file_name, wrap=True)
        field = self.texts[block.id] = TextField(_(block.kind.label), self._page)
        field.typed.connect(lambda: self._page.keep_typed(block.id, field.text()))
        field.left.connect(self._page.typed.save)
        field.sheet.link_pasted.connect(self.propose)
        return field

    # What is asked

    def _switch(self, block_id: int, is_on: bool) -> None:
        self._page.do(lambda app, week: app.newsletter.set_block(SetBlock(week=week, block_id=block_id, is_on=is_on)))

    def choose_dates(self) -> None:
        """« Choisir », then « Terminé »."""
        self.programme.choose(not self.programme.is_choosing)
        self._page.show_again()

    def propose(self, link: str) -> None:
        """Begin a call for tenders from the address of its page, in the letter even where they were left out."""
        frame = next(each for each in self._frames.values() if each.body is self.tenders)
        frame.box.setChecked(True)
        self.tenders.propose(link)

    def _list_readers(self, tender: TenderRow) -> None:
        PeopleDialog(
            self._page,
            self._context,
            _("Who reads it"),
            tender.title,
            _("See the letter"),
            lambda app: app.newsletter.readers_of(tender.id),
            self._page.open_letter,
        ).open()

    def _list_without_domains(self) -> None:
        """« Compléter »: the members whom no call for tenders can reach."""
        PeopleDialog(
            self._page,
            self._context,
            _("Members without a domain"),
            _("No call for tenders reaches them."),
            _("Complete"),
            lambda app: app.newsletter.without_domains(),
            lambda party_id: self._context.go_to(OneMember(party_id)),
        ).open()

    def list_left_out(self, left_out: Sequence[LeftOut]) -> None:
        """Those whom the letter cannot reach, to be completed."""
        found = tuple(each.reader.addressee for each in left_out)
        PeopleDialog(
            self._page,
            self._context,
            _("Left out"),
            reason_text(left_out[0]),
            _("Complete"),
            lambda _app: found,
            lambda party_id: self._context.go_to(OneMember(party_id)),
        ).open()

    def _adding(self) -> QPushButton:
        made = button(_("Add"), "link", icon="plus")
        menu = PlainMenu(made)
        for kind in BlockKind:
            if kind not in STANDING:
                menu.addAction(_(kind.label), partial(self._add, kind))
        made.setMenu(menu)
        return made

    def _add(self, kind: BlockKind) -> None:
        """Add a part at the end of the letter; an image or a document is chosen first."""
        if kind not in WITH_FILE:
            self._page.do(lambda app, week: app.newsletter.add_block(AddBlock(week=week, kind=kind)), self._go_to)
            return
        pattern = _IMAGES if kind is BlockKind.IMAGE else "*"
        file = self._context.ask_open(self._page, _(kind.label), ((_(kind.label), pattern),))
        if file is not None:
            act(
                self._context,
                lambda _progress: read_file(file),
                owner=self,
                lane="files",
                on_done=lambda found: self._page.do(
                    lambda app, week: app.newsletter.add_block(
                        AddBlock(week=week, kind=kind, file_name=found.name, content=found.content)
                    ),
                    self._go_to,
                ),
            )

    def _go_to(self, block_id: int) -> None:
        """Put the cursor into a part that was just added."""

        def go() -> None:
            field = self.texts.get(block_id)
            if field is not None:
                field.take_cursor(on_last_sentence=False)

        self._page.live.when_shown(go)
