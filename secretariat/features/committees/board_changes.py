"""Record a change of the board that is entered by hand, and correct its date or one of its mandates."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from typing import Any

from secretariat.core.errors import UserError
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_list, format_short_date
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.board_rules import BoardLine, has_own_board, list_taken_offices, step_down
from secretariat.features.committees.board_writer import BoardWriter, delete_mandate, get_offices, has_values
from secretariat.features.committees.commands import SaveBoard, SaveMandate
from secretariat.features.committees.hookspecs import ELECTED_MANDATES
from secretariat.features.committees.mandate_checks import check_mandate_allowed
from secretariat.features.committees.models import Committee, Mandate
from secretariat.features.committees.mutations import add_person_by_name
from secretariat.features.committees.queries.board import group_seats, load_board_mandates
from secretariat.features.committees.queries.declarations import find_declaration
from secretariat.features.committees.queries.mandates import load_committee_mandates
from secretariat.features.committees.rules import (
    SINGLE_OFFICES,
    CommitteeKind,
    MandateFunction,
    MandateOrigin,
    compute_planned_end,
    expand_presidency,
    list_held_offices,
)
from secretariat.features.committees.terms import select_last_known
from secretariat.features.members.models import Party

_ELECTED = N_(
    "This comes from the election of {date}. Correct the election in its minutes, or the date of that meeting."
)


class _ChangeWriter(BoardWriter):
    """A change entered by hand. A second one on the same day corrects the first, and leaves no trace of it."""

    def add(self, mandate: Mandate, values: Mapping[str, Any]) -> None:
        for other in load_committee_mandates(self._unit.session, mandate.committee_id):
            if other.person_id != mandate.person_id or not has_values(other, values):
                continue
            if other.ended_on == self._day and not other.end_reason and mandate.replaces_id != other.id:
                if not any(row[0] == other.id for row in self.changes["updated"]):
                    _check_not_elected(self._unit, other.id, self._day)
                    other.ended_on = None
                    return
            elif self._is_commission and self._day < other.starts_on:
                other.starts_on = self._day
                return
        super().add(mandate, values)

    def end(self, mandate: Mandate) -> None:
        if mandate.starts_on == self._day:
            _check_not_elected(self._unit, mandate.id, self._day)
            delete_mandate(self._unit, mandate)
        else:
            super().end(mandate)

    def update(self, mandate: Mandate, **values: Any) -> None:
        if "title" in values:
            _check_elected_offices(self._unit, mandate, list_held_offices(values["function"], values["title"]))
        super().update(mandate, **values)


def save_board(unit: WriteUnit, command: SaveBoard) -> None:
    """Make the mandates match some lines from a date on, and replace the holders of the offices that they take."""
    day = command.changed_on or SINCE_ALWAYS
    writer = _ChangeWriter(unit, day, unit.get(Committee, command.commission_id) if command.commission_id else None)
    writer.read(select_last_known(load_board_mandates(unit.session, day, command.commission_id), day))
    former = writer.lines

    typed = {}
    for line in command.lines:
        person = add_person_by_name(unit, line.person) if isinstance(line.person, str) else unit.get(Party, line.person)
        person.civility = line.civility or person.civility
        typed[person.id] = replace(line, person=person.id, civility="")

    taken = list_taken_offices((former.get(person_id), line) for person_id, line in typed.items())
    has_board = has_own_board(former.values())
    lines = {person_id: step_down(line, taken, has_board=has_board) for person_id, line in former.items()} | typed
    appointed_ids = [
        person_id
        for person_id, line in typed.items()
        if set(line.offices).difference(former[person_id].offices if person_id in former else ())
    ]
    writer.write(lines, appointed_ids)
    writer.confirm_due_terms(former)

    held = group_seats(select_last_known(load_board_mandates(unit.session, day, command.commission_id), day))
    for person_id in typed.keys() & held.keys():
        mandates = [unit.get(Mandate, row.id) for _seat, row in sorted(held[person_id].items())]
        _save_details(unit, mandates, former.get(person_id, BoardLine(person=person_id)), typed[person_id])


def _save_details(unit: WriteUnit, mandates: list[Mandate], former: BoardLine, line: BoardLine) -> None:
    """Store the origin and planned end that were typed for a person, given her mandates with the board's first."""
    if line.origin is not former.origin:
        mandates[0].origin = line.origin
        if line.origin is MandateOrigin.BY_RIGHT and not former.seat:
            mandates[0].planned_end_on = None
    if line.planned_end_on != former.planned_end_on:
        for mandate in mandates[:1] if former.seat else mandates:
            mandate.planned_end_on = line.planned_end_on

    for mandate in mandates:
        command = copy_fields(SaveMandate, mandate, mandate_id=mandate.id, new_person="")
        if line.seat & ~former.seat or (line.origin, line.organisation_id) != (former.origin, former.organisation_id):
            committee = unit.get(Committee, mandate.committee_id)
            check_mandate_allowed(
                unit, committee, command, mandate.planned_end_on, unit.get(Party, mandate.person_id).name
            )


