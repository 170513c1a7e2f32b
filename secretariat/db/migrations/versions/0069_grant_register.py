"""Reduce grants to a list: each takes its action's name, its dates and, as a note, the texts of its dossier.

Budgets and shares of expenses are dropped. The ledger is not touched. Amounts are in cents.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from datetime import date
from typing import Any

import sqlalchemy as sa
from alembic import op

from secretariat.db.migration_operations import drop_columns, drop_tables

revision = "0069"
down_revision = "0068"

_PAYMENT_STEPS = ("advance", "balance")
_TASKS = {
    "request": "Déposer la demande",
    "decision": "Réponse attendue",
    "convention": "Signer la convention",
    "advance": "Acompte attendu",
    "balance": "Solde attendu",
}
_DONE_STEPS = {
    "request": "Demande envoyée",
    "convention": "Convention signée",
    "advance": "Aide reçue",
    "balance": "Aide reçue",
}
# The types that go, each with its former name and the type that counts in the same way.
_AID_TYPES = {
    "de_minimis": ("aide de minimis", "money"),
    "employment": ("aide à l’emploi", "other"),
    "private": ("mécénat ou fonds privé", "other"),
    "service": ("prestation vendue", "other"),
}
_QUESTIONS = {
    "aims": "Objectifs de l’action",
    "description": "Description de l’action",
    "public": "Bénéficiaires visés",
    "territory": "Territoire de l’action",
    "means": "Moyens matériels et humains",
    "indicators": "Indicateurs de réussite",
    "contact": "Personne chargée de la demande",
    "volunteers": "Nombre de bénévoles",
    "staff": "Nombre de salariés",
    "full_time": "Salariés en équivalent temps plein",
    "network": "Réseau ou fédération",
    "approvals": "Agréments",
    "notice": "Information des adhérents sur le contrat d’engagement républicain",
    "signer": "Signataire",
    "request_form": "Formulaire de la demande",
    "reached": "Bénéficiaires",
    "places": "Dates et lieux",
    "results": "Objectifs atteints",
    "remarks": "Observations pour le financeur",
    "report_form": "Formulaire du compte rendu",
    "story": "Bilan de l’action",
}

_SELECT_GRANTS = sa.text("SELECT subsidy.*, task.text AS action FROM subsidy JOIN task ON task.id = action_id")
_SELECT_STEPS = sa.text(
    "SELECT kind, due_on, done_on, amount, last_transaction_id FROM subsidy_step WHERE subsidy_id = :id ORDER BY id"
).columns(due_on=sa.Date, done_on=sa.Date)
_SELECT_OWED = sa.text(
    """
    SELECT coalesce(sum(amount), 0) FROM (
        SELECT amount FROM due WHERE grant_id = :id
        UNION ALL SELECT due_line.amount FROM due_line JOIN due ON due.id = receivable_id WHERE grant_id = :id
    ) AS owed
    """
)
_SELECT_PAYMENTS = sa.text(
    """
    SELECT coalesce(payment.payment_id, payment.id) AS id, sum(split.amount) AS amount
    FROM split JOIN payment ON payment.id = transaction_id JOIN due ON due.id = receivable_id
    WHERE grant_id = :id AND booked_on IS NOT NULL GROUP BY 1 ORDER BY 1
    """
)
_grants = sa.table(
    "subsidy",
    *(sa.column(name) for name in ("id", "purpose", "aid", "task", "note")),
    *(sa.column(name, sa.Date) for name in ("decided_on", "report_due_on", "reported_on", "task_due_on")),
    sa.column("is_refused", sa.Boolean),
)


def upgrade() -> None:
    with op.batch_alter_table("subsidy", table_kwargs={"sqlite_autoincrement": True}) as batch:
        batch.alter_column("asked", existing_type=sa.BigInteger(), nullable=True)
        batch.add_column(sa.Column("purpose", sa.String(), nullable=False, server_default=""))
        batch.add_column(sa.Column("is_refused", sa.Boolean(), nullable=False, server_default=sa.false()))
        batch.add_column(sa.Column("task", sa.String(), nullable=False, server_default=""))
        batch.add_column(sa.Column("note", sa.Text(), nullable=False, server_default=""))
        for name in ("decided_on", "report_due_on", "reported_on", "task_due_on"):
            batch.add_column(sa.Column(name, sa.Date()))

    connection = op.get_bind()
    for grant in connection.execute(_SELECT_GRANTS).all():
        connection.execute(sa.update(_grants).where(_grants.c.id == grant.id).values(_convert(connection, grant)))

    drop_tables("subsidy_step", "action_budget", "expense_share")
    drop_columns("funder", "papers")
    drop_columns("subsidy_file", "step", "paper", "expense_id")
    drop_columns(
        "subsidy", "action_id", "refusal", "reference", "cap_percent", "gap_percent", "volunteering", "answers"
    )


def _convert(connection: sa.Connection, grant: Any) -> dict[str, Any]:
    """Return a grant's new values. Its earliest open step becomes its task, and the other steps go to its note."""
    steps = connection.execute(_SELECT_STEPS, {"id": grant.id}).all()
    by_kind = {step.kind: step for step in steps}
    decision = by_kind.get("decision")
    report = by_kind.get("report")

    open_steps = _list_open_steps(connection, grant, steps)
    dated_steps = sorted((step for step in open_steps if step.due_on), key=lambda step: step.due_on)
    task = dated_steps[0] if dated_steps else None

    lines = list(_iter_terms(grant))
    for step in steps:
        if step.done_on and step.kind in _DONE_STEPS:
            lines.append(_describe_step(_DONE_STEPS[step.kind], step.amount, step.done_on))
        elif step in open_steps and step is not task:
            lines.append(_describe_step(_TASKS[step.kind], step.amount, step.due_on))
    lines += _iter_answers(connection, json.loads(grant.answers))

    _former_name, aid = _AID_TYPES.get(grant.aid, ("", grant.aid))
    return {
        "purpose": grant.action,
        "aid": aid,
        "decided_on": decision and decision.done_on,
        "is_refused": bool(grant.refusal),
        "report_due_on": report and report.due_on,
        "reported_on": report and report.done_on,
        "task": _describe_step(_TASKS[task.kind], task.amount, None) if task else "",
        "task_due_on": task and task.due_on,
        "note": "\n".join(lines),
    }


