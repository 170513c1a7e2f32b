"""« Préparer le dossier »: gathers the papers, shows each, saves them (picture 40b). Nothing is sent."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QKeyEvent

from secretariat.base.errors import Refusal
from secretariat.base.formats import file_size, long_date
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.subsidies import phrases
from secretariat.subsidies.phrases.papers import printed_faults
from secretariat.subsidies.printing.packing import dossier_name
from secretariat.subsidies.rows.papers import Dossier, PaperRow, Piece
from secretariat.subsidies.rules import Standing
from secretariat.subsidies.rules.papers import Paper, Readiness
from secretariat.ui import theme
from secretariat.ui.act import act
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.jobs import Job
from secretariat.ui.live import Live
from secretariat.ui.notes.drops import DropVeil
from secretariat.ui.page import Page
from secretariat.ui.subsidies.answers import completing, open_answers, open_story
from secretariat.ui.subsidies.cards import paper_pill
from secretariat.ui.subsidies.files import add_files, ask_what, below
from secretariat.ui.widgets.basics import KeyCap, button, column, icon_button, label, row, stacked
from secretariat.ui.widgets.chips import Segment
from secretariat.ui.widgets.columns import Column, tick_column
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import EmptyState, Panel, ScrollColumn, centred, framed
from secretariat.ui.widgets.pdf_preview import PdfPreview
from secretariat.ui.widgets.recording import records
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_ticked import TickedRowsView
from secretariat.ui.written import say_written

_ROW, _HEAD = 46, 32


class DossierDialog(SheetDialog):
    """``sent`` is called when she says, once it is saved, that the dossier has left."""

    def __init__(self, page: Page, dossier: Dossier, sent: Callable[[], object], paper: Paper = Paper.FORM) -> None:
        subsidy, context = dossier.sheet.row, page.context
        due = next((each.due_on for each in subsidy.deadlines if each.kind is dossier.step), None)
        until = _("to send by {day}", day=long_date(due)) if due else ""
        about = (subsidy.title, phrases.second_line(subsidy), until)
        super().__init__(page, _("Prepare the dossier"), " · ".join(filter(None, about)), size=QSize(1224, 720))
        self._page, self._context, self._sent, self.dossier, self.paper = page, context, sent, dossier, paper
        self._can_write = not context.opened.store.is_read_only
        self.pieces: Sequence[Piece] | None = None
        self._gathered: Dossier | None = None
        self._gathering: Job | None = None
        self._saving: Job | None = None
        self._written: tuple[Dossier, str, int] | None = None  # what was saved, its name, the points left
        self._at = 0  # among the files of the chosen paper
        self._build()
        DropVeil(self, lambda: subsidy.title if self._can_write else "", self._ask_file)
        self._show(dossier)
        Live(self, context, lambda app: app.subsidies.dossier(subsidy.id, dossier.step), self._show)
        self.finished.connect(self._stop)

    def _build(self) -> None:
        self.count, self.remark, self.problem = label("", "sub"), label("", "small", wrap=True), ResultStrip("bad")
        self.adding = button(_("Add a paper"), "link", icon="plus", on=lambda: self._ask_file(()), compact=True)
        self.adding.setEnabled(self._can_write)
        self.table = TickedRowsView(
            RowsModel(self._columns(), parent=self), lambda each: each.is_wanted, row_height=_ROW, name=_("The dossier")
        )
        self.table.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAsNeeded)
        self.table.ticked.connect(self._want)
        self.table.current_changed.connect(self._follow)
        self.caution, self._frame = ResultStrip("bad"), framed(self.table)
        self._frame.setMinimumHeight(theme.current().px(_HEAD + 2 * _ROW))
        holder = Panel("surface", margins=(0,), spacing=8)
        holder.add(self.caution, (self._frame, 1000), self.remark, None)
        self.saved = ResultStrip("ok")
        self.sent_button = button(_("Sent on…"), icon="send", on=self._say_sent, compact=True)
        self.saved.add_action(self.sent_button)
        left = column(self.problem, self.saved, row(self.count, None, self.adding), (ScrollColumn(holder), 1))
        self.preview, self.shown = PdfPreview(self._context.runner, has_bar=False), ElidedLabel("", "small")
        self.preview.page_changed.connect(self._say_page)
        self.supply = button(_("Choose its file…"), icon="upload", on=self._supply)
        self.absent = EmptyState("file", "", "", [self.supply])
        self._desk = stacked(self.preview, centred(self.absent, "sunken"))
        turns = (
            icon_button(icon, name, on=partial(self._turn, by), steps=True, compact=True)
            for icon, name, by in (("left", _("Previous page"), -1), ("right", _("Next page"), 1))
        )
        right = column(row(label(_("Preview"), "strong"), (self.shown, 1), *turns), (self._desk, 1))
        self.body.addLayout(row((left, 5), (right, 3), spacing=18), 1)
        self.body.setContentsMargins(26, 0, 20, 10)
        self.shape = Segment([(".pdf", _("One PDF")), (".zip", _("A ZIP folder"))], name=_("Shape of the dossier"))
        self.shape.choose(".zip")
        self.weight = ElidedLabel("", "small")
        self.footer.insertWidget(0, self.shape)
        self.footer.insertWidget(1, self.weight)
        self.complete = self.add_button(completing(self.dossier), icon="edit", on=self._complete)
        self.save_button = self.add_button(_("Save the dossier"), "primary", icon="download", on=self.save)
        self.footer.addWidget(KeyCap("Ctrl+Return"))

    def _columns(self) -> list[Column]:
        fixed = partial(Column, is_sortable=False)  # their order is that of the dossier
        return [
            tick_column(lambda each: each.is_wanted),
            fixed(
                key="title",
                title=lambda: pgettext("paper of a dossier", "Paper"),
                kind="two_lines",
                stretch=1,
                second=lambda each: each.detail,
                tip=lambda each: f"{each.title}\n{each.detail}",
            ),
            fixed(key="pages", title=lambda: _("Pages"), text=self._pages, kind="muted", align="right", width=60),
            fixed(
                key="state",
                title=lambda: pgettext("paper of a dossier", "State"),
                kind="pill",
                width=138,
                text=lambda each: paper_pill(each).text * each.is_wanted,
                tone=lambda each: paper_pill(each).tone,
                sign=lambda each: paper_pill(each).sign,
                tip=lambda each: "\n".join(each.lacks),
            ),
        ]

    def _pages(self, paper: PaperRow) -> str:
        count = sum(piece.pages for piece in self._of(paper.paper))
        return _("{count} p.", count=count) if count else ""

    def open(self) -> None:
        super().open()
        self.table.select_id(self.paper)
        self.table.setFocus()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if records(event):
            self.save()
        else:
            super().keyPressEvent(event)

    # What is shown

    def _show(self, dossier: Dossier) -> None:
        self.dossier = dossier
        plain = replace(dossier.substance, papers=tuple(replace(each, is_wanted=True) for each in dossier.papers))
        if plain != self._gathered:
            self._stop()
            self._gathered, self.pieces, service = plain, None, self._context.opened.subsidies
            self._gathering = act(
                self._context,
                lambda progress: service.gather(dossier, progress),
                lane="files",
                on_done=self._show_pieces,
                on_refused=self._refuse,
                owner=self,
            )
        self._list_papers()
        self._show_saved()

    def _stop(self) -> None:
        if self._gathering is not None:
            self._gathering.cancel()
        self._gathering = None

    def _show_pieces(self, pieces: Sequence[Piece]) -> None:
        self.pieces, self._gathering = pieces, None
        self._list_papers()
        self.choose(self.paper)

    def _of(self, paper: Paper) -> list[Piece]:
        return [each for each in self.pieces or () if each.paper is paper]

    def _list_papers(self) -> None:
        dossier, look = self.dossier, theme.current()
        self.table.rows_model().replace(dossier.papers)
        self._frame.setMaximumHeight(look.px(_HEAD) + look.px(_ROW) * max(2, len(dossier.papers)) + 4)
        ready = sum(each.readiness is Readiness.READY for each in dossier.wanted)
        there = ngettext(
            "{count} paper of {all} is there already",
            "{count} papers of {all} are there already",
            ready,
            all=len(dossier.wanted),
        )
        self.count.setText(there if ready else _("No paper is ready yet"))
        faults, own = printed_faults(dossier), list(phrases.faults(dossier.sheet))
        self.caution.set_result(
            faults[0].tone if faults else "bad",
            "\n".join(each.text for each in faults),
            "\n".join(each.detail for each in faults),
        )
        cautions = (each.text for each in phrases.cautions(dossier.sheet) if each not in own)
        self.remark.setText("\n".join(filter(None, (*cautions, dossier.remark))))
        pieces = [piece for each in dossier.wanted for piece in self._of(each.paper)]
        length = ngettext("{count} page", "{count} pages", sum(each.pages for each in pieces))
        self.weight.setText(f"{length}, {file_size(sum(len(each.content) for each in pieces))}" if pieces else "")
        self.complete.setEnabled(self._can_write and dossier.sheet.row.standing is not Standing.SETTLED)

    def _row(self) -> PaperRow:
        return next((each for each in self.dossier.papers if each.paper is self.paper), self.dossier.papers[0])

    def _follow(self, paper: PaperRow | None) -> None:
        if paper is not None:
            self.choose(paper.paper)

    def choose(self, paper: Paper, at: int = 0, *, from_end: bool = False) -> None:
        """Show a paper, or one of its files."""
        self.paper, self._at = paper, at
        chosen, readable = self._row(), [each for each in self._of(paper) if each.shown]
        self.complete.setText(_("Read the story over") if paper is Paper.STORY else completing(self.dossier))
        self.shown.setText(chosen.title)
        self._desk.setCurrentIndex(0 if readable or self.pieces is None else 1)
        if readable:
            self.preview.show_pdf(readable[at].shown, readable[at].pages if from_end else 1)
        elif self.pieces is not None:
            told = _("No preview: it goes into the ZIP as it is.") if chosen.is_there else chosen.detail
            self.absent.set_texts(chosen.title, told[:1].upper() + told[1:])
            self.supply.setVisible(self._can_write and not chosen.is_there)

    def _say_page(self, page: int, count: int) -> None:
        readable = [each for each in self._of(self.paper) if each.shown]
        if readable:
            name = readable[self._at].name if len(readable) > 1 else self._row().title
            self.shown.setText(_("{name} · page {page} of {count}", name=name, page=page, count=count))

    def _turn(self, by: int) -> None:
        """From the last page of a file to the first of the next."""
        count = sum(bool(each.shown) for each in self._of(self.paper))
        if 1 <= self.preview.page + by <= self.preview.page_count:
            self.preview.turn(by)
        elif 0 <= self._at + by < count:
            self.choose(self.paper, self._at + by, from_end=by < 0)

    # What is done

    def _refuse(self, refusal: Refusal) -> None:
        self.problem.set_result("bad", str(refusal))

    def _want(self, papers: Sequence[PaperRow], is_wanted: bool) -> None:
        service, dossier = self._context.opened.subsidies, self.dossier
        wishes = {each.paper: is_wanted for each in papers}
        if self._can_write:
            act(
                self._context,
                lambda _progress: service.want_papers(dossier.sheet.row.id, dossier.step, wishes),
                on_refused=self._refuse,
                owner=self,
            )

    def _ask_file(self, paths: Sequence[Path]) -> None:
        ask_what(self._context, self, self.dossier.sheet, self.dossier.step, below(self.adding), paths)

    def _supply(self) -> None:
        add_files(self._context, self, self.dossier.sheet, self.dossier.step, self.paper)

    def _complete(self) -> None:
        (open_story if self.paper is Paper.STORY else open_answers)(self._page, self.dossier, self)

    def save(self) -> None:
        """Ask where, and write the dossier there, once however often it is asked meanwhile."""
        dossier, ending, said = self.dossier, self.shape.current(), _("Save the dossier")
        kinds = [("ZIP", "*.zip")] if ending == ".zip" else [("PDF", "*.pdf")]
        if self._saving or not (target := self._context.ask_save(self, said, dossier_name(dossier, ending), kinds)):
            return
        service = self._context.opened.subsidies
        self.problem.set_result("bad", "")
        self._saving = act(
            self._context,
            lambda progress: service.save_dossier(dossier.sheet.row.id, target, dossier.step, progress),
            title=said,
            on_done=partial(self._say_saved, dossier, target),
            on_refused=self._refuse,
            owner=self,
        )
        self._saving.ended.connect(self._end_saving)

    def _end_saving(self) -> None:
        self._saving = None

    def _say_saved(self, dossier: Dossier, target: Path, left: Sequence[str]) -> None:
        self._written = dossier.substance, target.name, len(left)
        self._show_saved()
        say_written(self._context, self._page, _("“{name}” saved", name=target.name), target)

    def _show_saved(self) -> None:
        if self._written is None:
            return
        written, name, left = self._written
        if written != self.dossier.substance:
            self.saved.set_result("warn", _("The dossier has changed since “{name}”: save it again.", name=name))
            self.sent_button.hide()
            return
        said, subsidy = _("“{name}” saved", name=name), self.dossier.sheet.row
        lacking = ngettext(
            "{count} point is still to see to: it is named at the head of the dossier.",
            "{count} points are still to see to: they are named at the head of the dossier.",
            left,
        )
        self.saved.set_result("warn" if left else "ok", said, lacking if left else _("Send it to the funder yourself."))
        self.sent_button.setVisible(self._can_write and not subsidy.step(self.dossier.step).done_on)

    def _say_sent(self) -> None:
        self.accept()
        self._sent()
