"""Test that a list for an earlier season leaves the records of those who are enrolled for a later one."""

from datetime import UTC, date, datetime
from decimal import Decimal
from typing import Any

import pytest

from secretariat.application.facade import Application
from secretariat.core.clock import FixedClock
from secretariat.core.questions import ActionQuestion, answering
from secretariat.features.dues.queries.open_charges import load_called_dues
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.rows import ImportAnswers, ImportReport, LineStatus, MemberImportAction
from secretariat.features.members.commands import ChangeState, Readmit
from secretariat.features.members.fields.existing_member_values import load_existing_members
from secretariat.features.members.models import Consent, Party
from secretariat.features.members.queries.consents import load_consent_states
from secretariat.features.members.queries.households import load_guardian_ids
from secretariat.features.members.rows import ExistingMember
from secretariat.features.members.rules.members import Purpose, State
from tests.helpers import member_imports
from tests.helpers.club import create_club

pytestmark = pytest.mark.release

RATES = (Rate(name="Adulte", amount=Decimal(60)), Rate(name="Enfant", amount=Decimal(40)))
HEADER = "Nom;Prénom;Né(e) le;Tarif;Adresse;CP;Ville;Tél;Mère;Mail mère;Mail père;Niveau\n"
EARLIER = HEADER + (
    "Durand;Emma;07/07/2012;Enfant;40 rue Ancienne;45100;Orléans;02 38 00 00 40;"
    "Alice Morel;alice@example.org;marc.bureau@example.org;débutante\n"
)
LATER = HEADER + (
    "Durand;Emma;07/07/2012;Adulte;2 rue Haute;45000;Orléans;02 38 00 00 02;"
    "Claire Petit;claire@example.org;marc@example.org;confirmée\n"
)
NAME_ONLY = "Nom;Prénom;Tarif\nDurand;Emma;Adulte\n"


@pytest.fixture(autouse=True)
def club(app: Application) -> None:
    """Create a club with the same rates in 2025-2026 and in 2026-2027, which is running."""
    app.store.clock = FixedClock(datetime(2025, 9, 25, 10, tzinfo=UTC))
    create_club(app, RATES)
    app.store.clock = FixedClock(datetime(2026, 10, 25, 10, tzinfo=UTC))


def import_list(app: Application, text: str, year: int | None) -> ImportReport:
    """Import a list for a season, taking a possible duplicate for the same member."""
    source = app.imports.read_source(text.encode())
    answers = ImportAnswers(year=year)
    lines = member_imports.preview(app, source, answers=answers).lines
    choices = {line.key: MemberImportAction.MERGE for line in lines if line.status is LineStatus.DOUBTFUL}
    return member_imports.run(
        app, ImportMembers(source=source, mapping=source.mapping, choices=choices, answers=answers)
    )


def load_member(app: Application) -> ExistingMember:
    with app.store.read() as unit:
        (member,) = load_existing_members(unit.session, None, app.today).values()
    return member


def read_record(app: Application, *keys: str) -> list[Any]:
    values = load_member(app).values
    return [values.get(key) for key in keys]


def read_asked(app: Application, year: int) -> list[Decimal]:
    with app.store.read() as unit:
        return [due.amount for due in load_called_dues(unit.session, [year]).values()]


@pytest.mark.parametrize("order", [(0, 1), (1, 0)], ids=["on time", "late"])
@pytest.mark.parametrize("year", [2025, 2026], ids=["last and this season", "this and next season"])
def test_two_seasons_in_either_order_leave_the_later_record_and_both_dues(
    app: Application, year: int, order: tuple[int, int]
) -> None:
    app.store.clock = FixedClock(datetime(2027, 6, 25, 10, tzinfo=UTC))

    for rank in order:
        import_list(app, (EARLIER, LATER)[rank], year + rank)

    assert read_record(app, "street", "postcode", "phone") == ["2 rue Haute", "45000", ""]
    assert read_record(app, "category", "extra") == [
        "Adulte",
        {"second_email": "marc@example.org", "Niveau": "confirmée"},
    ]
    with app.store.read() as unit:
        (guardian_id,) = load_guardian_ids(unit.session).values()
        guardian = unit.session.get_one(Party, guardian_id)
        assert (guardian.email, guardian.mobile) == ("claire@example.org", "+33238000002")
    assert (read_asked(app, year), read_asked(app, year + 1)) == ([40], [60])


def test_report_says_that_the_record_is_kept_and_shows_no_replaced_value(app: Application) -> None:
    import_list(app, LATER, 2026)

    report = import_list(app, EARLIER, 2025)

    assert "1 adhérent est inscrit pour une saison plus récente" in report.notes[0]
    assert [difference for difference in report.lines[0].compare() if difference.before] == []
    assert not report.proposals


def test_earlier_list_fills_empty_fields_but_not_the_second_email(app: Application) -> None:
    import_list(app, NAME_ONLY, 2026)

    report = import_list(app, EARLIER, 2025)

    assert read_record(app, "born_on", "street") == [date(2012, 7, 7), "40 rue Ancienne"]
    assert read_record(app, "extra") == [{"Niveau": "débutante"}]
    assert "marc.bureau@example.org" in report.lines[0].warnings[0]


