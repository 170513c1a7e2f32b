"""Drop the marks of former accounting rules, and say what set the price of every place. Amounts are in cents."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Any

import sqlalchemy as sa
from alembic import op

from secretariat.core.text_normalization import name_key, split_words
from secretariat.db.migration_keeping import format_cents, format_day, keep_item, read_rows, to_date
from secretariat.db.migration_operations import drop_columns

revision = "0065"
down_revision = "0064"

_INTRODUCTION = (
    "Une version antérieure comptait les sommes ci-dessous selon d’autres règles. Les soldes et les sommes dues "
    "aujourd’hui n’ont pas changé. Le rapport financier d’une année passée peut différer de celui que vous aviez "
    "imprimé. Les dossiers créés pour le comptable sont conservés."
)
_SELECT_DEBTS = """
    SELECT starts_on, amount + coalesce((SELECT sum(amount) FROM due_line WHERE receivable_id = due.id), 0) AS amount
    FROM due WHERE
"""
_SELECT_ADVANCES = """
    SELECT starts_on, split.amount FROM due
    JOIN split ON split.receivable_id = due.id JOIN payment ON payment.id = split.transaction_id
    WHERE NOT allows_advance AND booked_on < coalesce(earned_on, starts_on)
"""
_MARKS = (
    (
        f"{_SELECT_DEBTS} kind = 'ticket' AND NOT is_accrued",
        "Inscriptions aux événements, comptées seulement une fois payées",
    ),
    (f"{_SELECT_DEBTS} kind != 'ticket' AND NOT is_accrued", "Subventions, comptées seulement une fois reçues"),
    (_SELECT_ADVANCES, "Cotisations payées avant leur saison, comptées dès leur paiement"),
    (
        f"{_SELECT_DEBTS} earned_on IS NOT NULL OR former_rules_until IS NOT NULL",
        "Cotisations d’une période verrouillée, comptées dès le début de leur année et sans créance abandonnée",
    ),
)
_SELECT_EARLY_OPENINGS = """
    SELECT name, opening_balance, opened_on FROM bank_account WHERE shows_opening_early AND opening_balance != 0
    ORDER BY id
"""

# Revision 0034 dated these debts after the lock. Without their mark, that would take their income out of its year.
_FIRST_PAYMENT = """(
    SELECT min(booked_on) FROM split JOIN payment ON payment.id = transaction_id
    WHERE receivable_id = due.id AND payment.kind != 'memo'
)"""
_DATE_PAID_PLACES = f"""
    UPDATE due SET called_on = {_FIRST_PAYMENT}
    WHERE kind = 'ticket' AND NOT is_accrued AND {_FIRST_PAYMENT} < called_on
"""

_NEGATIVE_WORDS = ("non", "no", "not", "0", "faux", "false", "aucun", "aucune", "none", "ne", "neant", "ras")
_SELECT_PLACES = """
    SELECT registration.id, event_id, person_id, organisation_id, registered_at, price, tariff, options,
        starts_at, member_price, guest_price
    FROM registration JOIN event ON event.id = event_id WHERE price_source IS NULL
"""
# A joining date is ignored, since it is often the day on which the record was typed in.
_SELECT_MEMBERS = "SELECT party_id, state, left_on FROM membership WHERE state = 'active' OR left_on IS NOT NULL"
_SELECT_DUES = """
    SELECT enrolment.party_id, due.due_on,
        due.amount + coalesce((SELECT sum(amount) FROM due_line WHERE receivable_id = due.id), 0)
            - coalesce(sum(CASE WHEN booked_on IS NOT NULL THEN split.amount END), 0) AS unpaid,
        max(booked_on) AS last_paid_on
    FROM enrolment JOIN due ON due.id = enrolment.due_id
    LEFT JOIN split ON split.receivable_id = due.id LEFT JOIN payment ON payment.id = split.transaction_id
    WHERE due.cancelled_on IS NULL GROUP BY enrolment.party_id, due.id, due.due_on, due.amount
