"""Open the dialogs that add or correct arrivals, pauses, notes, officers, observers and annexes in minutes."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import datetime, time
from functools import partial
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.date_parsing import DateTense, find_nearest_datetime
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_date
from secretariat.core.name_matching import NameChoice
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import name_key
from secretariat.db.attachments import read_attachment_file
from secretariat.db.version_conflicts import check_value_unchanged
from secretariat.features.meetings.commands import RecordPresence
from secretariat.features.meetings.live_meeting.commands import TakeNote
from secretariat.features.meetings.minutes.commands import (
    AddAnnex,
    CorrectMovement,
    CorrectOpening,
    CorrectPause,
    CorrectSendingDates,
    RecordExternalConvocation,
)
from secretariat.features.meetings.minutes.rows import (
    TITLE_AND_PLACE_FIELDS,
    MinutesEditorData,
    can_correct_date,
    get_opening_values,
)
from secretariat.features.meetings.minutes.rules.meeting_facts import AnnexFact
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules.convocation import CONVOCATION_WAYS, VERBAL_CONVOCATION
from secretariat.features.meetings.rules.minutes_structure import MinutesPosition
from secretariat.features.meetings.rules.presence import MovementKind, ParticipationMode
from secretariat.features.meetings.rules.states import HELD_MEETING_STATES, AttendanceStatus
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.minutes.postponement_fields import PostponementFields
from secretariat.features.members.rules.members import Channel
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.name_picker import NamePicker, build_text_picker

_MOVEMENT_OPTIONS = {
    "room": (MovementKind.ARRIVED, ParticipationMode.ROOM, N_("Arrives in the room")),
    "remote": (MovementKind.ARRIVED, ParticipationMode.REMOTE, N_("Arrives by video")),
    "left": (MovementKind.LEFT, ParticipationMode.ROOM, N_("Leaves the meeting")),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesLocation:
    """Describe the cursor's location in the minutes for the fact dialogs.

    ``at`` is the instant just after the preceding fact, and ``item_id`` is the enclosing agenda item.
    """

    context: UiContext
    parent: QWidget
    page: MinutesEditorData
    at: datetime
    item_id: int | None
    spot: MinutesPosition | None

    @property
    def meeting_id(self) -> int:
        return self.page.live_meeting.meeting.id

    def to_local_time(self, at: datetime | None) -> time | None:
        """Convert an instant to the time of day in the meeting's time zone, truncated to the minute."""
        if at is None:
            return None
        return at.astimezone(ZoneInfo(self.page.facts.time_zone)).time().replace(second=0, microsecond=0)

    def to_instant(self, hour: time, near: datetime | None = None) -> datetime:
        """Convert a local time of day to the instant closest to ``near``, by default to this location's instant."""
        return find_nearest_datetime(hour, (near or self.at).astimezone(ZoneInfo(self.page.facts.time_zone)))

    def build_dialog(self, title: str, subtitle: str = "", height: int = 300) -> FactDialog:
        return FactDialog(self.context, self.parent, title, subtitle, height=height)

    def watch(self, dialog: FactDialog, read: Callable[[MinutesEditorData], object]) -> None:
        """Make a dialog refuse to save if someone else has changed the fact that ``read`` picks from the page."""
        shown = (read(self.page),)
        minutes = self.context.opened.minutes
        dialog.check_unchanged = lambda: check_value_unchanged(shown, (read(minutes.page(self.meeting_id)),))

    def build_draft_name(self, kind: str, number: int | None = None) -> str:
        """Return the name under which the unsaved input of a fact dialog is stored."""
        return f"fact:{self.meeting_id}:{kind}:{number or 0}"

    def build_person_field(self) -> QLineEdit:
        """Build a text field that completes the names of the meeting's possible speakers."""
        return build_text_picker(speaker.name for speaker in self.page.speakers.all)

    def resolve_full_name(self, key: str, typed: str) -> str:
        """Expand a single word to the full name of the only matching speaker, e.g. « morel » to Camille Morel.

        Other input is returned unchanged. Raises ``ValidationError`` on field ``key`` unless exactly one speaker
        matches.
        """
        if not typed or len(typed.split()) > 1:
            return typed
        names = [speaker.name for speaker in self.page.speakers.all if name_key(typed) in speaker.search_words]
        if len(names) != 1:
            raise ValidationError({key: UserError(N_("Enter the first and last name."))})
        return names[0]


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
            movement_field.set_value("left" if is_present else "room")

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

    values: dict[str, Any] = {"at": location.to_local_time(existing.at if existing else location.at), "step": "room"}
    if existing is not None:
        name_field.add_choice(NameChoice(existing.party_id, existing.name))
        values["who"] = existing.party_id
        values["step"] = "left" if existing.kind is MovementKind.LEFT else existing.mode.value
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


