"""Record the attendance of the meetings held before 1.1.0 so that today's rules count the quorum that they announced.

Those meetings were marked with the rules by which they had been counted. A proxy in the hands of its own giver counts
for nobody, unless it is overruled: it then counts whoever attends.
"""

from __future__ import annotations

import json
import re
from datetime import UTC, date, datetime, time, timedelta
from typing import Any

import sqlalchemy as sa
from alembic import op

from secretariat.core.text_normalization import name_key, normalize, sort_name
from secretariat.db.migration_keeping import keep_item, read_rows, to_date
from secretariat.db.migration_operations import drop_columns

revision = "0101"
down_revision = "0100"

_MARKS = ("quorum_counts_voters_only", "quorum_counts_proxies_apart", "quorum_counts_list_only")
_ATTENDING = ("present", "remote")
_OPENING = "opening"

# The reasons for having no vote that also leave a member out of every quorum.
_OUTSIDE_QUORUM = re.compile(
    "without a vote|member only since|record added|membership suspended|admission not|member for less|legal person"
    "|came to no assembly|same member|years old"
)
_ABOUT_STATUTES = re.compile(
    r"^(?!.*\b(proces.verba(l|ux)|pv|co-?optations?|(re)?elections?|dissolution|fusion)\b)"
    r".*\b(statuts|modifications? statutaires?)\b"
)


def upgrade() -> None:
    # The databases that version 2.0.0 made or upgraded have no such meeting, and no marks.
    if _MARKS[0] not in {column["name"] for column in sa.inspect(op.get_bind()).get_columns("meeting")}:
        return

    for meeting in read_rows(f"SELECT * FROM meeting WHERE {' OR '.join(_MARKS)} ORDER BY id"):
        rows = read_rows("SELECT * FROM attendance WHERE meeting_id = :id AND party_id IS NOT NULL", id=meeting.id)
        if meeting.quorum_counts_list_only:
            _record_listed_proxies(meeting, rows)
            _freeze_listed_committee(meeting, rows)
            _mark_amendments(meeting)

        rules = _load_quorum_rules(meeting)
        if rules is not None and meeting.quorum_counts_proxies_apart and not rules.get("quorum_counts_remote"):
            _leave_out_video(meeting, rows)
        if rules is not None and meeting.quorum_counts_voters_only and rules.get("quorum_base", "roll") == "roll":
            _leave_out_late_payers(meeting, rows)

    drop_columns("meeting", *_MARKS)


def _execute(statement: str, **values: Any) -> None:
    op.get_bind().execute(sa.text(statement), values)


def _load_quorum_rules(meeting: Any) -> dict[str, Any] | None:
    """Load the rules of a meeting by name, or None if it needed no quorum."""
    if meeting.statutes is not None:
        rules = dict(json.loads(meeting.statutes))
    else:
        kinds = ("ordinary", meeting.kind) if meeting.kind in ("extraordinary", "mixed") else (meeting.kind,)
        query = (
            "SELECT name, value FROM statute_parameter WHERE meeting_kind = :kind AND NOT is_silent"
            " AND effective_on <= :day ORDER BY effective_on"
        )
        stated = [rule for kind in kinds for rule in read_rows(query, kind=kind, day=meeting.held_on)]
        rules = {rule.name: json.loads(rule.value or "null") for rule in stated}
        rules.setdefault("quorum_counts_remote", rules.get("remote_allowed"))
    return rules if rules.get("quorum") else None


def _load_proxies(meeting: Any) -> list[Any]:
    """Load the proxies that were not withdrawn, with the ``last_holder_id`` of each."""
    query = (
        "SELECT proxy.*, COALESCE((SELECT holder_id FROM proxy_assignment WHERE proxy_id = proxy.id"
        " ORDER BY id DESC LIMIT 1), holder_id) AS last_holder_id"
        " FROM proxy WHERE meeting_id = :id AND withdrawn_at IS NULL ORDER BY id"
    )
    return read_rows(query, id=meeting.id)


