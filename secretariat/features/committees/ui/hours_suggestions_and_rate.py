"""Provide the volunteer hours suggestions from attendance, the hourly rate editor and the print menu."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from functools import partial
from pathlib import Path

from PySide6.QtWidgets import QWidget

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_duration, format_short_date
from secretariat.core.money import get_currency
from secretariat.core.progress import Progress
from secretariat.features.committees.commands import SetHourRate
from secretariat.features.committees.rows import AnnualVolunteerHours, HoursRow, VolunteerOccasion
from secretariat.features.committees.volunteer_hours_text import format_hourly_rate
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.pdf_preview_and_printing import PdfWriteFunction, preview_print
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import button, label
from secretariat.ui.widgets.count_and_money_fields import MoneyEdit
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip
from secretariat.ui.widgets.record_editor import RecordEditor
from secretariat.ui.widgets.validated_form_grid import FormWidget

_LENGTHS = (*range(30, 240, 30), *range(240, 481, 60))  # minutes
_MAX_NAMES = 3


def _format_calculation(occasion: VolunteerOccasion, minutes: int) -> str:
    count = len(occasion.people)
    return ngettext(
        "{count} person × {length} = {time}",
        "{count} persons × {length} = {time}",
        count,
        length=format_duration(minutes),
        time=format_duration(count * minutes),
    )


class HoursSuggestionStrip(ResultStrip):
    """Offer to record meeting attendance as volunteer hours, for all meetings or one at a time."""

    def __init__(self, context: UiContext) -> None:
        super().__init__("info")
        self._context, self._year = context, 0
        self._occasions: Sequence[VolunteerOccasion] = ()
        self.choose_button = button(_("One by one"), "link", compact=True, on=self.show_occasions_menu)
        self.record_all_button = button(
            _("Note them"), icon="check", compact=True, on=lambda: self._record_hours(self._occasions)
        )
        self.add_action(self.choose_button)
        self.add_action(self.record_all_button)
        self.set_result("info", "")

    def show_occasions(self, year: int, occasions: Sequence[VolunteerOccasion]) -> None:
        """Show the meetings of a year whose attendance is not yet recorded as hours."""
        self._year, self._occasions = year, occasions
        minutes = sum(occasion.total_minutes for occasion in occasions)
        message = ngettext(
            "The presences of {count} sitting give {time} that are not noted.",
            "The presences of {count} sittings give {time} that are not noted.",
            sum(occasion.minutes > 0 for occasion in occasions),
            time=format_duration(minutes),
        )
        details = ""
        if not minutes:
            message = ngettext(
                "The length of {count} sitting is not known: choose it.",
                "The length of {count} sittings is not known: choose it for each.",
                len(occasions),
            )
            names = [f"{occasion.title} ({format_short_date(occasion.on)})" for occasion in occasions[:_MAX_NAMES]]
            details = ", ".join(names + ["…"] * (len(occasions) > _MAX_NAMES))
        self.set_result("info", message if occasions else "", details)
        self.choose_button.setText(_("One by one") if minutes else _("Choose the length"))
        self.record_all_button.setVisible(minutes > 0)

    def show_occasions_menu(self) -> PlainMenu:
        """Show and return a menu for recording one meeting's hours, with a submenu if its length is unknown."""
        menu = PlainMenu(self)
        menu.aboutToHide.connect(menu.deleteLater)
        for occasion in self._occasions:
            counted = _format_calculation(occasion, occasion.minutes) if occasion.minutes else _("length not known")
            entry = menu.addAction(" · ".join((format_short_date(occasion.on), occasion.title, counted)))
            if occasion.minutes:
                entry.triggered.connect(lambda _checked=False, occasion=occasion: self._record_hours((occasion,)))
                continue
            lengths = PlainMenu(menu)
            for length in _LENGTHS:
                lengths.addAction(
                    _format_calculation(occasion, length), partial(self._record_hours, (occasion,), length)
                )
            entry.setMenu(lengths)
        menu.popup(self.choose_button.mapToGlobal(self.choose_button.rect().bottomLeft()))
        return menu

    def _record_hours(self, occasions: Sequence[VolunteerOccasion], length: int = 0) -> None:
        service, year, keys = self._context.opened.presence_hours, self._year, {occasion.key for occasion in occasions}
        act(self._context, lambda _progress: service.record_hours(year, keys, length), owner=self)


class RateEditor(RecordEditor):
    """List the hourly rates and produce a ``SetHourRate`` command."""

    def __init__(self, context: UiContext) -> None:
        self.rates_label, self.amount = label("", "", wrap=True), MoneyEdit()
        form = FormWidget()
        form.add("since", _("From the day"), DateEdit(DateTense.EITHER, today=context.today), 6, required=True)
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
        form.add_widget(self.rates_label)
        super().__init__(
            form, lambda values: SetHourRate(**values), title=_("Hourly rate"), verb=_("Record"), drafts=context.drafts
        )

    def open_rates(self, year_hours: AnnualVolunteerHours) -> None:
        """Open the form with the existing rates, proposing 1 January of the year as the start date."""
        self.amount.set_currency(get_currency(year_hours.currency))
        self.rates_label.setText(
            "\n".join(format_hourly_rate(rate, year_hours.currency) for rate in reversed(year_hours.rates))
        )
        self.begin({"since": date(year_hours.year, 1, 1), "amount": None}, draft_name="hour rate")


def build_hours_documents_menu(context: UiContext, owner: QWidget, year: int, entry: HoursRow | None) -> PlainMenu:
    """Build the print menu for a year's volunteer documents, starting with those of the entry's person."""
    service, menu = context.opened.committees, PlainMenu(owner)
    menu.aboutToHide.connect(menu.deleteLater)

    def add_entry(title: str, write: PdfWriteFunction) -> None:
        menu.addAction(
            title,
            lambda: preview_print(
                context, owner, write, title=title, progress_title=title, file_name=f"{title} {year}.pdf"
            ),
        )

    def write_hours(
        target: Path, progress: Progress, person_id: int | None = None, is_attestation: bool = False
    ) -> int:
        return service.print_hours(target, year, progress, person_id=person_id, is_attestation=is_attestation)

    if entry is not None:
        add_entry(_("Sheet to sign: {name}", name=entry.person), partial(write_hours, person_id=entry.person_id))
        add_entry(
            _("Attestation: {name}", name=entry.person),
            partial(write_hours, person_id=entry.person_id, is_attestation=True),
        )
        menu.addSeparator()
    add_entry(_("Sheets to sign, one for each person"), write_hours)
    add_entry(_("Attestations of volunteering"), partial(write_hours, is_attestation=True))
    add_entry(_("Annex of the accounts"), lambda target, _progress: service.print_hours_annex(target, year))
    return menu
