"""Test the general assembly of an association of persons: children's votes, households and the season's years."""

import io
from collections.abc import Iterator
from datetime import date, time, timedelta
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.core.i18n import get_language, set_language
from secretariat.core.questions import answering, answering_choices
from secretariat.features.association.commands import CompleteSender, NameSigner
from secretariat.features.association.rules import MeetingKind
from secretariat.features.association.rules.financial_years import FinancialYears
from secretariat.features.committees.rules import MandateFunction
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.meetings.commands import RecordPresence, SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.convocation_printing import print_convocations
from secretariat.features.meetings.planning.rules.agenda_years import compute_agenda_years
from secretariat.features.meetings.rules.electoral_roll import RollEntry
from secretariat.features.meetings.rules.states import AttendanceStatus, Ballot
from secretariat.features.meetings.text.meeting_phrases import format_reasons
from secretariat.features.members.commands import EditMember
from secretariat.features.members.rules.members import Channel
from tests.helpers.club import create_club
from tests.helpers.families import SENDER, Families, add_families, add_person, send_emails
from tests.helpers.meetings import read_rendered_minutes
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.real_statutes import record_statutes
from tests.helpers.services.board_entry import enter_officers
from tests.helpers.services.holding import name_chair, tick
from tests.helpers.services.meetings_sample import list_convocations

pytestmark = pytest.mark.gate

REPRESENTED = "représenté par son responsable légal, Sophie Martin"


@pytest.fixture(autouse=True)
def french() -> Iterator[None]:
    before = get_language()
    set_language("fr")
    yield
    set_language(before)


@pytest.fixture
def families(app: Application) -> Families:
    create_club(app)
    app.association.complete_sender(
        CompleteSender(city="Riom", signer=NameSigner(person="Françoise Allain", title="Présidente"))
    )
    return add_families(app)


def plan_assembly(app: Application, held_on: date = date(2027, 6, 25)) -> int:
    return app.meetings.save_meeting(
        SaveMeeting(
            kind=MeetingKind.ORDINARY,
            held_on=held_on,
            starts=time(20),
            room="Salle des fêtes",
            with_typical_agenda=True,
        )
    )


def set_voting_age(app: Application, age: int, *, guardian_votes: bool) -> None:
    record_statutes(app, f"ordinary | | voting_age={age} ; guardian_votes={guardian_votes}")


def load_entries(app: Application, meeting_id: int) -> dict[int, RollEntry]:
    return {entry.party_id: entry for entry in app.meetings.roll(meeting_id).entries}


def read_convocation(app: Application, meeting_id: int, party_id: int) -> str:
    letters = app.meetings.convocation_letters(meeting_id)
    file = io.BytesIO()
    letters.write_pages(file, [row for row in letters.addressees if row.party_id == party_id], {"convocation"})
    return " ".join(extract_pdf_text(file.getvalue()).split())


@pytest.mark.both_databases
def test_guardian_votes_before_sixteen_when_the_statutes_are_silent(app: Application, families: Families) -> None:
    entries = load_entries(app, plan_assembly(app))
    assert [entry.votes for entry in entries.values()] == [1, 1, 1, 1]
    assert format_reasons(entries[families.hugo].reasons) == REPRESENTED
    assert entries[families.lea].reasons == ()


# Léa turns eighteen on 1 July 2027.
@pytest.mark.parametrize(("held_on", "voters"), [(date(2027, 6, 30), 2), (date(2027, 7, 1), 3)])
def test_age_is_taken_on_the_day_of_the_meeting(
    app: Application, families: Families, held_on: date, voters: int
) -> None:
    set_voting_age(app, 18, guardian_votes=False)
    quorum = app.meetings.roll(plan_assembly(app, held_on)).quorum
    assert (quorum.member_count, quorum.voter_count, quorum.base) == (4, voters, voters)


@pytest.mark.parametrize(("age", "email"), [(16, "lea@example.org"), (18, "sophie@example.org")])
def test_minor_who_votes_herself_is_convened_at_her_own_address(
    app: Application, families: Families, age: int, email: str
) -> None:
    set_voting_age(app, age, guardian_votes=True)
    letters = app.meetings.convocation_letters(plan_assembly(app))
    emails = {row.party_id: row.email for row in letters.addressees}
    assert (emails[families.lea], emails[families.hugo]) == (email, "sophie@example.org")

    queue_mailing(app, letters, {families.lea: (Channel.EMAIL,)}, enclosures=(), sender=SENDER, held_s=0)
    # A change in another family does not withdraw the e-mail.
    app.members.group_into_household([add_person(app, name) for name in ("Michel Duval", "Annie Duval")])
    assert len(send_emails(app)) == 1


