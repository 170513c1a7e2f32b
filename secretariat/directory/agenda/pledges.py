"""What a manifesto leaves to be watched: the threshold above which approaches to officials are declared (NET-44)."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.base import formats
from secretariat.base.i18n import _
from secretariat.directory.agenda import Facts, TodayLine, Urgency
from secretariat.directory.places import Pledges
from secretariat.pledges.phrases import lobbying_words


def pledge_lines(facts: Facts) -> Iterable[TodayLine]:
    """Nothing is said before one person comes near it."""
    found = facts.lobbying
    if found is not None and found.is_near:
        yield TodayLine(
            key="lobbying",
            icon="sign",
            tone="warn",
            urgency=Urgency.WEEK,
            detail=lobbying_words(found)[0],
            title=_("See to the registration with the HATVP")
            if found.is_over
            else _("The threshold of the HATVP is near"),
            when=_("until {date}", date=formats.day_month(found.declare_by, facts.today)) if found.is_over else "",
            verb=_("See"),
            place=Pledges(found.rows[0].pledge_id),
        )
