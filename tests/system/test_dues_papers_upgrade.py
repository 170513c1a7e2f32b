"""Test the upgrade of customised dues letters, and of the discounts that a list gave."""

from pathlib import Path

import pytest

from tests.helpers.former_schema import create_at_revision, read_upgraded

pytestmark = pytest.mark.upgrade

THREAT = "À défaut, le conseil pourra prononcer votre radiation, après vous avoir invité à présenter vos observations."


def test_only_a_discount_that_an_import_wrote_counts_as_coming_from_a_list(tmp_path: Path) -> None:
    file = tmp_path / "club.secretariat"
    with create_at_revision("0102", file) as former:
        former.insert("association")
        for message in ("{count} members imported from “{file}”", "Enrolment of {name} changed"):
            row_id = former.insert("member_discount", party_id=former.insert("party"), percent=10, year=2026)
            former.insert(
                "journal_change",
                entry_id=former.insert("journal_entry", message=message),
                table_name="member_discount",
                first_id=row_id,
                last_id=row_id,
                operation="insert",
            )

    assert read_upgraded(file, "SELECT is_from_list FROM member_discount ORDER BY id") == [(True,), (False,)]


def test_customised_letters_get_the_new_deadline_and_spare_former_members(tmp_path: Path) -> None:
    file = tmp_path / "club.secretariat"
    with create_at_revision("0102", file) as former:
        former.insert("association")
        former.insert("customised_template", name="dues_call", body="Payez au plus tard le **{{ due_on }}**. Merci !")
        former.insert("customised_template", name="formal_notice", body=f"Payez.\n\n{THREAT}\n\nMerci !")

    assert read_upgraded(file, "SELECT body FROM customised_template ORDER BY id") == [
        ("Payez **{{ deadline }}**. Merci !",),
        (f"Payez.\n\n{{% if is_still_member %}}{THREAT}{{% endif %}}\n\nMerci !",),
    ]