def test_finishing_points_out_convocations_not_marked_as_sent(app: Application, families: Families) -> None:
    meeting_id = plan_assembly(app)
    letters = app.meetings.convocation_letters(meeting_id)
    queue_mailing(app, letters, {families.monique: (Channel.PAPER,)}, enclosures=(), sender=SENDER, held_s=0)

    issues = {issue.target: issue.text for issue in app.minutes.page(meeting_id).issues}
    assert issues["mailing"] == "La convocation d’un membre n’est pas notée comme envoyée."


def hold_assembly_with_unconfirmed_letter(app: Application, clock: FixedClock, families: Families) -> int:
    meeting = SaveMeeting(kind=MeetingKind.ORDINARY, held_on=app.today + timedelta(days=20), starts=time(20), room="A")
    meeting_id = app.meetings.save_meeting(meeting)
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting_id, title="Questions", ballot=Ballot.NONE))
    letters = app.meetings.convocation_letters(meeting_id)
    queue_mailing(app, letters, {families.monique: (Channel.PAPER,)}, enclosures=(), sender=SENDER, held_s=0)
    clock.instant += timedelta(days=25)
    app.meetings.record_presence(
        RecordPresence(meeting_id=meeting_id, presence=AttendanceStatus.PRESENT, party_id=families.monique)
    )
    name_chair(app, meeting_id, "Françoise Allain", "Sophie Martin")
    return meeting_id


def test_a_script_cannot_finish_minutes_until_it_settles_the_unconfirmed_convocations(
    app: Application, clock: FixedClock, families: Families
) -> None:
    meeting_id = hold_assembly_with_unconfirmed_letter(app, clock, families)

    with pytest.raises(UserError, match="mail post"):
        app.minute_book.finish(meeting_id)
    assert not app.minute_book.entries()

    app.minute_book.finish(meeting_id, leaves_unsent=True)
    assert "par courrier" not in read_rendered_minutes(app, meeting_id)


def test_the_minutes_of_a_coming_meeting_are_refused_before_anything_is_asked(
    app: Application, clock: FixedClock, families: Families
) -> None:
    meeting_id = hold_assembly_with_unconfirmed_letter(app, clock, families)
    clock.instant -= timedelta(days=10)

    with pytest.raises(UserError, match="pas encore eu lieu"):
        app.minute_book.finish(meeting_id)


@pytest.mark.parametrize("answer", [(1,), (None,)])
def test_finishing_asks_when_unconfirmed_convocations_left(
    app: Application, clock: FixedClock, families: Families, answer: tuple[int | None]
) -> None:
    posted_on = app.today + timedelta(days=1)
    meeting_id = hold_assembly_with_unconfirmed_letter(app, clock, families)

    questions = []
    with answering_choices(lambda question: questions.append(question) or answer):
        app.minute_book.finish(meeting_id)

    assert [len(days) for question in questions for _label, days in question.fields] == [21]
    is_posted = answer == (1,)
    assert app.meetings.detail(meeting_id).convened_on == (posted_on if is_posted else None)
    assert ("par courrier" in read_rendered_minutes(app, meeting_id)) is is_posted


def test_frozen_roll_ignores_a_later_voting_age(app: Application, families: Families) -> None:
    meeting_id = plan_assembly(app)
    before = load_entries(app, meeting_id)
    app.meetings.freeze_roll(meeting_id)
    set_voting_age(app, 18, guardian_votes=False)
    assert load_entries(app, meeting_id) == before


def test_a_convocation_does_not_comment_on_the_voting_age(app: Application, families: Families) -> None:
    assert "relève de l’usage" not in read_convocation(app, plan_assembly(app), families.hugo)
    set_voting_age(app, 16, guardian_votes=True)
    assert "relève de l’usage" not in read_convocation(app, plan_assembly(app), families.hugo)


