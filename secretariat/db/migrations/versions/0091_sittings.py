"""Turn each sitting into an attendance list, and each draft of formal minutes into the text of a page (decision 049).

Times become places in the order of the votes, and sentences. The text of finished minutes is never touched.
"""

from __future__ import annotations

import json
import re
from collections import defaultdict
from collections.abc import Iterator, Mapping
from datetime import UTC, datetime, time
from types import SimpleNamespace
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

import sqlalchemy as sa
from alembic import op

from secretariat.db.migration_keeping import keep_item

revision = "0091"
down_revision = "0090"

Row = SimpleNamespace

_TABLES = (
    "agenda_item",
    "attendance",
    "ballot_mark",
    "candidate",
    "candidate_votes",
    "decision",
    "election",
    "election_round",
    "meeting",
    "minutes",
    "movement",
    "named_vote",
    "officers_change",
    "party",
    "proxy",
    "proxy_handing",
    "resolution",
    "roll",
    "roll_line",
    "sitting",
    "sitting_note",
    "sitting_pause",
)
_OPENING = "opening"
_END_OF_TIME = datetime.max.replace(tzinfo=UTC)

# A generated passage was stored as "{{item 3}}". If the user reworded it, a digest and her quoted lines followed.
_REFERENCE = re.compile(r"\{\{(?P<key>\w+(?: \w+)*)\}\}(?P<digest>\n\{\{[0-9a-f]{8}\}\}(?P<quoted>(?:\n>.*)*))?")
_WRITTEN_OPENING = "L’an deux mille"
_WRITTEN_VOTE = re.compile(r"### (?:(?P<election>Élection\b)|(?:\S+ r|R)ésolution\b)")
_WRITTEN_RESULT = re.compile(
    r"Cette résolution, mise aux voix, est |Vote [^.]+majorité requise|.*sièges? (est|sont) à pourvoir|Candidat\w*\s: "
    r"|\*\*\w+ tour\*\*\s: \d|\| Candidat \||Sièges pourvus à ce tour"
)
_MARKS = re.compile(r"([\\`*_\[\]<>#|]|&(?=#?\w+;)|\{(?=\{))")

# The sentences of the page's opening that each passage held.
_OPENING_SENTENCES = {
    "opening": ("meeting", "place", "chair", "secretary"),
    "convocation": ("first_meeting", "postponement", "convocation", "documents"),
    "agenda": ("agenda",),
    "attendance": ("attendance", "minors", "non_voters", "guests", "names", "overruled", "quorum"),
}
_PARTS = {"ordinary": "Partie ordinaire", "extraordinary": "Partie extraordinaire"}
_PRESENCES = {"room": "present", "remote": "remote"}


class _Passage(NamedTuple):
    """Hold what the reference ``key`` of a draft becomes. A rewording replaces its ``paragraphs``, never its block."""

    key: str
    paragraphs: tuple[str, ...] = ()
    block: str = ""
    at: datetime | None = None
    item_id: int | None = None


class _Vote(NamedTuple):
    """Hold a resolution or a round that was counted, with those whose ballot was taken before they left."""

    at: datetime
    key: str
    voter_ids: set[int]


