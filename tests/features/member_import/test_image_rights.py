"""Test that a column about image rights becomes the members' consent."""

from datetime import timedelta
from io import BytesIO
from zipfile import ZipFile

import pytest
from python_calamine import CalamineWorkbook

from secretariat.core.errors import UserError
from secretariat.features.association.export_service import FullExportService
from secretariat.features.members.commands import AddConsent, SaveCustomField
from tests.helpers import member_imports
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.services.duplicates_sample import merge
from tests.helpers.services.import_files import csv_file


@pytest.fixture(autouse=True)
def _club(app):
    create_club(app)


def import_answers(app, folder, answers, title="Droit à l'image"):
    rows = [("Nom", "Prénom", "E-mail", title)]
    rows += [
        (name, "Anne", f"{name}@example.org", answer)
        for name, answer in zip(("Aubert", "Blanc", "Caron"), answers, strict=True)
    ]
    return member_imports.import_file(app, csv_file(folder / "liste.csv", rows))


def read_answers(app):
    return [row.accepts_image for row in app.overview.rows()]


@pytest.mark.parametrize("title", ["Droit à l'image", "J'autorise le club à publier des photos", "Autorisation photos"])
def test_the_column_gives_consents_and_no_custom_field(app, tmp_path, title):
    import_answers(app, tmp_path, ("Oui", "Non", ""), title)
    assert app.members.custom_fields() == ()
    assert read_answers(app) == [True, False, None]
    assert import_answers(app, tmp_path, ("Oui", "Non", ""), title).to_change == 0


@pytest.mark.parametrize(
    "title", ["Refus du droit à l'image", "Je n'autorise pas les photos", "Photo d'identité", "Photo"]
)
def test_a_yes_to_another_question_is_no_consent(app, tmp_path, title):
    import_answers(app, tmp_path, ("Oui", "Oui", "Non"), title)
    assert read_answers(app) == [None, None, None]


def test_a_refusal_is_exported_as_a_refusal(app, tmp_path):
    import_answers(app, tmp_path, ("Oui", "Non", ""))
    refusal = f"Refus du {app.today:%d/%m/%Y}"
    (section,) = (part for part in app.privacy.dossier(app.overview.rows()[1].id).parts if part.key == "consent")
    assert refusal in section.rows[0]

    app.service(FullExportService).write_archive(tmp_path / "export.zip")
    with ZipFile(tmp_path / "export.zip") as archive:
        (name,) = (name for name in archive.namelist() if name.endswith("Consentements.xlsx"))
        workbook = CalamineWorkbook.from_filelike(BytesIO(archive.read(name)))
    *_headers, agreed, refused = workbook.get_sheet_by_index(0).to_python()
    assert agreed[2] == "Oui"
    assert refused[2:4] == ["Non", refusal]


def test_a_later_list_withdraws_a_consent_but_lifts_no_refusal(app, tmp_path):
    import_answers(app, tmp_path, ("Oui", "Non", ""))
    import_answers(app, tmp_path, ("Non", "Oui", "Oui"))
    assert read_answers(app) == [False, False, True]


def test_importing_the_same_list_again_keeps_the_answers_typed_since(app, tmp_path):
    import_answers(app, tmp_path, ("Oui", "Non", ""))

    # Record the opposite answer for the two who answered.
    for row in app.overview.rows()[:2]:
        app.members.add_consent(
            AddConsent(
                party_id=row.id, purpose="image", given_on=app.today, wording="Signé", is_refused=row.accepts_image
            )
        )
    import_answers(app, tmp_path, ("Oui", "Non", ""))
    assert read_answers(app) == [False, True, None]


def test_a_custom_field_for_image_rights_is_refused_with_directions(app):
    with pytest.raises(UserError, match="Consentements"):
        app.members.save_custom_field(SaveCustomField(name="droit à l'image"))


def test_an_empty_checkbox_is_a_refusal_that_a_later_tick_lifts(app, tmp_path):
    import_answers(app, tmp_path, ("x", "x", ""))
    assert read_answers(app) == [True, True, False]
    import_answers(app, tmp_path, ("", "x", "x"))
    assert read_answers(app) == [True, True, True]


@pytest.mark.parametrize("keeps_refusal", [True, False], ids=["refusing record kept", "agreeing record kept"])
def test_a_merge_lifts_no_refusal_with_an_undated_yes(app, tmp_path, keeps_refusal):
    import_answers(app, tmp_path, ("Oui", "Non", ""))
    agreed, _other, refused = (row.id for row in app.overview.rows())
    last_month = app.today - timedelta(days=30)
    app.members.add_consent(AddConsent(party_id=refused, purpose="image", given_on=last_month, is_refused=True))
    merge(app, *((refused, agreed) if keeps_refusal else (agreed, refused)))
    assert read_answers(app) == [False, False]


@pytest.mark.release
def test_a_merge_keeps_a_tick_that_followed_an_empty_box(app, tmp_path):
    import_answers(app, tmp_path, ("x", "x", ""))
    import_answers(app, tmp_path, ("x", "x", "x"))
    merge(app, app.overview.rows()[2].id, add_person(app, "Annie Carron"))
    assert read_answers(app) == [True, True, True]


@pytest.mark.parametrize(
    "title",
    ["Droit à l'image retiré le", "Fin du droit à l'image", "Autorisation sortie photo", "Droit d'accès labo photo"],
)
def test_a_date_under_another_title_is_no_consent(app, tmp_path, title):
    import_answers(app, tmp_path, ("12/09/2020", "13/09/2020", ""), title)
    assert read_answers(app) == [None, None, None]
