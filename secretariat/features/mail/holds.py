"""Decide which queued e-mails wait for a person: those of another computer, and those that the clock puts in doubt."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import Any

from sqlalchemy import Boolean, bindparam, select
from sqlalchemy.orm import Session

from secretariat.db.store import Store
from secretariat.features.mail.models import Message
from secretariat.features.mail.rows import MailingRow
from secretariat.features.mail.rules.message_states import QUEUED_STATES, HoldReason

CLOCK_TOLERANCE = timedelta(hours=1)
# A clock that is ahead cannot be told from a long absence, so both lead to the same question.
_MAX_WAIT = timedelta(days=14)

_IS_ELSEWHERE = bindparam("is_shared", type_=Boolean()) & (Message.workstation != bindparam("this_workstation"))
IS_HELD = (
    _IS_ELSEWHERE
    | ~Message.state_at.between(bindparam("earliest"), bindparam("latest"))
    | (Message.reply == HoldReason.DATE.value)
)
"""The SQL condition for a queued e-mail that must not leave by itself; see :func:`build_hold_parameters`."""


def build_hold_parameters(store: Store) -> dict[str, Any]:
    """Return the parameters of a statement that uses ``IS_HELD``."""
    now = store.clock.now()
    return {
        "is_shared": store.is_shared,
        "this_workstation": store.workstation,
        "earliest": now - _MAX_WAIT,
        "latest": now + CLOCK_TOLERANCE,
    }


def add_holds(session: Session, store: Store, mailings: tuple[MailingRow, ...]) -> tuple[MailingRow, ...]:
    """Complete the mailings with why their e-mails are held. The risk of sending twice comes first."""
    if not any(row.count(QUEUED_STATES) for row in mailings):
        return mailings

    parameters = build_hold_parameters(store)
    queued = select(Message.mailing_id).distinct().where(Message.state.in_(QUEUED_STATES))
    holds = dict.fromkeys(session.scalars(queued.where(IS_HELD), parameters), HoldReason.DATE)
    if holds:
        holds |= dict.fromkeys(session.scalars(queued.where(_IS_ELSEWHERE), parameters), HoldReason.ELSEWHERE)
    return tuple(replace(row, hold=holds.get(row.id)) for row in mailings)
