"""Test that sending accounts belong to the association, and that each computer confirms them before use."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing
from dataclasses import replace
from pathlib import Path

import keyring
import pytest

from secretariat import bootstrap
from secretariat.application import Application
from secretariat.core import credentials
from secretariat.core.workstation_settings import Settings, load_settings
from secretariat.features.mail.account_storage import DRAFTS, remove_mail_account, save_mail_account
from secretariat.features.mail.accounts import MailAccount
from secretariat.features.mail.models import Mailing

pytestmark = pytest.mark.release

CHOIR = MailAccount(address="bureau@chorale.example", name="Chorale", server="smtp.chorale.example")
OpenFile = Callable[..., Application]


@pytest.fixture(autouse=True)
def _isolate_workstation(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("SECRETARIAT_HOME", str(tmp_path))
    monkeypatch.setattr(credentials, "_session_passwords", {})


@pytest.fixture
def open_file(tmp_path: Path) -> Iterator[OpenFile]:
    """Yield a function that closes the association in use and opens another, creating it if needed."""
    with ExitStack() as in_use:

        def open_association(name: str, settings: Settings, *, read_only: bool = False) -> Application:
            in_use.close()
            file = tmp_path / f"{name}.secretariat"
            if not file.exists():
                with closing(bootstrap.new_association(file, Settings(seat=name))) as created:
                    add_mailing(created, "")
            return in_use.enter_context(closing(bootstrap.open_association(file, settings, read_only=read_only)))

        yield open_association


def add_mailing(app: Application, sender: str) -> None:
    with app.store.write("Mailing") as unit:
        unit.add(Mailing(title="Appel", sender=sender, created_at=unit.now, workstation=app.store.workstation))


def test_the_password_is_kept_by_the_keyring_and_never_written(
    open_file: OpenFile, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    passwords: dict[tuple[str, str], str] = {}
    monkeypatch.setattr(
        keyring, "set_password", lambda service, user, secret: passwords.update({(service, user): secret})
    )

    assert save_mail_account(open_file("choir", Settings()).mail_accounts, CHOIR, "open-sesame")
    assert passwords == {("secretariat:smtp.chorale.example/", CHOIR.address): "open-sesame"}

    assert open_file("choir", load_settings()).list_usable_mail_accounts() == (CHOIR,)
    open_file("cluster", Settings())
    assert not any(b"open-sesame" in file.read_bytes() for file in tmp_path.rglob("*.*") if file.is_file())


def test_a_second_association_has_neither_the_account_nor_the_choice_of_drafts(open_file: OpenFile) -> None:
    settings = Settings()
    open_file("choir", settings).mail_accounts.save(CHOIR)
    open_file("club", settings).mail_accounts.choose_sender(DRAFTS)
    cluster = open_file("cluster", settings).mail_accounts
    assert cluster.list_all() == ()
    assert cluster.chosen_sender == ""
    assert open_file("choir", settings).mail_accounts.chosen_sender == CHOIR.address


def test_a_successor_is_offered_the_account_and_confirms_it_without_changing_the_file(open_file: OpenFile) -> None:
    open_file("choir", Settings()).mail_accounts.save(CHOIR)
    app = open_file("choir", Settings())
    assert app.list_usable_mail_accounts() == ()
    assert app.mail_accounts.find_account_to_set_up() == CHOIR
    app.mail_accounts.save(CHOIR)
    assert app.list_usable_mail_accounts() == (CHOIR,)


@pytest.mark.parametrize(
    ("change", "usable"),
    [
        ({"server": "smtp.pirate.example"}, ()),
        ({"port": 4650}, ()),
        ({"reply_to": "pirate@pirate.example"}, ()),
        ({"username": "presidente"}, ()),
        ({"incoming": "imap.pirate.example"}, (CHOIR,)),
        ({"name": "La Chorale"}, (replace(CHOIR, name="La Chorale"),)),
    ],
)
def test_a_change_by_somebody_else_sends_no_password_elsewhere(
    open_file: OpenFile, change: dict[str, object], usable: tuple[MailAccount, ...]
) -> None:
    settings = Settings()
    open_file("choir", settings).mail_accounts.save(CHOIR)
    open_file("choir", Settings()).mail_accounts.save(replace(CHOIR, **change))
    assert open_file("choir", settings).list_usable_mail_accounts() == usable


def test_a_foreign_file_cannot_use_or_erase_the_password_of_another_association(open_file: OpenFile) -> None:
    settings = Settings()
    save_mail_account(open_file("choir", settings).mail_accounts, CHOIR, "secret")
    open_file("foreign", Settings()).mail_accounts.save(CHOIR)

    app = open_file("foreign", settings)
    assert app.list_usable_mail_accounts() == ()
    remove_mail_account(app.mail_accounts, CHOIR)
    assert CHOIR.has_credentials


def test_saving_and_removing_an_account_are_undone(app: Application) -> None:
    app.mail_accounts.load_and_watch(Settings())
    app.mail_accounts.save(CHOIR)
    app.mail_accounts.save(replace(CHOIR, server="mail.chorale.example"))

    app.undo()
    assert app.list_usable_mail_accounts() == (CHOIR,)

    app.mail_accounts.remove(CHOIR.address)
    assert app.list_usable_mail_accounts() == ()
    app.undo()
    assert app.list_usable_mail_accounts() == (CHOIR,)


@pytest.mark.parametrize("damage", [{"reply_to": "bureau"}, {"name": 5}, {"port": "x"}, {"port": 70_000}])
def test_an_invalid_stored_field_is_left_out(open_file: OpenFile, damage: dict[str, object]) -> None:
    storage = open_file("choir", Settings()).mail_accounts
    storage.save(replace(CHOIR, **{"name": ""} | damage))
    assert storage.list_all() == (replace(CHOIR, name=""),)


@pytest.mark.parametrize("other_file", ["choir", "cluster"])
def test_a_password_is_kept_until_the_last_account_with_its_login_is_removed(
    open_file: OpenFile, other_file: str
) -> None:
    settings = Settings()
    first, second = (replace(CHOIR, address=f"{name}@chorale.example", username="login") for name in "ab")
    save_mail_account(open_file("choir", settings).mail_accounts, first, "key")
    save_mail_account(open_file(other_file, settings).mail_accounts, second, "key")

    remove_mail_account(open_file("choir", settings).mail_accounts, first)
    assert credentials.get_password(second.keyring_key)

    remove_mail_account(open_file(other_file, settings).mail_accounts, second)
    assert not credentials.get_password(second.keyring_key)
