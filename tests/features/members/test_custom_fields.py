"""Test custom fields: their types, renaming, undo, export and import."""

from __future__ import annotations

from datetime import date
from pathlib import Path
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.errors import UserError, ValidationError
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.mail.templates import check_template_content, get_letter_template
from secretariat.features.mail.text.template_engine import EmptyFieldError
from secretariat.features.members.commands import (
    AddContact,
    AddMember,
    EditContact,
    EditMember,
    NewContact,
    SaveCategory,
    SaveCustomField,
)
from secretariat.features.members.rules.errors import NameTakenError
from secretariat.features.members.rules.extra_fields import ExtraField, ExtraKind, format_extra_value
from secretariat.features.members.rules.members import PartyKind
from tests.helpers import member_imports

KINDS = {
    "Parcours": (ExtraKind.TEXT, "Reprise familiale"),
    "Surface (m²)": (ExtraKind.NUMBER, 1250.5),
    "Visite le": (ExtraKind.DATE, "2026-03-09"),
    "Labellisé": (ExtraKind.YES_NO, False),
    "Filière": (ExtraKind.CHOICE, "Bois"),
    "Amené par": (ExtraKind.MEMBER, "Abeille & Fils"),
}
TODAY = date(2027, 6, 1)


@pytest.fixture
def members(app: Application) -> dict[str, int]:
    """Create one custom field of each kind and two members, and return the members' ids by name."""
    category = app.members.save_category(SaveCategory(name="Entreprises"))
    for position, (name, (kind, _value)) in enumerate(KINDS.items()):
        command = SaveCustomField(name=name, kind=kind, choices=("Bois", "Métal"), position=position)
        app.members.save_custom_field(command)

    names = ("Abeille & Fils", "Caillou")
    return {name: app.members.add_member(AddMember(name=name, category_id=category)) for name in names}


def load_custom_values(app: Application, party_id: int) -> dict[str, Any]:
    return dict(app.members.member(party_id).extra)


def set_custom_values(app: Application, party_id: int, **values: Any) -> None:
    detail = app.members.member(party_id)
    app.members.edit_member(EditMember(party_id=party_id, version=detail.version, extra=values))


@pytest.mark.parametrize("suffix", [".csv", ".xlsx", ".ods"])
def test_exported_custom_values_are_imported_unchanged_unless_erased_by_hand(
    app: Application, members: dict[str, int], tmp_path: Path, suffix: str
) -> None:
    expected_values = {name: value for name, (_kind, value) in KINDS.items()}
    set_custom_values(app, members["Caillou"], **expected_values)
    file = tmp_path / f"adherents{suffix}"
    app.overview.export_members(file)

    # Erase the values by hand.
    set_custom_values(app, members["Caillou"])
    app.undo()
    assert load_custom_values(app, members["Caillou"]) == expected_values

    app.redo()
    member_imports.import_file(app, file)
    assert load_custom_values(app, members["Caillou"]) == {}, "what was erased by hand is not put back"

    # Go back to before the values were typed.
    for _edit in range(2):
        app.undo()
    assert load_custom_values(app, members["Caillou"]) == {}
    member_imports.import_file(app, file)
    assert load_custom_values(app, members["Caillou"]) == expected_values
    assert load_custom_values(app, members["Abeille & Fils"]) == {}
    assert member_imports.import_file(app, file, dry_run=True).to_change == 0


def test_a_column_called_like_a_field_fills_it(app: Application, members: dict[str, int], tmp_path: Path) -> None:
    file = tmp_path / "liste.csv"
    file.write_text("Nom;filiere;Surface (m2);Labellisé\nCaillou;BOIS;grande;oui\n", "utf-8")
    report = member_imports.import_file(app, file)
    assert load_custom_values(app, members["Caillou"]) == {
        "Filière": "Bois",
        "Labellisé": True,
        "Surface (m²)": "grande",
    }
    assert "Surface (m2)" in report.lines[0].warnings[0]  # not a number: kept as written, with a warning


def test_values_are_read_again_when_their_field_changes_type(app: Application, members: dict[str, int]) -> None:
    set_custom_values(app, members["Caillou"], effectif_site="12", Taille="1 250")
    field = next(field for field in app.members.custom_fields() if field.name == "Taille")
    app.members.save_custom_field(
        SaveCustomField(id=field.id, version=field.version, name="TAILLE", kind=ExtraKind.NUMBER)
    )
    assert load_custom_values(app, members["Caillou"]) == {"effectif_site": "12", "TAILLE": 1250}

    app.undo()
    assert load_custom_values(app, members["Caillou"]) == {"effectif_site": "12", "Taille": "1 250"}


def test_the_records_follow_a_field_that_is_renamed_or_removed(app: Application, members: dict[str, int]) -> None:
    set_custom_values(app, members["Caillou"], Filière="Bois")
    field = next(field for field in app.members.custom_fields() if field.name == "Filière")
    assert field.used_count == 1

    app.members.save_custom_field(
        SaveCustomField(id=field.id, version=field.version, name="Métier", kind=ExtraKind.TEXT, position=field.position)
    )
    assert load_custom_values(app, members["Caillou"]) == {"Métier": "Bois"}

    app.members.remove_custom_field(field.id)
    assert "Métier" not in [field.name for field in app.members.custom_fields()]
    assert load_custom_values(app, members["Caillou"]) == {}

    app.undo()
    assert load_custom_values(app, members["Caillou"]) == {"Métier": "Bois"}


