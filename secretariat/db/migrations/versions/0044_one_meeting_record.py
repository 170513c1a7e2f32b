"""Keep each fact of a meeting once, whether it was entered live or afterwards."""

import json
from collections import Counter
from collections.abc import Iterator
from datetime import UTC, datetime, time, timedelta
from textwrap import shorten
from typing import Any
from zoneinfo import ZoneInfo

import sqlalchemy as sa
from alembic import op

from secretariat.core.i18n import _
from secretariat.core.text_normalization import name_key
from secretariat.db.column_types import UtcDateTime

revision = "0044"
down_revision = "0043"


def upgrade() -> None:
    _share_resolution_texts()
    _end_undo_of_signatures()
    _record_listed_proxies()
    _move_decision_states_to_tasks()
    _convert_votes_between_texts()
    _add_election_details()
    _merge_office_elections()


def _convert_votes_between_texts() -> None:
    """Turn votes between versions and votes by majority judgment into text, and drop their columns."""
    op.add_column("resolution", sa.Column("result_text", sa.Text(), nullable=False, server_default=""))
    op.add_column("resolution", sa.Column("former_columns", sa.Text(), nullable=True))
    query = sa.text(
        "SELECT resolution.*, meeting.minutes_state FROM resolution JOIN meeting ON meeting.id = meeting_id"
        " WHERE question IS NOT NULL OR settled <> ''"
    )
    for resolution in op.get_bind().execute(query).mappings().all():
        _convert_vote_between_texts(resolution)
    for column in ("question", "earlier", "settled"):
        op.execute(f"ALTER TABLE resolution DROP COLUMN {column}")
    op.execute("ALTER TABLE vote_count DROP COLUMN boxes")
    op.execute(
        "UPDATE journal_entry SET is_undoable = FALSE WHERE id IN"
        " (SELECT entry_id FROM journal_change WHERE table_name IN ('resolution', 'vote_count'))"
    )


def _convert_vote_between_texts(resolution: sa.RowMapping) -> None:
    connection = op.get_bind()
    query = sa.text("SELECT * FROM vote_count WHERE resolution_id = :id")
    counts = connection.execute(query, {"id": resolution["id"]}).mappings().all()
    question = json.loads(resolution["question"] or "null")
    earlier = json.loads(resolution["earlier"] or "null")
    boxes = {count["id"]: json.loads(count["boxes"] or "null") for count in counts}
    former = {"question": question, "earlier": earlier, "settled": resolution["settled"], "boxes": boxes}
    values = {"former_columns": json.dumps(former)}
    if question and question["way"] != "for_against":
        texts = zip("ABCDEFGH", question["proposals"], strict=False)
        lines = [_("{name}: {title}", name=letter, title=text) for letter, text in texts]
        for number, round_ in enumerate(earlier or (), start=1):
            lines += [_("Round {number}:", number=number), *_describe_former_round(question, round_["figures"])]
        tally: Counter[str] = Counter()
        for count in counts:
            tally.update({name: votes for name, votes in count.items() if name.endswith("_count")})
            tally.update(boxes[count["id"]])
        is_begun = bool(earlier or tally.total())
        is_signed = resolution["minutes_state"] in ("signed", "approved", "sealed")
        is_awaited = resolution["state"] in ("pending", "open") and not is_signed
        if resolution["figures"] or tally.total():
            lines.append(_("Last round:") if earlier else _("Votes counted:"))
            lines += _describe_former_round(question, json.loads(resolution["figures"] or "null") or {"tally": tally})
        if is_awaited and not is_begun:
            # It becomes an ordinary resolution, whose text the secretary can still settle.
            values["text"] = "\n".join((resolution["text"], *lines)).strip()
        else:
            outcomes = {
                "adopted": _("Resolution adopted") + ".",
                "rejected": _("Resolution rejected") + ".",
                "withdrawn": _("This resolution is withdrawn; it is not put to the vote."),
            }
            undecided = _("This vote was not completed.") if is_begun else _("This resolution is not put to the vote.")
            lines.append(outcomes.get(resolution["state"], undecided))
            if resolution["state"] in ("withdrawn", "not_put"):
                lines.append(resolution["explanation"])
            values["result_text"] = "\n".join(filter(None, lines))
            if is_awaited:
                values["state"] = "not_put"
    assignments = ", ".join(f"{name} = :{name}" for name in values)
    connection.execute(
        sa.text(f"UPDATE resolution SET {assignments} WHERE id = :id"), {**values, "id": resolution["id"]}
    )


