"""Reduce grants to a list: each takes its action's name, its dates and, as a note, the texts of its dossier.

Budgets, shares of expenses and the rest of the dossier become kept items, as do two figures that activity reports no
longer have. The ledger is not touched. Amounts are in cents.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from datetime import date
from itertools import groupby
from typing import Any

import sqlalchemy as sa
from alembic import op

from secretariat.db.migration_keeping import (
    format_cents,
    format_day,
    format_fields,
    join_paragraphs,
    keep_item,
    read_rows,
)
from secretariat.db.migration_operations import drop_columns, drop_tables

revision = "0069"
down_revision = "0068"

_AREA = "Subventions"
_DEFAULT_GAP_PERCENT = 10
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
_STEPS = {
    "request": "Demande",
    "decision": "Décision",
    "convention": "Convention",
    "advance": "Acompte",
    "report": "Compte rendu",
    "balance": "Solde",
}
_PAPERS = {
    "form": "Formulaire du financeur",
    "statutes": "Statuts en vigueur",
    "officers": "Liste des personnes chargées de l’administration",
    "accounts": "Comptes approuvés",
    "auditor": "Rapport du commissaire aux comptes",
    "activity": "Rapport d’activité",
    "budget": "Budget de l’association",
    "bank": "Relevé d’identité bancaire",
    "power": "Pouvoir du signataire",
    "convention": "Convention signée",
    "vouchers": "Justificatif",
    "story": "Bilan de l’action",
    "other": "Autre pièce",
    "dossier": "Dossier enregistré",
}
# A category of expenses has no name of its own until it is renamed.
_CATEGORIES = {
    "supplies": "Achats et fournitures",
    "equipment": "Petit matériel",
    "rent": "Loyers et salles",
    "maintenance": "Entretien et réparations",
    "insurance": "Assurance",
    "professional_fees": "Honoraires",
    "advertising": "Impression et publicité",
    "travel": "Déplacements",
    "receptions": "Réceptions",
    "event_costs": "Frais d’événements",
    "postage": "Poste, téléphone et internet",
    "bank_fees": "Frais bancaires",
    "affiliations": "Affiliations et licences",
    "taxes": "Impôts et taxes",
    "salaries": "Salaires",
    "social_charges": "Charges sociales",
    "bad_debts": "Impayés abandonnés",
    "other_expenses": "Autres dépenses",
}

_SELECT_GRANTS = sa.text(
    """SELECT subsidy.*, task.text AS action, funder.name AS funder FROM subsidy
    JOIN task ON task.id = action_id JOIN funder ON funder.id = funder_id ORDER BY subsidy.id"""
)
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
        _keep_dossier(connection, grant)

    _keep_budgets()
    _keep_shares()
    _keep_required_papers()
    _move_former_report_figures()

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


def _keep_dossier(connection: sa.Connection, grant: Any) -> None:
    """Keep what ``_convert`` leaves out of a grant."""
    category_keys = {f"gap:{category.id}" for category in read_rows("SELECT id FROM finance_category")}
    answers = json.loads(grant.answers)
    gaps = [text for key, text in answers.items() if key.startswith("gap:") and key not in category_keys]
    has_own_gap = grant.gap_percent != _DEFAULT_GAP_PERCENT

    text = join_paragraphs(
        format_fields(("Écart à justifier", f"à partir de {grant.gap_percent}\u00a0%" if has_own_gap else "")),
        format_fields(*(("Écart sur une catégorie supprimée", gap) for gap in gaps)),
        format_fields(*_iter_former_plans(connection, grant)),
        format_fields(*_iter_classified_files(grant)),
    )
    if text:
        keep_item(_AREA, f"Dossier\u00a0: {grant.action} ({grant.funder})", text)


def _iter_former_plans(connection: sa.Connection, grant: Any) -> Iterator[tuple[str, str]]:
    """Yield what was planned for the steps that are over, the report's deadline apart."""
    steps = connection.execute(_SELECT_STEPS, {"id": grant.id}).all()
    open_steps = _list_open_steps(connection, grant, steps)
    for step in steps:
        if step in open_steps:
            continue
        is_amount_noted = step.done_on and step.kind in _DONE_STEPS
        amount = "" if is_amount_noted else format_cents(step.amount)
        deadline = f"échéance le {format_day(step.due_on)}" if step.due_on and step.kind != "report" else ""
        yield f"{_STEPS[step.kind]}, prévision", ", ".join(filter(None, (amount, deadline)))