def open_pause_dialog(location: MinutesLocation, pause_id: int | None = None) -> FactDialog:
    """Open a dialog to add a forgotten suspension of the meeting, or to correct ``pause_id``."""
    minutes = location.context.opened.minutes
    existing = next((pause for pause in location.page.live_meeting.pauses if pause.id == pause_id), None)
    start = existing.from_at if existing else location.at
    end = existing.to_at if existing else None

    dialog = location.build_dialog(_("Suspension"), height=260)
    dialog.form.add_time("from_at", _("Suspended at"), span=6, required=True)
    dialog.form.add_time("to_at", _("Resumed at"), span=6, required=True)
    if existing is not None:
        location.watch(dialog, lambda page: [row for row in page.live_meeting.pauses if row.id == pause_id])
        dialog.add_secondary_action(_("Delete from the minutes"), partial(minutes.remove_pause, existing.id))

    def build_command(values: dict[str, Any]) -> CorrectPause:
        return CorrectPause(
            meeting_id=location.meeting_id,
            pause_id=pause_id,
            spot=None if existing else location.spot,
            from_at=location.to_instant(values["from_at"], start),
            to_at=location.to_instant(values["to_at"], end or start),
        )

    values = {"from_at": location.to_local_time(start), "to_at": location.to_local_time(end)}
    return dialog.open_with(location.build_draft_name("pause", pause_id), values, build_command, minutes.correct_pause)


def open_note_dialog(location: MinutesLocation, note_id: int) -> FactDialog:
    """Open a dialog to edit or remove a note taken during the meeting."""
    minutes = location.context.opened.minutes
    note = next(candidate for candidate in location.page.live_meeting.notes if candidate.id == note_id)
    dialog = location.build_dialog(_("Note for the minutes"))
    dialog.form.add_paragraphs("text", _("Text"), required=True)
    dialog.add_secondary_action(_("Remove the note"), partial(minutes.delete_note, note_id))

    def build_command(values: dict[str, Any]) -> TakeNote:
        return TakeNote(meeting_id=location.meeting_id, note_id=note_id, text=values["text"], version=note.version)

    return dialog.open_with(
        location.build_draft_name("note", note_id), {"text": note.text}, build_command, minutes.correct_note
    )