def _describe_former_round(question: dict[str, Any], figures: dict[str, Any]) -> Iterator[str]:
    yield from (f"- {line}" for line in _describe_former_tally(question, figures["tally"]))
    for college in figures.get("by_college", ()):
        name = _("college {name}, weight {weight}", name=college["college"], weight=college["weight"])
        yield from (f"- {line} ({name})" for line in _describe_former_tally(question, college["tally"]))
    ranking = figures.get("ranking", {})
    if figures.get("verdict") in ("casting_for", "casting_against"):
        yield _("The chair’s casting vote breaks the tie.")
    elif ranking.get("retained") and ranking["level"]:
        yield _("A drawing of lots breaks the tie.")
    if ranking.get("retained") and question["way"] == "mentions":
        yield _("Proposal {letter} is selected by majority judgment.", letter=ranking["retained"])
    elif ranking.get("retained"):
        yield _("Version {letter} is selected.", letter=ranking["retained"])
    yield figures.get("explanation", "")


def _describe_former_tally(question: dict[str, Any], tally: dict[str, int]) -> Iterator[str]:
    labels = {}
    for letter in "ABCDEFGH":
        labels[letter] = letter
        labels |= {f"{letter}{rank}": f"{letter}, {grade}" for rank, grade in enumerate(question["mentions"], start=1)}
    labels.update(for_count=_("For"), against_count=_("Against"), abstention_count=_("Abstention"))
    labels.update(blank_count=_("Blank"), null_count=_("Null"))
    for key, label in labels.items():
        if tally.get(key):
            yield _("{name}: {title}", name=label, title=tally[key])


def _share_resolution_texts() -> None:
    """Let the resolutions still to be voted read their text from their agenda item, if it is the same."""
    op.add_column("resolution", sa.Column("has_item_text", sa.Boolean(), nullable=False, server_default=sa.false()))
    # The unused copy stays in its column, where the undo journal expects it.
    op.execute(
        "UPDATE resolution SET has_item_text = TRUE WHERE state = 'pending' AND election_id IS NULL"
        " AND text = (SELECT details FROM agenda_item WHERE agenda_item.id = resolution.agenda_item_id)"
        " AND id IN (SELECT MIN(id) FROM resolution GROUP BY agenda_item_id)"
        " AND meeting_id IN (SELECT id FROM meeting WHERE minutes_state IN ('none', 'draft'))"
    )


def _end_undo_of_signatures() -> None:
    """Refuse to undo or redo a signature, an erratum or a seal: archived minutes now change by a new version."""
    op.execute(
        "UPDATE journal_entry SET is_undoable = FALSE WHERE id IN"
        " (SELECT entry_id FROM journal_change WHERE table_name IN ('signed_paper', 'seal'))"
    )