class _Records:
    """Hold the rows of one meeting."""

    def __init__(self, tables: Mapping[str, sa.Table], meeting_id: int) -> None:
        self.tables = tables
        (self.meeting,) = self.load("meeting", "id", meeting_id)
        self.sitting = next(iter(self.load_own("sitting")), None)
        self.minutes = next(iter(self.load_own("minutes")), None)
        self.opened_at: datetime | None = self.sitting.opened_at if self.sitting else None
        self.movements = sorted(self.load_own("movement"), key=lambda row: (row.at, row.rank))
        self.resolutions = sorted(self.load_own("resolution"), key=lambda row: row.number)
        self.elections = self.load_own("election")
        self.proxies = self.load_own("proxy")

        roll_ids = [roll.id for roll in self.load_own("roll")]
        self.roll = {line.party_id: line for line in self.load("roll_line", "roll_id", *roll_ids)}
        self.votes = sorted(self._iter_votes(), key=lambda vote: vote.at)

    def load(self, name: str, column: str, *ids: int) -> list[Row]:
        table = self.tables[name]
        query = sa.select(table).where(table.c[column].in_(ids)).order_by(table.c.id)
        return [
            Row(**{key: _to_utc(value) for key, value in row.items()})
            for row in op.get_bind().execute(query).mappings()
        ]

    def load_own(self, name: str) -> list[Row]:
        return self.load(name, "meeting_id", self.meeting.id)

    def update(self, name: str, row: Row, **values: Any) -> None:
        table = self.tables[name]
        op.execute(sa.update(table).where(table.c.id == row.id).values(**values))

    def insert(self, name: str, /, **values: Any) -> None:
        op.execute(sa.insert(self.tables[name]).values(version=1, **values))

    def get_name(self, party_id: int) -> str:
        return str((self.roll.get(party_id) or self.load("party", "id", party_id)[0]).name)

    def is_in_session(self, at: datetime) -> bool:
        if self.sitting is None or self.opened_at is None:
            return False
        return self.opened_at < at <= (self.sitting.closed_at or _END_OF_TIME)

    def find_vote_before(self, at: datetime) -> str | None:
        """Return the key of the last vote before an instant, "opening" if there is none, or None before the opening."""
        if self.opened_at is None or at <= self.opened_at:
            return None
        return [_OPENING, *(vote.key for vote in self.votes if vote.at < at)][-1]

    def format_hour(self, at: datetime) -> str:
        return _format_time(at.astimezone(ZoneInfo(self.meeting.time_zone)).time())

    def _iter_votes(self) -> Iterator[_Vote]:
        if self.opened_at is None:
            return

        for resolution in self.resolutions:
            at = resolution.closed_at
            if resolution.figures:
                at = datetime.fromisoformat(json.loads(resolution.figures)["at"])
            is_timed = resolution.stated is None or json.loads(resolution.stated)["at"]
            if at is not None and is_timed:
                ballots = self.load("ballot_mark", "resolution_id", resolution.id)
                ballots += self.load("named_vote", "resolution_id", resolution.id)
                yield _Vote(at, _get_block_key(resolution), _list_attending_voters(ballots))

        for election in self.elections:
            for round_ in self.load("election_round", "election_id", election.id):
                if round_.closed_at is not None and election.stated is None:
                    ballots = self.load("ballot_mark", "round_id", round_.id)
                    yield _Vote(round_.closed_at, f"election {election.id}", _list_attending_voters(ballots))


def upgrade() -> None:
    metadata = sa.MetaData()
    metadata.reflect(op.get_bind(), only=_TABLES, resolve_fks=False)

    query = (
        "SELECT meeting_id FROM sitting UNION SELECT meeting_id FROM movement UNION SELECT meeting_id FROM sitting_note"
        " UNION SELECT meeting_id FROM minutes WHERE NOT is_short"
    )
    _convert_named_holders()
    for meeting_id in sorted(op.get_bind().scalars(sa.text(query))):
        records = _Records(metadata.tables, meeting_id)
        if records.meeting.minutes_state in ("none", "draft") and not (records.minutes and records.minutes.is_short):
            _convert_draft(records)
        if records.movements:
            _convert_attendance(records)
        if records.opened_at is not None:
            _convert_proxies(records)

    op.execute(
        "UPDATE meeting SET state = CASE WHEN convened_on IS NULL THEN 'draft' ELSE 'convened' END WHERE state = 'open'"
    )


def _convert_named_holders() -> None:
    """Give a holder to each proxy that had a mere name, lest it become blank. Its giver stands in, leaving it void."""
    # Discarding a correction of short minutes could replace a known holder with her name.
    op.execute(
        "UPDATE proxy SET holder_id = COALESCE(("
        "SELECT MIN(party.id) FROM attendance JOIN party ON party.id = attendance.party_id"
        " WHERE attendance.meeting_id = proxy.meeting_id AND proxy.holder_name IN (attendance.name, party.name)"
        " AND proxy.meeting_id IN (SELECT meeting_id FROM minutes WHERE is_short)"
        "), giver_id) WHERE holder_name <> '' AND holder_id IS NULL"
    )


