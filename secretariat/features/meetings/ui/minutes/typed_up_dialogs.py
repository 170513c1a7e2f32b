"""Open the dialogs that type up elections, topics, decisions and movements in the minutes."""

from __future__ import annotations

import dataclasses
from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

from PySide6.QtWidgets import QCheckBox, QPlainTextEdit

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_time
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.committees.rows import CommitteePersonChoice, CommitteeRow
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.committees.ui.shared.person_field import OfficerField
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.decisions.commands import SaveDecision
from secretariat.features.meetings.minutes.commands import StatedBallots, StatedCandidate, TypeUpElection
from secretariat.features.meetings.minutes.rules.meeting_facts import AwaitedFact, ElectionFact, ResolutionFact
from secretariat.features.meetings.offices.rows import OfficeElectionRow
from secretariat.features.meetings.rules import AssemblyPart, Ballot
from secretariat.features.meetings.ui.agenda_item_fields import AgendaItemFields
from secretariat.features.meetings.ui.minutes.fact_dialogs import MinutesLocation
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.minutes.vote_dialogs import (
    add_procedure_field,
    add_removal_actions,
    open_vote_count_dialog,
    read_stated_result,
)
from secretariat.features.meetings.ui.office_election_dialog import open_office_election_dialog
from secretariat.features.meetings.voting.rows import ElectionRow
from secretariat.features.meetings.voting.rules.stated_result import StatedResult
from secretariat.ui.actions import act
from secretariat.ui.widgets.count_and_money_fields import CountEdit
from secretariat.ui.widgets.date_time_fields import DateEdit, TimeEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField

_SPARE_ROWS = 20
_ROUNDS = (0, 1)
_BALLOT_LABELS = dict(
    zip((spec.name for spec in dataclasses.fields(StatedBallots)), (N_("Voters"), N_("Blank"), N_("Null")), strict=True)
)


def open_result_dialog(
    location: MinutesLocation, fact: AwaitedFact | ResolutionFact | ElectionFact | OfficeElectionRow
) -> None:
    """Open the boxes of a vote or an election that has no result yet, or an election to offices."""
    if isinstance(fact, OfficeElectionRow) or (isinstance(fact, AwaitedFact) and fact.fills_offices):
        open_offices_dialog(location)
    elif isinstance(fact, AwaitedFact):
        (open_election_dialog if fact.is_election else open_vote_count_dialog)(location)
    elif isinstance(fact, ElectionFact):
        open_election_dialog(location, fact.id)
    elif fact.election is not None:
        open_election_dialog(location, fact.election.id)
    else:
        open_vote_count_dialog(location, fact)


def open_offices_dialog(location: MinutesLocation) -> None:
    """Open the form of the election to offices of the agenda item under the cursor."""
    open_office_election_dialog(location.parent, location.meeting_id, location.item_id, spot=location.spot)


def open_election_dialog(location: MinutesLocation, election_id: int | None = None) -> None:
    """Load the people and committees, then open a dialog to type up an election or correct ``election_id``."""
    app = location.context.opened

    def load(_progress: object) -> tuple[Any, ...]:
        election = None if election_id is None else app.voting.election(election_id)
        return election, app.committees.committees(), app.committees.person_choices()

    act(location.context, load, on_done=lambda loaded: _ElectionForm(location, *loaded).open(), owner=location.parent)


