"""Decide who enters lost actions again, record that it is done, and warn of clashing numbers.

See docs/design/sharing.md#missing-actions.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from secretariat.core.errors import OperationCancelledError
from secretariat.core.i18n import _
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.roles import Permission
from secretariat.db.file_lineage_check import hash_name
from secretariat.db.journal_actions import REENTERED_MESSAGE, JournalAction, list_legally_numbered_tables
from secretariat.db.pipeline import EVERY_MODEL, CommitStep, StepKind
from secretariat.db.sharing.missing_actions import MissingActionsReport, acknowledge_reports
from secretariat.db.store import Store
from secretariat.db.unit_of_work import WriteUnit


def select_reports(
    store: Store, reports: Sequence[MissingActionsReport], *, is_own: bool
) -> list[MissingActionsReport]:
    """Reduce reports to the user's own actions, or to those of other people."""
    selected = []
    for report in reports:
        if actions := tuple(action for action in report.actions if _is_own(store, report, action) == is_own):
            selected.append(replace(report, actions=actions))
    return selected


def _is_own(store: Store, report: MissingActionsReport, action: JournalAction) -> bool:
    if report.is_from_other_computer:  # whatever its author enters there will never reach this file
        return True
    if action.workstation == store.workstation:
        return True
    return bool(store.person) and action.actor == store.person  # she may have changed computers


def mark_reentered(store: Store, reports: Sequence[MissingActionsReport]) -> None:
    """Store in the association that these actions were entered again.

    Raises ``ReadOnlyError`` while this computer may not write.
    """
    assert store.file is not None
    store.check_permission(Permission.COMMON)

    keys = [hash_name(action.key) for report in reports for action in report.actions]
    with store.write_upkeep(REENTERED_MESSAGE, entries=keys) as unit:
        unit.is_undoable = False
        unit.journal_entry_id = unit.write_journal()
    acknowledge_reports(store.file, reports)


def _confirm_numbered_documents(unit: WriteUnit) -> None:
    """Ask before an invoice or a tax receipt is issued while somebody else may be giving the same number.

    Raises ``OperationCancelledError`` if the user prefers to wait.
    """
    tables = list_legally_numbered_tables()
    if not any(change.table in tables and change.operation == "insert" for change in unit.row_changes):
        return

    question = ActionQuestion(
        title=_("This number may be given twice"),
        text=_(
            "You chose “Work anyway”. If someone else issues an invoice or a tax receipt meanwhile, two documents will "
            "have the same number. Check with the others first."
        ),
        proposed=_("Issue anyway"),
        alternative=_("Issue later"),
        highlights_alternative=True,
    )
    if chooses_alternative(question):
        raise OperationCancelledError


NUMBER_CONFIRMATION = CommitStep(
    name="application.confirm_numbered_documents",
    kind=StepKind.QUESTION,
    follows=EVERY_MODEL,  # each model says itself whether it is numbered
    run=_confirm_numbered_documents,
)
