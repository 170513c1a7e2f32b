"""Store each project's state and label, which were derived from votes, and move its other texts to its note.

Scores, the rules of the label and templates become kept items. Meetings, resolutions and recusals are only read.
"""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from typing import Any

import sqlalchemy as sa
from alembic import op

from secretariat.db.migration_keeping import (
    format_day,
    format_fields,
    join_paragraphs,
    keep_item,
    keep_template,
    read_rows,
)
from secretariat.db.migration_operations import drop_columns, drop_tables

revision = "0068"
down_revision = "0067"

_Row = sa.Row[Any]

_AREA = "Projets"
_DEFAULT_GRID: dict[str, Any] = {
    "criteria": [
        ["Innovation", 25],
        ["Marché et emplois", 20],
        ["Partenariat", 20],
        ["Faisabilité et budget", 15],
        ["Ancrage territorial", 10],
        ["Numérique responsable", 10],
    ],
    "floors": [350, 300, 200],
}
_DEFAULT_LEAD_TIMES = (10, 7, 21)
_LETTER_KINDS = "('project_opinion', 'project_news')"
_ENDED_MEETING_STATES = ("closed", "quorum_failed", "cancelled")
_FINAL_PROGRESS = ("finished", "unfunded", "abandoned")
_STATE_BY_STOP = {
    "inadmissible": "inadmissible",
    "given_up": "abandoned",
    "withdrawn": "withdrawn",
    "superseded": "adjourned",
}
_STOP_LABELS = {
    "inadmissible": "Déclaré irrecevable",
    "given_up": "Retiré par le porteur",
    "withdrawn": "Label retiré",
    "superseded": "Présenté à nouveau",
}
_OPINION_LABELS = {
    "labelled": "labellisé",
    "reserves": "labellisé avec réserves",
    "adjourned": "ajourné",
    "refused": "label refusé",
}
_PROGRESS_LABELS = {
    "awaiting": "en attente de la réponse du financeur",
    "running": "en cours",
    "finished": "mené à bien",
    "unfunded": "non financé",
    "abandoned": "abandonné",
}

_PROJECTS = sa.text("SELECT * FROM project").columns(
    **dict.fromkeys(("closes_on", "received_on", "admitted_on", "granted_on", "aid_on", "stopped_on"), sa.Date)
)
_FOLLOW_UPS = sa.text("SELECT * FROM project_follow_up ORDER BY noted_on, id").columns(noted_on=sa.Date)
# An opinion counted only while its resolution existed.
_OPINIONS = sa.text(
    """SELECT examination.*, meeting.held_on, meeting.state AS meeting_state, resolution.state AS vote_state,
        meeting.reference AS meeting_reference, resolution.number AS resolution_number,
        CASE WHEN resolution.has_item_text AND item.id IS NOT NULL THEN item.details ELSE resolution.text END AS voted
    FROM project_examination AS examination
    JOIN resolution ON resolution.id = examination.resolution_id
    JOIN meeting ON meeting.id = resolution.meeting_id
    LEFT JOIN agenda_item AS item ON item.id = resolution.agenda_item_id
    ORDER BY examination.id"""
).columns(held_on=sa.Date, issued_on=sa.Date)
_UPDATE_PROJECT = sa.text(
    """UPDATE project SET state = :state, granted_on = :granted_on, label_number = :number, summary = :note
    WHERE id = :id"""
).bindparams(sa.bindparam("granted_on", type_=sa.Date))
_WITHDRAW_EMAILS = sa.text(
    f"""UPDATE message SET state = 'withdrawn', reply = 'project'
    WHERE state IN ('waiting', 'later') AND paper = :paper
        AND mailing_id IN (SELECT id FROM mailing WHERE kind IN {_LETTER_KINDS})"""
)


def upgrade() -> None:
    with op.batch_alter_table("project", table_kwargs={"sqlite_autoincrement": True}) as batch:
        batch.add_column(sa.Column("state", sa.String(32), nullable=False, server_default="examined"))
        batch.add_column(sa.Column("label_number", sa.String(), nullable=True))
        batch.create_unique_constraint("uq_project_label_number", ["label_number"])

    connection = op.get_bind()
    currency = connection.scalar(sa.text("SELECT currency FROM association"))
    opinions = _group_by_project(connection.execute(_OPINIONS).all())
    follow_ups = _group_by_project(connection.execute(_FOLLOW_UPS).all())
    for project in connection.execute(_PROJECTS).all():
        _upgrade_project(project, opinions[project.id], follow_ups[project.id], currency)

    _keep_label_rules()
    _keep_reviews()
    _keep_opinions_without_resolution()
    keep_template(_AREA, "project_opinion", "notification de l’avis")
    keep_template(_AREA, "project_news", "demande de nouvelles")

    op.execute(f"DELETE FROM wording WHERE name IN {_LETTER_KINDS}")
    drop_tables("project_examination", "project_follow_up", "project_review", "label_rules")
    drop_columns(
        "project",
        *("call_title", "closes_on", "asked", "received_on", "admitted_on", "grid"),
        *("aid", "aid_on", "stop", "stopped_on", "stop_reason"),
    )


