"""Find the servers of an e-mail address."""

from __future__ import annotations

import logging
import re
import socket
from contextlib import suppress
from dataclasses import replace
from itertools import product

from secretariat.features.mail.accounts import MailAccount, extract_domain
from secretariat.features.mail.rules.smtp import (
    Encryption,
    MailProvider,
    find_provider_by_domain,
    find_provider_by_mx,
)
from secretariat.net.mail_results import MailConnectionError

logger = logging.getLogger(__name__)

_PROBE_TIMEOUT_S = 3.0

_SMTP_TLS_PORT = 465

_SMTP_STARTTLS_PORT = 587


def detect_mail_provider(address: str) -> MailProvider | None:
    """Find an address's mail provider from its domain, its MX records or common server names.

    Returns None if unknown. Only the domain name leaves the computer. May block for seconds.
    """
    domain = extract_domain(address)
    if provider := find_provider_by_domain(domain):
        return provider
    for mx_host in _resolve_mx_hosts(domain):
        if provider := find_provider_by_mx(mx_host):
            return provider
    return _probe_smtp_servers(domain)


def _probe_smtp_servers(domain: str) -> MailProvider | None:
    """Try the usual server names and ports of a domain, and return the first that accepts a connection."""
    for port, name in product((_SMTP_TLS_PORT, _SMTP_STARTTLS_PORT), ("smtp", "mail")):
        server = f"{name}.{domain}"
        try:
            socket.create_connection((server, port), timeout=_PROBE_TIMEOUT_S).close()
        except (OSError, UnicodeError):
            continue
        encryption = Encryption.TLS if port == _SMTP_TLS_PORT else Encryption.STARTTLS
        return MailProvider(name=domain, server=server, port=port, encryption=encryption)
    return None


def _resolve_mx_hosts(domain: str) -> list[str]:
    """Return a domain's MX hosts; empty if the lookup fails."""
    try:
        from dns.exception import DNSException
        from dns.resolver import resolve
    except ImportError:
        return []

    try:
        return [str(record.exchange) for record in resolve(domain, "MX", lifetime=_PROBE_TIMEOUT_S)]
    except (DNSException, OSError):
        logger.info("the mail servers of a domain were not found", exc_info=True)
        return []


def detect_imap_server(account: MailAccount) -> str:
    """Return an account's IMAP server; empty if no candidate has a valid certificate.

    Providers usually name it like the SMTP server, with « imap » for « smtp ».
    """
    domain = extract_domain(account.address)
    candidates = (re.sub(r"^smtp\.", "imap.", account.server), f"imap.{domain}", f"mail.{domain}")
    for server in dict.fromkeys(candidates):
        with suppress(MailConnectionError, UnicodeError), replace(account, incoming=server).create_mailbox("") as box:
            box.connect(_PROBE_TIMEOUT_S)
            return server
    return ""
