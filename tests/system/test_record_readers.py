"""Keep lists, papers and figures away from the rate, the activities and the discount of the member's record.

The record holds what the next enrolment starts from. Readers ask ``members/queries/season_members.py`` instead.
"""

import re
from pathlib import Path

import pytest

import secretariat.features

pytestmark = pytest.mark.quick

FEATURES = Path(secretariat.features.__file__).parent
RECORD_ACCESS = re.compile(
    r"""
    [Mm]embership(s\[\w+\]|\.__table__\.c)?\.category(_id)?\b
    | \bMembership\b.*\.join\(Category\)
    | \b(MemberActivity|MemberDiscount)\b
    | \bload_(member_activity_ids|taken_activities|discounts|current_discounts|renewal_choices)\b
    | \bdetail\.(activities|activity_ids|discount)\b
    """,
    re.VERBOSE,
)

ALLOWED = {
    "the season query and its history": (
        "members/queries/season_members.py",
        "members/mutations/former_choices.py",
        "members/commit_steps.py",
        "dues/queries/season_enrolments.py",
    ),
    "enrolling, and what it would charge": (
        "dues/commit_steps.py",
        "dues/queries/enrolment_form.py",
        "dues/queries/enrolment_plan.py",
        "dues/queries/enrolments.py",
        "dues/queries/joining_dates.py",
        "dues/queries/record_changes.py",
        "dues/queries/renewal_choices.py",
        "dues/queries/scales.py",
        "dues/queries/season_prices.py",
        "dues/queries/seasons.py",
        "dues/queries/stale_letters.py",
        "dues/service/activities.py",
        "dues/service/activity_ending.py",
        "dues/service/agreed_amounts.py",
        "dues/service/corrected_renewals.py",
        "dues/service/enrolment_merging.py",
        "dues/service/enrolment_saving.py",
        "dues/service/full_classes.py",
        "dues/service/later_seasons.py",
        "dues/service/letters.py",  # who would be called on a rate with brackets
        "dues/importing/known_dues.py",
        "dues/importing/list_repricing.py",
        "dues/importing/member_list_family_discount.py",
        "dues/service/rate_saving.py",
        "dues/service/rates.py",
        "dues/service/record_following.py",
        "dues/service/renaming.py",
        "dues/service/renewal_choices.py",
        "dues/service/waiting_lists.py",
        "dues/service/waiting_pupils.py",
    ),
    "storing, editing, importing and merging the record": (
        "member_import/dues_options.py",
        "member_import/queries.py",
        "members/fields/existing_member_values.py",
        "members/models.py",
        "members/mutations/bulk_insert.py",
        "members/mutations/dues_options.py",
        "members/personal_data.py",
        "members/queries/categories.py",
        "members/queries/dues_options.py",
        "members/queries/member_detail.py",
        "members/service/bulk_changes.py",
        "members/service/members.py",
        "members_tab/queries/change_formatter.py",
        "members_tab/queries/member_change_history.py",
        "merge/field_comparison_queries.py",
    ),
}


def test_only_the_listed_modules_read_the_choices_of_the_members_record() -> None:
    readers = {
        path.relative_to(FEATURES).as_posix()
        for path in FEATURES.rglob("*.py")
        if RECORD_ACCESS.search(path.read_text(encoding="utf-8"))
    }
    assert not readers - {name for names in ALLOWED.values() for name in names}


@pytest.mark.parametrize(
    "source",
    [
        "query.join(Category, Category.id == Membership.category_id)",
        "select(Membership.party_id, Category.name).join(Category)",
        "load_taken_activities(session)",
        "PillSpec(text=detail.membership.category)",
        "format_discount(detail.discount)",
    ],
)
def test_a_reader_of_the_record_is_recognised(source: str) -> None:
    assert RECORD_ACCESS.search(source)
