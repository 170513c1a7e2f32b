"""Wire the settings, language, database and application together (the composition root)."""

from __future__ import annotations

import getpass
from functools import partial
from pathlib import Path

from secretariat.application import Application
from secretariat.application.collisions import NUMBER_CONFIRMATION
from secretariat.application.folder_following import follow_shared_folder, release_shared_folder_if_reader
from secretariat.core.clock import Clock, SystemClock
from secretariat.core.i18n import N_, _
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.server_address import format_recent_target
from secretariat.core.user_dirs import cache_folder
from secretariat.core.workstation_settings import Settings
from secretariat.db.backups.backup import find_other_database_files, is_backup
from secretariat.db.engines import is_server
from secretariat.db.errors import ReadOnlyError
from secretariat.db.file_checks import read_file_revision
from secretariat.db.file_encryption import confirm_file_protection
from secretariat.db.key_history import remember_file_key
from secretariat.db.migrate import list_revisions
from secretariat.db.sharing.joining_questions import ONLY_A_COPY_MESSAGE, STRAY_COPY_MESSAGE, FolderDeclinedError
from secretariat.db.sharing.seen_actions import keep_backups_of_other_computers
from secretariat.db.sharing.shared_folder import SharedFolder
from secretariat.db.sharing.sharing_links import (
    announce_due_departure,
    find_shared_original,
    has_stopped_sharing,
    list_links,
    resolve_link,
)
from secretariat.db.sharing.sharing_mark import is_marked_shared, update_sharing_mark
from secretariat.db.store import Store
from secretariat.features.meetings.minutes.fingerprint_log import record_latest_fingerprint
from secretariat.features.members.mutations.membership_states import apply_scheduled_states


def get_actor_name(settings: Settings) -> str:
    """Return the user name entered at first start, falling back to the operating system's login."""
    if settings.actor:
        return settings.actor
    try:
        return getpass.getuser()
    except OSError:
        return "?"


def open_association(
    target: str | Path,
    settings: Settings,
    *,
    clock: Clock | None = None,
    read_only: bool = False,
    takes_over: bool = False,
    leaves_sharing: bool = False,
) -> Application:
    """Open an association's database file or server. A backup is always opened read-only.

    A shared copy is not opened itself: this computer's file is brought up to date and opened. It can only be read while
    someone else is working, unless ``takes_over``. For a copy that was taken out of its shared folder, asks whether to
    go on alone, unless ``leaves_sharing``. For a folder that this computer does not use, asks whether to use it, and
    otherwise only reads its file. Errors carry a message meant for the user.
    """
    read_only = read_only or is_backup(Path(target))
    shared = None
    refusal = None
    if read_only and not is_server(target):
        refusal = _find_older_file_refusal(Path(target))
    elif not is_server(target):
        try:
            shared = _prepare_file(Path(target), settings, clock, takes_over)
        except FolderDeclinedError as error:
            refusal = error
        if shared is None and refusal is None:
            refusal = _find_stray_copy_refusal(Path(target), settings, leaves_sharing=leaves_sharing)

    try:
        store = Store.open(
            shared.local_file if shared else target,
            clock=clock,
            actor=get_actor_name(settings),
            workstation=settings.seat,
            read_only=read_only,
            takes_over=takes_over,
            refusal=refusal,
        )
    except BaseException:
        if shared is not None:
            shared.close()
        raise

    store.is_shared = any(link.local_file == store.target for link in list_links())
    application = _build_application(store, settings)

    if shared is not None:
        application.shared_folder = shared
        follow_shared_folder(store, shared)
    if takes_over:
        store.pipeline.add(NUMBER_CONFIRMATION)
    if server := settings.moved_files.get(store.target):
        store.read_only_error = ReadOnlyError(
            N_("You can only read this old file: the association was moved to {server}."),
            server=format_recent_target(server),
        )

    # A shared folder reports the others' work by itself, and whoever left it has given that work up.
    is_worked_in_alone = store.read_only_error is None and not store.is_shared
    if is_worked_in_alone and store.file is not None and not store.file.is_relative_to(cache_folder()):
        keep_backups_of_other_computers(store.file, store.workstation)

    # Catching up writes to the association, so it waits for a user who may write, and for a plausible date.
    if clock is None:
        store.date_guard.watch()
    catch_up = partial(store.date_guard.run_when_plausible, lambda: _catch_up(application, shared))
    application.users.recognise(settings, catch_up=catch_up)
    if shared is not None:
        release_shared_folder_if_reader(store, shared)
    return application