class _ElectionForm:
    """Fill a fact dialog with one line per candidate; each filled line reveals an empty one."""

    def __init__(
        self,
        location: MinutesLocation,
        election: ElectionRow | None,
        committees: Sequence[CommitteeRow],
        people: Sequence[CommitteePersonChoice],
    ) -> None:
        self._location, self._election, self._people = location, election, people
        self._candidates = [row for row in election.candidates if row.withdrawn_at is None] if election else []
        item = next((item for item in location.page.facts.items if item.id == location.item_id), None)
        self._dialog = location.build_dialog(
            _("Election"), election.title if election else item.title if item else "", 620
        )
        form = self._form = self._dialog.form
        self._bodies = _list_bodies(committees, is_assembly=location.page.facts.kind in ASSEMBLIES)
        form.add("body_id", _("Elected to"), ComboField(self._bodies), 8)
        form.add("seats", _("Seats to fill"), CountEdit(minimum=1, max_digits=3), 4)
        form.add("is_unanimous", _("Without figures"), QCheckBox(_("Unanimously")), 4)
        add_procedure_field(self._dialog, 4)
        form.add("has_second_round", _("Second round"), QCheckBox(_("Yes")), 4)
        self._fields = [self._add_line(index) for index in range(len(self._candidates) + _SPARE_ROWS)]
        for round_ in _ROUNDS:
            for key, label in _BALLOT_LABELS.items():
                text = _("{label}, second round", label=_(label)) if round_ else _(label)
                form.add(f"{key}_{round_}", text, CountEdit(minimum=0, max_digits=6), 4)
        form.changed.connect(lambda _key: self._show_lines())
        if election is not None or (item is not None and item.awaited is not None):
            add_removal_actions(self._dialog, location, election_id=election.id if election else None)

    def _add_line(self, index: int) -> OfficerField:
        field = OfficerField()
        field.set_choices(self._people)
        self._form.add(f"person_{index}", _("Candidate"), field, 6, check=field.check)
        self._form.add(f"elected_{index}", _("Result"), QCheckBox(pgettext("candidate", "Elected")), 2)
        for round_, label in zip(_ROUNDS, (_("Votes"), _("2nd round")), strict=True):
            self._form.add(f"votes_{index}_{round_}", label, CountEdit(minimum=0, max_digits=6), 2)
        field.textChanged.connect(lambda _text: self._show_lines())
        return field

    def _show_lines(self) -> None:
        fields, has_second = self._form.fields, self._form.value("has_second_round")
        last = max((index for index, field in enumerate(self._fields) if field.text()), default=-1)
        for index in range(len(self._fields)):
            for key in (f"person_{index}", f"elected_{index}", f"votes_{index}_0"):
                fields[key].setVisible(index <= last + 1)
            fields[f"votes_{index}_1"].setVisible(index <= last + 1 and has_second)
        for key in _BALLOT_LABELS:
            fields[f"{key}_1"].setVisible(has_second)

    def open(self) -> None:
        location, election = self._location, self._election
        draft = ("election", election.id) if election else ("new election", location.item_id)
        call = location.context.opened.minutes.type_up_election
        focus_key = "votes_0_0" if self._candidates else "person_0"
        self._dialog.open_with(
            location.build_draft_name(*draft), self._get_values(), self._build_command, call, focus_key
        )
        self._show_lines()
        if election is None and location.page.facts.kind is not MeetingKind.COMMISSION:
            self._dialog.announce = lambda: location.context.notify(
                _("The election is recorded. Were officers elected too?"),
                undo=True,
                action=_("Election of officers…"),
                on_action=lambda: open_office_election_dialog(location.parent, location.meeting_id),
            )

    def _get_values(self) -> dict[str, Any]:
        values: dict[str, Any] = {f"elected_{index}": True for index in range(len(self._fields))}
        if (election := self._election) is None:
            return values | {"body_id": self._bodies[0][0]}
        stated = StatedResult.from_json(election.stated) or StatedResult()
        by_id = {(person.person_id, person.organisation_id): person for person in self._people}
        for index, candidate in enumerate(self._candidates):
            values[f"person_{index}"] = by_id.get((candidate.person_id or 0, candidate.organisation_id), candidate.name)
            is_unopposed = not election.is_closed and len(self._candidates) <= election.seats
            values[f"elected_{index}"] = is_unopposed or candidate.elected_in is not None
            for round_ in election.round_rows:
                values[f"votes_{index}_{round_.number - 1}"] = round_.votes.get(candidate.id)
        for round_ in election.round_rows:
            values |= {f"{key}_{round_.number - 1}": getattr(round_, key) or None for key in _BALLOT_LABELS}
        return values | {
            "body_id": election.body_id,
            "seats": election.seats if election.vacant else None,
            "is_unanimous": stated.is_unanimous,
            "method": stated.method.value if stated.method else None,
            "has_second_round": any(round_.number > 1 for round_ in election.round_rows),
        }

    def _build_command(self, typed: dict[str, Any]) -> TypeUpElection:
        rounds, candidates = _ROUNDS if typed["has_second_round"] else _ROUNDS[:1], []
        for index, field in enumerate(self._fields):
            if problem := field.ambiguity_message():
                raise ValidationError({f"person_{index}": UserError("{problem}", problem=problem)})
            person, votes = typed[f"person_{index}"], tuple(typed[f"votes_{index}_{round_}"] for round_ in rounds)
            if person:
                candidates.append(
                    StatedCandidate(
                        person=person if isinstance(person, str) else person.person_id,
                        organisation_id=None if isinstance(person, str) else person.organisation_id,
                        votes=votes,
                        is_elected=typed[f"elected_{index}"],
                    )
                )
        body, location = typed["body_id"], self._location
        return TypeUpElection(
            meeting_id=location.meeting_id,
            election_id=self._election.id if self._election else None,
            agenda_item_id=location.item_id,
            body_id=body if isinstance(body, int) else CommitteeKind(body),
            seats=typed["seats"],
            candidates=tuple(candidates),
            rounds=tuple(
                StatedBallots(**{key: typed[f"{key}_{round_}"] for key in _BALLOT_LABELS}) for round_ in rounds
            ),
            stated=read_stated_result(typed),
            spot=None if self._election else location.spot,
        )


