"""Test events that are meant for the members of one activity."""

from collections.abc import Iterator
from contextlib import closing
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.db.store import Store
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.dues.service.activities import write_activities
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.pdf.pdf_samples import texts
from tests.helpers.services.events import draft


@pytest.fixture
def app(tmp_path: Path, clock: FixedClock) -> Iterator[Application]:
    with closing(Application(Store.create(tmp_path / "club.secretariat", clock=clock))) as application:
        create_club(application)
        yield application


def offer_activities(app: Application, year: int, *names: str) -> None:
    """Set the free activities of the season that starts in ``year``; without names, remove them all."""
    with app.store.write("Activités") as unit:
        write_activities(unit, [PricedActivity(name=name, amount=Decimal(0)) for name in names], year)


@pytest.fixture
def practice(app: Application) -> int:
    offer_activities(app, 2026, "U11")
    (team,) = app.events.activities(2026)
    return app.events.create_event(draft("Entraînement", date(2027, 6, 24), activity_id=team.activity_id))


def test_the_attendance_sheet_lists_only_the_members_of_the_activity(
    app: Application, practice: int, tmp_path: Path
) -> None:
    add_person(app, "Maël Roux", activity_ids=(app.events.detail(practice).activity_id,))
    add_person(app, "Zoé Blanc")
    target = tmp_path / "feuille.pdf"

    app.events.write_attendance_sheet(practice, target)
    printed = " ".join(texts(target.read_bytes()))

    assert "Maël" in printed
    assert "Zoé" not in printed


def test_an_activity_is_deleted_only_once_no_event_uses_it(app: Application, practice: int) -> None:
    with pytest.raises(UserError, match=r"événements.*U11"):
        offer_activities(app, 2026)
    assert [activity.name for activity in app.events.activities(2026)] == ["U11"]

    app.events.delete_event(practice)
    offer_activities(app, 2026)
    assert app.events.activities(2026) == ()


def test_an_event_keeps_an_activity_that_the_next_season_drops(app: Application, practice: int) -> None:
    offer_activities(app, 2027)
    assert app.events.activities(2027) == ()
    assert app.events.detail(practice).activity == "U11"


def test_the_invitation_goes_only_to_the_members_of_the_activity(app: Application, practice: int) -> None:
    add_person(app, "Maël Roux", activity_ids=(app.events.detail(practice).activity_id,))
    add_person(app, "Zoé Blanc")
    addressees = app.event_letters.prepare_mailing(practice).addressees
    assert [addressee.name for addressee in addressees if not addressee.exclusion_reason] == ["Maël Roux"]