def _to_utc(value: Any) -> Any:
    if not isinstance(value, datetime):
        return value
    # SQLite stores UTC without saying so, and a server answers in the time zone of its session.
    return value.replace(tzinfo=UTC) if value.tzinfo is None else value.astimezone(UTC)


def _get_block_key(resolution: Row) -> str:
    """Return the key of a resolution. The next revision makes a slate its election, unless that slate failed."""
    if resolution.election_id is not None and resolution.state in ("pending", "open", "adopted"):
        return f"election {resolution.election_id}"
    return f"vote {resolution.id}"


def _list_attending_voters(ballots: list[Row]) -> set[int]:
    return {ballot.party_id for ballot in ballots if ballot.counted_as in _PRESENCES}


def _convert_attendance(records: _Records) -> None:
    """Tick all who checked in, with the votes after which they came and went."""
    by_party = defaultdict(list)
    for movement in records.movements:
        by_party[movement.party_id].append(movement)
    rows = {row.party_id: row for row in records.load_own("attendance")}

    # Once a meeting was opened, only the check-ins counted.
    for party_id, row in rows.items():
        has_vote = party_id in records.roll and records.roll[party_id].may_vote
        if records.opened_at and has_vote and party_id not in by_party and row.presence in _PRESENCES.values():
            records.update("attendance", row, presence="absent")

    for party_id, movements in by_party.items():
        arrival = movements[0]
        stay = _find_stay(records, party_id, movements)
        values: dict[str, Any] = {"presence": "absent"}
        if stay is not None:
            values = {"presence": _PRESENCES[arrival.mode], "arrived_after": stay[0], "left_after": stay[1]}

        if party_id in rows:
            records.update("attendance", rows[party_id], represented_by="", **values)
            continue
        line = records.roll.get(party_id)
        records.insert(
            "attendance",
            meeting_id=records.meeting.id,
            party_id=party_id,
            name=records.get_name(party_id),
            organisation=arrival.person or (line.representative if line else ""),
            title="",
            represented_by="",
            votes=line.votes if line else 0,
            **values,
        )


def _find_stay(records: _Records, party_id: int, movements: list[Row]) -> tuple[str | None, str | None] | None:
    """Return (arrived after, left after), or None for somebody who left for good before the opening.

    A line of the list holds one absence. Whoever had several stays from her first arrival to her last departure, so
    that no vote has more ballots than voters.
    """
    changes = json.loads(records.roll[party_id].history or "[]") if party_id in records.roll else []
    admissions = [datetime.fromisoformat(row["at"]) for row in changes if row["votes"] and not row["former_votes"]]

    def attends(at: datetime) -> bool:
        kinds = [movement.kind for movement in movements if movement.at <= at]
        return kinds[-1:] == ["arrived"] and all(admitted_at <= at for admitted_at in admissions[-1:])

    # One round is enough to have taken part in an election.
    attended = {_OPENING: attends(records.opened_at or _END_OF_TIME)}
    for vote in records.votes:
        attended[vote.key] = attended.get(vote.key, False) or attends(vote.at) or party_id in vote.voter_ids
    keys = list(attended)
    presences = [*attended.values(), attends(_END_OF_TIME)]

    if not any(presences):
        key = records.find_vote_before(movements[-1].at)
        return None if key is None else (key, key)

    arrivals = [key for rank, key in enumerate(keys) if presences[rank + 1] and not presences[rank]]
    departures = [key for rank, key in enumerate(keys) if presences[rank] and not presences[rank + 1]]
    if len(arrivals) <= 1 and len(departures) <= 1:
        return next(iter(arrivals), None), next(iter(departures), None)
    return None if presences[0] else arrivals[0], None if presences[-1] else departures[-1]


