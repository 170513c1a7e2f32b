"""Declare what follows an action for tasks and notes."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import Membership, Party
from secretariat.features.tasks import FEATURE
from secretariat.hookspecs.database import effect, notice


@effect(FEATURE, follows=(Membership,))
def flag_tasks_on_death(unit: WriteUnit) -> None:
    from secretariat.features.tasks import mutations

    mutations.flag_tasks_on_death(unit)


@notice(FEATURE, follows=(Party,))
def report_deleted_notes(unit: WriteUnit) -> Iterable[str]:
    from secretariat.features.tasks.mutations import build_notes_notices

    return build_notes_notices(unit)
