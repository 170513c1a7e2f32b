"""Declare the personal data of volunteer hours."""

from __future__ import annotations

from secretariat.core.i18n import N_, ngettext
from secretariat.db.personal_data import PersonalDataSpec, kept_column
from secretariat.features.volunteering import FEATURE
from secretariat.features.volunteering.models import VolunteerHours
from secretariat.hookspecs.people import PERSONAL_DATA, RowCounter

PERSONAL_DATA_SPECS = (
    PersonalDataSpec(
        VolunteerHours,
        N_("Volunteer hours"),
        (
            kept_column(VolunteerHours.given_on, N_("Day")),
            kept_column(VolunteerHours.minutes, N_("Duration in minutes")),
            kept_column(VolunteerHours.task, N_("Task")),
        ),
        whose=(VolunteerHours.person_id,),
        beside=(VolunteerHours.organisation_id,),
        active_on=VolunteerHours.given_on,
    ),
)

HOURS_COUNTER = RowCounter(
    VolunteerHours,
    "clock",
    lambda count: ngettext("{count} volunteer hours entry", "{count} volunteer hours entries", count),
)
PERSONAL_DATA.add(FEATURE, PERSONAL_DATA_SPECS)
