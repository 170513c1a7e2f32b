"""An assembly of three hours in the demonstration, and sixty paragraphs of what was said in it."""

from __future__ import annotations

import random
from datetime import time, timedelta
from typing import Any

from benchmarks import samples

PARAGRAPHS = 60
_SAID = (
    "présente un budget de 482 000,00 €, en hausse de 3 %. Les prestations en représentent les deux tiers.",
    "demande si le club restera ouvert aux non-adhérents, et à quelles conditions ils pourront s’y inscrire.",
    "répond que la subvention régionale est notifiée et que le premier versement est attendu avant l’été.",
    "propose d’ajouter 4 500,00 € à la ligne Formation, pris sur les fonds associatifs.",
)


def hold(app: Any) -> int:
    """Yesterday from 18 h 30 to 21 h 30: the usual agenda voted, people who come and go, a pause; the meeting's id."""
    from secretariat.association.rules import MeetingKind
    from secretariat.demo.sittings import Sitting
    from secretariat.meetings.commands import SaveMeeting
    from secretariat.meetings.sitting.commands import CheckOut, OpenSitting

    day = app.clock.today(str(app.zone)) - timedelta(days=1)
    meeting = SaveMeeting(
        kind=MeetingKind.ORDINARY, held_on=day, starts=time(18, 30), room="Amphi Cassin", with_typical_agenda=True
    )
    meeting_id = app.meetings.save_meeting(meeting)
    resolutions = app.voting.make_resolutions(meeting_id)
    app.meetings.convene(meeting_id, on=day - timedelta(days=21))
    voters = [entry.party_id for entry in app.meetings.roll(meeting_id).entries if entry.may_vote]
    sitting = Sitting(services=app, meeting_id=meeting_id, held_on=day, zone=app.zone)
    there, late = voters[: len(voters) * 2 // 3][:80], voters[len(voters) * 2 // 3 :]
    sitting.come(there, sitting.at(18, 0))
    start, step = sitting.at(18, 30), timedelta(minutes=170) / len(resolutions)
    app.sitting.open_sitting(
        OpenSitting(meeting_id=meeting_id, chaired_by="Hélène Fournier", secretary="Camille Morel", at=start)
    )
    for rank, resolution_id in enumerate(resolutions):
        at = start + step * rank
        sitting.come(late[2 * rank : 2 * rank + 2], at + timedelta(minutes=2))
        app.sitting.check_out(CheckOut(meeting_id=meeting_id, party_id=there[-1 - rank], at=at + timedelta(minutes=4)))
        if rank == len(resolutions) // 2:
            app.sitting.pause(meeting_id, at + timedelta(minutes=5))
            app.sitting.resume(meeting_id, at + timedelta(minutes=9))
        sitting.vote(resolution_id, at + timedelta(minutes=10), against=rank % 4, abstentions=rank % 3)
    app.sitting.close_sitting(meeting_id, sitting.at(21, 30))
    return int(meeting_id)


def write_up(app: Any, meeting_id: int) -> None:
    """Put the paragraphs between the facts."""
    from secretariat.meetings.writing.rules.entries import woven
    from secretariat.meetings.writing.rules.joining import paragraphs, text_of

    page, chance = app.writing.page(meeting_id), random.Random(samples.SEED)
    parts = paragraphs(woven("", page.entries))
    speakers = [each for each in page.speakers.all if each.stays]
    for at in sorted((chance.randrange(4, len(parts) - 1) for _each in range(PARAGRAPHS)), reverse=True):
        who = chance.choice(speakers)
        parts.insert(at, f"**{who.calls}** {' Puis, '.join(chance.sample(_SAID, 2))}")
    app.writing.keep_text(meeting_id, "", text_of(parts))
