"""What headcounts leave to be done: calls to correct, else answers to ask for again."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.base.i18n import _, ngettext
from secretariat.directory.agenda import Desk, Facts, TodayLine, Urgency
from secretariat.directory.places import Headcounts
from secretariat.dues.phrases import signed_money
from secretariat.dues.rules.headcounts import REQUEST


def headcount_lines(facts: Facts) -> Iterable[TodayLine]:
    """Answers come with the payments: they are missed once those are due, and until they were asked for again."""
    sheet = facts.campaign
    if sheet is None or (campaign := sheet.campaign) is None:
        return
    wrong, silent = facts.headcounts.to_correct, facts.headcounts.silent_count
    is_asked = any(each.kind == REQUEST and each.about_id == campaign.id for each in facts.mailings)
    if wrong.count:
        title = ngettext(
            "{count} call to correct: the headcount changed",
            "{count} calls to correct: the headcounts changed",
            wrong.count,
        )
        detail = f"{signed_money(wrong.amount, sheet.currency)} · {campaign.label}"
    elif silent and campaign.is_open and campaign.due_on < facts.today <= campaign.ends_on and not is_asked:
        title = ngettext("{count} headcount was not given again", "{count} headcounts were not given again", silent)
        detail = _("The dues of {year} keep the former ones", year=campaign.label)
    else:
        return
    yield TodayLine(
        key="headcounts",
        urgency=Urgency.TODAY if wrong.count else Urgency.WEEK,
        desk=Desk.TREASURER,
        icon="people",
        tone="info",
        title=title,
        detail=detail,
        verb=_("See"),
        place=Headcounts(),
    )
