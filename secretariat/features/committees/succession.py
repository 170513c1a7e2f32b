"""Settle what becomes of the sitting officers when a mandate entered by hand takes their office.

See docs/design/meetings.md#signers.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_list, format_short_date
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.commands import SaveMandate
from secretariat.features.committees.models import Mandate
from secretariat.features.committees.queries.officers import load_officer_mandates
from secretariat.features.committees.rows import MandateRow
from secretariat.features.committees.rules import SINGLE_OFFICES, MandateFunction, expand_presidency, list_held_offices
from secretariat.features.committees.terms import is_office_recorded


def settle_succession(unit: WriteUnit, command: SaveMandate, person: str) -> SaveMandate:
    """Ask whether a new officer replaces those who hold the office, and if so end their mandates on her first day.

    Returns the command to save: somebody who shares the presidency is a co-president, so that all of them sign.
    Raises ``ValidationError`` if a change of officers has no date.
    """
    assert command.starts_on is not None
    if command.ended_on is not None:  # a former officer, entered as history
        return command

    mandates = load_officer_mandates(unit.session, command.starts_on)
    holders = _select_holders(mandates, command)
    is_added_officer = command.mandate_id is None and command.function is not MandateFunction.MEMBER
    if command.starts_on == SINCE_ALWAYS and (holders or (is_added_officer and is_office_recorded(mandates))):
        message = N_("Enter the date on which this person took office: the change must be declared to the prefecture.")
        raise ValidationError({"starts_on": UserError(message)})
    if not holders:
        return command

    if not chooses_alternative(_build_question(command, person, holders)):
        for holder in holders:
            unit.get(Mandate, holder.id).ended_on = command.starts_on
    elif command.function is MandateFunction.PRESIDENT:
        return replace(command, function=MandateFunction.CO_PRESIDENT)
    return command


def _select_holders(mandates: Sequence[MandateRow], command: SaveMandate) -> list[MandateRow]:
    """Select the other people's mandates for the single offices that a command newly gives, on its start date."""
    assert command.starts_on is not None
    offices = expand_presidency(set(list_held_offices(command.function, command.title)) & SINGLE_OFFICES)
    for row in mandates:
        if row.id == command.mandate_id:
            offices -= expand_presidency(set(list_held_offices(row.function, row.given_title)))

    sitting = [row for row in mandates if row.is_in_office_after(command.starts_on)]
    others = [row for row in sitting if row.person_id != command.person_id]
    return [row for row in others if offices.intersection(list_held_offices(row.function, row.given_title))]


def _build_question(command: SaveMandate, person: str, holders: Sequence[MandateRow]) -> ActionQuestion:
    assert command.starts_on is not None
    names = format_list(list(dict.fromkeys(row.person for row in holders)))
    is_presidency = command.function is MandateFunction.PRESIDENT
    return ActionQuestion(
        title=_("Does {person} replace {names}?", person=person, names=names),
        text=_(
            "If so, {date} is the last day in office for {holders}.",
            date=format_short_date(command.starts_on),
            holders=format_list([f"{row.person} ({row.title}, {row.committee})" for row in holders]),
        ),
        proposed=_("Yes, replace"),
        alternative=_("No, add as co-president") if is_presidency else _("No, they share the office"),
        needs_consent=True,
    )