def _list_bodies(committees: Sequence[CommitteeRow], *, is_assembly: bool) -> list[tuple[int | str, str]]:
    """List the committees to elect to, the likeliest first. A missing board or bureau is offered by its kind."""
    options: list[tuple[int | str, str]] = []
    for kind in (CommitteeKind.BOARD, CommitteeKind.BUREAU)[:: 1 if is_assembly else -1]:
        options += [(row.id, row.name) for row in committees if row.kind is kind] or [(kind.value, _(kind.label))]
    others = (CommitteeKind.BOARD, CommitteeKind.BUREAU, CommitteeKind.ASSEMBLY)
    return options + [(row.id, row.name) for row in committees if row.kind not in others]


def open_topic_dialog(location: MinutesLocation, item_id: int | None = None) -> FactDialog:
    """Open a dialog to change or remove the agenda item ``item_id``, or to add one after the cursor."""
    writing = location.context.opened.minutes
    meeting = location.page.live_meeting.meeting
    items = {row.id: row for row in meeting.agenda}
    item = items.get(item_id or 0)
    previous = items.get(location.item_id or 0)
    # Outside any item, the cursor is either above the agenda or below it.
    is_at_end = location.spot is not None and location.spot.key.split()[0] not in ("opening", "agenda", "attendance")
    if previous is None and items and is_at_end:
        previous = meeting.agenda[-1]
    dialog = location.build_dialog(_("Agenda item") if item else _("New item"), height=620)
    fields = AgendaItemFields(location.context, dialog.form, location.build_person_field())
    part = previous.part if previous else AssemblyPart.ORDINARY
    values = fields.prepare(meeting, item, part=part, ballot=Ballot.NONE)
    if item is not None:
        if not any(fact.presenter for fact in location.page.facts.items if fact.id == item.id):
            values["presenter"] = ""
        dialog.add_secondary_action(_("Delete the item"), partial(writing.remove_topic, item.id))
        dialog.add_secondary_action(_("Not dealt with"), partial(writing.skip_topic, item.id), "minus")

    def build_command(typed: dict[str, Any]) -> SaveAgendaItem:
        if typed["presenter"] != values["presenter"]:
            typed["presenter"] = location.resolve_full_name("presenter", typed["presenter"])
        return fields.build_command(typed | {"position": previous.position + 1 if previous else 1})

    draft_name = location.build_draft_name("topic", item_id)
    return dialog.open_with(draft_name, values, build_command, writing.write_topic, "title")


