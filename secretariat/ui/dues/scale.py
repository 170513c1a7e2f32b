"""The scale's part of the tab: the scales so far, the amounts of one of them, and what they bring."""

from __future__ import annotations

from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path

from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QLineEdit, QPushButton, QWidget

from secretariat.association.printing import letterhead
from secretariat.base.dates import Tense
from secretariat.base.errors import Invalid, Refusal, StaleRecord
from secretariat.base.fields import made_from
from secretariat.base.i18n import _
from secretariat.base.money import currency
from secretariat.base.progress import Progress
from secretariat.directory.places import Headcounts, UndatedMembers
from secretariat.dues.commands import DeleteScale, SaveScale, TryScale
from secretariat.dues.phrases.scales import PRORATAS
from secretariat.dues.rows import ScaleRow
from secretariat.dues.rows.scales import ForecastSheet, ScaleSheet
from secretariat.dues.rules import Prorata
from secretariat.dues.rules.scales import ScaleLineRow, bracket_faults
from secretariat.ui.act import act, send
from secretariat.ui.context import UiContext
from secretariat.ui.dues.brackets import CategoryCard
from secretariat.ui.dues.scale_amounts import Amounts, ScaleAmounts
from secretariat.ui.dues.scale_forecast import ComparedDialog
from secretariat.ui.dues.scale_frame import ScaleFrame
from secretariat.ui.dues.scale_vote import ScaleVote
from secretariat.ui.live import Live
from secretariat.ui.pause import pause
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import column
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.form import BEFORE, Form
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Card, Panel
from secretariat.ui.widgets.recording import records

_FOLLOW_MS, _SLOW_MS = 200, 600


