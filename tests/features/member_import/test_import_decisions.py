"""Test importing refusals, deaths, states and exemptions, and recognising a member's former identity."""

from __future__ import annotations

from datetime import date, datetime
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.features.member_import.column_detection import detect_column_mapping
from secretariat.features.member_import.rows import ImportAnswers, ImportReport
from secretariat.features.members.commands import AddConsent, EditMember
from secretariat.features.members.rows import MemberDetail
from secretariat.features.members.rules.members import Channel, Purpose, State
from secretariat.features.newsletter.audience import load_newsletter_audience
from secretariat.formats.table_reader import read_table
from tests.helpers import member_imports
from tests.helpers.club import create_club
from tests.helpers.services.duplicates_sample import merge

pytestmark = pytest.mark.release  # imports of whole files

PEOPLE = "Nom;Prénom;E-mail\nAubert;Alice;alice@a.example\nBernard;Bruno;bruno@b.example\nCaron;Chloé;chloe@c.example"


@pytest.fixture(autouse=True)
def _club(app: Application) -> None:
    app.store.clock = FixedClock(datetime(2026, 12, 29, 10, tzinfo=ZoneInfo("Europe/Paris")))
    create_club(app)


def import_text(app: Application, folder: Path, text: str, answer: str = "", name: str = "liste.csv") -> ImportReport:
    """Import a list, giving the same answer to each of its questions."""
    (folder / name).write_text(text, encoding="utf-8")
    preview = member_imports.import_file(app, folder / name, dry_run=True)
    questions = preview.value_questions if answer else ()
    values = {question.key: answer for question in questions}
    return member_imports.import_file(app, folder / name, answers=ImportAnswers(values=values, lowers_dues=True))


def load_members(app: Application) -> dict[str, MemberDetail]:
    return {row.last_name: app.members.member(row.id) for row in app.overview.rows()}


def load_newsletter_readers(app: Application) -> set[str]:
    with app.store.read() as unit:
        ids = load_newsletter_audience(unit.session, app.today).readers
    return {name for name, member in load_members(app).items() if member.id in ids}


WITH_EACH_REFUSAL_COLUMN = pytest.mark.parametrize(
    ("header", "reading", "refusing"),
    [
        ("Accepte la newsletter", "Oui", "Non"),
        ("Désinscrit", "Non", "Oui"),
        ("Date de désinscription", "", "12/03/2026"),
        ("Ne pas envoyer d'e-mail", "0", "1"),
        ("Status", "subscribed", "unsubscribed"),
        ("Date de décès", "", "02/03/2026"),
        ("Décédé", "non", "oui"),
    ],
)


def build_list_with_column(header: str, alice: str, bruno: str) -> str:
    return f"Nom;Prénom;E-mail;{header}\nAubert;Alice;alice@a.example;{alice}\nBernard;Bruno;bruno@b.example;{bruno}"


@WITH_EACH_REFUSAL_COLUMN
def test_a_new_member_who_refused_or_died_gets_no_newsletter_and_the_import_can_be_undone(
    app: Application, tmp_path: Path, header: str, reading: str, refusing: str
) -> None:
    report = import_text(app, tmp_path, build_list_with_column(header, alice=reading, bruno=refusing))
    assert load_newsletter_readers(app) == {"Aubert"}
    assert any("Bruno Bernard" in note for note in report.notes)

    app.undo()
    assert load_newsletter_readers(app) == set()


@WITH_EACH_REFUSAL_COLUMN
def test_a_known_member_who_refused_or_died_gets_no_newsletter_until_the_import_is_undone(
    app: Application, tmp_path: Path, header: str, reading: str, refusing: str
) -> None:
    import_text(app, tmp_path, "Nom;Prénom;E-mail\nAubert;Alice;alice@a.example\nBernard;Bruno;bruno@b.example")

    report = import_text(app, tmp_path, build_list_with_column(header, alice=reading, bruno=refusing))
    assert load_newsletter_readers(app) == {"Aubert"}
    assert any("Bruno Bernard" in note for note in report.notes)

    app.undo()
    assert load_newsletter_readers(app) == {"Aubert", "Bernard"}


def test_a_date_of_death_ends_the_membership_on_that_day(app: Application, tmp_path: Path) -> None:
    import_text(app, tmp_path, "Nom;Prénom;Date de décès\nFaure;Fanny;02/03/2026\nAubert;Alice;")
    membership = load_members(app)["Faure"].membership
    assert (membership.state, membership.left_on) == (State.DECEASED, date(2026, 3, 2))