def open_decision_dialog(location: MinutesLocation) -> FactDialog:
    """Open a dialog to record a decision to follow up, with who carries it out and by when."""
    dialog = location.build_dialog(
        _("Decision"), _("With a person in charge or a due date, a task is created too."), 410
    )
    dialog.form.add("text", _("Decision"), QPlainTextEdit(), required=True)
    dialog.form.add("responsible", _("In charge"), location.build_person_field(), 7)
    dialog.form.add("due_on", pgettext("decision", "Due"), DateEdit(DateTense.COMING, today=lambda: held_on), 5)
    held_on = location.page.facts.held_on
    return dialog.open_with(
        location.build_draft_name("decision"),
        {},
        lambda typed: SaveDecision(meeting_id=location.meeting_id, **typed),
        location.context.opened.decisions.save_decision,
    )


_MOVEMENTS = (
    (N_("Arrives"), N_("{name} arrives during the meeting.")),
    (N_("Leaves the meeting"), N_("{name} leaves the meeting.")),
    (N_("Takes the chair"), N_("{name} takes the chair.")),
    (N_("Takes over the minutes"), N_("{name} takes over the minutes.")),
    (N_("Takes no part in the vote"), N_("{name} takes no part in the vote.")),
)


def open_movement_sentence_dialog(location: MinutesLocation, insert: Callable[[str], None]) -> FactDialog:
    """Ask who arrived, left or took over in a meeting that was not run live, and ``insert`` the sentence."""
    subtitle = _("A sentence is added to the text. Also tick this person in the attendance list.")
    dialog = location.build_dialog(_("Arrival or departure"), subtitle, 410)
    options = [(index, _(label)) for index, (label, _sentence) in enumerate(_MOVEMENTS)]
    dialog.form.add("who", _("Who"), location.build_person_field(), required=True)
    dialog.form.add("step", _("What happened"), ComboField(options), 7)
    dialog.form.add("at", _("Hour"), TimeEdit(), 5)
    dialog.form.add("holder", _("Gives a proxy to"), location.build_person_field(), help=_("Optional"))

    def build_sentence(typed: dict[str, Any]) -> str:
        name = location.resolve_full_name("who", typed["who"])
        _label, message = _MOVEMENTS[typed["step"]]
        sentence = _(message, name=name)
        if typed["at"] is not None:
            sentence = _("At {hour}, {sentence}", hour=format_time(typed["at"]), sentence=sentence)
        if holder := location.resolve_full_name("holder", typed["holder"]):
            sentence += " " + _("{name} gives a proxy to {holder}.", name=name, holder=holder)
        return sentence

    return _open_sentence_dialog(dialog, location.build_draft_name("movement"), build_sentence, insert)


def open_pause_sentence_dialog(location: MinutesLocation, insert: Callable[[str], None]) -> FactDialog:
    """Ask for the hours of a suspension in a meeting that was not run live, and ``insert`` the sentence."""
    dialog = location.build_dialog(_("Suspension"), _("The times are optional."), 270)
    dialog.form.add("from_at", _("Suspended at"), TimeEdit(), 6)
    dialog.form.add("to_at", _("Resumed at"), TimeEdit(), 6)

    def build_sentence(typed: dict[str, Any]) -> str:
        start, end = typed["from_at"], typed["to_at"]
        if start is None and end is None:
            return _("The meeting is suspended, then resumes.")
        if start is None or end is None:
            raise ValidationError({"to_at" if start else "from_at": UserError(N_("Give both times, or neither."))})
        return _("The meeting is suspended from {start} to {end}.", start=format_time(start), end=format_time(end))

    return _open_sentence_dialog(dialog, location.build_draft_name("pause"), build_sentence, insert)


def _open_sentence_dialog(
    dialog: FactDialog, draft_name: str, build_sentence: Callable[[dict[str, Any]], str], insert: Callable[[str], None]
) -> FactDialog:
    sentences: list[str] = []
    dialog.accepted.connect(lambda: insert(sentences[-1]))
    return dialog.open_with(draft_name, {}, build_sentence, sentences.append)
