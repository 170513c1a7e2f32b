"""The fictional calls for tenders, and the letter of last week that told them."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date, datetime, time, timedelta
from typing import Any

from secretariat.base.clock import FixedClock
from secretariat.base.formats import full_day_month
from secretariat.demo import words
from secretariat.demo.meetings import thursday
from secretariat.newsletter.commands import SaveTender, SetBlock
from secretariat.newsletter.rules import BlockKind, monday, standing_id


def save_tenders(services: Any, today: date, known: Collection[str]) -> None:
    """Three of them, to answer from four weeks on; a few members have only some of the domains, those ``known``."""
    for rank, (title, page, domains) in enumerate(words.TENDERS, start=4):
        services.newsletter.save_tender(
            SaveTender(title=title, link=f"https://marches.example/{page}", answer_by=today + timedelta(weeks=rank),
                       domains=tuple(each for each in domains if each in known))
        )  # fmt: skip


def send_last_letter(services: Any, today: date) -> None:
    """It left on Friday at ten, and this week's begins as it was."""
    week, store = monday(today) - timedelta(weeks=1), services.store
    friday = datetime.combine(week + timedelta(days=4), time(10, 4), services.zone)
    present, store.clock = store.clock, FixedClock(friday)
    try:
        due = thursday(today + timedelta(days=17)) - timedelta(days=2)
        greeting = words.GREETING.format(day=full_day_month(due))
        services.newsletter.set_block(SetBlock(week=week, block_id=standing_id(BlockKind.GREETING), text=greeting))
        letters = services.newsletter.letters(week)
        chosen = {each.party_id: (each.channel,) for each in letters.addressees if each.aside is None}
        services.outbox.record_left(services.write_out(letters, chosen, enclosures=(), held_s=0))
    finally:
        store.clock = present