def _hand_over(proxy: Any, holder_id: int, after: str | None = None) -> None:
    """Add a last change of holder, which applies after a vote or else from the opening."""
    _execute(
        "INSERT INTO proxy_assignment (version, proxy_id, holder_id, at, given_after) SELECT 1, id, :holder_id,"
        " COALESCE((SELECT MAX(at) FROM proxy_assignment WHERE proxy_id = proxy.id), received_at), :after"
        " FROM proxy WHERE id = :id",
        id=proxy.id,
        holder_id=holder_id,
        after=after,
    )


def _overrule(proxy: Any) -> None:
    _execute("UPDATE proxy SET overruled_at = COALESCE(overruled_at, received_at) WHERE id = :id", id=proxy.id)


def _make_void(proxy: Any) -> None:
    _hand_over(proxy, proxy.giver_id)
    _execute("UPDATE proxy SET overruled_at = NULL WHERE id = :id", id=proxy.id)


def _record_listed_proxies(meeting: Any, rows: list[Any]) -> None:
    """Make exactly those count who are listed as represented: minutes typed up before 1.1.0 checked no proxy."""
    attendees = [row for row in rows if row.presence in _ATTENDING]
    attendee_ids = {row.party_id for row in attendees}
    ids_by_name = {name_key(name): row.party_id for row in attendees for name in (row.organisation, row.name) if name}
    holders = {
        row.party_id: ids_by_name.get(name_key(row.represented_by)) for row in rows if row.presence == "represented"
    }

    for giver_id in sorted(holders.keys() - {proxy.giver_id for proxy in _load_proxies(meeting)}):
        insert = sa.text(
            "INSERT INTO proxy (version, meeting_id, giver_id, holder_id, received_at, is_given_in_session)"
            " VALUES (1, :id, :giver_id, :holder_id, :at, FALSE)"
        )
        at = sa.bindparam("at", _find_day_of_receipt(meeting), sa.DateTime(timezone=True))
        op.execute(insert.bindparams(at, id=meeting.id, giver_id=giver_id, holder_id=holders[giver_id] or giver_id))

    proxies = _load_proxies(meeting)
    last_ids = {proxy.giver_id: proxy.id for proxy in proxies}
    for proxy in proxies:
        if proxy.giver_id not in holders:
            if proxy.giver_id not in attendee_ids:
                _make_void(proxy)
        elif proxy.id != last_ids[proxy.giver_id]:
            _execute("UPDATE proxy SET withdrawn_at = received_at WHERE id = :id", id=proxy.id)
        else:
            known_id = proxy.last_holder_id if proxy.last_holder_id in attendee_ids else proxy.giver_id
            if (holder_id := holders[proxy.giver_id] or known_id) != proxy.last_holder_id:
                _hand_over(proxy, holder_id)
            _overrule(proxy)


def _find_day_of_receipt(meeting: Any) -> datetime:
    """Return an instant just before any deadline for proxies."""
    days = json.loads(meeting.statutes or "{}").get("proxies_days") or 0
    due_on = to_date(meeting.proxies_due_on) or date.fromisoformat(str(meeting.held_on)) - timedelta(days=days)
    return datetime.combine(due_on - timedelta(days=1), time(12), UTC)


