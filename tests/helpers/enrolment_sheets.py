"""Create a club whose next season is open, and read its enrolment sheets."""

import io
from contextlib import AbstractContextManager
from dataclasses import replace
from datetime import date
from decimal import Decimal

from secretariat.application import Application
from secretariat.core.questions import answering_choices
from secretariat.features.dues.commands import StartSeason
from secretariat.features.dues.documents.enrolment_sheets import write_sheets
from secretariat.features.dues.rows.enrolment_sheets import SheetAudience
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.dues.service.enrolment_sheets import EnrolmentSheetService
from secretariat.features.members.commands import NewGuardian, SaveCustomField
from tests.helpers.club import CHOIR_RATES, create_club
from tests.helpers.families import add_person
from tests.helpers.pdf.pdf_samples import flat, texts


def taking_nothing_instead() -> AbstractContextManager[None]:
    """Answer that nothing replaces the classes that a season drops."""
    return answering_choices(lambda question: (None,) * len(question.fields))


def create_school(app: Application) -> dict[str, int]:
    """Create a club whose 2027-2028 season is dearer and drops the flute. Return the ids of its people by first name.

    Léo's guardian is Sophie, and his second e-mail address is his father's. Emma pays nothing.
    """
    rates = create_club(app)
    app.dues.save_activities([PricedActivity(name=name, amount=Decimal(150)) for name in ("Piano", "Flûte", "Chant")])
    piano, flute, singing = app.dues.activities()
    app.members.save_custom_field(SaveCustomField(name="Allergies"))
    app.members.save_custom_field(SaveCustomField(name="École"))
    app.members.save_custom_field(SaveCustomField(name="Certificat", kind="yes_no", validity="permanent"))

    leo = add_person(
        app,
        "Léo Garnier",
        born_on=date(2018, 4, 5),
        category_id=rates["Réduit"],
        activity_ids=(piano.activity_id, flute.activity_id),
        notes="Mauvais payeur",
        extra={"Allergies": "Arachide", "École": "Jules-Ferry", "Certificat": True, "second_email": "pere@example.org"},
    )
    mother = NewGuardian(first_name="Sophie", last_name="Martin", email="sophie@example.org", phone="06 11 22 33 44")
    sophie = app.members.set_guardian(leo, mother)
    assert sophie is not None
    ids = {
        "Léo": leo,
        "Sophie": sophie,
        "Anne": add_person(app, "Anne Petit", born_on=date(1970, 1, 2), email="anne@example.org"),
        "Paul": add_person(app, "Paul Vasseur", born_on=date(1950, 1, 2)),
        "Emma": add_person(app, "Emma Roux", born_on=date(1990, 1, 2), category_id=rates["Gratuit"]),
    }

    dearer = tuple(replace(rate, amount=rate.amount * 2) for rate in CHOIR_RATES)
    with taking_nothing_instead():
        app.dues.start_season(
            StartSeason(year=2027, rates=dearer, activities=(replace(piano, amount=Decimal(160)), singing))
        )
    return ids


def print_sheets(app: Application, audience: SheetAudience, *party_ids: int) -> bytes:
    """Return the PDF of an audience's sheets, for the latest open season."""
    draft = app.service(EnrolmentSheetService).draft(None, party_ids)
    file = io.BytesIO()
    write_sheets(file, draft.offer, draft.members[audience])
    return file.getvalue()


def read_pdf(content: bytes) -> str:
    """Return the text of all pages on one line. A ticked box reads « X »."""
    return flat(" ".join(texts(content)))
