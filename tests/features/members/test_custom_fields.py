"""Custom fields: typed, renamed, undone, written to files and read back as they were."""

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
    """Two members, and one field of each kind."""
    category = app.members.save_category(SaveCategory(name="Entreprises"))
    for at, (name, (kind, _value)) in enumerate(KINDS.items()):
        app.members.save_custom_field(SaveCustomField(name=name, kind=kind, choices=("Bois", "Métal"), position=at))
    names = ("Abeille & Fils", "Caillou")
    return {name: app.members.add_member(AddMember(name=name, category_id=category)) for name in names}


def held(app: Application, party_id: int) -> dict[str, Any]:
    return dict(app.members.member(party_id).extra)


def put(app: Application, party_id: int, **values: Any) -> None:
    detail = app.members.member(party_id)
    app.members.edit_member(EditMember(party_id=party_id, version=detail.version, extra=values))


@pytest.mark.parametrize("kind", [".csv", ".xlsx", ".ods"])
def test_what_is_exported_comes_back_as_it_was(
    app: Application, members: dict[str, int], tmp_path: Path, kind: str
) -> None:
    given = {name: value for name, (_kind, value) in KINDS.items()}
    put(app, members["Caillou"], **given)
    file = tmp_path / f"adherents{kind}"
    app.overview.export_members(file)
    put(app, members["Caillou"])
    app.undo()
    assert held(app, members["Caillou"]) == given
    app.redo()
    app.imports.import_file(file)
    assert held(app, members["Caillou"]) == {}, "what was erased by hand is not put back"
    for _edit in range(2):
        app.undo()
    assert held(app, members["Caillou"]) == {}
    app.imports.import_file(file)
    assert held(app, members["Caillou"]) == given
    assert held(app, members["Abeille & Fils"]) == {}
    assert app.imports.import_file(file, dry_run=True).to_change == 0


def test_a_column_called_like_a_field_fills_it(app: Application, members: dict[str, int], tmp_path: Path) -> None:
    file = tmp_path / "liste.csv"
    file.write_text("Nom;filiere;Surface (m2);Labellisé\nCaillou;BOIS;grande;oui\n", "utf-8")
    report = app.imports.import_file(file)
    assert held(app, members["Caillou"]) == {"Filière": "Bois", "Labellisé": True, "Surface (m²)": "grande"}
    assert "Surface (m2)" in report.lines[0].warnings[0]  # not a number: kept as it was written, and told


def test_values_are_read_again_when_their_field_changes_type(app: Application, members: dict[str, int]) -> None:
    put(app, members["Caillou"], effectif_site="12", Taille="1 250")
    field = next(field for field in app.members.custom_fields() if field.name == "Taille")
    app.members.save_custom_field(
        SaveCustomField(id=field.id, version=field.version, name="TAILLE", kind=ExtraKind.NUMBER)
    )
    assert held(app, members["Caillou"]) == {"effectif_site": "12", "TAILLE": 1250}
    app.undo()
    assert held(app, members["Caillou"]) == {"effectif_site": "12", "Taille": "1 250"}


def test_the_records_follow_a_field_that_is_renamed_or_removed(app: Application, members: dict[str, int]) -> None:
    put(app, members["Caillou"], Filière="Bois")
    field = next(field for field in app.members.custom_fields() if field.name == "Filière")
    assert field.used_count == 1
    app.members.save_custom_field(
        SaveCustomField(id=field.id, version=field.version, name="Métier", kind=ExtraKind.TEXT, position=field.position)
    )
    assert held(app, members["Caillou"]) == {"Métier": "Bois"}
    app.members.remove_custom_field(field.id)
    assert "Métier" not in [field.name for field in app.members.custom_fields()]
    assert held(app, members["Caillou"]) == {}
    app.undo()
    assert held(app, members["Caillou"]) == {"Métier": "Bois"}


def test_a_member_that_is_renamed_is_named_so_in_the_records_of_others(
    app: Application, members: dict[str, int]
) -> None:
    put(app, members["Caillou"], **{"Amené par": "Abeille & Fils", "Parcours": "Abeille & Fils"})
    abeille = members["Abeille & Fils"]
    version = app.members.member(abeille).version
    app.members.edit_member(EditMember(party_id=abeille, version=version, name="Abeille"))
    assert held(app, members["Caillou"]) == {"Amené par": "Abeille", "Parcours": "Abeille & Fils"}


