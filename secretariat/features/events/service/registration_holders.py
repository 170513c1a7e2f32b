"""Follow a change of the name or the organisation on a registration."""

from __future__ import annotations

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.text_normalization import capitalize_name, name_key
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.events.commands.tickets import (
    EditRegistration,
    RenameReason,
)
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.queries.participant_import import load_directory_index
from secretariat.features.events.rules.participant_import.directory_index import DirectoryIndex
from secretariat.features.events.rules.participant_import.match_types import (
    ParticipantCandidate,
    ParticipantCandidateKind,
)
from secretariat.features.events.rules.participant_import.participant_line import ParticipantLine
from secretariat.features.events.rules.participant_import.person_matching import match_participants
from secretariat.features.events.service.new_registrations import AlreadyRegisteredError, find_duplicate_registration
from secretariat.features.members.models import Party
from secretariat.features.members.mutations.party_names import record_rename, update_party_names
from secretariat.features.members.rules.name_parsing import split_full_name


def relink_registration(unit: WriteUnit, row: Registration, command: EditRegistration) -> str:
    """Link a registration to the person with its new name and organisation, if the match is certain.

    Returns the e-mail address to use, which is never that of the replaced person.

    Raises ``ValidationError`` if the reason for a new name is missing, or if the person is already registered.
    """
    is_renamed = name_key(command.name) != row.folded_name
    if row.person_id is not None and is_renamed and command.renaming is None:
        raise ValidationError(
            {"renaming": UserError(N_("Choose whether the name was misspelt or somebody else is coming instead."))}
        )

    index = load_directory_index(unit.session)
    person_id = row.person_id
    email = command.email
    organisation_name = command.organisation_name
    firm_id = row.organisation_id
    if organisation_name != row.organisation_name:
        firm = index.find_firm(organisation_name)
        firm_id = firm.id if firm else None

    if person_id is None or (is_renamed and command.renaming is RenameReason.REPLACED):
        if person_id is not None and email == row.email:
            email = ""
        person_id = None
        line = ParticipantLine(id="", name=command.name, organisation=organisation_name, email=email)
        if candidate := _find_known_candidate(line, index):
            person_id = candidate.person_id
            firm_id = candidate.organisation_id
            organisation_name = candidate.organisation_name or organisation_name
            if not email and candidate.emails:
                email = candidate.emails[0]
    elif is_renamed:
        rename_person(unit, person_id, command.name)

    after = Registration(id=row.id, person_id=person_id, name=command.name, organisation_name=organisation_name)
    _check_not_duplicate(unit, unit.get(Event, row.event_id), after)

    row.person_id = person_id
    row.organisation_id = firm_id
    row.organisation_name = organisation_name
    return email


def _find_known_candidate(line: ParticipantLine, index: DirectoryIndex) -> ParticipantCandidate | None:
    """Return whom a line certainly names in the directory, or None."""
    (match,) = match_participants([line], index)
    candidate = match.best_choice
    return candidate if match.is_sure and candidate.kind is ParticipantCandidateKind.KNOWN else None


def _check_not_duplicate(unit: WriteUnit, event: Event, row: Registration) -> None:
    if find_duplicate_registration(unit, event, row) is not None:
        message = N_("{name} is already on the list of “{title}”.")
        error = AlreadyRegisteredError(message, name=capitalize_name(row.name), title=event.title)
        raise ValidationError({"name": error})


def rename_person(unit: WriteUnit, person_id: int, name: str) -> None:
    person = unit.get(Party, person_id)
    parts = split_full_name(capitalize_name(name))
    before = person.name
    person.first_name = parts.first_name
    person.last_name = parts.last_name
    update_party_names(person)
    record_rename(unit, person, before)