def _record_listed_proxies() -> None:
    """Turn the holders typed in attendance lists into proxies, except where the list has given a quorum."""
    op.add_column("proxy", sa.Column("overruled_at", UtcDateTime()))
    op.add_column("meeting", sa.Column("counts_video", sa.Boolean()))
    for name in ("quorum_counts_list_only", "went_ahead"):
        op.add_column("meeting", sa.Column(name, sa.Boolean(), nullable=False, server_default=sa.false()))
    is_listed = (
        "meeting.id NOT IN (SELECT meeting_id"
        " FROM sitting WHERE opened_at IS NOT NULL AND meeting_id IN (SELECT meeting_id FROM movement))"
    )
    was_held = (
        "minutes_state IN ('signed', 'approved', 'sealed') OR state IN ('closed', 'quorum_failed')"
        " OR minutes_state = 'draft' AND id IN (SELECT meeting_id FROM attendance WHERE presence = 'present')"
    )
    op.execute(f"UPDATE meeting SET quorum_counts_list_only = TRUE WHERE ({was_held}) AND {is_listed}")
    query = sa.text(
        "SELECT meeting_id, party_id, represented_by, held_on, proxies_due_on, statutes FROM attendance"
        " JOIN meeting ON meeting.id = meeting_id WHERE presence = 'represented' AND party_id IS NOT NULL"
        f" AND NOT quorum_counts_list_only AND {is_listed} ORDER BY attendance.id"
    )
    rows = op.get_bind().execute(query.columns(held_on=sa.Date, proxies_due_on=sa.Date)).all()
    for row in rows:
        _add_listed_proxy(row)
    if rows:
        op.execute(
            "UPDATE journal_entry SET is_undoable = FALSE WHERE id IN (SELECT entry_id FROM journal_change"
            " WHERE table_name IN ('attendance', 'proxy'))"
        )


def _add_listed_proxy(row: Any) -> None:
    """Record a typed proxy as received just before any deadline, in place of one to another holder."""
    connection = op.get_bind()
    holder_id = _find_typed_holder(row.meeting_id, row.represented_by)
    due_on = row.proxies_due_on or row.held_on - timedelta(
        days=json.loads(row.statutes or "{}").get("proxies_days") or 0
    )
    given = "meeting_id = :meeting AND giver_id = :giver AND withdrawn_at IS NULL"
    values = {"meeting": row.meeting_id, "giver": row.party_id}
    recorded = connection.scalars(sa.text(f"SELECT holder_id FROM proxy WHERE {given}"), values).all()
    if recorded and (holder_id in recorded if holder_id else any(recorded)):
        return
    # The last action dates the file: a proxy for a coming meeting cannot have been received later.
    last_at = connection.scalar(
        sa.select(sa.func.max(sa.column("at", UtcDateTime()))).select_from(sa.table("journal_entry"))
    )
    before_deadline = datetime.combine(due_on - timedelta(days=1), time(12), UTC)
    at = sa.bindparam("at", min(before_deadline, last_at or before_deadline), type_=UtcDateTime())
    connection.execute(sa.text(f"UPDATE proxy SET withdrawn_at = :at WHERE {given}").bindparams(at), values)
    insert = sa.text(
        "INSERT INTO proxy (version, meeting_id, giver_id, holder_id, holder_name, received_at, is_given_in_session,"
        " may_be_passed_on, instructions, withdrawal_reason)"
        " VALUES (1, :meeting, :giver, :holder, :name, :at, FALSE, FALSE, '{}', '')"
    )
    connection.execute(
        insert.bindparams(at), {**values, "holder": holder_id, "name": "" if holder_id else row.represented_by}
    )


def _find_typed_holder(meeting_id: int, typed: str) -> int | None:
    """Find the only party with a name: among the attendees, else their representatives, else all members."""
    attendees = "FROM attendance WHERE meeting_id = :meeting AND presence IN ('present', 'remote')"
    for query in (
        f"SELECT party_id, name {attendees}",
        f"SELECT party_id, organisation {attendees}",
        "SELECT id, name FROM party WHERE id IN (SELECT party_id FROM membership)",
    ):
        rows = op.get_bind().execute(sa.text(query), {"meeting": meeting_id})
        matches: set[int | None] = {party_id for party_id, name in rows if name_key(name) == name_key(typed)}
        if matches:
            return matches.pop() if len(matches) == 1 else None
    return None


