"""Test the copy and the note that « Passer la main » writes."""

from __future__ import annotations

from contextlib import closing
from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.bootstrap import open_association
from secretariat.core.encryption import EncryptionKey, register_key
from secretariat.core.errors import InfrastructureError, UserError
from secretariat.core.roles import Role
from secretariat.core.workstation_settings import Settings
from secretariat.db.file_encryption import change_file_key
from secretariat.db.sharing.sharing_links import start_sharing
from secretariat.db.store import Store
from secretariat.features.association.user_accounts import SaveUserAccount
from secretariat.features.dashboard.handover import prepare_handover
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.ledger.rules.kinds import PaymentMethod
from tests.helpers import shared_association
from tests.helpers.club import create_club
from tests.helpers.encrypted_files import needs_sqlcipher
from tests.helpers.families import add_person
from tests.helpers.pdf.pdf_samples import texts
from tests.helpers.renewing_club import RenewingClub


@pytest.fixture
def usb_drive(tmp_path: Path) -> Path:
    (tmp_path / "stick").mkdir()
    return tmp_path / "stick"


def read_note(note: Path) -> str:
    (page,) = texts(note.read_bytes())
    return " ".join(page.split())


@pytest.mark.both_databases
def test_handover_holds_a_complete_copy_and_only_entered_facts(app: Application, usb_drive: Path) -> None:
    create_club(app)
    add_person(app, "Anne Roy", joined_on=app.today)

    note = prepare_handover(app, usb_drive, "La clé du local est chez Paul.")
    text = read_note(note)
    for fact in ("La clé du local est chez Paul.", "Saison 2026-2027 1 adhérent", "40,00 € de cotisations"):
        assert fact in text
    assert ("Aucun fichier" in text) == app.store.is_server
    for section_without_data in ("Procès-verbaux", "Prochaines réunions", "fiche de secours"):
        assert section_without_data not in text

    # A database server has no file to copy.
    if app.store.is_server:
        assert list(note.parent.iterdir()) == [note]
    else:
        (file,) = note.parent.glob("*.secretariat")
        with closing(Application(Store.open(file))) as copy:
            assert copy.history() == app.history()


@pytest.mark.both_databases
def test_a_second_handover_gets_its_own_folder(app: Application, usb_drive: Path) -> None:
    create_club(app)
    note = prepare_handover(app, usb_drive, "La clé du local est chez Paul.")

    assert prepare_handover(app, usb_drive, "").parent != note.parent


@needs_sqlcipher
def test_note_of_a_large_protected_association_has_one_page_and_no_key(demo: Path, usb_drive: Path) -> None:
    key = EncryptionKey.generate()
    register_key(key)
    with closing(Store.open(demo)) as store:
        now = store.clock.now()
    change_file_key(demo, key, now=now, actor="", workstation="")

    with closing(open_association(demo, Settings()).store) as store:
        note = prepare_handover(Application(store), usb_drive, "Bon courage pour cette nouvelle année. " * 12)

    text = read_note(note)
    assert "remise séparément" in text
    assert "jusqu’au" in text
    assert key.text not in text
    (file,) = note.parent.glob("*.secretariat")
    assert file.read_bytes().startswith(key.identifier)


def test_message_too_long_for_the_page_writes_nothing(app: Application, usb_drive: Path) -> None:
    create_club(app)
    with pytest.raises(UserError, match="trop long"):
        prepare_handover(app, usb_drive, "Une ligne.\n" * 60)
    assert list(usb_drive.iterdir()) == []


def test_failed_copy_leaves_no_folder_and_no_account_for_the_successor(
    app: Application, usb_drive: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(_target: Path) -> None:
        raise InfrastructureError("full")

    create_club(app)
    app.users.save(SaveUserAccount(name="Paul", role=Role.MONEY, own_name="Marie"))
    monkeypatch.setattr(app, "copy_to", fail)

    with pytest.raises(InfrastructureError):
        prepare_handover(app, usb_drive, "", "Jeanne")
    assert [user.name for user in app.users.list_users()] == ["Marie", "Paul"]
    assert list(usb_drive.iterdir()) == []


@pytest.mark.parametrize("successor", ["Jeanne Roux", "Paul"], ids=["new user", "existing user"])
def test_successor_has_the_full_role_in_the_copy(app: Application, usb_drive: Path, successor: str) -> None:
    create_club(app)
    app.users.save(SaveUserAccount(name="Paul", role=Role.MONEY, own_name="Marie"))

    note = prepare_handover(app, usb_drive, "", successor)
    assert f"choisissez « {successor} »" in read_note(note)
    (file,) = note.parent.glob("*.secretariat")
    with closing(Application(Store.open(file))) as copy:
        assert copy.users.find(successor).role is Role.FULL


def test_association_shared_through_a_folder_gives_only_the_note(tmp_path: Path, usb_drive: Path) -> None:
    settings = Settings(actor="Marie")
    (tmp_path / "bureau").mkdir()
    link = start_sharing(shared_association.create_club(tmp_path / "club.secretariat", settings), tmp_path / "bureau")
    with closing(open_association(link.local_file, settings)) as app:
        note = prepare_handover(app, usb_drive, "")
    assert list(note.parent.iterdir()) == [note]
    assert "« bureau »" in read_note(note)


def test_handover_gives_held_cheques_apart_from_what_is_owed(app: Application, usb_drive: Path) -> None:
    create_club(app)
    anne = add_person(app, "Anne Roy", joined_on=app.today)
    cheque = RecordPayment(
        party_id=anne,
        paid_on=app.today,
        amount=Decimal(15),
        method=PaymentMethod.CHEQUE,
        deposit_from=app.today + timedelta(days=30),
    )
    app.dues.record_payment(cheque)

    text = read_note(prepare_handover(app, usb_drive, ""))

    assert "25,00 € de cotisations" in text
    assert "15,00 € de chèques" in text


def test_note_in_september_counts_the_enrolled_apart_and_gives_the_advances(app: Application, usb_drive: Path) -> None:
    club = RenewingClub(app)
    club.go_to(date(2027, 9, 11))
    app.dues.enrol([club.anne], 2027)
    amount = app.dues.season_list().totals.owed + 270
    app.dues.record_payment(
        RecordPayment(party_id=club.anne, amount=amount, method=PaymentMethod.CASH, paid_on=app.today, keep_credit=True)
    )

    text = read_note(prepare_handover(app, usb_drive, ""))
    assert "Saison 2027-2028 1 inscrit 4 adhérents à renouveler" in text
    assert "270,00 € d’avances" in text
