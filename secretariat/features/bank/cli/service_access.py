"""Reach the bank service from a command."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.features.bank.service import BankService


def get_bank_service(app: Application) -> BankService:
    from secretariat.features.bank.service import BankService  # --help must not load the database

    return app.service(BankService)