def _convert_proxies(records: _Records) -> None:
    """Make each proxy count for the same votes and the same holders as in the sitting."""
    assert records.sitting is not None
    statutes = json.loads(records.meeting.statutes or "{}")
    policy = statutes.get("blank_proxies")
    if "blank_proxies" in statutes.get("unsaid", ()):
        policy = records.meeting.blank_proxies or policy
    # Blank proxies now go to the chair who signs, who may not be the one who opened the meeting.
    president_id = (records.sitting.president_id or records.sitting.chair_id) if policy == "to_president" else None

    for proxy in records.proxies:
        holder_id = proxy.holder_id or president_id
        steps = [(row.at, row.holder_id) for row in records.load("proxy_handing", "proxy_id", proxy.id)]

        # While it is in the hands of its giver, a proxy counts for nobody.
        if holder_id and _is_brought_late(records, proxy, holder_id):
            steps[:0] = [(records.opened_at, proxy.giver_id), (proxy.received_at, holder_id)]
        elif holder_id != proxy.holder_id:
            steps.insert(0, (min([proxy.received_at, *(at for at, _holder_id in steps)]), holder_id))

        is_only_one = sum(other.giver_id == proxy.giver_id for other in records.proxies) == 1
        if proxy.withdrawn_at and records.find_vote_before(proxy.withdrawn_at) and is_only_one:
            steps.append((proxy.withdrawn_at, proxy.giver_id))
            records.update("proxy", proxy, withdrawn_at=None, overruled_at=None)

        handings = records.tables["proxy_handing"]
        op.execute(sa.delete(handings).where(handings.c.proxy_id == proxy.id))
        for at, party_id in sorted(steps, key=lambda step: step[0]):
            given_after = records.find_vote_before(at)
            records.insert("proxy_handing", proxy_id=proxy.id, holder_id=party_id, at=at, given_after=given_after)


def _is_brought_late(records: _Records, proxy: Row, holder_id: int) -> bool:
    """Return whether a proxy was recorded after the opening or a vote that its holder had attended."""
    received_after = records.find_vote_before(proxy.received_at)
    arrivals = [records.find_vote_before(row.at) for row in records.movements if row.party_id == holder_id]
    has_waited = any(row.party_id == holder_id and row.at <= proxy.received_at for row in records.movements)
    return not proxy.is_given_in_session and has_waited and received_after not in (None, arrivals[0])


def _convert_draft(records: _Records) -> None:
    minutes = records.minutes
    body = minutes.body if minutes else ""
    for election in records.elections:
        if election.former_ids:  # Version 1.0 numbered the elections of officers apart.
            former_key = f"offices {json.loads(election.former_ids)['election']}"
            body = body.replace("{{" + former_key + "}}", "{{" + f"election {election.id}" + "}}")

    typed, rewordings = _parse_draft(body)
    events = [*_iter_notes(records), *_iter_events(records)]
    chair, secretary = _find_signatories(records)

    is_generated = len(typed) > 1 or records.opened_at is not None or not body.strip()
    if minutes is None and not (records.opened_at or events or chair or secretary):
        return

    # The first version wrote every fact into the text.
    is_written_out = len(typed) == 1 and _WRITTEN_OPENING in body
    if is_written_out:
        typed[""] = _replace_written_votes(records, typed[""])
        passages = [note for note in _iter_notes(records) if any(text not in body for text in note.paragraphs)]
    else:
        passages = _list_passages(records, events, list(typed)) if is_generated else events
    paragraphs = _merge(passages, typed, rewordings)

    left_out = [
        key for name, keys in _OPENING_SENTENCES.items() if name in rewordings or is_written_out for key in keys
    ]
    left_out.append("tasks")  # Formal minutes listed earlier to-dos only under an item of their agenda.
    if records.meeting.state != "open" and any(event.key.startswith("movement") for event in events):
        left_out.append("movements")  # The text gives them, with their times.

    values = {
        "body": "\n\n".join(paragraphs) + "\n" if paragraphs else "",
        "chaired_by": chair,
        "secretary": secretary,
        "left_out": json.dumps(left_out),
    }
    if minutes is None:
        saved_at = records.opened_at or datetime.combine(records.meeting.held_on, time.min, UTC)
        records.insert("minutes", meeting_id=records.meeting.id, kind="minutes", saved_at=saved_at, **values)
        records.update("meeting", records.meeting, minutes_state="draft")
    else:
        records.update("minutes", minutes, **values)