def test_a_member_who_refuses_email_gets_the_paper_channel(app: Application, tmp_path: Path) -> None:
    import_text(app, tmp_path, "Nom;Prénom;Ne pas envoyer d'e-mail\nFaure;Fanny;Oui\nAubert;Alice;Non")
    assert [member.channel for member in load_members(app).values()] == [Channel.EMAIL, Channel.PAPER]


def test_a_clear_refusal_is_imported_without_a_question(app: Application, tmp_path: Path) -> None:
    report = import_text(app, tmp_path, "Nom;Prénom;Désinscrit\nFaure;Fanny;Oui\nAubert;Alice;non")
    assert not report.value_questions
    assert load_newsletter_readers(app) == {"Aubert"}


def test_an_unknown_newsletter_value_can_be_ignored(app: Application, tmp_path: Path) -> None:
    import_text(app, tmp_path, "Nom;Prénom;Newsletter\nFaure;Fanny;à redemander\nAubert;Alice;Non", "nothing")
    assert load_newsletter_readers(app) == {"Faure"}
    assert "redemander" not in repr(load_members(app)["Faure"])


@pytest.mark.parametrize(
    ("header", "cells", "key"),
    [
        *((header, ("Acier Loire", "Céramix"), "name") for header in ("Sté", "Ste", "Ets", "Nom Sté")),
        ("Désab.", ("oui", "non"), "extra"),
        ("Rubrique newsletter", ("Emploi", "Agenda"), "extra"),
        ("Décès", ("contrat 12-A", "contrat 13-B"), "extra"),
    ],
)
def test_a_header_maps_to_a_refusal_or_death_only_with_whole_words_and_fitting_cells(
    tmp_path: Path, header: str, cells: tuple[str, str], key: str
) -> None:
    path = tmp_path / "liste.csv"
    path.write_text(f"{header};Nom;Prénom\n{cells[0]};Durand;Marie\n{cells[1]};Petit;Léa", encoding="utf-8")
    assert detect_column_mapping(read_table(path)).keys[0] == key


@pytest.mark.parametrize(
    ("header", "known", "answer"),
    [("Newsletter", "oui", "refuses"), ("Décédé", "non", "deceased"), ("Statut", "Actif", "resigned")],
)
def test_lines_with_an_unknown_value_wait_for_its_answer(
    app: Application, tmp_path: Path, header: str, known: str, answer: str
) -> None:
    others = ("Aubert", "Caron", "Diaz", "Evrard", "Garnier", "Huet", "Imbert", "Joly", "Klein")
    text = f"Nom;Prénom;{header}\nBernard;Bruno;à voir\nFaure;Fanny;À voir\n"
    text += "\n".join(f"{name};Alice;{known}" for name in others)

    report = import_text(app, tmp_path, text)
    assert [(question.value, question.count) for question in report.value_questions] == [("à voir", 2)]
    assert report.refused == 2
    assert set(load_members(app)) == set(others)

    # "perhaps" is not one of the answers that the question offers.
    with pytest.raises(UserError):
        import_text(app, tmp_path, text, "perhaps")

    import_text(app, tmp_path, text, answer)
    assert set(load_members(app)) - load_newsletter_readers(app) == {"Bernard", "Faure"}
    assert load_newsletter_readers(app) == set(others)


@pytest.mark.parametrize(
    ("name", "text"),
    [
        pytest.param(
            "export.csv",
            "Email Address,UNSUB_TIME\nbruno@b.example,2026-03-02 10:11:12\nx@x.example,2026-03-03 08:00:00",
            id="unsubscription time column",
        ),
        pytest.param(
            "désinscrits.csv", "Email;Nom;Prénom\nBRUNO@b.example;;\nx@x.example;Xavier;Luc", id="told by the file name"
        ),
        pytest.param(
            "export.csv", "email,status\nbruno@b.example,unsubscribed\nx@x.example,unsubscribed", id="all unsubscribed"
        ),
        pytest.param(
            "export.csv",
            "email,status\nbruno@b.example,unsubscribed\nalice@a.example,subscribed",
            id="one still subscribed",
        ),
    ],
)
def test_a_list_of_unsubscribed_addresses_records_refusals_and_adds_nobody(
    app: Application, tmp_path: Path, name: str, text: str
) -> None:
    import_text(app, tmp_path, PEOPLE)
    bruno = load_members(app)["Bernard"]

    # The list gives Bruno's former address, which must still identify him.
    app.members.edit_member(EditMember(party_id=bruno.id, version=bruno.version, email="bruno@new.example"))

    import_text(app, tmp_path, text, name=name)
    assert set(load_members(app)) == {"Aubert", "Bernard", "Caron"}
    assert load_newsletter_readers(app) == {"Aubert", "Caron"}


