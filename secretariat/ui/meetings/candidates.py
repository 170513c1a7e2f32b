"""The election of an agenda item: seats to fill, how ballots are made, and who stands."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtGui import QIntValidator
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.base.dates import Tense
from secretariat.base.errors import Refusal
from secretariat.base.formats import short_date
from secretariat.base.i18n import _, ngettext
from secretariat.bodies.rows import BodyRow, PersonChoice
from secretariat.bodies.rules import BodyKind
from secretariat.meetings.phrases import reasons_text
from secretariat.meetings.rows import AgendaRow, MeetingSheet
from secretariat.meetings.voting.commands import SaveCandidate, SaveElection
from secretariat.meetings.voting.rows import CandidateRow, ElectionRow
from secretariat.meetings.voting.rules.words import ELECTION_KIND_LABELS, ElectionKind
from secretariat.store.changes import Changes
from secretariat.ui.act import act, send
from secretariat.ui.bodies.person_field import PersonField
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.widgets.basics import boxed, button, clear, column, fill, icon_button, label, named, row
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import ScrollColumn
from secretariat.ui.widgets.recording import recorded_command

_SIZE = QSize(620, 600)
_MOST_SEATS = 999


@dataclass(frozen=True, slots=True, kw_only=True)
class _Read:
    election: ElectionRow | None
    bodies: tuple[BodyRow, ...]
    people: tuple[PersonChoice, ...]
    open_seats: dict[int, int]


class CandidatesDialog(SheetDialog):
    """Everything that is recorded here is recorded at once; the election itself with its first candidate."""

    def __init__(self, context: UiContext, parent: QWidget, sheet: MeetingSheet, item: AgendaRow) -> None:
        super().__init__(parent, _("Election and candidates"), item.title, size=_SIZE)
        self._context, self._app, self._sheet, self._item = context, context.opened, sheet, item
        self._election: ElectionRow | None = None
        self._is_shown = False
        self.form = Form()
        seats = QLineEdit()
        seats.setValidator(QIntValidator(1, _MOST_SEATS, seats))
        self.form.add("body_id", _("Body"), ComboField(), 6)
        self.form.add("seats", _("Seats to fill"), seats, 3, required=True)
        self.form.add("rounds", _("Rounds"), ComboField([(count, str(count)) for count in (1, 2, 3)]), 3)
        kinds = [(each, _(ELECTION_KIND_LABELS[each])) for each in ElectionKind]
        self.form.add("kind", _("Ballot papers"), ComboField(kinds))
        self.fault = ResultStrip("bad", "")
        self.count = label("", "group")
        holder = QWidget()
        self._rows = column(spacing=4, margins=(12, 8, 8, 8))
        holder.setLayout(self._rows)
        self.person = named(PersonField(), _("Candidate"))
        self.received = named(DateEdit(Tense.PAST, sheet.today, today=lambda: sheet.today), _("Received on"), most=140)
        self.add = button(_("Add"), icon="plus", on=self.add_candidate)
        self.person.returnPressed.connect(self.add_candidate)
        fill(self.body, self.form, self.count, (ScrollColumn(holder), 1), row(self.person, self.received, self.add),
             self.fault)
        self.record = self.add_button(_("Record"), "primary", icon="check", on=self.save)
        self.form.submitted.connect(self.save)
        context.feed.changed.connect(self._changed)
        self._read()

    # Reading

    def _changed(self, changes: Changes) -> None:
        if changes.kind != "do":  # what was recorded here was taken back
            self._read()

    def _read(self) -> None:
        app, meeting_id, item_id, held_on = self._app, self._sheet.id, self._item.id, self._sheet.held_on

        def read(_progress: object) -> _Read:
            elections = app.voting.elections(meeting_id)
            found = next((each for each in elections if each.agenda_item_id == item_id), None)
            boards = app.bodies.board(assembly_on=held_on)
            return _Read(election=found, bodies=app.bodies.bodies(), people=app.bodies.person_choices(),
                         open_seats={each.body.id: each.to_fill_count for each in boards})  # fmt: skip

        act(self._context, read, on_done=self._show, owner=self)

    def _show(self, found: _Read) -> None:
        is_first, self._is_shown, self._election = not self._is_shown, True, found.election
        election, body = found.election, self.form.fields["body_id"].control
        assert isinstance(body, ComboField)
        body.set_options([(each.id, each.name) for each in found.bodies if each.kind is not BodyKind.ASSEMBLY])
        self.person.set_choices(found.people)
        if election is not None:
            typed = self.form.edited()
            self.form.set_values({key: getattr(election, key) for key in self.form.fields})
            self.form.set_typed({} if is_first else typed)
        elif is_first:
            board = next((each.id for each in found.bodies if each.kind is BodyKind.BOARD), None)
            seats = str(max(1, found.open_seats.get(board or 0, 1)))
            self.form.set_values({"body_id": board, "seats": seats, "rounds": 2, "kind": ElectionKind.SEVERAL})
        if is_first:
            self.keep_typed(self._context.drafts, f"election:{self._item.id}", self.form)
            self.person.setFocus()
        candidates = [] if election is None else [each for each in election.candidates if each.withdrawn_at is None]
        self.count.setText(ngettext("{count} candidate", "{count} candidates", len(candidates)))
        clear(self._rows)
        for candidate in candidates:
            self._rows.addWidget(self._line(candidate))
        self._rows.addStretch(1)

    def _line(self, candidate: CandidateRow) -> QWidget:
        received = candidate.received_on
        detail = " · ".join(
            filter(
                None,
                (
                    candidate.organisation,
                    _("received on {date}", date=short_date(received)) if received is not None else "",
                    reasons_text(candidate.warnings),
                ),
            )
        )
        said = column(label(candidate.name, "medium"), spacing=0)
        if detail:
            said.addWidget(label(detail, "small", tone="warn" if candidate.warnings else "", wrap=True))
        gone = icon_button("x", _("Withdraw {name}", name=candidate.name), on=lambda: self._withdraw(candidate.id))
        return boxed(row((said, 1), gone, spacing=8))

    # Recording

    def save(self) -> None:
        """Record the seats and how ballots are made, with the candidate whose name still stands there, and close."""
        if self.person.text().strip():
            self._enter(closes=True)
            return
        command = self._command()
        if command is not None:
            self._send(command, self._app.voting.save_election, lambda _id: self.accept())

    def add_candidate(self) -> None:
        """Enter who stands; the election is recorded with the first one."""
        if self.person.text().strip():
            self._enter()
        self.person.setFocus()

    def _enter(self, *, closes: bool = False) -> None:
        chosen, typed, doubt = self.person.value(), self.person.text().strip(), self.person.doubt()
        election_command = self._command()
        if doubt:
            self.fault.set_result("bad", doubt)
            self.person.completer().complete()
        if doubt or election_command is None:
            return
        try:
            received_on = self.received.checked_value()
        except Refusal as refusal:
            self.fault.set_result("bad", str(refusal))
            return
        voting = self._app.voting
        candidate = SaveCandidate(
            election_id=0,  # known once the election is recorded
            person_id=chosen.person_id if chosen is not None else None,
            organisation_id=chosen.organisation_id if chosen is not None else None,
            name="" if chosen is not None else typed,
            received_on=received_on,
        )

        def work(given: tuple[SaveElection, SaveCandidate]) -> int:
            election, stands = given
            known = None if closes else election.election_id
            return voting.save_candidate(replace(stands, election_id=known or voting.save_election(election)))

        def added(_id: int) -> None:
            self.person.clear()
            if closes:
                self.accept()
            else:
                self._read()

        self._send((election_command, candidate), work, added)

    def _withdraw(self, candidate_id: int) -> None:
        voting = self._app.voting
        act(
            self._context, lambda _progress: voting.withdraw_candidate(candidate_id),
            on_done=lambda _done: self._read(), on_refused=self._refused, owner=self,
        )  # fmt: skip

    def _command(self) -> SaveElection | None:
        made: SaveElection | None = recorded_command(self.form, self._election_of, on_refused=self._refused)
        return made

    def _election_of(self, values: dict[str, Any]) -> SaveElection:
        election = self._election
        return SaveElection(
            meeting_id=self._sheet.id,
            body_id=values["body_id"],
            seats=int(values["seats"]),
            title=self._item.title,
            agenda_item_id=self._item.id,
            kind=ElectionKind(values["kind"]),
            rounds=values["rounds"],
            mandate_ends_on=election.mandate_ends_on if election is not None else None,
            lot=election.lot if election is not None else None,
            is_secret=election.is_secret if election is not None else None,
            tie_break=election.tie_break if election is not None else None,
            election_id=election.id if election is not None else None,
            version=election.version if election is not None else None,
        )

    def _send(self, command: Any, call: Callable[[Any], Any], on_done: Callable[[Any], Any]) -> None:
        self.fault.hide()
        send(self._context, self.form, command, call, on_done=on_done, on_refused=self._refused, owner=self)

    def _refused(self, refusal: Refusal) -> None:
        self.fault.set_result("bad", str(refusal))
        self._read()  # the election itself may have been recorded before its first candidate was refused
