"""Test verifying a sending account, and that each error names the field to correct."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from secretariat.core import credentials
from secretariat.features.mail import account_discovery
from secretariat.features.mail.account_discovery import detect_mail_provider
from secretariat.features.mail.account_errors import MailAccountError, build_account_error
from secretariat.features.mail.account_verification import AccountTestStep, BounceDetection, verify_mail_account
from secretariat.features.mail.accounts import MailAccount
from secretariat.net import imap_mailbox_reader
from secretariat.net.mail_results import MailConnectionError, MailConnectionFault
from tests.helpers.mail_server import CERTIFICATE, PASSWORD, USER, MailServer, SmtpBehaviour, mail_server
from tests.helpers.mailbox_server import FakeMailbox, mailbox_server
from tests.helpers.services.mail_sample import account


@pytest.fixture(autouse=True)
def _isolate_workstation(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", str(CERTIFICATE))
    monkeypatch.setenv("SECRETARIAT_HOME", str(tmp_path))
    monkeypatch.setattr(credentials, "_session_passwords", {})


@pytest.fixture
def server() -> Iterator[MailServer]:
    with mail_server() as running_server:
        yield running_server


def run_account_check(mail_account: MailAccount, password: str = PASSWORD) -> list[AccountTestStep]:
    """Verify the account and return the steps that succeeded."""
    steps: list[AccountTestStep] = []
    verify_mail_account(mail_account, password, lambda step, _detail: steps.append(step))
    return steps


def test_verifying_an_account_checks_the_server_and_password_then_sends_a_test_message(server: MailServer) -> None:
    assert run_account_check(account(server)) == [
        AccountTestStep.SERVER,
        AccountTestStep.PASSWORD,
        AccountTestStep.TEST,
    ]
    assert server.message(USER)["Subject"] == "Test de Secrétariat"


@pytest.mark.parametrize(
    ("behaviour", "password", "field", "message"),
    [
        (SmtpBehaviour(), "faux", "password", "localhost refuse ce mot de passe"),
        (SmtpBehaviour(on_sender="553 5.7.1 not yours"), PASSWORD, "address", "n’est pas autorisée à envoyer"),
        (SmtpBehaviour(rcpt_replies={USER: "550 5.1.1 unknown"}), PASSWORD, "address", "550 5.1.1 unknown"),
    ],
)
def test_a_failed_verification_names_the_field_to_correct(
    behaviour: SmtpBehaviour, password: str, field: str, message: str
) -> None:
    with mail_server(behaviour) as server, pytest.raises(MailAccountError) as refused:
        run_account_check(account(server), password)
    assert refused.value.field == field
    assert message in str(refused.value)
    assert server.accepted == []


def test_verification_refuses_a_server_with_an_untrusted_certificate(
    server: MailServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", "")
    with pytest.raises(MailAccountError, match="identité du serveur de messagerie n’a pas pu être vérifiée"):
        run_account_check(account(server))
    assert server.texts == 0


def test_an_accented_domain_is_encoded_in_the_login_the_envelope_and_the_headers(
    server: MailServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    encoded = "bureau@xn--caf-dma.fr"
    monkeypatch.setattr("tests.helpers.mail_server.USER", encoded)
    run_account_check(replace(account(server), address="bureau@café.fr", username=""))
    message = server.message(encoded)
    assert message["From"].addresses[0].addr_spec == encoded
    assert message["Message-ID"].endswith("@xn--caf-dma.fr>")


def test_a_password_refused_by_google_asks_for_an_app_password() -> None:
    error = build_account_error(
        MailAccount(address="a@b.fr", server="smtp.gmail.com"),
        MailConnectionError(MailConnectionFault.PASSWORD, "535 5.7.8 no"),
    )
    assert error.wants_app_password
    assert str(error).startswith("Google refuse ce mot de passe. Suivez")


@pytest.mark.parametrize(
    ("host", "reply"),
    [
        pytest.param("smtp.office365.com", "535 5.7.8 no", id="known by its server"),
        pytest.param("mx.asso.fr", "535 5.7.139 off", id="known by its reply"),
    ],
)
def test_a_password_refused_by_microsoft_asks_to_sign_in(host: str, reply: str) -> None:
    error = build_account_error(
        MailAccount(address="a@b.fr", server=host), MailConnectionError(MailConnectionFault.PASSWORD, reply)
    )
    assert error.wants_sign_in


def test_the_error_for_an_unreachable_server_names_its_port() -> None:
    error = build_account_error(
        MailAccount(address="a@b.fr", server="smtp.gmail.com"), MailConnectionError(MailConnectionFault.UNREACHABLE)
    )
    assert "le port 465" in str(error)


@pytest.mark.parametrize(
    ("address", "exchanger", "name", "username"),
    [
        ("jean@orange.fr", "", "Orange", "jean@orange.fr"),
        ("jean@free.fr", "", "Free", "jean"),
        ("club@hotmail.fr", "", "Outlook.com", "club@hotmail.fr"),
        ("club@live.it", "eur.olc.protection.outlook.com.", "Outlook.com", "club@live.it"),
        ("bureau@asso.fr", "asso-fr.o-v1.mx.microsoft.", "Microsoft 365", "bureau@asso.fr"),
        ("bureau@asso.fr", "mta-gw.infomaniak.ch.", "Infomaniak", "bureau@asso.fr"),
        ("bureau@asso.fr", "mx1.mail.ovh.net.", "OVHcloud", "bureau@asso.fr"),
        ("bureau@asso.fr", "ASPMX.L.GOOGLE.COM.", "Google", "bureau@asso.fr"),
        ("bureau@asso.fr", "asso-fr.mail.protection.outlook.com.", "Microsoft 365", "bureau@asso.fr"),
    ],
)
def test_the_provider_is_detected_from_the_domain_or_its_mx_record(
    monkeypatch: pytest.MonkeyPatch, address: str, exchanger: str, name: str, username: str
) -> None:
    monkeypatch.setattr(account_discovery, "_resolve_mx_hosts", lambda _domain: [exchanger])
    provider = detect_mail_provider(address)
    assert provider is not None
    assert (provider.name, provider.derive_username(address)) == (name, username)


def test_verification_finds_and_checks_the_mailbox_before_sending_the_test_message(
    server: MailServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    box = FakeMailbox()
    with mailbox_server(box) as mailbox:
        monkeypatch.setattr(imap_mailbox_reader, "PORT", mailbox.port)
        steps: list[AccountTestStep] = []
        checked_account = verify_mail_account(
            account(server), PASSWORD, lambda step, _detail: steps.append(step), bounces=BounceDetection.REQUIRED
        )
        assert steps == [
            AccountTestStep.SERVER,
            AccountTestStep.PASSWORD,
            AccountTestStep.MAILBOX,
            AccountTestStep.TEST,
        ]
        assert checked_account.incoming == "localhost"

        # The mailbox refuses to be read.
        box.on_password = "NO IMAP is off"
        with pytest.raises(MailAccountError, match="n’autorise pas la lecture") as refused:
            verify_mail_account(checked_account, PASSWORD, lambda *_step: None, bounces=BounceDetection.REQUIRED)
        assert refused.value.field == "refusals"

    # The mailbox is no longer running.
    with pytest.raises(MailAccountError, match="serveur entrant") as refused:
        verify_mail_account(account(server), PASSWORD, lambda *_step: None, bounces=BounceDetection.REQUIRED)
    assert refused.value.field == "incoming"

    # Only the first verification sent its test message.
    assert server.readers == [USER]

    # Without bounce detection, the incoming server is forgotten.
    assert verify_mail_account(checked_account, PASSWORD, lambda *_step: None).incoming == ""
