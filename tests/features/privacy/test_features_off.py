"""Test the export and erasure of people who are known only to a feature that is switched off."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.features.charters.rules import CharterKind
from tests.helpers.services.charters import sign, write
from tests.helpers.services.newsletter_sample import add_newsletter_readers
from tests.helpers.services.press import contact
from tests.helpers.services.privacy_sample import find_person, find_values_in_tables

NAME = "Ysaline Quervel"
EMAIL = "yq@ailleurs.example"


def add_press_contact(app: Application) -> None:
    contact(app, "Aube", name=NAME, email=EMAIL)


def add_signatory(app: Application) -> None:
    sign(app, write(app, kind=CharterKind.MANIFESTO), name=NAME, email=EMAIL, is_person=True, has_consented=True)


@pytest.mark.parametrize(
    ("feature", "add_person", "key"),
    [("press", add_press_contact, "press_contact"), ("charters", add_signatory, "charter_signature")],
)
def test_a_person_known_to_a_feature_that_is_off_is_exported_and_erased(
    app: Application, tmp_path: Path, feature: str, add_person: Callable[[Application], None], key: str
) -> None:
    add_newsletter_readers(app)
    add_person(app)
    app.association.set_feature_enabled(feature, False)
    person_id = find_person(app, NAME).id

    (section,) = (part for part in app.privacy.dossier(person_id).parts if part.key == key)
    assert [row["email"] for row in section.data] == [EMAIL]
    app.privacy.write_dossier(person_id, tmp_path / "export.json")
    assert EMAIL in (tmp_path / "export.json").read_text(encoding="utf-8")

    app.anonymise([person_id])
    assert not find_values_in_tables(app, ("Quervel", EMAIL))
