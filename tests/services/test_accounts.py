"""An address and a password are enough to send; what is wrong is said where it can be mended."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import keyring
import pytest

from secretariat.base import servers
from secretariat.base.settings import Settings, load_settings
from secretariat.interchange import imap
from secretariat.interchange.smtp import Fault, LineFault
from secretariat.mailing import accounts
from secretariat.mailing.accounts import (
    Account,
    AccountRefused,
    Encryption,
    Step,
    keep_account,
    kept_accounts,
    provider_of,
    refusal_of,
    try_account,
)
from tests.helpers.mail_server import CERTIFICATE, PASSWORD, USER, Behaviour, MailServer, mail_server
from tests.helpers.mailbox_server import Box, mailbox_server
from tests.services.mail_sample import account


@pytest.fixture(autouse=True)
def _seat(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", str(CERTIFICATE))
    monkeypatch.setenv("SECRETARIAT_HOME", str(tmp_path))
    monkeypatch.setattr(servers, "_in_hand", {})


@pytest.fixture
def server() -> Iterator[MailServer]:
    with mail_server() as found:
        yield found


def tried(found: Account, password: str = PASSWORD) -> list[Step]:
    """What worked, step by step."""
    steps: list[Step] = []
    try_account(found, password, lambda step, _detail: steps.append(step))
    return steps


def test_an_account_is_tried_step_by_step_to_a_real_message(server: MailServer) -> None:
    assert tried(account(server)) == [Step.SERVER, Step.PASSWORD, Step.TEST]
    assert server.message(USER)["Subject"] == "Essai de Secrétariat"


@pytest.mark.parametrize(
    ("behaviour", "password", "field", "said"),
    [
        (Behaviour(), "faux", "password", "Mot de passe refusé par localhost"),
        (Behaviour(on_sender="553 5.7.1 not yours"), PASSWORD, "address", "n’a pas le droit d’écrire"),
        (Behaviour(refuses={USER: "550 5.1.1 unknown"}), PASSWORD, "address", "550 5.1.1 unknown"),
    ],
)
def test_what_is_wrong_is_said_beside_its_field(behaviour: Behaviour, password: str, field: str, said: str) -> None:
    with mail_server(behaviour) as server, pytest.raises(AccountRefused) as refused:
        tried(account(server), password)
    assert refused.value.field == field
    assert said in str(refused.value)
    assert server.accepted == []


def test_there_is_no_way_round_a_server_that_proves_nothing(
    server: MailServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", "")
    with pytest.raises(AccountRefused, match="ne prouve pas son identité"):
        tried(account(server))
    assert server.texts == 0


def test_each_host_has_its_own_words() -> None:
    ours = Account(address="a@b.fr", server="smtp.gmail.com")
    wrong = LineFault(Fault.PASSWORD, "535 5.7.8 no")
    google = refusal_of(ours, wrong)
    assert google.wants_app_password
    assert str(google).startswith("Google le refuse")
    microsoft = refusal_of(replace(ours, server="smtp.office365.com"), wrong)
    assert microsoft.wants_sign_in
    assert refusal_of(replace(ours, server="mx.asso.fr"), LineFault(Fault.PASSWORD, "535 5.7.139 off")).wants_sign_in
    assert "465" in str(refusal_of(ours, LineFault(Fault.UNREACHABLE)))


@pytest.mark.parametrize(
    ("address", "exchanger", "name", "username"),
    [
        ("jean@orange.fr", "", "Orange", "jean@orange.fr"),
        ("jean@free.fr", "", "Free", "jean"),
        ("bureau@asso.fr", "mx1.mail.ovh.net.", "OVHcloud", "bureau@asso.fr"),
        ("bureau@asso.fr", "ASPMX.L.GOOGLE.COM.", "Google", "bureau@asso.fr"),
        ("bureau@asso.fr", "asso-fr.mail.protection.outlook.com.", "Microsoft 365", "bureau@asso.fr"),
    ],
)
def test_the_host_of_an_address_is_found_by_its_domain_or_by_who_takes_its_mail(
    monkeypatch: pytest.MonkeyPatch, address: str, exchanger: str, name: str, username: str
) -> None:
    monkeypatch.setattr(accounts, "_exchangers", lambda _domain: [exchanger])
    found = provider_of(address)
    assert found is not None
    assert (found.name, found.username_of(address)) == (name, username)


def test_the_password_is_kept_by_the_keyring_and_never_written(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    kept: dict[tuple[str, str], str] = {}
    monkeypatch.setattr(keyring, "set_password", lambda place, user, password: kept.update({(place, user): password}))
    file = tmp_path / "settings.toml"
    settings = Settings()
    monkeypatch.setattr(Settings, "save", lambda self, _file=None, save=Settings.save: save(self, file))
    found = Account(address="a@b.fr", name="Amis", server="smtp.b.fr", port=587, encryption=Encryption.STARTTLS)
    assert keep_account(settings, found, "très secret")
    assert kept == {("secretariat:smtp.b.fr/", "a@b.fr"): "très secret"}
    assert "secret" not in file.read_text("utf-8").replace("secretariat", "")
    assert kept_accounts(load_settings(file)) == (found,)
    settings.accounts.append({"server": "half"})  # somebody wrote there by hand
    assert kept_accounts(settings) == (found,)


def test_the_mailbox_is_tried_before_the_test_leaves_and_its_server_is_found_by_its_name(
    server: MailServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    box = Box()
    with mailbox_server(box) as mailbox:
        monkeypatch.setattr(imap, "PORT", mailbox.port)
        steps: list[Step] = []
        found = try_account(account(server), PASSWORD, lambda step, _detail: steps.append(step), reads_refusals=True)
        assert steps == [Step.SERVER, Step.PASSWORD, Step.MAILBOX, Step.TEST]
        assert found.incoming == "localhost"
        box.on_password = "NO IMAP is off"
        with pytest.raises(AccountRefused, match="ne laisse aucun programme") as refused:
            try_account(found, PASSWORD, lambda *_step: None, reads_refusals=True)
        assert refused.value.field == "refusals"
    with pytest.raises(AccountRefused, match="serveur entrant") as refused:
        try_account(account(server), PASSWORD, lambda *_step: None, reads_refusals=True)
    assert refused.value.field == "incoming"
    assert server.readers == [USER]
    assert try_account(found, PASSWORD, lambda *_step: None).incoming == ""
