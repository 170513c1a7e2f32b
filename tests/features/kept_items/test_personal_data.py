"""Test that kept items follow their person: access request, erasure, merge, deletion and export."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest
from sqlalchemy import insert

from secretariat.application import Application
from secretariat.core.errors import NotFoundError
from secretariat.db.attachments import store_attachment
from secretariat.db.store import Store
from secretariat.features.kept_items.models import KeptItem
from secretariat.features.kept_items.service import KeptItemService
from secretariat.features.members.commands import AddMember
from secretariat.features.members.rules.members import PartyKind, State
from secretariat.features.merge.commands import MergeRecords
from secretariat.features.merge.field_comparison_queries import NAME
from secretariat.features.privacy.access_request import has_attached_files, load_subject_files
from secretariat.formats.text_extraction import extract_pdf_or_email_pages
from tests.helpers.kept_items import NOTHING_TYPED, list_items
from tests.helpers.services.full_export import export, read_column
from tests.helpers.services.privacy_sample import find_person
from tests.helpers.version_1_2_0 import unpack_file

pytestmark = pytest.mark.upgrade


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Application]:
    with closing(Application(Store.open(unpack_file("club", tmp_path, *NOTHING_TYPED)))) as app:
        yield app


def add_prospect(app: Application, first_name: str, last_name: str) -> int:
    category_id = app.members.categories()[0].id
    return app.members.add_member(
        AddMember(
            kind=PartyKind.PERSON,
            first_name=first_name,
            last_name=last_name,
            category_id=category_id,
            state=State.PROSPECT,
        )
    )


def keep(app: Application, text: str, *, content: bytes = b"", **person: object) -> str | None:
    """Store an item as a migration does, outside the journal, and return the digest of its file."""
    with app.store.write("Kept") as unit:
        digest = None
        if content:
            digest = store_attachment(unit.session, content, file_name="a.txt", media_type="text/plain")
        item = {"area": "Essai", "title": "Titre", "text": text, "digest": digest, "file_name": "Pièce.txt"}
        unit.session.execute(insert(KeptItem).values({"person_name": ""} | item | person))
    return digest


@pytest.mark.parametrize("link", ["party_id", "person_id", "person_name"])
def test_an_item_is_given_to_its_person_and_erased_with_her(club: Application, link: str) -> None:
    person = "Ysaline Quervel" if link == "person_name" else add_prospect(club, "Ysaline", "Quervel")
    digest = keep(club, "Avis confidentiel", content=b"secret", **{link: person})
    subject = find_person(club, "Ysaline Quervel")

    (section,) = (part for part in club.privacy.dossier(subject.id).parts if part.key == "kept_item")
    assert "Avis confidentiel" in section.rows[0]
    with club.store.read() as unit:
        assert has_attached_files(unit.session, [subject])
        assert [(file.name, file.content) for file in load_subject_files(unit.session, subject)] == [
            ("Pièce.txt", b"secret")
        ]

    club.anonymise([subject.id])

    assert list_items(club) == []
    with pytest.raises(NotFoundError):
        club.service(KeptItemService).file_content(digest)


def test_erasure_takes_her_name_out_of_other_items_and_leaves_their_files(club: Application) -> None:
    person_id = add_prospect(club, "Ysaline", "Quervel")
    digest = keep(club, "Merci à Ysaline Quervel pour son aide", content=b"programme")

    (pseudonym,) = club.anonymise([person_id]).names

    assert [item.text for item in list_items(club)] == [f"Merci à {pseudonym} pour son aide"]
    assert club.service(KeptItemService).file_content(digest) == b"programme"


def test_an_item_longer_than_a_page_fits_in_the_pdf_of_her_data(club: Application, tmp_path: Path) -> None:
    person_id = add_prospect(club, "Ysaline", "Quervel")
    keep(club, "Une ligne <b>de plus\n" * 300 + "Dernière", party_id=person_id)

    club.privacy.write_dossier(person_id, tmp_path / "data.pdf")

    assert "Dernière" in "".join(extract_pdf_or_email_pages((tmp_path / "data.pdf").read_bytes()))


def test_an_item_follows_a_merge_and_its_undoing(club: Application) -> None:
    kept_id = add_prospect(club, "Ysaline", "Quervel")
    absorbed_id = add_prospect(club, "Isa", "Kervel")
    keep(club, "Un", party_id=absorbed_id)
    keep(club, "Deux", person_id=absorbed_id)

    merge_id = club.merge.merge(MergeRecords(kept_id=kept_id, absorbed_id=absorbed_id, sources={NAME: kept_id}))
    assert [item.people for item in list_items(club)] == ["Ysaline Quervel"] * 2

    club.merge.unmerge(merge_id)
    assert [item.people for item in list_items(club)] == ["Isa Kervel"] * 2


def test_deleting_a_record_takes_its_items_until_it_is_undone(club: Application) -> None:
    person_id = add_prospect(club, "Ysaline", "Quervel")
    keep(club, "Le sien", party_id=person_id)
    keep(club, "Celui d’un autre", party_id=add_prospect(club, "Ugo", "Brassac"), person_id=person_id)
    before = list_items(club)

    club.members.delete_members([person_id])
    assert [(item.text, item.people) for item in list_items(club)] == [("Celui d’un autre", "Ugo Brassac")]

    club.undo()
    assert list_items(club) == before


def test_the_full_export_holds_the_items_and_their_files(club: Application, tmp_path: Path) -> None:
    keep(club, "Texte gardé", content=b"programme", party_id=add_prospect(club, "Ysaline", "Quervel"))

    files = export(club, tmp_path)

    folder = "Conservé d’une version antérieure"
    assert read_column(files, f"{folder}/{folder}.xlsx", "Texte") == ["Texte gardé"]
    assert read_column(files, f"{folder}/{folder}.xlsx", "Personne") == ["Ysaline Quervel"]
    assert files[f"{folder}/Essai/Pièce.txt"] == b"programme"
