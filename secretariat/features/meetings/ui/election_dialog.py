"""Prepare an election, or enter its result: who is elected, and by what vote."""

from __future__ import annotations

import enum
import re
from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QLineEdit, QSizePolicy, QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _, document_language, pgettext
from secretariat.core.name_matching import NameChoice
from secretariat.features.committees.rows import CommitteePersonChoice
from secretariat.features.committees.rules import (
    CommitteeKind,
    MandateFunction,
    find_feminine_title,
    format_offices_title,
    parse_offices,
)
from secretariat.features.committees.ui.shared.board_fields import OfficeField, SegmentedField
from secretariat.features.committees.ui.shared.board_table import build_fixed_text
from secretariat.features.committees.ui.shared.person_choices import announce_new_person, describe_person
from secretariat.features.meetings.rules.vote_enums import ElectionKind, VoteProcedure
from secretariat.features.meetings.rules.vote_keys import build_election_key, split_vote_key
from secretariat.features.meetings.ui.ballot_dialog import BallotDialog, BallotRequest, build_count_field
from secretariat.features.meetings.voting.choices import ElectableCommittee, ElectionChoices, VotePreview
from secretariat.features.meetings.voting.commands import RecordElection, StatedBallots, StatedCandidate
from secretariat.features.meetings.voting.rows import CandidateRow, SittingMember
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.resolution_outcome import sum_by_college
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.meetings.voting.rules.stated_result import StatedResult
from secretariat.features.members.rules.members import Gender
from secretariat.ui.actions import act
from secretariat.ui.ensure_visible import scroll_into_view
from secretariat.ui.page_base import find_parent_page
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.control_values import set_control_value
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.enter_key_filter import EnterKeyFilter
from secretariat.ui.widgets.name_picker import NamePicker, StackedNamePicker
from secretariat.ui.widgets.value_edits import CountEdit

_SPARE_LINES = 24
_MEMBER_LINES_IN_VIEW = 3
_FIRST_ROUND = 0  # in the keys of the fields; a recorded round's number starts at 1
_SECOND_ROUND = 1
_ROUNDS = (_FIRST_ROUND, _SECOND_ROUND)
# The boxes of a line hold a score per round, or else the votes for, the votes against and the abstentions.
_SCORE_LABELS = (N_("Votes"), N_("2nd round"))
_ROOM_SCORE_LABELS = (N_("In the room"), N_("2nd round"))
_APPROVAL_LABELS = (N_("For"), N_("Against"), N_("Abst."))
_BOXES = range(len(_APPROVAL_LABELS))
_MAIN_OFFICES = (MandateFunction.PRESIDENT, MandateFunction.TREASURER, MandateFunction.SECRETARY)
_BALLOT_LABELS = {"ballot_count": N_("Voters"), "blank_count": N_("Blank"), "null_count": N_("Null")}
_COUNT_LABELS = {"for_count": N_("For"), "against_count": N_("Against"), "abstention_count": N_("Abstentions")}
_COUNT_KEYS = tuple(_COUNT_LABELS)


class _Result(enum.StrEnum):
    STAYS = "stays"
    ELECTED = "elected"
    REELECTED = "reelected"  # of a candidate who is not listed as in office
    NEWCOMER = "newcomer"
    NOT_ELECTED = "not_elected"
    UNDECIDED = "undecided"  # shown as no answer


_WINNING = (_Result.ELECTED, _Result.REELECTED, _Result.NEWCOMER)


def _name_candidate_line(index: int) -> str:
    return str(index)


def _name_member_line(person_id: int | None) -> str:
    return f"of_{person_id}"


def _name_person_field(line: str) -> str:
    return f"person_{line}"


def _name_office_field(line: str) -> str:
    return f"office_{line}"


def _name_result_field(line: str) -> str:
    return f"result_{line}"


def _name_votes_field(line: str, box: int) -> str:
    return f"votes_{line}_{box}"


def _name_ballot_field(count_key: str, round_index: int) -> str:
    return f"{count_key}_{round_index}"


def _name_college_field(rank: int, count_key: str) -> str:
    return f"college_{rank}_{count_key}"


