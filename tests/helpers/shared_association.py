"""Play volunteers who share a small club, each on a computer of their own."""

from __future__ import annotations

from contextlib import suppress
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat import bootstrap
from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.core.member_kind import MemberKind
from secretariat.core.workstation_settings import Settings
from secretariat.db.sharing.shared_folder import NotPublishedError
from secretariat.features.association.rules import Territory
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.members.commands import NewMemberData, SaveCategory


class Volunteer:
    """Open and close ``file`` with this volunteer's settings folder, which stays the current one afterwards."""

    def __init__(self, name: str, folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        self.settings = Settings(actor=name, seat=name)
        self.file = Path()
        self.app: Application = None  # type: ignore[assignment]
        self._home = folder / name
        self._monkeypatch = monkeypatch

    def __enter__(self) -> Volunteer:
        self.activate()
        return self

    def __exit__(self, *_error: object) -> None:
        with suppress(NotPublishedError):
            self.close()

    def activate(self) -> None:
        self._monkeypatch.setenv("SECRETARIAT_HOME", str(self._home))

    def open(self, *, takes_over: bool = False, file: Path | None = None) -> Application:
        """Open the association, or another file of it, after closing it if it is open."""
        self.close()
        self.app = bootstrap.open_association(file or self.file, self.settings, takes_over=takes_over)
        return self.app

    def refresh(self) -> None:
        self.activate()
        self.app.shared_folder.refresh()

    def close(self) -> None:
        self.activate()
        if self.app is not None:
            self.app.close()


def create_club(file: Path, settings: Settings) -> Path:
    """Create a closed file with one member."""
    app = bootstrap.new_association(file, settings)
    InitialSetup.from_answers("Club", MemberKind.BOTH, 1, Territory.METROPOLE, ()).perform(app)
    category_id = app.members.save_category(SaveCategory(name="Atelier"))
    app.members.add_member(NewMemberData(name="Atelier Durand", category_id=category_id, joined_on=app.today))
    app.close()
    return file


def pay(app: Application, amount: int) -> None:
    party_id = app.overview.rows()[0].id
    app.dues.record_payment(
        RecordPayment(party_id=party_id, paid_on=app.today, amount=Decimal(amount), keep_credit=True)
    )


def list_amounts(app: Application) -> list[Decimal]:
    return sorted(payment.amount for payment in app.dues.payments())