def _catch_up(application: Application, shared: SharedFolder | None) -> None:
    """Bring the association up to date with what happened while it was closed."""
    _mark_doubtful_mail(application, shared)
    application.recover_sent_mail()
    if shared is not None:
        shared.update_link(has_diverged=False)

    apply_scheduled_states(application.store)
    record_latest_fingerprint(application.store)
    if update_sharing_mark(application.store, is_shared=shared is not None) and shared is not None:
        shared.publish()


def _mark_doubtful_mail(application: Application, shared: SharedFolder | None) -> None:
    """Mark as uncertain the queued e-mails that another copy of the association may have sent already."""
    store = application.store
    other_files = None  # stays None for a file that this workstation has backed up before
    if store.file is not None and shared is None:
        other_files = find_other_database_files(store.file)
    is_new_here = other_files is not None
    is_behind = store.was_copy or (shared is not None and shared.link.has_diverged)

    if is_behind or other_files:
        application.outbox.mark_queued_uncertain(except_own=False)
    elif is_new_here:
        # With no other copy, the file may only have been moved: it keeps sending this workstation's mail.
        application.outbox.mark_queued_uncertain(except_own=True)


def _prepare_file(file: Path, settings: Settings, clock: Clock | None, takes_over: bool) -> SharedFolder | None:
    """Check that a file has kept its protection; if it is shared, bring it up to date and return its folder."""
    now = (clock or SystemClock()).now
    actor = get_actor_name(settings)
    if (link := resolve_link(file, actor)) is None:
        confirm_file_protection(file, now=now(), actor=actor, workstation=settings.seat)
        announce_due_departure(file, actor)
        return None

    shared = SharedFolder(link, workstation=settings.seat, name=actor, now=now)
    shared.open(takes_over=takes_over)
    return shared


def _find_older_file_refusal(file: Path) -> ReadOnlyError | None:
    """Return a refusal for a file with an older schema, so that it is read through an upgraded private copy."""
    return ReadOnlyError() if read_file_revision(file) in list_revisions()[:-1] else None


def _find_stray_copy_refusal(file: Path, settings: Settings, *, leaves_sharing: bool) -> ReadOnlyError | None:
    """Return why a copy of a shared association can only be read, or None for any other file."""
    if file.is_relative_to(cache_folder()):  # a temporary copy, which is upgraded before it is shown
        return None
    if original := find_shared_original(file, settings.moved_files):
        return ReadOnlyError(STRAY_COPY_MESSAGE, name=file.name, shared=original.name)

    if leaves_sharing or not is_marked_shared(file) or has_stopped_sharing(file):
        return None
    question = ActionQuestion(
        title=_("“{name}” is only a copy", name=file.name),
        text=_(ONLY_A_COPY_MESSAGE),
        proposed=_("Only look"),
        alternative=_("Work alone in this copy"),
    )
    return None if chooses_alternative(question) else ReadOnlyError(ONLY_A_COPY_MESSAGE)


def new_association(target: str | Path, settings: Settings, *, clock: Clock | None = None) -> Application:
    """Create an empty association database; the caller then names the association."""
    store = Store.create(target, clock=clock, actor=get_actor_name(settings), workstation=settings.seat)
    application = _build_application(store, settings)

    if store.file is not None:
        remember_file_key(store.file)  # a protected file may have had this name
    if settings.moved_files.pop(store.target, None):  # another association takes the old file's name
        settings.save()

    if clock is None:
        store.date_guard.watch()
    application.users.recognise(settings)
    return application


def _build_application(store: Store, settings: Settings) -> Application:
    """Build the application with this workstation's user name and mail accounts."""
    store.person = settings.actor
    application = Application(store)
    application.mail_accounts.load_and_watch(settings)
    return application
