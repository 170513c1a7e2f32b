"""Format retention periods, request states and erasure summaries for the GUI and the CLI."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date, format_short_date
from secretariat.features.privacy.rows import DataRequestRow, DataSubjectRow, ErasurePlan


def format_retention(person: DataSubjectRow, today: date) -> str:
    """Explain until when a person's data are kept, and why."""
    if person.until is None or person.since is None:
        return _("The time of keeping has not begun: the association still has dealings with this person.")
    until, since = format_date(person.until), format_date(person.since)
    if person.until < today:
        return _("Last dealings on {since}. The time of keeping ended on {until}.", since=since, until=until)
    if person.reprieve is not None:
        return _("Last dealings on {since}. You chose to keep these data until {until}.", since=since, until=until)
    return _("Last dealings on {since}. These data are kept until {until}.", since=since, until=until)


def format_request_state(request: DataRequestRow, today: date) -> str:
    """Describe a GDPR request as answered, late or due: « À répondre avant le 12/06/2027 »."""
    if request.answered_on is not None:
        return _("Answered on {date}", date=format_short_date(request.answered_on))
    if request.due_on < today:
        return _("Late since {date}", date=format_short_date(request.due_on))
    return _("To answer by {date}", date=format_short_date(request.due_on))


def describe_erasure_plan(
    plan: ErasurePlan, backups: Sequence[date], *, is_server: bool
) -> list[tuple[str, list[str]]]:
    """Describe the effects of an erasure as (heading, sentences) sections.

    ``backups`` are the dates of the backups that this computer made.
    """
    parts = (
        (_("Erased for good"), list(_describe_erased_data(plan))),
        (_("Kept without the name"), [_("Sums, dates and attendance: the accounts and the figures do not change.")]),
        (_("Kept with the name, as the law requires"), list(plan.by_law)),
        (_("Left as it is"), list(plan.shared)),
        (_("Outside this file"), list(_describe_external_copies(backups, is_server))),
    )
    return [(title, sentences) for title, sentences in parts if sentences]


def _describe_erased_data(plan: ErasurePlan) -> Iterator[str]:
    counted = ", ".join(f"{title[:1].lower()}{title[1:]} ({count})" for title, count in plan.erased.items())
    yield _("Names, addresses, telephones, notes and documents, and the copies of the mail.")
    if counted:
        yield _("They are taken out of: {list}.", list=counted)
    if plan.mention_count:
        yield ngettext(
            "The name is also taken out of {count} other text.",
            "The name is also taken out of {count} other texts.",
            plan.mention_count,
        )
    yield _("The history is cleaned too: what was done to these records can no longer be undone.")


def _describe_external_copies(backups: Sequence[date], is_server: bool) -> Iterator[str]:
    if is_server:
        yield _("The backups on the other computers, and those of the server’s administrator, keep these data.")
    if backups:
        yield ngettext(
            "{count} backup, of {date}, still holds these data.",
            "{count} backups, the oldest of {date}, still hold these data.",
            len(backups),
            date=format_date(min(backups)),
        )
        yield _(
            "Those that the program made go by themselves in about a year; those made by hand and the other "
            "versions stay. After restoring one, erase again."
        )
    yield _("Exported lists, papers and your mailbox are out of the program’s reach: see to them yourself.")
