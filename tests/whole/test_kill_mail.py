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
from secretariat.application.post import Postman
from secretariat.base import servers
from secretariat.base.clock import FixedClock, SystemClock
from secretariat.mailing.accounts import Account
from secretariat.mailing.rules import MessageState
from secretariat.store.store import Store
from tests.helpers.at_work import PROCESSES
from tests.helpers.mail_server import CERTIFICATE, PASSWORD, Behaviour, mail_server
from tests.helpers.proofs import rounds, takes_its_time
from tests.services.mail_sample import account, company, founded, states, take, to

KILLED = rounds(6, 200)
READERS = 8
STEPS = 5 + 4 * READERS  # what a server says while it takes them all
BETWEEN_S = 0.02  # from one of them to the next
pytestmark = [pytest.mark.slow, takes_its_time]


def _seat(file: Path, found: Account, at: datetime) -> Application:
    """The program as it sends without a pause between messages."""
    os.environ |= {"SSL_CERT_FILE": str(CERTIFICATE), "PYTHON_KEYRING_BACKEND": "keyring.backends.null.Keyring"}
    servers.keep_password(found.place, PASSWORD)
    Postman.pace_s = 0.0
    app = Application(Store.open(file, clock=FixedClock(at)))
    app.accounts = lambda: (found,)
    return app


def _deliver(file: Path, found: Account, at: datetime) -> None:
    _seat(file, found, at).deliver()


def test_a_program_killed_while_it_sends_writes_to_nobody_twice_and_forgets_nobody(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name in ("SSL_CERT_FILE", "PYTHON_KEYRING_BACKEND"):
        monkeypatch.setenv(name, "")
    monkeypatch.setattr(Postman, "pace_s", 0.0)
    file, chance, now = tmp_path / "amis.secretariat", random.Random(20261223), SystemClock().now()
    Store.create(file).close()
    with mail_server() as server:
        app = _seat(file, account(server), now)
        founded(app)
        names = [f"lecteur-{rank}" for rank in range(READERS)]
        ids = {name: company(app, name, f"{name}@asso.example") for name in names}
        mailings = []
        for killed in range(KILLED):
            addresses = {name: f"{name}.{killed}@asso.example" for name in names}
            mailings.append(take(app, *(to(ids[name], name, address) for name, address in addresses.items())))
            now += timedelta(hours=1)
            until = server.said + chance.randrange(STEPS)
            program = PROCESSES.Process(target=_deliver, args=(file, account(server), now), daemon=True)
            program.start()
            while server.said <= until and program.is_alive():
                threading.Event().wait(0.001)
            threading.Event().wait(chance.uniform(0, BETWEEN_S))
            program.kill()
            program.join()
        app.store.close()
        app = _seat(file, account(server), now + timedelta(hours=1))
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
        assert app.store.integrity() == "ok"
        app.store.close()
    print(f"{KILLED} killed while sending: {dict(became)}, nobody was written to twice")


def test_a_line_that_is_cut_again_and_again_writes_to_nobody_twice_and_forgets_nobody(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name in ("SSL_CERT_FILE", "PYTHON_KEYRING_BACKEND"):
        monkeypatch.setenv(name, "")
    monkeypatch.setattr(Postman, "pace_s", 0.0)
    file, now, count = tmp_path / "amis.secretariat", SystemClock().now(), 3 * KILLED
    cuts = random.Random(20261226).sample(range(count), KILLED)
    Store.create(file).close()
    with mail_server(Behaviour(cuts_in_text=frozenset(cuts[::2]), cuts_before_answer=frozenset(cuts[1::2]))) as server:
        app = _seat(file, account(server), now)
        founded(app)
        mailing = take(app, *(to(0, f"{rank}", f"{rank}@asso.example") for rank in range(count)))
        app.deliver()
        app.store.close()
        app = _seat(file, account(server), now + timedelta(days=1))
        app.deliver()
        had, found = Counter(server.readers), states(app.outbox.messages(mailing))
        app.store.close()
    assert max(had.values()) == 1
    assert all(state == MessageState.UNCERTAIN or had[f"{name}@asso.example"] == 1 for name, state in found.items())
    assert Counter(found.values()) == {MessageState.ACCEPTED: count - KILLED, MessageState.UNCERTAIN: KILLED}
    print(f"{KILLED} cuts while sending: {dict(Counter(found.values()))}, nobody was written to twice")