def _replace_written_votes(records: _Records, paragraphs: list[str]) -> list[str]:
    """Put blocks in place of the accounts of votes. Somebody may have typed inside these, so keep the whole draft."""
    resolutions = list(records.resolutions)
    elections = list(records.elections)
    converted = []
    wording: list[str] | None = None  # None outside the account of a vote
    for paragraph in paragraphs:
        if paragraph.startswith("#"):
            wording = None
        heading = _WRITTEN_VOTE.match(paragraph)
        title = paragraph.replace("\\", "")
        resolution = next((row for row in resolutions if title.endswith(row.title)), None)

        if heading and heading["election"] and len(elections) == 1:
            converted.append("{{" + f"election {elections.pop().id}" + "}}")
            wording = []
        elif heading and not heading["election"] and resolution:
            resolutions.remove(resolution)
            converted.append("{{" + _get_block_key(resolution) + "}}")
            wording = resolution.text.splitlines()
        elif wording is None or not (paragraph in wording or _WRITTEN_RESULT.match(paragraph)):
            converted.append(paragraph)

    if converted != paragraphs:
        title = f"Brouillon du procès-verbal, avant la mise à jour ({records.meeting.title})"
        keep_item("Réunions", title, "\n\n".join(paragraphs), on=records.meeting.held_on)
    return converted


def _split_paragraphs(text: str) -> list[str]:
    return [part.strip("\n") for part in text.replace("\r\n", "\n").split("\n\n") if part.strip()]


def _parse_draft(body: str) -> tuple[dict[str, list[str]], dict[str, list[str]]]:
    """Return the paragraphs typed after each reference ("" before the first), and the user's wording of passages."""
    typed: dict[str, list[str]] = {"": []}
    rewordings: dict[str, list[str]] = {}
    key = ""
    for paragraph in _split_paragraphs(body):
        match = _REFERENCE.fullmatch(paragraph)
        if match is None:
            typed[key].append(paragraph)
            continue

        key = match["key"]
        typed.setdefault(key, [])
        if match["digest"]:
            rewordings.setdefault(key, []).extend(_split_paragraphs(re.sub(r"\n> ?", "\n", match["quoted"])))
    return typed, rewordings


def _merge(passages: list[_Passage], typed: dict[str, list[str]], rewordings: dict[str, list[str]]) -> list[str]:
    """Put the typed text after the passage that it followed, or else after the last one that remains before it."""
    keys = {passage.key for passage in passages}
    following = defaultdict(list)
    anchor = ""
    for key, paragraphs in typed.items():
        if key in keys:
            anchor = key
        elif key.startswith("annex "):
            following[anchor].append("{{" + key + "}}")
        if key not in keys:
            following[anchor] += rewordings.get(key, [])
        following[anchor] += paragraphs

    merged = following[""]
    for passage in passages:
        if passage.block and passage.block not in merged:
            merged.append(passage.block)
        merged += rewordings.get(passage.key, passage.paragraphs)
        merged += following.pop(passage.key, [])
    return merged


def _find_signatories(records: _Records) -> tuple[str, str]:
    """Return the last chair and the last minute-taker."""
    chair = records.minutes.chaired_by if records.minutes else ""
    secretary = records.minutes.secretary if records.minutes else ""
    for officers in _list_officers(records):
        chair = _get_chair_name(records, officers) or chair
        secretary = officers.secretary or secretary
    return chair, secretary


def _list_officers(records: _Records) -> list[Row]:
    changes = sorted(records.load_own("officers_change"), key=lambda row: row.at)
    return [records.sitting, *changes] if records.sitting else []


def _get_chair_name(records: _Records, officers: Row) -> str:
    if officers.chaired_by or officers.chair_id is None:
        return str(officers.chaired_by)
    people = [row.person for row in records.movements if row.party_id == officers.chair_id and row.person]
    return str(people[0]) if people else records.get_name(officers.chair_id)


