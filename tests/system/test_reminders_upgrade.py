"""Test that the reminders in a file of 1.2.0 keep counting for the debts that were late when they were written."""

from collections.abc import Iterator
from contextlib import closing
from datetime import date
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.dues.queries.reminder_history import load_reminder_history
from tests.helpers.version_1_2_0 import restore_dump, unpack_file

pytestmark = pytest.mark.upgrade

PARTY = "SELECT party_id FROM due WHERE id = 9001"
# (id, kind, due date): nothing was owed on the third from February to May.
DEBTS = (
    (9001, "due", "2026-01-31"),
    (9002, "due", "2026-06-30"),
    (9003, "due", "2026-01-31"),
    (9004, "other", "2026-01-31"),
    (9005, "other", "2026-06-30"),
)


def iter_statements() -> Iterator[str]:
    """Give one member the debts above, and a reminder of each kind in March."""
    for debt_id, kind, due_on in DEBTS:
        yield (
            "INSERT INTO due (id, version, kind, party_id, membership_id, campaign_id, category_id, full_amount, "
            "reference, amount, reason, bracket, starts_on, ends_on, called_on, due_on, is_disputed) "
            f"SELECT {debt_id}, 1, '{kind}', party_id, membership_id, campaign_id, category_id, 100, "
            f"'X{debt_id}', 100, '', '', starts_on, ends_on, '2026-01-05', '{due_on}', FALSE "
            "FROM due WHERE kind = 'due' ORDER BY id LIMIT 1"
        )
    for line_id, (amount, day) in enumerate(((-100, "2026-02-10"), (100, "2026-05-10")), 9001):
        yield (
            "INSERT INTO due_line (id, version, receivable_id, kind, amount, reason, noted_on) "
            f"VALUES ({line_id}, 1, 9003, 'reduction', {amount}, '', '{day}')"
        )
    for row_id, kind in ((9001, "reminder"), (9002, "payment_reminder")):
        yield (
            "INSERT INTO mailing (id, version, kind, about_table, title, sender, created_at, created_by, seat, "
            f"is_paused, is_erratum) VALUES ({row_id}, 1, '{kind}', '', '', '', "
            "'2026-03-02 10:00:00', '', '', FALSE, FALSE)"
        )
        yield (
            "INSERT INTO message (id, version, mailing_id, party_id, name, channel, address, subject, state, state_at, "
            f"attempts, reply, number, digest, sent_on, return_reason) VALUES ({row_id}, 1, {row_id}, ({PARTY}), '', "
            "'paper', '', '', 'posted', '2026-03-02 10:00:00', 0, '', '', '', '2026-03-02', '')"
        )


def load_sent_dates(target: Path | str) -> dict[int, list[date | None]]:
    with closing(Application(Store.open(target))) as app:
        debts = [debt for debt in (*app.dues.debts(), *app.dues.other_debts()) if debt.id > 9000]
        assert len(debts) == len(DEBTS)
        with app.store.read() as unit:
            history = load_reminder_history(unit.session, debts)
    return {debt_id: [letter.sent_on for letter in letters] for debt_id, letters in history.items()}


def test_an_earlier_reminder_counts_only_for_the_debts_of_its_kind_that_were_late(tmp_path: Path) -> None:
    file = unpack_file("cluster", tmp_path, *iter_statements())
    assert load_sent_dates(file) == {9001: [date(2026, 3, 2)], 9004: [date(2026, 3, 2)]}


@pytest.mark.postgresql
def test_a_server_is_upgraded_alike(server: str) -> None:
    assert load_sent_dates(restore_dump(server, *iter_statements())).keys() == {9001, 9004}


def test_an_earlier_reminder_does_not_count_for_a_backdated_debt_that_was_entered_after_it(tmp_path: Path) -> None:
    insertions = [
        "INSERT INTO journal_change (entry_id, table_name, first_id, last_id, operation) "
        f"SELECT {entry}(id), '{table}', 9001, 9001, 'insert' FROM journal_entry"
        for entry, table in (("min", "mailing"), ("max", "due"))
    ]
    assert load_sent_dates(unpack_file("cluster", tmp_path, *iter_statements(), *insertions)).keys() == {9004}
