"""Build training completion certificates (« certificats de réalisation ») from half-day attendance.

The text follows the Ministry of Labour model, which training funders require.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date, format_duration, format_long_date, format_time_range
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rows import Stationery
from secretariat.features.events.documents import last_name_sort_key
from secretariat.features.events.pdf.training_certificate import PdfColumn, TraineeCertificate, TrainingCertificates
from secretariat.features.events.rows import RegistrationRow
from secretariat.features.events.rows.half_days import HalfDaysDetail
from secretariat.features.events.rules.half_days import HalfDayHours, sum_half_day_minutes
from secretariat.pdf.signature_blocks import DocumentSignatory

_BLANK_LINE = "." * 40


def format_total_duration(half_days: Sequence[HalfDayHours]) -> str:
    """Format the total duration of half-days, such as « 7 h » or « 10 h 30 »."""
    return format_duration(sum_half_day_minutes(half_days))


def build_completion_certificates(
    stationery: Stationery, detail: HalfDaysDetail, people: Sequence[RegistrationRow]
) -> TrainingCertificates:
    """Build one training certificate per person for the hours attended, sorted by family name."""
    association = stationery.association
    signer = min(stationery.signatories, key=lambda signatory: not signatory.is_default, default=None)
    day = format_date(stationery.on)
    return TrainingCertificates(
        letterhead=build_letterhead(association, stationery.logo),
        title=_("Certificate of completion"),
        opening=_(
            "I, the undersigned, {name}, legal representative of {association}, provider of the action for the"
            " development of skills, certify that:",
            name=signer.name if signer else _BLANK_LINE,
            association=association.name,
        ),
        columns=(
            PdfColumn(title=_("Half-days attended"), width=90.0),
            PdfColumn(title=pgettext("half-day", "Hours"), width=50.0),
            PdfColumn(title=pgettext("half-day", "Length"), width=30.0),
        ),
        undertaking=_(
            "Without prejudice to the periods that tax, accounting or commercial rules impose, I undertake to keep all"
            " the documents from which this certificate was made for 3 years from the end of the year of the last"
            " payment. Where European funds have a part, they are kept as long as the agreements with them ask."
        ),
        dated=_("Made at {city}, on {day}", city=association.city or _BLANK_LINE, day=day),
        signatory=DocumentSignatory(role=signer.title, name=signer.name, image=signer.signature)
        if signer
        else DocumentSignatory(role=_("Name, capacity, stamp and signature"), name=""),
        certificates=[_build_certificate(detail, row) for row in sorted(people, key=last_name_sort_key)],
    )


def _build_certificate(detail: HalfDaysDetail, row: RegistrationRow) -> TraineeCertificate:
    first_day, attended = detail.event.starts_on, detail.attended[row.id]
    length = format_total_duration(attended)
    if attended != detail.half_days:
        length = _(
            "{attended} attended, of {planned} planned",
            attended=length,
            planned=format_total_duration(detail.half_days),
        )
    count = ngettext("{count} half-day", "{count} half-days", len(attended))
    facts = (
        (_("Trainee"), row.name),
        (_("of the firm"), row.organisation_name),
        (_("has followed the action"), detail.event.title),
        (_("Nature of the action"), _("Action of training")),
        (
            _("which took place"),
            _format_date_range(
                detail.half_days[0].compute_date(first_day), detail.half_days[-1].compute_date(first_day)
            ),
        ),
        (_("for a length of"), f"{length} ({count})"),
    )
    return TraineeCertificate(
        facts=[fact for fact in facts if fact[1]],
        half_days=[
            (
                format_long_date(half_day.compute_date(first_day)),
                format_time_range(half_day.starts, half_day.ends),
                format_total_duration((half_day,)),
            )
            for half_day in attended
        ],
    )


def _format_date_range(first: date, last: date) -> str:
    if first == last:
        return _("on {day}", day=format_date(first))
    return _("from {first} to {last}", first=format_date(first), last=format_date(last))
