"""The parts of the sheet on which a list comes in, and which of them there is room for."""

from __future__ import annotations

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QCheckBox, QProgressBar, QWidget

from secretariat.base import formats
from secretariat.base.i18n import N_, _, ngettext
from secretariat.events.commands.tickets import ListFile
from secretariat.events.rows.tickets import ListSheet
from secretariat.events.rules import EventState
from secretariat.events.rules.lists.steps import ADDING, Deed, Plan, Step
from secretariat.ui import theme
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.events.lists.choices import ChoicesPane
from secretariat.ui.events.lists.lines import PlacesCard, StepsTable
from secretariat.ui.events.lists.pasted import PastedPane
from secretariat.ui.widgets.basics import KeyCap, boxed, button, fill, line, named, row, spaced, stacked
from secretariat.ui.widgets.chips import ChipBar
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import EmptyState, Panel, centred, framed

ALL, NEW = "all", "new"
FILTERS = {
    NEW: (N_("What is new"), lambda step: step.deed in (Deed.CHOOSE, Deed.UPDATE, Deed.WITHDRAW, *ADDING)),
    ALL: (N_("Everybody"), lambda _step: True),
    "done": (N_("To record"), lambda step: step.is_ticked),
    "asked": (N_("To choose"), lambda step: step.deed is Deed.CHOOSE),
    "idle": (N_("Left as they are"), lambda step: not step.is_ticked and step.deed is not Deed.CHOOSE),
}
_OF_FILE, _OF_TEXT = QSize(1224, 720), QSize(1224, 580)
_NARROW, _LOW = 1040, 560
_TEXT, _NARROW_TEXT = 352, 256
_SIDES = 392, 320, 264  # the choices: alone beside the list; in a narrow window, or with the text; both


