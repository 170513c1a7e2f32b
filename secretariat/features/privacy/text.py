"""Format retention periods, request states and erasure summaries for the GUI and the CLI."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date, format_short_date
from secretariat.features.privacy.rows import DataRequestRow, DataSubjectRow, ErasurePlan, RemainingCopies


def format_retention(person: DataSubjectRow, today: date) -> str:
    """Explain until when a person's data are kept, and why."""
    if person.until is None or person.since is None:
        return _("This person is still involved with the association, so the retention period has not started.")

    until = format_date(person.until)
    since = format_date(person.since)
    if person.is_expired(today):
        return _("Last activity on {since}. The retention period ended on {until}.", since=since, until=until)
    if person.extension_reason is not None:
        return _("Last activity on {since}. You chose to keep the data until {until}.", since=since, until=until)
    return _("Last activity on {since}. The data is kept until {until}.", since=since, until=until)


def format_request_state(request: DataRequestRow, today: date) -> str:
    """Describe a GDPR request as answered, late or due: « Répondre au plus tard le 12/06/2027 »."""
    if request.answered_on is not None:
        return _("Answered on {date}", date=format_short_date(request.answered_on))
    if request.due_on < today:
        return _("Late since {date}", date=format_short_date(request.due_on))
    return _("Answer by {date}", date=format_short_date(request.due_on))


def describe_erasure_plan(plan: ErasurePlan, copies: RemainingCopies) -> list[tuple[str, list[str]]]:
    """Describe the effects of an erasure as (heading, sentences) sections."""
    parts = (
        (_("Permanently erased"), list(_describe_erased_data(plan))),
        (_("Files not checked"), list(_describe_unread_files(plan))),
        (_("Kept without the name"), [_("Amounts, dates and attendance. Your accounts and statistics do not change.")]),
        (_("Kept with the name, as the law requires"), list(_describe_kept_data(plan))),
        (_("Not changed"), list(plan.shared)),
        (_("Outside this file"), list(_describe_external_copies(copies))),
    )
    return [(title, sentences) for title, sentences in parts if sentences]


def _describe_erased_data(plan: ErasurePlan) -> Iterator[str]:
    counted = ", ".join(f"{title[:1].lower()}{title[1:]} ({count})" for title, count in plan.erased.items())
    yield _("Names, addresses, telephones, notes and documents, and the copies of the mail.")
    if counted:
        yield _("This data is removed from: {list}.", list=counted)
    if plan.mention_count:
        yield ngettext(
            "The name is also taken out of {count} other text.",
            "The name is also taken out of {count} other texts.",
            plan.mention_count,
        )
    yield _("The data is also erased from the history. Changes to these records can no longer be undone.")


def _describe_kept_data(plan: ErasurePlan) -> Iterator[str]:
    yield from plan.by_law
    if plan.kept_files:
        yield _("Files kept: {list}.", list=", ".join(plan.kept_files))


def _describe_unread_files(plan: ErasurePlan) -> Iterator[str]:
    if plan.unread_files:
        yield _(
            "These files could not be read in full (images, scans, protected files…). They are kept. Check them "
            "yourself before erasing."
        )
        yield "\n".join(plan.unread_files)


def _describe_external_copies(copies: RemainingCopies) -> Iterator[str]:
    if copies.is_server:
        yield _("The backups on the other computers, and those of the server’s administrator, keep these data.")
    elif copies.is_shared:
        yield _("The backups and other versions on the other computers keep these data.")

    if backups := copies.backup_dates:
        yield ngettext(
            "{count} backup, of {date}, still holds these data.",
            "{count} backups, the oldest of {date}, still hold these data.",
            len(backups),
            date=format_date(min(backups)),
        )
        yield _(
            "The automatic backups that hold these data will be deleted in a year, or at the first use after that. "
            "Manual backups and other versions are kept. If you restore a backup, the anonymisation is repeated."
        )
    if copies.folders:
        yield "\n".join((_("The backups are in these folders:"), *map(str, copies.folders)))
    if copies.former_folders:
        advice = _("Older backups stay in these folders until you delete them:")
        yield "\n".join((advice, *map(str, copies.former_folders)))

    if copies.files:
        yield "\n".join((_("These other copies are not changed:"), *map(str, copies.files)))
    if copies.is_online:
        yield _("OneDrive and similar services also keep former versions and deleted files online.")
    yield _("Copies that you made yourself elsewhere are not changed.")
    yield _("Remember to erase this data yourself from exported lists, paper files and your mailbox.")
