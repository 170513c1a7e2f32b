"""The composition root: settings, language, database, application."""

from __future__ import annotations

import getpass
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from secretariat.application import Application
from secretariat.base.clock import Clock
from secretariat.base.settings import Settings
from secretariat.meetings.register.reads.seen import remember
from secretariat.members.changes.states import begin_day
from secretariat.store.backup import former_files, is_backup
from secretariat.store.store import Store

if TYPE_CHECKING:
    from secretariat.mailing.accounts import Account


def actor_of(settings: Settings) -> str:
    """Who acts on this seat: the name asked at first start, or the computer's account until then."""
    if settings.actor:
        return settings.actor
    try:
        return getpass.getuser()
    except OSError:
        return "?"


def open_association(
    target: str | Path, settings: Settings, *, clock: Clock | None = None, read_only: bool = False
) -> Application:
    """Open an association's file or server; refusals and faults are sentences. A backup is only read."""
    read_only = read_only or is_backup(Path(target))
    store = Store.open(target, clock=clock, actor=actor_of(settings), seat=settings.seat, read_only=read_only)
    application = _seated(store, settings)
    if not read_only:
        others = former_files(store.file) if store.file is not None else None
        if store.was_copy or others is not None:  # one that was only moved, or is new, goes on with this seat's own
            application.outbox.doubt_waiting(but_own=not (store.was_copy or others))
        begin_day(store)
        remember(store)
    return application


def new_association(target: str | Path, settings: Settings, *, clock: Clock | None = None) -> Application:
    """Create an empty association database; the caller then names the association."""
    store = Store.create(target, clock=clock, actor=actor_of(settings), seat=settings.seat)
    return _seated(store, settings)


def _seated(store: Store, settings: Settings) -> Application:
    """The association as it is worked on from this seat."""

    def accounts() -> Sequence[Account]:
        from secretariat.mailing.accounts import kept_accounts

        return kept_accounts(settings)

    store.person = settings.actor
    application = Application(store)
    application.accounts = accounts
    return application
