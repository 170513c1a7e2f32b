"""« Effectifs »: the answers of members, noted in a row or imported, and all the calls that they change in one step."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.base.formats import date_text, full_day_month
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.directory.places import AskingHeadcounts, Dues, DuesCall, DuesOf, OneMember, TellingCorrections
from secretariat.dues.commands import CorrectCalls, NoteHeadcounts
from secretariat.dues.phrases import signed_money
from secretariat.dues.phrases.scales import members_text
from secretariat.dues.rows.headcounts import Answers, HeadcountRow, HeadcountSheet
from secretariat.dues.rules import ZERO
from secretariat.dues.rules.headcounts import CORRECTED_ALONE, IN_ANOTHER_BRACKET, Outcome
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.draw import BarPart
from secretariat.ui.dues.columns import Setting
from secretariat.ui.dues.headcounts_entry import AnswerEntry
from secretariat.ui.dues.headcounts_panel import WIDTH, CorrectionPanel, correcting
from secretariat.ui.dues.headcounts_words import headcount_columns
from secretariat.ui.dues.list import ListCard
from secretariat.ui.dues.side import LOW, ListWithSide
from secretariat.ui.live import Live
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import button, column, icon_button, row
from secretariat.ui.widgets.charts import Legend, StackBar
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import Card, EmptyState
from secretariat.ui.widgets.plain import PlainMenu

_TABLES = "*.csv *.tsv *.txt *.xlsx *.xls *.ods"
_MARGINS = (12, 10, 16, 10)


class HeadcountsView(QWidget):
    """Always of the latest campaign; ``label_changed`` for the sub-tab."""

    label_changed = Signal(str)

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._context, self._is_read_only = context, context.opened.store.is_read_only
        self._sheet: HeadcountSheet | None = None
        self._unknown: tuple[HeadcountRow, ...] = ()
        self.setting = Setting()
        self.entry, self.panel = AnswerEntry(context), CorrectionPanel()
        self.list = ListCard(
            headcount_columns(self.setting),
            (
                ("all", pgettext("debts", "All"), bool),
                ("unknown", _(Outcome.UNKNOWN.label), lambda each: each.outcome is Outcome.UNKNOWN),
                ("moved", _("Change bracket"), lambda each: each.outcome in IN_ANOTHER_BRACKET),
                ("same", _("Same bracket"), lambda each: each.outcome is Outcome.SAME),
                ("silent", _("No answer"), lambda each: each.outcome is Outcome.SILENT),
            ),
            hint=_("Member"),
            name=_("Headcounts"),
            nothing=_("Nobody here"),
        )
        self._empty = EmptyState("people", "")
        self._split = ListWithSide(self._make_card(), self.entry, self.list, empty=self._empty, record=self.panel)
        self.setLayout(column(self._split, spacing=0))
        self._connect()
        self.list.choose("all")
        self.entry.setEnabled(not self._is_read_only)
        self.live = Live(self, context, lambda app: app.dues.headcount_sheet(), self._show)

    def _make_card(self) -> Card:
        go = self._context.go_to
        self.card = Card(margins=_MARGINS, spacing=8)
        self.title, self.detail = ElidedLabel("", "title"), ElidedLabel("", "small")
        self.back = icon_button("back", _("Back to the campaign"), on=lambda: go(Dues()), key="Esc")
        self.bring = button(_("Import answers"), icon="upload", on=self.import_answers)
        self.bring.setEnabled(not self._is_read_only)
        self.ask = button(pgettext("headcounts", "Ask"), icon="send", on=lambda: go(AskingHeadcounts()))
        self.review = button("", on=self._review)
        self.bar, self.legend = StackBar(thickness=8), Legend()
        said = column(self.title, self.detail, spacing=2)
        self.card.add(row(self.back, (said, 1), self.bring, self.ask, self.review), self.bar, self.legend)
        return self.card

    def _connect(self) -> None:
        table = self.list.table
        table.activated_row.connect(self.entry.begin)
        table.edit_asked.connect(self.entry.begin)
        table.remove_asked.connect(lambda rows: self._forget(*rows))
        table.menu_asked.connect(lambda place, rows: self.row_menu(rows).popup(place))
        table.notes = lambda rows: self.list.notes(*self._totals(rows))
        self.list.shown_changed.connect(lambda: self.list.footer.say(*self._totals(self.list.model.shown_rows())))
        self.entry.recognised.connect(self._forget)
        self.panel.correct_asked.connect(lambda: self.correct(self._sheet.to_correct if self._sheet else ()))
        self.panel.letters_asked.connect(lambda: self._context.go_to(TellingCorrections()))
        self.panel.closed.connect(self.step_back)
        self._split.layout_changed.connect(self._place_panel)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        is_low = self.height() < LOW  # the list has the room: its totals are on the chips and in the panel
        for each in (self.detail, self.bar, self.legend, self.list.footer):
            each.setVisible(not is_low)
        set_prop(self.card, panel="window" if is_low else "card")
        self.card.content.setContentsMargins(*((0, 0, 0, 0) if is_low else _MARGINS))
        self._split.set_tight(is_low)

    def _review(self) -> None:
        """The panel covers its button, and takes the keys from it."""
        self._split.show_panel(WIDTH)
        (self.panel.with_letter if self.panel.correct.isEnabled() else self.panel.shut).setFocus()

    def _place_panel(self) -> None:
        """Where it would cover the list, a button brings it."""
        is_narrow, sheet = self._split.is_narrow, self._sheet
        self.panel.shut.setVisible(is_narrow)
        self.review.setVisible(is_narrow)
        self._say_title()
        if is_narrow or sheet is None or not sheet.rows:
            self._split.hide_panel()
        else:
            self._split.show_panel(WIDTH)

    def _say_title(self) -> None:
        if (sheet := self._sheet) is not None and sheet.campaign is not None:
            short = _("Headcounts {year}", year=sheet.campaign.label)
            whole = _("Headcounts on {day}", day=date_text(sheet.counted_on))
            self.title.setText(short if self._split.is_narrow else whole)

    # Reading

    def _show(self, sheet: HeadcountSheet) -> None:
        was_empty = self._sheet is None or not self._sheet.rows
        self._sheet, self.setting.currency = sheet, sheet.currency
        self._split.set_empty(not sheet.rows)
        if sheet.campaign is None or not sheet.rows:
            self._say_empty(sheet)
            return
        self.label_changed.emit(_("Campaign {year}", year=sheet.campaign.label))
        self._say_title()
        self.list.table.setAccessibleName(self.title.whole_text())
        self.entry.show_sheet(sheet)
        self.panel.show_sheet(sheet, is_read_only=self._is_read_only)
        self.review.setText(f"{correcting(len(sheet.to_correct))}…")
        self._show_rows()
        if was_empty:
            self._place_panel()

    def _say_empty(self, sheet: HeadcountSheet) -> None:
        go = self._context.go_to
        if sheet.campaign is None:
            self._empty.set_texts(_("No dues called yet"), _("Headcounts are asked for with the call."))
            self._empty.set_actions([button(_("Call the dues"), "primary", icon="send", on=lambda: go(DuesCall()))])
        else:
            self._empty.set_texts(_("No due of {year} depends on a headcount", year=sheet.campaign.label))
            self._empty.set_actions([button(_("See the campaign"), on=lambda: go(Dues()))])

    def _show_rows(self) -> None:
        sheet = self._sheet
        if sheet is None or sheet.campaign is None:
            return
        total, moved = len(sheet.rows), sum(each.outcome in IN_ANOTHER_BRACKET for each in sheet.rows)
        silent = sum(each.outcome is Outcome.SILENT for each in sheet.rows)
        if unknown := len(self._unknown):
            said = ngettext(
                "{count} name to recognise: open its line", "{count} names to recognise: open each line", unknown
            )
        elif silent == total:
            said = _("The answers come with the payments: type the first name")
        else:
            said = ngettext(
                "Call of {day}: {count} answer of {total}",
                "Call of {day}: {count} answers of {total}",
                total - silent,
                total=total,
                day=full_day_month(sheet.campaign.called_on),
            )
        self.detail.setText(said)
        same = total - moved - silent
        parts = (
            BarPart(
                value=moved,
                token="info_fill",
                text=ngettext("{count} changes bracket", "{count} change bracket", moved),
            ),
            BarPart(value=same, token="ok_fill", text=ngettext("{count} stays in it", "{count} stay in theirs", same)),
            BarPart(value=silent, token="neutral_fill", text=_("{count} without an answer", count=silent)),
        )
        self.bar.set_parts(
            [each for each in parts if each.value and silent < total],
            total=total,
            sentence=", ".join(each.text for each in parts),
        )
        self.legend.set_parts(parts)
        self.ask.setText(ngettext("Ask it again", "Ask the {count} again", silent))
        self.ask.setVisible(bool(silent))
        if not unknown and self.list.chips.current() == "unknown":
            self.list.choose("all")
        ranked = sorted(sheet.rows, key=lambda each: each.outcome not in IN_ANOTHER_BRACKET)
        self.list.set_rows((*self._unknown, *ranked))
        self.list.hide_unused(("unknown",))

    def _totals(self, rows: Sequence[HeadcountRow]) -> tuple[str, ...]:
        change = sum((each.change for each in rows), ZERO)
        said = _("dues {amount}", amount=signed_money(change, self.setting.currency))
        return (members_text(len(rows)), said) if change else (members_text(len(rows)),)

    # What is asked

    def correct(self, rows: Sequence[HeadcountRow]) -> None:
        """Correct these calls by what is shown, then open the letter that says so if that is ticked."""
        app, command = self._context.opened, CorrectCalls(changes={each.due_id: each.change for each in rows})
        is_told = self.panel.with_letter.isChecked() and any(command.changes.values())

        def done(_nothing: None) -> None:
            self._place_panel()
            self.new_record()
            if is_told:
                self._context.go_to(TellingCorrections())

        act(self._context, lambda _progress: app.dues.correct_calls(command), on_done=done, owner=self)

    def import_answers(self) -> None:
        """Note what a sheet says of members who are recognised, in one step; the other lines are listed first."""
        app, kinds = self._context.opened, ((_("Tables"), _TABLES), (_("All files"), "*"))
        if (source := self._context.ask_open(self, _("Import answers"), kinds)) is not None:
            act(
                self._context,
                partial(app.dues.read_answers, source),
                lane="files",
                title=_("Import answers"),
                on_done=self._take,
                owner=self,
            )

    def _take(self, answers: Answers) -> None:
        def show(_nothing: None = None) -> None:
            self._unknown = answers.unknown
            self._show_rows()
            self.list.choose("unknown" if answers.unknown else "all")
            if answers.warnings:
                self._context.notify(" ".join(answers.warnings), kind="warning")

        app, command = self._context.opened, NoteHeadcounts(counts=answers.counts)
        act(self._context, lambda _progress: app.dues.note_headcounts(command), on_done=show, owner=self)

    def _forget(self, *lines: HeadcountRow | None) -> None:
        """Lines of a file that were recognised, or are of no member."""
        if any(each in self._unknown for each in lines):
            self._unknown = tuple(each for each in self._unknown if each not in lines)
            self._show_rows()

    def row_menu(self, rows: Sequence[HeadcountRow]) -> QMenu:
        """What may be done about the chosen lines."""
        menu, first = PlainMenu(self), rows[0]
        if len(rows) == 1 and not self._is_read_only:
            menu.addAction(_("Record a headcount…"), partial(self.entry.begin, first))
        if (wrong := [each for each in rows if each.outcome in CORRECTED_ALONE]) and not self._is_read_only:
            menu.addAction(correcting(len(wrong)), partial(self.correct, wrong))
        if any(each in self._unknown for each in rows):
            menu.addAction(_("Not a member: forget it"), partial(self._forget, *rows))
        if len(rows) == 1 and first.basis is not None:
            menu.addAction(_("See its due"), partial(self._context.go_to, DuesOf(first.id)))
            menu.addAction(_("Open the member"), partial(self._context.go_to, OneMember(first.id)))
        return menu

    def new_record(self) -> None:
        """Ctrl+N: the next answer."""
        self.entry.form.focus("party_id")

    def step_back(self) -> None:
        """Échap: close the panel that covers the list, empty the search, then go back to the campaign."""
        if self._split.is_narrow and self._split.is_panel_shown:
            self.review.setFocus()
            self._split.hide_panel()
        elif self.list.search.text():
            self.list.search.clear()
        else:
            self._context.go_to(Dues())

    def areas(self) -> list[QWidget]:
        """Where F6 goes."""
        return [self.card, self.entry, self.list, self._split.side]
