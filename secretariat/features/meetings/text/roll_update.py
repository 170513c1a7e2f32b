"""Describe what updating a frozen electoral roll would change."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.core.i18n import _, ngettext, screen_language
from secretariat.core.locale_formatting import format_date, format_list
from secretariat.core.questions import ActionQuestion
from secretariat.features.meetings.rows import RollDetail
from secretariat.features.meetings.rules.electoral_roll import RollEntry, compare_rolls
from secretariat.features.meetings.text.meeting_phrases import format_reasons, format_vote_count

_MAX_LISTED = 8


@screen_language()
def build_update_question(frozen: RollDetail, updated: RollDetail) -> ActionQuestion:
    """Build the question that lists the changes to a roll. Its alternative keeps the frozen roll."""
    lines = []
    for difference in compare_rolls(frozen.entries, updated.entries):
        before = _format_right(difference.before)
        after = _format_right(difference.after)
        lines.append(_("{name}: {before} → {after}", name=difference.name, before=before, after=after))

    changes = "\n".join(_shorten(lines)) or _("No right to vote changes.")
    total = _(
        "Voters on {date}: {before} → {after}",
        date=format_date(updated.reference_on),
        before=frozen.quorum.voter_count,
        after=updated.quorum.voter_count,
    )
    return ActionQuestion(
        title=_("Update the roll?"),
        text=f"{changes}\n\n{total}",
        proposed=_("Update the roll"),
        alternative=_("Keep the current roll"),
    )


@screen_language()
def build_admissions_question(names: Sequence[str]) -> ActionQuestion:
    """Build the question about the votes given by hand. Its alternative withdraws them."""
    return ActionQuestion(
        title=_("Keep the rights to vote that you confirmed?"),
        text=_("You confirmed the right to vote for {names}.", names=format_list(_shorten(names))),
        proposed=_("Keep these rights"),
        alternative=_("Withdraw these rights"),
    )


@screen_language()
def build_payment_question(names: Sequence[str]) -> ActionQuestion:
    """Build the question about the members being given a vote. Its alternative states that they have paid."""
    return ActionQuestion(
        title=_("Are these members up to date with their dues?"),
        text=_("Only those who have paid count for the quorum.") + f"\n\n{format_list(_shorten(names))}",
        proposed=_("Only let them vote"),
        alternative=_("They have paid"),
    )


@screen_language()
def build_unlisted_question(names: Sequence[str]) -> ActionQuestion:
    """Build the question about those who are on no list of the season. Its alternative states that they have left."""
    text = _("These people are on no list of this season. As long as they are members, they count for the quorum.")
    return ActionQuestion(
        title=_("Are they still members?"),
        text=f"{text}\n\n{format_list(_shorten(names))}",
        proposed=_("They are still members"),
        alternative=_("They left with the last season"),
        has_default=False,
        needs_consent=True,
    )


def _shorten(texts: Sequence[str]) -> list[str]:
    if len(texts) <= _MAX_LISTED:
        return list(texts)
    return [*texts[:_MAX_LISTED], ngettext("{count} other", "{count} others", len(texts) - _MAX_LISTED)]


def _format_right(entry: RollEntry | None) -> str:
    if entry is None:
        return _("off the roll")
    if not entry.may_vote:
        return _("without a vote ({reason})", reason=format_reasons(entry.reasons))
    if entry.is_only_allowed:
        return _("only allowed to vote")
    if entry.college:
        return f"{format_vote_count(entry.votes)} ({entry.college})"
    return format_vote_count(entry.votes)
