"""Test the upgrade of the book of 1.2.0, which refuses the money that only earlier versions wrote."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from secretariat.db.errors import EarlierVersionError
from secretariat.db.store import Store
from tests.helpers.cli.runner import Run
from tests.helpers.version_1_2_0 import restore_dump, unpack_file

EARLIER_MONEY = (
    "UPDATE bank_account SET shows_opening_early = TRUE WHERE id = 1",
    "UPDATE due SET is_accrued = FALSE WHERE id = 1",
    "UPDATE due SET earned_on = starts_on WHERE id = 1",
    "UPDATE due SET former_rules_until = ends_on WHERE id = 1",
    "UPDATE due SET allows_advance = FALSE WHERE id = 1",
    "UPDATE payment SET kind = 'memo', account_id = NULL WHERE id = 1",
    "UPDATE registration SET price_source = NULL WHERE id = 1",
)

# The hash is the one that 1.2.0 stores when it exports the cluster's year 2025.
EXPORT_OF_2025 = """
    INSERT INTO books_file
        (version, first_on, last_on, made_on, made_by, contents, digest, words, is_withdrawn, figures)
    VALUES (1, '2025-01-01', '2025-12-31', '2026-01-15', 'Anne', '', '', '', FALSE,
        '2-3478a69c0948db999c06aeb23487590b9aaf822b6ef1d69ee136ffa5dc837761')
"""


@pytest.mark.parametrize("statement", EARLIER_MONEY)
def test_file_with_money_of_an_earlier_version_is_refused_untouched(tmp_path: Path, statement: str) -> None:
    file = unpack_file("club", tmp_path, statement)
    content = file.read_bytes()

    with pytest.raises(EarlierVersionError, match=r"1\.2\.0"):
        Store.open(file)

    assert file.read_bytes() == content


@pytest.mark.parametrize("kind", ["file", pytest.param("server", marks=pytest.mark.postgresql)])
def test_accountants_file_of_1_2_0_is_still_up_to_date(
    run: Run, tmp_path: Path, request: pytest.FixtureRequest, kind: str
) -> None:
    if kind == "file":
        target = str(unpack_file("cluster", tmp_path, EXPORT_OF_2025))
    else:
        target = restore_dump(request.getfixturevalue("server"), EXPORT_OF_2025)

    result = run("--db", target, "accounts", "show", "--year", "2025", "--json")

    assert json.loads(result.out)["file"]["is_outdated"] is False