def _list_passages(records: _Records, events: list[_Passage], draft_keys: list[str]) -> list[_Passage]:
    """List all the passages of the minutes, in the order in which the meeting went."""
    facts = [*events, *_iter_vote_passages(records)]
    items = sorted(records.load_own("agenda_item"), key=lambda row: row.position)
    if records.meeting.state == "quorum_failed":
        proceedings = [fact for fact in facts if not fact.block or fact.at]
    elif items or any(fact.at for fact in facts):
        proceedings = _arrange_under_items(records, items, facts)
    else:  # The user's own headings stand for the agenda.
        ranks = {key: rank for rank, key in enumerate(draft_keys)}
        proceedings = sorted(facts, key=lambda fact: ranks.get(fact.key, len(ranks)))

    return [
        *map(_Passage, _OPENING_SENTENCES),
        _Passage("sitting", tuple(_iter_opening_sentences(records))),
        _Passage("rules"),
        *proceedings,
        _Passage("decisions", _format_decisions(records)),
        _Passage("end", _format_closing(records)),
    ]


def _arrange_under_items(records: _Records, items: list[Row], facts: list[_Passage]) -> list[_Passage]:
    """Put the facts in time order under the heading of their item. An item without a time keeps its rank."""
    timed = sorted((fact for fact in facts if fact.at), key=lambda fact: (fact.at, bool(fact.block)))
    untimed = [fact for fact in facts if not fact.at]
    by_id: dict[int | None, Row] = {item.id: item for item in items}
    passages = [fact for fact in untimed if fact.item_id is None and not fact.block]
    begun: list[int | None] = []

    def begin(item_id: int | None) -> None:
        item = by_id.get(item_id)
        parts = [by_id[other].part for other in begun if other is not None]
        if item and records.meeting.kind == "mixed" and parts[-1:] != [item.part]:
            key = _number_key(f"part {item.part}", passages)
            passages.append(_Passage(key, (f"# {_PARTS[item.part]}",)))

        key = _number_key(f"item {item_id or 0}", passages)
        passages.append(_Passage(key, _format_item(records, item, is_resumed=item_id in begun)))
        if item and item_id not in begun:
            passages.extend(fact for fact in untimed if fact.item_id == item_id and not fact.block)
        begun.append(item_id)

    def finish(item_id: int | None) -> None:
        passages.extend(fact for fact in untimed if fact.item_id == item_id and fact.block)

    def add_untimed_items(until: int | None) -> None:
        for item in items:
            is_to_come = item.id not in begun and any(fact.item_id == item.id for fact in timed)
            if item.id == until or is_to_come:
                return
            if item.id not in begun:
                begin(item.id)
                finish(item.id)

    waiting = []  # What happened between two votes goes under the heading of the second.
    for rank, fact in enumerate(timed):
        waiting.append(fact)
        if not fact.block and fact.item_id is None:
            continue
        if begun[-1:] != [fact.item_id]:
            add_untimed_items(fact.item_id)
            begin(fact.item_id)
        passages.extend(waiting)
        waiting = []
        if fact.item_id is not None and all(later.item_id != fact.item_id for later in timed[rank + 1 :]):
            finish(fact.item_id)

    add_untimed_items(None)
    if any(fact.item_id is None and fact.block for fact in untimed):
        if begun[-1:] != [None]:
            begin(None)
        finish(None)
    return [*passages, *waiting]


def _number_key(key: str, passages: list[_Passage]) -> str:
    """Number a key that is repeated, as the draft did."""
    count = sum(passage.key == key or passage.key.startswith(f"{key} ") for passage in passages)
    return f"{key} {count + 1}" if count else key


def _format_item(records: _Records, item: Row | None, *, is_resumed: bool) -> tuple[str, ...]:
    title = f"{item.position}. {_escape(item.title)}" if item else "Autres votes"
    if item is None or is_resumed:
        return (f"## {title} (suite)" if is_resumed else f"## {title}",)

    paragraphs = [f"## {title}"]
    if item.presenter:
        paragraphs.append(f"Présentation\u00a0: {_escape(item.presenter)}.")
    if item.is_late and records.meeting.convened_on:
        paragraphs.append("Ce point a été ajouté à l’ordre du jour après l’envoi des convocations.")

    is_voted_text = any(row.agenda_item_id == item.id and row.has_item_text for row in records.resolutions)
    if item.ballot == "none" and not item.is_dropped and not is_voted_text:
        paragraphs += _escape_lines(item.details)
    return tuple(paragraphs)