def open_opening_dialog(location: MinutesLocation, focus_key: str = "") -> FactDialog:
    """Open a dialog to correct the meeting's officers, title, place, and opening and closing times."""
    facts = location.page.facts
    detail = location.page.live_meeting
    initial_values = get_opening_values(facts, detail)
    is_closed = detail.closed_at is not None
    # Until the meeting is held, its own form changes what the convocation announces.
    is_held = detail.meeting.state in HELD_MEETING_STATES
    has_date = can_correct_date(detail.meeting)

    hint = "" if has_date else _("To change the date, choose “Edit the meeting” on the meeting’s page.")
    dialog = location.build_dialog(_("Officers, place and times"), hint, height=540 if is_held else 420)
    form = dialog.form
    form.add("chaired_by", _("Chair of the meeting"), location.build_person_field(), 6)
    form.add("secretary", _("Secretary of the meeting"), location.build_person_field(), 6)
    form.add_text("tellers", _("Tellers"), span=6 if has_date else 12)
    if has_date:
        day = DateEdit(DateTense.PAST, today=location.context.today)
        form.add("held_on", _("Date of the meeting"), day, 6, required=True)

    form.add_text("room", _("Room"), span=6)
    if is_closed or (detail.opened_at is None and (is_held or not detail.meeting.issued_count)):
        form.add_time("opened_at", _("Opened at"), span=3, required=is_closed)
    if is_closed or detail.opened_at is None:
        form.add_time("closed_at", _("Closed at"), span=3, required=is_closed)
    if is_held:
        form.add_text("street", _("Address"), span=6)
        form.add_text("postcode", _("Postcode"), span=3)
        form.add_text("city", _("Town"), span=3)
        form.add_text("title", _("Title"))

    def build_command(values: dict[str, Any]) -> CorrectOpening:
        hours = None
        if detail.opened_at is None:
            hours = (values.get("opened_at", detail.meeting.starts), values["closed_at"])
        return CorrectOpening(
            meeting_id=location.meeting_id,
            tellers=values.get("tellers", ""),
            **{name: values.get(name) for name in TITLE_AND_PLACE_FIELDS},
            chaired_by=location.resolve_full_name("chaired_by", values["chaired_by"]),
            secretary=location.resolve_full_name("secretary", values["secretary"]),
            held_on=values.get("held_on"),
            hours=hours,
            opened_at=location.to_instant(values["opened_at"], detail.opened_at) if is_closed else None,
            closed_at=location.to_instant(values["closed_at"], detail.closed_at) if is_closed else None,
            over=initial_values,
        )

    values = initial_values
    if not initial_values["chaired_by"]:
        proposed = {key: name for key, name in location.page.usual_officers.items() if not initial_values[key]}
        values = initial_values | proposed
    return dialog.open_with(
        location.build_draft_name("opening"),
        values,
        build_command,
        location.context.opened.minutes.correct_opening,
        focus_key if focus_key in form.fields else "",
    )


def open_convocation_dialog(context: UiContext, parent: QWidget, meeting: MeetingDetail) -> FactDialog:
    """Open a dialog to record or correct when and how a meeting was convened outside this program."""
    dialog = FactDialog(context, parent, _("Convocation"), meeting.title, height=380)
    options = [(way, _(text)) for way, text in CONVOCATION_WAYS.items()]
    sent_on = DateEdit(DateTense.PAST, today=context.today)
    dialog.form.add("sent_on", _("Convocation sent on"), sent_on, 6, required=meeting.held_on > meeting.today)
    dialog.form.add("way", _("Sending method"), ComboField([(None, _("To be chosen")), *options]), 6)
    former_dates = PostponementFields(dialog.form, meeting)

    def build_command(values: dict[str, Any]) -> RecordExternalConvocation:
        if values["way"] is None:
            raise ValidationError({"way": UserError(N_("Choose how the convocation was sent."))})
        return RecordExternalConvocation(
            meeting_id=meeting.id,
            sent_on=values["sent_on"],
            channel=None if values["way"] == VERBAL_CONVOCATION else Channel(values["way"]),
            postponements=former_dates.read_rows(values),
        )

    dialog.open_with(
        f"fact:{meeting.id}:convocation:0",
        {"sent_on": meeting.convened_on, "way": meeting.convened_way or None, **former_dates.initial_values},
        build_command,
        context.opened.minutes.record_external_convocation,
        "way" if meeting.convened_on and not meeting.convened_way else "sent_on",
    )
    former_dates.show_filled()
    return dialog


def correct_convocation(location: MinutesLocation) -> FactDialog:
    """Open the convocation dialog from the minutes."""
    meeting = location.page.live_meeting.meeting
    if meeting.manual_sendings or meeting.last_sent_on:
        return _open_sending_dates_dialog(location)
    return open_convocation_dialog(location.context, location.parent, meeting)


