"""The election of an agenda item: seats to fill, how ballots are made, and who stands."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtGui import QIntValidator
from PySide6.QtWidgets import QCheckBox, QLineEdit, QWidget

from secretariat.base.dates import Tense
from secretariat.base.errors import Refusal
from secretariat.base.formats import short_date
from secretariat.base.i18n import _, ngettext
from secretariat.bodies.rows import BodyRow, PersonChoice
from secretariat.bodies.rules import BodyKind
from secretariat.meetings.phrases import reasons_text
from secretariat.meetings.rows import AgendaRow, MeetingSheet
from secretariat.meetings.rules import Ballot
from secretariat.meetings.voting.commands import SaveCandidate, SaveElection
from secretariat.meetings.voting.rows import CandidateRow, ElectionRow
from secretariat.meetings.voting.rules.words import ELECTION_KIND_LABELS, ElectionKind
from secretariat.store.changes import Changes
from secretariat.ui.act import act, send
from secretariat.ui.bodies.person_field import PersonField
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.sight import keep_in_sight
from secretariat.ui.widgets.basics import (
    boxed,
    button,
    clear,
    column,
    fill,
    icon_button,
    label,
    named,
    named_line,
    row,
    show_added,
)
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import ScrollColumn
from secretariat.ui.widgets.recording import recorded_command

_SIZE = QSize(760, 600)
_MOST_SEATS = 999


@dataclass(frozen=True, slots=True, kw_only=True)
class _Read:
    election: ElectionRow | None
    bodies: tuple[BodyRow, ...]
    people: tuple[PersonChoice, ...]
    open_seats: dict[int, int]


class CandidatesDialog(SheetDialog):
    """Everything that is recorded here is recorded at once; the election itself with its first candidate."""

    def __init__(
        self,
        context: UiContext,
        parent: QWidget,
        sheet: MeetingSheet,
        item: AgendaRow,
        kind: ElectionKind | None = None,
    ) -> None:
        """``kind`` is that of a new election, else what the statutes say."""
        super().__init__(parent, _("Election and candidates"), item.title, size=_SIZE)
        self._context, self._app, self._sheet, self._item = context, context.opened, sheet, item
        self._election: ElectionRow | None = None
        self._is_shown = False
        self._are_seats_said = True  # by somebody, or by the mandates that end
        self._with_term: set[int] = set()  # the bodies that had one before
        self._kind = kind or (ElectionKind.APPROVAL if sheet.statutes.candidates_approved else ElectionKind.SEVERAL)
        self.form = Form()
        seats = QLineEdit()
        seats.setValidator(QIntValidator(1, _MOST_SEATS, seats))
        self.form.add("body_id", _("Body"), body := ComboField(), 8)
        self.form.add("seats", _("Seats to fill"), seats, 4, required=True, check=self._judge_seats)
        kinds = [(each, _(ELECTION_KIND_LABELS[each])) for each in ElectionKind]
        self.form.add("kind", _("Way of voting"), way := ComboField(kinds), 5)
        self.form.add("rounds", _("Rounds"), ComboField([(count, str(count)) for count in (1, 2, 3)]), 2)
        self.form.add("is_secret", _("Secret ballot"), QCheckBox(_("Yes")), 2)
        terms = [(12 * count, ngettext("{count} year", "{count} years", count)) for count in range(1, 7)]
        self.form.add("term_months", _("Mandates of"), ComboField([(0, _("no set length")), *terms]), 3)
        self.fault = ResultStrip("bad", "")
        self.count = label("", "group")
        holder = QWidget()
        self._rows = column(spacing=4, margins=(12, 8, 8, 8))
        holder.setLayout(self._rows)
        self.person = named(PersonField(), _("Candidate"))
        self.received = named(DateEdit(Tense.PAST, sheet.today, today=lambda: sheet.today), _("Received on"), most=140)
        self.list_name = named_line(_("Name of the list"), most=150)
        for each in (body, way):
            each.currentIndexChanged.connect(lambda _at: self._follow())
        self.add = button(_("Add"), icon="plus", on=self.add_candidate)
        self.person.returnPressed.connect(self.add_candidate)
        fill(
            self.body,
            self.form,
            self.count,
            (ScrollColumn(holder), 1),
            row(self.list_name, self.person, self.received, self.add),
            self.fault,
        )
        self.delete_button = button(_("Delete the election"), "quiet", icon="trash", on=self._delete_election)
        self.footer.insertWidget(0, self.delete_button)
        self.delete_button.hide()
        self.record = self.add_button(_("Record"), "primary", icon="check", on=self.save)
        self.form.submitted.connect(self.save)
        seats.textEdited.connect(self._hear_seats)
        context.feed.changed.connect(self._changed)
        self._read()

    def _follow(self) -> None:
        """A body without a term is given one; rival lists have names; one vote has no rounds."""
        kind = self.form.value("kind")
        self.form.fields["term_months"].setVisible(self._asks_term)
        self.form.fields["rounds"].setEnabled(kind is not ElectionKind.TOGETHER)
        self.list_name.setVisible(kind is ElectionKind.LIST)
        if self.form.value("seats"):
            self.form.validate("seats")

    @property
    def _asks_term(self) -> bool:
        has_end = self._election is not None and self._election.mandate_ends_on is not None
        return not has_end and self.form.value("body_id") not in self._with_term

    def _hear_seats(self) -> None:
        self._are_seats_said = True
        self._follow()

    def _judge_seats(self, seats: str) -> tuple[str, str] | None:
        count = len(self._election.standing) if self._election is not None else 0
        if self.form.value("kind") is ElectionKind.TOGETHER and seats.isdecimal() and count > int(seats):
            return "warning", _("The list has {count} names.", count=count)
        return None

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
            return _Read(
                election=found,
                bodies=app.bodies.bodies(),
                people=app.bodies.person_choices(),
                open_seats={each.body.id: each.to_fill_count for each in boards},
            )

        act(self._context, read, on_done=self._show, owner=self)

    def _show(self, found: _Read) -> None:
        before = {each.id for each in self._election.standing} if self._election is not None else set()
        is_first, self._is_shown, self._election = not self._is_shown, True, found.election
        election, body = found.election, self.form.fields["body_id"].control
        assert isinstance(body, ComboField)
        known = [(each.id, each.name) for each in found.bodies if each.kind is not BodyKind.ASSEMBLY]
        lacking = [kind for kind in (BodyKind.BOARD, BodyKind.BUREAU) if all(e.kind is not kind for e in found.bodies)]
        typed = self.form.edited()  # before the body that was to be made leaves the list
        body.set_options([*known, *((kind, _("{body} (to be made)", body=_(kind.label))) for kind in lacking)])
        self.person.set_choices(found.people)
        self.delete_button.setVisible(election is not None)
        if is_first:
            self._with_term = {each.id for each in found.bodies if each.term_months}
        if election is not None:
            values = {key: getattr(election, key) for key in self.form.fields}
            self.form.set_values(values | {"term_months": election.term_months or 0})
            is_made = isinstance(typed.get("body_id"), str)  # the body, with the election
            self.form.set_typed({} if is_first else {k: v for k, v in typed.items() if k != "body_id" or not is_made})
        elif is_first:
            board = next((each.id for each in found.bodies if each.kind is BodyKind.BOARD), None)
            self._are_seats_said = bool(found.open_seats.get(board or 0))
            seats = str(max(1, found.open_seats.get(board or 0, 1)))
            is_secret = self._sheet.statutes.elections_are_secret or self._item.ballot is Ballot.SECRET
            self.form.set_values(
                {
                    "body_id": board or BodyKind.BOARD,
                    "seats": seats,
                    "rounds": 2,
                    "kind": self._kind,
                    "is_secret": is_secret,
                    "term_months": 0,
                }
            )
        self._follow()
        if is_first:
            self.keep_typed(self._context.drafts, f"election:{self._item.id}", self.form)
            self.person.setFocus()
        candidates = [] if election is None else [each for each in election.candidates if each.withdrawn_at is None]
        self.count.setText(ngettext("{count} candidate", "{count} candidates", len(candidates)))
        clear(self._rows)
        for candidate in candidates:
            self._rows.addWidget(line := self._line(candidate))
            if not is_first and candidate.id not in before:
                keep_in_sight(line)
        self._rows.addStretch(1)
        show_added(self._rows)

    def _line(self, candidate: CandidateRow) -> QWidget:
        received = candidate.received_on
        detail = " · ".join(
            filter(
                None,
                (
                    candidate.list_name,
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
        list_name = self.list_name.text().strip() if election_command.kind is ElectionKind.LIST else ""
        before = self._election.candidates if self._election is not None else ()
        candidate = SaveCandidate(
            election_id=0,  # known once the election is recorded
            person_id=chosen.person_id if chosen is not None else None,
            organisation_id=chosen.organisation_id if chosen is not None else None,
            name="" if chosen is not None else typed,
            received_on=received_on,
            list_name=list_name,
            position=sum(each.list_name == list_name for each in before) if list_name else 0,
        )

        edited = self.form.edited()
        self._are_seats_said |= "seats" in edited
        brings_seat = election_command.kind is ElectionKind.TOGETHER and not self._are_seats_said

        def work(given: tuple[SaveElection, SaveCandidate]) -> int:
            election, stands = given
            known = None if closes or edited else election.election_id
            stands = replace(stands, election_id=known or voting.save_election(election))
            return voting.save_candidate(stands, brings_seat=brings_seat)

        def added(_id: int) -> None:
            self.person.clear()
            if closes:
                self.accept()
            else:
                self._read()

        self._send((election_command, candidate), work, added, is_quiet=not closes)

    def _delete_election(self) -> None:
        if (election := self._election) is not None:
            act(
                self._context,
                lambda _progress: self._app.voting.remove_election(election.id, election.version),
                on_done=lambda _result: self.accept(),
                on_refused=self._refused,
                owner=self,
            )

    def _withdraw(self, candidate_id: int) -> None:
        voting = self._app.voting
        act(
            self._context,
            lambda _progress: voting.withdraw_candidate(candidate_id),
            on_done=lambda _done: self._read(),
            on_refused=self._refused,
            owner=self,
        )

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
            is_secret=values["is_secret"],
            term_months=values["term_months"] if self._asks_term else None,
            tie_break=election.tie_break if election is not None else None,
            election_id=election.id if election is not None else None,
            version=election.version if election is not None else None,
        )

    def _send(
        self, command: Any, call: Callable[[Any], Any], on_done: Callable[[Any], Any], *, is_quiet: bool = False
    ) -> None:
        self.fault.hide()
        send(
            self._context,
            self.form,
            command,
            call,
            on_done=on_done,
            on_refused=self._refused,
            owner=self,
            is_quiet=is_quiet,
        )

    def _refused(self, refusal: Refusal) -> None:
        self.fault.set_result("bad", str(refusal))
        self._read()  # the election itself may have been recorded before its first candidate was refused
