"""Killed or cut while it sends: each reader has one message, or is shown as uncertain; nobody ever has two."""

from __future__ import annotations

import os
import random
import threading
from collections import Counter
from datetime import datetime, timedelta
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core import credentials
from secretariat.core.clock import FixedClock, SystemClock
from secretariat.db.store import Store
from secretariat.features.mail.accounts import MailAccount
from secretariat.features.mail.rules.message_states import MessageState
from secretariat.features.mail.sender import MailSender
from tests.helpers.mail_server import CERTIFICATE, PASSWORD, SmtpBehaviour, mail_server
from tests.helpers.services.mail_sample import (
    account,
    add_association,
    add_recipient,
    build_email,
    queue_messages,
    states,
)
from tests.helpers.stress_rounds import long_timeout, rounds
from tests.helpers.writer_process import PROCESSES

KILLED = rounds(6, 200)
READERS = 8
STEPS = 5 + 4 * READERS  # what a server says while it takes them all
BETWEEN_S = 0.02  # from one of them to the next
pytestmark = [pytest.mark.release, long_timeout]


def _open_workstation(file: Path, mail_account: MailAccount, at: datetime) -> Application:
    """Open the application with a mail account and no delay between messages."""
    os.environ |= {"SSL_CERT_FILE": str(CERTIFICATE), "PYTHON_KEYRING_BACKEND": "keyring.backends.null.Keyring"}
    credentials.save_password(mail_account.keyring_key, PASSWORD)
    MailSender.pace_s = 0.0
    app = Application(Store.open(file, clock=FixedClock(at)))
    app.accounts = lambda: (mail_account,)
    return app


def _deliver(file: Path, mail_account: MailAccount, at: datetime) -> None:
    _open_workstation(file, mail_account, at).deliver()


def test_a_program_killed_while_it_sends_writes_to_nobody_twice_and_forgets_nobody(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name in ("SSL_CERT_FILE", "PYTHON_KEYRING_BACKEND"):
        monkeypatch.setenv(name, "")
    monkeypatch.setattr(MailSender, "pace_s", 0.0)
    file = tmp_path / "amis.secretariat"
    chance = random.Random(20261223)
    now = SystemClock().now()
    Store.create(file).close()
    with mail_server() as server:
        app = _open_workstation(file, account(server), now)
        add_association(app)
        names = [f"lecteur-{rank}" for rank in range(READERS)]
        ids = {name: add_recipient(app, name, f"{name}@asso.example") for name in names}
        mailings = []
        for killed in range(KILLED):
            addresses = {name: f"{name}.{killed}@asso.example" for name in names}
            mailings.append(
                queue_messages(app, *(build_email(ids[name], name, address) for name, address in addresses.items()))
            )
            now += timedelta(hours=1)
            until = server.reply_count + chance.randrange(STEPS)
            program = PROCESSES.Process(target=_deliver, args=(file, account(server), now), daemon=True)
            program.start()
            while server.reply_count <= until and program.is_alive():
                threading.Event().wait(0.001)
            threading.Event().wait(chance.uniform(0, BETWEEN_S))
            program.kill()
            program.join()
        app.store.close()
        app = _open_workstation(file, account(server), now + timedelta(hours=1))
        app.deliver()
        had = Counter(server.readers)
        assert max(had.values()) == 1
        became = Counter[str]()
        for killed, mailing in enumerate(mailings):
            for name, state in states(app.outbox.messages(mailing)).items():
                became[state] += 1
                assert state in (MessageState.ACCEPTED, MessageState.UNCERTAIN)
                assert state == MessageState.UNCERTAIN or had[f"{name}.{killed}@asso.example"] == 1
        assert became[MessageState.UNCERTAIN] <= KILLED
        assert app.store.check_integrity() == "ok"
        app.store.close()
    print(f"{KILLED} killed while sending: {dict(became)}, nobody was written to twice")


def test_a_line_that_is_cut_again_and_again_writes_to_nobody_twice_and_forgets_nobody(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name in ("SSL_CERT_FILE", "PYTHON_KEYRING_BACKEND"):
        monkeypatch.setenv(name, "")
    monkeypatch.setattr(MailSender, "pace_s", 0.0)
    file = tmp_path / "amis.secretariat"
    now = SystemClock().now()
    count = 3 * KILLED
    cuts = random.Random(20261226).sample(range(count), KILLED)
    Store.create(file).close()
    with mail_server(
        SmtpBehaviour(cuts_in_text=frozenset(cuts[::2]), cuts_before_answer=frozenset(cuts[1::2]))
    ) as server:
        app = _open_workstation(file, account(server), now)
        add_association(app)
        mailing = queue_messages(app, *(build_email(0, f"{rank}", f"{rank}@asso.example") for rank in range(count)))
        app.deliver()
        app.store.close()
        app = _open_workstation(file, account(server), now + timedelta(days=1))
        app.deliver()
        had = Counter(server.readers)
        message_states = states(app.outbox.messages(mailing))
        app.store.close()
    assert max(had.values()) == 1
    assert all(
        state == MessageState.UNCERTAIN or had[f"{name}@asso.example"] == 1 for name, state in message_states.items()
    )
    assert Counter(message_states.values()) == {MessageState.ACCEPTED: count - KILLED, MessageState.UNCERTAIN: KILLED}
    print(f"{KILLED} cuts while sending: {dict(Counter(message_states.values()))}, nobody was written to twice")