def _open_sending_dates_dialog(location: MinutesLocation) -> FactDialog:
    meeting = location.page.live_meeting.meeting
    sendings = {f"sent_on_{rank}": sending for rank, sending in enumerate(meeting.manual_sendings)}
    subtitle = meeting.title if sendings else _("The date of e-mails sent by the program cannot be changed.")
    dialog = location.build_dialog(_("Convocation"), subtitle, 380)
    location.watch(dialog, lambda page: page.live_meeting.meeting.manual_sendings)

    prepared_at = {mailing.id: location.context.to_local_time(mailing.created_at) for mailing in meeting.mailings}
    for key, sending in sendings.items():
        title = _(
            "Convocations of {date}: day sent {way}",
            date=format_date(prepared_at[sending.mailing_id].date()),
            way=_(CONVOCATION_WAYS[sending.channel.value]),
        )
        dialog.form.add(key, title, DateEdit(DateTense.PAST, today=location.context.today), required=True)
    former_dates = PostponementFields(dialog.form, meeting)

    def build_command(values: dict[str, Any]) -> CorrectSendingDates:
        days = {sending: values[key] for key, sending in sendings.items()}
        return CorrectSendingDates(meeting_id=meeting.id, days=days, postponements=former_dates.read_rows(values))

    dialog.open_with(
        location.build_draft_name("sending"),
        {key: sending.sent_on for key, sending in sendings.items()} | former_dates.initial_values,
        build_command,
        location.context.opened.minutes.correct_sending_dates,
        next(iter(sendings), ""),
    )
    former_dates.show_filled()
    return dialog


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


def open_annex_dialog(location: MinutesLocation) -> FactDialog | None:
    """Open a dialog to annex one of the meeting's documents, or another file, to the minutes.

    If no document is left to annex, ask for a file directly and return None.
    """
    app = location.context.opened
    annexed_digests = {annex.digest for annex in location.page.facts.annexes}
    documents = {
        document.id: document
        for document in location.page.live_meeting.meeting.documents
        if document.digest and document.digest not in annexed_digests
    }
    if not documents:
        _annex_file(location)
        return None

    dialog = location.build_dialog(_("Annex"), height=260)
    dialog.form.add(
        "document", _("Document"), ComboField([(document.id, document.title) for document in documents.values()])
    )

    def choose_other_file() -> None:
        dialog.reject()
        _annex_file(location)

    def add(document_id: int) -> None:
        document = documents[document_id]
        app.minutes.add_annex(
            AddAnnex(
                meeting_id=location.meeting_id,
                title=document.title,
                file_name=document.file_name,
                spot=location.spot,
                content=app.meetings.document_content(document.digest or ""),
            )
        )

    dialog.footer.insertWidget(
        0, dialog.add_button(_("Choose another file…"), "quiet", icon="folder", on=choose_other_file)
    )
    return dialog.open_with(location.build_draft_name("annex"), {}, lambda values: values["document"], add)


def _annex_file(location: MinutesLocation) -> None:
    path: Path | None = location.context.ask_open(location.parent, _("Attach a file"), [(_("All files"), "*")])
    if path is None:
        return

    def work(progress: Progress) -> int:
        content = read_attachment_file(path, progress)
        title = path.stem.replace("_", " ").strip() or path.name
        return location.context.opened.minutes.add_annex(
            AddAnnex(
                meeting_id=location.meeting_id, title=title, file_name=path.name, content=content, spot=location.spot
            )
        )

    act(location.context, work, owner=location.parent)


def open_annex_title_dialog(location: MinutesLocation, annex: AnnexFact) -> FactDialog:
    """Open a dialog to rename or remove an annex."""
    minutes = location.context.opened.minutes
    dialog = location.build_dialog(_("Annex"), annex.file_name, 270)
    dialog.form.add_text("title", _("Title"), required=True)
    dialog.add_secondary_action(_("Remove the annex"), partial(minutes.remove_annex, annex.id))
    rename: Callable[[str], None] = partial(minutes.rename_annex, annex.id)
    return dialog.open_with(
        location.build_draft_name("annex", annex.id), {"title": annex.title}, lambda values: values["title"], rename
    )
