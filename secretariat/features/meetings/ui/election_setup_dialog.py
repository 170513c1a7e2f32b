"""Edit the election of an agenda item: seats to fill, voting method and candidates."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Any, TypeVar

from PySide6.QtCore import QSize
from PySide6.QtGui import QIntValidator
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_short_date, join_details
from secretariat.db.change_feed import Changes
from secretariat.features.committees.rows import CommitteePersonChoice, CommitteeRow
from secretariat.features.committees.rules import GOVERNING_KINDS, JOINABLE_KINDS, CommitteeKind
from secretariat.features.committees.ui.shared.person_choices import build_person_picker, describe_person
from secretariat.features.meetings.rows import AgendaRow, MeetingDetail
from secretariat.features.meetings.rules.states import Ballot
from secretariat.features.meetings.rules.vote_enums import ELECTION_KIND_LABELS, ElectionKind
from secretariat.features.meetings.text.meeting_phrases import format_reasons
from secretariat.features.meetings.voting.commands import SaveCandidate, SaveElection
from secretariat.features.meetings.voting.rows import CandidateRow, ElectionRow
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.ensure_visible import scroll_into_view
from secretariat.ui.widgets.basic_controls import (
    button,
    clear_layout,
    column,
    fill_layout,
    icon_button,
    label,
    make_placeholder_edit,
    row,
    show_added_widgets,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.form_to_command import build_command_from_form
from secretariat.ui.widgets.layout_containers import ScrollColumn
from secretariat.ui.widgets.name_picker import Outsiders
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.validated_form_grid import FormWidget

_SIZE = QSize(760, 600)
_MAX_SEATS = 999
_TERM_CHOICES_IN_YEARS = range(1, 7)
_TERM_NOT_SET = 0  # months; the choice that gives no length to the term

_Command = TypeVar("_Command")


@dataclass(frozen=True, slots=True, kw_only=True)
class _CandidatesData:
    election: ElectionRow | None
    committees: tuple[CommitteeRow, ...]
    people: tuple[CommitteePersonChoice, ...]
    open_seats: dict[int, int]  # by committee id


class ElectionSetupDialog(ModalDialog):
    """Edit an election and its candidates.

    Each candidate is saved at once; a new election is saved with its first candidate.
    """

    def __init__(
        self,
        context: UiContext,
        parent: QWidget,
        detail: MeetingDetail,
        item: AgendaRow,
        kind: ElectionKind | None = None,
    ) -> None:
        """Build the dialog. ``kind`` is the voting method of a new election and defaults to that of the statutes."""
        super().__init__(parent, _("Election and candidates"), item.title, size=_SIZE)
        self._context = context
        self._app = context.opened
        self._detail = detail
        self._item = item
        self._election: ElectionRow | None = None
        self._is_loaded = False
        self._is_seat_count_set = True  # by the user, or from the number of expiring mandates
        self._committees_with_term: set[int] = set()  # those that already had a term length
        self._kind = kind or (ElectionKind.APPROVAL if detail.statutes.candidates_approved else ElectionKind.SEVERAL)

        self.form = FormWidget()
        seats = QLineEdit()
        seats.setValidator(QIntValidator(1, _MAX_SEATS, seats))
        self.form.add("seats", _("Seats to fill"), seats, 4, required=True, check=self._check_seat_count)
        self._body_field = ComboField()
        self.form.add("body_id", _("Body"), self._body_field, 8)
        kinds = [(election_kind, _(ELECTION_KIND_LABELS[election_kind])) for election_kind in ElectionKind]
        method_field = ComboField(kinds)
        self.form.add("kind", _("Voting method"), method_field, 5)
        self.form.add("rounds", _("Number of rounds"), ComboField([(count, str(count)) for count in (1, 2, 3)]), 2)
        self.form.add_checkbox("is_secret", _("Secret ballot"), text=_("Yes"), span=2)
        terms = [(12 * years, ngettext("{count} year", "{count} years", years)) for years in _TERM_CHOICES_IN_YEARS]
        self.form.add("term_months", _("Term of office"), ComboField([(_TERM_NOT_SET, _("not set")), *terms]), 3)
        self.other_methods = button(_("Other voting methods…"), "link", compact=True, on=self._offer_other_methods)

        self.error_strip = ResultStrip("bad", "")
        self.count_label = label("", "group")
        holder = QWidget()
        self._rows = column(spacing=4, margins=(12, 8, 8, 8))
        holder.setLayout(self._rows)
        self.person = with_accessible_name(build_person_picker(outsiders=Outsiders.ADDED), _("Candidate"))
        self.received = with_accessible_name(
            DateEdit(DateTense.PAST, today=lambda: detail.today), _("Received on"), max_width=140
        )
        self._received_box = wrap_layout(row(label(_("Received on"), "field"), self.received))
        self.list_name = make_placeholder_edit(_("Name of the list"), max_width=150)
        for combo in (self._body_field, method_field):
            combo.currentIndexChanged.connect(lambda _index: self._update_fields())
        self.add = button(_("Add"), icon="plus", on=self.add_candidate)
        self.person.returnPressed.connect(self.add_candidate)

        fill_layout(
            self.body,
            self.form,
            row(self.count_label, None, self.other_methods),
            (ScrollColumn(holder), 1),
            row(self.list_name, (self.person, 1), self._received_box, self.add),
            self.error_strip,
        )

        self._is_folded = not context.member_kind.has_organisations
        if self._is_folded:
            self.other_methods.hide()
        self.more = button(_("More"), "link", compact=True, on=self._unfold)
        self._folded_summary = label("", "small")
        self._more_row = wrap_layout(row(self._folded_summary, self.more, None))
        self.form.add_widget(self._more_row)

        self.delete_button = button(_("Delete the election"), "quiet", icon="trash", on=self._delete_election)
        self.footer.insertWidget(0, self.delete_button)
        self.delete_button.hide()
        self.record = self.add_form_buttons(_("Save"), on=self.save)

        self.form.submitted.connect(self.save)
        seats.textEdited.connect(self._on_seats_edited)
        context.feed.changed.connect(self._on_data_changed)
        self._load()

    def _update_fields(self) -> None:
        """Show or enable the term, rounds and list name fields according to the committee and voting method."""
        kind = self.form.value("kind")
        self.form.fields["term_months"].setVisible(self._needs_term)
        self.form.fields["rounds"].setEnabled(kind is not ElectionKind.TOGETHER)
        self.list_name.setVisible(kind is ElectionKind.LIST)
        if kind is not ElectionKind.SEVERAL and self._is_loaded:
            self.other_methods.hide()
        self.form.fields["kind"].setVisible(self.other_methods.isHidden())
        if self.form.value("seats"):
            self.form.validate("seats")
        self._fold_rare_fields()

    def _fold_rare_fields(self) -> None:
        """Ask a club only for seats and candidates, and recall the other choices in one line."""
        self._more_row.setVisible(self._is_folded)
        self._received_box.setVisible(not self._is_folded)
        if self._is_folded:
            for key, field in self.form.fields.items():
                field.setVisible(key == "seats")
            secrecy = _("Secret ballot") if self.form.value("is_secret") else ""
            self._folded_summary.setText(join_details(self._body_field.currentText(), secrecy))

    def _unfold(self) -> None:
        self._is_folded = False
        for field in self.form.fields.values():
            field.show()
        self._update_fields()
        self.form.focus("body_id")

    def _offer_other_methods(self) -> None:
        self.other_methods.hide()
        self._update_fields()
        self.form.focus("kind")

    @property
    def _needs_term(self) -> bool:
        has_end = self._election is not None and self._election.mandate_ends_on is not None
        return not has_end and self.form.value("body_id") not in self._committees_with_term

    def _on_seats_edited(self) -> None:
        self._is_seat_count_set = True
        self._update_fields()

    def _check_seat_count(self, seats: str) -> tuple[str, str] | None:
        count = len(self._election.active_candidates) if self._election is not None else 0
        if self.form.value("kind") is ElectionKind.TOGETHER and seats.isdecimal() and count > int(seats):
            return "warning", _("The list has {count} names.", count=count)
        return None

    # Loading

    def _on_data_changed(self, changes: Changes) -> None:
        if changes.kind != "do":  # an undo may have reverted changes made in this dialog
            self._load()

    def _load(self) -> None:
        app = self._app
        meeting_id = self._detail.id
        item_id = self._item.id
        held_on = self._detail.held_on

        def read(_progress: object) -> _CandidatesData:
            elections = app.voting.elections(meeting_id)
            election = next((other for other in elections if other.agenda_item_id == item_id), None)
            boards = app.committees.committee_details(assembly_on=held_on)
            return _CandidatesData(
                election=election,
                committees=app.committees.committees(),
                people=app.committees.person_choices(),
                open_seats={board.body.id: board.to_fill_count for board in boards},
            )

        act(self._context, read, on_done=self._show_election, owner=self)

    def _show_election(self, loaded: _CandidatesData) -> None:
        previous_candidates = self._election.active_candidates if self._election is not None else ()
        is_first_load = not self._is_loaded
        self._is_loaded = True
        election = loaded.election
        self._election = election

        # Read the draft first: a committee that was « to be created » may now leave the options.
        typed = self.form.build_draft()
        self._body_field.set_options(self._list_body_options(loaded))
        self.person.set_choices(map(describe_person, loaded.people))
        self.delete_button.setVisible(election is not None)

        if is_first_load:
            self._committees_with_term = {committee.id for committee in loaded.committees if committee.term_months}
        if election is not None:
            self._fill_form(election, {} if is_first_load else typed)
        elif is_first_load:
            self._propose_defaults(loaded)
        self._update_fields()
        if is_first_load:
            self.enable_draft(self._context.drafts, f"election:{self._item.id}", self.form)
            self.person.setFocus()

        previous_ids = {candidate.id for candidate in previous_candidates}
        self._show_candidates(election, previous_ids, scrolls_to_new=not is_first_load)

    def _show_candidates(self, election: ElectionRow | None, previous_ids: set[int], *, scrolls_to_new: bool) -> None:
        candidates = []
        if election is not None:
            candidates = [candidate for candidate in election.candidates if candidate.withdrawn_at is None]
        self.count_label.setText(ngettext("{count} candidate", "{count} candidates", len(candidates)))

        clear_layout(self._rows)
        for candidate in candidates:
            line = self._build_candidate_row(candidate)
            self._rows.addWidget(line)
            if scrolls_to_new and candidate.id not in previous_ids:
                scroll_into_view(line)
        self._rows.addStretch(1)
        show_added_widgets(self._rows)

    def _list_body_options(self, loaded: _CandidatesData) -> list[tuple[int | CommitteeKind, str]]:
        """List the committees that can be elected, then the kinds of governing body that remain to be created."""
        election = loaded.election
        kinds = GOVERNING_KINDS | JOINABLE_KINDS if "volunteering" in self._context.features else GOVERNING_KINDS
        options: list[tuple[int | CommitteeKind, str]] = [
            (committee.id, committee.name)
            for committee in loaded.committees
            if committee.kind in kinds or (election is not None and election.body_id == committee.id)
        ]

        for kind in (CommitteeKind.BOARD, CommitteeKind.BUREAU):
            if all(committee.kind is not kind for committee in loaded.committees):
                options.append((kind, _("{body} (to be created)", body=_(kind.label))))
        return options

    def _fill_form(self, election: ElectionRow, typed: dict[str, Any]) -> None:
        """Show a saved election, and put back the values that the user has typed since."""
        values = {key: getattr(election, key) for key in self.form.fields}
        self.form.set_values(values | {"term_months": election.term_months or _TERM_NOT_SET})

        # A committee chosen by its kind was created together with the election, and now has an id.
        if isinstance(typed.get("body_id"), str):
            typed = {key: value for key, value in typed.items() if key != "body_id"}
        self.form.restore_draft(typed)

    def _propose_defaults(self, loaded: _CandidatesData) -> None:
        """Fill the form of a new election, with the seats that the board has to fill."""
        ids_by_kind = {committee.kind: committee.id for committee in reversed(loaded.committees)}
        body_id = ids_by_kind.get(CommitteeKind.BOARD)
        if body_id is None and self._is_folded:  # Many clubs have only a bureau.
            body_id = ids_by_kind.get(CommitteeKind.BUREAU)

        open_seats = loaded.open_seats.get(body_id, 0) if body_id is not None else 0
        self._is_seat_count_set = bool(open_seats)
        self.form.set_values(
            {
                "body_id": body_id or CommitteeKind.BOARD,
                "seats": str(max(1, open_seats)),
                "rounds": 2,
                "kind": self._kind,
                "is_secret": self._detail.statutes.elections_are_secret or self._item.ballot is Ballot.SECRET,
                "term_months": _TERM_NOT_SET,
            }
        )

    def _build_candidate_row(self, candidate: CandidateRow) -> QWidget:
        received = candidate.received_on
        detail = join_details(
            candidate.list_name,
            candidate.organisation,
            _("received on {date}", date=format_short_date(received)) if received is not None else "",
            format_reasons(candidate.warnings),
        )
        texts = column(label(candidate.name, "medium"), spacing=0)
        if detail:
            texts.addWidget(label(detail, "small", tone="warn" if candidate.warnings else "", wrap=True))
        withdraw_button = icon_button(
            "x", _("Withdraw {name}", name=candidate.name), on=lambda: self._withdraw(candidate.id)
        )
        return wrap_layout(row((texts, 1), withdraw_button, spacing=8))

    # Saving

    def save(self) -> None:
        """Save the election, add the candidate whose name is still in the input field, and close the dialog."""
        if self.person.text().strip():
            self._save_candidate(closes=True)
            return
        command = self._validate_form()
        if command is not None:
            self._submit(command, self._app.voting.save_election, lambda _id: self.accept())

    def add_candidate(self) -> None:
        """Add the candidate named in the input field. A new election is saved with its first candidate."""
        if self.person.text().strip():
            self._save_candidate()
        self.person.setFocus()

    def _save_candidate(self, *, closes: bool = False) -> None:
        chosen = self.person.known_value()
        election_command = self._validate_form()
        if election_command is None:
            return
        try:
            self.person.checked_value()
            received_on = self.received.checked_value()
        except UserError as error:
            self.error_strip.set_result("bad", str(error))
            return

        voting = self._app.voting
        list_name = self.list_name.text().strip() if election_command.kind is ElectionKind.LIST else ""
        existing = self._election.candidates if self._election is not None else ()
        candidate = SaveCandidate(
            election_id=0,  # known once the election is recorded
            person_id=chosen.person_id if chosen is not None else None,
            organisation_id=chosen.organisation_id if chosen is not None else None,
            name=self.person.outsider(),
            received_on=received_on,
            list_name=list_name,
            position=sum(other.list_name == list_name for other in existing) if list_name else 0,
        )

        edited = self.form.build_draft()
        if "seats" in edited:
            self._is_seat_count_set = True
        brings_seat = election_command.kind is ElectionKind.TOGETHER and not self._is_seat_count_set

        def work(commands: tuple[SaveElection, SaveCandidate]) -> int:
            election, candidate_command = commands
            election_id = election.election_id
            if not election_id or closes or edited:
                election_id = voting.save_election(election)
            candidate_command = replace(candidate_command, election_id=election_id)
            return voting.save_candidate(candidate_command, adds_seat=brings_seat)

        def on_added(_id: int) -> None:
            self.person.clear()
            if closes:
                self.accept()
            else:
                self._load()

        self._submit((election_command, candidate), work, on_added, is_quiet=not closes)

    def _delete_election(self) -> None:
        if (election := self._election) is not None:
            act(
                self._context,
                lambda _progress: self._app.voting.remove_election(election.id, election.version),
                on_done=lambda _result: self.accept(),
                on_refused=self._on_error,
                owner=self,
            )

    def _withdraw(self, candidate_id: int) -> None:
        voting = self._app.voting
        act(
            self._context,
            lambda _progress: voting.withdraw_candidate(candidate_id),
            on_done=lambda _done: self._load(),
            on_refused=self._on_error,
            owner=self,
        )

    def _validate_form(self) -> SaveElection | None:
        command: SaveElection | None = build_command_from_form(
            self.form, self._build_command, on_refused=self._on_error
        )
        return command

    def _build_command(self, values: dict[str, Any]) -> SaveElection:
        election = self._election
        return SaveElection(
            meeting_id=self._detail.id,
            body_id=values["body_id"],
            seats=int(values["seats"]),
            title=self._item.title,
            agenda_item_id=self._item.id,
            kind=ElectionKind(values["kind"]),
            rounds=values["rounds"],
            mandate_ends_on=election.mandate_ends_on if election is not None else None,
            lot=election.lot if election is not None else None,
            is_secret=values["is_secret"],
            term_months=values["term_months"] if self._needs_term else None,
            tie_break=election.tie_break if election is not None else None,
            election_id=election.id if election is not None else None,
            version=election.version if election is not None else None,
        )

    def _submit(
        self,
        command: _Command,
        call: Callable[[_Command], int],
        on_done: Callable[[int], None],
        *,
        is_quiet: bool = False,
    ) -> None:
        self.error_strip.hide()
        submit_form_command(
            self._context,
            self.form,
            command,
            call,
            on_done=on_done,
            on_refused=self._on_error,
            owner=self,
            is_quiet=is_quiet,
        )

    def _on_error(self, error: UserError) -> None:
        self.error_strip.set_result("bad", str(error))
        self._load()  # the election itself may have been recorded before its first candidate was refused
