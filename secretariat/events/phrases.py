"""The texts of letters about an event, what they may say of it, and the doubt about a list."""

from __future__ import annotations

from secretariat.base.formats import long_date, money
from secretariat.base.i18n import N_, _
from secretariat.events.rows.places import PlaceRow
from secretariat.events.rows.tickets import ListSheet
from secretariat.mailing.phrases.fields import with_common
from secretariat.mailing.phrases.wordings import MergeField, Origin, Place, WordingKind

LINK = Place(mark="[lien]", label=N_("Video link"), origin=N_("taken from the event"))
_FIELDS = with_common(
    {
        "event": MergeField(label=N_("Title of the event")),
        "event_when": MergeField(label=N_("Day and hours of the event")),
        "event_day": MergeField(label=N_("Day of the event")),
        "event_place": MergeField(
            label=N_("Place of the event"), if_so=N_("the event has a place"), if_not=N_("the event has no place")
        ),
        "event_link": MergeField(if_so=N_("the event has a video link"), if_not=N_("the event has no video link")),
        "event_description": MergeField(
            label=N_("Description of the event"),
            if_so=N_("the event has a description"),
            if_not=N_("the event has no description"),
        ),
        "event_price": MergeField(
            label=N_("Price for members"),
            if_so=N_("members pay for the event"),
            if_not=N_("members pay nothing"),
        ),
        "event_places": MergeField(
            label=N_("Number of places"), if_so=N_("places are limited"), if_not=N_("places are not limited")
        ),
        "participant": MergeField(label=N_("Name of the participant"), is_personal=True),
        "price_account": MergeField(label=N_("Price, received and left"), is_personal=True),
        "how_to_pay": MergeField(label=N_("How to pay for the place")),
        "price_due": MergeField(
            label=N_("Price to pay"),
            is_personal=True,
            if_so=N_("there is a price to pay"),
            if_not=N_("there is nothing to pay"),
        ),
        "is_waiting": MergeField(
            is_personal=True, if_so=N_("the reader is on the waiting list"), if_not=N_("the reader has a place")
        ),
        "is_cancelled": MergeField(if_so=N_("the event is cancelled"), if_not=N_("the event is not cancelled")),
        "is_postponed": MergeField(
            if_so=N_("the event is postponed without a date"), if_not=N_("the event has its date")
        ),
    },
    Origin.EVENT,
)

_WHEN = (("event",), ("event_when",))
INVITATION = WordingKind(name="invitation", label=N_("Invitation"), fields=_FIELDS, places=(LINK,), must_say=_WHEN)
REGISTRATION = WordingKind(
    name="registration", label=N_("Confirmation of the registration"), fields=_FIELDS, places=(LINK,), must_say=_WHEN
)
REMINDER = WordingKind(
    name="event_reminder", label=N_("Reminder of the event"), fields=_FIELDS, places=(LINK,), must_say=_WHEN
)
CHANGE = WordingKind(name="event_change", label=N_("Change of the event"), fields=_FIELDS, places=(LINK,))
THANKS = WordingKind(name="thanks", label=N_("Thanks"), fields=_FIELDS, places=(LINK,))
WORDINGS = (INVITATION, REGISTRATION, REMINDER, CHANGE, THANKS)


def doubt_text(sheet: ListSheet) -> str:
    """Why a list may be that of another event, or nothing."""
    if sheet.elsewhere:
        return _(
            "Tickets of this list are registered for “{title}” already: is this the right event? "
            "Their money would count twice.",
            title=sheet.elsewhere,
        )
    if sheet.named:
        return _(
            "This file seems to be that of “{title}”, on {day}: is this the right event?",
            title=sheet.named.title,
            day=long_date(sheet.named.starts_on),
        )
    return ""


def place_left_text(place: PlaceRow) -> str:
    """What is left of a place, said away from its event."""
    said = {"amount": money(abs(place.left), place.currency), "name": place.name, "title": place.title}
    if place.left > 0:
        return _("{name} owes {amount} for “{title}”", **said)
    return _("{amount} to give back to {name} for “{title}”", **said)
