"""Format dues, their amounts and their reminders as phrases for letters and screens."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import (
    format_date,
    format_list,
)
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.members.rows import MemberAddressee


def format_dues_phrase(dues: Collection[DueRow], reader: MemberAddressee) -> str:
    """Format a phrase naming the dues by year for a letter's recipient; empty without dues.

    Examples: « la cotisation 2027 d’Abeille Data », « vos cotisations 2026 et 2027 ». Dues of other members include the
    member's name. Places and sales follow, in quotation marks.
    """
    by_member: dict[int, list[DueRow]] = {}
    for due in dues:
        if due.is_due:
            by_member.setdefault(due.party_id, []).append(due)

    others = dict.fromkeys(_("“{text}”", text=due.label) for due in dues if not due.is_due)
    return format_list([*(_format_member_dues(member_dues, reader) for member_dues in by_member.values()), *others])


def format_family_dues_phrase(dues: Collection[DueRow]) -> str:
    """Format a phrase such as « la cotisation 2027 de Léa Roy et Tom Roy », year by year."""
    names_by_year: dict[str, list[str]] = {}
    for due in dues:
        names_by_year.setdefault(due.label, []).append(due.names)
    phrases = [
        ngettext(
            "the {years} dues of {member}", "the {years} dues of {member}", 1, years=year, member=format_list(names)
        )
        for year, names in names_by_year.items()
    ]
    return format_list(phrases)


def _format_member_dues(dues: Sequence[DueRow], reader: MemberAddressee) -> str:
    years = format_list(list(dict.fromkeys(due.label for due in dues)))
    is_readers = dues[0].party_id == reader.party_id
    is_shared = dues[-1].names != dues[-1].name

    if is_readers and not reader.is_organisation and not is_shared:
        return ngettext("your {years} dues", "your {years} dues", len(dues), years=years)
    return ngettext(
        "the {years} dues of {member}",
        "the {years} dues of {member}",
        len(dues),
        years=years,
        member=reader.name if is_readers and not is_shared else dues[-1].names,
    )


def format_dues_title(dues: Collection[DueRow]) -> str:
    """Format the start of a subject line for the dues, such as « Cotisations 2026 et 2027 »."""
    years = format_list(list(dict.fromkeys(due.label for due in dues)))
    return ngettext("{years} dues", "{years} dues", len(dues), years=years)


def format_earlier_dues(dues: Collection[DueRow]) -> str:
    """Format a phrase naming dues of earlier years, such as « la cotisation 2025 »; empty without dues."""
    years = format_list([due.label for due in dues])
    return ngettext("the {years} dues", "the {years} dues", len(dues), years=years) if dues else ""


def format_due_period(due: DueRow) -> str:
    """Format the period covered by a due, such as « du 1er janvier 2027 au 31 décembre 2027 »."""
    return _("from {start} to {end}", start=format_date(due.starts_on), end=format_date(due.ends_on))


def format_reminders_phrase(days: Sequence[date]) -> str:
    """Format a phrase citing past reminders, such as « notre rappel du 15 mars 2027 »; empty if none."""
    dates_text = format_list([_("of {date}", date=format_date(day)) for day in days])
    return ngettext("our reminder {days}", "our reminders {days}", len(days), days=dates_text) if days else ""
