"""Beside a scale: what it would bring and who would pay more, or what it brought; and the list of those who would."""

from __future__ import annotations

import re
from collections.abc import Sequence

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtWidgets import QGridLayout, QLabel, QWidget

from secretariat.base.formats import NOTHING, enumeration, money, percent, short_money
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.dues.phrases import signed_money
from secretariat.dues.phrases.scales import (
    against_text,
    basis_text,
    change_text,
    left_out_texts,
    members_text,
    shares_texts,
    sums,
)
from secretariat.dues.rows.scales import ForecastSheet
from secretariat.dues.rules import ZERO
from secretariat.dues.rules.forecast import Compared, Forecast, probable
from secretariat.dues.rules.scales import bracket_text
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.draw import BarPart
from secretariat.ui.dues.list import ListCard
from secretariat.ui.shown_list import export_shown, list_of, print_shown
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import Picture, Pill, boxed, button, clear, column, icon_button, label, line, row
from secretariat.ui.widgets.charts import Legend, StackBar
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import Panel, SidePanel

WIDTH = 376
_NAMED = 3
_RIGHT = Qt.AlignmentFlag.AlignRight


class Total(QWidget):
    """The sum, what it changes, and against what: one below the other, or on one line."""

    def __init__(self, *, is_line: bool) -> None:
        super().__init__()
        self.figure, self.change = label(NOTHING, "title" if is_line else "hero"), label("", "strong")
        self.against = ElidedLabel("", "small")
        said = row(self.change, (self.against, 1), spacing=6)
        self.setLayout(row(self.figure, (said, 1), spacing=10) if is_line else column(self.figure, said, spacing=2))

    def show_sheet(self, sheet: ForecastSheet | None) -> None:
        """Without a sheet, the brackets are to be corrected."""
        figure, change, against, tone = NOTHING, "", _("Correct the brackets first."), ""
        if sheet is not None and sheet.served:
            year = sheet.served[0]
            figure, against = money(year.called, sheet.currency), _("called for {year}", year=year.label)
        elif sheet is not None:
            total = sheet.forecast.total
            figure, against = money(total.after, sheet.currency), members_text(total.count)
            if sheet.forecast.former is not None:
                change, against = change_text(total.change, sheet.currency), against_text(sheet.forecast)
                tone = "ok" if total.change > 0 else "bad" if total.change else ""
        self.figure.setText(figure)
        self.change.setText(change)
        self.change.setVisible(bool(change))
        set_prop(self.change, tone=tone)
        self.against.setText(against)
        self.setEnabled(True)


class Figures(QWidget):
    """Words at the left and amounts at the right; the first line holds the titles, the last one may be a total."""

    def __init__(self) -> None:
        super().__init__()
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(0, 0, 0, 0)
        self._grid.setHorizontalSpacing(14)
        self._grid.setVerticalSpacing(5)
        self._grid.setColumnStretch(0, 1)

    def show_lines(self, lines: Sequence[Sequence[str]], *, has_total: bool) -> None:
        clear(self._grid)
        for at, (name, *amounts) in enumerate(lines):
            is_total = has_total and at == len(lines) - 1
            if is_total:
                self._put(line(), at, 0, len(amounts) + 1)
            self._put(ElidedLabel(name, "strong" if is_total or not at else ""), at + is_total, 0, 1 if amounts else -1)
            for rank, text in enumerate(amounts, 1):
                role = "muted" if not at or rank < len(amounts) else "strong" if is_total else "medium"
                cell = label(text, role)
                cell.setAlignment(_RIGHT)
                self._put(cell, at + is_total, rank)

    def _put(self, widget: QWidget, at: int, rank: int, span: int = 1) -> None:
        self._grid.addWidget(widget, at, rank, 1, span)
        widget.show()


