"""Register what the bank feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.core.routes import BankLinesRoute
from secretariat.features.bank import FEATURE
from secretariat.features.closing.hookspecs import BALANCE_CHECKS
from secretariat.features.dues.hookspecs import PROBABLE_PAYMENTS, UNMATCHED_DEPOSITS
from secretariat.hookspecs.cli import CLI_COMMANDS, ONLINE_PAYMENT_COMMANDS, CliCommands, Subparsers
from secretariat.hookspecs.database import UNDO_GUARDS
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand
from secretariat.hookspecs.window import ONLINE_PAYMENT_DIALOGS, PAGES, PageSpec, Tab

if TYPE_CHECKING:
    from argparse import Namespace
    from collections.abc import Callable
    from pathlib import Path

    from PySide6.QtWidgets import QWidget
    from sqlalchemy.orm import Session

    from secretariat.application import Application
    from secretariat.db.change_journal import RowChange
    from secretariat.db.unit_of_work import WriteUnit
    from secretariat.features.closing.rows import ClosingIssue
    from secretariat.features.ledger.rules.periods import AccountingPeriod
    from secretariat.ui.context import UiContext
    from secretariat.ui.page_base import Page


@UNDO_GUARDS.implement(FEATURE)
def _check_replay(unit: WriteUnit, changes: Sequence[RowChange]) -> None:
    from secretariat.features.bank.statement_removal import check_no_shared_lines

    check_no_shared_lines(unit, changes)


@PROBABLE_PAYMENTS.implement(FEATURE)
def _load_probable_payments(session: Session) -> dict[int, date]:
    from secretariat.features.bank.queries.reconciliation_lines import load_probable_payment_dates

    return load_probable_payment_dates(session)


@UNMATCHED_DEPOSITS.implement(FEATURE)
def _load_deposit_dates(session: Session, since: date) -> list[date]:
    from secretariat.features.bank.queries.reconciliation_lines import load_unmatched_deposit_dates

    return load_unmatched_deposit_dates(session, since)


@BALANCE_CHECKS.implement(FEATURE)
def _find_balance_issues(session: Session, span: AccountingPeriod, today: date) -> list[ClosingIssue]:
    from secretariat.features.bank.queries.closing_checks import find_bank_issues

    return find_bank_issues(session, span, today)


def _add_commands(commands: Subparsers) -> None:
    from secretariat.features.bank.cli import statements

    statements.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("bank",), _add_commands, Tab.ACCOUNTS))


@ONLINE_PAYMENT_COMMANDS.implement(FEATURE)
def _import_online_payments(app: Application, source: Path, arguments: Namespace) -> None:
    from secretariat.features.bank.cli.statements import import_online_payments

    import_online_payments(app, source, arguments)


@ONLINE_PAYMENT_DIALOGS.implement(FEATURE)
def _open_online_payments(window: QWidget, context: UiContext, file: Path | None) -> None:
    from secretariat.features.bank.ui.online_payments_dialog import open_online_payments

    open_online_payments(window, context, file)


def _count_unmatched_lines(app: Application) -> int:
    from secretariat.features.bank.service import BankService

    return len(app.service(BankService).unmatched_dates())


def _load_page() -> Callable[[UiContext], Page]:
    from secretariat.features.bank.ui.reconciliation_view import BankView

    return BankView


PAGES.add(
    FEATURE,
    PageSpec(
        key="bank",
        tab=Tab.ACCOUNTS,
        label=N_("Bank"),
        routes=(BankLinesRoute,),
        load=_load_page,
        count=_count_unmatched_lines,
    ),
    order=30,
)


@PALETTE_COMMANDS.implement(FEATURE, order=29)  # before the balances, which « banque » finds too
def _list_palette_commands() -> list[PaletteCommand]:
    return [
        PaletteCommand(
            title=N_("Bank statement"),
            keywords=N_("statements import match matching HelloAsso"),
            icon="bank",
            route=BankLinesRoute(),
        )
    ]