def _keep_label_rules() -> None:
    for rules in read_rows("SELECT * FROM label_rules"):
        grid = json.loads(rules.grid)
        lead_times = (rules.committee_days, rules.review_days, rules.file_days)
        if (grid, lead_times) == (_DEFAULT_GRID, _DEFAULT_LEAD_TIMES) and rules.members_only:
            continue

        text = join_paragraphs(
            format_fields(*((name, f"poids {weight}") for name, weight in grid["criteria"])),
            _describe_floors(grid),
            format_fields(
                ("Jours entre le comité et la clôture de l’appel", rules.committee_days),
                ("Jours entre les notes et le comité", rules.review_days),
                ("Jours entre le dossier complet et le comité", rules.file_days),
                ("Projets réservés aux adhérents actifs", "oui" if rules.members_only else "non"),
            ),
        )
        keep_item(_AREA, "Grille de notation et délais", text)


def _keep_reviews() -> None:
    """Keep each rapporteur's marks, with the grid that her project was scored on."""
    reviews = "SELECT review.*, title, grid FROM project_review review JOIN project ON project.id = project_id"
    for review in read_rows(f"{reviews} ORDER BY review.id"):
        grid = json.loads(review.grid or "null") or _DEFAULT_GRID
        marks = json.loads(review.marks or "null") or ()
        scores = [
            (name, f"{mark} sur 5 (poids {weight})")
            for (name, weight), mark in zip(grid["criteria"], marks, strict=False)
        ]
        text = join_paragraphs(
            format_fields(*scores) or "Aucune note n’a été donnée.",
            format_fields(("Commentaire", review.comment)),
            _describe_floors(grid) if scores else "",
        )
        keep_item(_AREA, f"Notes du rapporteur\u00a0: {review.title}", text, party_id=review.person_id)


def _describe_floors(grid: dict[str, Any]) -> str:
    labels = (f"Note minimale pour être {opinion}" for opinion in _OPINION_LABELS.values())
    floors = (f"{floor // 100},{floor % 100:02}" for floor in grid["floors"])
    return format_fields(*zip(labels, floors, strict=False))  # a refusal has no floor


def _keep_opinions_without_resolution() -> None:
    """Keep the opinions that no note receives, because the meeting has deleted their resolution."""
    query = (
        "SELECT examination.*, title FROM project_examination examination JOIN project ON project.id = project_id"
        " WHERE resolution_id NOT IN (SELECT id FROM resolution) ORDER BY examination.id"
    )
    for opinion in read_rows(query):
        details = format_fields(
            ("Motifs", opinion.reasons),
            ("Réserves ou points à améliorer", opinion.advice),
            ("Attestation", opinion.number),
            ("Établie le", format_day(opinion.issued_on)),
        )
        if details:  # without them, the opinion is only what the scores suggested
            text = join_paragraphs(format_fields(("Avis proposé", _OPINION_LABELS.get(opinion.opinion))), details)
            keep_item(_AREA, f"Avis retiré de l’ordre du jour\u00a0: {opinion.title}", text)


def _group_by_project(rows: Sequence[_Row]) -> defaultdict[int, list[_Row]]:
    groups = defaultdict(list)
    for row in rows:
        groups[row.project_id].append(row)
    return groups


def _upgrade_project(project: _Row, opinions: Sequence[_Row], follow_ups: Sequence[_Row], currency: str) -> None:
    current = next((row for row in reversed(opinions) if row.vote_state == "adopted" or _is_awaited(row)), None)
    verdict = current.opinion if current is not None and _is_given(current) else None

    granted_on = project.granted_on
    number = None
    if current is not None and verdict in ("labelled", "reserves"):
        granted_on = current.held_on
        number = current.number

    if project.stop is not None:
        state = _STATE_BY_STOP[project.stop]
        _withdraw_queued_emails(current, f"{number or f'LAB-P{project.id}'}-{len(follow_ups) + 1}")
    elif granted_on is not None and follow_ups and follow_ups[-1].advance in _FINAL_PROGRESS:
        state = follow_ups[-1].advance
    elif project.granted_on is not None:
        state = "labelled"
    else:
        state = verdict or "examined"

    paragraphs = [
        project.summary,
        "\n".join(_describe_application(project, currency)),
        *("\n".join(_describe_opinion(opinion)) for opinion in opinions),
        *map(_describe_follow_up, follow_ups),
        _describe_stop(project),
    ]
    note = "\n\n".join(filter(None, paragraphs))
    values = {"id": project.id, "state": state, "granted_on": granted_on, "number": number, "note": note}
    op.get_bind().execute(_UPDATE_PROJECT, values)


