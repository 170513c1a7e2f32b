"""Keep a past season's enrolment page out of the letters of a new one."""

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.models import Association
from secretariat.features.dues.models import Scale
from secretariat.features.dues.queries.season_periods import load_period


def review_enrolment_link(unit: WriteUnit, new_scale_ids: set[int]) -> None:
    """Ask whether the link still serves if new scales price a later season than all others, and remove it if not."""
    association = unit.session.scalar(select(Association))
    if association is None or not association.enrolment_url:
        return

    days = dict(unit.session.execute(select(Scale.id, Scale.effective_on)).all())
    former_days = [day for scale_id, day in days.items() if scale_id not in new_scale_ids]
    if not former_days:
        return
    season = load_period(unit.session, max(days.values()))
    if season.starts_on <= max(former_days):
        return

    question = ActionQuestion(
        title=_("Is the enrolment link still right for {season}?", season=season.label),
        text=_(
            "Letters about dues give this link: {link}\n\nIf the new season has another page, remove this link. "
            "You can then enter the new one in Settings › Association.",
            link=association.enrolment_url,
        ),
        proposed=_("Keep the link"),
        alternative=_("Remove the link"),
        has_default=False,
    )
    if chooses_alternative(question):
        association.enrolment_url = ""