def test_earlier_list_does_not_complete_another_address(app: Application) -> None:
    import_list(app, "Nom;Prénom;Tarif;Ville\nDurand;Emma;Adulte;Tours\n", 2026)

    import_list(app, EARLIER, 2025)

    assert read_record(app, "street", "postcode", "city") == ["", "", "Tours"]


def test_list_without_a_season_still_updates_a_member_enrolled_for_the_next(app: Application) -> None:
    app.store.clock = FixedClock(datetime(2027, 6, 25, 10, tzinfo=UTC))
    import_list(app, EARLIER, 2027)

    import_list(app, LATER, None)

    assert read_record(app, "street") == ["2 rue Haute"]


def test_earlier_refusals_do_not_withdraw_the_consents_on_the_record(app: Application) -> None:
    import_list(app, NAME_ONLY, 2026)
    party_id = load_member(app).party_id
    purposes = (Purpose.IMAGE, Purpose.NEWSLETTER)
    with app.store.write("Consents") as unit:
        for purpose in purposes:
            unit.add(Consent(party_id=party_id, purpose=purpose, wording="Fiche", given_on=date(2026, 9, 5)))

    report = import_list(app, "Nom;Prénom;Tarif;Droit à l'image;Newsletter\nDurand;Emma;Enfant;non;non\n", 2025)

    with app.store.read() as unit:
        assert [load_consent_states(unit.session, purpose)[party_id] for purpose in purposes] == [True, True]
    assert len(report.lines[0].warnings) == 2


def test_orders_of_a_past_season_keep_the_address_without_a_named_season(app: Application) -> None:
    header = "Référence commande;Date de la commande;Nom adhérent;Prénom adhérent;Moyen de paiement;Tarif;"
    header += "Montant tarif;Adresse\n"
    import_list(app, header + "2;10/09/2026 11:02;Durand;Emma;Carte bancaire;Adulte;60,00;2 rue Haute\n", None)

    import_list(app, header + "1;10/09/2025 11:02;Durand;Emma;Carte bancaire;Enfant;40,00;40 rue Ancienne\n", None)

    assert read_record(app, "street", "category", "joined_on") == ["2 rue Haute", "Adulte", date(2025, 9, 10)]
    assert read_asked(app, 2025) == [40]


def import_amount_due(app: Application, amount: int) -> list[ActionQuestion]:
    """Import an amount due for last season, and return the questions that were asked."""
    questions: list[ActionQuestion] = []
    source = app.imports.read_source(f"Nom;Prénom;Tarif;Montant dû\nDurand;Emma;Enfant;{amount}\n".encode())
    answers = ImportAnswers(year=2025, changes_protected_dues=True, lowers_dues=True)
    with answering(lambda question: bool(questions.append(question))):
        member_imports.run(app, ImportMembers(source=source, mapping=source.mapping, answers=answers))
    return questions


def test_discount_on_a_new_due_of_a_past_season_raises_no_question(app: Application) -> None:
    assert import_amount_due(app, 35) == []
    assert read_asked(app, 2025) == [35]


def test_question_on_a_changed_due_of_a_past_season_gives_the_name_and_amounts(app: Application) -> None:
    import_amount_due(app, 40)

    (question,) = import_amount_due(app, 35)

    assert "Emma Durand : 35,00 € au lieu de 40,00 €" in " ".join(question.text.split())


def test_the_season_is_asked_only_of_a_list_that_would_replace_contact_details(app: Application) -> None:
    for year, text in ((2025, NAME_ONLY), (2026, LATER)):
        app.store.clock = FixedClock(datetime(year, 10, 25, 10, tzinfo=UTC))
        import_list(app, text, year)

    def list_choices(text: str) -> list[int]:
        return list(member_imports.preview(app, app.imports.read_source(text.encode())).season.choices)

    assert list_choices(EARLIER) == [2025, 2026]
    assert list_choices(LATER.replace("confirmée", "experte")) == []


def test_a_former_member_on_the_list_of_a_later_season_is_reported_until_readmitted(app: Application) -> None:
    import_list(app, NAME_ONLY, 2026)
    party_id = load_member(app).party_id
    app.members.change_state(ChangeState(party_id=party_id, state=State.RESIGNED, since=app.today))
    app.store.clock = FixedClock(datetime(2027, 9, 9, 10, tzinfo=UTC))
    assert import_list(app, NAME_ONLY, 2026).warnings == 0

    report = import_list(app, LATER, 2027)
    assert (report.member_count, report.former_count) == (0, 1)
    assert any("Réadmettre…" in warning for warning in report.lines[0].warnings)

    app.members.readmit(Readmit(party_id=party_id, category_id=app.dues.rates()[0].category_id, joined_on=app.today))
    report = import_list(app, LATER, 2027)
    assert (report.member_count, report.former_count, report.warnings) == (1, 0, 0)
    assert read_asked(app, 2027) == [60]
