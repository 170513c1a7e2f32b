"""Around the hours given: those that presences propose, the hourly rate, the papers."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from functools import partial
from pathlib import Path

from PySide6.QtWidgets import QWidget

from secretariat.base.dates import Tense
from secretariat.base.formats import duration, short_date
from secretariat.base.i18n import _, ngettext
from secretariat.base.money import currency
from secretariat.base.progress import Progress
from secretariat.bodies.commands import SetHourRate
from secretariat.bodies.phrases import rate_text
from secretariat.bodies.rows import HoursRow, HoursYear, Occasion
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.printing import Writer, preview_print
from secretariat.ui.widgets.basics import button, label
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.editor import Editor
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.plain import PlainMenu
from secretariat.ui.widgets.values import MoneyEdit

_LENGTHS = (*range(30, 240, 30), *range(240, 481, 60))  # minutes
_NAMED = 3


def _counted(occasion: Occasion, minutes: int) -> str:
    count = len(occasion.people)
    return ngettext(
        "{count} person × {length} = {time}",
        "{count} persons × {length} = {time}",
        count,
        length=duration(minutes),
        time=duration(count * minutes),
    )


class Proposal(ResultStrip):
    """The sittings whose time is not noted: all in one click, or one of them."""

    def __init__(self, context: UiContext) -> None:
        super().__init__("info")
        self._context, self._year = context, 0
        self._occasions: Sequence[Occasion] = ()
        self.one = button(_("One by one"), "link", compact=True, on=self.offer_each)
        self.all = button(_("Note them"), icon="check", compact=True, on=lambda: self._note(self._occasions))
        self.add_action(self.one)
        self.add_action(self.all)
        self.set_result("info", "")

    def show_occasions(self, year: int, occasions: Sequence[Occasion]) -> None:
        self._year, self._occasions = year, occasions
        minutes = sum(each.total_minutes for each in occasions)
        said = ngettext(
            "The presences of {count} sitting give {time} that are not noted.",
            "The presences of {count} sittings give {time} that are not noted.",
            sum(each.minutes > 0 for each in occasions),
            time=duration(minutes),
        )
        which = ""
        if not minutes:
            said = ngettext(
                "The length of {count} sitting is not known: choose it.",
                "The length of {count} sittings is not known: choose it for each.",
                len(occasions),
            )
            names = [f"{each.title} ({short_date(each.on)})" for each in occasions[:_NAMED]]
            which = ", ".join(names + ["…"] * (len(occasions) > _NAMED))
        self.set_result("info", said if occasions else "", which)
        self.one.setText(_("One by one") if minutes else _("Choose the length"))
        self.all.setVisible(minutes > 0)

    def offer_each(self) -> PlainMenu:
        """Each sitting with its computation; choosing one notes it. One whose length is not known offers lengths."""
        menu = PlainMenu(self)
        menu.aboutToHide.connect(menu.deleteLater)
        for each in self._occasions:
            counted = _counted(each, each.minutes) if each.minutes else _("length not known")
            entry = menu.addAction(" · ".join((short_date(each.on), each.title, counted)))
            if each.minutes:
                entry.triggered.connect(lambda _checked=False, each=each: self._note((each,)))
                continue
            lengths = PlainMenu(menu)
            for length in _LENGTHS:
                lengths.addAction(_counted(each, length), partial(self._note, (each,), length))
            entry.setMenu(lengths)
        menu.popup(self.one.mapToGlobal(self.one.rect().bottomLeft()))
        return menu

    def _note(self, occasions: Sequence[Occasion], length: int = 0) -> None:
        service, year, keys = self._context.opened.presence_hours, self._year, {each.key for each in occasions}
        act(self._context, lambda _progress: service.note(year, keys, length), owner=self)


class RateEditor(Editor):
    """Gives a ``SetHourRate``, below the rates that are known."""

    def __init__(self, context: UiContext) -> None:
        self.known, self.amount = label("", "", wrap=True), MoneyEdit()
        form = Form()
        form.add("since", _("From the day"), DateEdit(Tense.EITHER, today=context.today), 6, required=True)
        form.add("amount", _("An hour is worth"), self.amount, 6)
        form.add_widget(
            label(
                _(
                    "Time is valued at the rate of the day on which it was given. To take a rate of yours "
                    "away, give its day and no amount."
                ),
                "small",
                wrap=True,
            )
        )
        form.add_widget(self.known)
        super().__init__(
            form, lambda values: SetHourRate(**values), title=_("Hourly rate"), verb=_("Record"), drafts=context.drafts
        )

    def open_rates(self, found: HoursYear) -> None:
        self.amount.set_currency(currency(found.currency))
        self.known.setText("\n".join(rate_text(each, found.currency) for each in reversed(found.rates)))
        self.begin({"since": date(found.year, 1, 1), "amount": None}, draft_name="hour rate")


def papers_menu(context: UiContext, owner: QWidget, year: int, entry: HoursRow | None) -> PlainMenu:
    """The papers of a year; first those of the person of a line."""
    service, menu = context.opened.bodies, PlainMenu(owner)
    menu.aboutToHide.connect(menu.deleteLater)

    def offer(title: str, write: Writer) -> None:
        menu.addAction(
            title,
            lambda: preview_print(context, owner, write, title=title, waiting=title, file_name=f"{title} {year}.pdf"),
        )

    def each(target: Path, progress: Progress, person_id: int | None = None, is_attestation: bool = False) -> int:
        return service.print_hours(target, year, progress, person_id=person_id, is_attestation=is_attestation)

    if entry is not None:
        offer(_("Sheet to sign: {name}", name=entry.person), partial(each, person_id=entry.person_id))
        offer(
            _("Attestation: {name}", name=entry.person), partial(each, person_id=entry.person_id, is_attestation=True)
        )
        menu.addSeparator()
    offer(_("Sheets to sign, one for each person"), each)
    offer(_("Attestations of volunteering"), partial(each, is_attestation=True))
    offer(_("Annex of the accounts"), lambda target, _progress: service.print_hours_annex(target, year))
    return menu
