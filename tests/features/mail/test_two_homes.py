"""Test a family with two homes: who moves, and that neither parent gets the other's mail or address."""

from dataclasses import astuple, dataclass, replace
from datetime import date
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.questions import ActionQuestion, answering
from secretariat.features.mail.family_letters import address_together, group_addressees
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.members.commands import EditMember, NewGuardian
from secretariat.features.members.rules.members import Channel
from tests.helpers import member_imports
from tests.helpers.club import create_club
from tests.helpers.families import add_person

JULIE = "julie@example.org"
LILAS = "1 rue des Lilas"
PORT = "8 rue du Port"
NEUVE = "77 rue Neuve"
NO_ADDRESS = {"street": "", "postcode": "", "city": ""}


@dataclass(frozen=True)
class Children:
    """Hold the party ids of Julie's two children, and of their half-sister, whose guardian is Marc."""

    lucas: int
    mia: int
    nina: int


def add_child(app: Application, name: str, guardian: NewGuardian, **fields: Any) -> int:
    return add_person(app, name, born_on=date(2020, 1, 1), guardian=guardian, **fields)


@pytest.fixture
def children(app: Application) -> Children:
    create_club(app)
    julie = NewGuardian(first_name="Julie", last_name="Moreau", email=JULIE)
    lucas = add_child(app, "Lucas Bernard", julie, street=LILAS)
    mia = add_child(app, "Mia Bernard", julie, street="1, r. des Lilas")
    marc = NewGuardian(first_name="Marc", last_name="Bernard")
    return Children(lucas, mia, add_child(app, "Nina Bernard", marc, street=PORT, housemate_id=lucas))


def edit(app: Application, party_id: int, *, is_alone: bool = False, **fields: Any) -> list[str]:
    """Edit a record, and return the texts of the questions asked."""
    texts = []

    def answer(question: ActionQuestion) -> bool:
        texts.append(question.text)
        return is_alone

    with answering(answer):
        app.members.edit_member(EditMember(party_id=party_id, version=None, **fields))
    return texts


def list_streets(app: Application, children: Children) -> list[str]:
    """Return the streets to which the letters about Lucas, Mia and Nina go."""
    readers = app.members.addressees(astuple(children))
    return [readers[party_id].address.street for party_id in (children.lucas, children.mia, children.nina)]


def test_a_move_names_and_changes_only_those_who_shared_the_address(app: Application, children: Children) -> None:
    (question,) = edit(app, children.mia, street=NEUVE)

    assert "pour Julie Moreau et Lucas Bernard." in question
    assert list_streets(app, children) == [NEUVE, NEUVE, PORT]


def test_the_other_home_moves_without_a_question_and_stays_in_the_family(app: Application, children: Children) -> None:
    assert edit(app, children.nina, street=NEUVE) == []

    assert list_streets(app, children) == [LILAS, "1, r. des Lilas", NEUVE]
    assert len(app.members.member(children.nina).household) == 4


def test_a_child_who_moves_alone_stays_in_the_family_and_her_guardian_does_not_follow(
    app: Application, children: Children
) -> None:
    edit(app, children.lucas, street=PORT, is_alone=True)

    assert app.members.member(children.lucas).street == PORT
    assert len(app.members.member(children.lucas).household) == 4
    assert list_streets(app, children) == [LILAS, LILAS, PORT]


def test_a_child_without_an_address_moves_the_home_of_her_guardian(app: Application, children: Children) -> None:
    edit(app, children.mia, **NO_ADDRESS)
    edit(app, children.mia, street=NEUVE, postcode="44000", city="Nantes")

    assert list_streets(app, children) == [NEUVE, NEUVE, PORT]


def test_an_imported_address_changes_one_home(app: Application, children: Children) -> None:
    edit(app, children.nina, **NO_ADDRESS)
    lines = ["Nom;Prénom;Né le;Adresse;Code postal;Ville", f"Bernard;Nina;01/01/2020;{NEUVE};44000;Nantes"]
    source = app.imports.read_source("\n".join(lines).encode())
    member_imports.run(app, ImportMembers(source=source, mapping=source.mapping))

    assert list_streets(app, children) == [LILAS, "1, r. des Lilas", NEUVE]
    assert len(app.members.member(children.nina).household) == 4


def test_each_home_gets_its_own_envelope(app: Application, children: Children) -> None:
    letters = app.member_letters.build_letters([children.lucas, children.mia, children.nina])
    posted = [replace(addressee, channel=Channel.PAPER) for addressee in letters.addressees]

    envelopes = [address_together(group)[0].address_lines[:2] for group in group_addressees(posted)]

    assert envelopes == [("Julie MOREAU", "1 RUE DES LILAS"), ("Marc BERNARD", "8 RUE DU PORT")]


def test_a_guardian_without_details_does_not_borrow_those_of_the_other_home(
    app: Application, children: Children
) -> None:
    assert app.members.addressees(astuple(children))[children.nina].email == ""

    edit(app, children.nina, **NO_ADDRESS)
    reader = app.members.addressees(astuple(children))[children.nina]
    assert (reader.email, reader.address_lines) == ("", ())


def test_two_guardians_at_one_address_share_their_mail(app: Application, children: Children) -> None:
    edit(app, children.nina, street=LILAS)

    readers = app.members.addressees(astuple(children))
    assert readers[children.nina].email == JULIE
    assert len({reader.family.home_key for reader in readers.values() if reader.family}) == 1


def test_a_guardian_follows_his_only_child_whose_address_is_corrected(app: Application, children: Children) -> None:
    edit(app, children.nina, street=LILAS)
    edit(app, children.nina, street=PORT, is_alone=True)

    assert list_streets(app, children) == [LILAS, "1, r. des Lilas", PORT]