def open_election_dialog(owner: QWidget, meeting_id: int, key: str | None = None, **options: Any) -> None:
    """Open the dialog on the election with this key, or on a new one. ``options`` are those of ``BallotRequest``."""
    context = find_parent_page(owner).context
    voting = context.opened.voting
    request = BallotRequest(**options)
    election_id = split_vote_key(key)[1] if key else None

    def load(_progress: object) -> ElectionChoices:
        choices = voting.election_choices(meeting_id, request.item_id, election_id, request.heading)
        if choices.typed is not None and not _fits_form(choices.typed):
            raise UserError(N_("This election cannot be shown here in full. Remove it, then enter it again."))
        return choices

    def save(command: RecordElection) -> str:
        return build_election_key(voting.record_election(command))

    def show(choices: ElectionChoices) -> None:
        dialog = BallotDialog(owner, _("Election"), choices.title, choices.context, size=QSize(1160, 760))
        form = _ElectionForm(dialog, choices, request, context.today)
        dialog.start(key, request, form.initial_values, form.build_command, save, voting.preview_election)
        form.show_fields()
        form.focus_first_field(request.clicked_line, request.clicked_offset)

    act(context, load, on_done=show, owner=owner)


def _get_committee_rank(committee: ElectableCommittee) -> tuple[bool, bool, str]:
    return committee.kind is not CommitteeKind.BOARD, committee.kind is not CommitteeKind.BUREAU, committee.name


def _fits_form(typed: RecordElection) -> bool:
    """Return whether the form has a box for every figure. An earlier version allowed more rounds."""
    if typed.kind is ElectionKind.LIST and any(row.offices or row.title for row in typed.candidates):
        return False
    return len(typed.rounds) <= (1 if typed.kind is ElectionKind.APPROVAL else len(_ROUNDS))