def _iter_classified_files(grant: Any) -> Iterator[tuple[str, str]]:
    query = (
        "SELECT file.name, step, paper, description FROM subsidy_file file"
        " LEFT JOIN payment ON payment.id = expense_id WHERE subsidy_id = :id ORDER BY file.id"
    )
    for file in read_rows(query, id=grant.id):
        expense = f", pour la dépense «\u00a0{file.description}\u00a0»" if file.description else ""
        place = f"{_PAPERS[file.paper]} ({_STEPS[file.step].lower()}){expense}"
        yield f"Classement de «\u00a0{file.name}\u00a0»", place


def _keep_budgets() -> None:
    query = """SELECT action_id, year, task.text AS action, amount, category.name, category.key, ledger_number
        FROM action_budget JOIN task ON task.id = action_id JOIN finance_category category ON category.id = category_id
        ORDER BY action_id, year, ledger_number, category.id"""
    for lines in _group_by_action(read_rows(query)):
        amounts = [
            (line.name or _CATEGORIES.get(line.key, f"Compte {line.ledger_number}"), format_cents(line.amount))
            for line in lines
        ]
        text = format_fields(*amounts, ("Total", format_cents(sum(line.amount for line in lines))))
        keep_item(_AREA, f"Budget {lines[0].year}\u00a0: {lines[0].action}", text)


def _keep_shares() -> None:
    query = """SELECT action_id, year, task.text AS action, percent, paid_on, description, payment.amount
        FROM expense_share JOIN task ON task.id = action_id LEFT JOIN payment ON payment.id = expense_id
        ORDER BY action_id, year, paid_on, expense_share.id"""
    for lines in _group_by_action(read_rows(query)):
        text = format_fields(*((_describe_expense(line), f"{line.percent}\u00a0%") for line in lines))
        keep_item(_AREA, f"Part des dépenses {lines[0].year}\u00a0: {lines[0].action}", text)


def _describe_expense(expense: Any) -> str:
    if expense.amount is None:
        return "Dépense qui n’est plus dans les comptes"
    return ", ".join(filter(None, (format_day(expense.paid_on), expense.description, format_cents(-expense.amount))))


def _group_by_action(rows: Sequence[Any]) -> list[list[Any]]:
    return [list(lines) for _key, lines in groupby(rows, key=lambda row: (row.action_id, row.year))]


def _keep_required_papers() -> None:
    for funder in read_rows("SELECT name, papers FROM funder ORDER BY id"):
        lines = [
            (f"{_PAPERS[paper]} ({_STEPS[step].lower()})", "pièce demandée" if is_required else "pièce non demandée")
            for step, papers in json.loads(funder.papers).items()
            for paper, is_required in papers.items()
        ]
        if lines:
            keep_item(_AREA, f"Pièces à fournir\u00a0: {funder.name}", format_fields(*lines))


def _move_former_report_figures() -> None:
    """Move two figures of finalised reports to the kept items. Those of today that resemble them count other money."""
    is_former = "\"key\" IN ('budget', 'funding')"
    query = f"""SELECT figure.*, first_on, last_on, report.number FROM report_figure figure
        JOIN report ON report.id = report_id WHERE {is_former} ORDER BY report_id, figure.id"""
    for figure in read_rows(query):
        is_share = figure.key == "funding"
        label = "Part des subventions" if is_share else "Dépenses des actions subventionnées"
        text = format_fields(
            ("Rapport", f"du {format_day(figure.first_on)} au {format_day(figure.last_on)}, version {figure.number}"),
            (label, _describe_figure(figure.value, figure.whole if is_share else None)),
            ("Période précédente", _describe_figure(figure.before, figure.before_whole if is_share else None)),
        )
        keep_item("Rapport d’activité", f"Ancien chiffre\u00a0: {label}", text, on=figure.last_on)
    op.execute(f"DELETE FROM report_figure WHERE {is_former}")


def _describe_figure(value: int | None, whole: int | None) -> str:
    if value is None or not whole:
        return format_cents(value)
    percent = (200 * value + whole) // (2 * whole)
    return f"{percent}\u00a0%, soit {format_cents(value)} sur {format_cents(whole)} de subventions et de cotisations"
