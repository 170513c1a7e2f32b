"""Record the answer to « Qui signe ? », and each person's signature."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.text_normalization import normalize
from secretariat.db.statement_cache import find_record_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.commands import NameSigner
from secretariat.features.association.queries import load_association
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.association.signers import list_signer_choices, load_signers, select_signers
from secretariat.features.committees.board_writer import find_successor_start
from secretariat.features.committees.models import Signature
from secretariat.features.committees.mutations import add_person_by_name, get_or_create_committee
from secretariat.features.committees.new_mandates import build_mandate
from secretariat.features.committees.queries.signers import SIGNING_OFFICES, has_been_held
from secretariat.features.committees.rules import CommitteeKind, MandateFunction, find_feminine_title, parse_offices
from secretariat.features.members.models import Party

_NOT_IN_OFFICE = N_(
    "{name} is not “{title}” on that date. Record the mandate in Meetings › Officers and board, or choose "
    "somebody else."
)


def name_signer(unit: WriteUnit, command: NameSigner, on: date) -> str:
    """Let a person sign under a title on a date, and return the choice that names her.

    An office that nobody ever held becomes hers since always. If nobody ever signed the letters, she does from now on.
    Raises ``UserError`` for an office that has had another holder, and for an officer who is given a second title.
    """
    session = unit.session
    if isinstance(command.person, str):
        person = add_person_by_name(unit, command.person)
    else:
        person = unit.get(Party, command.person)
    signers = load_signers(session, on)

    association = load_association(session)
    is_first = not select_signers(signers) and not has_been_held(session, association.signing_offices, on)
    functions = _parse_office_title(command.title)
    offices = [SIGNING_OFFICES[function].value for function in functions if function in SIGNING_OFFICES]

    officer = next((row for row in signers if row.person_id == person.id and row.is_officer), None)
    if officer is None and functions:
        _add_first_holder(unit, person, functions, command.title, on)
    elif officer is None:
        get_or_add_signature(unit, person.id).title = command.title
    elif normalize(officer.title) != normalize(command.title):
        message = N_("{name} signs as “{title}”. To change this, go to Meetings › Officers and board.")
        raise UserError(message, name=person.name, title=officer.title)

    if is_first:
        for signature in session.scalars(select(Signature).filter_by(is_usual=True)):
            signature.is_usual = False
        if offices:
            association.signing_offices = offices[:1]
        else:
            get_or_add_signature(unit, person.id).is_usual = True

    session.flush()
    signers = load_signers(session, on)
    named = tuple(row for row in signers if row.person_id == person.id)
    if not named:  # she is dead or excluded
        raise UserError(_NOT_IN_OFFICE, name=person.name, title=command.title)
    return next(choice for choice, _label in list_signer_choices(signers) if select_signers(signers, choice) == named)


def _parse_office_title(title: str) -> tuple[MandateFunction, ...]:
    """Return the offices that a title names. A « secrétaire administrative » is an employee, and has none."""
    functions, unusual_title = parse_offices(title)
    if functions == (MandateFunction.SECRETARY,) and unusual_title:
        return ()
    return functions


def _add_first_holder(
    unit: WriteUnit, person: Party, functions: tuple[MandateFunction, ...], title: str, on: date
) -> None:
    """Give offices since always, which leaves nothing to declare, until their first election."""
    offices = [SIGNING_OFFICES[function] for function in functions if function in SIGNING_OFFICES]
    if has_been_held(unit.session, offices, on):
        raise UserError(_NOT_IN_OFFICE, name=person.name, title=title)

    mandate = build_mandate(
        committee_id=get_or_create_committee(unit, CommitteeKind.BUREAU).id,
        person_id=person.id,
        organisation_id=None,
        starts_on=SINCE_ALWAYS,
        offices=functions,
        civility=person.civility,
    )
    mandate.title = find_feminine_title(title) or parse_offices(title)[1] or mandate.title
    mandate.ended_on = find_successor_start(unit, mandate, on)
    unit.add(mandate)


def get_or_add_signature(unit: WriteUnit, person_id: int) -> Signature:
    return find_record_by(unit.session, Signature.person_id, person_id) or unit.add(Signature(person_id=person_id))
