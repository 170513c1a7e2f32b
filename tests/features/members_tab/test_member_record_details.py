"""Test the search by phone and notes, the history of a record, and the next member number."""

from __future__ import annotations

from dataclasses import fields
from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.text_normalization import matches_search_key
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.members.commands import (
    AddMember,
    EditMember,
    NewAddress,
    NewContact,
    NewMemberData,
    SaveCategory,
    SaveCollege,
    SetHeadcount,
)
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.extra_fields import ExtraField
from secretariat.features.members.rules.members import AddressKind, Channel, ContactRoleKind


@pytest.fixture
def member(app: Application) -> int:
    """Add a member and a contact, each with a landline and a mobile number."""
    category = app.members.save_category(SaveCategory(name="Entreprises"))
    awa = NewContact(
        first_name="Awa",
        last_name="N’Diaye",
        phone="05 36 49 50 44",
        mobile="07 81 22 33 44",
        email="awa@ndiaye.fr",
        roles=(ContactRoleKind.ALTERNATE,),
    )
    return app.members.add_member(
        AddMember(
            name="Cobalt",
            category_id=category,
            phone="05 49 11 22 33",
            mobile="06 12 34 56 01",
            notes="Ne veut plus de courrier papier",
            extra={"Groupe de travail": "Énergie"},
            contacts=(awa,),
        )
    )


def search_members(app: Application, text: str) -> list[int]:
    return [row.id for row in app.overview.rows() if matches_search_key(text, row.search_key)]


@pytest.mark.parametrize(
    "typed",
    [
        "0549112233",
        "06 12 34 56 01",
        "0612345601",
        "06.12.34.56.01",
        "06-12-34-56-01",
        "+33 6 12 34 56 01",
        "+33 (0)6 12 34 56 01",
        "0033612345601",
        "0536495044",
        "05 36 49 50 44",
        "0781223344",
        "12 34 56 01",
    ],
)
def test_a_member_is_found_by_any_of_its_phone_numbers_in_any_format(app: Application, member: int, typed: str) -> None:
    category = app.members.categories()[0].id
    app.members.add_member(AddMember(name="Abeille", category_id=category, phone="05 36 49 11 22", mobile="0650441234"))
    assert search_members(app, typed) == [member]
    assert {answer.route.party_id for answer in app.search.find(typed).results} == {member}  # type: ignore[attr-defined]


@pytest.mark.parametrize("typed", ["courrier papier", "energie", "awa ndiaye", "awa@ndiaye.fr"])
def test_notes_and_contacts_are_found_by_the_search(app: Application, member: int, typed: str) -> None:
    assert search_members(app, typed) == [member]


@pytest.mark.release
def test_the_history_names_every_field_that_was_changed(app: Application, member: int) -> None:
    """Test each field of ``EditMember``, so that a new field is covered too."""
    group = app.members.add_member(AddMember(name="Groupe Azur", category_id=app.members.categories()[0].id))
    app.dues.save_activities([PricedActivity(name="Veille", amount=Decimal(100))])
    values = {
        "founded_on": date(1998, 5, 4),
        "born_on": date(1970, 1, 2),
        "joined_on": date(2020, 1, 1),
        "admitted_on": date(2020, 2, 1),
        "parent_id": group,
        "parent_name": "Groupe Corail",
        "channel": Channel.PAPER,
        "extra": {"sponsor": "Roy"},
        "category_id": app.members.save_category(SaveCategory(name="Écoles")),
        "college_id": app.members.save_college(SaveCollege(name="Collège 1")),
        "domains": ("Audit",),
        "addresses": (NewAddress(kind=AddressKind.POSTAL, street="3 rue du Port", city="Niort"),),
        "siret": "73282932000074",
        "ridet": "1234567001",
        "vat_number": "FR44732829320",
        "ape": "6201Z",
        "iban": "FR7630006000011234567890189",
        "email": "a@b.fr",
        "phone": "0549000000",
        "mobile": "0612345678",
        "postcode": "79000",
        "departement": "86",
        "number": "0099",
        "country": "BE",
        "website": "exemple.fr",
        "activity_ids": (app.dues.activities()[0].activity_id,),
        "discount": Discount(percent=10),
    }

    unreported = []
    for field in fields(EditMember):
        if field.name in ("party_id", "version", "membership_version", "territory"):
            continue
        # These link persons, and this member is an organisation.
        if field.name in ("housemate_id", "guardian", "guardian_details"):
            continue
        detail = app.members.member(member)
        value = values.get(field.name, f"Nouveau {field.name}")
        app.members.edit_member(EditMember(party_id=member, version=detail.version, **{field.name: value}))  # type: ignore[arg-type]
        if not app.overview.detail(member).history[0].details:
            unreported.append(field.name)
    assert not unreported

    app.members.set_headcount(SetHeadcount(party_id=member, count=12, counted_on=date(2027, 1, 1)))
    app.members.set_headcount(SetHeadcount(party_id=member, count=26, counted_on=date(2027, 2, 1)))

    history_lines = [line for entry in app.overview.detail(member).history for line in entry.details]
    plain = [line.replace("\u00a0", " ").replace("\u202f", " ") for line in history_lines]
    assert "Parrain : — → Roy" in plain
    assert "Groupe d’appartenance : — → Groupe Corail" in plain
    assert "Groupe d’appartenance : Groupe Corail → Groupe Azur" in plain
    assert "Créée le : — → 04/05/1998" in plain
    assert "Effectif : — → 12" in plain
    assert "Effectif : 12 → 26" in plain


@pytest.mark.parametrize(
    ("numbers", "expected"),
    [
        ([str(rank) for rank in range(1, 57)], "57"),
        (["0001", "0002"], "0003"),
        ([], "0001"),
        (["0999", "1000"], "1001"),
        (["9"], "10"),
        (["A-7"], "0001"),
        (["1", "2", "3", "0004"], "5"),
    ],
)
def test_the_next_member_number_is_padded_like_the_existing_ones(
    app: Application, numbers: list[str], expected: str
) -> None:
    category = app.members.save_category(SaveCategory(name="Entreprises"))
    rows = [
        NewMemberData(name=f"Société {rank}", category_id=category, number=number)
        for rank, number in enumerate(numbers)
    ]
    if rows:
        app.members.add_members_in_bulk(rows)

    assert app.members.next_number() == expected
    added = app.members.member(app.members.add_member(AddMember(name="Nouvelle", category_id=category)))
    assert added.membership is not None
    assert added.membership.number == expected


def test_a_custom_field_named_like_a_date_is_shown_as_typed_when_it_is_no_date(app: Application, member: int) -> None:
    detail = app.members.member(member)
    extra = {"created_on": "03/02/2024 10:12", "signed_on": "2024-02-03"}
    app.members.edit_member(EditMember(party_id=member, version=detail.version, extra=extra))

    member_detail = app.overview.detail(member)
    texts = member_detail.detail.format_extra_fields([ExtraField(name=name) for name in extra])
    assert list(texts.values()) == ["03/02/2024 10:12", "03/02/2024"]
    assert any("03/02/2024 10:12" in line for line in member_detail.history[0].details)