def move_change(unit: WriteUnit, former_day: date, day: date) -> None:
    """Move the mandates that start or end on a date, and their declaration, to another."""
    rows = load_board_mandates(unit.session, day)
    for row in rows:
        if former_day not in (row.starts_on, row.ended_on):
            continue
        _check_not_elected(unit, row.id, former_day)
        mandate = unit.get(Mandate, row.id)
        if row.ended_on == former_day:
            mandate.ended_on = day
        if row.starts_on == former_day:
            mandate.starts_on = day
            mandate.planned_end_on = _move_planned_end(unit, mandate, former_day, day)
        if mandate.starts_on > min(mandate.ended_on or date.max, mandate.planned_end_on or date.max):
            raise UserError(N_("The mandate of {name} would end before it starts. Check the date."), name=row.person)

    declaration = find_declaration(unit.session, former_day)
    if declaration is not None and find_declaration(unit.session, day) is None:
        if declaration.declared_on is not None and declaration.declared_on < day:
            raise UserError(N_("The declaration is dated before the change. Check the date."))
        declaration.changed_on = day
    unit.session.flush()


def _move_planned_end(unit: WriteUnit, mandate: Mandate, former_day: date, day: date) -> date | None:
    """Return the planned end of a mandate whose start moves. Only one that follows from the usual term moves too."""
    term_months = unit.get(Committee, mandate.committee_id).term_months
    if mandate.planned_end_on == former_day:  # It continues a term that had run out.
        return day
    if mandate.planned_end_on == compute_planned_end(former_day, term_months):
        return compute_planned_end(day, term_months)
    return mandate.planned_end_on


def prepare_correction(unit: WriteUnit, mandate: Mandate, command: SaveMandate) -> SaveMandate:
    """Check the correction of an officer's mandate, and move the changes whose date it corrects.

    Returns the command to save. Raises ``UserError`` if it contradicts an election, or takes somebody's office.
    """
    offices = list_held_offices(command.function, command.title)
    _check_elected_offices(unit, mandate, offices)
    if (command.person_id, command.committee_id) != (mandate.person_id, mandate.committee_id):
        _check_not_elected(unit, mandate.id, mandate.starts_on)

    rows = [row for row in load_board_mandates(unit.session, mandate.starts_on) if row.id != mandate.id]
    gained = expand_presidency((set(offices) & SINGLE_OFFICES) - expand_presidency(get_offices(mandate)))
    for row in select_last_known(rows, command.starts_on or mandate.starts_on):
        if row.person_id != command.person_id and not gained.isdisjoint(
            list_held_offices(row.function, row.given_title)
        ):
            message = N_("{name} is “{title}” on that date. Use “Change the board” to replace this person.")
            raise UserError(message, name=row.person, title=row.title)

    for former_day, day in ((mandate.starts_on, command.starts_on), (mandate.ended_on, command.ended_on)):
        if former_day is None or former_day in (day, SINCE_ALWAYS):
            continue
        _check_not_elected(unit, mandate.id, former_day)
        others = [row for row in rows if former_day in (row.starts_on, row.ended_on)]
        names = sorted({row.person for row in others if row.person_id != mandate.person_id})
        is_election = not _load_elected_ids(unit, former_day).isdisjoint(row.id for row in others)
        if day and day != SINCE_ALWAYS and not is_election and (not names or _ask_to_move(former_day, names)):
            follows_term = command.planned_end_on == unit.load(Mandate, mandate.id, command.version).planned_end_on
            move_change(unit, former_day, day)
            planned_end_on = mandate.planned_end_on if follows_term else command.planned_end_on
            command = replace(command, planned_end_on=planned_end_on, version=None)
    return command


def _ask_to_move(former_day: date, names: list[str]) -> bool:
    question = ActionQuestion(
        title=_("Correct the date of the whole change?"),
        text=_(
            "The change of {date} also concerns {names}.", date=format_short_date(former_day), names=format_list(names)
        ),
        proposed=_("Correct it for everybody"),
        alternative=_("Only for this mandate"),
    )
    return not chooses_alternative(question)


def _load_elected_ids(unit: WriteUnit, day: date) -> set[int]:
    return {mandate_id for load in ELECTED_MANDATES.all() for mandate_id in load(unit.session, day)}


def _check_not_elected(unit: WriteUnit, mandate_id: int, day: date) -> None:
    """Raise ``UserError`` if an election started or ended a mandate on a date."""
    if mandate_id in _load_elected_ids(unit, day):
        raise UserError(_ELECTED, date=format_short_date(day))


def _check_elected_offices(unit: WriteUnit, mandate: Mandate, offices: tuple[MandateFunction, ...]) -> None:
    """Raise ``UserError`` if an election gave a member of the bureau other offices than these."""
    if set(offices) != get_offices(mandate) and unit.get(Committee, mandate.committee_id).kind is CommitteeKind.BUREAU:
        _check_not_elected(unit, mandate.id, mandate.starts_on)
