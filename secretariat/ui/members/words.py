"""How members are said on screen: the state in a pill, the dues in a cell, the address in two lines."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal

from secretariat.base import formats
from secretariat.base.geography import departement_name
from secretariat.base.i18n import N_, _, ngettext
from secretariat.directory.rows import MemberRow
from secretariat.directory.rules import STATUS_LABELS, Status
from secretariat.members.rules import Role

# Tone and sign of the pill of each status.
STATUS_LOOKS: Mapping[Status, tuple[str, str]] = {
    Status.UP_TO_DATE: ("ok", "done"),
    Status.PARTLY: ("warn", "part"),
    Status.DUE: ("info", "wait"),
    Status.LATE: ("bad", "act"),
    Status.NOT_CALLED: ("neutral", "none"),
    Status.EXEMPT: ("neutral", "none"),
    Status.PROSPECT: ("plum", "wait"),
    Status.CANDIDATE: ("plum", "wait"),
    Status.SUSPENDED: ("warn", "act"),
    Status.RESIGNED: ("neutral", "none"),
    Status.STRUCK_OFF: ("neutral", "none"),
    Status.EXCLUDED: ("neutral", "none"),
    Status.DISSOLVED: ("neutral", "none"),
    Status.DECEASED: ("neutral", "none"),
}

_PAID = ("{amount}", "checkcircle", "text")
_DUES: Mapping[Status, tuple[str, str, str]] = {
    Status.PARTLY: (N_("{amount} left"), "clock", "warn"),
    Status.DUE: (N_("{amount} to come"), "clock", "info"),
    Status.LATE: (N_("{amount} left"), "alert", "bad"),
    Status.NOT_CALLED: (N_("not called"), "clock", "text2"),
    Status.EXEMPT: (N_("nothing to pay"), "checkcircle", "text2"),
    Status.PROSPECT: (N_("has not asked to join"), "minus", "text2"),
    Status.CANDIDATE: (N_("after the board’s decision"), "clock", "text2"),
}

ROLE_TONES: Mapping[Role, str] = {
    Role.REPRESENTATIVE: "accent",
    Role.ALTERNATE: "info",
    Role.INVOICING: "neutral",
    Role.CONVOCATIONS: "neutral",
    Role.COMMUNICATION: "neutral",
}

LEGAL_FORMS = (
    "SAS",
    "SASU",
    "SARL",
    "EURL",
    "SA",
    "SNC",
    "SCOP",
    "SCIC",
    "SCI",
    "GIE",
    "EI",
    N_("Micro-enterprise"),
    N_("Association"),
    N_("Public body"),
    N_("Local authority"),
)


def status_word(status: Status) -> str:
    return _(STATUS_LABELS[status])


def dues_look(row: MemberRow) -> tuple[str, str, str]:
    """What the list says of a member's dues: the words around the amount, the pictogram and the colour of both."""
    return _DUES.get(row.status) or (
        _DUES[Status.LATE] if row.balance > 0 else _PAID if row.status is Status.UP_TO_DATE else ("", "", "text")
    )


def dues_text(row: MemberRow, currency: str) -> str:
    """The words with the amount that is left, or that was called once nothing is.

    The column bears the name of one year: an amount that holds others says so (DUES-04).
    """
    words = N_("{amount} in all") if row.owes_other_years and row.status is not Status.DUE else dues_look(row)[0]
    return _(words, amount=formats.money(row.called if words == _PAID[0] else row.balance, currency)) if words else ""


def dues_order(row: MemberRow) -> tuple[Decimal, Decimal]:
    """What is owed first, then what was called."""
    return row.balance, row.called


def city_text(row: MemberRow) -> str:
    """« Clairvent (63) »."""
    if row.city and row.departement:
        return f"{row.city}{formats.NO_BREAK}({row.departement})"
    return row.city or row.departement


def number_order(row: MemberRow) -> str | None:
    """Numbers by value, then those with letters, then members without one."""
    number = row.number
    return number.zfill(16) if number.isdecimal() else f"~{number}" if number else None


def departement_words(code: str) -> str:
    """« Puy-de-Dôme », or the province of New Caledonia as it is."""
    return departement_name(code)


def jobs_text(count: int) -> str:
    """« 2 891 emplois représentés »."""
    return ngettext("{count} job represented", "{count} jobs represented", count, shown=formats.number(count))


def members_text(count: int) -> str:
    """« 184 adhérents »."""
    return ngettext("{count} member", "{count} members", count, shown=formats.number(count))


def employees_text(count: int) -> str:
    """« 22 salariés »."""
    return ngettext("{count} employee", "{count} employees", count, shown=formats.number(count))
