"""The place of an event in its form: rooms that were used are offered, and bring their address and their seats."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QLineEdit

from secretariat.base.text import bare
from secretariat.events.rows.kinds import RoomRow
from secretariat.ui.widgets.completion import completion
from secretariat.ui.widgets.form import Form


class RoomField(QObject):
    """Fills the fields that are empty, or that still say what the room before brought; never what somebody typed."""

    def __init__(self, form: Form) -> None:
        super().__init__(form)
        self._form = form
        self._rooms: tuple[RoomRow, ...] = ()
        self._brought: dict[str, str] = {}
        self._field("place").textEdited.connect(self._follow)

    def offer(self, rooms: Sequence[RoomRow]) -> None:
        """The rooms to choose from, the most used first; once the form shows its event."""
        place = self._field("place")
        if tuple(rooms) != self._rooms:
            self._rooms = tuple(rooms)
            completer = completion([*dict.fromkeys(room.name for room in rooms)], place, place.accessibleName())
            place.setCompleter(completer)  # the field deletes the one before
            completer.activated[str].connect(self._follow)  # type: ignore[index]
        self._brought = _of(self._named(place.text()))

    def _field(self, key: str) -> QLineEdit:
        control = self._form.fields[key].control
        assert isinstance(control, QLineEdit)
        return control

    def _named(self, name: str) -> RoomRow | None:
        """Of two rooms of one name, that of the town in the form."""
        town = bare(self._field("city").text())
        named = [room for room in self._rooms if bare(room.name) == bare(name)]
        return next((room for room in named if bare(room.city) == town), next(iter(named), None))

    def _follow(self, name: str) -> None:
        room = self._named(name)
        if room is None:
            return
        brought = _of(room)
        for key, text in brought.items():
            if self._field(key).text() in ("", self._brought.get(key)):
                self._field(key).setText(text)
        self._brought = brought
        self._form.validate("place")
        self._form.changed.emit("place")


def _of(room: RoomRow | None) -> dict[str, str]:
    if room is None:
        return {}
    return {"address": room.address, "postcode": room.postcode, "city": room.city, "capacity": str(room.places or "")}