def _freeze_listed_committee(meeting: Any, rows: list[Any]) -> None:
    """Give a roll to a committee's meeting if some of its voters had no mandate, since only a roll makes them count."""
    if meeting.kind in ("ordinary", "extraordinary", "mixed"):
        return
    if read_rows("SELECT id FROM roll WHERE meeting_id = :id", id=meeting.id):
        return

    mandates = read_rows(
        "SELECT person_id, committee_id, name FROM mandate JOIN party ON party.id = person_id"
        " WHERE starts_on <= :day AND (ended_on IS NULL OR ended_on >= :day)",
        day=meeting.held_on,
    )
    voters = {row.party_id: (row.name, row.title, row.votes) for row in rows if row.votes}
    if voters.keys() <= {mandate.person_id for mandate in mandates}:
        return

    seated = {row.person_id: (row.name, "", 1) for row in mandates if row.committee_id == meeting.committee_id}
    _execute(
        "INSERT INTO roll (version, meeting_id, reference_on, frozen_at)"
        " SELECT 1, id, held_on, CURRENT_TIMESTAMP FROM meeting WHERE id = :id",
        id=meeting.id,
    )
    for party_id, (name, title, votes) in (seated | voters).items():
        _execute(
            "INSERT INTO roll_line (version, roll_id, party_id, number, name, sort_key, representative, college, votes,"
            " may_vote, reasons) SELECT 1, id, :party_id, '', :name, :key, '', :title, :votes, TRUE, '[]'"
            " FROM roll WHERE meeting_id = :id",
            id=meeting.id,
            party_id=party_id,
            name=name,
            key=sort_name(name),
            title=title,
            votes=votes,
        )


def _mark_amendments(meeting: Any) -> None:
    """Store which resolutions amend the statutes: a renamed item kept its former subject, so their title decided."""
    query = (
        "SELECT resolution.id, resolution.title, subject FROM resolution"
        " LEFT JOIN meeting_agenda_item item ON item.id = agenda_item_id"
        " WHERE resolution.meeting_id = :id AND state = 'adopted' AND own_subject IS NULL"
    )
    for row in read_rows(query, id=meeting.id):
        if row.subject not in ("statutes", "dissolution") and _ABOUT_STATUTES.search(normalize(row.title)):
            _execute("UPDATE resolution SET own_subject = 'statutes' WHERE id = :id", id=row.id)


def _count_without_holder(meeting: Any, rows: list[Any], holder: Any) -> None:
    """Let the proxies that an attendee held count during her stay, although she does not count herself."""
    represented_ids = {row.party_id for row in rows if row.presence == "represented"}
    for proxy in _load_proxies(meeting):
        if proxy.last_holder_id == holder.party_id and proxy.giver_id in represented_ids:
            _overrule(proxy)
            _hand_over(proxy, proxy.giver_id, holder.arrived_after)
            if holder.left_after:
                _hand_over(proxy, holder.party_id, holder.left_after)


def _leave_out_video(meeting: Any, rows: list[Any]) -> None:
    """Before 1.0.0, those on video counted only if the statutes said so, but their proxies always did."""
    for row in rows:
        if row.presence == "remote":
            _execute("UPDATE meeting SET counts_video = FALSE WHERE id = :id", id=meeting.id)
            _count_without_holder(meeting, rows, row)


def _leave_out_late_payers(meeting: Any, rows: list[Any]) -> None:
    """Before 1.0.0, a member without a vote was in the base of the quorum, but never counted towards it."""
    lines = read_rows(
        "SELECT roll_line.* FROM roll_line JOIN roll ON roll.id = roll_id WHERE meeting_id = :id", id=meeting.id
    )
    late_ids = {line.party_id for line in lines if not line.may_vote and not _OUTSIDE_QUORUM.search(line.reasons)}
    if not lines and meeting.kind in ("ordinary", "extraordinary", "mixed"):
        late_ids = {row.party_id for row in rows if not row.votes}

    for proxy in _load_proxies(meeting):
        if proxy.giver_id in late_ids:
            _make_void(proxy)

    for row in rows:
        if row.party_id in late_ids and row.presence in _ATTENDING:
            _count_without_holder(meeting, [other for other in rows if other.party_id not in late_ids], row)
            _execute(
                "UPDATE attendance SET arrived_after = :key, left_after = :key WHERE id = :id", id=row.id, key=_OPENING
            )
            keep_item(
                "Réunions",
                f"Présence sans droit de vote ({meeting.title})",
                "Cette présence ne comptait pas dans le quorum. Pour garder le quorum annoncé, la liste de présence "
                "indique une arrivée et un départ juste après l’ouverture.",
                on=meeting.held_on,
                party_id=row.party_id,
            )
