"""Test what the revisions before version 1.2.0 make of members' fields, notes and e-mail addresses."""

from __future__ import annotations

import json
from datetime import UTC, date, datetime
from pathlib import Path
from uuid import uuid4

import pytest

from secretariat.db.store import Store
from tests.helpers.former_schema import create_at_revision, read_upgraded
from tests.helpers.postgresql import execute_on
from tests.helpers.schemas import describe_file, describe_server, list_differences

pytestmark = pytest.mark.upgrade

IMAGE_FIELD = "Droit à l'image"


@pytest.fixture
def file(tmp_path: Path) -> Path:
    return tmp_path / "old.secretariat"


def create_database(server: str) -> str:
    name = f"old_{uuid4().hex[:8]}"
    execute_on(server.format(name="postgres"), f"CREATE DATABASE {name} TEMPLATE template0")
    return server.format(name=name)


def check_addresses_of_former_contacts(target: Path | str) -> None:
    with create_at_revision("0044", target) as old:
        old.insert("association")
        person_id = old.insert("party", name="Yann Le Roy")
        for email, until in (("Yann@a.fr", date(2025, 1, 1)), ("contact@b.fr", date(2025, 1, 1)), ("y@c.fr", None)):
            firm_id = old.insert("party", kind="organisation", email=email)
            old.insert("contact", organisation_id=firm_id, person_id=person_id, email=email, until=until)

        # One contact was deleted; the other was only added by mistake and undone.
        for email, kind in (("luc@d.fr", "do"), ("eve@e.fr", "undo")):
            firm_id = old.insert("party", kind="organisation", email=email)
            old.journal("contact", 9, {"organisation_id": firm_id, "person_id": 99, "email": email}, None, kind=kind)

    emails = read_upgraded(target, "SELECT email FROM party WHERE kind = 'organisation' ORDER BY id")
    assert [email for (email,) in emails] == ["", "contact@b.fr", "y@c.fr", "", "eve@e.fr"]
    # The item belongs to the person, so that it goes when her record is deleted.
    kept = read_upgraded(target, "SELECT party_id, person_id, text FROM kept_item ORDER BY id")
    assert [(*ids, text.split()[-1]) for *ids, text in kept] == [(1, 2, "Yann@a.fr"), (5, None, "luc@d.fr")]


def test_the_address_of_a_former_contact_moves_to_a_table_like_that_of_a_new_file(file: Path) -> None:
    check_addresses_of_former_contacts(file)

    created = file.with_name("new.secretariat")
    Store.create(created).close()
    assert not list_differences(describe_file(created), describe_file(file))


@pytest.mark.postgresql
def test_the_address_of_a_former_contact_moves_to_a_table_like_that_of_a_new_server(server: str) -> None:
    upgraded = create_database(server)
    check_addresses_of_former_contacts(upgraded)

    created = create_database(server)
    Store.create(created).close()
    assert not list_differences(describe_server(created), describe_server(upgraded))


def test_former_names_are_kept_one_by_one(file: Path) -> None:
    with create_at_revision("0024", file) as old:
        old.insert("party", kind="organisation", extra='{"formerly": "Bocage ; Au Bon Pain", "sponsor": "Léa"}')

    assert read_upgraded(file, "SELECT party_id, name FROM party_name") == [(1, "Bocage"), (1, "Au Bon Pain")]
    assert read_upgraded(file, "SELECT extra FROM party") == [('{"sponsor": "Léa"}',)]


def test_exchanges_with_a_debtor_become_notes(file: Path) -> None:
    exchanges = [["2027-03-01", "Le comptable est absent", ""], ["2027-03-08", "Paiera le 15", "2027-03-15"]]
    with create_at_revision("0024", file) as old:
        old.insert("association", time_zone="Pacific/Noumea")
        for table in ("category", "party", "membership", "scale", "campaign"):
            old.insert(table)
        old.insert("due", exchanges=json.dumps(exchanges))
        action = {"message": "Exchange with {name} noted", "actor": "Camille", "at": datetime(2027, 3, 8, tzinfo=UTC)}
        old.journal("due", 1, {"exchanges": exchanges[:1]}, {"exchanges": exchanges}, **action)

    assert read_upgraded(file, "SELECT text, datetime(at), author, promised_on FROM note ORDER BY id") == [
        ("Le comptable est absent", "2027-02-28 13:00:00", "", None),  # 1 March in Nouméa
        ("Paiera le 15", "2027-03-08 00:00:00", "Camille", "2027-03-15"),
    ]