class ForecastPanel(SidePanel):
    """``list_asked`` for the members one by one, ``headcounts_asked`` for those who did not give theirs."""

    list_asked = Signal()
    headcounts_asked = Signal()

    def __init__(self) -> None:
        super().__init__(WIDTH)
        self.title, self.pill = label("", "sub"), Pill(small=True)
        self.shut = icon_button("x", _("Close the panel"), on=self.closed.emit, key="Esc")
        self.set_head(4, self.title, None, self.pill, self.shut, can_close=False)
        self.head.setContentsMargins(12, 12, 12, 0)
        self.total, self.left_out = Total(is_line=False), label("", "small", tone="warn", wrap=True)
        self.figures, self.movers, self.basis = Figures(), Figures(), label("", "small", wrap=True)
        self.see = button(pgettext("task", "See"), "link", on=self.list_asked.emit, compact=True)
        self._who, self.bar, self.legend = label("", "strong"), StackBar(thickness=8), Legend()
        self.probable, self._why = label("", "strong"), label("", "small")
        self.silent = label("", "strong", wrap=True)
        self.ask = button(pgettext("headcounts", "Ask"), on=self.headcounts_asked.emit, compact=True)
        kept = label(_("The figures keep the former ones"), "small", wrap=True)
        self._part(column(self.total, self.left_out), is_first=True)
        self._parts = (
            self._part(column(self.figures, self.basis)),
            self._part(column(row(self._who, None, self.see), self.bar, self.legend)),
            self._part(column(self.movers)),
            self._part(_noted("info", self.probable, self._why)),
            self._part(row((_noted("people", self.silent, kept), 1), self.ask)),
        )
        self.body.add(None)
        self.show_sheet(None)

    def _part(self, content: object, *, is_first: bool = False) -> QWidget:
        inner = Panel("surface", margins=(16, 8 if is_first else 10, 16, 10))
        inner.add(content)  # type: ignore[arg-type]
        made = boxed(column(*([] if is_first else [line()]), inner, spacing=0))
        self.body.add(made)
        return made

    def show_sheet(self, sheet: ForecastSheet | None) -> None:
        """Without a sheet there is no figure."""
        is_used = sheet is not None and bool(sheet.served)
        self.title.setText(_("What it brought") if is_used else _("What it would bring"))
        self.pill.set_state("" if is_used else _("As you type"), "accent")
        self.total.show_sheet(sheet)
        self.left_out.setText("\n".join(left_out_texts(sheet.forecast)) if sheet and not is_used else "")
        self.left_out.setVisible(bool(self.left_out.text()))
        self.basis.setText(basis_text(sheet) if sheet and not is_used else "")
        self.basis.setVisible(bool(self.basis.text()))
        shown = [False] * len(self._parts)
        if sheet is not None and is_used:
            years = [
                (each.label, money(each.called, sheet.currency), money(each.received, sheet.currency))
                for each in sheet.served
            ]
            titles = (_("By year"), pgettext("dues", "Called"), pgettext("dues", "Received"))
            self.figures.show_lines([titles, *years], has_total=False)
            shown[0] = True
        elif sheet is not None:
            found = sheet.forecast
            self.figures.show_lines(sums(found, sheet.currency), has_total=True)
            self.silent.setText(
                ngettext(
                    "{count} headcount was not given again",
                    "{count} headcounts were not given again",
                    sheet.silent_count,
                )
            )
            shown = [
                bool(found.rows),
                self._say_shares(found),
                self._say_movers(found, sheet.currency),
                self._say_probable(sheet),
                bool(sheet.silent_count),
            ]
        for part, is_shown in zip(self._parts, shown, strict=True):
            part.setVisible(is_shown)

    def _say_shares(self, found: Forecast) -> bool:
        self._who.setText(_("Who will pay more, who less") if found.former else _("Who will pay what"))
        tokens = ("info_fill", "neutral_fill", "ok_fill")
        parts = [
            BarPart(value=count, token=token, text=text)
            for count, token, text in zip(found.shares, tokens, shares_texts(found), strict=True)
        ]
        self.bar.set_parts([each for each in parts if each.value], sentence=", ".join(shares_texts(found)))
        self.legend.set_parts(parts)
        for each in (self.bar, self.legend):
            each.setVisible(found.former is not None)
        return bool(found.rows)

    def _say_movers(self, found: Forecast, currency: str) -> bool:
        """Those for whom it changes most are named."""
        movers = sorted((each for each in found.rows if each.changes_bracket), key=lambda each: -abs(each.change))
        brackets = {each.price.line.bracket for each in movers}
        if len(brackets) == 1 and (bracket := bracket_text(brackets.pop())):
            title = ngettext(
                "{count} goes to the bracket {bracket}",
                "{count} go to the bracket {bracket}",
                len(movers),
                bracket=bracket,
            )
        else:
            title = ngettext("{count} changes bracket", "{count} change bracket", len(movers))
        named = [
            (each.name, money(each.before, currency), money(each.price.amount, currency)) for each in movers[:_NAMED]
        ]
        self.movers.show_lines([(title,), *named], has_total=False)
        return bool(movers)

    def _say_probable(self, sheet: ForecastSheet) -> bool:
        if not (sheet.past and sheet.forecast.total.after):
            return False
        amount = money(probable(sheet.forecast.total.after, sheet.shares), sheet.currency)
        self.probable.setText(_("Probably received: about {amount}", amount=_without_cents(amount)))
        share = percent(round(sum(sheet.shares, ZERO) / len(sheet.shares), 2))
        self._why.setText(_("{share}, as in {years}", share=share, years=enumeration([e.label for e in sheet.past])))
        return True