class _ElectionForm:
    """Fill a form with a line per person in office, then per other candidate; a filled line reveals an empty one.

    A line is a row of fields, whose keys hold the name of the line: ``of_12`` for the person in office whose id is 12,
    and ``0``, ``1``… for the other candidates.
    """

    def __init__(
        self, dialog: BallotDialog, choices: ElectionChoices, request: BallotRequest, today: Callable[[], date]
    ) -> None:
        election = choices.election
        form = dialog.form
        self._dialog = dialog
        self._form = form
        self._choices = choices
        self._position = request.position
        self._candidates = election.active_candidates if election else ()

        self._substitutes = {row.name: row for row in choices.substitutes}
        self._members: dict[str, SittingMember] = {}
        for committee in reversed(choices.committees):
            for member in committee.members:
                self._members[_name_member_line(member.person_id)] = member
        self._candidate_names: dict[str, str] = {}  # as recorded, by line
        self._college_keys: list[str] = []
        self._people: dict[str, NamePicker[CommitteePersonChoice]] = {}
        self._offices: dict[str, OfficeField] = {}
        self._results: dict[str, SegmentedField] = {}
        self._replaced_results: dict[str, _Result] = {}  # by line, while the line shows what the votes give
        self._answered_lines: set[str] = set()
        self._likeliest_committee = choices.committees[0]
        self._shown_committee = self._likeliest_committee
        self.initial_values: dict[str, Any] = {
            "committee_id": self._shown_committee.key,
            "item_id": choices.item_id,
            "kind": choices.usual_kind,
        }
        self._may_be_to_come = not choices.context.is_past and not (election and election.is_closed)
        self.initial_values["is_to_come"] = choices.context.is_ahead or (self._may_be_to_come and request.prepares)

        self._add_body_fields()
        self._reelect_button = button(_("All re-elected"), on=self._reelect_all)
        self._same_offices_button = button(_("All re-elected to the same offices"), on=self._reelect_all_to_offices)
        for control, span in ((self._reelect_button, 3), (self._same_offices_button, 5)):
            control.setSizePolicy(QSizePolicy.Policy.Fixed, QSizePolicy.Policy.Fixed)
            form.add_widget(control, span)
        text = _("The vote has not taken place yet")
        form.add("is_to_come", text, QCheckBox(text), 4).title.hide()
        for line, member in self._members.items():
            self._add_member(line, member)
        for index in range(len(self._candidates) + _SPARE_LINES):
            self._add_candidate(_name_candidate_line(index))
        self._alerts = dialog.add_alert_strip()
        self._add_vote_fields(today)

        if choices.typed is not None:
            self._load_election(choices.typed)
        if election is None or not election.is_closed:
            self.initial_values["is_by_board"] = self._propose_is_by_board(self._shown_committee)
        for line, office in self._propose_offices(self._shown_committee):
            self.initial_values[_name_office_field(line)] = office

        form.changed.connect(lambda key: self._follow_committee() if key == "committee_id" else self.show_fields())
        dialog.previewed.connect(self._follow_preview)

    def _follow_preview(self, preview: VotePreview) -> None:
        """Show the fields that the result calls for, and say if one group of companies has many of the candidates."""
        self._show_results(preview.winners)
        self.show_fields()

        results = {line: self._form.value(_name_result_field(line)) for line in self._list_member_lines()}
        people: list[Any] = [self._members[line] for line, result in results.items() if result is not _Result.STAYS]
        people += [field.value() for field in self._people.values() if field.value()]
        member_ids = [None if isinstance(row, str) else row.organisation_id or row.person_id for row in people]
        self._alerts.watch(self._choices.context.meeting_id, member_ids)

    def _get_named_result(self, line: str) -> _Result:
        """Return the result of a line as it was proposed or chosen, whatever the votes show in its place."""
        result = self._replaced_results.get(line, self._results[line].value())
        return _Result.ELECTED if result is _Result.UNDECIDED else result

    def _keep_answer(self, line: str) -> None:
        self._replaced_results.pop(line, None)
        self._answered_lines.add(line)

    def _show_results(self, winners: frozenset[int | str] | None) -> None:
        """With more candidates than seats, show on each line what the votes give, and nothing until they tell."""
        people: dict[str, Any] = {line: self._members[line] for line in self._list_member_lines()}
        people |= {line: field.value() for line, field in self._people.items()}
        named = {line: result for line in people if (result := self._get_named_result(line)) in _WINNING}
        seats = self._form.value("seats")
        is_contested = (
            seats and seats < sum(bool(people[line]) for line in named) and not self._form.value("is_to_come")
        )

        for line, result in named.items():
            person = people[line]
            if not is_contested:
                shown = result
            elif winners is None or not person:
                shown = result if line in self._answered_lines else _Result.UNDECIDED
            elif (person if isinstance(person, str) else person.person_id) in winners:
                shown = result
            else:  # Somebody in office who is beaten does not always leave.
                shown = _Result.UNDECIDED if line in self._members else _Result.NOT_ELECTED

            self._results[line].set_value(shown)
            if shown is result:
                self._replaced_results.pop(line, None)
            else:
                self._replaced_results[line] = result

    def _add_body_fields(self) -> None:
        committees = sorted(self._choices.committees, key=_get_committee_rank)
        options = [(committee.key, committee.name) for committee in committees]
        self._form.add(
            "committee_id", _("Elected to"), ComboField(options) if len(options) > 2 else SegmentedField(options), 4
        )
        board_name = next(committee.name for committee in committees if committee.kind is CommitteeKind.BOARD)
        voters = SegmentedField([(None, ""), (False, _("General assembly")), (True, board_name)])
        self._form.add("is_by_board", _("Elected by"), voters, 4, missing=_("Choose who elected these people."))
        self._dialog.add_item_field(4)

    def _must_ask_voters(self, committee: ElectableCommittee) -> bool:
        """Return whether the board may have elected a body during an assembly."""
        return self._choices.is_assembly and committee.kind is CommitteeKind.BUREAU

    def _propose_is_by_board(self, committee: ElectableCommittee) -> bool | None:
        """Return whether to propose the board as the voters, or None to leave the choice to the user."""
        return self._choices.is_bureau_elected_by_board if self._must_ask_voters(committee) else False

    @document_language()
    def _propose_offices(self, committee: ElectableCommittee) -> list[tuple[str, str]]:
        """Return the (line, office) pairs with which the election of a first bureau starts."""
        if self._candidates or committee.members or committee.kind is not CommitteeKind.BUREAU:
            return []
        return [(_name_candidate_line(index), _(office.label)) for index, office in enumerate(_MAIN_OFFICES)]

    def _propose_title(self, member: SittingMember, committee: ElectableCommittee) -> str:
        """Return the office held, unless the minutes would then wrongly have the assembly give it."""
        return "" if committee.kind is CommitteeKind.BOARD else member.title

    def _set_value(self, key: str, value: object) -> None:
        set_control_value(self._form.fields[key].control, value)

    def _follow_committee(self) -> None:
        """Replace what was proposed for the previous body."""
        committee = self._get_committee()
        if committee is self._shown_committee:
            return

        for line, office in self._propose_offices(self._shown_committee):
            if self._form.value(_name_office_field(line)) == office:
                self._set_value(_name_office_field(line), "")
        for line, office in self._propose_offices(committee):
            if not self._people[line].text() and not self._form.value(_name_office_field(line)):
                self._set_value(_name_office_field(line), office)
        for line, member in self._members.items():
            if self._form.value(_name_office_field(line)) == self._propose_title(member, self._shown_committee):
                self._set_value(_name_office_field(line), self._propose_title(member, committee))

        if self._form.value("is_by_board") in (False, self._propose_is_by_board(self._shown_committee)):
            self._set_value("is_by_board", self._propose_is_by_board(committee))
            self._form.fields["is_by_board"].set_state("")
        self.show_fields()

    def _reelect_all(self) -> None:
        """Re-elect the people in office, except those who left or have another result, and scroll to the vote."""
        for line in self._list_member_lines():
            key = _name_result_field(line)
            if self._form.value(key) is _Result.STAYS and not self._members[line].has_departed:
                self._set_value(key, _Result.ELECTED)
                self._form.validate(key)
                self._form.changed.emit(key)

        unanimous = self._form.fields["is_unanimous"]
        if unanimous.isVisible():
            scroll_into_view(unanimous)

    def _reelect_all_to_offices(self) -> None:
        """Re-elect the people in office, and enter the office held on each of their lines that has none."""
        self._reelect_all()
        for line in self._list_member_lines():
            key = _name_office_field(line)
            if self._get_named_result(line) in _WINNING and not self._form.value(key):
                self._set_value(key, self._members[line].title)
                self._form.changed.emit(key)

    def focus_first_field(self, clicked_line: str, clicked_offset: int) -> None:
        """Focus the person who was clicked, or else a field in which typing replaces nothing."""
        form = self._form
        member_lines = self._list_member_lines()
        line = self._find_nearest_person(clicked_line, clicked_offset)
        if line in self._people:
            form.focus(_name_person_field(line))
        elif line in member_lines:
            form.focus(_name_result_field(line))
        elif len(member_lines) > _MEMBER_LINES_IN_VIEW:  # A candidate's line would scroll them out of view.
            form.focus(_name_result_field(member_lines[0]))
        else:
            keys = [_name_person_field(line) for line in self._people]
            if not (self._choices.election and self._choices.election.is_closed):
                keys.insert(1, _name_votes_field(_name_candidate_line(0), 0))
            form.focus(next(key for key in keys if not form.fields[key].isHidden() and not form.value(key)))

    def _find_nearest_person(self, text: str, offset: int) -> str:
        """Return the line of the person whose name is nearest to an offset in a text; empty if it names nobody."""
        names = {line: self._members[line].name for line in self._list_member_lines()} | self._candidate_names
        distances = {}
        for line, name in names.items():
            pattern = r"\s".join(map(re.escape, name.split()))
            if match := re.search(rf"\b{pattern}\b", text, re.IGNORECASE):
                distances[line] = max(match.start() - offset, offset - match.end())
        return min(distances, key=distances.__getitem__, default="")

    def _focus_next_line(self, line: str, name_field: Callable[[str], str]) -> None:
        """Focus the same column of the next line, or its name if that line is empty; after the last line, the vote.

        ``name_field`` gives the key of the column's field on a line.
        """
        form = self._form
        if not form.validate(name_field(line)):
            return

        lines = [*self._list_member_lines(), *self._people]
        keys = []
        for later_line in lines[lines.index(line) + 1 :]:
            person_key = _name_person_field(later_line)
            keys.append(name_field(later_line) if form.value(person_key) else person_key)
        keys += ["for_count", _name_college_field(0, "for_count"), "is_accepted", "seats"]
        form.focus(next(key for key in keys if key in form.fields and not form.fields[key].isHidden()))

    def _move_down_on_enter(self, line: str, name_field: Callable[[str], str]) -> None:
        EnterKeyFilter(self._form.fields[name_field(line)].control, partial(self._focus_next_line, line, name_field))

    def _add_member(self, line: str, member: SittingMember) -> None:
        self._form.add(_name_person_field(line), _("In office"), build_fixed_text(member.name), 3)
        stays = _("Does not stand") if member.is_due else _("Term running")
        if member.has_departed:
            stays = pgettext("seat", "Has left")
        results = [(_Result.STAYS, stays), (_Result.ELECTED, _("Re-elected"))]
        if member.is_undated:
            results.append((_Result.NEWCOMER, _("First election")))
        self._add_result_fields(line, results)
        self.initial_values[_name_office_field(line)] = self._propose_title(member, self._shown_committee)

    def _add_candidate(self, line: str) -> None:
        names: list[NameChoice[Any]] = [describe_person(person) for person in self._choices.people]
        names += [
            NameChoice(row.name, row.name, f"{row.name} — {row.organisation}", aliases=(row.organisation,))
            for row in self._substitutes.values()
        ]
        field = StackedNamePicker(names)
        field.lists_on_click = True
        field.textChanged.connect(lambda _text: self.show_fields())
        self._people[line] = field
        self._form.add(_name_person_field(line), _("Candidate"), field, 3, check=self._announce_new_person)
        self._move_down_on_enter(line, _name_person_field)

        results = [
            (_Result.ELECTED, pgettext("candidate", "Elected")),
            (_Result.REELECTED, _("Re-elected")),
            (_Result.NOT_ELECTED, _("Not elected")),
        ]
        self._add_result_fields(line, results)

    def _announce_new_person(self, person: CommitteePersonChoice | str) -> tuple[str, str] | None:
        return None if person in self._substitutes else announce_new_person(person)

    def _add_result_fields(self, line: str, results: list[tuple[_Result, str]]) -> None:
        self._offices[line] = OfficeField()
        self._results[line] = SegmentedField([*results, (_Result.UNDECIDED, "")])
        self._results[line].chosen.connect(lambda _key: self._keep_answer(line))
        self._form.add(_name_office_field(line), pgettext("mandate", "Position"), self._offices[line], 2)
        self._form.add(_name_result_field(line), _("Result"), self._results[line], 4)
        self._move_down_on_enter(line, _name_office_field)
        for box in _BOXES:
            self._form.add(_name_votes_field(line, box), _("Votes"), QLineEdit(), 1)
            self._move_down_on_enter(line, partial(_name_votes_field, box=box))

    def _add_vote_fields(self, today: Callable[[], date]) -> None:
        form = self._form
        form.add_checkbox("is_unanimous", _("Vote on the whole list"), text=_("Unanimously"), span=4)
        for key, text in _COUNT_LABELS.items():
            form.add(key, self._dialog.format_count_title(_(text)), build_count_field(), 2)
        for rank, college in enumerate(self._choices.context.colleges):
            for key, text in _COUNT_LABELS.items():
                title = _("{name}: {title}", name=college, title=_(text).lower())
                college_key = _name_college_field(rank, key)
                form.add(college_key, self._dialog.format_count_title(title), build_count_field(), 4)
                self._college_keys.append(college_key)
        self._dialog.add_casting_field()

        form.add("seats", _("Seats to fill"), CountEdit(max_digits=3), 2)
        form.add("kind", _("Kind of ballot"), ComboField([(kind, _(kind.label)) for kind in ElectionKind]), 4)
        self._dialog.add_method_field(3)
        form.add_checkbox("has_second_round", _("Second round"), text=_("Yes"), span=3)
        for round_index in _ROUNDS:
            for key, name in _BALLOT_LABELS.items():
                text = _("{label}, second round", label=_(name)) if round_index == _SECOND_ROUND else _(name)
                form.add(
                    _name_ballot_field(key, round_index), self._dialog.format_count_title(text), build_count_field(), 4
                )
        self._print_button = self._dialog.build_print_button()
        form.add_widget(self._print_button)

        for key, text, span in (
            ("is_accepted", _("The people elected accept their offices"), 8),
            ("shows_more", _("More options"), 4),
        ):
            form.add(key, text, QCheckBox(text), span).title.hide()

        # The fields from here on are shown only by « More options ».
        common_count = len(form.fields)
        form.add("ends_on", _("The mandates end on"), DateEdit(DateTense.COMING, today=today), 4)
        form.add_checkbox("ends_at_next_assembly", _("End of the mandates"), text=_("At the next assembly"), span=4)
        form.add("lot", _("Renewal group"), CountEdit(max_digits=2), 4)
        typed = self._choices.typed
        self.initial_values |= self._dialog.add_totals_fields(typed.totals if typed else None)
        self._more_options_keys = list(form.fields)[common_count:]

    def _load_election(self, typed: RecordElection) -> None:
        """Fill the initial values from a recorded election."""
        values = self.initial_values
        by_college = sum_by_college(typed.college_counts)
        for rank, college in enumerate(self._choices.context.colleges):
            if tally := by_college.get(college):
                values |= {_name_college_field(rank, key): getattr(tally, key) for key in _COUNT_KEYS}

        self._load_candidates(typed)
        for round_index, ballots in enumerate(typed.rounds):
            values |= {_name_ballot_field(key, round_index): getattr(ballots, key) for key in _BALLOT_LABELS}

        # Seats that only count those who were named must follow when a name is added.
        seats_follow_names = not typed.is_scored and typed.seats == sum(row.is_elected for row in typed.candidates)
        values |= {
            "for_count": typed.for_count,
            "against_count": typed.against_count,
            "abstention_count": typed.abstention_count,
            "is_by_board": typed.is_by_board,
            "is_accepted": typed.is_accepted,
            "ends_at_next_assembly": typed.ends_at_next_assembly,
            "ends_on": typed.ends_on,
            "lot": typed.lot,
            "seats": None if typed.is_held and seats_follow_names else typed.seats,
            "kind": typed.kind,
            "is_unanimous": typed.stated.is_unanimous,
            "casting": typed.casting,
            "method": typed.stated.method,
            "has_second_round": len(typed.rounds) > 1,
        }
        values["shows_more"] = any(values.get(key) for key in self._more_options_keys)

    def _load_candidates(self, election: RecordElection) -> None:
        """Put each recorded candidate on a line: her own if she is in office and elected, or else the next free one."""
        values = self.initial_values
        people = {(person.person_id, person.organisation_id): person for person in self._choices.people}
        people_by_id = {person.person_id: person for person in self._choices.people}
        sitting_ids = {member.person_id for member in self._likeliest_committee.members}

        free_lines = iter(self._people)
        for candidate, typed in zip(self._candidates, election.candidates, strict=True):
            person_id = candidate.person_id
            if person_id in sitting_ids and typed.is_elected and not typed.list_name:
                line = _name_member_line(person_id)
                result = _Result.NEWCOMER if candidate.is_newcomer else _Result.ELECTED
            else:
                line = next(free_lines)
                person = None
                if person_id is not None:
                    person = people.get((person_id, candidate.organisation_id)) or people_by_id.get(person_id)
                values[_name_person_field(line)] = person or candidate.name
                result = _Result.NOT_ELECTED
                if typed.is_elected:
                    result = _Result.REELECTED if candidate.is_reelected else _Result.ELECTED

            self._candidate_names[line] = candidate.name
            values[_name_result_field(line)] = result
            if office := typed.list_name or self._format_recorded_office(candidate, line):
                values[_name_office_field(line)] = office
            figures = typed.votes
            if election.kind is ElectionKind.APPROVAL:
                figures = (*typed.votes, typed.against, typed.abstentions)
            values |= {_name_votes_field(line, box): votes for box, votes in enumerate(figures)}

    @document_language()
    def _format_recorded_office(self, candidate: CandidateRow, line: str) -> str:
        """Return the text of a recorded candidate's office field, or an empty string to leave the field as it is."""
        if candidate.title:
            return candidate.title
        if candidate.offices:
            return format_offices_title(candidate.offices, "Mme" if candidate.gender is Gender.WOMAN else "")
        if candidate.replaces_offices and line in self._members and self._members[line].title:
            # An empty field could mean that the office is kept.
            return format_offices_title([MandateFunction.MEMBER], "")
        return ""

    def _get_committee(self) -> ElectableCommittee:
        committees = self._choices.committees
        return next(
            (committee for committee in committees if committee.key == self._form.value("committee_id")),
            self._likeliest_committee,
        )

    def _list_member_lines(self) -> list[str]:
        person_ids = {member.person_id for member in self._get_committee().members}
        return [line for line, member in self._members.items() if member.person_id in person_ids]

    def _list_rounds(self) -> tuple[int, ...]:
        has_second = self._form.value("has_second_round") and self._form.value("kind") is not ElectionKind.APPROVAL
        return _ROUNDS if has_second else (_FIRST_ROUND,)

    def _list_box_labels(self) -> tuple[str, ...]:
        """List the untranslated titles of the boxes that a line shows."""
        if self._form.value("is_to_come"):
            return ()
        if self._form.value("kind") is ElectionKind.APPROVAL:
            return _APPROVAL_LABELS
        labels = _ROOM_SCORE_LABELS if self._choices.context.has_online_votes else _SCORE_LABELS
        return labels[: len(self._list_rounds())]

    def _list_vote_keys(self) -> list[str]:
        """List the fields that apply to the vote itself. Those of a count appear with the first score."""
        form = self._form
        if form.value("is_to_come"):
            return ["seats", "kind", "method"]

        college_keys = [] if form.value("is_by_board") else self._college_keys
        has_list_counts = any(form.value(key) is not None for key in (*_COUNT_KEYS, *college_keys))
        has_scores = any(form.value(_name_votes_field(line, 0)) for line in self._results)
        keys = ["is_accepted"]
        if has_list_counts or form.value("is_unanimous") or not has_scores:
            keys += ["is_unanimous", *college_keys]
            if not college_keys or any(form.value(key) is not None for key in _COUNT_KEYS):
                keys += _COUNT_KEYS
        if self._dialog.preview.is_tied or form.value("casting"):
            keys.append("casting")

        ballot_keys = [_name_ballot_field(key, index) for key in _BALLOT_LABELS for index in self._list_rounds()]
        if has_scores or any(map(form.value, ("shows_more", "seats", "method", *ballot_keys))):
            keys += ["seats", "kind", "method", *ballot_keys]
            if form.value("kind") is not ElectionKind.APPROVAL:
                keys.append("has_second_round")
        return keys

    def _read_college_counts(self, typed: dict[str, Any]) -> Iterator[GroupTally]:
        for rank, college in enumerate(self._choices.context.colleges):
            tally = VoteTally.from_json({key: typed[_name_college_field(rank, key)] or 0 for key in _COUNT_KEYS})
            if tally.total and not typed["is_by_board"]:
                yield GroupTally(college=college, tally=tally)

    def show_fields(self) -> None:
        """Show the lines in use, with titles above the first of each group, and the options that apply."""
        form = self._form
        committee = self._get_committee()
        self._shown_committee = committee
        is_to_come = form.value("is_to_come")

        filled_numbers = [number for number, field in enumerate(self._people.values(), start=1) if field.text()]
        candidate_line_count = max(max(filled_numbers, default=0) + 1, len(self._propose_offices(committee)))
        shown = {"committee_id", "shows_more", *self._list_vote_keys()}
        for lines in (self._list_member_lines(), list(self._people)[:candidate_line_count]):
            for line in lines:
                shown.update(self._label_line(line, has_titles=line == lines[0]))

        if form.value("shows_more"):
            shown.update(self._more_options_keys)
        if self._choices.context.agenda:
            shown.add("item_id")
        if self._may_be_to_come and not self._choices.context.is_ahead:
            shown.add("is_to_come")
        asks_voters = self._must_ask_voters(committee) or form.value("is_by_board") or form.value("shows_more")
        if asks_voters and self._choices.is_assembly:
            shown.add("is_by_board")

        for key, field in form.fields.items():
            field.setVisible(key in shown)
        self._reelect_button.setVisible(len(committee.members) > 1)
        self._reelect_button.setText(_("All stand again") if is_to_come else _("All re-elected"))
        has_officers = committee.kind is CommitteeKind.BOARD and any(member.title for member in committee.members)
        self._same_offices_button.setVisible(has_officers and len(committee.members) > 1 and not is_to_come)
        is_written = form.value("method") in (VoteProcedure.SECRET, VoteProcedure.PAPER)
        self._print_button.setVisible(is_written and not self._choices.context.is_past)
        self._dialog.submit_button.setText(_("Save") if is_to_come else _("Continue"))
        self._show_line_hints(committee)

    def _label_line(self, line: str, *, has_titles: bool) -> list[str]:
        """Title the fields of a line for the kind of ballot, and return the keys of those that it shows."""
        fields = self._form.fields
        is_between_lists = self._form.value("kind") is ElectionKind.LIST
        titles = {_name_office_field(line): _("List") if is_between_lists else pgettext("mandate", "Position")}
        titles |= {_name_votes_field(line, box): _(text) for box, text in enumerate(self._list_box_labels())}
        is_to_come = self._form.value("is_to_come")
        if line in self._members or not is_to_come:
            titles[_name_result_field(line)] = _("Candidacy") if is_to_come else _("Result")

        for key, title in titles.items():
            fields[key].title.setText(title)
            fields[key].control.setAccessibleName(title)
        keys = [_name_person_field(line), *titles]
        for key in keys:
            fields[key].title.setVisible(has_titles)
        return keys

    def _show_line_hints(self, committee: ElectableCommittee) -> None:
        """Offer « Re-elected » to candidates if the body has no history, and recall the offices that are kept."""
        for line in self._people:
            self._results[line].offer(_Result.REELECTED, is_offered=not committee.has_history)
        is_to_come = self._form.value("is_to_come")
        for line, member in self._members.items():
            self._results[line].set_text(_Result.ELECTED, _("Stands again") if is_to_come else _("Re-elected"))
            if member.is_undated:
                self._results[line].offer(_Result.NEWCOMER, is_offered=not is_to_come)
            self._offices[line].show_kept_office(member.title if committee.kind is CommitteeKind.BOARD else "")

    def build_command(self, typed: dict[str, Any]) -> RecordElection:
        """Build the command from the form's values. Raises ``ValidationError`` if a line is filled in wrongly."""
        election = self._choices.election
        lines = [*self._list_member_lines(), *self._people]
        candidates = tuple(candidate for line in lines if (candidate := self._read_line(line, typed)))

        recorded = self._choices.typed  # It has the answers of the board's table.
        return RecordElection(
            meeting_id=self._choices.context.meeting_id,
            election_id=election.id if election else None,
            version=election.version if election else None,
            agenda_item_id=typed["item_id"],
            is_off_agenda=election is not None and typed["item_id"] is None,
            is_held=not typed["is_to_come"],
            kind=typed["kind"],
            committee_id=self._get_committee().key,
            seats=typed["seats"],
            candidates=candidates,
            leaving_ids=recorded.leaving_ids if recorded else frozenset(),
            staying_ids=recorded.staying_ids if recorded else frozenset(),
            sharing_ids=recorded.sharing_ids if recorded else frozenset(),
            board_seats=recorded.board_seats if recorded else {},
            rounds=tuple(
                StatedBallots(**{key: typed[_name_ballot_field(key, round_index)] for key in _BALLOT_LABELS})
                for round_index in self._list_rounds()
            ),
            stated=StatedResult(is_unanimous=typed["is_unanimous"], method=typed["method"]),
            college_counts=tuple(self._read_college_counts(typed)),
            casting=typed["casting"],
            ends_on=typed["ends_on"],
            for_count=typed["for_count"],
            against_count=typed["against_count"],
            abstention_count=typed["abstention_count"],
            is_by_board=bool(typed["is_by_board"]),
            lot=typed["lot"],
            totals=self._dialog.read_totals(typed),
            position=self._position,
            is_accepted=typed["is_accepted"],
            ends_at_next_assembly=typed["ends_at_next_assembly"],
        )

    @document_language()
    def _read_line(self, line: str, typed: dict[str, Any]) -> StatedCandidate | None:
        """Return the candidate of a line; None if it is empty or the person did not stand."""
        result_key = _name_result_field(line)
        result = self._get_named_result(line)
        texts = [typed[_name_votes_field(line, box)] for box, _text in enumerate(self._list_box_labels())]
        if not all(re.fullmatch("[0-9]{0,6}", text) for text in texts):
            # The box of the votes is too narrow for a message.
            raise ValidationError({result_key: UserError(N_("Enter the votes as a whole number."))})
        votes = tuple(int(text) if text else None for text in texts)
        has_votes = any(count is not None for count in votes)

        against = None
        abstentions = None
        if len(votes) == len(_APPROVAL_LABELS):
            against, abstentions = votes[1:]
            votes = votes[:1]

        # Between lists, the column of the offices names the lists.
        list_name = typed[_name_office_field(line)] if typed["kind"] is ElectionKind.LIST else ""
        typed_office = "" if list_name else typed[_name_office_field(line)]
        offices, title = parse_offices(typed_office)
        keeps_office = not typed_office and self._get_committee().kind is CommitteeKind.BOARD

        person = typed[_name_person_field(line)]
        if member := self._members.get(line):
            person = member
            changes_office = not keeps_office and (offices, title) != parse_offices(member.title)
            if result is _Result.STAYS and (has_votes or changes_office):
                message = N_("Choose “Re-elected” to enter another office or votes.")
                raise ValidationError({result_key: UserError(message)})
            if result is _Result.STAYS:
                return None
        if not person:
            return None

        candidate = StatedCandidate(
            person=person,
            votes=votes,
            against=against,
            abstentions=abstentions,
            list_name=list_name,
            is_elected=result in _WINNING,
            is_reelected=result is _Result.REELECTED,
            offices=offices,
            title=title or find_feminine_title(typed_office),
            replaces_offices=member is not None and not keeps_office,
        )
        if isinstance(person, str):
            substitute = self._substitutes.get(person)
            return replace(candidate, organisation_id=substitute.organisation_id if substitute else None)

        # Once recorded, a newcomer is no longer listed among those in office before the meeting.
        was_newcomer = any(row.is_newcomer and row.person_id == person.person_id for row in self._candidates)
        return replace(
            candidate,
            person=person.person_id,
            organisation_id=person.organisation_id,
            is_newcomer=result is _Result.NEWCOMER if member else was_newcomer,
        )
