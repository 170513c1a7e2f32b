"""Add or correct, in minutes, who attended and when: arrivals, departures and observers."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from typing import Any

from secretariat.core.i18n import N_, _
from secretariat.core.name_matching import NameChoice
from secretariat.features.meetings.commands import RecordPresence
from secretariat.features.meetings.minutes.commands import (
    CorrectMovement,
)
from secretariat.features.meetings.rules.presence import MovementKind, ParticipationMode
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.minutes.minutes_location import MinutesLocation
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.name_picker import NamePicker

_ARRIVES_IN_ROOM = ParticipationMode.ROOM.value

_ARRIVES_BY_VIDEO = ParticipationMode.REMOTE.value

_LEAVES = "left"

_MOVEMENT_OPTIONS = {
    _ARRIVES_IN_ROOM: (MovementKind.ARRIVED, ParticipationMode.ROOM, N_("Arrives in the room")),
    _ARRIVES_BY_VIDEO: (MovementKind.ARRIVED, ParticipationMode.REMOTE, N_("Arrives by video")),
    _LEAVES: (MovementKind.LEFT, ParticipationMode.ROOM, N_("Leaves the meeting")),
}


def open_movement_dialog(location: MinutesLocation, movement_id: int | None = None) -> FactDialog:
    """Open a dialog to add a forgotten arrival or departure, or to correct ``movement_id``."""
    detail = location.page.live_meeting
    minutes = location.context.opened.minutes
    existing = next((movement for movement in detail.movements if movement.id == movement_id), None)
    people = [
        NameChoice(
            elector.party_id,
            elector.name,
            f"{elector.name} ({elector.representative})" if elector.representative else elector.name,
            elector.number,
            (elector.representative,),
        )
        for elector in detail.electors
    ]

    dialog = location.build_dialog(_("Arrival or departure"), _("The quorum of later votes will be recalculated."), 340)
    name_field = NamePicker(people, unknown=N_("Nobody on the roll has this name."))
    movement_field = ComboField([(key, _(text)) for key, (_kind, _mode, text) in _MOVEMENT_OPTIONS.items()])
    dialog.form.add("who", _("Who"), name_field, required=True)
    dialog.form.add("step", _("What happened"), movement_field, 7)
    dialog.form.add_time("at", _("Time"), span=5, required=True)

    def preselect_movement() -> None:
        party_id = name_field.known_value() if existing is None else None
        if party_id is not None:
            snapshot = detail.snapshot(location.at)
            is_present = party_id in snapshot.present or party_id in snapshot.guests
            movement_field.set_value(_LEAVES if is_present else _ARRIVES_IN_ROOM)

    def build_command(values: dict[str, Any]) -> CorrectMovement:
        kind, mode, _text = _MOVEMENT_OPTIONS[values["step"]]
        return CorrectMovement(
            meeting_id=location.meeting_id,
            party_id=values["who"],
            kind=kind,
            mode=mode,
            movement_id=movement_id,
            at=location.to_instant(values["at"], existing.at if existing else None),
            spot=None if existing else location.spot,
        )

    values: dict[str, Any] = {
        "at": location.to_local_time(existing.at if existing else location.at),
        "step": _ARRIVES_IN_ROOM,
    }
    if existing is not None:
        name_field.add_choice(NameChoice(existing.party_id, existing.name))
        values["who"] = existing.party_id
        values["step"] = _LEAVES if existing.kind is MovementKind.LEFT else existing.mode.value
        location.watch(dialog, lambda page: [row for row in page.live_meeting.movements if row.id == movement_id])
        dialog.add_secondary_action(_("Delete from the minutes"), partial(minutes.remove_movement, existing.id))

    name_field.textChanged.connect(preselect_movement)
    return dialog.open_with(
        location.build_draft_name("movement", movement_id),
        values,
        build_command,
        minutes.correct_movement,
        "at" if existing else "who",
    )


def open_missed_checkin_dialog(location: MinutesLocation) -> FactDialog:
    """Open a dialog to add a person who was present from the opening but was not checked in."""
    return open_movement_dialog(replace(location, at=location.page.live_meeting.opened_at or location.at, spot=None))


def open_observer_dialog(location: MinutesLocation) -> FactDialog:
    """Open a dialog to add a person who attended without being on the roll."""
    dialog = location.build_dialog(
        _("Observer"),
        _("An observer is named in the minutes, does not vote and does not count towards the quorum."),
        340,
    )
    dialog.form.add_text("name", _("Name"), required=True)
    dialog.form.add_text("title", _("Position"), span=6)
    if location.context.member_kind.has_organisations:
        dialog.form.add_text("organisation", _("Organisation"), span=6)

    def build_command(values: dict[str, Any]) -> RecordPresence:
        return RecordPresence(meeting_id=location.meeting_id, presence=AttendanceStatus.PRESENT, **values)

    return dialog.open_with(
        location.build_draft_name("observer"), {}, build_command, location.context.opened.meetings.record_presence
    )
