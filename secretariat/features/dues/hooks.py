"""Register what the dues feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from types import ModuleType
from typing import TYPE_CHECKING, Any

from secretariat.features.dues import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands
from secretariat.hookspecs.database import COMMIT_VALIDATORS, MODELS, NOTICES, UNDO_GUARDS, UNDO_HANDLERS
from secretariat.hookspecs.demo import DEMO_STEPS

if TYPE_CHECKING:
    from secretariat.db.change_journal import RowChange
    from secretariat.db.undo import UndoHandler
    from secretariat.db.unit_of_work import WriteUnit
    from secretariat.demo.context import DemoContext


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.dues import models

    return [models]


@COMMIT_VALIDATORS.implement(FEATURE)
def _validate_commit(unit: WriteUnit) -> None:
    from secretariat.features.dues.commit_hooks import check_no_duplicate_due

    check_no_duplicate_due(unit)


@NOTICES.implement(FEATURE, order=50)
def _iter_notices(unit: WriteUnit) -> Iterator[str]:
    from secretariat.features.dues.commit_hooks import build_dues_notices

    yield from build_dues_notices(unit)


@UNDO_HANDLERS.implement(FEATURE)
def _get_undo_handlers() -> dict[str, UndoHandler]:
    from secretariat.features.dues.service.deposit_slips_and_batches import DEPOSIT_SLIP_COUNTER, cancel_deposit_slip
    from secretariat.features.dues.service.invoices import INVOICES_COUNTER, undo_invoices
    from secretariat.features.dues.service.payments import PAYMENTS_COUNTER, undo_payments

    return {PAYMENTS_COUNTER: undo_payments, DEPOSIT_SLIP_COUNTER: cancel_deposit_slip, INVOICES_COUNTER: undo_invoices}


@UNDO_GUARDS.implement(FEATURE)
def _check_replay(unit: WriteUnit, changes: Sequence[RowChange]) -> None:
    from secretariat.features.dues.service.invoices import check_invoices_preserved

    check_invoices_preserved(unit, changes)


def _add_commands(commands: Any) -> None:
    from secretariat.features.dues.cli import deposit_slips, dues, letters, payments, scales_and_headcounts

    dues.add_commands(commands)
    scales_and_headcounts.add_commands(commands)
    payments.add_commands(commands)
    deposit_slips.add_commands(commands)
    letters.add_commands(commands)


CLI_COMMANDS.add(
    FEATURE,
    CliCommands(
        ("debts", "dues", "scales", "headcounts", "payments", "slips", "calls", "reminders", "receipts"), _add_commands
    ),
    order=20,
)


@DEMO_STEPS.implement(FEATURE, order=30)
def _create_demo_dues(demo: DemoContext) -> None:
    from secretariat.features.dues.demo import create_demo_dues, create_demo_scale

    scale_id = create_demo_scale(demo.app, demo.profile, demo.categories, demo.today)
    create_demo_dues(demo.app, demo.random, demo.profile, scale_id, demo.today, demo.progress)