class ListFrame(SheetDialog):
    """The pasted text at the left, or what a file says at the right, of the list of people."""

    def __init__(self, parent: QWidget, *, is_of_file: bool) -> None:
        super().__init__(parent, _("Register people"), size=_OF_FILE if is_of_file else _OF_TEXT)
        self.is_of_file = is_of_file
        self.sheet: ListSheet | None = None
        self.plan = Plan()
        self.pasted, self.table, self.choices, self.places = PastedPane(), StepsTable(), ChoicesPane(), PlacesCard()
        self.busy = named(QProgressBar(), _("Reading the list"))
        self.busy.setRange(0, 0)
        self.busy.setTextVisible(False)
        self.busy.setFixedHeight(3)
        self.chips = ChipBar()
        for key, (title, _keeps) in FILTERS.items():
            self.chips.add_state(key, _(title), checked=key == ALL)
        self.columns = button(_("Columns"), "link", icon="columns", compact=True)
        self.more = button(_("Paste more lines"), "link", icon="plus", compact=True, tip="Ctrl+V")
        self._bar = boxed(row(self.chips, None, self.columns, self.more))
        self.problem = ResultStrip("bad")
        self.empty = EmptyState("people", "")
        self._lines = stacked(framed(self.table), centred(self.empty))
        self._middle = Panel("surface", margins=(26 if is_of_file else 16, 12, 16, 14), spacing=10)
        self._middle.add(self._bar, (self._lines, 1), self.places)
        self._edges = line(vertical=True), line(vertical=True)
        panes = row(self.pasted, self._edges[0], (self._middle, 1), self._edges[1], self.choices, spacing=0)
        self.pages = stacked(boxed(panes))
        spaced(self.body, spacing=0)
        self._problem = boxed(row(self.problem, margins=(26, 12, 26, 0)))
        fill(self.body, line(), self.busy, self._problem, (self.pages, 1))
        self._fill_foot()
        self.say_problem("")
        self.arrange()

    def _fill_foot(self) -> None:
        self.confirm = QCheckBox(_("Write the confirmation to them"))
        self.confirm.setChecked(self.is_of_file)
        self.beside = ElidedLabel("", "small")
        self.footer.takeAt(0)
        fill(self.footer, self.confirm, (self.beside, 1))
        self.add_button(_("Cancel"), on=self.reject)
        self.record = self.add_button("", "primary", icon="check")
        self.footer.addWidget(KeyCap("Ctrl+Return"), 0, Qt.AlignmentFlag.AlignVCenter)

    def say_problem(self, text: str, tone: str = "bad") -> None:
        """Say what stands in the way, or nothing."""
        self.problem.set_result(tone, text)
        self._problem.setVisible(bool(text))

    def say_event(self, sheet: ListSheet, file: ListFile | None) -> None:
        """The title, and below it when, where, and what was read."""
        event, prices = sheet.event, sheet.ground.prices
        title = _("Who was at “{title}”") if sheet.ground.is_over else _("Register for “{title}”")
        self.title.setText(title.format(title=event.title))
        parts = [f"{formats.long_date(event.starts_on)}, {formats.time_text(event.starts_at.time())}"]
        if file is not None:
            count = len(file.table.rows)
            parts += [
                event.place,
                ngettext("{count} line read in “{file}”", "{count} lines read in “{file}”", count, file=file.name),
            ]
        else:
            taken = ngettext("{count} person registered", "{count} people registered", event.counts.registered)
            places = ngettext("{count} place", "{count} places", event.capacity) if event.capacity else ""
            parts += ["" if prices.member or prices.guest else _("free of charge"), taken, places]
        if file is not None and not (prices.member or prices.guest):
            parts.append(_("free of charge"))
        parts.append(_("registrations closed") if event.state is EventState.CLOSED else "")
        self.set_subtitle(" · ".join(filter(None, parts)))

    def say_empty(self) -> None:
        """In the place of a list that shows no line: why."""
        since = self.plan.unchanged_since
        if not self.plan.steps:
            nobody = _("Nobody in this file") if self.is_of_file else _("Nobody in this text")
            self.empty.set_texts(nobody, _("One name a line is enough"))
        elif since is not None and self.chips.current() == NEW:
            self.empty.set_texts(_("Nothing new since {day}", day=formats.full_day_month(since)))
        else:
            self.empty.set_texts(_("No line here"))
        self._lines.setCurrentIndex(0 if self.table.rows_model().shown_count() else 1)

    def say_outcome(self) -> None:
        """The main button says what it does; beside it stands what is left out, or why it does nothing."""
        plan, is_over = self.plan, self.sheet is not None and self.sheet.ground.is_over
        added, asked = plan.count(*ADDING), plan.count(Deed.CHOOSE)
        staying = sum(step.deed is Deed.WITHDRAW and not step.is_ticked for step in plan.steps)
        if not added:
            verb = _("Bring the list up to date") if plan.ticked else _("Register people")
        elif plan.count(Deed.PRESENT) == added:
            verb = ngettext("Note {count} person as present", "Note {count} people as present", added)
        else:
            verb = ngettext("Register {count} person", "Register {count} people", added)
        self.record.setText(verb)
        self.confirm.setVisible(not is_over)
        said = "" if is_over else _("you read it before it is sent")
        if asked:
            said = ngettext(
                "{count} line to choose will be left out", "{count} lines to choose will be left out", asked
            )
        elif staying:
            said = ngettext(
                "{count} person who gave up stays registered unless ticked",
                "{count} people who gave up stay registered unless ticked",
                staying,
            )
        elif plan.steps and not plan.ticked:
            said = _("Nothing is ticked: there is nothing to record")
        self.beside.setText(said)
        theme.set_prop(self.beside, tone="warn" if asked or staying else "")

    def current(self) -> Step | None:
        """The line in hand."""
        found: Step | None = self.table.current_row()
        return found

    def arrange(self) -> None:
        """Where the window is small, the list gives up columns: the text often tells which namesake is meant."""
        px, step, ground = theme.current().px, self.current(), self.sheet.ground if self.sheet else None
        is_narrow, is_low = self.width() < px(_NARROW), self.height() < px(_LOW)
        has_choices = step is not None and len(step.choices) > 1
        is_open = has_choices and step is not None and (step.who is None or self.table.hasFocus())
        shows_choices, shows_text = self.is_of_file or is_open, not self.is_of_file
        for part in (self.pasted, self._edges[0]):
            part.setVisible(shows_text)
        for part in (self._edges[1], self.choices):
            part.setVisible(shows_choices)
        self.pasted.setFixedWidth(px(_NARROW_TEXT if is_narrow else _TEXT))
        self.choices.setFixedWidth(px(_SIDES[is_narrow + shows_text]))
        self._bar.setVisible(self.is_of_file)
        self.more.setVisible(not is_narrow)
        self.columns.setText("" if is_narrow else _("Columns"))
        named(self.columns, _("Columns")).setToolTip(_("What does each column hold?"))
        is_limited = ground is not None and ground.capacity is not None
        self.places.setVisible(is_limited and not is_low and (self.is_of_file or bool(self.plan.count(Deed.WAIT))))
        has_money = any(each.line.amount or (each.seat and each.seat.price) for each in self.plan.steps)
        is_roomy = not is_narrow and not (shows_text and shows_choices)
        shows_price = has_money and (is_roomy or not shows_choices)
        self.table.shape(
            shows_by=not is_narrow or not (shows_choices or has_money),
            shows_price=shows_price,
            is_tight=is_narrow and shows_text and shows_choices,
        )

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.arrange()
