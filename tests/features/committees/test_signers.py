"""Check that papers are signed by whoever is in office on their date."""

import io
from contextlib import closing
from datetime import date, timedelta
from pathlib import Path

import pytest
from PIL import Image
from sqlalchemy import text

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.db.store import Store
from secretariat.features.association.commands import NameSigner
from secretariat.features.association.signers import load_signers, select_signers
from secretariat.features.committees.commands import EndMandate, SaveMandate
from secretariat.features.committees.rules import MandateFunction
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.members import State
from secretariat.features.merge.commands import MergeRecords
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.services.board_entry import enter_officers
from tests.helpers.services.office_elections import Club
from tests.helpers.services.signers import add_signer
from tests.helpers.version_1_2_0 import unpack_file

PRESIDENT = MandateFunction.PRESIDENT


@pytest.fixture
def founded(app: Application) -> Application:
    create_club(app)
    return app


def list_signers(app: Application, on: date | None = None) -> list[tuple[str, str]]:
    return [(row.name, row.title) for row in select_signers(app.association.signers(on))]


def build_image(colour: str) -> bytes:
    image = io.BytesIO()
    Image.new("RGB", (180, 60), colour).save(image, "PNG")
    return image.getvalue()


def elect(app: Application, name: str, day: date, planned_end_on: date | None = None) -> None:
    committee_id = app.committees.committees()[0].id
    command = SaveMandate(
        committee_id=committee_id,
        person_id=None,
        new_person=name,
        function=PRESIDENT,
        starts_on=day,
        planned_end_on=planned_end_on,
    )
    app.committees.save_mandate(command)


def test_co_presidents_both_sign_until_the_day_of_their_successor(founded: Application) -> None:
    office = MandateFunction.CO_PRESIDENT
    enter_officers(founded, ((office, "Bruno Hamon"), (office, "Yves Roy")))
    day = founded.today - timedelta(days=270)
    for mandate in founded.committees.mandates():
        founded.committees.end_mandate(EndMandate(mandate_id=mandate.id, ended_on=day))
    elect(founded, "Loic Cordier", day)

    assert [name for name, _title in list_signers(founded, day - timedelta(days=1))] == ["Bruno Hamon", "Yves Roy"]
    assert list_signers(founded, day) == list_signers(founded) == [("Loic Cordier", "Président")]


def test_an_overdue_term_signs_until_it_is_replaced(founded: Application) -> None:
    founded.association.name_signer(NameSigner(person="Anne Roy", title="Présidente"))
    elect(founded, "Loic Cordier", founded.today - timedelta(days=1500), founded.today - timedelta(days=1000))
    assert list_signers(founded) == [("Loic Cordier", "Président")]


def test_the_one_name_asked_has_always_been_in_office_with_nothing_to_declare(founded: Application) -> None:
    founded.association.name_signer(NameSigner(person="Anne Roy", title="Trésorière"))
    assert list_signers(founded, date(2000, 1, 1)) == list_signers(founded) == [("Anne Roy", "Trésorière")]
    assert founded.committees.declarations() == ()


def test_entering_the_officers_replaces_the_one_name_asked(founded: Application) -> None:
    founded.association.name_signer(NameSigner(person="Anne Roy", title="Présidente"))
    enter_officers(founded, ((PRESIDENT, "Loic Cordier"),))
    assert [row.person for row in founded.committees.mandates()] == ["Loic Cordier"]


def test_a_vacant_office_is_not_given_away_but_a_director_may_sign(founded: Application) -> None:
    founded.association.name_signer(NameSigner(person="Anne Roy", title="Présidente"))
    founded.committees.end_mandate(EndMandate(mandate_id=founded.committees.mandates()[0].id, ended_on=founded.today))
    with pytest.raises(UserError):
        founded.association.name_signer(NameSigner(person="Paul Roux", title="Président"))

    choice = founded.association.name_signer(NameSigner(person="Lise Bay", title="Directrice"))
    assert [row.name for row in select_signers(founded.association.signers(), choice)] == ["Lise Bay"]
    assert list_signers(founded) == []


@pytest.mark.release
def test_a_director_of_1_2_0_without_a_record_still_signs_with_her_image(tmp_path: Path) -> None:
    file = unpack_file(
        "cluster",
        tmp_path,
        "UPDATE signatory SET name = 'Zoé Quillec', title = 'Directrice',"
        " signature_digest = (SELECT min(digest) FROM attachment)",
    )
    with closing(Store.open(file)) as store, store.read() as unit:
        (signer,) = select_signers(load_signers(unit.session, date(2026, 12, 1)))
    assert (signer.name, signer.title) == ("Zoé Quillec", "Directrice")
    assert signer.signature


