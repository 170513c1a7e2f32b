"""The fictional calls for tenders, and the letter of last week that told them."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date, datetime, time, timedelta
from typing import Any

from secretariat.base.clock import FixedClock
from secretariat.base.dates import previous_working_day
from secretariat.base.formats import full_day_month
from secretariat.demo import words
from secretariat.demo.figures import Profile
from secretariat.demo.programme import coming_assembly
from secretariat.newsletter.commands import SaveTender, SetBlock
from secretariat.newsletter.rules import BlockKind, monday, standing_id


def save_tenders(services: Any, profile: Profile, today: date, known: Collection[str]) -> None:
    """Three of them, to answer from four weeks on; a few members have only some of the domains, those ``known``."""
    for rank, (title, page, domains) in enumerate(words.TENDERS, start=4):
        services.newsletter.save_tender(
            SaveTender(
                title=profile.local(title),
                link=f"https://marches.example/{profile.local(page)}",
                answer_by=today + timedelta(weeks=rank),
                domains=tuple(each for each in domains if each in known),
            )
        )


def send_last_letter(services: Any, today: date) -> None:
    """It left on Friday at ten, or before a holiday, and this week's begins as it was."""
    week, store = monday(today) - timedelta(weeks=1), services.store
    day = previous_working_day(week + timedelta(days=4), services.association.sheet().territory)
    friday = datetime.combine(day, time(10, 4), services.zone)
    present, store.clock = store.clock, FixedClock(friday)
    try:
        due = coming_assembly(today) - timedelta(days=2)
        greeting = words.GREETING.format(day=full_day_month(due))
        services.newsletter.set_block(SetBlock(week=week, block_id=standing_id(BlockKind.GREETING), text=greeting))
        letters = services.newsletter.letters(week)
        chosen = {each.party_id: (each.channel,) for each in letters.addressees if each.aside is None}
        services.outbox.record_left(services.write_out(letters, chosen, enclosures=(), held_s=0))
    finally:
        store.clock = present
