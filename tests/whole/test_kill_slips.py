"""``kill -9`` while cheques are typed, slipped and unslipped: no gap, no double, no half."""

from __future__ import annotations

import random
from decimal import Decimal
from itertools import count
from multiprocessing.connection import Connection
from pathlib import Path
from uuid import uuid4

from secretariat.application import Application
from secretariat.dues.commands import RecordPayment
from secretariat.dues.rules import PaymentMethod
from secretariat.store.store import Store
from tests.helpers.at_work import PROCESSES
from tests.helpers.proofs import rounds, takes_its_time
from tests.services.dues_sample import prepare

KILLED = rounds(4, 200)
pytestmark = takes_its_time


def _work(file: Path, line: Connection) -> None:
    """Tell the number of each slip once it is made."""
    app = Application(Store.open(file, seat="seat-1"))
    for turn in count():
        name = uuid4().hex
        app.dues.record_payment(
            RecordPayment(payer=name, paid_on=app.today, amount=Decimal(turn + 1), method=PaymentMethod.CHEQUE)
        )
        slip = app.dues.make_slip(app.dues.waiting_cheques().ids)
        line.send(slip.number)
        if turn % 8 < 7:
            app.dues.undo_slip(slip.id)


def test_whenever_the_program_is_killed_each_slip_is_whole_and_no_number_is_missing(tmp_path: Path) -> None:
    file, chance, told = tmp_path / "slips.secretariat", random.Random(26), set[str]()
    app = Application(Store.create(file))
    prepare(app)
    app.store.close()
    for killed in range(KILLED):
        line, theirs = PROCESSES.Pipe()
        process = PROCESSES.Process(target=_work, args=(file, theirs), daemon=True)
        process.start()
        theirs.close()
        told.update(line.recv() for _slip in range(chance.randint(1, 10)))
        process.join(chance.random() / 20)
        assert process.is_alive(), "it ended by itself"
        process.kill()
        process.join()
        app = Application(Store.open(file))
        slips, payments, waiting = app.dues.slips(), app.dues.payments(), app.dues.waiting_cheques()
        assert app.store.integrity() == "ok"
        app.store.close()
        assert told <= {slip.number for slip in slips}, f"killed in round {killed}"
        for numbered in (slips, payments):
            assert sorted(int(each.number.rpartition("-")[2]) for each in numbered) == [*range(1, len(numbered) + 1)]
        for slip in slips:
            amounts = [each.amount for each in payments if each.slip_id == slip.id]
            assert (len(amounts), sum(amounts)) == ((0, 0) if slip.cancelled_on else (slip.cheque_count, slip.total))
        assert set(waiting.ids) == {each.id for each in payments if each.slip_id is None}