@pytest.mark.release
def test_a_president_whose_death_1_2_0_recorded_signs_only_before_it(tmp_path: Path) -> None:
    file = unpack_file(
        "club",
        tmp_path,
        "UPDATE membership SET state = 'deceased', state_since = '2026-11-10', left_on = '2026-11-10'"
        " WHERE party_id = 1",
        "INSERT INTO membership_state (version, membership_id, state, since, decided_by, reason)"
        " SELECT 1, id, state, state_since, '', '' FROM membership WHERE party_id = 1",
    )

    with closing(Application(Store.open(file))) as app:
        assert list_signers(app, date(2026, 11, 9)) == [("Hélène Barreau", "Présidente")]
        assert list_signers(app, date(2026, 11, 10)) == list_signers(app) == []
        assert [row.name for row in app.association.signers()] == ["Marc Texier", "Camille Morel"]


def test_a_director_signs_until_her_death(founded: Application) -> None:
    command = NameSigner(person=add_person(founded, "Lise Bay"), title="Directrice")
    founded.association.name_signer(command)
    founded.members.change_state(ChangeState(party_id=command.person, state=State.DECEASED, since=founded.today))

    assert list_signers(founded, founded.today - timedelta(days=1)) == [("Lise Bay", "Directrice")]
    assert founded.association.signers() == ()
    with pytest.raises(UserError):
        founded.association.name_signer(command)


def test_the_president_signs_once_entered_although_the_first_answer_was_a_deputy(founded: Application) -> None:
    founded.association.name_signer(NameSigner(person="Anne Roy", title="Vice-présidente"))
    assert list_signers(founded) == [("Anne Roy", "Vice-présidente")]

    anne_id = founded.association.signers()[0].person_id
    officers = ((PRESIDENT, "Loic Cordier"), (MandateFunction.TREASURER, anne_id))
    enter_officers(founded, officers)
    assert list_signers(founded) == [("Loic Cordier", "Président")]


def test_a_co_president_signs_beside_the_sitting_president(app: Application) -> None:
    club = Club(app)
    club.name_first_officers()
    committee_id = app.committees.mandates()[0].committee_id
    office = MandateFunction.CO_PRESIDENT
    app.committees.save_mandate(
        SaveMandate(committee_id=committee_id, person_id=club.denise, function=office, starts_on=app.today)
    )

    assert {row.person_id for row in select_signers(app.association.signers())} == {club.alice, club.denise}


@pytest.mark.parametrize("owner", ["kept_id", "absorbed_id"])
def test_a_merge_leaves_one_signer_with_the_image_that_exists(founded: Application, owner: str) -> None:
    ids = {"kept_id": add_signer(founded, "Lise Bay", "Directrice")}
    ids["absorbed_id"] = add_signer(founded, "Lise Baye", "Directrice", is_usual=False)
    founded.committees.set_signature(ids[owner], build_image("navy"))

    before = founded.association.signers()

    merge_id = founded.merge.merge(MergeRecords(**ids))

    (signer,) = founded.association.signers()
    assert (signer.person_id, signer.is_usual, bool(signer.signature)) == (ids["kept_id"], True, True)
    founded.merge.unmerge(merge_id)
    assert founded.association.signers() == before


@pytest.mark.release
def test_a_president_of_1_2_0_stops_signing_with_her_mandate_whatever_her_title_was(tmp_path: Path) -> None:
    file = unpack_file("club", tmp_path, "UPDATE signatory SET name = 'Hélène Barreau', title = 'Pour le bureau'")
    with closing(Application(Store.open(file))) as app:
        assert [name for name, _title in list_signers(app)] == ["Hélène Barreau"]
        for mandate in app.committees.mandates():
            if mandate.person == "Hélène Barreau" and mandate.ended_on is None:
                app.committees.end_mandate(EndMandate(mandate_id=mandate.id, ended_on=app.today))

        assert "Hélène Barreau" not in [row.name for row in app.association.signers()]
        assert app.association.signing_offices() == ("president",)


def test_erasing_a_signer_deletes_her_images(founded: Application) -> None:
    person_id = add_signer(founded, "Lise Bay", "Directrice")
    for colour in ("navy", "red"):
        founded.committees.set_signature(person_id, build_image(colour))

    founded.anonymise([person_id])

    assert founded.association.signers() == ()
    with founded.store.read() as unit:
        assert unit.session.scalar(text("SELECT count(*) FROM attachment")) == 0


def test_a_position_is_proposed_only_for_an_office_asked_by_name(founded: Application) -> None:
    assert founded.association.signer_question().title == ""
    assert founded.association.signer_question("treasurer").title == "Trésorier"
