"""Ask or warn about the changes that affect imported online votes, since no vote can be taken out of a total."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.questions import ActionQuestion, obtains_consent
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.meetings import Attendance, Meeting, MeetingAgendaItem
from secretariat.features.meetings.models.proxies import Proxy
from secretariat.features.meetings.models.voting import Candidate, OnlineBox, OnlineVote, Recusal, Resolution
from secretariat.features.meetings.queries.attendance_at_vote import load_attendance_at_vote
from secretariat.features.meetings.queries.lapsed_online_votes import format_lapsed_online_vote
from secretariat.features.meetings.queries.online_voters import load_online_voters
from secretariat.features.meetings.rules.online_voter import select_online_proxies
from secretariat.features.meetings.rules.vote_keys import build_election_key, build_vote_key
from secretariat.features.meetings.voting.changed_rows import find_updated_rows, list_inserted_rows


def confirm_changed_ballots(unit: WriteUnit) -> None:
    """Ask whether the online votes still count after this action changed what they answered.

    Raises ``UserError`` unless somebody says that they do.
    """
    changes = list(_iter_ballot_changes(unit))
    if not changes:
        return

    question = ActionQuestion(
        title=_("Do the online votes still count?"),
        text=" ".join((*changes, _("Keep them only if this does not change what members voted on."))),
        proposed=_("Keep these votes"),
        alternative=_("Do not save"),
        highlights_alternative=True,
        needs_consent=True,
    )
    if not obtains_consent(question):
        raise UserError(N_("Nothing was changed. Remove the imported votes in “Online vote”, then try again."))


def _iter_ballot_changes(unit: WriteUnit) -> Iterator[str]:
    """Yield a sentence for each text or candidate that this action changed after an import."""
    session = unit.session
    changed = {row for row, text in _find_former_texts(unit).items() if text and text.split() != row.text.split()}
    # Without a text, members voted on the title.
    renamed = unit.load_existing(Resolution, find_updated_rows(unit, Resolution, Resolution.title.key))
    for resolution in sorted(changed | {row for row in renamed if not row.text}, key=lambda row: row.id):
        if load_online_voters(session, build_vote_key(resolution.id)):
            yield _("Votes were cast online on the former text of resolution {number}.", number=resolution.number)

    changed_ids = unit.find_changed_rows(Candidate, Candidate.election_id.key, Candidate.withdrawn_at.key)
    for candidate in unit.load_existing(Candidate, changed_ids):
        if not load_online_voters(session, build_election_key(candidate.election_id)):
            continue
        if candidate.withdrawn_at is None:
            yield _("Votes were cast online before {name} became a candidate.", name=candidate.name)
        else:
            yield _("The votes cast online for {name} are no longer counted.", name=candidate.name)


def iter_imported_ballot_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield notices about the recusals and proxies that this action changed after an import."""
    session = unit.session
    stale_ids = _find_givers_of_lapsed_proxies(unit)
    for recusal in list_inserted_rows(unit, Recusal, Recusal.party_id.key):
        if recusal["party_id"] in load_online_voters(session, build_vote_key(recusal["resolution_id"])):
            stale_ids.add(recusal["party_id"])
    for party_id in sorted(stale_ids):
        yield format_lapsed_online_vote(session, party_id)


def _find_former_texts(unit: WriteUnit) -> dict[Resolution, str]:
    """Return the text that resolutions had before this action changed it, on them or on their agenda item."""
    texts = {}
    for item_id, (before, _after) in unit.find_changed_rows(MeetingAgendaItem, MeetingAgendaItem.details.key).items():
        if "details" not in before:
            continue
        for resolution in load_records_by(unit.session, Resolution.agenda_item_id, item_id):
            if resolution.has_item_text:
                texts[resolution] = before["details"]

    for resolution_id, (before, _after) in unit.find_changed_rows(Resolution, "text").items():
        if "text" in before:
            resolution = unit.get(Resolution, resolution_id)
            item = resolution.item
            texts[resolution] = item.details if item and before.get("has_item_text") else before["text"]
    return texts


def _find_givers_of_lapsed_proxies(unit: WriteUnit) -> set[int]:
    """Find the members whose proxy ends with this action, or with their arrival, after it was cast online."""
    changed_ids = unit.find_changed_rows(Proxy, Proxy.giver_id.key, Proxy.withdrawn_at.key)
    proxies = [unit.get(Proxy, proxy_id) for proxy_id in changed_ids]
    touched = {(proxy.meeting_id, proxy.giver_id) for proxy in proxies}
    if line_ids := unit.list_changed_ids(Attendance):
        lines = unit.session.scalars(select(Attendance).where(Attendance.id.between(min(line_ids), max(line_ids))))
        touched |= {(row.meeting_id, row.party_id) for row in lines if row.id in line_ids and row.party_id is not None}
    for deletion in unit.find_deleted_rows(Proxy):
        touched.add((deletion.before["meeting_id"], deletion.before["giver_id"]))

    giver_ids = set()
    for meeting_id in {meeting_id for meeting_id, _giver_id in touched}:
        query = select(OnlineBox).join(OnlineVote, OnlineVote.id == OnlineBox.online_vote_id)
        for box in unit.session.scalars(query.where(OnlineVote.meeting_id == meeting_id)).all():
            for party_id, _votes, caster_id in box.voters:
                if party_id == caster_id or (meeting_id, party_id) not in touched:
                    continue
                attendance = load_attendance_at_vote(unit.session, unit.get(Meeting, meeting_id), box.vote_key)
                if select_online_proxies(attendance).get(party_id) != caster_id:
                    giver_ids.add(party_id)
    return giver_ids