def test_renaming_a_member_updates_the_member_fields_that_name_it(app: Application, members: dict[str, int]) -> None:
    set_custom_values(app, members["Caillou"], **{"Amené par": "Abeille & Fils", "Parcours": "Abeille & Fils"})
    abeille = members["Abeille & Fils"]
    version = app.members.member(abeille).version
    app.members.edit_member(EditMember(party_id=abeille, version=version, name="Abeille"))
    assert load_custom_values(app, members["Caillou"]) == {"Amené par": "Abeille", "Parcours": "Abeille & Fils"}


def test_renaming_a_person_as_a_contact_updates_the_member_fields_that_name_her(
    app: Application, members: dict[str, int]
) -> None:
    category = app.members.categories()[0].id
    person = app.members.add_member(
        AddMember(kind=PartyKind.PERSON, first_name="Claire", last_name="Aubert", category_id=category)
    )
    set_custom_values(app, members["Caillou"], **{"Amené par": "Claire Aubert"})

    contact = app.members.add_contact(
        AddContact(organisation_id=members["Abeille & Fils"], contact=NewContact(person_id=person))
    )
    app.members.edit_contact(EditContact(contact_id=contact, last_name="Morel"))
    assert load_custom_values(app, members["Caillou"]) == {"Amené par": "Claire Morel"}


def test_the_history_says_what_changed_in_words(app: Application, members: dict[str, int]) -> None:
    set_custom_values(app, members["Caillou"], Labellisé=True, **{"Visite le": "2026-03-09", "Surface (m²)": 1250.5})
    details = " ".join(app.overview.detail(members["Caillou"]).history[0].details)
    assert "Labellisé\u00a0: — → Oui" in details
    assert "09/03/2026" in details
    assert "1\u202f250,5" in details


@pytest.mark.parametrize(
    ("command", "field"),
    [
        pytest.param({"name": " "}, "name", id="no name"),
        pytest.param(
            {"name": "Filière", "kind": ExtraKind.CHOICE, "choices": ("Bois", "bois")},
            "choices",
            id="duplicate choices",
        ),
    ],
)
def test_a_field_without_a_name_or_with_duplicate_choices_is_refused(command: dict[str, Any], field: str) -> None:
    with pytest.raises(ValidationError) as refused:
        SaveCustomField(**command)
    assert field in refused.value.errors


@pytest.mark.parametrize("name", ["filiere", "Parrain", "ville"])
def test_a_custom_field_cannot_take_the_name_of_an_existing_field(
    app: Application, members: dict[str, int], name: str
) -> None:
    with pytest.raises(NameTakenError):
        app.members.save_custom_field(SaveCustomField(name=name))


@pytest.mark.parametrize(
    ("kind", "text", "value"),
    [
        (ExtraKind.NUMBER, "1 250,5", 1250.5),
        (ExtraKind.NUMBER, "0", 0),
        (ExtraKind.DATE, "9/3/26", "2026-03-09"),
        (ExtraKind.YES_NO, "Oui", True),
        (ExtraKind.YES_NO, "non", False),
        (ExtraKind.CHOICE, "METAL", "Métal"),
        (ExtraKind.TEXT, " a  b ", "a b"),
    ],
)
def test_text_is_parsed_according_to_the_type_of_the_field(kind: ExtraKind, text: str, value: Any) -> None:
    field = ExtraField(name="Essai", kind=kind, choices=("Bois", "Métal"))
    assert field.parse(text, TODAY) == value
    assert field.parse(format_extra_value(value), TODAY) == value


@pytest.mark.parametrize(
    ("kind", "text"),
    [
        (ExtraKind.NUMBER, "environ 12"),
        (ExtraKind.DATE, "au printemps"),
        (ExtraKind.YES_NO, "peut-être"),
        (ExtraKind.CHOICE, "Verre"),
    ],
)
def test_text_that_does_not_fit_the_type_of_the_field_is_refused(kind: ExtraKind, text: str) -> None:
    field = ExtraField(name="Essai", kind=kind, choices=("Bois", "Métal"))
    with pytest.raises(UserError):
        field.parse(text, TODAY)


def test_a_letter_prints_custom_fields_and_refuses_a_member_who_lacks_one(
    app: Application, members: dict[str, int]
) -> None:
    app.association.create_association(CreateAssociation(name="Arvenne Numérique"))
    extra = {"Visite le": "2026-03-09", "Labellisé": False}
    app.members.edit_member(EditMember(party_id=members["Caillou"], version=1, extra=extra))

    text = app.member_letters.build_letters(members.values())
    names = {field.label: name for name, field in text.template.fields.items()}
    body = " ".join("{{ " + names[title] + " }}" for title in extra)
    text = text.with_body(body)

    without, filled = text.addressees
    assert text.build_letter(filled, by_email=True).parts[0].texts == ("09/03/2026 Non",)
    with pytest.raises(EmptyFieldError, match="visite le"):
        text.build_letter(without, by_email=True)

    # The text is also valid as a template.
    check_template_content(get_letter_template("letter:Visite").template, "Objet", body)
