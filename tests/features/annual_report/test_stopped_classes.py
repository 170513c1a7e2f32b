"""Test how the activity report counts the classes that pupils stopped or changed."""

from datetime import UTC, datetime

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.dues.commands import SaveEnrolment
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from tests.helpers.dues_sheets import create_school
from tests.helpers.enrolments import lower_in_full
from tests.helpers.families import add_person


@pytest.mark.parametrize(("changes_class", "counts"), [(False, [1, 0]), (True, [0, 1])], ids=["stopped", "changed"])
def test_a_pupil_counts_in_a_class_that_she_stopped_unless_she_took_another_instead(
    app: Application, changes_class: bool, counts: list[int]
) -> None:
    app.store.clock = FixedClock(datetime(2026, 9, 15, 10, tzinfo=UTC))
    create_school(app)
    ids = {row.name: row.activity_id for row in app.dues.activities()}
    pupil_id = add_person(app, "Jade Abel", joined_on=app.today, activity_ids=(ids["Piano"],))

    app.store.clock = FixedClock(datetime(2027, 1, 15, 10, tzinfo=UTC))
    added_ids = frozenset({ids["Danse"]} if changes_class else ())
    edit = EnrolmentEdit(removed_ids=frozenset({ids["Piano"]}), added_ids=added_ids)
    command = SaveEnrolment(party_ids=(pupil_id,), year=2026, edit=edit, changed_on=app.today)
    app.dues.save_enrolment(lower_in_full(app, command))

    app.store.clock = FixedClock(datetime(2027, 10, 15, 10, tzinfo=UTC))
    report = app.annual_report.report(2026)
    assert [report.value(f"activity:{ids[name]}") or 0 for name in ("Piano", "Danse")] == counts
