"""Offer to record the attendance at meetings as volunteer hours."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_duration, format_short_date
from secretariat.core.roles import Permission
from secretariat.features.volunteering.rows import VolunteerOccasion
from secretariat.features.volunteering.service import VolunteeringService
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.result_strip import ResultStrip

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
        self._context = context
        self._year = 0  # set with the occasions by ``show_occasions``
        self._occasions: Sequence[VolunteerOccasion] = ()
        self._is_allowed = True
        self.choose_button = button(_("Choose meetings"), "link", compact=True, on=self.show_occasions_menu)
        self.record_all_button = button(
            _("Record these hours"),
            icon="check",
            compact=True,
            on=lambda: self._record_hours(self._occasions),
            needs=Permission.COMMON,
        )
        self.add_action(self.choose_button)
        self.add_action(self.record_all_button)
        self.set_result("info", "")

    def show_occasions(self, year: int, occasions: Sequence[VolunteerOccasion]) -> None:
        """Show the meetings whose attendance is not yet recorded as hours, in the season that starts in ``year``."""
        self._year = year
        self._occasions = occasions
        minutes = sum(occasion.total_minutes for occasion in occasions)
        message = ngettext(
            "Attendance at {count} meeting adds {time} of volunteering to record.",
            "Attendance at {count} meetings adds {time} of volunteering to record.",
            sum(occasion.minutes > 0 for occasion in occasions),
            time=format_duration(minutes),
        )
        details = ""

        if not minutes:
            message = ngettext(
                "The duration of {count} meeting is unknown. Choose it to count the hours.",
                "The duration of {count} meetings is unknown. Choose it to count the hours.",
                len(occasions),
            )
            names = [f"{occasion.title} ({format_short_date(occasion.on)})" for occasion in occasions[:_MAX_NAMES]]
            if len(occasions) > _MAX_NAMES:
                names.append("…")
            details = ", ".join(names)

        self.set_result("info", message if occasions else "", details)
        self.choose_button.setText(_("Choose meetings") if minutes else _("Choose the duration"))
        self.record_all_button.setVisible(minutes > 0)
        self.set_allowed(self._is_allowed)

    def set_allowed(self, is_allowed: bool) -> None:
        """Keep the strip hidden, or let it show when it has meetings to offer."""
        self._is_allowed = is_allowed
        self.setVisible(is_allowed and bool(self._occasions))

    @needs(Permission.COMMON)
    def show_occasions_menu(self) -> PlainMenu:
        """Show and return a menu for recording one meeting's hours, with a submenu if its length is unknown."""
        menu = PlainMenu(self)
        menu.aboutToHide.connect(menu.deleteLater)
        for occasion in self._occasions:
            counted = _format_calculation(occasion, occasion.minutes) if occasion.minutes else _("duration unknown")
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

    @needs(Permission.COMMON)
    def _record_hours(self, occasions: Sequence[VolunteerOccasion], length: int = 0) -> None:
        service = self._context.opened.service(VolunteeringService)
        year = self._year
        keys = {occasion.key for occasion in occasions}
        act(self._context, lambda _progress: service.record_hours(year, keys, length), owner=self)
