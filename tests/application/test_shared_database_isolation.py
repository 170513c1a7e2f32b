"""The database that tests of the server share: none finds anything of the one before."""

from __future__ import annotations

import psycopg
import pytest

from tests.helpers.reusable_database import NAME, get_reusable_database

pytestmark = pytest.mark.postgresql
_ADD = "INSERT INTO college (name, position, weight, version) VALUES ('A', 0, '', 1) RETURNING id"


@pytest.mark.parametrize("left", ["SELECT 1", "ALTER TABLE college DROP weight", "DROP TABLE own_field"])
def test_rows_series_tables_and_lines_are_as_in_a_new_database(server: str, left: str) -> None:
    lent = get_reusable_database(server.partition("host=")[2])
    address = server.format(name=NAME)
    new = lent.take_snapshot()
    forgotten = psycopg.connect(address, autocommit=True)
    assert forgotten.execute(_ADD).fetchone() == (1,)
    forgotten.execute(left)
    assert lent.take_snapshot() != new
    lent.clear()
    with pytest.raises(psycopg.OperationalError):
        forgotten.execute("SELECT pg_sleep(60)")
    with psycopg.connect(address) as connection:
        assert connection.execute(_ADD).fetchone() == (1,)
        assert connection.execute("SELECT (SELECT count(*) FROM college), count(*) FROM own_field").fetchone() == (1, 0)
    lent.clear()
