"""Register what the finance feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date, datetime
from types import ModuleType
from typing import TYPE_CHECKING, Any

from secretariat.features.finance import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands
from secretariat.hookspecs.database import MODELS, NOTICES, UNDO_GUARDS, UNDO_HANDLERS
from secretariat.hookspecs.demo import DEMO_STEPS
from secretariat.hookspecs.people import PERSONAL_DATA
from secretariat.hookspecs.search import SEARCH_SOURCES, SearchEntry

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from secretariat.db.change_journal import RowChange
    from secretariat.db.personal_data import PersonalDataSpec
    from secretariat.db.undo import UndoHandler
    from secretariat.db.unit_of_work import WriteUnit
    from secretariat.demo.context import DemoContext


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.finance import models

    return [models]


@PERSONAL_DATA.implement(FEATURE, order=45)
def _declare_personal_data() -> Iterable[PersonalDataSpec]:
    from secretariat.features.finance.models import PERSONAL_DATA_SPECS

    return PERSONAL_DATA_SPECS


@UNDO_HANDLERS.implement(FEATURE)
def _get_undo_handlers() -> dict[str, UndoHandler]:
    from secretariat.features.finance.invoicing import INVOICES_COUNTER, undo_invoices
    from secretariat.features.finance.service import UNDO_PAYMENT, withdraw_transaction

    return {UNDO_PAYMENT: withdraw_transaction, INVOICES_COUNTER: undo_invoices}


@UNDO_GUARDS.implement(FEATURE)
def _check_replay(unit: WriteUnit, changes: Sequence[RowChange]) -> None:
    from secretariat.features.finance.invoicing import check_invoices_preserved

    check_invoices_preserved(unit, changes)


@NOTICES.implement(FEATURE, order=45)
def _iter_notices(unit: WriteUnit) -> Iterable[str]:
    from secretariat.features.finance.invoicing import build_credit_note_notices

    return build_credit_note_notices(unit)


@SEARCH_SOURCES.implement(FEATURE, order=81)
def _iter_transaction_entries(session: Session, now: datetime, today: date) -> Iterable[SearchEntry]:
    from secretariat.features.finance.search import iter_transaction_entries

    return iter_transaction_entries(session, now, today)


def _add_commands(commands: Any) -> None:
    from secretariat.features.finance.cli import add_commands

    add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("finance",), _add_commands))


@DEMO_STEPS.implement(FEATURE, order=35)
def _create_demo_book(demo: DemoContext) -> None:
    from secretariat.features.finance.demo import create_demo_book

    create_demo_book(demo.app, is_club=False)
