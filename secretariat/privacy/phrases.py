"""What is said of somebody's time of keeping, of a request, and before an erasure: the same in window and command."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date

from secretariat.base.formats import date_text, short_date
from secretariat.base.i18n import _, ngettext
from secretariat.privacy.rows import ErasurePlan, PersonRow, RequestRow


def keeping_text(person: PersonRow, today: date) -> str:
    """Until when somebody is kept, and why."""
    if person.until is None or person.since is None:
        return _("The time of keeping has not begun: the association still has dealings with this person.")
    until, since = date_text(person.until), date_text(person.since)
    if person.until < today:
        return _("Last dealings on {since}. The time of keeping ended on {until}.", since=since, until=until)
    if person.reprieve is not None:
        return _("Last dealings on {since}. You chose to keep these data until {until}.", since=since, until=until)
    return _("Last dealings on {since}. These data are kept until {until}.", since=since, until=until)


def request_state(request: RequestRow, today: date) -> str:
    """« À répondre avant le 12/06/2027 »."""
    if request.answered_on is not None:
        return _("Answered on {date}", date=short_date(request.answered_on))
    if request.due_on < today:
        return _("Late since {date}", date=short_date(request.due_on))
    return _("To answer by {date}", date=short_date(request.due_on))


def plan_parts(plan: ErasurePlan, backups: Sequence[date] | None) -> list[tuple[str, list[str]]]:
    """Titles with their sentences; ``backups`` are the days of those that exist, and nothing on a server."""
    parts = (
        (_("Erased for good"), list(_erased(plan))),
        (_("Kept without the name"), [_("Sums, dates and attendance: the accounts and the figures do not change.")]),
        (_("Kept with the name, as the law requires"), list(plan.by_law)),
        (_("Left as it is"), list(plan.shared)),
        (_("Outside this file"), list(_outside(backups))),
    )
    return [(title, sentences) for title, sentences in parts if sentences]


def _erased(plan: ErasurePlan) -> Iterator[str]:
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


def _outside(backups: Sequence[date] | None) -> Iterator[str]:
    if backups is None:
        yield _("The server’s own backups keep these data until its administrator renews them.")
    elif backups:
        yield ngettext(
            "{count} backup, of {date}, still holds these data.",
            "{count} backups, the oldest of {date}, still hold these data.",
            len(backups),
            date=date_text(min(backups)),
        )
        yield _(
            "Those that the program made go by themselves in about a year; those made by hand stay. After restoring "
            "one, erase again."
        )
    yield _("Exported lists, papers and your mailbox are out of the program’s reach: see to them yourself.")
