"""Build the dashboard item for headcounts: dues to correct, or else missing declarations."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.core.i18n import _, ngettext
from secretariat.core.routes import HeadcountsRoute
from secretariat.features.dashboard.todos import DashboardContext, TodoItem, TodoOwner, Urgency
from secretariat.features.dues.rules.headcount_corrections import REQUEST
from secretariat.features.dues.text import format_signed_money


def iter_headcount_todos(context: DashboardContext) -> Iterable[TodoItem]:
    """Yield a to-do item for dues to correct after headcount changes, or else for missing headcounts.

    Headcounts arrive with payments, so they count as missing from the due date until a request is sent.
    """
    campaign_detail = context.campaign
    if campaign_detail is None or (campaign := campaign_detail.campaign) is None:
        return
    to_correct, missing_count = context.headcounts.to_correct, context.headcounts.silent_count
    is_request_sent = any(mailing.kind == REQUEST and mailing.about_id == campaign.id for mailing in context.mailings)
    if to_correct.count:
        title = ngettext(
            "{count} call to correct: the headcount changed",
            "{count} calls to correct: the headcounts changed",
            to_correct.count,
        )
        detail = f"{format_signed_money(to_correct.amount, campaign_detail.currency)} · {campaign.label}"
    elif (
        missing_count
        and campaign.is_open
        and campaign.due_on < context.today <= campaign.ends_on
        and not is_request_sent
    ):
        title = ngettext(
            "{count} headcount was not given again", "{count} headcounts were not given again", missing_count
        )
        detail = _("The dues of {year} keep the former ones", year=campaign.label)
    else:
        return
    yield TodoItem(
        key="headcounts",
        urgency=Urgency.TODAY if to_correct.count else Urgency.WEEK,
        owner=TodoOwner.TREASURER,
        icon="people",
        tone="info",
        title=title,
        detail=detail,
        verb=_("See"),
        route=HeadcountsRoute(),
    )
