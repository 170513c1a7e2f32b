"""Define the table of report thresholds; the findings themselves are never stored (NET-64)."""

from sqlalchemy.orm import Mapped

from secretariat.core.i18n import N_
from secretariat.db.model_base import Record
from secretariat.db.personal_data import PersonalDataSpec
from secretariat.features.related_members import FEATURE
from secretariat.hookspecs.people import PERSONAL_DATA


class RelatedMembersSettings(Record):
    """Store the association's report thresholds; without a row the defaults apply."""

    __tablename__ = "guard_limits"

    group_percent: Mapped[int]
    newcomers_percent: Mapped[int]
    days: Mapped[int]
    sponsored: Mapped[int]
    proxies: Mapped[int]


PERSONAL_DATA_SPECS = (PersonalDataSpec(RelatedMembersSettings, N_("Settings")),)
PERSONAL_DATA.add(FEATURE, PERSONAL_DATA_SPECS)
