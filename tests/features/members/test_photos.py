"""Test storing, importing, merging, exporting and erasing members' photos."""

import io
import json
from base64 import b64decode
from pathlib import Path

import pypdfium2
import pytest
from PIL import ExifTags, Image
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.db.attachments import attachment
from secretariat.features.merge.commands import MergeRecords
from tests.helpers.cli.runner import Run
from tests.helpers.club import create_club
from tests.helpers.departures import record_departure
from tests.helpers.families import add_person
from tests.helpers.portraits import draw_portrait, load_photo
from tests.helpers.services.meetings_sample import prepare


@pytest.fixture
def anne(app: Application) -> int:
    create_club(app)
    return add_person(app, "Anne Roy")


def give_photos(app: Application, party_id: int, *colours: str) -> list[bytes]:
    """Set one photograph after another, and return them as stored."""
    photos = []
    for colour in colours:
        app.photos.set_photo(party_id, draw_portrait(colour))
        photos.append(load_photo(app, party_id))
    return photos


def load_stored_files(app: Application) -> set[bytes]:
    with app.store.read() as unit:
        return set(map(bytes, unit.session.scalars(select(attachment.c.content))))


def test_photo_is_stored_upright_cropped_and_without_metadata(app: Application, anne: int, tmp_path: Path) -> None:
    sideways = Image.new("L", (1600, 900), "white")
    sideways.paste("black", (0, 0, 800, 900))
    exif = Image.Exif()
    exif[ExifTags.Base.Orientation] = 6
    exif[ExifTags.Base.Artist] = "Secret"
    sideways.save(tmp_path / "phone.jpg", exif=exif, comment="Secret")

    app.photos.set_photo(anne, tmp_path / "phone.jpg")

    (photo,) = load_stored_files(app)
    assert b"Secret" not in photo
    stored = Image.open(io.BytesIO(photo)).convert("L")
    assert stored.size == (280, 360)

    # Turned upright, the black half is at the top.
    assert [stored.getpixel(corner) for corner in ((275, 5), (5, 355))] == [0, 255]


def test_replacing_and_removing_a_photo_can_be_undone(app: Application, anne: int) -> None:
    photos = give_photos(app, anne, "red", "green")
    app.photos.remove_photo(anne)
    assert not load_photo(app, anne)
    for photo in reversed(photos):
        app.undo()
        assert load_photo(app, anne) == photo


def test_truncated_picture_is_refused_and_the_photo_stays(app: Application, anne: int) -> None:
    (photo,) = give_photos(app, anne, "red")
    with pytest.raises(UserError, match="PNG ou JPEG"):
        app.photos.set_photo(anne, draw_portrait()[:200])
    assert load_photo(app, anne) == photo


@pytest.mark.parametrize(
    ("subfolder", "message"), [("", "aucune photo"), ("missing", "ne peut pas être ouvert")], ids=["empty", "missing"]
)
def test_folder_without_photos_is_refused_and_the_photo_stays(
    app: Application, anne: int, tmp_path: Path, subfolder: str, message: str
) -> None:
    (photo,) = give_photos(app, anne, "red")
    with pytest.raises(UserError, match=message):
        app.photos.import_folder(tmp_path / subfolder)
    assert load_photo(app, anne) == photo


def test_organisation_gets_no_photo(app: Application) -> None:
    firm = prepare(app).members["Abeille"]
    with pytest.raises(UserError, match="Seule une personne"):
        app.photos.set_photo(firm, draw_portrait())