def _iter_vote_passages(records: _Records) -> Iterator[_Passage]:
    times = {_get_block_key(row): row.opened_at for row in records.resolutions if row.state == "open"}
    for row in records.load("election_round", "election_id", *(election.id for election in records.elections)):
        if row.state == "open":
            times[f"election {row.election_id}"] = row.opened_at
    times |= {vote.key: vote.at for vote in reversed(records.votes)}

    slate_keys = set()
    for resolution in records.resolutions:
        key = _get_block_key(resolution)
        # The next revision deletes a slate, and the count of a vote that was still open.
        loses_explanation = key.startswith("election") or resolution.state == "open"
        remarks = _escape_lines(resolution.explanation) if loses_explanation else []
        slate_keys.add(key)
        block = "{{" + key + "}}"
        yield _Passage(f"vote {resolution.id}", tuple(remarks), block, times.get(key), resolution.agenda_item_id)

    for election in records.elections:
        key = f"election {election.id}"
        if key not in slate_keys:
            withdrawals = tuple(_iter_withdrawals(records, election))
            yield _Passage(key, withdrawals, "{{" + key + "}}", times.get(key), election.agenda_item_id)


def _iter_withdrawals(records: _Records, election: Row) -> Iterator[str]:
    """Name those who withdrew after a round."""
    for candidate in records.load("candidate", "election_id", election.id):
        if candidate.withdrawn_at and records.load("candidate_votes", "candidate_id", candidate.id):
            act = "retire sa candidature" if candidate.elected_in is None else "renonce à son poste"
            yield _escape(f"{candidate.name} {act}.")


def _iter_notes(records: _Records) -> Iterator[_Passage]:
    for note in records.load_own("sitting_note"):
        at = note.at if records.is_in_session(note.at) else None
        text = "\n".join(_escape_lines(note.text))
        yield _Passage(f"note {note.id}", (text,) if text else (), at=at, item_id=note.agenda_item_id)


def _iter_events(records: _Records) -> Iterator[_Passage]:
    """Tell what interrupted the meeting, each in a sentence that starts with its time."""

    def tell(key: str, at: datetime, clause: str, reason: str = "") -> _Passage:
        sentence = f"À {records.format_hour(at)}, {clause}."
        if reason:
            sentence += f" Motif\u00a0: {reason.rstrip('. ')}."
        return _Passage(key, (_escape(sentence),), at=at)

    for rank, movement in enumerate(records.movements):
        if records.is_in_session(movement.at) and (clause := _describe_movement(records, movement, rank)):
            yield tell(f"movement {movement.id}", movement.at, clause)

    for proxy in records.proxies:
        giver = records.get_name(proxy.giver_id)
        for rank, row in enumerate(records.load("proxy_handing", "proxy_id", proxy.id)):
            if records.is_in_session(row.at):
                clause = f"le pouvoir donné par {giver} est remis à {records.get_name(row.holder_id)}"
                yield tell(f"proxy {proxy.id} {rank}", row.at, clause)
        if proxy.withdrawn_at and records.is_in_session(proxy.withdrawn_at):
            clause = f"le pouvoir donné par {giver} est retiré"
            yield tell(f"withdrawal {proxy.id}", proxy.withdrawn_at, clause, proxy.withdrawal_reason)

    for line in records.roll.values():
        for rank, change in enumerate(json.loads(line.history or "[]")):
            at = datetime.fromisoformat(change["at"])
            clause = f"{line.name} {'reçoit' if change['votes'] else 'perd'} le droit de vote"
            if records.is_in_session(at):
                yield tell(f"roll {line.party_id} {rank}", at, clause, change["reason"])

    officers = _list_officers(records)
    for rank, change in enumerate(officers[1:]):
        former = _get_chair_name(records, officers[rank])
        chair = _get_chair_name(records, change)
        if former and chair not in ("", former):
            yield tell(f"officers {rank} chair", change.at, f"{chair} succède à {former} à la présidence de la séance")
        former = officers[rank].secretary
        if former and change.secretary not in ("", former):
            clause = f"{change.secretary} succède à {former} au secrétariat de la séance"
            yield tell(f"officers {rank} minutes", change.at, clause)

    for pause in records.load_own("sitting_pause"):
        until = f" jusqu’à {records.format_hour(pause.to_at)}" if pause.to_at else ""
        yield tell(f"pause {pause.id}", pause.from_at, f"la séance est suspendue{until}")