def _without_cents(said: str) -> str:
    return re.sub(r"[.,]00(?!\d)", "", said)


def _noted(icon: str, title: QLabel, detail: QLabel) -> QWidget:
    return boxed(row((Picture(icon), Qt.AlignmentFlag.AlignTop), (column(title, detail, spacing=2), 1)))


class ComparedDialog(SheetDialog):
    """The members one by one, with what each pays under both scales."""

    def __init__(self, parent: QWidget, context: UiContext, sheet: ForecastSheet) -> None:
        found, self._currency = sheet.forecast, sheet.currency
        title = _("Who would pay what in {year}", year=found.tariff.label)
        super().__init__(
            parent, title, _("The same members, with the same headcounts, for a whole year."), size=QSize(1060, 660)
        )
        chips = (
            ("more", _("Pay more"), lambda each: each.change > 0),
            ("same", _("Pay the same"), lambda each: not each.change),
            ("less", _("Pay less"), lambda each: each.change < 0),
            ("moved", _("Change bracket"), lambda each: each.changes_bracket),
        )
        self.list = ListCard(
            self._columns(found),
            (("all", pgettext("debts", "All"), bool), *(chips if found.former else ())),
            hint=_("Member"),
            name=title,
            nothing=_("Nobody here"),
        )
        self._is_compared = found.former is not None
        self.list.table.notes = lambda rows: self.list.notes(*self._totals(rows))
        self.list.shown_changed.connect(lambda: self.list.footer.say(*self._totals(self.list.model.shown_rows())))
        self.list.choose("all")
        self.list.set_rows(found.rows)
        self.list.hide_unused(("more", "less", "moved") if found.former else ())
        self.body.addWidget(self.list, 1)
        self.add_button(_("Export"), icon="download", on=lambda: export_shown(context, self, list_of(self.list.table)))
        self.add_button(_("Print…"), icon="printer", on=lambda: print_shown(context, self, list_of(self.list.table)))
        self.add_button(_("Close"), "primary", on=self.reject)
        self.list.search.setFocus()

    def _totals(self, rows: Sequence[Compared]) -> tuple[str, ...]:
        after, change = (sum(amounts, ZERO) for amounts in ([e.price.amount for e in rows], [e.change for e in rows]))
        said = (members_text(len(rows)), money(after, self._currency))
        return (*said, change_text(change, self._currency)) if self._is_compared else said

    def _columns(self, found: Forecast) -> tuple[Column, ...]:
        code, former = self._currency, found.former
        before = Column(
            key="before",
            title=lambda: former.label if former else "",
            width=100,
            kind="amount",
            text=lambda each: short_money(each.before, code),
            value=lambda each: each.before,
        )
        change = Column(
            key="change",
            title=lambda: _("Difference"),
            width=104,
            kind="amount",
            value=lambda e: e.change,
            text=lambda each: signed_money(each.change, code) if each.change else "",
        )
        return (
            Column(
                key="name",
                title=lambda: _("Member"),
                sort=lambda each: each.member.sort_key,
                kind="strong",
                width=180,
                min_width=140,
                stretch=1,
            ),
            Column(
                key="headcount",
                title=lambda: _("Headcount"),
                value=lambda each: each.member.headcount,
                width=76,
                text=lambda each: "" if each.member.headcount is None else str(each.member.headcount),
                kind="number",
            ),
            Column(
                key="bracket",
                title=lambda: _("Bracket"),
                width=150,
                kind="muted",
                text=lambda each: bracket_text(each.price.line.bracket) or each.member.category,
                sort=lambda each: (each.member.category, each.price.line.from_headcount),
            ),
            Column(
                key="reduction",
                title=lambda: _("Reduction"),
                width=130,
                min_width=90,
                stretch=1,
                kind="muted",
                text=lambda each: each.price.reduction.name if each.price.reduction else "",
            ),
            *([before] if former else []),
            Column(
                key="after",
                title=lambda: found.tariff.label,
                width=100,
                kind="amount",
                text=lambda each: short_money(each.price.amount, code),
                value=lambda each: each.price.amount,
            ),
            *([change] if former else []),
        )