def test_folder_gives_only_the_photos_whose_owner_is_certain(app: Application, anne: int, tmp_path: Path) -> None:
    names = ("Jean-Noël Le Goff", "Luc Bon", "Luc Bon", "Eva Morel", "Paul Fabre")
    party_ids = [anne, *(add_person(app, name) for name in names)]
    doubtful = ("Luc Bon.png", "IMG_0003.png", "3 Anne Roy.png", "eva-morel.png", "0005.png")
    for name in ("1.PNG", "LE_GOFF_Jean-Noe\u0308l.jpg", "0004 - Luc Bon.png", "._1.png", "Thumbs.db", *doubtful):
        (tmp_path / name).write_bytes(draw_portrait())
    (tmp_path / "Paul Fabre.heic").write_bytes(b"unreadable")

    report = app.photos.import_folder(tmp_path)
    assert [bool(load_photo(app, party_id)) for party_id in party_ids] == [True, True, False, True, False, False]
    assert {problem.split("\u00a0")[1] for problem in report.problems} == {*doubtful, "Paul Fabre.heic"}

    # Importing the folder again adds no undo step.
    assert app.photos.import_folder(tmp_path) == report
    app.undo()
    assert not any(load_photo(app, party_id) for party_id in party_ids)


def test_command_imports_a_folder_and_names_what_it_left_out(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "club.secretariat"
    run("new", file, "--name", "Club")
    (tmp_path / "liste.csv").write_text("Nom;Prénom\nRoy;Anne", encoding="utf-8")
    run("--db", file, "members", "import", tmp_path / "liste.csv")
    for name in ("Anne Roy.png", "Inconnu.png"):
        (tmp_path / name).write_bytes(draw_portrait())

    result = run("--db", file, "members", "photos", tmp_path)
    assert "1 photo importée" in result.out
    assert "Inconnu.png" in result.err


def test_merge_takes_the_only_photo_and_unmerge_returns_it(app: Application, anne: int) -> None:
    twin = add_person(app, "Anne Roi")
    (photo,) = give_photos(app, twin, "red")
    merge_id = app.merge.merge(MergeRecords(kept_id=anne, absorbed_id=twin))
    assert load_photo(app, anne) == photo

    app.merge.unmerge(merge_id)
    assert [load_photo(app, anne), load_photo(app, twin)] == [b"", photo]


def test_copy_of_personal_data_holds_present_and_former_photos(app: Application, anne: int, tmp_path: Path) -> None:
    photos = give_photos(app, anne, "red", "green")
    give_photos(app, add_person(app, "Luc Bon"), "black")

    app.privacy.write_dossier(anne, tmp_path / "anne.json")
    rows = json.loads((tmp_path / "anne.json").read_bytes())["data"]["member_photo"]["rows"]
    assert [b64decode(row["jpeg_base64"]) for row in rows] == photos

    app.privacy.write_dossier(anne, tmp_path / "anne.pdf")
    with pypdfium2.PdfDocument(tmp_path / "anne.pdf") as document:
        assert sum(isinstance(part, pypdfium2.PdfImage) for page in document for part in page.get_objects()) == 2


@pytest.mark.both_databases
def test_erasure_deletes_replaced_undone_and_merged_photos_and_no_others(app: Application, anne: int) -> None:
    others = give_photos(app, add_person(app, "Luc Bon"), "black", "white")
    photos = give_photos(app, anne, "red", "green", "blue")
    app.undo()

    twin = add_person(app, "Anne Roi")
    give_photos(app, twin, "yellow", "pink")
    app.merge.merge(MergeRecords(kept_id=anne, absorbed_id=twin))
    assert load_photo(app, anne) == photos[1]

    record_departure(app, anne, writes_off=True)
    plan = app.privacy.plan_erasure([anne])
    assert "Photo" in plan.erased
    assert plan.unread_files == ()

    app.privacy.anonymise([anne])
    assert load_stored_files(app) == set(others)


def test_photo_of_a_deleted_member_returns_on_undo_until_it_is_erased(app: Application, anne: int) -> None:
    (photo,) = give_photos(app, anne, "red")
    app.members.delete_members([anne])
    assert not load_photo(app, anne)

    app.undo()
    assert load_photo(app, anne) == photo

    app.members.delete_members([anne])
    app.privacy.anonymise([person.id for person in app.privacy.people()])
    assert load_stored_files(app) == set()