def _move_decision_states_to_tasks() -> None:
    """Link tasks to their meeting, and drop the states of decisions. What the minutes print stays on the decision."""
    identifier = sa.BigInteger().with_variant(sa.Integer(), "sqlite")
    with op.batch_alter_table("task", table_kwargs={"sqlite_autoincrement": True}) as batch:
        for parent in ("meeting", "decision"):
            batch.add_column(sa.Column(f"{parent}_id", identifier))
            batch.create_foreign_key(f"fk_task_{parent}_id", parent, [f"{parent}_id"], ["id"])
            batch.create_index(f"ix_task_{parent}_id", [f"{parent}_id"])
    connection = op.get_bind()
    task = sa.Table(
        "task", sa.MetaData(), sa.Column("done_at", UtcDateTime), autoload_with=connection, resolve_fks=False
    )
    minutes = connection.execute(sa.text("SELECT meeting_id, links FROM minutes WHERE links IS NOT NULL"))
    for meeting_id, stored in minutes.all():
        if links := json.loads(stored):
            connection.execute(task.update().where(task.c.id.in_(links["tasks"])).values(meeting_id=meeting_id))
    _add_decision_tasks(connection, task)
    with op.batch_alter_table("decision", table_kwargs={"sqlite_autoincrement": True}) as batch:
        for name in ("state", "horizon", "closed_on", "outcome"):
            batch.drop_column(name)
    op.execute(
        "UPDATE journal_entry SET is_undoable = FALSE"
        " WHERE id IN (SELECT entry_id FROM journal_change WHERE table_name = 'decision')"
        " OR id IN (SELECT entry_id FROM journal_change WHERE table_name = 'task'"
        " INTERSECT SELECT entry_id FROM journal_change WHERE table_name = 'minutes')"
    )


def _add_decision_tasks(connection: sa.Connection, task: sa.Table) -> None:
    """Add a task for each decision that somebody followed up. « To do » alone was only the default state."""
    followed = sa.text(
        "SELECT decision.*, party.name AS person, meeting.held_on FROM decision"
        " JOIN meeting ON meeting.id = decision.meeting_id LEFT JOIN party ON party.id = decision.person_id"
        " WHERE decision.state <> 'to_do' OR horizon <> 'short' OR responsible <> '' OR party.id IS NOT NULL"
        " OR due_on IS NOT NULL OR resolution_id IS NOT NULL OR decision.body_id <> meeting.body_id"
        " OR outcome <> '' ORDER BY decision.id"
    ).columns(due_on=sa.Date, closed_on=sa.Date, held_on=sa.Date)
    zone = connection.scalar(sa.text("SELECT time_zone FROM association")) or "UTC"
    terms = {"medium": _("Medium term"), "long": _("Long term")}
    for decision in connection.execute(followed).all():
        values = {
            "version": 1,
            "meeting_id": decision.meeting_id,
            "decision_id": decision.id,
            "text": shorten(decision.text, 200, placeholder="…"),
            "author": "",
            "assignee": decision.responsible or decision.person or "",
            "due_on": decision.due_on,
            "is_started": decision.state == "in_progress",
            "is_dropped": decision.state == "dropped",
            "progress": decision.outcome,
            "progress_on": decision.closed_on,
        }
        if decision.state in ("done", "dropped"):
            values["done_at"] = datetime.combine(decision.closed_on or decision.held_on, time(12), ZoneInfo(zone))
            # With a term, a finished task would be added to the activity report of a past year.
            values["progress"] = f"{decision.outcome}\n{terms.get(decision.horizon, '')}".strip()
        elif decision.horizon in terms:
            values["term"] = decision.horizon
        connection.execute(task.insert().values(values))


