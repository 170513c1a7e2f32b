"""Build the demonstration association through the real services. The result is deterministic for a date.

The database modules are imported inside functions, so that the window shows before SQLAlchemy is loaded.
"""

from __future__ import annotations

from datetime import date
from pathlib import Path
from random import Random
from typing import TYPE_CHECKING, NamedTuple

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.progress import Progress
from secretariat.core.questions import answering, answering_choices
from secretariat.demo.association_profiles import BOARD_RESERVE_COUNT, PROFILES, DemoProfile
from secretariat.demo.context import DemoContext
from secretariat.hookspecs.demo import DEMO_STEPS

if TYPE_CHECKING:
    from secretariat.application import Application

SEED = 1901
CLUB_PROFILE = "club"
CLUSTER_PROFILE = "metropole"


class NotADemonstrationError(UserError):
    """Raised when the file to replace holds real data."""


class _FileFacts(NamedTuple):
    is_replaceable: bool
    last_meeting_day: str  # in ISO format; empty if there is no meeting
    has_user_entries: bool = False


def remove_old_demo(file: Path) -> None:
    """Delete an existing demonstration file. Raises ``UserError``, deleting nothing, for a real association."""
    if not file.exists():
        return
    from secretariat.db.backups.backup import delete_backups
    from secretariat.db.file_checks import check_file_not_open

    if not _inspect_file(file).is_replaceable:
        raise NotADemonstrationError(
            N_("“{name}” holds a real association: the demonstration will not replace it. Choose another name."),
            name=file.name,
        )

    check_file_not_open(file)
    delete_backups(file)
    for suffix in ("", "-wal", "-shm"):
        Path(f"{file}{suffix}").unlink(missing_ok=True)


def check_demo_member_count(profile: str, members: int | None) -> None:
    """Raise ``UserError`` if there are too few members to fill the profile's past and present board."""
    if not members:
        return
    if profile == CLUB_PROFILE:
        raise UserError(N_("The demonstration club has a fixed size. Leave out --members."))

    minimum = PROFILES[profile].board + BOARD_RESERVE_COUNT
    if members < minimum:
        raise UserError(N_("The demonstration needs at least {count} members."), count=minimum)


def is_demo_reusable(file: Path, today: date) -> bool:
    """Return whether the file holds a finished demonstration of this version, with a meeting still to come."""
    if not file.exists():
        return False
    from secretariat.db.file_checks import read_file_revision
    from secretariat.db.migrate import get_head_revision

    facts = _inspect_file(file)
    is_current = read_file_revision(file) == get_head_revision()
    return facts.is_replaceable and is_current and facts.last_meeting_day >= today.isoformat()


def has_user_worked_in(file: Path) -> bool:
    """Return whether the file is a demonstration in which somebody has entered something, which may be real."""
    if not file.exists():
        return False
    facts = _inspect_file(file)
    return facts.is_replaceable and facts.has_user_entries


def _inspect_file(file: Path) -> _FileFacts:
    """Read whether the file may be replaced, as a demonstration may, and the day of its last meeting.

    A file without an association is the remnant of an interrupted build, and may be replaced.
    """
    from secretariat.db.file_checks import check_database_file, read_without_trace

    check_database_file(file)
    with read_without_trace(file) as connection:
        if connection.execute("SELECT 1 FROM sqlite_schema WHERE name = 'association'").fetchone() is None:
            return _FileFacts(is_replaceable=True, last_meeting_day="")
        association = connection.execute("SELECT is_demonstration FROM association").fetchone()
        (last_meeting,) = connection.execute("SELECT max(held_on) FROM meeting").fetchone()
        # The actions that built a demonstration cannot be undone.
        user_entry = connection.execute("SELECT 1 FROM journal_entry WHERE is_undoable LIMIT 1").fetchone()

    if association is None:
        return _FileFacts(is_replaceable=True, last_meeting_day=last_meeting or "")
    (is_demonstration,) = association
    return _FileFacts(
        is_replaceable=bool(is_demonstration), last_meeting_day=last_meeting or "", has_user_entries=bool(user_entry)
    )


@document_language()
def build_demo(
    app: Application, progress: Progress | None = None, *, profile: str = CLUSTER_PROFILE, members: int | None = None
) -> None:
    """Fill an empty database with the demonstration association. This cannot be undone.

    Args:
        profile: ``club``, or the territory of a business cluster: ``metropole`` or ``caledonie``.
        members: Overrides a cluster's member count; part of the history is then omitted.
    """
    progress = progress or Progress()
    progress.update(0, 1, _("Preparing the demonstration"))

    # The services' questions are about invented facts, so the user is not asked: each takes its proposed answer.
    with answering(lambda _question: False), answering_choices(lambda _question: None):
        if profile == CLUB_PROFILE:
            from secretariat.shell.demo.club import build_club_demo

            build_club_demo(app, Random(SEED), progress)
        else:
            _build_cluster_demo(app, PROFILES[profile], members, progress)
    app.store.make_history_permanent()


def _build_cluster_demo(app: Application, demo_profile: DemoProfile, members: int | None, progress: Progress) -> None:
    steps = DEMO_STEPS.all()
    done = 0

    def report_progress(*_step_progress: object) -> None:
        progress.update(done, len(steps), _("Preparing the demonstration"))

    demo = DemoContext(
        app=app,
        profile=demo_profile,
        today=app.clock.today(demo_profile.time_zone),
        random=Random(SEED),
        progress=Progress(report_progress),  # a step's own count would move the bar back
        member_count=members or demo_profile.members,
        is_full=members is None,
    )
    for step in steps:
        report_progress()
        step(demo)
        done += 1
    report_progress()
