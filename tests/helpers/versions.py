"""Build diverged versions of a small association, on computers that each have their own data folder."""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from decimal import Decimal
from pathlib import Path
from unittest.mock import patch

from secretariat.application import Application
from secretariat.bootstrap import open_association
from secretariat.core.workstation_settings import Settings
from secretariat.features.dues.commands import RecordPayment
from tests.helpers.cli.runner import Run


def create_small_association(run: Run, folder: Path) -> Path:
    """Create ``asso.secretariat`` with one member, in a new folder."""
    folder.mkdir()
    file = folder / "asso.secretariat"
    members = folder.parent / "members.csv"
    members.write_text("Raison sociale\nAtelier Un\n", encoding="utf-8")
    assert run("new", file, "--name", "Essai").code == run("--db", file, "members", "import", members).code == 0
    return file


def open_as(name: str, file: Path, *, takes_over: bool = False) -> Application:
    return open_association(file, Settings(actor=name, seat=name.lower()), takes_over=takes_over)


def pay(app: Application, amount: int) -> None:
    today = app.clock.today(str(app.zone))
    app.dues.record_payment(RecordPayment(party_id=1, paid_on=today, amount=Decimal(amount), keep_credit=True))


def pay_and_close(name: str, file: Path, *amounts: int) -> None:
    app = open_as(name, file)
    for amount in amounts:
        pay(app, amount)
    app.close()


@contextmanager
def on_other_computer() -> Iterator[None]:
    home = f"{os.environ['SECRETARIAT_HOME']}-other"
    with patch.dict(os.environ, SECRETARIAT_HOME=home), patch("platform.node", lambda: "other"):
        yield


def make_colleague_version(file: Path, *amounts: int) -> Path:
    """Return a copy of a closed file, in another folder, in which Paul recorded payments on his computer."""
    copy = Path(shutil.copy(file, file.parent.parent / "paul.secretariat"))
    with on_other_computer():
        pay_and_close("Paul", copy, *amounts)
    return copy