def test_child_without_a_vote_is_invited_without_a_proxy_form(app: Application, families: Families) -> None:
    set_voting_age(app, 16, guardian_votes=False)
    meeting_id = plan_assembly(app)
    child, adult = (read_convocation(app, meeting_id, party_id) for party_id in (families.hugo, families.monique))
    assert "moins de 16 ans" in child
    assert "donne pouvoir" not in child
    assert "le pouvoir joint" not in child
    assert "donne pouvoir" in adult
    assert "Organisation" not in adult


def test_guardian_signs_the_proxy_form_of_a_child(app: Application, families: Families) -> None:
    text = read_convocation(app, plan_assembly(app), families.hugo)
    assert "son responsable légal, Sophie Martin, vote en son nom" in text
    assert "relève de l’usage" not in text
    assert "ne sert que si le responsable légal ne peut pas venir" in text
    assert "Sophie Martin, responsable légal de Hugo Chevalier" in text


def test_a_childs_line_says_when_to_tick_it(app: Application, families: Families) -> None:
    rows = {row.party_id: row for row in app.meetings.attendance(plan_assembly(app))}

    assert rows[families.hugo].organisation == "À cocher si Sophie Martin vote pour cet enfant"


def test_guardian_is_named_on_the_attendance_sheet_and_holds_no_proxy(app: Application, families: Families) -> None:
    meeting_id = plan_assembly(app, date(2027, 6, 1))
    tick(app, meeting_id, (families.hugo, families.monique))

    quorum = app.meetings.quorum(meeting_id)
    assert (quorum.room, quorum.represented) == (2, 0)
    details = {row.name: row.detail for row in app.meetings.attendance_sheet(meeting_id).rows}
    assert details["Hugo Chevalier"] == REPRESENTED

    minutes = read_rendered_minutes(app, meeting_id)
    assert "un mineur représenté par son responsable légal" in minutes
    assert "Hugo" not in minutes


@pytest.mark.parametrize("accepts", [True, False])
def test_marking_a_parent_present_offers_to_mark_the_children(
    app: Application, families: Families, accepts: bool
) -> None:
    meeting_id = plan_assembly(app)
    command = RecordPresence(meeting_id=meeting_id, party_id=families.mother, presence=AttendanceStatus.PRESENT)
    with answering(lambda _question: accepts):
        app.meetings.record_presences([families.mother], command)
    ticked = {row.party_id for row in app.meetings.attendance(meeting_id) if row.presence}
    assert ticked - {families.mother} == ({families.hugo} if accepts else set())


def test_minor_without_a_guardian_is_pointed_out_and_keeps_the_vote(app: Application, families: Families) -> None:
    zoe = add_person(app, "Zoé Petit", civility="Madame", born_on=date(2016, 1, 1))
    meeting_id = plan_assembly(app)
    assert app.meetings.minors_without_guardian(meeting_id) == {zoe: "Zoé Petit"}
    entry = load_entries(app, meeting_id)[zoe]
    assert (entry.votes, format_reasons(entry.reasons)) == (1, "représentée par son responsable légal")


def test_household_rate_gives_both_spouses_a_vote(app: Application) -> None:
    rate_id = create_club(app)["Couple"]
    couple = [add_person(app, name, category_id=rate_id) for name in ("Michel Duval", "Annie Duval")]
    app.members.group_into_household(couple)
    record_statutes(app, "ordinary | | requires_up_to_date=True ; reference_day=meeting")

    meeting_id = plan_assembly(app, date(2027, 8, 20))
    unpaid = load_entries(app, meeting_id).values()
    assert [entry.votes for entry in unpaid] == [0, 0]
    assert all("2026-2027" in format_reasons(entry.reasons) for entry in unpaid)

    app.dues.mark_paid(couple[:1], PaymentMethod.CHEQUE, app.today)
    assert [entry.votes for entry in load_entries(app, meeting_id).values()] == [1, 1]


def test_usual_agenda_names_no_year_that_is_in_doubt(app: Application, families: Families) -> None:
    titles = [item.title for item in app.meetings.detail(plan_assembly(app, date(2028, 5, 27))).agenda]
    assert titles[:4] == ["Rapport moral et d’activité", "Rapport financier", "Budget", "Cotisations 2028-2029"]


