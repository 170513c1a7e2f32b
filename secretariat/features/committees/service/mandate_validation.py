"""Compute a mandate's end date and check it against the statutes before it is saved."""

from __future__ import annotations

from datetime import date

from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_short_date
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.committees import queries
from secretariat.features.committees.commands import SaveMandate
from secretariat.features.committees.models import Committee, Mandate
from secretariat.features.committees.queries.composition_and_vacancies import (
    find_company_group,
    load_committee_statutes,
)
from secretariat.features.committees.rules import (
    GOVERNING_KINDS,
    CommitteeKind,
    MandateOrigin,
    do_periods_overlap,
    get_mandate_end,
)
from secretariat.features.committees.rules.mandate_terms_and_deadlines import compute_planned_end
from secretariat.features.members.models import Party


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
    if command.origin is MandateOrigin.BY_RIGHT:
        return None
    return compute_planned_end(command.starts_on, body.term_months)


def load_predecessor(unit: WriteUnit, command: SaveMandate) -> Mandate | None:
    """Load the mandate being replaced, or None. Raises ``InvalidPredecessorError``."""
    if command.replaces_id is None:
        return None
    predecessor = unit.get(Mandate, command.replaces_id)
    if predecessor.body_id != command.body_id or predecessor.id == command.mandate_id:
        raise InvalidPredecessorError(N_("Choose somebody who held a seat in the same body."))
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
            N_("The statutes do not let the board co-opt: leave the seat empty until the assembly.")
        )
    if command.organisation_id is None:
        return
    others = _load_concurrent_mandates(unit.session, command, end_on)
    organisation = unit.get(Party, command.organisation_id).name
    limit = statutes.seats_per_organisation
    held = sum(mandate.organisation_id == command.organisation_id for mandate in others)
    if limit is not None and held >= limit:
        raise SeatLimitExceededError(
            N_("{name} holds {count} of the {limit} seats that the statutes allow it: end that mandate first."),
            name=organisation,
            count=held,
            limit=limit,
        )
    group = find_company_group(unit.session, command.organisation_id)
    limit = statutes.seats_per_group
    if group is None or limit is None:
        return
    held = sum(
        mandate.organisation_id is not None and find_company_group(unit.session, mandate.organisation_id) == group
        for mandate in others
    )
    if held >= limit:
        raise SeatLimitExceededError(
            N_("The group {name} holds {count} of the {limit} seats that the statutes allow it."),
            name=group[1],
            count=held,
            limit=limit,
        )


def _load_concurrent_mandates(session: Session, command: SaveMandate, end_on: date | None) -> list[Mandate]:
    """Load other people's mandates in the committee that overlap the new one."""
    assert command.starts_on is not None
    period = (command.starts_on, get_mandate_end(end_on, command.ended_on))
    return [
        mandate
        for mandate in queries.load_committee_mandates(session, command.body_id)
        if mandate.id != command.mandate_id
        and mandate.person_id != command.person_id
        and do_periods_overlap((mandate.starts_on, get_mandate_end(mandate.planned_end_on, mandate.ended_on)), period)
    ]


def _check_no_overlap(unit: WriteUnit, body: Committee, command: SaveMandate, end_on: date | None, person: str) -> None:
    assert command.person_id is not None
    assert command.starts_on is not None
    other = queries.find_overlapping_mandate(
        unit.session,
        body_id=command.body_id,
        person_id=command.person_id,
        starts_on=command.starts_on,
        end_on=get_mandate_end(end_on, command.ended_on),
        excluded_id=command.mandate_id,
    )
    if other is not None:
        raise OverlappingMandateError(
            N_("{person} already sits in “{body}” since {date}: end that mandate first."),
            person=person,
            body=body.name,
            date=format_short_date(other.starts_on),
        )
