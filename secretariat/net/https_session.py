"""Make HTTPS requests that trust the system's certificates. Importing this module loads ``requests``, which is slow."""

from __future__ import annotations

import ssl
from typing import Any
from urllib.parse import urlsplit

from requests import PreparedRequest, Response, Session
from requests.adapters import HTTPAdapter

from secretariat.net.mail_results import MailConnectionError, MailConnectionFault
from secretariat.net.tls import create_tls_context, explain_refused_certificate

TIMEOUT_S = 30.0
"""Timeout per network operation."""


class _SystemTrustAdapter(HTTPAdapter):
    """Verify servers with the system's certificates instead of those of ``certifi``, and never retry."""

    def __init__(self) -> None:
        super().__init__(max_retries=0)
        self._context = create_tls_context()

    def build_connection_pool_key_attributes(self, request: PreparedRequest, verify: Any, cert: Any = None) -> Any:
        host, _pool = super().build_connection_pool_key_attributes(request, verify, cert)
        return host, {"ssl_context": self._context, "cert_reqs": "CERT_REQUIRED"}

    def cert_verify(self, conn: Any, url: Any, verify: Any, cert: Any) -> None:
        """Add no certificate file to the connection: the context does the verification."""

    def send(self, request: PreparedRequest, *args: Any, **options: Any) -> Response:
        return super().send(request, *args, **(options | {"timeout": TIMEOUT_S}))


def create_https_session() -> Session:
    """Create a session that follows the system's proxy settings and refuses unencrypted addresses."""
    session = Session()
    session.adapters.clear()
    session.mount("https://", _SystemTrustAdapter())
    return session


def build_connection_error(error: BaseException, url: str) -> MailConnectionError:
    """Convert the failure of a request to ``url``; for a refused certificate, the reply names its issuer."""
    cause: BaseException | None = error
    while cause is not None and not isinstance(cause, ssl.SSLCertVerificationError):
        cause = cause.__cause__ or cause.__context__
    if cause is None:
        return MailConnectionError(MailConnectionFault.UNREACHABLE)

    address = urlsplit(url)
    reason = explain_refused_certificate(cause, address.hostname or "", address.port or 443)
    return MailConnectionError(MailConnectionFault.UNPROVEN, reason)