"""


def upgrade() -> None:
    if lines := [*_describe_marked_debts(), *_describe_early_openings()]:
        keep_item("Comptes", "Anciennes règles comptables", "\n\n".join([_INTRODUCTION, *lines]))
    op.execute(_DATE_PAID_PLACES)
    drop_columns("bank_account", "shows_opening_early")
    drop_columns("due", "is_accrued", "earned_on", "former_rules_until", "allows_advance")

    _set_price_sources()
    with op.batch_alter_table("registration", table_kwargs={"sqlite_autoincrement": True}) as batch:
        batch.alter_column("price_source", existing_type=sa.String(32), nullable=False)

    # This prefix told the hashes of the book's entries from those of earlier versions.
    op.execute("UPDATE books_file SET figures = substr(figures, 3) WHERE substr(figures, 1, 2) = '2-'")


def _describe_marked_debts() -> Iterator[str]:
    """Yield a paragraph for each former rule in use, with its sums by calendar year."""
    for query, title in _MARKS:
        amounts_by_year = defaultdict(list)
        for debt in read_rows(query):
            amounts_by_year[str(debt.starts_on)[:4]].append(debt.amount)

        sums = [f"{year}\u00a0: {format_cents(sum(amounts))}" for year, amounts in sorted(amounts_by_year.items())]
        if sums:
            yield "\n".join([title, *sums])


def _describe_early_openings() -> Iterator[str]:
    for account in read_rows(_SELECT_EARLY_OPENINGS):
        yield (
            f"Solde de départ, qui était affiché aussi avant le {format_day(account.opened_on)}\n"
            f"{account.name or 'Compte'}\u00a0: {format_cents(account.opening_balance)}"
        )


def _set_price_sources() -> None:
    """Mark as following the event's prices the places whose price is their own rate, and the others as set by hand."""
    places = read_rows(_SELECT_PLACES)
    if not places:
        return

    choices = _group(read_rows("SELECT * FROM event_option ORDER BY id"), "event_id")
    memberships = _group(read_rows(_SELECT_MEMBERS), "party_id")
    are_dues_checked = read_rows("SELECT 1 FROM association WHERE late_pay_as_guests")
    dues = _group(read_rows(_SELECT_DUES) if are_dues_checked else [], "party_id")

    sources = []
    for place in places:
        party_ids = (place.person_id, place.organisation_id)
        is_member = any(_has_member_price(place, memberships[party_id], dues[party_id]) for party_id in party_ids)
        rate = _compute_rate(place, choices[place.event_id], is_member=is_member)
        sources.append({"id": place.id, "source": "rate" if place.price == rate else "hand"})
    op.get_bind().execute(sa.text("UPDATE registration SET price_source = :source WHERE id = :id"), sources)


def _group(rows: Sequence[Any], column: str) -> defaultdict[int, list[Any]]:
    groups = defaultdict(list)
    for row in rows:
        groups[getattr(row, column)].append(row)
    return groups


def _has_member_price(place: Any, memberships: Sequence[Any], dues: Sequence[Any]) -> bool:
    """Return whether a party was a member on the day of the event, and not late on that of the registration."""
    held_on = str(to_date(place.starts_at))
    if not any(membership.left_on is None or str(membership.left_on) > held_on for membership in memberships):
        return False

    day = min(held_on, str(to_date(place.registered_at)))
    is_late = any(str(due.due_on) < day and (due.unpaid > 0 or str(due.last_paid_on or "") > day) for due in dues)
    return not is_late or place.member_price >= place.guest_price


def _compute_rate(place: Any, choices: Sequence[Any], *, is_member: bool) -> int:
    answers = json.loads(place.options or "{}") or {}
    requested = {name_key(question) for question, answer in answers.items() if _is_request(answer)}
    options = sum(choice.price for choice in choices if not choice.is_tariff and name_key(choice.name) in requested)

    tariffs = [
        choice.price for choice in choices if choice.is_tariff and name_key(choice.name) == name_key(place.tariff)
    ]
    usual_price = place.member_price if is_member else place.guest_price
    return int((tariffs[0] if tariffs else usual_price) + options)


def _is_request(answer: str) -> bool:
    words = split_words(answer)
    if len(words) > 1 and words[0] == "je":
        words = words[1:]
    return bool(words) and words[:2] != ("pas", "de") and words[0] not in _NEGATIVE_WORDS
