"""What is said of statements, and of what their lines are, in words."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from decimal import Decimal

from secretariat.bank.rows import AccountFinding, TakenFile, TakenStatement
from secretariat.bank.rules import FindingKind
from secretariat.bank.rules.kinds import Heading, MatchKind
from secretariat.bank.rules.known import Movement
from secretariat.bank.rules.proposals import Clue, Proof, Proposal, Share, gathered
from secretariat.base.formats import date_text, enumeration, money, month_year, short_date
from secretariat.base.i18n import N_, _, ngettext, pgettext
from secretariat.base.money import EUR, XPF, Currency
from secretariat.interchange.statements.shapes import Question

QUESTIONS = {
    "column": N_("Which column holds the amounts?"),
    "sign": N_("Did this money come in, or was it spent?"),
    "days": N_("How are the days written?"),
    "fees": N_("Are the fees counted in the amounts?"),
    "state": N_("Did the money of these lines really move?"),
    "bare": N_("Is this a balance, or money that moved?"),
    "end": N_("The file seems to be cut off. Is its last line whole?"),
    "twins": N_("Same day, same amount, but another name: is it the same movement?"),
}
"""By what a question is about."""
OF_ONE_FILE = frozenset(("bare", "end", "twins"))
"""The questions whose answers are not remembered."""
_TWINS = 8


def amount_text(amount: Decimal, code: str) -> str:
    """An amount of an account, which may be kept in any currency."""
    known = typed_in(code)
    return money(amount, known if code in ("", known.code) else Currency(code=code, decimals=2, symbol=code))


def typed_in(code: str) -> Currency:
    """How the amounts of an account are typed: in francs, or with cents."""
    return XPF if code == XPF.code else EUR


def finding_text(found: AccountFinding) -> str:
    """« Il manque 3 jours : du 27/04/2027 au 30/04/2027 »."""
    finding = found.finding
    first, last = short_date(finding.first_on), short_date(finding.last_on)
    shown = amount_text(finding.amount, found.account.currency) if finding.amount is not None else ""
    if finding.kind is FindingKind.SUM:
        return _(
            "The file from {first} to {last} is off by {amount}: lines are missing.",
            first=first,
            last=last,
            amount=shown,
        )
    if found.line is not None:
        return _(
            "“{file}” has a line that “{other}” has not: {text}, {amount} on {day}. Remove the wrong file.",
            file=found.files[0],
            other=found.files[1],
            text=found.line.text,
            day=short_date(found.line.booked_on),
            amount=amount_text(found.line.amount, found.account.currency),
        )
    if finding.kind is FindingKind.DIFFERENT:
        return _("Two statements disagree from {first} to {last}", first=first, last=last) + "."
    if finding.first_on == finding.last_on:
        said = _("Something is missing before {day}", day=first)
    else:
        days = (finding.last_on - finding.first_on).days + 1
        said = ngettext(
            "{count} day is missing: {first}",
            "{count} days are missing: from {first} to {last}",
            days,
            first=first,
            last=last,
        )
    return _("{said}, and the balance differs by {amount}.", said=said, amount=shown) if shown else f"{said}."


def twins_question(pairs: Sequence[tuple[Movement, str]], currency: str) -> Question:
    """Asks whether new lines are the known ones of their day and amount, each given with the text of that one."""
    shown = "\n".join(
        _(
            "{day}, {amount}: “{text}” here, “{known}” before",
            day=short_date(line.booked_on),
            text=line.text,
            amount=amount_text(line.amount, currency),
            known=known,
        )
        for line, known in pairs[:_TWINS]
    )
    other = ngettext("It is another movement: add it", "They are {count} other movements: add them", len(pairs))
    same = ngettext("It is the same, worded otherwise", "They are the same {count}, worded otherwise", len(pairs))
    return Question("twins", (("other", other), ("same", same)), shown)


def taken_text(taken: TakenFile) -> str:
    """What a file brought."""
    known = taken.line_count - taken.added_count
    if not taken.added_count:
        return ngettext(
            "Nothing new: this line is there already.", "Nothing new: these {count} lines are there already.", known
        )
    said = ngettext("{count} new line", "{count} new lines", taken.added_count)
    if known:
        said += ngettext(", {count} was there already", ", {count} were there already", known)
    if taken.stale_on is not None:
        doubt = _("This file ends on {day}: if it is the wrong one, undo.", day=date_text(taken.stale_on))
        return f"{said}. {doubt}"
    return f"{said}."


def left_out_texts(statements: Sequence[TakenStatement]) -> list[str]:
    """The lines of a file that are no movements of the account."""
    pending, foreign = sum(each.pending_count for each in statements), sum(each.foreign_count for each in statements)
    said = (
        ngettext(
            "{count} line that is pending, refused or refunded was left out.",
            "{count} lines that are pending, refused or refunded were left out.",
            pending,
        ),
        ngettext(
            "{count} line in another currency was left out.",
            "{count} lines in another currency were left out.",
            foreign,
        ),
    )
    return [text for text, count in zip(said, (pending, foreign), strict=True) if count]


def clue_text(clue: Clue, currency: str) -> str:
    """« a déjà payé pour lui le 4 juin 2026 »."""

    def shown(value: object) -> object:
        if isinstance(value, tuple):
            return " + ".join(amount_text(each, currency) for each in value)
        if isinstance(value, date):
            return date_text(value)
        return amount_text(value, currency) if isinstance(value, Decimal) else value

    return _(clue.message, **{name: shown(value) for name, value in clue.values.items()})


def proof_text(proposal: Proposal) -> str:
    """Why a proposal is certain: « Référence lue », « Comme en avril »."""
    if proposal.proof is Proof.HABIT:
        return _(proposal.proof.label, month=month_year(proposal.clues[0].values["day"]).rpartition(" ")[0])
    return _(proposal.proof.label) if proposal.proof else ""


def share_texts(share: Share) -> tuple[str, str]:
    """Whom or what a share is for, and what is noted of it."""
    if share.heading is not None:
        way = _("Money in") if share.amount > 0 else _("Expense")
        is_told = share.label and share.heading is not Heading.OTHER
        return share.label or _(share.heading.label), _(share.heading.label) if is_told else way
    if share.kind is MatchKind.SLIP:
        return _("Slip {number}", number=share.number), _("Cheques brought to the bank")
    if share.kind is MatchKind.IGNORED:
        return pgettext("bank line", "Ignored"), ""
    if share.kind is MatchKind.CREDIT:
        return share.name, _("Credit of {number} refunded", number=share.number)
    if share.kind is not MatchKind.PAYMENT:
        said = _("{number} came back unpaid") if share.kind is MatchKind.BOUNCE else _("{number} refunded")
        return share.name, said.format(number=share.number)
    if share.payment_id is not None:
        return share.name, _("Payment {number}", number=share.number)
    if share.is_called:
        return share.name, _("First dues, called now")
    return share.name, _("Dues {number}", number=share.number) if share.due_id else _("Kept as credit")


def shares_text(shares: Sequence[Share]) -> str:
    """All that a line is, on one line."""
    return " + ".join(" · ".join(filter(None, share_texts(share))) for share in gathered(shares))


def done_text(line: Movement, shares: Sequence[Share], currency: str) -> str:
    """What became of one line."""
    first, shown = shares[0], amount_text(abs(line.amount), currency)
    if first.kind is MatchKind.BOUNCE:
        shown = amount_text(-first.amount, currency)
        return _("The payment of {name} came back: {amount} are owed again.", name=first.name, amount=shown)
    if first.kind in (MatchKind.REFUND, MatchKind.CREDIT):
        return _("{amount} refunded to {name}", amount=shown, name=first.name) + "."
    if first.kind is MatchKind.IGNORED:
        return _("Line of {amount} ignored: it stays in the list.", amount=shown)
    names = enumeration(list(dict.fromkeys(share_texts(share)[0] for share in shares)))
    return _("{amount} noted: {names}.", amount=shown, names=names)


def accepted_text(count: int, total: Decimal, currency: str) -> str:
    """« 41 lignes acceptées, 13 914,22 € »."""
    shown = amount_text(total, currency)
    return ngettext("{count} line accepted, {amount}", "{count} lines accepted, {amount}", count, amount=shown)
