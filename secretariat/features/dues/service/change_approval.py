"""Describe how the dues of some members would change, for whoever must approve it."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from decimal import Decimal

from secretariat.core.i18n import _, ngettext, screen_language
from secretariat.core.locale_formatting import format_money
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.structs import Struct
from secretariat.features.ledger.rules.kinds import ZERO

_MAX_LISTED_CHANGES = 8


class DuesChange(Struct, frozen=True, kw_only=True):
    """Hold how the total asked of some members changes. They share dues, so it applies to all of them or to none."""

    party_ids: frozenset[int]
    names: str
    before: Decimal
    after: Decimal
    currency: str
    needs_approval: bool  # it alters a protected due, or charges somebody for whom one counts
    is_invoiced: bool

    @screen_language()
    def format(self) -> str:
        """Format the change, such as « Adam Chevalier : 101,00 € au lieu de 94,00 € »."""
        return _(
            "{name}: {after} instead of {before}",
            name=self.names,
            after=format_money(self.after, self.currency),
            before=format_money(self.before, self.currency),
        )


ChangeApproval = Callable[[Sequence[DuesChange]], bool]
"""Return whether changes to protected dues are to be made."""


def accept_changes(_changes: Sequence[DuesChange]) -> bool:
    """Accept all changes to protected dues, without asking."""
    return True


def keep_protected(_changes: Sequence[DuesChange]) -> bool:
    """Refuse all changes to protected dues, without asking."""
    return False


def ask_to_change_amounts(season: str, changes: Sequence[DuesChange], *, is_likely: bool = False) -> bool:
    """Ask whether protected dues follow their members' records; ``is_likely`` puts yes forward. Unasked, they stay."""
    question = ActionQuestion(
        title=_("Change the amount?"),
        text=format_changes(changes, season),
        proposed=_("Keep the amount"),
        alternative=_("Change the amount"),
        highlights_alternative=is_likely,
    )
    return chooses_alternative(question)


def ask_about_family_discount(season: str, changes: Sequence[DuesChange]) -> bool:
    """Ask whether protected dues follow their family's enrolments. A rise or a credit note is never the default."""
    title = _("Update the family discount?")
    text = format_changes(changes, season)
    keep = _("Keep the amount")
    update = _("Change the amount")
    if all(change.after < change.before and not change.is_invoiced for change in changes):
        return not chooses_alternative(ActionQuestion(title=title, text=text, proposed=update, alternative=keep))
    question = ActionQuestion(title=title, text=text, proposed=keep, alternative=update, highlights_alternative=True)
    return chooses_alternative(question)


@screen_language()
def format_changes(changes: Sequence[DuesChange], season: str) -> str:
    """Format, for a question, the amounts that protected dues would take in the season with this label."""
    heading = ngettext(
        "This {season} due was already requested or paid. It would change:",
        "These {season} dues were already requested or paid. They would change:",
        len(changes),
        season=season,
    )
    return format_change_list(heading, changes)


def format_change_list(heading: str, changes: Sequence[DuesChange]) -> str:
    """Format some changes under a heading, one per line; beyond eight, the total stands for the rest."""
    lines = [heading, *(change.format() for change in changes[:_MAX_LISTED_CHANGES])]
    if len(changes) > _MAX_LISTED_CHANGES:
        lines += ["…", sum_changes(changes).format()]
    if any(change.is_invoiced for change in changes):
        lines.append(_("Changing an invoiced due needs a credit note."))
    return "\n".join(lines)


def format_kept_amounts(changes: Sequence[DuesChange], season: str) -> str:
    """Format the notice that some changes were not made in the season with this label."""
    total = sum_changes(changes)
    amount = format_money(total.before, total.currency)
    return _("{season} dues, {name}: the amount stays {amount}.", season=season, name=total.names, amount=amount)


def sum_changes(changes: Sequence[DuesChange]) -> DuesChange:
    """Return one change that adds up some others, named after the number of their members."""
    if len(changes) == 1:
        return changes[0]
    count = sum(len(change.party_ids) for change in changes)
    return replace(
        changes[0],
        names=ngettext("{count} member", "{count} members", count),
        before=sum((change.before for change in changes), ZERO),
        after=sum((change.after for change in changes), ZERO),
    )