class ScaleView(QWidget):
    """Chooses a scale and edits it; one that served for a campaign is read and duplicated."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._context = context
        self._app = context.opened
        self._sheet: ScaleSheet | None = None
        self._shown: ScaleRow | None = None
        self._is_touched = False
        self._judged = False
        self._wanted: int | None = None
        self._amounts_shown: Amounts = ((), ())
        self._forecast: ForecastSheet | None = None
        self.form = Form()
        self.name = QLineEdit()
        self.effective_on = DateEdit(Tense.ENTRY, today=context.today)
        self.prorata = ComboField()
        self.strip = ResultStrip("info")
        self.amounts, self.vote = ScaleAmounts(self.prorata), ScaleVote(context)
        # What is being typed stays when the scales are read again.
        self.live = Live(self, context, lambda app: app.dues.scale_sheet(), self._show)
        self._trial = Live(self, context)
        self._follow = pause(self, _FOLLOW_MS, self._try)
        self._build()
        self._slow = pause(self, _SLOW_MS, self.frame.set_waiting)
        self._connect()

    def _build(self) -> None:
        self.form.add("name", _("Name of the scale"), self.name, 3, missing=_("Give the scale a name."))
        self.form.add("effective_on", _("In force from"), self.effective_on, 3, missing=_("Type its first day."))
        self.form.add("prorata", _("Who joins during the year pays"), self.prorata, 6)
        self.prorata.set_options([(method, _(text)) for method, text in PRORATAS.items()])
        head = Card(margins=(16, 10, 16, 12))
        head.add(self.form)
        body = Panel("window", margins=(16, 12, 16, 12), spacing=10)
        body.add(self.strip, head, self.amounts, None)
        self.frame = ScaleFrame(body, head, self.vote)
        self.setLayout(column(self.frame, spacing=0))

    def _connect(self) -> None:
        frame, go = self.frame, self._context.go_to
        self.form.changed.connect(lambda _key: self._touch())
        self.form.submitted.connect(self.save)
        self.name.textChanged.connect(frame.name_draft)
        self.amounts.changed.connect(self._touch)
        self.amounts.complete_asked.connect(lambda: go(UndatedMembers()))
        frame.chosen.connect(self._choose)
        frame.new_asked.connect(self.new_record)
        frame.save_asked.connect(self.save)
        frame.delete_asked.connect(self.remove)
        frame.copy_asked.connect(self.duplicate)
        frame.print_asked.connect(self.print_page)
        frame.panel.list_asked.connect(self.list_members)
        frame.panel.headcounts_asked.connect(lambda: go(Headcounts()))

    @property
    def cards(self) -> list[CategoryCard]:
        return self.amounts.cards

    @property
    def record(self) -> QPushButton:
        return self.frame.record

    # Reading

    def _show(self, sheet: ScaleSheet) -> None:
        self._sheet = sheet
        self._show_list()
        if self._is_touched:
            return
        wanted = self._wanted if self._wanted is not None else self._shown.id if self._shown is not None else None
        self._wanted = None
        found = next((scale for scale in sheet.scales if scale.id == wanted), None)
        if found is None and sheet.scales:
            found = sheet.scales[0]
        if found is None:
            self.new_record()
        else:
            self._open(found)

    def _show_list(self) -> None:
        assert self._sheet is not None
        self.frame.show_scales(self._sheet.scales, self._shown)

    def _choose(self, scale: ScaleRow) -> None:
        if self._may_leave():
            self._open(scale)
        else:
            self._show_list()

    def _may_leave(self) -> bool:
        """Whether nothing was typed, or it may be forgotten."""
        if not self._is_touched or not (self.form.edited() or self.amounts.value() != self._amounts_shown):
            return True
        return self._context.ask(
            self,
            _("Forget what was typed in “{name}”?", name=self.name.text()),
            _("It is not recorded yet."),
            verb=_("Forget it"),
        )

    # Editing

    def new_record(self) -> None:
        """Start a scale from the amounts of the latest one, or with one amount per category."""
        if self._sheet is None or not self._may_leave():
            return
        latest = self._sheet.scales[0] if self._sheet.scales else None
        if latest is not None:
            self._copy(latest)
            return
        lines = tuple(
            ScaleLineRow(category_id=category.id, category=category.name, amount=Decimal(-1))
            for category in self._sheet.categories
            if not category.is_honorary
        )
        self._begin(self._context.today(), Prorata.NONE, (lines, ()))

    def duplicate(self) -> None:
        """Start a new scale from the one shown."""
        if self._shown is not None and self._may_leave():
            self._copy(self._shown)

    def _copy(self, scale: ScaleRow) -> None:
        """For the first year that has neither a scale of its own nor its call."""
        sheet = self._sheet
        assert sheet is not None
        called = (date(year, 12, 31) for each in sheet.scales for year in each.years)
        last = sheet.period(max((sheet.scales[0].effective_on, *called)))
        self._begin(last.ends_on + timedelta(days=1), scale.prorata, (scale.lines, scale.reductions))

    def _begin(self, day: date, prorata: Prorata, amounts: Amounts) -> None:
        """A new scale, from the beginning of the membership year that holds a day."""
        assert self._sheet is not None
        self._shown, year = None, self._sheet.period(day)
        self._show_list()
        self._fill(_("Scale {year}", year=year.label), year.starts_on, prorata, amounts, is_used=False)
        self._is_touched = True
        next((each.amount for each in self.amounts.rows()), self.name).setFocus()

    def _open(self, scale: ScaleRow) -> None:
        self._shown = scale
        self._is_touched = False
        amounts = (scale.lines, scale.reductions)
        self._fill(scale.name, scale.effective_on, scale.prorata, amounts, is_used=bool(scale.years))
        self._show_list()
        if scale.years:
            years = ", ".join(str(year) for year in scale.years)
            self.strip.set_result(
                "info",
                _("This scale served to call {years}: its amounts no longer change.", years=years),
                _("“+ New scale” copies the latest, to prepare another year."),
            )

    def _fill(self, name: str, effective_on: date, prorata: Prorata, amounts: Amounts, *, is_used: bool) -> None:
        assert self._sheet is not None
        self._judged = False
        self.strip.set_result("info", "")
        self.form.set_values({"name": name, "effective_on": effective_on, "prorata": prorata})
        for edit in (self.name, self.effective_on):
            set_prop(edit, readOnly=is_used)  # before setReadOnly, after which nothing is left to restyle
            edit.setReadOnly(is_used)
        self.prorata.setEnabled(not is_used)
        self.amounts.fill(self._sheet, amounts, is_used=is_used)
        self._amounts_shown = self.amounts.value()
        self.frame.set_standing(
            is_saved=self._shown is not None, is_used=is_used, is_read_only=self._app.store.is_read_only
        )
        self._say_vote()
        self._try()

    def _touch(self) -> None:
        self._is_touched = True
        self.amounts.judge(with_amounts=self._judged)
        self._say_vote()
        self._trial.forget()  # its answer would be that of other amounts
        self._follow.start()

    def _say_vote(self) -> None:
        shown = self._shown
        is_changed = shown is not None and (
            self.amounts.value() != self._amounts_shown or bool(self.form.edited().keys() - {"name", BEFORE})
        )
        self.vote.show_scale(shown, self.effective_on.value(), is_changed=is_changed)

    # What it would bring

    def _try(self) -> None:
        self._follow.stop()
        lines, rules = self.amounts.value()
        if bracket_faults(lines):
            self._show_forecast(None)
            return
        tried = TryScale(
            id=self._shown.id if self._shown is not None else None,
            lines=lines,
            reductions=rules,
            effective_on=self.effective_on.value() or self._context.today(),
        )
        self._slow.start()
        self._trial.ask(lambda app: app.dues.try_scale(tried), self._show_forecast)

    def _show_forecast(self, sheet: ForecastSheet | None) -> None:
        self._slow.stop()
        self._forecast = sheet
        self.amounts.show_forecast(sheet)
        self.frame.show_forecast(sheet)

    def list_members(self) -> None:
        """Show what each member would pay, with the amounts as they stand."""

        def show() -> None:
            if self._forecast is not None:
                ComparedDialog(self, self._context, self._forecast).open()

        if self._follow.isActive():
            self._try()
        self._trial.when_shown(show)

    def print_page(self) -> None:
        """The page for the general meeting, of the scale as it stands, saved or not."""
        from secretariat.documents.tabled import write_tabled
        from secretariat.dues.printing.scales import scale_paper
        from secretariat.ui.printing import preview_print

        if (command := self._command()) is None:
            return
        app, vote, today = self._app, self.vote.pill.text, self._context.today()

        def write(target: Path, progress: Progress) -> int:
            sheet = app.dues.try_scale(made_from(TryScale, command))
            head = letterhead(app.association.sheet(), app.association.logo())
            paper = scale_paper(head, command, sheet.forecast, currency(sheet.currency), today, vote)
            return write_tabled(target, paper, progress=progress)

        preview_print(self._context, self, write, title=command.name, file_name=f"{command.name}.pdf")

    # Recording

    def _command(self) -> SaveScale | None:
        """The scale as it stands; nothing, and the keyboard in the first box to correct, while it has a fault."""
        self._judged = True
        wrong = self.amounts.judge(with_amounts=True)
        if not self.form.validate_all():
            self.form.focus(self.form.wrong_keys()[0])
            return None
        if wrong is not None:
            wrong.setFocus()
            return None
        (lines, rules), shown = self.amounts.value(), self._shown
        try:
            return SaveScale(
                id=shown.id if shown is not None else None,
                version=shown.version if shown is not None else None,
                lines=lines,
                reductions=rules,
                resolution_id=self.vote.resolution.id if self.vote.resolution is not None else None,
                **self.form.values(),
            )
        except Refusal as refusal:
            self._refused(refusal)
            return None

    def save(self) -> None:
        """Save the scale, or go to the first bracket to correct."""
        if self.frame.may_record and (command := self._command()) is not None:
            send(
                self._context,
                self.form,
                command,
                self._app.dues.save_scale,
                on_done=self._saved,
                on_refused=self._refused,
                owner=self,
            )

    def _saved(self, scale_id: int) -> None:
        self._is_touched = False
        self._wanted = scale_id
        self.live.again()

    def remove(self) -> None:
        """Delete the scale shown; the notice brings it back."""
        if self._shown is None:
            return
        app, command = self._app, DeleteScale(id=self._shown.id, version=self._shown.version)
        self._is_touched = False
        act(self._context, lambda _progress: app.dues.delete_scale(command), on_refused=self._refused, owner=self)

    def _refused(self, refusal: Refusal) -> None:
        if isinstance(refusal, StaleRecord):
            act(self._context, lambda _progress: self._app.dues.scale_sheet(), on_done=self._begin_again, owner=self)
            return
        named = refusal.errors if isinstance(refusal, Invalid) else {}
        said = [self.amounts.say(key, error) or self.form.set_error(key, str(error)) for key, error in named.items()]
        if not any(said):
            self.strip.set_result("bad", str(refusal))

    def _begin_again(self, sheet: ScaleSheet) -> None:
        """Somebody else changed the scale: put what was typed here over what is recorded now."""
        shown, amounts, typed = self._shown, self.amounts.value(), self.form.edited()
        is_retyped = amounts != self._amounts_shown
        self._sheet = sheet
        found = next((scale for scale in sheet.scales if shown is not None and scale.id == shown.id), None)
        if found is None or found.years:
            self.strip.set_result("bad", str(StaleRecord()))
            return
        self._open(found)
        if is_retyped:
            self._fill(found.name, found.effective_on, found.prorata, amounts, is_used=False)
            self._amounts_shown = (found.lines, found.reductions)
        self.form.set_typed(typed)
        self._touch()
        self.strip.set_result(
            "warn",
            _("Somebody else changed this scale meanwhile: read it again, then save it."),
            _("What you typed stands over what is recorded now."),
        )

    def areas(self) -> list[QWidget]:
        """Where F6 goes."""
        return [self, self.frame.panel]

    def step_back(self) -> bool:
        """Échap: give back the scale as it is stored."""
        if self.frame.close_detail():
            return True
        if not self._is_touched or self._shown is None:
            return False
        if self._may_leave():
            self._open(self._shown)
        return True

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if records(event):
            self.save()
            return
        super().keyPressEvent(event)
