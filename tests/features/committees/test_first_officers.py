"""Test entering the bureau that is already in office."""

from collections.abc import Iterator
from datetime import date

import pytest

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.i18n import get_language, set_language
from secretariat.features.association.signers import select_signers
from secretariat.features.committees.commands import SaveBoard
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.committees.rules import MandateFunction as Office
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.services.board_entry import enter_officers


@pytest.fixture(autouse=True)
def french() -> Iterator[None]:
    before = get_language()
    set_language("fr")
    yield
    set_language(before)


def test_first_officers_are_in_office_on_any_past_day_without_a_declaration_or_a_warning(app: Application) -> None:
    create_club(app)
    francoise = add_person(app, "Françoise Allain", civility="Madame")
    yves = add_person(app, "Yves Briand")

    enter_officers(app, ((Office.PRESIDENT, francoise), (Office.SECRETARY, yves), (Office.TREASURER, yves)))

    officers = app.committees.officers(date(2020, 1, 1))
    assert [row.functions for row in officers] == [("Présidente",), ("Trésorier et secrétaire",)]
    assert app.committees.declarations() == ()
    assert [detail.warnings for detail in app.committees.overview() if detail.warnings] == []
    assert [(row.name, row.title) for row in select_signers(app.association.signers())] == [
        ("Françoise Allain", "Présidente")
    ]


def test_bureau_without_anybody_is_refused() -> None:
    with pytest.raises(UserError):
        SaveBoard(lines=())


def test_officers_are_proposed_only_from_a_custom_field_about_offices(app: Application) -> None:
    create_club(app)
    anne = add_person(app, "Anne Roy", extra={"Bureau": "Vice-présidente"})
    yves = add_person(app, "Yves Briand", extra={"Bureau": "tresorier"})
    add_person(app, "Paul Vidal", extra={"Bureau": "Président d’honneur", "Profession": "Secrétaire"})
    proposed = app.committees.board_choices(app.today, CommitteeKind.BUREAU).proposed
    assert [(*line.offices, line.person) for line in proposed] == [
        (Office.VICE_PRESIDENT, anne),
        (Office.TREASURER, yves),
    ]