@pytest.mark.parametrize(
    ("unsubscribed_on", "readers"),
    [
        pytest.param("01/02/2026", {"Aubert", "Bernard", "Caron"}, id="consent is later"),
        pytest.param("01/08/2026", {"Bernard", "Caron"}, id="refusal is later"),
    ],
)
def test_the_later_of_a_consent_and_a_refusal_wins(
    app: Application, tmp_path: Path, unsubscribed_on: str, readers: set[str]
) -> None:
    import_text(app, tmp_path, PEOPLE)
    alice = load_members(app)["Aubert"].id
    app.members.add_consent(AddConsent(party_id=alice, purpose=Purpose.NEWSLETTER, given_on=date(2026, 5, 1)))
    import_text(app, tmp_path, f"Nom;Prénom;Désinscrit le\nAubert;Alice;{unsubscribed_on}")
    assert load_newsletter_readers(app) == readers


def test_an_undated_yes_does_not_undo_a_refusal(app: Application, tmp_path: Path) -> None:
    import_text(app, tmp_path, "Nom;Prénom;Newsletter\nAubert;Alice;non")
    import_text(app, tmp_path, "Nom;Prénom;Newsletter\nAubert;Alice;oui")
    assert load_newsletter_readers(app) == set()


def test_the_later_of_two_lines_gives_the_state(app: Application, tmp_path: Path) -> None:
    import_text(app, tmp_path, "Nom;Prénom;Statut\nAubert;Alice;Actif\nAubert;Alice;Démissionnaire")
    assert load_members(app)["Aubert"].membership.state is State.RESIGNED


@pytest.mark.parametrize("are_members", [False, True], ids=["new members", "known members"])
@pytest.mark.parametrize(
    ("answer", "debtors", "payments"),
    [
        pytest.param("", {"Caron"}, 1, id="unanswered"),
        pytest.param("paid", set(), 2, id="paid"),
        pytest.param("exempt", set(), 1, id="exempt"),
    ],
)
def test_a_payment_column_with_an_exemption_and_an_unknown_value_gives_the_balances_that_the_answer_implies(
    app: Application, tmp_path: Path, answer: str, debtors: set[str], payments: int, are_members: bool
) -> None:
    if are_members:
        import_text(app, tmp_path, PEOPLE)

    report = import_text(
        app, tmp_path, "Nom;Prénom;Payé\nAubert;Alice;oui\nBernard;Bruno;exonéré\nCaron;Chloé;promis", answer
    )
    assert [question.value for question in report.value_questions] == ["promis"]
    assert {row.last_name for row in app.overview.rows() if row.balance} == debtors
    assert len(app.dues.payments()) == payments


def test_a_second_email_has_its_field_and_identifies_the_member(app: Application, tmp_path: Path) -> None:
    import_text(app, tmp_path, "Nom;Prénom;E-mail;E-mail 2\nAubert;Alice;alice@a.example;alice@work.example")
    alice = load_members(app)["Aubert"]
    assert (alice.extra, alice.notes) == ({"second_email": "alice@work.example"}, "")
    assert import_text(app, tmp_path, "Nom;Prénom;E-mail\nAubert;Alice;alice@work.example").unchanged == 1


def test_an_old_list_is_recognised_after_a_merge_and_changes_nothing(app: Application, tmp_path: Path) -> None:
    import_text(app, tmp_path, "Nom;Prénom;E-mail\nAubert;Alice;alice@a.example")
    import_text(app, tmp_path, "Nom;Prénom;E-mail\nZeller;Alice;zeller@z.example")
    merge(app, load_members(app)["Zeller"].id, load_members(app)["Aubert"].id)

    report = import_text(app, tmp_path, "Prénom;Nom;Courriel\nAlice;Aubert;alice@a.example")
    assert report.unchanged == 1
    assert len(report.lines[0].warnings) == 1
    assert report.lines[0].is_held
    assert [(name, member.email) for name, member in load_members(app).items()] == [("Zeller", "zeller@z.example")]


def test_a_cancelled_application_status_is_asked_about(app: Application, tmp_path: Path) -> None:
    path = tmp_path / "liste.csv"
    path.write_text("Nom;Prénom;Etat de dossier\nRoy;Luc;Dossier finalisé\nCaron;Eve;Dossier annulé", encoding="utf-8")
    preview = member_imports.import_file(app, path, dry_run=True)
    assert [question.value for question in preview.value_questions] == ["Dossier annulé"]
