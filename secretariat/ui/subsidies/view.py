"""« Financements »: the list, and beside it, or in its place in a narrow window, one subsidy."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import Any

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtGui import QKeySequence, QResizeEvent, QShortcut
from PySide6.QtWidgets import QApplication, QMenu, QWidget

from secretariat.base.formats import date_text, short_date
from secretariat.base.i18n import _
from secretariat.directory.places import OneMember
from secretariat.subsidies import phrases
from secretariat.subsidies.rows import CostRow, GrantLine, Overview, StepRow, SubsidyRow
from secretariat.subsidies.rows.papers import Dossier
from secretariat.subsidies.rules import PAID, Standing, StepKind
from secretariat.subsidies.rules.papers import Paper
from secretariat.ui import theme
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.live import Live
from secretariat.ui.notes.drops import DropVeil
from secretariat.ui.page import Page
from secretariat.ui.subsidies import cards, forms
from secretariat.ui.subsidies.answers import open_answers, open_story
from secretariat.ui.subsidies.costs import CostsCard
from secretariat.ui.subsidies.expense import open_expense
from secretariat.ui.subsidies.files import FilesDialog, ask_what, below
from secretariat.ui.subsidies.list import WIDTH, SubsidyList
from secretariat.ui.widgets.basics import Pill, boxed, button, column, icon_button, line, row, shortcut_hint, stacked
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import EmptyState, Panel, ScrollColumn, centred
from secretariat.ui.widgets.plain import PlainMenu
from secretariat.ui.widgets.steps import StepsRail

_NARROW, _SIDE = 1240, 320
_WIDEST = 16_777_215


class SubsidiesView(Page):
    """A part of Cotisations; ``arranged`` when it may have begun or ceased to be alone."""

    arranged = Signal()

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context, self._can_write = context, not context.opened.store.is_read_only
        self.overview: Overview | None = None
        self.dossier: Dossier | None = None
        self._asked_id: int | None = None
        self._wanted_id: int | None = None
        self._is_narrow, self._is_entered = False, False
        self.list = SubsidyList(self.new_record)
        self.list.setFixedWidth(theme.current().px(WIDTH))
        self.detail = boxed(column(self._head(), line(), (ScrollColumn(self._body()), 1), spacing=0))
        self._right = stacked(Panel("window"), self.detail)
        self.first = button(_("New request"), "primary", icon="plus", on=self.new_record)
        said = _("Follow each one from the request to the last euro: its dates, its money, its dossier.")
        empty = centred(EmptyState("folder", _("No subsidy yet"), said, [self.first]), "window")
        self._stack = stacked(boxed(row(self.list, (self._right, 1), spacing=0)), empty)
        self.setLayout(column(self._stack))
        for each in (self.first, self.list.create_button):
            each.setEnabled(self._can_write)
        self.list.table.current_changed.connect(self._follow)
        self.list.table.activated_row.connect(self.enter)
        self.list.table.clicked.connect(self._enter_if_narrow)
        self.list.table.edit_asked.connect(self.edit_record)
        self.list.model.shown_changed.connect(self._keep_one)
        self.steps.chosen.connect(self.open_step)
        self.costs.edit_asked.connect(self.edit_expense)
        self.papers.chosen.connect(self._see_to)
        for keys in ("Ctrl+Return", "Ctrl+Enter"):
            QShortcut(
                QKeySequence(keys), self, self.open_dossier, context=Qt.ShortcutContext.WidgetWithChildrenShortcut
            ).setAutoRepeat(False)
        DropVeil(self.detail, lambda: self.row.title if self.row and self._can_write else "", self._take_files)
        self.live = Live(self, context, lambda app: app.subsidies.overview(), self._show_overview)
        self.one = Live(self, context)

    def _head(self) -> QWidget:
        self.back = icon_button("back", _("Back to the list"), on=self.step_back)
        self.title, self.about, self.pill = ElidedLabel("", "title"), ElidedLabel("", "small"), Pill()
        self.files = button("", icon="folder", on=self.open_files)
        self.prepare = button(
            _("Prepare the dossier"),
            "primary",
            icon="folder",
            on=self.open_dossier,
            tip=shortcut_hint(_("Prepare the dossier"), "Ctrl+Return"),
        )
        self.more, self.steps = icon_button("more", _("More actions"), on=self._show_more), StepsRail()
        head = Panel("surface", margins=(24, 8, 16, 8), spacing=8)
        words = column(row(self.title, self.pill, None, spacing=10), self.about, spacing=0)
        head.add(row(self.back, (words, 1), self.files, self.prepare, self.more), self.steps)
        self.back.hide()
        return head

    def _body(self) -> QWidget:
        self.strips: list[ResultStrip] = []
        self._cautions, self.loose = column(), ResultStrip("info")
        self.tie = button(_("Tie it to this subsidy"), "link", on=self._tie, compact=True)
        self.loose.add_action(self.tie)
        self.again = button("", icon="copy", on=self.repeat_record)
        self.costs, self.payers = CostsCard(self.add_expense, self._carry, self.import_expenses), cards.PayersCard()
        self.story, self.deadline = cards.StoryCard(lambda: self._see_to(Paper.STORY)), cards.DeadlineCard()
        self.papers = cards.PapersCard(self.say_sent)
        self._side = boxed(column(self.deadline, self.papers, None, spacing=12))
        self._side.setFixedWidth(theme.current().px(_SIDE))
        self._main = column(
            self._cautions, self.loose, row(self.again, None), self.costs, self.payers, self.story, None, spacing=12
        )
        self._columns = row((self._main, 1), self._side, spacing=12)
        body = Panel("window", margins=(24, 12, 16, 12))
        body.add(self._columns)
        return body

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        look = theme.current()
        if (is_narrow := self.width() < look.px(_NARROW)) != self._is_narrow:
            self._is_narrow = is_narrow
            for part, wide in ((self.list, WIDTH), (self._side, _SIDE)):
                part.setMinimumWidth(0 if is_narrow else look.px(wide))
                part.setMaximumWidth(_WIDEST if is_narrow else look.px(wide))
            (self._columns if is_narrow else self._main).removeWidget(self._side)
            (self._main if is_narrow else self._columns).insertWidget(3 if is_narrow else 1, self._side)
            self._arrange()

    def _arrange(self) -> None:
        self.back.setVisible(self._is_narrow)
        self._right.setVisible(not self._is_narrow or self._is_entered)
        self.list.setVisible(not self.is_alone)
        self.arranged.emit()

    @property
    def is_alone(self) -> bool:
        """Whether one subsidy has all the room: its arrow leads back."""
        return self._is_narrow and self._is_entered

    # Reading

    @property
    def row(self) -> SubsidyRow | None:
        """The subsidy that is shown, as long as it is the one chosen."""
        return self.dossier.sheet.row if self.dossier and self.dossier.sheet.row.id == self._asked_id else None

    def _show_overview(self, overview: Overview) -> None:
        self.overview = overview
        self._stack.setCurrentIndex(0 if overview.rows else 1)
        self.list.show_overview(overview)
        if self._wanted_id is not None and self.list.table.select_id(self._wanted_id):
            self._wanted_id = None
            self.enter()
        self._keep_one()
        self._show_loose()

    def _keep_one(self) -> None:
        if self.list.table.current_row() is None and (shown := self.list.table.shown_rows()):
            self.list.table.select_id(shown[0].id)
        self._follow(self.list.table.current_row())

    def show_subsidy(self, subsidy_id: int) -> None:
        """Go to one, once the list has it."""
        self.list.search.clear()
        self._wanted_id = subsidy_id
        self.live.again()

    def _follow(self, chosen: SubsidyRow | None) -> None:
        if chosen is None and self._asked_id is not None and self.list.model.line_of(self._asked_id) < 0:
            self._forget()
        elif chosen is not None and chosen.id != self._asked_id:
            self._asked_id = chosen.id
            self.one.ask(lambda app: app.subsidies.dossier(chosen.id), self._show, on_refused=self._forget)

    def _forget(self, _refusal: object = None) -> None:
        self.one.forget()
        self._asked_id, self.dossier, self._is_entered = None, None, False
        self._right.setCurrentIndex(0)
        self._arrange()

    def _show(self, dossier: Dossier) -> None:
        self.dossier, sheet, subsidy = dossier, dossier.sheet, dossier.sheet.row
        said, tone = phrases.state(subsidy)
        if subsidy.standing is Standing.TO_RENDER:
            said = _("To render {when}", when=said)
        self.title.setText(subsidy.title)
        self.about.setText(phrases.second_line(subsidy))
        self.pill.set_state(said[:1].upper() + said[1:], tone, {"ok": "done", "neutral": ""}.get(tone, "act"))
        self.files.setText(_("Files {count}", count=len(sheet.files) or "").strip())
        self.steps.set_steps(cards.rail(subsidy))
        cautions = list(phrases.cautions(sheet))
        while len(self.strips) < len(cautions):
            self.strips.append(ResultStrip())
            self._cautions.addWidget(self.strips[-1])
        for at, strip in enumerate(self.strips):
            strip.set_result(*(cautions[at] if at < len(cautions) else ("info", "")))
        self.again.setText(_("Ask again for {year}", year=str(subsidy.year_to + 1)))
        self.again.setVisible(self._can_write and bool(subsidy.refusal))
        self.costs.show_sheet(sheet, can_write=self._is_open)
        self.payers.show_sheet(sheet)
        self.story.show_dossier(dossier, can_write=self._is_open)
        self.deadline.show_sheet(sheet)
        self.papers.show_dossier(dossier, can_write=self._can_write)
        self.payers.setVisible(not subsidy.refusal)
        self.story.setVisible(bool(subsidy.granted))
        self.deadline.setVisible(bool(subsidy.granted) and not subsidy.step(StepKind.REPORT).done_on)
        self._show_loose()
        self._right.setCurrentIndex(1)

    @property
    def _is_open(self) -> bool:
        return self._can_write and self.row is not None and self.row.standing is not Standing.SETTLED

    def _loose_line(self) -> GrantLine | None:
        """The latest grant of the bank that no subsidy has, and that this one could take."""
        if (subsidy := self.row) is None or self.overview is None or not self._can_write:
            return None
        since = subsidy.step(StepKind.DECISION).done_on or subsidy.today
        return next(
            (each for each in self.overview.loose[::-1] if each.amount <= subsidy.awaited and each.on >= since), None
        )

    def _show_loose(self) -> None:
        if (found := self._loose_line()) is None or self.row is None:
            self.loose.set_result("info", "")
        else:
            said = _(
                "{amount} came to the bank on {day}, for no subsidy yet",
                day=date_text(found.on),
                amount=phrases.sum_text(found.amount, self.row.currency),
            )
            self.loose.set_result("info", said, found.text)

    # What the page of Cotisations asks

    def activate(self) -> None:
        is_empty = self._stack.currentIndex()
        (self.first if is_empty else self.steps if self.list.isHidden() else self.list.table).setFocus()

    def enter(self) -> None:
        """Go from the list into the subsidy."""
        if self.list.table.current_row() is not None:
            self._is_entered = True
            self._arrange()
            self.one.when_shown(self.steps.setFocus)

    def _enter_if_narrow(self) -> None:
        if self._is_narrow:
            self.enter()

    def step_back(self) -> None:
        if not self._is_entered:
            self.list.search.clear()
        self._is_entered = False
        self._arrange()
        self.activate()

    def areas(self) -> list[QWidget]:
        return [each for each in (self.list.table, self.steps, self.costs, self.papers) if each.isVisible()]

    def new_record(self) -> None:
        if self.overview is not None and self._can_write:
            forms.open_subsidy(self, self.overview, None, self.show_subsidy)

    def edit_record(self) -> None:
        if self.costs.table.hasFocus():
            self.edit_expense(self.costs.table.current_row())
        elif self.overview is not None and self._is_open:
            forms.open_subsidy(self, self.overview, self.row, self.show_subsidy)

    def repeat_record(self) -> None:
        self._do(lambda service, id_: service.repeat(id_), self.show_subsidy)

    # What is done

    def _do(self, call: Callable[[Any, int], Any], then: Callable[[Any], object] | None = None) -> None:
        if (subsidy := self.row) is not None and self._can_write:
            service = self.context.opened.subsidies
            act(self.context, lambda _progress: call(service, subsidy.id), on_done=then, owner=self)

    def _carry(self) -> None:
        self._do(lambda service, id_: service.carry_key(id_))

    def import_expenses(self) -> None:
        """Take the costs from a table of the accountant."""
        kinds = [(_("Tables of expenses"), "*.xlsx *.ods *.csv")]
        if self._is_open and (file := self.context.ask_open(self, _("Expenses of the action"), kinds)):
            self._do(lambda service, id_: service.import_expenses(id_, file))

    def _menu(self, at: QPoint, offers: Sequence[tuple[str, Callable[[], object]]]) -> QMenu:
        menu = PlainMenu(self)
        menu.aboutToHide.connect(menu.deleteLater)
        for said, call in offers:
            menu.addAction(said).triggered.connect(lambda _checked=False, call=call: call())
        menu.popup(at)
        return menu

    def _show_more(self) -> None:
        if self.dossier is None:
            return
        party_id, offers = self.dossier.sheet.party_id, []
        offers += [(_("Change the subsidy"), self.edit_record)] * self._is_open
        offers += [(self.again.text(), self.repeat_record)] * self._can_write
        offers += [(_("Record of the funder"), partial(self.context.go_to, OneMember(party_id or 0)))] * bool(party_id)
        offers.append((_("Export the list…"), self.export_rows))
        offers += [(_("Delete"), partial(self._do, lambda service, id_: service.remove_subsidy(id_)))] * self._can_write
        self._menu(below(self.more), offers)

    def open_step(self, key: str) -> None:
        """See or date a step; of several advances, ask which."""
        if (subsidy := self.row) is None or not self._can_write:
            return
        kind = StepKind(key)
        if kind not in (StepKind.REQUEST, StepKind.DECISION, StepKind.CONVENTION) and not subsidy.granted:
            self.context.notify(_("Nothing is granted yet: first note the decision of the funder."), kind="refused")
        elif kind not in PAID:
            forms.open_step(self, subsidy, kind)
        elif kind is StepKind.BALANCE or not subsidy.advances:
            self._open_instalment(subsidy.step(kind))
        else:
            offers = [
                (_instalment_text(subsidy, each), partial(self._open_instalment, each)) for each in subsidy.advances
            ]
            offers.append((_("Another advance…"), partial(self._open_instalment, StepRow(kind=kind))))
            self._menu(below(self.steps) + QPoint(self.steps.width() // 2, 0), offers)

    def _open_instalment(self, step: StepRow, line_id: int | None = None) -> None:
        if self.row is not None and self.overview is not None:
            forms.open_instalment(self, self.row, step, self.overview.loose, line_id)

    def _tie(self) -> None:
        if (subsidy := self.row) is not None and (found := self._loose_line()) is not None:
            is_last = found.amount == subsidy.awaited or subsidy.current is StepKind.BALANCE
            awaited = next((each for each in subsidy.advances if not each.done_on), StepRow(kind=StepKind.ADVANCE))
            self._open_instalment(subsidy.step(StepKind.BALANCE) if is_last else awaited, found.id)

    def say_sent(self) -> None:
        """« Envoyé le… »: only that makes the step done."""
        if self.row is not None:
            forms.open_step(self, self.row, self.row.dossier_step, is_sent=True)

    def add_expense(self) -> None:
        """A new one; where other actions have expenses in these years, a share of one of them may be taken."""
        if self.dossier is None or not self.dossier.sheet.spare:
            self.edit_expense(None)
            return
        offers = [
            (_("A share of “{label}”, {year}", label=each.label, year=str(each.year)), partial(self.edit_expense, each))
            for each in self.dossier.sheet.spare
        ]
        self._menu(below(self.costs.add_button), [(_("A new expense…"), partial(self.edit_expense, None)), *offers])

    def edit_expense(self, cost: CostRow | None) -> None:
        """Open the form of an expense, unless one is open: the first click of two opened it."""
        if self._is_open and self.dossier and self.overview and not QApplication.activeModalWidget():
            open_expense(self, self.dossier.sheet, self.overview.actions, cost)

    def _see_to(self, paper: Paper) -> None:
        if self.dossier is not None and self._is_open and paper is Paper.STORY:
            open_story(self, self.dossier)
        elif self.dossier is not None and self._is_open and paper is Paper.FORM and self.dossier.papers[0].lacks:
            open_answers(self, self.dossier)
        else:
            self.open_dossier(paper)

    def open_dossier(self, paper: Paper = Paper.FORM) -> None:
        """« Préparer le dossier »."""
        from secretariat.ui.subsidies.dossier import DossierDialog

        if self.dossier is not None and self.row is not None:
            DossierDialog(self, self.dossier, self.say_sent, paper or Paper.FORM).open()

    def open_files(self) -> None:
        """« Fichiers »."""
        if self.dossier is not None:
            FilesDialog(self, self.context, self.dossier.sheet).open()

    def _take_files(self, paths: Sequence[Path]) -> None:
        if self.dossier is not None:
            ask_what(self.context, self, self.dossier.sheet, self.dossier.step, below(self.files), paths)


def _instalment_text(subsidy: SubsidyRow, step: StepRow) -> str:
    amount = phrases.sum_text(step.amount or subsidy.awaited, subsidy.currency)
    day = step.done_on or step.due_on
    said = _("{amount} came", amount=amount) if step.done_on else _("{amount} to come", amount=amount)
    return f"{said} · {short_date(day)}" if day else said
