"""Test that a malformed server name gives an ordinary error."""

import pytest

from secretariat.core.errors import UserError
from secretariat.db.store import Store
from secretariat.net.imap_mailbox_reader import ImapMailbox
from secretariat.net.mail_results import MailConnectionError, MailConnectionFault
from secretariat.net.smtp_client import SmtpConnection

pytestmark = [pytest.mark.quick, pytest.mark.parametrize("host", ["serveur..example.org", "x" * 64])]


def test_a_mail_server_with_a_malformed_name_is_unreachable(host: str) -> None:
    outgoing = SmtpConnection(host, 465, is_wrapped=True, username="marie", password="secret")
    incoming = ImapMailbox(host, username="marie", password="secret")
    for server in (outgoing, incoming):
        with pytest.raises(MailConnectionError) as refusal:
            server.connect()
        assert refusal.value.fault is MailConnectionFault.UNREACHABLE


def test_a_database_server_with_a_malformed_name_is_refused(host: str) -> None:
    pytest.importorskip("psycopg")
    with pytest.raises(UserError, match="pas valide"):
        Store.open(f"postgresql://marie@{host}/club")
