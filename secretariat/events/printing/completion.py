"""From the half-days that people attended to their « certificats de réalisation ».

The sentences follow the model of the Ministry of Labour, which funders of trainings ask for.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from secretariat.association.printing import letterhead
from secretariat.association.rows import Stationery
from secretariat.base.formats import date_text, duration, long_date, time_range
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.documents.completion import Certificate, Certificates, Column
from secretariat.documents.signatures import Signatory
from secretariat.events.printing import family_first
from secretariat.events.rows import RegistrationRow
from secretariat.events.rows.half_days import HalfDaysSheet
from secretariat.events.rules.half_days import Hours, minutes

_BY_HAND = "." * 40


def duration_text(half_days: Sequence[Hours]) -> str:
    """How long half-days last together: « 7 h », « 10 h 30 »."""
    return duration(minutes(half_days))


def certificates(stationery: Stationery, sheet: HalfDaysSheet, people: Sequence[RegistrationRow]) -> Certificates:
    """One certificate for each of these people, in order of family names, for the hours that each attended."""
    association = stationery.association
    signs = min(stationery.signatories, key=lambda each: not each.is_default, default=None)
    day = date_text(stationery.on)
    return Certificates(
        letterhead=letterhead(association, stationery.logo),
        title=_("Certificate of completion"),
        opening=_(
            "I, the undersigned, {name}, legal representative of {association}, provider of the action for the"
            " development of skills, certify that:",
            name=signs.name if signs else _BY_HAND,
            association=association.name,
        ),
        columns=(
            Column(title=_("Half-days attended"), width=90.0),
            Column(title=pgettext("half-day", "Hours"), width=50.0),
            Column(title=pgettext("half-day", "Length"), width=30.0),
        ),
        undertaking=_(
            "Without prejudice to the periods that tax, accounting or commercial rules impose, I undertake to keep all"
            " the documents from which this certificate was made for 3 years from the end of the year of the last"
            " payment. Where European funds have a part, they are kept as long as the agreements with them ask."
        ),
        dated=_("Made at {city}, on {day}", city=association.city or _BY_HAND, day=day),
        signatory=Signatory(role=signs.title, name=signs.name, image=signs.signature)
        if signs
        else Signatory(role=_("Name, capacity, stamp and signature"), name=""),
        each=[_certificate(sheet, row) for row in sorted(people, key=family_first)],
    )


def _certificate(sheet: HalfDaysSheet, row: RegistrationRow) -> Certificate:
    first_day, attended = sheet.event.starts_on, sheet.attended[row.id]
    length = duration_text(attended)
    if attended != sheet.half_days:
        length = _("{attended} attended, of {planned} planned", attended=length, planned=duration_text(sheet.half_days))
    count = ngettext("{count} half-day", "{count} half-days", len(attended))
    facts = (
        (_("Trainee"), row.name),
        (_("of the firm"), row.organisation_name),
        (_("has followed the action"), sheet.event.title),
        (_("Nature of the action"), _("Action of training")),
        (_("which took place"), _days(sheet.half_days[0].on(first_day), sheet.half_days[-1].on(first_day))),
        (_("for a length of"), f"{length} ({count})"),
    )
    return Certificate(
        facts=[fact for fact in facts if fact[1]],
        half_days=[
            (long_date(each.on(first_day)), time_range(each.starts, each.ends), duration_text((each,)))
            for each in attended
        ],
    )


def _days(first: date, last: date) -> str:
    if first == last:
        return _("on {day}", day=date_text(first))
    return _("from {first} to {last}", first=date_text(first), last=date_text(last))
