"""Complete the address and the capacity of a venue that was used before."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QLineEdit

from secretariat.core.text_normalization import name_key
from secretariat.features.events.rows.events import (
    VenueRow,
)
from secretariat.ui.widgets.autocomplete import make_completer
from secretariat.ui.widgets.validated_form_grid import FormWidget


class VenueAutofill(QObject):
    """Fill the venue fields that are empty or were filled automatically, never typed ones."""

    def __init__(self, form: FormWidget) -> None:
        super().__init__(form)
        self._form = form
        self._venues: tuple[VenueRow, ...] = ()
        self._autofilled: dict[str, str] = {}
        self._field("place").textEdited.connect(self._on_venue_changed)

    def set_venues(self, venues: Sequence[VenueRow]) -> None:
        """Set the venues to suggest, most used first. Call it after the form is filled."""
        place_field = self._field("place")
        if tuple(venues) != self._venues:
            self._venues = tuple(venues)
            completer = make_completer(
                [*dict.fromkeys(venue.name for venue in venues)], place_field, place_field.accessibleName()
            )
            place_field.setCompleter(completer)  # the field deletes its previous completer
            completer.activated[str].connect(self._on_venue_changed)  # type: ignore[index]
        self._autofilled = _get_field_values(self._find_venue(place_field.text()))

    def _field(self, key: str) -> QLineEdit:
        control = self._form.fields[key].control
        assert isinstance(control, QLineEdit)
        return control

    def _find_venue(self, name: str) -> VenueRow | None:
        """Return the venue with this name, preferring the one in the form's town."""
        town = name_key(self._field("city").text())
        named = [venue for venue in self._venues if name_key(venue.name) == name_key(name)]
        in_town = [venue for venue in named if name_key(venue.city) == town]
        return next(iter(in_town or named), None)

    def _on_venue_changed(self, name: str) -> None:
        venue = self._find_venue(name)
        if venue is None:
            return
        values = _get_field_values(venue)
        for key, text in values.items():
            if self._field(key).text() in ("", self._autofilled.get(key)):
                self._field(key).setText(text)
        self._autofilled = values
        self._form.validate("place")
        self._form.changed.emit("place")


def _get_field_values(venue: VenueRow | None) -> dict[str, str]:
    if venue is None:
        return {}
    return {
        "address": venue.address,
        "postcode": venue.postcode,
        "city": venue.city,
        "capacity": str(venue.capacity or ""),
    }
