"""Test « Tout exporter » through its service and its command."""

import re
import shutil
from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from decimal import Decimal
from hashlib import sha256
from pathlib import Path

import pytest
from sqlalchemy import delete, select

from secretariat.application import Application
from secretariat.bootstrap import new_association, open_association
from secretariat.core.errors import InfrastructureError, OperationCancelledError
from secretariat.core.i18n import set_language
from secretariat.core.member_kind import MemberKind
from secretariat.core.progress import Progress
from secretariat.core.registry import find_feature
from secretariat.core.roles import Role
from secretariat.core.workstation_settings import Settings
from secretariat.db.attachments import attachment, store_attachment
from secretariat.db.errors import RoleError
from secretariat.db.model_base import Base
from secretariat.db.raw_sqlite import read_file_key
from secretariat.features.association.export_archive import FULL_EXPORT, NOT_EXPORTED
from secretariat.features.association.export_service import FullExportService
from secretariat.features.association.models import Association
from secretariat.features.committees.models import Signature
from secretariat.features.dues.queries.season_list import load_season_list
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.events.models import Registration
from secretariat.features.mail.commands import QueueMailing
from secretariat.features.mail.rows import MailAttachment, OutgoingMessage
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.members.rules.members import Channel
from secretariat.features.tasks.commands import AddNote
from secretariat.features.tasks.models import Note, PartyFile
from tests.helpers.cli.runner import Run
from tests.helpers.club import create_club
from tests.helpers.club_lists import GYM
from tests.helpers.dues_sheets import import_as_proposed
from tests.helpers.encrypted_files import encrypt_file
from tests.helpers.families import add_person
from tests.helpers.services.full_export import (
    MEMBERS,
    ExportedDemonstration,
    export,
    export_demonstration,
    hash_tables,
    read_column,
    unzip,
)

READ_ME = "À lire en premier.txt"


def attach(app: Application, party_id: int, name: str) -> None:
    """Attach a file whose content is its name, even one that this computer's disk would refuse."""
    with app.store.write("File attached") as unit:
        digest = store_attachment(unit.session, name.encode(), file_name=name, media_type="text/plain")
        unit.add(PartyFile(party_id=party_id, digest=digest, name=name, added_at=unit.now, author=""))


def build_email(name: str, *file_names: str) -> OutgoingMessage:
    """Build an e-mail with attachments whose content is their name."""
    files = tuple(MailAttachment(name=file, content=file.encode()) for file in file_names)
    return OutgoingMessage(
        party_id=0, name=name, channel=Channel.EMAIL, address=f"{name}@example.org", text=f"Bonjour {name}", files=files
    )


@pytest.fixture
def app(app: Application) -> Application:
    create_club(app)
    return app


