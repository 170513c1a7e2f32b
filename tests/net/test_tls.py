"""Test that servers are trusted as the system trusts them, and that a refused certificate is explained."""

from __future__ import annotations

import ssl
from datetime import UTC, datetime
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from secretariat.net import imap_mailbox_reader
from secretariat.net.imap_mailbox_reader import ImapMailbox
from secretariat.net.mail_results import MailConnectionError, MailConnectionFault
from secretariat.net.smtp_client import SmtpConnection
from tests.helpers.mail_server import PASSWORD, USER, MailServer, mail_server

pytestmark = pytest.mark.quick

PEM = serialization.Encoding.PEM


def install_antivirus_certificate(
    server: MailServer, folder: Path, *, name: str = "localhost", last_year: int = 2200
) -> Path:
    """Give the server a certificate from an authority whose constraints are not critical; return the authority."""
    authority_key = ec.generate_private_key(ec.SECP256R1())
    key = ec.generate_private_key(ec.SECP256R1())
    issuer = x509.Name.from_rfc4514_string("CN=Mail Shield Root,O=Antivirus")
    builder = x509.CertificateBuilder().issuer_name(issuer).not_valid_before(datetime(2000, 1, 1, tzinfo=UTC))

    authority = (
        builder.subject_name(issuer)
        .serial_number(1)
        .public_key(authority_key.public_key())
        .not_valid_after(datetime(2200, 1, 1, tzinfo=UTC))
        .add_extension(x509.BasicConstraints(ca=True, path_length=None), critical=False)
        .sign(authority_key, hashes.SHA256())
    )
    certificate = (
        builder.subject_name(x509.Name.from_rfc4514_string(f"CN={name}"))
        .serial_number(2)
        .public_key(key.public_key())
        .not_valid_after(datetime(last_year, 1, 1, tzinfo=UTC))
        .add_extension(x509.SubjectAlternativeName([x509.DNSName(name)]), critical=False)
        .sign(authority_key, hashes.SHA256())
    )

    private = key.private_bytes(PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    (folder / "server.pem").write_bytes(private + certificate.public_bytes(PEM))
    (folder / "authority.pem").write_bytes(authority.public_bytes(PEM))
    server.context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    server.context.load_cert_chain(folder / "server.pem")
    return folder / "authority.pem"


def open_connection(server: MailServer) -> None:
    with SmtpConnection(
        "localhost", server.port, is_wrapped=server.is_wrapped, username=USER, password=PASSWORD
    ) as connection:
        connection.open()


@pytest.mark.parametrize("is_wrapped", [True, False])
def test_an_antivirus_authority_is_named_until_the_system_trusts_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, is_wrapped: bool
) -> None:
    with mail_server(is_wrapped=is_wrapped) as server:
        authority = install_antivirus_certificate(server, tmp_path)
        with pytest.raises(MailConnectionError) as refused:
            open_connection(server)
        assert refused.value.fault is MailConnectionFault.UNPROVEN
        assert "Mail Shield Root, Antivirus" in refused.value.reply

        monkeypatch.setenv("SSL_CERT_FILE", str(authority))
        open_connection(server)


@pytest.mark.parametrize(
    ("name", "last_year", "reason"), [("localhost", 2001, "expiré"), ("mail.autre.example", 2200, "mail.autre.example")]
)
def test_an_expired_certificate_or_one_for_another_name_is_refused_with_its_reason(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, name: str, last_year: int, reason: str
) -> None:
    with mail_server() as server:
        authority = install_antivirus_certificate(server, tmp_path, name=name, last_year=last_year)
        monkeypatch.setenv("SSL_CERT_FILE", str(authority))
        monkeypatch.setattr(imap_mailbox_reader, "PORT", server.port)

        with pytest.raises(MailConnectionError) as sending:
            open_connection(server)
        with pytest.raises(MailConnectionError) as reading:
            ImapMailbox("localhost", username=USER, password=PASSWORD).open()

    assert reason in sending.value.reply
    assert "Mail Shield Root" in sending.value.reply
    assert reading.value.reply == sending.value.reply