def _describe_movement(records: _Records, movement: Row, rank: int) -> str:
    name = records.get_name(movement.party_id)
    if movement.kind == "left":
        for proxy in records.proxies:
            if proxy.giver_id == movement.party_id and proxy.received_at == movement.at and proxy.holder_id:
                return f"{name} quitte la séance et donne pouvoir à {records.get_name(proxy.holder_id)}"
        return f"{name} quitte la séance"

    earlier = [row for row in records.movements[:rank] if row.party_id == movement.party_id]
    way = " à distance" if movement.mode == "remote" else ""
    if not earlier:
        return f"{name} rejoint la séance{way}"
    if earlier[-1].kind == "left":
        return f"{name} revient en séance{way}"
    return "" if earlier[-1].mode == movement.mode else f"{name} poursuit la séance{way or ' dans la salle'}"


def _iter_opening_sentences(records: _Records) -> Iterator[str]:
    sitting = records.sitting
    if sitting is None:
        return

    if sitting.opened_at is not None:
        yield f"La séance est ouverte à {records.format_hour(sitting.opened_at)}."
    if sitting.opening_reason:
        yield _escape(f"Motif de l’ouverture sans quorum certain\u00a0: {sitting.opening_reason.rstrip('. ')}.")
    is_stored_by_vote = any(sitting.no_quorum_reason in row.explanation for row in records.resolutions)
    if sitting.no_quorum_reason not in ("", sitting.opening_reason) and not is_stored_by_vote:
        yield _escape(f"Motif de la poursuite des votes sans quorum\u00a0: {sitting.no_quorum_reason.rstrip('. ')}.")
    if sitting.tellers:
        yield _escape(f"Scrutateurs\u00a0: {sitting.tellers.rstrip('. ')}.")


def _format_decisions(records: _Records) -> tuple[str, ...]:
    lines = []
    for decision in records.load_own("decision"):
        due_on = f"{decision.due_on:%d/%m/%Y}" if decision.due_on else ""
        cells = map(_escape, (decision.reference, decision.text, decision.responsible, due_on))
        lines.append(f"| {' | '.join(cells)} |")

    header = ("| N° | Décision | Responsable | Échéance |", "|---|---|---|---|")
    return ("## Décisions", "\n".join((*header, *lines))) if lines else ()


def _format_closing(records: _Records) -> tuple[str, ...]:
    meeting = records.meeting
    if records.sitting and records.sitting.closed_at:
        return (f"La séance est levée à {records.format_hour(records.sitting.closed_at)}.",)

    has_attendance = meeting.attendance_totals or records.load_own("attendance")
    if meeting.ends and has_attendance and not records.movements:
        return (f"La séance est levée à {_format_time(meeting.ends)}.",)
    return ()


def _format_time(hour: time) -> str:
    return f"{hour.hour}\u00a0h" + (f"\u00a0{hour.minute:02d}" if hour.minute else "")


def _escape(text: str) -> str:
    return _MARKS.sub(r"\\\1", " ".join(text.splitlines()))


def _escape_lines(text: str) -> list[str]:
    """Escape the lines of a plain text for Markdown, keeping their bullets."""
    lines = [re.sub(r"^[-+*]\s+", "- ", line.strip()) for line in text.splitlines() if line.strip()]
    return [re.sub(r"^(\d+)([.)])(?=\s|$)", r"\1\\\2", _escape(line)) for line in lines]
