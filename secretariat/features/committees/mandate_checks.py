"""Check a mandate that is being saved against the other mandates and the statutes, and find its planned end."""

from __future__ import annotations

from datetime import date

from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_short_date
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS, Statutes
from secretariat.features.committees.commands import SaveMandate
from secretariat.features.committees.models import Committee, Mandate
from secretariat.features.committees.queries.composition import load_committee_statutes
from secretariat.features.committees.queries.mandates import find_overlapping_mandate, load_committee_mandates
from secretariat.features.committees.rules import (
    GOVERNING_KINDS,
    CommitteeKind,
    MandateOrigin,
    compute_planned_end,
    do_periods_overlap,
    get_mandate_end,
)
from secretariat.features.members.models import Party
from secretariat.features.members.queries.company_groups import load_company_groups


class OverlappingMandateError(UserError):
    """Raised when a person would hold two seats on one committee at the same time (CA-1)."""


class CoOptionForbiddenError(UserError):
    """Raised when the statutes do not allow the board to co-opt (CA-4)."""


class SeatLimitExceededError(UserError):
    """Raised when an organisation or group of companies would hold more seats than the statutes allow."""


class InvalidPredecessorError(UserError):
    """Raised when a mandate would replace itself or a mandate of another committee."""


def resolve_planned_end(
    unit: WriteUnit, body: Committee, command: SaveMandate, predecessor: Mandate | None
) -> date | None:
    """Return a mandate's planned end: the one given, a co-opted seat's end, or the committee's term.

    No default applies to an existing mandate or to a seat held by right.
    """
    assert command.starts_on is not None
    if command.planned_end_on is not None or command.mandate_id is not None:
        return command.planned_end_on
    if command.origin is MandateOrigin.CO_OPTED and predecessor is not None and predecessor.planned_end_on is not None:
        return predecessor.planned_end_on
    if command.origin is MandateOrigin.BY_RIGHT or command.starts_on == SINCE_ALWAYS:
        return None
    return compute_planned_end(command.starts_on, body.term_months)


def load_predecessor(unit: WriteUnit, command: SaveMandate) -> Mandate | None:
    """Load the mandate being replaced, or None. Raises ``InvalidPredecessorError``."""
    if command.replaces_id is None:
        return None
    predecessor = unit.get(Mandate, command.replaces_id)
    if predecessor.body_id != command.body_id or predecessor.id == command.mandate_id:
        raise InvalidPredecessorError(N_("Choose a former member of the same committee."))
    return predecessor


def check_mandate_allowed(
    unit: WriteUnit, body: Committee, command: SaveMandate, end_on: date | None, person: str
) -> None:
    """Check a mandate against the person's other mandates and the statutes.

    Raises ``OverlappingMandateError``, ``CoOptionForbiddenError`` or ``SeatLimitExceededError``.
    """
    assert command.starts_on is not None
    _check_no_overlap(unit, body, command, end_on, person)
    if body.kind not in GOVERNING_KINDS:
        return

    statutes = load_committee_statutes(unit.session, body.kind, command.starts_on)
    if body.kind is CommitteeKind.BOARD and command.origin is MandateOrigin.CO_OPTED and not statutes.co_option_allowed:
        raise CoOptionForbiddenError(
            N_("The statutes do not allow co-option. Leave the seat vacant until the assembly.")
        )
    _check_seat_limits(unit, command, end_on, statutes)


def _check_seat_limits(unit: WriteUnit, command: SaveMandate, end_on: date | None, statutes: Statutes) -> None:
    """Raise ``SeatLimitExceededError`` if the organisation represented, or its group, has no seat left."""
    if command.organisation_id is None:
        return
    others = _load_concurrent_mandates(unit.session, command, end_on)

    organisation = unit.get(Party, command.organisation_id).name
    limit = statutes.seats_per_organisation
    seat_count = sum(mandate.organisation_id == command.organisation_id for mandate in others)
    if limit is not None and seat_count >= limit:
        raise SeatLimitExceededError(
            N_("{name} already holds {count} of the {limit} seats allowed by the statutes. End a mandate first."),
            name=organisation,
            count=seat_count,
            limit=limit,
        )

    groups = load_company_groups(unit.session)
    group = groups.get(command.organisation_id)
    limit = statutes.seats_per_group
    if group is None or limit is None:
        return

    seat_count = sum(
        mandate.organisation_id is not None and groups.get(mandate.organisation_id) == group for mandate in others
    )
    if seat_count >= limit:
        raise SeatLimitExceededError(
            N_("The group {name} already holds {count} of the {limit} seats allowed by the statutes."),
            name=group.name,
            count=seat_count,
            limit=limit,
        )


def _load_concurrent_mandates(session: Session, command: SaveMandate, end_on: date | None) -> list[Mandate]:
    """Load other people's mandates in the committee that overlap the new one."""
    assert command.starts_on is not None
    period = (command.starts_on, get_mandate_end(end_on, command.ended_on))
    return [
        mandate
        for mandate in load_committee_mandates(session, command.body_id)
        if mandate.id != command.mandate_id
        and mandate.person_id != command.person_id
        and do_periods_overlap((mandate.starts_on, get_mandate_end(mandate.planned_end_on, mandate.ended_on)), period)
    ]


def _check_no_overlap(unit: WriteUnit, body: Committee, command: SaveMandate, end_on: date | None, person: str) -> None:
    assert command.person_id is not None
    assert command.starts_on is not None
    other = find_overlapping_mandate(
        unit.session,
        body_id=command.body_id,
        person_id=command.person_id,
        starts_on=command.starts_on,
        end_on=get_mandate_end(end_on, command.ended_on),
        excluded_id=command.mandate_id,
    )
    if other is None:
        return

    if other.starts_on == SINCE_ALWAYS:
        raise OverlappingMandateError(
            N_("{person} is already in “{body}”: end that mandate first."), person=person, body=body.name
        )
    raise OverlappingMandateError(
        N_("{person} has been in “{body}” since {date}. End that mandate first."),
        person=person,
        body=body.name,
        date=format_short_date(other.starts_on),
    )