def _is_awaited(opinion: _Row) -> bool:
    """Return whether the meeting can still adopt an opinion, or replace it after a rejection."""
    is_undecided = opinion.vote_state in ("pending", "open", "rejected")
    return is_undecided and opinion.meeting_state not in _ENDED_MEETING_STATES


def _is_given(opinion: _Row) -> bool:
    """Return whether the committee adopted a known opinion without amending its text."""
    is_amended = opinion.voted.split() != opinion.text.split()
    return opinion.vote_state == "adopted" and opinion.opinion is not None and not is_amended


def _withdraw_queued_emails(opinion: _Row | None, news_reference: str) -> None:
    """Cancel the e-mails about a stopped project, which 1.2.0 would have done when it came to send them."""
    references = [news_reference]
    if opinion is not None:
        references.append(f"{opinion.meeting_reference}-{opinion.resolution_number}")
    op.get_bind().execute(_WITHDRAW_EMAILS, [{"paper": reference} for reference in references])


def _describe_application(project: _Row, currency: str) -> Iterator[str]:
    if project.call_title:
        yield _format_line("Appel à projets", project.call_title)
    if project.closes_on:
        yield _format_line("Clôture de l’appel", _format_date(project.closes_on))
    yield _format_line("Dossier reçu le", _format_date(project.received_on))
    if project.admitted_on:
        yield _format_line("Déclaré recevable le", _format_date(project.admitted_on))
    if project.asked is not None:
        yield _format_line("Aide demandée", _format_money(project.asked, currency))
    if project.aid is not None:
        notified = f", notifiée le {_format_date(project.aid_on)}" if project.aid_on else ""
        yield _format_line("Aide obtenue", _format_money(project.aid, currency) + notified)
    elif project.aid_on:
        yield _format_line("Aide notifiée le", _format_date(project.aid_on))


def _describe_opinion(opinion: _Row) -> Iterator[str]:
    day = _format_date(opinion.held_on)
    if _is_given(opinion):
        yield _format_line(f"Avis du comité du {day}", _OPINION_LABELS[opinion.opinion])
    elif opinion.vote_state == "adopted":
        yield _format_line(f"Texte adopté par le comité du {day}", opinion.voted)
    elif opinion.reasons and opinion.opinion:  # without reasons, the opinion is only what the scores suggested
        yield _format_line(f"Avis proposé au comité du {day}, sans vote d’adoption", _OPINION_LABELS[opinion.opinion])
    else:
        yield f"Inscrit à l’ordre du jour du comité du {day}"

    if opinion.reasons:
        yield _format_line("Motifs", opinion.reasons)
    if opinion.advice:
        yield _format_line("Réserves" if opinion.opinion == "reserves" else "Points à améliorer", opinion.advice)
    if opinion.number and opinion.issued_on:
        yield f"Attestation {opinion.number} établie le {_format_date(opinion.issued_on)}"


def _describe_follow_up(follow_up: _Row) -> str:
    lines = [_format_line(f"Suivi du {_format_date(follow_up.noted_on)}", _PROGRESS_LABELS[follow_up.advance])]
    if follow_up.jobs is not None:
        lines.append(_format_line("Emplois créés", str(follow_up.jobs)))
    if follow_up.text:
        lines.append(follow_up.text)
    return "\n".join(lines)


def _describe_stop(project: _Row) -> str:
    if project.stop is None:
        return format_fields(("Motif d’un arrêt annulé", project.stop_reason))
    heading = _STOP_LABELS[project.stop]
    if project.stopped_on:
        heading += f" le {_format_date(project.stopped_on)}"
    return _format_line(heading, project.stop_reason) if project.stop_reason else heading


def _format_line(label: str, text: str) -> str:
    return f"{label}\u00a0: {text}"


def _format_date(day: date) -> str:
    return f"{day:%d/%m/%Y}"


def _format_money(hundredths: int, currency: str) -> str:
    units, cents = divmod(hundredths, 100)
    amount = f"{units:,}".replace(",", "\u00a0") + (f",{cents:02d}" if cents else "")
    symbol = {"EUR": "€", "XPF": "FCFP"}.get(currency, currency)
    return f"{amount}\u00a0{symbol}"
