"""Verify servers against the certificates that the operating system trusts, and explain a refusal."""

from __future__ import annotations

import os
import smtplib
import socket
import ssl
from contextlib import closing
from typing import TYPE_CHECKING

from secretariat.core.i18n import _

if TYPE_CHECKING:
    from cryptography.x509 import Name

EHLO_HOSTNAME = "[127.0.0.1]"  # hides this computer's name and address
_TIMEOUT_S = 10.0
_MAX_NAME_LENGTH = 80
# ``verify_code`` values of OpenSSL, Windows and macOS.
_OUT_OF_DATE_CODES = (9, 10, 0x800B0101, -67818, -67819)
_WRONG_NAME_CODES = (62, 64, 0x800B010F, -67602)


def create_tls_context() -> ssl.SSLContext:
    """Create the context of an outgoing connection; it checks the server's chain of certificates and its name.

    Unlike the default context of Python 3.13, it accepts the imperfect authorities that an antivirus or a company
    proxy installs in the system.
    """
    import truststore

    context = truststore.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    if os.environ.get("SSL_CERT_FILE"):  # on Windows and macOS, truststore does not read this variable
        context.set_default_verify_paths()
    return context


def explain_refused_certificate(
    error: ssl.SSLCertVerificationError, host: str, port: int, *, uses_starttls: bool = False
) -> str:
    """Return sentences that say why a server's certificate was refused and who issued it; empty if unknown.

    Connects again to read the certificate, and sends nothing over that unverified connection.
    """
    from cryptography import x509

    try:
        certificate = x509.load_der_x509_certificate(_fetch_certificate(host, port, uses_starttls=uses_starttls))
        issuer = _format_name(certificate.issuer)
    except (OSError, ValueError, x509.InvalidVersion):
        return ""

    code = getattr(error, "verify_code", None)
    if code in _OUT_OF_DATE_CODES:
        return _(
            "Its certificate, issued by “{issuer}”, has expired or is not valid yet. Check this computer’s date.",
            issuer=issuer,
        )
    if code in _WRONG_NAME_CODES:
        return _(
            "Its certificate, issued by “{issuer}”, is for another name: “{name}”. Check the name of the server.",
            issuer=issuer,
            name=_format_name(certificate.subject),
        )
    return _(
        "Its certificate is issued by “{issuer}”, which this computer does not trust. "
        "If that is your antivirus, turn off its e-mail scanning.",
        issuer=issuer,
    )


def _fetch_certificate(host: str, port: int, *, uses_starttls: bool) -> bytes:
    """Return a server's certificate in DER form, without verifying it. Raises ``OSError``."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE

    if uses_starttls:
        with closing(smtplib.SMTP(host, port, local_hostname=EHLO_HOSTNAME, timeout=_TIMEOUT_S)) as smtp:
            smtp.starttls(context=context)
            assert isinstance(smtp.sock, ssl.SSLSocket)
            return smtp.sock.getpeercert(binary_form=True) or b""

    with (
        socket.create_connection((host, port), _TIMEOUT_S) as plain,
        context.wrap_socket(plain, server_hostname=host) as encrypted,
    ):
        return encrypted.getpeercert(binary_form=True) or b""


def _format_name(name: Name) -> str:
    """Return a certificate's common name and organisation, cleaned because a stranger wrote them."""
    from cryptography.x509 import NameOID

    oids = (NameOID.COMMON_NAME, NameOID.ORGANIZATION_NAME)
    parts = dict.fromkeys(str(attribute.value) for oid in oids for attribute in name.get_attributes_for_oid(oid))
    text = ", ".join(parts) or name.rfc4514_string()
    return "".join(filter(str.isprintable, text))[:_MAX_NAME_LENGTH]
