"""Test that a later list of companies, without any amount, is read for the right year and the right contacts."""

from datetime import UTC, date, datetime
from decimal import Decimal

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.core.clock import FixedClock
from secretariat.core.member_kind import MemberKind
from secretariat.core.questions import answering
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.dues.commands import CallDues
from secretariat.features.dues.models import Due
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.member_import.rows import ImportAnswers
from secretariat.features.members.models import Membership
from secretariat.features.members.queries.addressees import load_addressees
from secretariat.features.members.queries.member_emails import DUES_RECIPIENT_ROLES, LETTER_RECIPIENT_ROLES
from tests.helpers import member_imports

HEADER = "Société;Catégorie;Prénom;Nom;Fonction;Mail"
ANNE = "Alto;PME;Anne;Roy;Gérante;anne@alto.example"
MAX = "Alto;PME;Max;Moulin;Gérant;max@alto.example"
LUC = "Alto;;Luc;Brun;Comptable;luc@alto.example"
EVA = "Alto;;Eva;Dumas;Comptable;eva@alto.example"
NEWCOMER = "Zéphyr;PME;Tom;Abel;Gérant;tom@zephyr.example"


@pytest.fixture
def write(app, tmp_path):
    """Call Alto's dues for 2026, and return a function that writes a list."""

    def write_list(*lines, header=HEADER):
        path = tmp_path / "liste.csv"
        path.write_text("\n".join((header, *lines)), "utf-8")
        return path

    go_to(app, 2026, 1)
    association = CreateAssociation(name="Pôle", member_kind=MemberKind.ORGANISATIONS)
    InitialSetup(association, (Rate(name="PME", amount=Decimal(200)),)).perform(app)
    member_imports.import_file(app, write_list(ANNE, LUC))
    call_dues(app, 2026)
    return write_list


def call_dues(app: Application, year: int) -> None:
    draft = app.dues.campaign_draft(year)
    dates = {key: getattr(draft, key) for key in ("starts_on", "ends_on", "called_on", "due_on")}
    app.dues.call_dues(CallDues(year=year, scale_id=draft.scale_id, **dates))


def go_to(app: Application, year: int, month: int) -> None:
    app.store.clock = FixedClock(datetime(year, month, 14, 10, tzinfo=UTC))


def list_due_years(app: Application) -> list[int]:
    with app.store.read() as unit:
        return sorted(day.year for day in unit.session.scalars(select(Due.starts_on)))


def load_recipients(app: Application) -> list[str]:
    """Return the mailboxes that get letters, then invoices."""
    with app.store.read() as unit:
        books = [
            load_addressees(unit.session, app.today, roles) for roles in (LETTER_RECIPIENT_ROLES, DUES_RECIPIENT_ROLES)
        ]
    return [addressee.email.partition("@")[0] for book in books for addressee in book.values()]


@pytest.mark.parametrize("header", ["Société;Catégorie", "Société;Ville"])
def test_december_list_may_be_next_years_and_then_charges_no_newcomer_this_year(app, write, header):
    go_to(app, 2026, 12)
    path = write("Alto;PME", "Zéphyr;PME", header=header)
    assert list(member_imports.preview(app, app.imports.read_source(path)).season.choices) == [2026, 2027]

    member_imports.import_file(app, path, answers=ImportAnswers(year=2027))
    assert list_due_years(app) == [2026]

    call_dues(app, 2027)
    assert list_due_years(app) == [2026, 2027, 2027]


def test_next_years_newcomer_is_written_to_through_its_contact_before_it_joins(app, write):
    go_to(app, 2026, 12)
    member_imports.import_file(app, write(ANNE, LUC, NEWCOMER), answers=ImportAnswers(year=2027))
    assert load_recipients(app).count("tom") == 2


@pytest.mark.parametrize(
    ("month", "expected"), [((2026, 12), date(2027, 2, 28)), ((2027, 1), date(2027, 1, 13))], ids=["in time", "late"]
)
def test_call_gives_its_due_date_to_the_listed_dues_that_are_not_late(app, write, month, expected):
    go_to(app, 2026, 12)
    path = write("Alto;200", header="Société;Montant dû")
    member_imports.import_file(app, path, records_dues=True, answers=ImportAnswers(year=2027))
    go_to(app, *month)
    call_dues(app, 2027)

    with app.store.read() as unit:
        assert unit.session.scalar(select(Due.due_on).where(Due.starts_on == date(2027, 1, 1))) == expected


def test_newcomer_on_a_january_list_of_categories_was_no_member_the_year_before(app, write):
    go_to(app, 2027, 1)
    member_imports.import_file(app, write(ANNE, LUC, NEWCOMER))

    with app.store.read() as unit:
        dates = unit.session.scalars(select(Membership.joined_on).order_by(Membership.id)).all()
    assert dates == [None, date(2027, 1, 1)]


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ((MAX, LUC), ["max", "luc"]),
        ((ANNE, EVA), ["anne", "eva"]),
        ((MAX, EVA), ["max", "eva"]),
        ((ANNE, LUC, EVA), ["anne", "luc"]),
        ((ANNE, EVA, LUC), ["anne", "luc"]),
        ((ANNE,), ["anne", "luc"]),
    ],
)
def test_mail_goes_to_those_whom_the_new_list_names_in_place_of_others(app, write, lines, expected):
    go_to(app, 2027, 1)
    member_imports.import_file(app, write(*lines))
    assert load_recipients(app) == expected

    member_imports.import_file(app, write(ANNE, LUC))  # last year's list again
    assert load_recipients(app) == expected


@pytest.mark.parametrize(("replaces", "expected"), [(True, ["max", "eva"]), (False, ["anne", "luc"])])
def test_a_plain_list_of_contacts_asks_once_whether_they_replace_the_former_ones(app, write, replaces, expected):
    lines = ("Alto;Max;Moulin;Gérant;max@alto.example", "Alto;Eva;Dumas;Comptable;eva@alto.example")
    path = write(*lines, header="Société;Prénom;Nom;Fonction;Mail")

    (question,) = member_imports.import_file(app, path, dry_run=True).form_questions
    with answering(lambda asked: pytest.fail(asked.title)):
        member_imports.import_file(app, path, answers=ImportAnswers(alternatives={question: replaces}))

    assert question.needs_consent
    assert load_recipients(app) == expected
