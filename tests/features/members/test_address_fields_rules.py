"""Every command that takes an e-mail address refuses one that no mail program could write to."""

from __future__ import annotations

import dataclasses
from datetime import date
from typing import Any

import pytest

from secretariat.core.errors import ValidationError
from secretariat.features.association.rules import Territory
from secretariat.features.events.commands.events import BulkRegistration
from secretariat.features.events.rules.participant_import.person_matching import DirectoryIndex
from secretariat.features.events.rules.participant_import.text_parser import parse_participant_text
from secretariat.features.members.commands import AddMember, NewContact, NewMemberData
from secretariat.features.privacy.rules.data_rights import DataSubjectRight
from tests.helpers.discovery import (
    find_commands,
)

pytestmark = pytest.mark.quick

_DAY = date(2027, 6, 1)
_NEEDED: dict[str, Any] = {
    "name": "Arvenne",
    "version": 1,
    "territory": Territory.METROPOLE,
    "contact_id": 1,
    "category_id": 1,
    "party_id": 1,
    "event_id": 1,
    "registration_id": 1,
    "person_id": 1,
    "organisation_id": 1,
    "since": _DAY,
    "received_on": _DAY,
    "kind": "access",
    "last_name": "Martin",
    "medium": "L’Écho",
    "pledge_id": 1,
    "signed_on": _DAY,
    "gift_keys": (),
}
# Checked by what takes them; taken over as it stands.
_ELSEWHERE = {NewContact, NewMemberData, BulkRegistration}


def _commands() -> list[type]:
    commands = [command for command in find_commands() - _ELSEWHERE if "email" in command.__dataclass_fields__]
    assert len(commands) > 5
    return sorted(commands, key=lambda command: command.__name__)


@pytest.mark.parametrize("command", _commands(), ids=lambda command: command.__name__)
def test_every_address_field_offers_the_address_without_accents(command: type) -> None:
    names = {
        field.name
        for field in dataclasses.fields(command)
        if field.name != "kind" or field.type == DataSubjectRight.__name__
    }
    given = {name: value for name, value in _NEEDED.items() if name in names}
    with pytest.raises(ValidationError) as refused:
        command(**given, email="hélène.martin@example.org")
    assert "helene.martin@example.org" in str(refused.value.errors["email"])


def test_so_does_the_address_of_a_contact() -> None:
    contact = NewContact(last_name="Martin", email="hélène.martin@example.org")
    with pytest.raises(ValidationError):
        AddMember(category_id=1, name="Arvenne", contacts=(contact,))


def test_a_pasted_list_keeps_what_cannot_be_written_to_beside_the_name() -> None:
    people = parse_participant_text(
        "Hélène Martin <hélène@example.org>\nPaul Petit <paul@example.org>", DirectoryIndex()
    )
    assert [(person.email, person.note) for person in people] == [("", "hélène@example.org"), ("paul@example.org", "")]