def _list_open_steps(connection: sa.Connection, grant: Any, steps: Sequence[Any]) -> list[Any]:
    """List the planned steps that are still to come, the report apart."""
    if grant.refusal:
        return []

    planned = [step for step in steps if not step.done_on and (step.due_on or step.amount)]
    done_kinds = {step.kind for step in steps if step.done_on}
    if "decision" not in done_kinds:
        return [step for step in planned if step.kind in ("request", "decision", "convention")]

    payments = connection.execute(_SELECT_PAYMENTS, {"id": grant.id}).all()
    owed = connection.execute(_SELECT_OWED, {"id": grant.id}).scalar_one()
    is_awaited = owed > sum(payment.amount for payment in payments)
    if "report" in done_kinds and not is_awaited:
        return []

    kinds = ("convention", *_PAYMENT_STEPS) if is_awaited or grant.aid == "in_kind" else ("convention",)
    open_steps = [step for step in planned if step.kind in kinds]

    # A planned advance had no date of receipt: it was done once a later payment had its amount.
    for payment in payments:
        for step in sorted(open_steps, key=lambda step: step.due_on or date.max):
            if step.kind == "advance" and step.amount == payment.amount and step.last_transaction_id < payment.id:
                open_steps.remove(step)
                break
    return open_steps


def _iter_terms(grant: Any) -> Iterator[str]:
    if grant.aid in _AID_TYPES:
        former_name, _aid = _AID_TYPES[grant.aid]
        yield _format_line("Type d’aide", former_name)
    if grant.refusal:
        yield _format_line("Motif du refus", grant.refusal)
    if grant.reference:
        yield _format_line("Numéro de la convention", grant.reference)
    if grant.cap_percent:
        yield _format_line("Plafond", f"{grant.cap_percent}\u00a0% du coût")
    if grant.volunteering:
        yield _format_line("Bénévolat admis", _format_amount(grant.volunteering))


def _iter_answers(connection: sa.Connection, answers: dict[str, str]) -> Iterator[str]:
    for key, label in _QUESTIONS.items():
        if answers.get(key):
            yield _format_line(label, answers[key])

    for category_id, number in connection.execute(sa.text("SELECT id, ledger_number FROM finance_category")).all():
        if text := answers.get(f"gap:{category_id}"):
            yield _format_line(f"Écart sur le compte {number}", text)


def _describe_step(label: str, amount: int | None, day: date | None) -> str:
    text = _format_line(label, _format_amount(amount)) if amount else label
    return f"{text} le {day:%d/%m/%Y}" if day else text


def _format_line(label: str, text: str) -> str:
    return f"{label}\u00a0: {text}"


def _format_amount(cents: int) -> str:
    """Format an amount without its currency, and without cents if it has none."""
    units, rest = divmod(cents, 100)
    text = f"{units:,}".replace(",", "\u202f")
    return f"{text},{rest:02}" if rest else text