@pytest.fixture(scope="module", params=["club_demonstration", "small_demonstration"])
def exported(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[ExportedDemonstration]:
    """Export a demonstration whose optional features are all switched off."""
    with export_demonstration(request.getfixturevalue(request.param), tmp_path_factory.mktemp("export")) as result:
        yield result


@pytest.mark.quick
def test_every_feature_with_tables_is_exported_or_says_why_not() -> None:
    owners = {find_feature(mapper.class_.__module__) for mapper in Base.registry.mappers}
    names = {feature.name for feature in owners if feature is not None}
    assert {"members", "press"} <= names
    assert [name for name in names if not (FULL_EXPORT.enabled([name]) or any(NOT_EXPORTED.enabled([name])))] == []


def test_export_changes_no_table_but_the_history(exported: ExportedDemonstration) -> None:
    tables = hash_tables(exported.app)
    assert {name for name in tables if tables[name] != exported.tables_before[name]} == {"journal_entry"}


def test_export_holds_every_stored_file_but_the_signatures(exported: ExportedDemonstration) -> None:
    with exported.app.store.read() as unit:
        stored = set(unit.session.scalars(select(attachment.c.digest).where(attachment.c.file_name != "")))
        signatures = set(unit.session.scalars(select(Signature.digest))) - {None}
    assert stored - {sha256(content).hexdigest() for content in exported.files.values()} == signatures


def test_export_does_not_hold_the_key_that_signs_cards(exported: ExportedDemonstration) -> None:
    with exported.app.store.read() as unit:
        key = unit.session.scalars(select(Association.card_key)).one().encode()
    for name, content in exported.files.items():
        parts = unzip(content).values() if name.endswith(".xlsx") else [content]
        assert not any(key in part for part in parts), name


def test_export_holds_the_lists_of_features_that_are_off(exported: ExportedDemonstration) -> None:
    lists_by_kind = {
        MemberKind.PERSONS: {"Dons/Dons.xlsx"},
        MemberKind.BOTH: {"Presse/Contacts.xlsx", "Projets/Projets.xlsx", "Subventions/Subventions.xlsx"},
    }
    assert lists_by_kind[exported.app.member_kind] <= exported.files.keys()


def test_export_holds_every_registration(exported: ExportedDemonstration) -> None:
    with exported.app.store.read() as unit:
        names = sorted(unit.session.scalars(select(Registration.name)))
    assert sorted(read_column(exported.files, "Événements/Inscriptions et présences.xlsx", "Nom")) == names


@pytest.mark.parametrize("year", [2025, 2026])
def test_dues_of_a_season_add_up_to_its_totals(exported: ExportedDemonstration, year: int) -> None:
    with exported.app.store.read() as unit:
        season = load_season_list(unit.session, year, exported.app.today)
    for header, total in (("Montant demandé", season.totals.asked), ("Payé", season.totals.received)):
        cells = read_column(exported.files, f"Cotisations/Cotisations {season.label}.xlsx", header)
        assert sum(Decimal(cell.replace(",", ".")) for cell in cells) == total
    assert f"Comptes/{season.label}/Opérations.xlsx" in exported.files


@pytest.mark.release
def test_list_of_rates_marks_a_rate_per_household(tmp_path: Path) -> None:
    club = new_association(tmp_path / "club.secretariat", Settings())
    with closing(club.store):
        create_club(club, (Rate(name="Famille", amount=Decimal(20), is_per_household=True),))
        import_as_proposed(club, GYM, accepts_households=True)

        files = export(club, tmp_path)

    assert read_column(files, "Cotisations/Tarifs.xlsx", "Par famille") == ["Oui"]


def test_protected_file_exports_in_clear_and_stays_protected(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "new.secretariat"
    club = new_association(file, Settings())
    with closing(club.store):
        create_club(club)
        attach(club, add_person(club, "Anne Roy"), "certificat.txt")
    key = encrypt_file(file)
    target = tmp_path / "exports" / "export.zip"
    target.parent.mkdir()

    result = run("--db", file, "export", target)

    assert result.code == 0
    assert "n’est pas chiffré" in result.out
    files = unzip(target.read_bytes())
    assert read_column(files, MEMBERS, "Prénom") == ["Anne"]
    assert b"certificat.txt" in files.values()
    assert list(target.parent.iterdir()) == [target]
    assert read_file_key(file) == key


@pytest.mark.both_databases
def test_archived_members_are_exported_in_their_own_list(app: Application, tmp_path: Path) -> None:
    add_person(app, "Anne Roy")
    app.members.archive_members([add_person(app, "Luc Petit")])

    files = export(app, tmp_path)

    assert read_column(files, MEMBERS, "Prénom") == ["Anne"]
    assert read_column(files, "Adhérents/Adhérents archivés.xlsx", "Prénom") == ["Luc"]


@pytest.mark.both_databases
def test_export_is_in_the_history_and_does_not_block_undo(app: Application, tmp_path: Path) -> None:
    add_person(app, "Anne Roy")
    app.store.role = Role.SECRETARIAT

    export(app, tmp_path)

    line = app.history()[0]
    assert (line.sentence, line.actor) == ("Toutes les données ont été exportées", app.store.actor)
    assert "Roy" in app.undo()


def test_read_only_role_cannot_export(app: Application, tmp_path: Path) -> None:
    app.store.role = Role.READ_ONLY

    with pytest.raises(RoleError):
        app.service(FullExportService).write_archive(tmp_path / "export.zip")

    assert not list(tmp_path.glob("*.zip*"))


def test_export_is_french_with_english_screens(app: Application, tmp_path: Path) -> None:
    set_language("en")
    try:
        assert {MEMBERS, READ_ME} <= export(app, tmp_path).keys()
    finally:
        set_language("fr")


def test_file_names_are_unique_and_valid_on_windows(app: Application, tmp_path: Path) -> None:
    party_id = add_person(app, "Anne Roy/" + "x" * 80)
    names = ["CON.txt", "../../a.txt", "C:\\a?.txt", "é.txt", "É.TXT", "e\u0301.txt", "fin. ", "b" * 300, "b" * 301]
    for name in names:
        attach(app, party_id, name)

    files = {name: content for name, content in export(app, tmp_path).items() if "/Documents/" in name}

    assert [content.decode() for content in files.values()] == names
    assert len({name.casefold() for name in files}) == len(names)
    for name in files:
        assert name.count("/") == 3
        assert len(name) < 170
        assert not re.search(r'[<>:"\\|?*]|[. ](/|$)|/CON\.', name)


def test_text_that_looks_like_a_formula_stays_a_text(app: Application, tmp_path: Path) -> None:
    party_id = add_person(app, "Anne Roy", notes="=1+1")
    texts = ['=HYPERLINK("https://example.org")', "{=1+1}"]
    for text in texts:
        app.tasks.add_note(AddNote(party_id=party_id, text=text))

    files = export(app, tmp_path)

    assert read_column(files, "Adhérents/Notes.xlsx", "Texte") == texts
    for name in (MEMBERS, "Adhérents/Notes.xlsx"):
        assert not re.search(b"<f[ >]", unzip(files[name])["xl/worksheets/sheet1.xml"])


def test_text_too_long_for_excel_is_kept_whole(app: Application, tmp_path: Path) -> None:
    party_id = add_person(app, "Anne Roy")
    with app.store.write("Note added") as unit:
        unit.add(Note(party_id=party_id, text="x" * 40_000, at=unit.now, author=""))
    assert b"x" * 40_000 in unzip(export(app, tmp_path)["Adhérents/Notes.ods"])["content.xml"]


def test_mailing_keeps_its_texts_and_one_copy_of_each_file_but_no_card(app: Application, tmp_path: Path) -> None:
    messages = [build_email(name, "Plan.pdf", f"Carte d’adhérent 2026 - {name}.pdf") for name in ("anne", "luc")]
    app.outbox.enqueue(QueueMailing(title="Sortie", sender="club@example.org", messages=messages))

    files = export(app, tmp_path)

    folder = "Lettres et e-mails/0001 Sortie/"
    assert {name for name in files if name.startswith(folder)} == {f"{folder}Plan.pdf", f"{folder}Destinataires.xlsx"}
    assert read_column(files, f"{folder}Destinataires.xlsx", "Texte") == ["Bonjour anne", "Bonjour luc"]


def test_proxy_forms_are_exported_only_after_their_meeting(club_demonstration: Path, tmp_path: Path) -> None:
    app = open_association(shutil.copy(club_demonstration, tmp_path / "club.secretariat"), Settings())
    with closing(app.store):
        with app.store.read() as unit:
            meeting_ids = unit.session.scalars(select(Meeting.id).order_by(Meeting.held_on)).all()
        for meeting_id, name in ((meeting_ids[0], "past.pdf"), (meeting_ids[-1], "coming.pdf")):
            messages = [build_email("anne", name)]
            app.outbox.enqueue(
                QueueMailing(
                    title="AG", sender="club@example.org", messages=messages, about_table="meeting", about_id=meeting_id
                )
            )

        files = export(app, tmp_path)

    assert set(files.values()) & {b"past.pdf", b"coming.pdf"} == {b"past.pdf"}
    lists = [files[name] for name in sorted(files) if name.endswith(" AG/Destinataires.xlsx")]
    past_text, coming_text = (b"".join(unzip(content).values()) for content in lists)
    assert b"Bonjour anne" in past_text
    assert b"Bonjour anne" not in coming_text


def test_voting_link_is_removed_from_the_text_and_the_attached_letter_is_left_out(
    app: Application, tmp_path: Path
) -> None:
    # The message's digest says which attachment is the personal letter, which repeats the text and so its link.
    letter_digest = sha256(b"Lettre.pdf").hexdigest()
    email = replace(
        build_email("anne", "Lettre.pdf", "Candidats.pdf"),
        text="Votez sur https://site.example/jeton avant lundi.",
        digest=letter_digest,
    )
    app.outbox.enqueue(QueueMailing(title="Bureau", sender="club@example.org", messages=[email]))

    files = export(app, tmp_path)

    texts = read_column(files, "Lettres et e-mails/0001 Bureau/Destinataires.xlsx", "Texte")
    assert texts == ["Votez sur [lien retiré] avant lundi."]
    assert set(files.values()) & {b"Lettre.pdf", b"Candidats.pdf"} == {b"Candidats.pdf"}


def test_missing_document_is_named_and_the_rest_is_exported(app: Application, tmp_path: Path) -> None:
    attach(app, add_person(app, "Anne Roy"), "perdu.pdf")
    with app.store.write("File lost") as unit:
        unit.session.execute(delete(attachment))

    (warning,) = app.service(FullExportService).write_archive(tmp_path / "export.zip").warnings

    files = unzip((tmp_path / "export.zip").read_bytes())
    assert "perdu.pdf" in warning
    assert warning in files[READ_ME].decode()
    assert MEMBERS in files


def test_stopped_export_leaves_only_the_previous_file(app: Application, tmp_path: Path) -> None:
    target = tmp_path / "exports" / "export.zip"
    target.parent.mkdir()
    target.write_bytes(b"previous")
    progress: Progress = Progress(lambda *_step: progress.cancel())

    with pytest.raises(OperationCancelledError):
        app.service(FullExportService).write_archive(target, progress)

    assert list(target.parent.iterdir()) == [target]
    assert target.read_bytes() == b"previous"


def test_export_to_a_missing_folder_says_what_to_do(app: Application, tmp_path: Path) -> None:
    with pytest.raises(InfrastructureError, match="Choisissez un autre dossier"):
        app.service(FullExportService).write_archive(tmp_path / "gone" / "export.zip")
