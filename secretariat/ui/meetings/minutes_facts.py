"""« Corriger dans la séance » and « Ajouter ici »: who came and left, pauses, notes, officers, observers, annexes."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import datetime, time
from functools import partial
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

from PySide6.QtWidgets import QLineEdit, QPlainTextEdit, QWidget

from secretariat.base.dates import Tense, nearest_hour
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.i18n import N_, _
from secretariat.base.progress import Progress
from secretariat.base.text import bare
from secretariat.meetings.commands import RecordPresence
from secretariat.meetings.rules import Presence
from secretariat.meetings.sitting.commands import TakeNote
from secretariat.meetings.sitting.rules import Mode, MovementKind
from secretariat.meetings.writing.commands import (
    AddAnnex,
    CorrectMovement,
    CorrectOpening,
    CorrectPause,
    TellConvocation,
)
from secretariat.meetings.writing.rows import MinutesPage, opening_of
from secretariat.meetings.writing.rules.entries import Spot
from secretariat.meetings.writing.rules.facts import AnnexFact
from secretariat.meetings.writing.rules.opening import BY_MOUTH, CHANNELS
from secretariat.members.rules import Channel
from secretariat.store.attachments import read_attached
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.meetings.minutes_dialog import FactDialog
from secretariat.ui.widgets.completion import completion
from secretariat.ui.widgets.dates import DateEdit, TimeEdit
from secretariat.ui.widgets.fields import ComboField

_STEPS = {
    "room": (MovementKind.ARRIVED, Mode.ROOM, N_("Arrives in the room")),
    "remote": (MovementKind.ARRIVED, Mode.REMOTE, N_("Arrives by video")),
    "left": (MovementKind.LEFT, Mode.ROOM, N_("Leaves the sitting")),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Here:
    """The place of the cursor in the minutes: ``at`` is just after the last fact before it, under ``item_id``."""

    context: UiContext
    parent: QWidget
    page: MinutesPage
    at: datetime
    item_id: int | None
    spot: Spot | None

    @property
    def meeting_id(self) -> int:
        return self.page.sitting.meeting.id

    def hour(self, at: datetime | None) -> time | None:
        """An instant on the clock of the meeting."""
        return (
            at.astimezone(ZoneInfo(self.page.facts.time_zone)).time().replace(second=0, microsecond=0) if at else None
        )

    def instant(self, hour: time, near: datetime | None = None) -> datetime:
        """When the clock showed an hour, around this place or another instant."""
        return nearest_hour(hour, (near or self.at).astimezone(ZoneInfo(self.page.facts.time_zone)))

    def dialog(self, title: str, subtitle: str = "", height: int = 300) -> FactDialog:
        return FactDialog(self.context, self.parent, title, subtitle, height=height)

    def name(self, what: str, number: int | None = None) -> str:
        """Under which name what is typed in a dialog is kept."""
        return f"fact:{self.meeting_id}:{what}:{number or 0}"

    def person(self) -> QLineEdit:
        """A field that proposes those who may have spoken."""
        made = QLineEdit()
        made.setCompleter(completion([each.name for each in self.page.speakers.all], made, _("Proposals")))
        return made

    def whole_name(self, key: str, typed: str) -> str:
        """« morel » is Camille Morel where only she is called so; one word is not a name."""
        if not typed or len(typed.split()) > 1:
            return typed
        found = [each.name for each in self.page.speakers.all if bare(typed) in each.words]
        if len(found) != 1:
            raise Invalid({key: Refusal(N_("Give the first name and the family name."))})
        return found[0]


def ask_movement(here: Here, movement_id: int | None = None) -> FactDialog:
    """An arrival or a departure, forgotten or wrong."""
    sheet, writing = here.page.sitting, here.context.opened.writing
    known = next((each for each in sheet.movements if each.id == movement_id), None)
    people = {
        f"{each.name} ({each.representative})" if each.representative else each.name: each.party_id
        for each in sheet.electors
    }
    dialog = here.dialog(_("Arrival or departure"), _("The quorum of the votes that follow is counted again."), 340)
    who, steps = QLineEdit(), ComboField([(key, _(step[2])) for key, step in _STEPS.items()])
    who.setCompleter(completion(list(people), who, _("Proposals")))
    dialog.form.add("who", _("Who"), who, required=True)
    dialog.form.add("step", _("What happened"), steps, 7)
    dialog.form.add("at", _("Hour"), TimeEdit(), 5, required=True)

    def found(typed: str) -> list[int]:
        words = [bare(word) for word in typed.split()]
        near = [party_id for name, party_id in people.items() if all(word in bare(name) for word in words)]
        return [people[typed]] if typed in people else near

    def propose(typed: str) -> None:
        if known is None and typed.strip() and len(ids := found(typed)) == 1:
            moment = sheet.moment(here.at)
            steps.set_value("left" if ids[0] in {*moment.present, *moment.guests} else "room")

    def make(values: dict[str, Any]) -> CorrectMovement:
        if len(ids := found(values["who"])) != 1:
            said = (
                N_("Several people are called so: choose in the list.")
                if ids
                else N_("Nobody on the roll is called so.")
            )
            raise Invalid({"who": Refusal(said)})
        kind, mode, _text = _STEPS[values["step"]]
        return CorrectMovement(
            meeting_id=here.meeting_id,
            party_id=ids[0],
            kind=kind,
            mode=mode,
            movement_id=movement_id,
            at=here.instant(values["at"], known.at if known else None),
            spot=None if known else here.spot,
        )

    values: dict[str, Any] = {"at": here.hour(known.at if known else here.at), "step": "room"}
    if known is not None:
        values["who"] = next((name for name, party_id in people.items() if party_id == known.party_id), known.name)
        values["step"] = "left" if known.kind is MovementKind.LEFT else known.mode.value
        dialog.offer(_("This did not happen"), partial(writing.remove_movement, known.id))
    who.textChanged.connect(propose)
    return dialog.ask(
        here.name("movement", movement_id), values, make, writing.correct_movement, "at" if known else "who"
    )


def ask_arrival(here: Here) -> FactDialog:
    """Somebody who was there from the opening, and was not checked in."""
    return ask_movement(replace(here, at=here.page.sitting.opened_at or here.at, spot=None))


def ask_pause(here: Here, pause_id: int | None = None) -> FactDialog:
    """A suspension, forgotten or wrong."""
    writing = here.context.opened.writing
    known = next((each for each in here.page.sitting.pauses if each.id == pause_id), None)
    start, end = (known.from_at, known.to_at) if known else (here.at, None)
    dialog = here.dialog(_("Suspension"), height=260)
    dialog.form.add("from_at", _("Suspended at"), TimeEdit(), 6, required=True)
    dialog.form.add("to_at", _("Resumed at"), TimeEdit(), 6, required=True)
    if known is not None:
        dialog.offer(_("This did not happen"), partial(writing.remove_pause, known.id))

    def make(values: dict[str, Any]) -> CorrectPause:
        return CorrectPause(
            meeting_id=here.meeting_id,
            pause_id=pause_id,
            spot=None if known else here.spot,
            from_at=here.instant(values["from_at"], start),
            to_at=here.instant(values["to_at"], end or start),
        )

    values = {"from_at": here.hour(start), "to_at": here.hour(end)}
    return dialog.ask(here.name("pause", pause_id), values, make, writing.correct_pause)


def ask_note(here: Here, note_id: int) -> FactDialog:
    """The words of a note taken in the sitting."""
    writing, note = here.context.opened.writing, next(each for each in here.page.sitting.notes if each.id == note_id)
    dialog = here.dialog(_("Note for the minutes"))
    dialog.form.add("text", _("Text"), QPlainTextEdit(), required=True)
    dialog.offer(_("Remove the note"), partial(writing.drop_note, note_id))

    def make(values: dict[str, Any]) -> TakeNote:
        return TakeNote(meeting_id=here.meeting_id, note_id=note_id, text=values["text"], version=note.version)

    return dialog.ask(here.name("note", note_id), {"text": note.text}, make, writing.correct_note)


def ask_opening(here: Here, first: str = "") -> FactDialog:
    """Officers, place and hours."""
    facts, sheet = here.page.facts, here.page.sitting
    shown, is_closed = opening_of(facts, sheet), sheet.closed_at is not None
    dialog = here.dialog(_("Officers, place and hours"), height=400)
    form = dialog.form
    form.add("chaired_by", _("Chair of the meeting"), here.person(), 6)
    form.add("secretary", _("Secretary of the meeting"), here.person(), 6)
    if sheet.opened_at is not None:
        form.add("tellers", _("Tellers"), QLineEdit())
    form.add("room", _("Room"), QLineEdit(), 6)
    if is_closed:
        form.add("opened_at", _("Opened at"), TimeEdit(), 3, required=True)
    if is_closed or sheet.opened_at is None:
        form.add("closed_at", _("Closed at"), TimeEdit(), 3, required=is_closed)

    def make(values: dict[str, Any]) -> CorrectOpening:
        return CorrectOpening(
            meeting_id=here.meeting_id,
            tellers=values.get("tellers", ""),
            room=values["room"],
            chaired_by=here.whole_name("chaired_by", values["chaired_by"]),
            secretary=here.whole_name("secretary", values["secretary"]),
            ends=values.get("closed_at"),
            opened_at=here.instant(values["opened_at"], sheet.opened_at) if is_closed else None,
            closed_at=here.instant(values["closed_at"], sheet.closed_at) if is_closed else None,
            over=shown,
        )

    call = here.context.opened.writing.correct_opening
    return dialog.ask(here.name("opening"), shown, make, call, first if first in form.fields else "")


def ask_convocation(here: Here) -> FactDialog:
    """When and how a meeting was convened, where that was not done here."""
    dialog = here.dialog(_("Convocation"), _("A sentence says it below the opening."), 270)
    ways = [*((each.value, _(way)) for each, way in CHANNELS.items()), ("mouth", _(BY_MOUTH))]
    way = ComboField([(None, _("To be chosen")), *ways])
    dialog.form.add("sent_on", _("Convened on"), DateEdit(Tense.PAST, today=here.context.today), 6, required=True)
    dialog.form.add("way", _("Way of sending"), way, 6)

    def make(values: dict[str, Any]) -> TellConvocation:
        if values["way"] is None:
            raise Invalid({"way": Refusal(N_("Choose how the meeting was convened."))})
        channel = None if values["way"] == "mouth" else Channel(values["way"])
        return TellConvocation(meeting_id=here.meeting_id, sent_on=values["sent_on"], channel=channel)

    day, call = min(here.page.facts.convened_on, default=None), here.context.opened.writing.tell_convocation
    return dialog.ask(here.name("convocation"), {"sent_on": day}, make, call, "way" if day else "sent_on")


def ask_observer(here: Here) -> FactDialog:
    """Somebody who attended without being on the roll."""
    dialog = here.dialog(_("Observer"), _("Named with those who attend without a vote; counts for no quorum."), 340)
    dialog.form.add("name", _("Name"), QLineEdit(), required=True)
    dialog.form.add("title", _("Function"), QLineEdit(), 6)
    dialog.form.add("organisation", _("Organisation"), QLineEdit(), 6)

    def make(values: dict[str, Any]) -> RecordPresence:
        return RecordPresence(meeting_id=here.meeting_id, presence=Presence.PRESENT, **values)

    return dialog.ask(here.name("observer"), {}, make, here.context.opened.meetings.record_presence)


def ask_annex(here: Here) -> FactDialog | None:
    """One of the documents of the meeting, or another file."""
    app, taken = here.context.opened, {each.digest for each in here.page.facts.annexes}
    documents = {
        each.id: each for each in here.page.sitting.meeting.documents if each.digest and each.digest not in taken
    }
    if not documents:
        _annex_file(here)
        return None
    dialog = here.dialog(_("Annex"), height=260)
    dialog.form.add("document", _("Document"), ComboField([(each.id, each.title) for each in documents.values()]))

    def other() -> None:
        dialog.reject()
        _annex_file(here)

    def add(document_id: int) -> None:
        each = documents[document_id]
        app.writing.add_annex(
            AddAnnex(
                meeting_id=here.meeting_id,
                title=each.title,
                file_name=each.file_name,
                spot=here.spot,
                content=app.meetings.document_content(each.digest or ""),
            )
        )

    dialog.footer.insertWidget(0, dialog.add_button(_("Another file…"), "quiet", icon="folder", on=other))
    return dialog.ask(here.name("annex"), {}, lambda values: values["document"], add)


def _annex_file(here: Here) -> None:
    path: Path | None = here.context.ask_open(here.parent, _("Attach a file"), [(_("All files"), "*")])
    if path is None:
        return

    def work(progress: Progress) -> int:
        content, title = read_attached(path, progress), path.stem.replace("_", " ").strip() or path.name
        return here.context.opened.writing.add_annex(
            AddAnnex(meeting_id=here.meeting_id, title=title, file_name=path.name, content=content, spot=here.spot)
        )

    act(here.context, work, owner=here.parent)


def ask_annex_title(here: Here, annex: AnnexFact) -> FactDialog:
    """Another title for an annex, or none of it."""
    writing = here.context.opened.writing
    dialog = here.dialog(_("Annex"), annex.file_name, 270)
    dialog.form.add("title", _("Title"), QLineEdit(), required=True)
    dialog.offer(_("Remove the annex"), partial(writing.remove_annex, annex.id))
    rename: Callable[[str], None] = partial(writing.rename_annex, annex.id)
    return dialog.ask(here.name("annex", annex.id), {"title": annex.title}, lambda values: values["title"], rename)