def test_dates_of_the_charter_become_signatures_and_other_answers_a_field(file: Path) -> None:
    with create_at_revision("0029", file) as old:
        old.insert("association")
        for value in ("2024-02-03", "oui"):
            old.insert("party", extra=json.dumps({"charter_signed_on": value}))

    signatures = "SELECT title, party_id, signed_on FROM charter_signature JOIN charter ON charter.id = charter_id"
    assert read_upgraded(file, signatures) == [("Charte (dates reprises des fiches)", 1, "2024-02-03")]
    assert read_upgraded(file, "SELECT extra FROM party ORDER BY id") == [("{}",), ('{"Charte signée le": "oui"}',)]
    assert read_upgraded(file, "SELECT name FROM custom_field") == [("Charte signée le",)]


def test_the_accountants_numbers_that_no_account_takes_are_kept(file: Path) -> None:
    with create_at_revision("0032", file) as old:
        old.insert("association", enabled_features="[]")
        for account, number in (("411000", "411ADH"), ("512000", "512CM"), ("580000", "580VIR"), ("890000", "890OUV")):
            old.insert("books_account", account=account, number=number)

    assert read_upgraded(file, "SELECT text FROM kept_item") == [
        ("À la place du compte 580000\u00a0: 580VIR\nÀ la place du compte 890000\u00a0: 890OUV",)
    ]


def test_the_dates_that_one_action_wrote_become_a_series(file: Path) -> None:
    with create_at_revision("0046", file) as old:
        for uid, values in {"a": {}, "b": {}, "c": {"title": "U13"}, "d": {"place": "Stade"}}.items():
            old.insert("event", uid=uid, **values)

    assert dict(read_upgraded(file, "SELECT uid, series_uid FROM event")) == {"a": "a", "b": "a", "c": "c", "d": "d"}


def test_image_rights_become_consents_and_what_says_more_is_kept(file: Path) -> None:
    with create_at_revision("0060", file) as old:
        old.insert("own_field", name=IMAGE_FIELD, kind="text", choices='["Oui", "Presse seulement"]')
        for value in (True, "Non", "2025-09-12", "site seulement", "2024-06-01"):
            old.insert("party", extra=json.dumps({IMAGE_FIELD: value}))
        old.insert("consent", party_id=5, purpose="image")
        old.insert("saved_list", name="Sans photo", criteria=json.dumps([[f"extra.{IMAGE_FIELD}", "is", "Non"]]))

    consents = read_upgraded(file, "SELECT party_id, withdrawn_on IS NULL, is_undated FROM consent ORDER BY party_id")
    assert consents == [(1, True, True), (2, False, True), (3, True, False), (5, True, False)]
    assert read_upgraded(file, "SELECT id, notes FROM party WHERE notes != '' ORDER BY id") == [
        (4, f"{IMAGE_FIELD}\u00a0: site seulement"),
        (5, f"{IMAGE_FIELD}\u00a0: 2024-06-01"),
    ]
    assert read_upgraded(file, "SELECT criteria FROM saved_list") == [('[["image_rights", "is", "no"]]',)]
    assert read_upgraded(file, "SELECT text FROM kept_item") == [("Oui\nPresse seulement",)]


@pytest.mark.parametrize("titles", [["Autorisation sortie photo"], [IMAGE_FIELD, "Droit à l'image retiré le"]])
def test_a_field_on_another_subject_or_split_in_two_is_not_converted(file: Path, titles: list[str]) -> None:
    with create_at_revision("0060", file) as old:
        for name in titles:
            old.insert("own_field", name=name, kind="text", choices="[]")
        old.insert("party", extra=json.dumps(dict.fromkeys(titles, "2020-09-12")))

    assert read_upgraded(file, "SELECT id FROM consent") == []
    assert read_upgraded(file, "SELECT name FROM custom_field ORDER BY id") == [(title,) for title in titles]


@pytest.mark.parametrize(("other_change", "is_kept"), [({}, True), ({"member_kind": "both"}, False)])
def test_the_guest_price_for_late_members_stays_on_if_somebody_ticked_it(
    file: Path, other_change: dict[str, str], is_kept: bool
) -> None:
    with create_at_revision("0077", file) as old:
        old.insert("association", late_pay_as_guests=True)
        old.journal("association", 1, {"late_pay_as_guests": False}, {"late_pay_as_guests": True} | other_change)

    assert read_upgraded(file, "SELECT late_pay_as_guests FROM association") == [(is_kept,)]
