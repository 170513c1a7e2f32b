"""Put a season's prices into words, for the enrolment sheet and the message that announces them."""

from __future__ import annotations

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import (
    format_day_month,
    format_short_money,
    join_details,
)
from secretariat.features.dues.rows.enrolment_sheets import SheetActivity, SheetOffer, SheetRate
from secretariat.features.dues.rules.scale_brackets import format_bracket
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.dues.text.class_phrases import format_slots
from secretariat.features.dues.text.enrolment_phrases import format_family_rule


def format_rate_label(rate: SheetRate) -> str:
    """Return a rate's name, with its bracket or the mention that a household pays it once."""
    if not rate.line.is_flat:
        message = rate.measure.pick(N_("{rate}, {bracket} employees"), N_("{rate}, turnover of {bracket}"))
        return _(message, rate=rate.name, bracket=format_bracket(rate.line.bracket))
    return _("{rate} (per household)", rate=rate.name) if rate.is_per_household else rate.name


def format_rate_price(rate: SheetRate, offer: SheetOffer) -> str:
    return format_short_money(rate.line.amount, offer.association.currency)


def format_activity_price(activity: SheetActivity, offer: SheetOffer) -> str:
    """Return the price of a class or a supplement; empty for one that costs nothing besides the rate."""
    return format_short_money(activity.price, offer.association.currency) if activity.price else ""


def format_class_times(activity: SheetActivity) -> str:
    """Return the slots of a class, with its first and last days if it has some."""
    schedule = activity.schedule
    days = ""
    if schedule.starts_on and schedule.ends_on:
        days = _(
            "from {start} to {end}", start=format_day_month(schedule.starts_on), end=format_day_month(schedule.ends_on)
        )
    elif schedule.starts_on:
        days = _("starting on {day}", day=format_day_month(schedule.starts_on))
    elif schedule.ends_on:
        days = _("ending on {day}", day=format_day_month(schedule.ends_on))
    return join_details(format_slots(schedule.slots), days)


def list_price_notes(offer: SheetOffer) -> list[str]:
    """List the sentences that say who pays less than the listed prices."""
    notes = [_("Reduction: {rule}.", rule=reduction.name) for reduction in offer.reductions]
    if offer.family_discount is not None:
        rule = format_family_rule(offer.family_discount, offer.association.currency)
        notes.insert(0, _("Family discount: {rule}.", rule=rule))

    late = offer.late_joining
    if late.prorata is Prorata.FROM_DATE and late.first_on is not None:
        day = format_day_month(late.first_on)
        notes.append(_("New members get {percent}% off from {day}.", percent=late.percent, day=day))
    elif late.prorata is not Prorata.NONE:
        notes.append(_("New members who join during the year pay in proportion to the time left."))
    return notes
