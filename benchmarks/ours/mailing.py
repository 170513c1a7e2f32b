"""Our side of a mailing: what the desk does when « Envoyer » is pressed, then the postman without his pauses."""

from __future__ import annotations

import time
from collections.abc import Callable

from benchmarks.measure import peak_mib, resident_mib
from secretariat.application import Application
from secretariat.application.post import Postman
from secretariat.base.collector import spare_loaded
from secretariat.base.servers import keep_password
from secretariat.base.settings import Settings
from secretariat.bootstrap import open_association
from secretariat.members.rules import Channel
from tests.helpers.mail_server import PASSWORD, USER
from tests.services.mail_sample import account_at


def send(file: str, port: int) -> tuple[int, float]:
    """Convene everybody who has an address, in a program that is open; the messages that a server took, the seconds."""
    found = account_at(port)
    keep_password(found.place, PASSWORD)
    Postman.pace_s = 0.0
    app = open_association(file, Settings())
    app.accounts = lambda: (found,)
    app.load()
    spare_loaded()  # as the window does
    start = time.perf_counter()
    _convene(app, found.address)
    sent = int(app.deliver().sent)
    seconds = time.perf_counter() - start
    app.store.close()
    return sent, seconds


def write(file: str) -> tuple[float, float]:
    """What writing to everybody adds to the memory of a desk that lists them, and the peak of the process, in MiB."""
    before: list[float] = []
    app = open_association(file, Settings())
    _convene(app, USER, when_listed=lambda: before.append(resident_mib()))
    most = peak_mib()
    app.store.close()
    return most - before[0], most


def _convene(app: Application, sender: str, when_listed: Callable[[], object] = bool) -> None:
    """Read who is convened, and give the convocations of all who have an address to the outbox."""
    text = app.meetings.convocation_letters(app.meetings.find(app.next_assembly_reference()))
    chosen = {each.party_id: (Channel.EMAIL,) for each in text.addressees if each.email and each.aside is None}
    keys = [each.key for each in text.enclosures if each.is_own and each.is_on]  # no card: the baseline has none
    when_listed()
    app.write_out(text, chosen, enclosures=keys, sender=sender, held_s=0)
