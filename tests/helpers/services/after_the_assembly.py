"""Hold an assembly, for the tests of what follows it."""

from __future__ import annotations

from datetime import date, datetime, time

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.attachments import store_attachment
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.commands import SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn, OpenLiveMeeting
from secretariat.features.meetings.minutes.commands import RecordExternalConvocation
from secretariat.features.meetings.models.meetings import Annex
from secretariat.features.meetings.rules.states import Ballot
from secretariat.features.members.rules.members import Channel
from tests.helpers.meetings import vote_all_for
from tests.helpers.services.board_sample import PARIS
from tests.helpers.services.meetings_sample import prepare
from tests.helpers.services.voting_sample import add_resolution
from tests.helpers.setup_cache import cached_setup

AMENDMENT = "L’article 12 des statuts est ainsi rédigé : « le cinquième des membres ». L’article 30 est abrogé."


def open_assembly(app: Application, clock: FixedClock, meeting: int) -> None:
    """Check in every voter at 18:30 on the day of the assembly, and open it."""
    clock.instant = datetime.combine(app.meetings.detail(meeting).held_on, time(18, 30), PARIS)
    for entry in app.meetings.roll(meeting).entries:
        if entry.may_vote:
            app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=entry.party_id))
    app.live_meeting.open_meeting(
        OpenLiveMeeting(meeting_id=meeting, chaired_by="Claire Aubert", secretary="Odette Roy")
    )


def adopt(app: Application, resolution: int) -> None:
    app.voting.open_vote(resolution)
    vote_all_for(app, resolution)
    app.voting.proclaim(resolution)


@cached_setup
def held(app: Application, clock: FixedClock) -> int:
    """Hold the assembly of 17 June 2027, which adopts a budget and amends article 12, and add an annex."""
    meeting = prepare(app).meeting_id
    item = app.meetings.save_agenda_item(
        SaveAgendaItem(meeting_id=meeting, title="Modification des statuts", ballot=Ballot.OPEN)
    )
    accounts = add_resolution(app, meeting, "Budget", text="Le budget est adopté.")
    statutes = add_resolution(app, meeting, "Quorum", text=AMENDMENT, agenda_item_id=item)

    open_assembly(app, clock, meeting)
    for resolution in app.voting.resolutions(meeting):
        if resolution.id in (accounts, statutes):
            adopt(app, resolution.id)
    app.live_meeting.close_meeting(meeting)

    app.minutes.record_external_convocation(
        RecordExternalConvocation(meeting_id=meeting, sent_on=date(2027, 5, 28), channel=Channel.EMAIL)
    )

    with app.store.write("Annex") as unit:
        digest = store_attachment(unit.session, b"Poste;Montant", file_name="budget.csv", media_type="text/csv")
        unit.add(Annex(meeting_id=meeting, title="Budget 2028", file_name="budget.csv", digest=digest))
    return meeting


def next_assembly(app: Application) -> int:
    day = date(2028, 6, 15)
    return app.meetings.save_meeting(
        SaveMeeting(kind=MeetingKind.ORDINARY, held_on=day, starts=time(18, 30), room="Siège", with_typical_agenda=True)
    )