def test_usual_agenda_names_the_seasons(app: Application, families: Families) -> None:
    titles = {item.title for item in app.meetings.detail(plan_assembly(app, date(2028, 1, 22))).agenda}
    assert titles >= {
        "Rapport moral et d’activité 2026-2027",
        "Rapport financier 2026-2027",
        "Budget 2027-2028",
        "Cotisations 2028-2029",
    }


@pytest.mark.parametrize(
    ("start_month", "held_on", "labels"),
    [
        (9, date(2027, 1, 22), ["2025-2026", "2026-2027", "2027-2028"]),
        (9, date(2027, 6, 18), ["2026-2027", "2027-2028", "2027-2028"]),
        (9, date(2027, 9, 24), ["2026-2027", "2027-2028", "2028-2029"]),
        (1, date(2026, 12, 22), ["2026", "2027", "2027"]),
        (1, date(2027, 6, 30), ["2026", "2027", "2028"]),
        (1, date(2027, 11, 18), ["", "", "2028"]),
        (9, date(2027, 5, 28), ["", "", "2027-2028"]),
    ],
)
def test_agenda_years_follow_the_season(start_month: int, held_on: date, labels: list[str]) -> None:
    assert list(compute_agenda_years(FinancialYears.from_month(start_month), held_on).values()) == labels


def test_attendee_list_of_the_minutes_does_not_repeat_the_guardian_note(app: Application, families: Families) -> None:
    meeting_id = plan_assembly(app, app.today)
    app.meetings.set_attendees_listed(meeting_id, True)
    app.meetings.record_presence(
        RecordPresence(meeting_id=meeting_id, party_id=families.hugo, presence=AttendanceStatus.PRESENT)
    )

    file = io.BytesIO()
    app.minute_book.print_minutes(meeting_id, file)
    text = " ".join(extract_pdf_text(file.getvalue()).split())
    _counts, _label, names = text.partition("Présent (1)")
    assert "Hugo Chevalier" in names
    assert names.count("responsable légal") == 1


def test_assembly_has_no_default_convener_when_the_statutes_are_silent(app: Application, families: Families) -> None:
    enter_officers(app, ((MandateFunction.PRESIDENT, families.monique),))
    assert app.meetings.detail(plan_assembly(app)).convened_by == ""


@pytest.mark.both_databases
def test_copy_to_the_second_parent_has_no_proxy_form_and_convenes_nobody(app: Application, families: Families) -> None:
    app.members.edit_member(
        EditMember(party_id=families.hugo, version=None, extra={"second_email": "papa@example.org"})
    )
    meeting_id = plan_assembly(app)
    letters = app.meetings.convocation_letters(meeting_id)
    letters = letters.with_body(f"Votez sur https://vote.example/jeton\n\n{letters.body}")
    channels = {families.hugo: (Channel.EMAIL,)}

    mailing_id = queue_mailing(app, letters, channels, enclosures=("convocation", "date"), sender=SENDER, held_s=0)
    original, copy = send_emails(app)

    assert "jeton" in original.text
    assert "jeton" not in copy.text + copy.page
    assert copy.address == "papa@example.org"
    assert [file.media_type for file in copy.files] == ["text/calendar"]
    assert len(list_convocations(app, meeting_id)) == app.outbox.mailing(mailing_id).reader_count == 1


def test_copy_to_the_second_parent_mentions_no_proxy_form(app: Application, families: Families) -> None:
    app.members.edit_member(
        EditMember(party_id=families.hugo, version=None, extra={"second_email": "papa@example.org"})
    )
    letters = app.meetings.convocation_letters(plan_assembly(app))

    queue_mailing(app, letters, {families.hugo: (Channel.EMAIL,)}, enclosures=("convocation",), sender=SENDER, held_s=0)
    original, copy = send_emails(app)

    for mention in ("pouvoir joint", "formulaire de pouvoir"):
        assert mention in " ".join(original.text.split())
        assert mention not in " ".join(copy.text.split())


@pytest.mark.usefixtures("families")
def test_printing_convocations_names_a_member_whose_address_has_no_street(app: Application, tmp_path: Path) -> None:
    add_person(app, "Zoé Village", street="")
    reference = app.meetings.detail(plan_assembly(app)).reference

    assert "Zoé Village" in print_convocations(app, reference, tmp_path / "convocations.pdf").without_street
