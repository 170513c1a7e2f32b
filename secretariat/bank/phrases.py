"""What is said of statements in words."""

from __future__ import annotations

from secretariat.bank.rows import AccountFinding, TakenFile
from secretariat.bank.rules import FindingKind
from secretariat.base.formats import money, short_date
from secretariat.base.i18n import N_, _, ngettext

QUESTIONS = {
    "column": N_("Which column holds the amounts?"),
    "sign": N_("Did this money come in, or was it spent?"),
    "days": N_("How are the days written?"),
}
"""By what a question is about."""


def finding_text(found: AccountFinding) -> str:
    """« Il manque 3 jours : du 27/04/2027 au 30/04/2027 »."""
    finding = found.finding
    first, last = short_date(finding.first_on), short_date(finding.last_on)
    shown = money(finding.amount, found.account.currency or "EUR") if finding.amount is not None else ""
    if finding.kind is FindingKind.SUM:
        return _("The file from {first} to {last} is off by {amount}: lines are missing.", first=first, last=last,
                 amount=shown)  # fmt: skip
    if finding.kind is FindingKind.DIFFERENT:
        return _("Two files disagree from {first} to {last}: a movement may be there twice. Undo the wrong import.",
                 first=first, last=last)  # fmt: skip
    if finding.first_on == finding.last_on:
        said = _("Something is missing before {day}", day=first)
    else:
        days = (finding.last_on - finding.first_on).days + 1
        said = ngettext("{count} day is missing: {first}", "{count} days are missing: from {first} to {last}", days,
                        first=first, last=last)  # fmt: skip
    return _("{said}, and the balance differs by {amount}.", said=said, amount=shown) if shown else f"{said}."


def taken_text(taken: TakenFile) -> str:
    """What a file brought, in one sentence."""
    known = taken.line_count - taken.added_count
    if not taken.added_count:
        return ngettext(
            "Nothing new: this line is there already.", "Nothing new: these {count} lines are there already.", known
        )
    said = ngettext("{count} new line", "{count} new lines", taken.added_count)
    if known:
        said += ngettext(", {count} was there already", ", {count} were there already", known)
    return f"{said}."
