"""Test that later changes do not alter past figures. The readers and the changes are in ``tests/helpers/past``."""

from collections.abc import Callable, Sequence
from datetime import date
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.member_kind import MemberKind
from secretariat.features.members.models import Party
from secretariat.features.members.queries.households import load_guardian_ids
from tests.helpers.past.changes import (
    CHANGES,
    GOVERNANCE_CHANGES,
    RENEWAL_CHANGES,
    admit_newcomer,
    change_guardian,
    move_to_mazamet,
    remove_guardian,
    rename_category,
    rename_rates_and_classes,
)
from tests.helpers.past.readers import (
    DAY_READERS,
    READERS,
    read_deposit_slip,
    read_receipts,
    read_report,
)
from tests.helpers.past.sample import PastSample, create_past_sample

pytestmark = [pytest.mark.gate, pytest.mark.both_databases]

JUNE = date(2027, 6, 15)
OCTOBER = date(2027, 10, 10)

Reader = Callable[[PastSample], list[object]]
Change = Callable[[PastSample], None]


@pytest.fixture(params=[MemberKind.PERSONS, MemberKind.ORGANISATIONS], ids=["club", "cluster"])
def sample(request: pytest.FixtureRequest, app: Application, tmp_path: Path) -> PastSample:
    return create_past_sample(app, tmp_path, request.param)


def check_stable(sample: PastSample, readers: Sequence[Reader], changes: Sequence[Change]) -> None:
    """Make the changes in turn, and fail with every line that one of them moved."""
    readings = {reader: reader(sample) for reader in readers}
    assert [reader.__name__ for reader in readers if not readings[reader]] == [], "an empty reading proves nothing"

    differences = []
    for change in changes:
        change(sample)
        for reader, before in readings.items():
            after = readings[reader] = reader(sample)
            if after != before:
                differences.append(f"{change.__name__} changed {reader.__name__}")
                differences += [f"  - {line!r}" for line in before if line not in after]
                differences += [f"  + {line!r}" for line in after if line not in before]

    if differences:
        pytest.fail("\n".join(differences), pytrace=False)


def test_a_season_that_has_ended_reads_the_same_after_every_change(sample: PastSample) -> None:
    sample.go_to(OCTOBER)
    check_stable(sample, READERS, CHANGES)


def test_the_running_season_reads_the_same_after_renewals(sample: PastSample) -> None:
    sample.go_to(JUNE)
    check_stable(sample, READERS, RENEWAL_CHANGES)


def test_the_running_season_keeps_its_names_when_the_next_has_others(sample: PastSample) -> None:
    sample.go_to(JUNE)
    check_stable(sample, READERS, [rename_rates_and_classes])


def test_a_season_that_has_ended_keeps_its_towns_and_areas_after_a_move(sample: PastSample) -> None:
    sample.set_address("Anne", "2 rue du Port", "79000", "Niort")
    sample.go_to(OCTOBER)
    check_stable(sample, [read_report], [move_to_mazamet])


@pytest.mark.parametrize("sample", [MemberKind.PERSONS], indirect=True)
@pytest.mark.parametrize("is_member", [True, False], ids=["guardian who stays", "guardian who is deleted"])
@pytest.mark.parametrize("change", [change_guardian, remove_guardian])
def test_a_season_that_has_ended_keeps_a_child_in_the_town_of_her_former_guardian(
    sample: PastSample, is_member: bool, change: Change
) -> None:
    if is_member:
        sample.app.members.set_guardian(sample.ids["Chloé"], sample.ids["Anne"])
    with sample.app.store.write("Towns") as unit:
        unit.get(Party, sample.ids["Chloé"]).city = ""
        unit.get(Party, load_guardian_ids(unit.session)[sample.ids["Chloé"]]).city = "Niort"

    sample.go_to(OCTOBER)
    check_stable(sample, [read_report], [change])


def test_a_season_that_has_ended_keeps_the_name_of_a_category(sample: PastSample) -> None:
    sample.go_to(OCTOBER)
    check_stable(sample, READERS, [rename_category])


def test_a_past_day_of_the_running_season_reads_the_same(sample: PastSample) -> None:
    # The season's later arrivals are offered on rolls and attendance lists, in case they were only typed in late.
    sample.go_to(JUNE)
    check_stable(sample, DAY_READERS, [change for change in CHANGES if change is not admit_newcomer])


def test_rolls_boards_and_commissions_read_the_same_after_they_are_renewed(sample: PastSample) -> None:
    sample.go_to(OCTOBER)
    check_stable(sample, [*DAY_READERS, read_report], GOVERNANCE_CHANGES)


def test_a_day_reads_the_same_once_the_season_has_turned(sample: PastSample) -> None:
    check_stable(sample, DAY_READERS, [lambda past: past.go_to(OCTOBER)])


def test_slips_and_receipts_keep_their_payer_when_the_guardian_changes(sample: PastSample) -> None:
    check_stable(sample, [read_deposit_slip, read_receipts], [change_guardian])