def _add_election_details() -> None:
    op.add_column("body", sa.Column("includes_officers", sa.Boolean(), nullable=False, server_default=sa.true()))
    for name in ("for_count", "against_count", "abstention_count"):
        op.add_column("election", sa.Column(name, sa.Integer()))
    for name in ("is_by_board", "is_accepted", "ends_at_next_assembly"):
        op.add_column("election", sa.Column(name, sa.Boolean(), nullable=False, server_default=sa.false()))
    for name in ("leaving_ids", "staying_ids", "mandate_changes", "former_ids"):
        op.add_column("election", sa.Column(name, sa.Text()))
    op.add_column("candidate", sa.Column("functions", sa.Text()))
    op.add_column("candidate", sa.Column("title", sa.String(), nullable=False, server_default=""))
    for name in ("replaces_offices", "is_reelected", "is_newcomer"):
        op.add_column("candidate", sa.Column(name, sa.Boolean(), nullable=False, server_default=sa.false()))
    # Signed minutes of a live election state the acceptance, and their extracts must go on doing so.
    op.execute(
        "UPDATE election SET is_accepted = TRUE WHERE is_closed AND stated IS NULL"
        " AND meeting_id IN (SELECT id FROM meeting WHERE minutes_state IN ('signed', 'approved', 'sealed'))"
    )


def _merge_office_elections() -> None:
    """Turn each election of officers into an election to the bureau."""
    connection = op.get_bind()
    query = (
        "SELECT o.*, i.title FROM office_election o LEFT JOIN agenda_item i ON i.id = o.agenda_item_id ORDER BY o.id"
    )
    for former in connection.execute(sa.text(query)).all():
        _copy_office_election(connection, former)
    op.execute(
        "UPDATE journal_entry SET is_undoable = FALSE WHERE id IN (SELECT entry_id FROM journal_change"
        " WHERE table_name IN ('office_election', 'elected_officer'))"
    )
    # The erasure of a person would no longer find the names in these rows.
    op.execute("DELETE FROM journal_change WHERE table_name IN ('office_election', 'elected_officer')")
    op.drop_table("elected_officer")
    op.drop_table("office_election")


def _copy_office_election(connection: sa.Connection, former: Any) -> None:
    def insert(table: str, **values: Any) -> Any:
        values["version"] = 1
        connection.execute(sa.table(table, *map(sa.column, values)).insert().values(values))
        return connection.scalar(sa.select(sa.func.max(sa.column("id"))).select_from(sa.table(table)))

    query = sa.text("SELECT * FROM elected_officer WHERE office_election_id = :id ORDER BY id")
    by_person: dict[int, list[Any]] = {}
    for officer in connection.execute(query, {"id": former.id}):
        by_person.setdefault(officer.person_id, []).append(officer)
    changes = json.loads(former.mandate_changes or "{}")
    bureau = "SELECT id FROM body WHERE kind = 'bureau' OR name = 'Bureau' ORDER BY kind <> 'bureau', id"
    body_id = connection.scalar(sa.text(bureau)) or insert(
        "body", kind="bureau", name="Bureau", position=0, is_by_admission=False
    )
    copied = (
        "meeting_id",
        "agenda_item_id",
        "is_by_board",
        "is_accepted",
        "for_count",
        "against_count",
        "abstention_count",
    )
    election_id = insert(
        "election",
        **{name: getattr(former, name) for name in copied},
        body_id=body_id,
        title=former.title or "Élection du bureau",
        seats=len(by_person),
        kind="several",
        rounds=2,
        tie_break="oldest",
        is_secret=False,
        is_closed=True,
        stated=json.dumps({"at": None, "empty_boxes": [], "is_unanimous": bool(former.is_unanimous), "method": None}),
        leaving_ids=json.dumps(changes.pop("leaving", [])),
        mandate_changes=json.dumps(changes) if changes else None,
        former_ids=json.dumps(
            {"election": former.id, "officers": [row.id for rows in by_person.values() for row in rows]}
        ),
    )
    for position, (person_id, rows) in enumerate(by_person.items()):
        insert(
            "candidate",
            election_id=election_id,
            person_id=person_id,
            name=rows[0].name,
            organisation="",
            list_name="",
            position=position,
            statement="",
            elected_in=1,
            functions=json.dumps([row.function for row in rows]),
            is_newcomer=rows[0].is_newcomer,
        )
