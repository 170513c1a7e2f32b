"""Keep a past season's enrolment page out of the letters of a new one."""

from sqlalchemy import func, select

from secretariat.core.errors import OperationCancelledError
from secretariat.core.i18n import _
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.models import Association
from secretariat.features.association.queries import load_today
from secretariat.features.dues.models import Campaign, Scale
from secretariat.features.dues.queries.season_periods import load_period, load_season
from secretariat.features.dues.rules.reminder_schedule import SEASON_TOPIC
from secretariat.features.dues.text.letter_template_types import DUES_CALL, RENEWAL, RENEWAL_NOTICE
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.rules.message_states import MessageState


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


def confirm_enrolment_link(unit: WriteUnit, mailing: Mailing, _stamp: str) -> None:
    """Ask about the link at the first renewal letter or call of a season that keeps the prices of an earlier one.

    Raises ``OperationCancelledError`` if the user wants to change the link first.
    """
    session = unit.session
    link = session.scalar(select(Association.enrolment_url))
    if not link or mailing.about_id is None:
        return

    year = mailing.about_id if mailing.about_table == SEASON_TOPIC else unit.get(Campaign, mailing.about_id).year
    season = load_season(session, year)
    priced_on = session.scalar(select(func.max(Scale.effective_on)))
    if priced_on is None or priced_on >= season.starts_on or season.ends_on < load_today(unit):
        return

    is_renewal = Mailing.kind.in_((RENEWAL.name, RENEWAL_NOTICE.name)) & (Mailing.about_id == year)
    is_call = (Mailing.kind == DUES_CALL.name) & Mailing.about_id.in_(select(Campaign.id).filter_by(year=year))
    earlier = select(Message.id).join(Mailing, Mailing.id == Message.mailing_id).where(is_renewal | is_call)
    if session.scalar(earlier.where(Message.state != MessageState.WITHDRAWN).limit(1)) is not None:
        return

    question = ActionQuestion(
        title=_("Is the enrolment link still right for {season}?", season=season.label),
        text=_(
            "Letters about dues give this link: {link}\n\nIf this season has another page, first change the link in "
            "Settings › Association.",
            link=link,
        ),
        proposed=_("Send with this link"),
        alternative=_("Do not send"),
        has_default=False,
        needs_consent=True,
    )
    if chooses_alternative(question):
        raise OperationCancelledError