def test_a_person_that_is_renamed_as_a_contact_is_followed_too(app: Application, members: dict[str, int]) -> None:
    category = app.members.categories()[0].id
    person = app.members.add_member(
        AddMember(kind=PartyKind.PERSON, first_name="Claire", last_name="Aubert", category_id=category)
    )
    put(app, members["Caillou"], **{"Amené par": "Claire Aubert"})
    contact = app.members.add_contact(
        AddContact(organisation_id=members["Abeille & Fils"], contact=NewContact(person_id=person))
    )
    app.members.edit_contact(EditContact(contact_id=contact, last_name="Morel"))
    assert held(app, members["Caillou"]) == {"Amené par": "Claire Morel"}


def test_the_history_says_what_changed_in_words(app: Application, members: dict[str, int]) -> None:
    put(app, members["Caillou"], Labellisé=True, **{"Visite le": "2026-03-09", "Surface (m²)": 1250.5})
    details = " ".join(app.overview.detail(members["Caillou"]).history[0].details)
    assert "Labellisé\u00a0: — → Oui" in details
    assert "09/03/2026" in details
    assert "1\u202f250,5" in details


@pytest.mark.parametrize(
    ("command", "field"),
    [({"name": " "}, "name"), ({"name": "Filière", "kind": ExtraKind.CHOICE, "choices": ("Bois", "bois")}, "choices")],
)
def test_a_field_needs_a_name_and_a_choice_its_words(command: dict[str, Any], field: str) -> None:
    with pytest.raises(ValidationError) as refused:
        SaveCustomField(**command)
    assert field in refused.value.errors


@pytest.mark.parametrize("name", ["filiere", "Parrain", "ville"])
def test_two_fields_never_have_one_name(app: Application, members: dict[str, int], name: str) -> None:
    with pytest.raises(NameTakenError):
        app.members.save_custom_field(SaveCustomField(name=name))


@pytest.mark.parametrize(
    ("kind", "text", "value"),
    [
        (ExtraKind.NUMBER, "1 250,5", 1250.5),
        (ExtraKind.NUMBER, "0", 0),
        (ExtraKind.NUMBER, "environ 12", None),
        (ExtraKind.DATE, "9/3/26", "2026-03-09"),
        (ExtraKind.DATE, "au printemps", None),
        (ExtraKind.YES_NO, "Oui", True),
        (ExtraKind.YES_NO, "non", False),
        (ExtraKind.YES_NO, "peut-être", None),
        (ExtraKind.CHOICE, "METAL", "Métal"),
        (ExtraKind.CHOICE, "Verre", None),
        (ExtraKind.TEXT, " a  b ", "a b"),
    ],
)
def test_a_text_is_read_as_what_the_field_holds(kind: ExtraKind, text: str, value: Any) -> None:
    field = ExtraField(name="Essai", kind=kind, choices=("Bois", "Métal"))
    if value is None:
        with pytest.raises(UserError):
            field.parse(text, TODAY)
        return
    assert field.parse(text, TODAY) == value
    assert field.parse(format_extra_value(value), TODAY) == value


def test_a_letter_says_an_custom_field_and_never_leaves_a_gap_for_it(app: Application, members: dict[str, int]) -> None:
    app.association.create_association(CreateAssociation(name="Arvenne Numérique"))
    extra = {"Visite le": "2026-03-09", "Labellisé": False}
    app.members.edit_member(EditMember(party_id=members["Caillou"], version=1, extra=extra))
    text = app.member_letters.build_letters(members.values())
    names = {field.label: name for name, field in text.template.fields.items()}
    body = " ".join("{{ " + names[title] + " }}" for title in extra)
    text = text.with_body(body)
    without, filled = text.addressees
    assert text.build_letter(filled, by_email=True).parts[0].paragraphs == ("09/03/2026 Non",)
    with pytest.raises(EmptyFieldError, match="visite le"):
        text.build_letter(without, by_email=True)
    check_template_content(get_letter_template("letter:Visite").template, "Objet", body)  # it is kept as a model
