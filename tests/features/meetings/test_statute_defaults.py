"""Test that the law applies where the statutes are silent, and their rules where they are not.

See docs/design/meetings.md#statutes.
"""

from __future__ import annotations

import re
from datetime import date, timedelta
from fractions import Fraction
from io import BytesIO

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.i18n import set_language
from secretariat.features.association.commands import CreateAssociation, SetStatute
from secretariat.features.association.models import StatuteParameter
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.commands import SaveCommittee
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.minutes.commands import RecordExternalConvocation
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.planning.commands import CallSecondMeeting
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.states import AttendanceStatus, Ballot, MeetingState
from secretariat.features.meetings.rules.vote_enums import ResolutionState, VoteProcedure
from secretariat.features.meetings.service.agenda_items import ReservedSubjectError
from secretariat.features.meetings.statutes.commands import SetStatuteSentence
from secretariat.features.meetings.text.notice_periods import format_sending_deadline, format_sending_title
from secretariat.features.meetings.voting.commands import RecordElection, StatedCandidate
from secretariat.features.members.models import Category, Party
from secretariat.features.members.rules.members import Channel
from secretariat.pdf.enclosures import UnreadablePdfError
from tests.helpers import member_imports
from tests.helpers.proofreading import extract_pdf_text, proofread_letter
from tests.helpers.real_statutes import SINCE, TEXTS, record_statutes
from tests.helpers.services.board_sample import at
from tests.helpers.services.evoting_sample import FILES, prepare_evoting
from tests.helpers.services.holding import (
    record_vote,
    tick,
)
from tests.helpers.services.meetings_sample import (
    COMPANIES,
    HELD_ON,
    MeetingSample,
    build_assembly,
    convoke,
    mark_convocations_sent,
    prepare,
)
from tests.helpers.services.voting_sample import add_resolution
from tests.helpers.statutes_pdf import statutes_pdf
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.gate

# Phrases by which a document cites a rule. Neither the absence of a quorum nor the legal majority counts as one.
RULE_PHRASES = re.compile(
    r"art\.|article|au plus par|à jour de|jours? francs?|quinze jours|deux tiers|la moitié|suffrages exprimés|"
    r"prépondérante|seconde assemblée|Quorum\.|Majorité\.|n’est pas compté|selon les statuts|des statuts",
)


@pytest.fixture
def no_rules(app: Application) -> MeetingSample:
    """Create the small association, without any recorded rule."""
    set_language("fr")
    sample = prepare(app)
    with app.store.write("No rules") as unit:
        for row in unit.session.scalars(select(StatuteParameter)).all():
            unit.delete(row)
    return sample


def record_answers(app: Application, text: str, since: date = SINCE) -> None:
    """Record the rules of a text in the format of ``parse_rules``, or of the real statutes of that name."""
    record_statutes(app, TEXTS.get(text, text), since)


def read_convocation(app: Application, meeting_id: int) -> str:
    text = app.meetings.convocation_letters(meeting_id, is_erratum=False, with_candidates=False)
    pages = BytesIO()
    text.write_pages(pages, text.addressees[:1], ())
    return " ".join(extract_pdf_text(pages.getvalue()).split())


def add_voted_item(app: Application, meeting_id: int, title: str) -> int:
    """Add an agenda item with a resolution and return the resolution's id."""
    added = app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting_id, title=title, ballot=Ballot.OPEN))
    return add_resolution(app, meeting_id, title, agenda_item_id=added, text="L’assemblée l’approuve.")


def tick_on_its_day(app: Application, clock: FixedClock, meeting_id: int, *party_ids: int) -> None:
    clock.instant = at(18, 30)
    tick(app, meeting_id, party_ids)


def test_no_document_cites_a_rule_when_none_is_recorded(
    app: Application, clock: FixedClock, no_rules: MeetingSample
) -> None:
    meeting = no_rules.meeting_id
    members = no_rules.members
    resolution = add_voted_item(app, meeting, "Budget")

    # Collect the documents that precede the meeting.
    text = app.meetings.convocation_letters(meeting, is_erratum=False, with_candidates=False)
    documents = {"convocation and proxy form": read_convocation(app, meeting)}
    documents |= {
        f"message to {addressee.name}": " ".join(proofread_letter(text, addressee, 1))
        for addressee in text.addressees
        if addressee.email
    }
    documents["roll"] = " ".join(str(entry.reasons) for entry in app.meetings.roll(meeting).entries)

    # Hold the meeting in a way that customary rules would forbid.
    convoke(app, meeting, party_ids=[members[name] for name in ("Abeille", "Brume", "Tramontane", "Doyenne", "Amie")])
    mark_convocations_sent(app, meeting)
    for giver in ("Abeille", "Tramontane", "Doyenne", "Perdue"):
        app.proxies.record(RecordProxy(meeting_id=meeting, giver_id=members[giver], holder_id=members["Brume"]))
    tick_on_its_day(app, clock, meeting, members["Brume"])
    assert app.meetings.quorum(meeting).counted == 5, "she has not paid, and holds four proxies"

    record_vote(app, meeting, resolution, 2, against=1, abstentions=2)
    assert app.voting.resolutions(meeting)[0].state is ResolutionState.ADOPTED

    # Collect the documents that follow it.
    printers = {
        "attendance sheet": lambda target: app.meetings.print_attendance_sheet(meeting, target),
        "minutes": lambda target: app.minute_book.print_minutes(meeting, target),
        "extract": lambda target: app.minute_book.print_extract(meeting, [1], target),
        "decisions": lambda target: app.minutes.print_decisions(meeting, target),
        "voting papers": lambda target: app.minutes.print_resolution_ballots(meeting, target, [1]),
    }
    for name, write in printers.items():
        write(pages := BytesIO())
        documents[name] = " ".join(extract_pdf_text(pages.getvalue()).split())

    assert "adoptée par 2 voix pour, une contre" in documents["minutes"]
    assert {
        name: RULE_PHRASES.findall(content) for name, content in documents.items() if RULE_PHRASES.search(content)
    } == {}


def test_notice_period_is_only_advice_when_none_is_recorded(app: Application, no_rules: MeetingSample) -> None:
    near = build_assembly(held_on=app.today + timedelta(days=3), proxies_due_on=None, proxies_due_at=None)
    soon = app.meetings.detail(app.meetings.save_meeting(near))
    assert format_sending_title(soon.sending) == "À envoyer dès que possible"
    assert "délai raisonnable" in format_sending_deadline(soon.sending, soon.held_on)
    assert not any(deadline.breaks_rule for deadline in app.planning.plan(soon.id).deadlines)

    letters = app.meetings.convocation_letters(soon.id)
    assert letters.format_status(()) == ("Délai d’envoi conseillé dépassé", "warn")
    assert "conseillé" in letters.subtitle


def test_quorum_in_force_from_today_does_not_apply_to_a_meeting_already_ticked(
    app: Application, clock: FixedClock, no_rules: MeetingSample
) -> None:
    tick_on_its_day(app, clock, no_rules.meeting_id, no_rules.members["Brume"])
    voted = SetStatute(meeting_kind=MeetingKind.ORDINARY, name="quorum", value="1/2", effective_on=app.today)
    app.association.set_statute(voted)
    assert app.meetings.quorum(no_rules.meeting_id).threshold is None


@pytest.mark.parametrize(
    ("days", "expected"), [pytest.param(30, [], id="in time"), pytest.param(8, [False], id="late: optional check")]
)
def test_external_convocation_is_checked_against_the_notice_period(
    app: Application, clock: FixedClock, days: int, expected: list[bool]
) -> None:
    set_language("fr")
    sample = prepare(app)
    meeting = sample.meeting_id
    tick_on_its_day(app, clock, meeting, sample.members["Abeille"], sample.members["Doyenne"])
    app.minutes.record_external_convocation(
        RecordExternalConvocation(meeting_id=meeting, sent_on=HELD_ON - timedelta(days), channel=None)
    )
    assert [
        issue.is_blocking for issue in app.minutes.page(meeting).issues if issue.target == "convocation"
    ] == expected


def test_representative_imported_without_a_date_represents_the_member_at_earlier_meetings(app: Application) -> None:
    app.association.create_association(CreateAssociation(name="Amis"))
    member_imports.import_file(app, FILES / "membres.csv")
    past = build_assembly(held_on=app.today - timedelta(days=90), proxies_due_on=None, proxies_due_at=None)
    electors = app.meetings.roll(app.meetings.save_meeting(past)).entries
    assert "Lucie Vannier" in {elector.representative for elector in electors}


def test_remote_member_counts_for_the_quorum_when_the_statutes_are_silent(
    app: Application, clock: FixedClock, no_rules: MeetingSample
) -> None:
    record_answers(
        app,
        """
ordinary | 12 | quorum=1/4 ; quorum_is_strict=False ; quorum_plus_one=False ; quorum_base=roll
ordinary | 12 | quorum_counts_represented=True ; quorum_counts_advance=False
""",
    )
    meeting = app.meetings.save_meeting(build_assembly(video_link="https://visio.example/ag"))
    clock.instant = at(18, 30)
    tick(app, meeting, [no_rules.members["Abeille"]], AttendanceStatus.REMOTE)
    quorum = app.meetings.quorum(meeting)
    assert (quorum.remote, quorum.counted) == (1, 1)


def test_convocation_states_the_recorded_rules(app: Application, no_rules: MeetingSample) -> None:
    record_answers(app, TEXTS["S-03"] + "ordinary | 1 | own_clause=Le consentement est recherché.")
    meeting = app.meetings.save_meeting(build_assembly(kind=MeetingKind.EXTRAORDINARY))
    add_voted_item(app, meeting, "Dissolution de l’association")
    printed = read_convocation(app, meeting)
    for sentence in (
        "un cinquième des membres à jour de leur cotisation, présents ou représentés, ou ayant voté à distance, entre"
        " 20 et 200 (art. 19",
        "soit 2 sur 4",
        "quorum réduit à un dixième, entre 10 et 100",
        "adoptée si elle obtient trois quarts au moins des suffrages exprimés",
        "Le consentement est recherché.",
    ):
        assert sentence in printed


def test_a_dissolution_has_its_own_quorum_beside_a_change_of_the_statutes(
    app: Application, clock: FixedClock, no_rules: MeetingSample
) -> None:
    record_answers(app, "S-02")
    meeting = app.meetings.save_meeting(build_assembly(kind=MeetingKind.EXTRAORDINARY))
    change, dissolution = (add_voted_item(app, meeting, title) for title in ("Modification des statuts", "Dissolution"))
    tick_on_its_day(app, clock, meeting, no_rules.members["Abeille"], no_rules.members["Tramontane"])

    # Two members are present, and a dissolution needs three.
    for resolution in (change, dissolution):
        record_vote(app, meeting, resolution, 2)
    quorums = [row.figures.quorum for row in app.voting.resolutions(meeting) if row.figures]
    assert [quorum.counted >= (quorum.threshold or 0) for quorum in quorums] == [True, False]
    assert (quorums[1].counted, quorums[1].threshold) == (2, 3)


def test_change_of_statutes_has_its_own_majority_and_procedure(app: Application, no_rules: MeetingSample) -> None:
    record_answers(app, "S-09")
    add_voted_item(app, no_rules.meeting_id, "Modification des statuts")
    (change,) = app.voting.resolutions(no_rules.meeting_id)
    assert (str(change.rule.fraction), change.method) == ("2/3", VoteProcedure.SECRET)


def test_reserved_subject_is_kept_off_the_agenda_of_an_ordinary_assembly(
    app: Application, no_rules: MeetingSample
) -> None:
    record_answers(app, "S-09")
    add_voted_item(app, no_rules.meeting_id, "Modification des statuts")
    with pytest.raises(ReservedSubjectError):
        add_voted_item(app, no_rules.meeting_id, "Dissolution")

    # The sample's three items and the change of statutes.
    assert len(app.meetings.detail(no_rules.meeting_id).agenda) == 4


def test_a_resolution_takes_the_majority_of_the_subject_that_its_item_is_given(
    app: Application, no_rules: MeetingSample
) -> None:
    record_answers(app, "S-09")
    add_voted_item(app, no_rules.meeting_id, "Changement de nom")
    (before,) = app.voting.resolutions(no_rules.meeting_id)
    for subject, fraction in ((AgendaSubject.STATUTES, Fraction(2, 3)), (AgendaSubject.OTHER, before.rule.fraction)):
        app.meetings.save_agenda_item(
            SaveAgendaItem(
                meeting_id=no_rules.meeting_id,
                item_id=before.agenda_item_id,
                title="Changement de nom",
                subject=subject,
                ballot=Ballot.OPEN,
            )
        )
        assert app.voting.resolutions(no_rules.meeting_id)[0].rule.fraction == fraction
    assert before.rule.fraction != Fraction(2, 3)


def test_a_second_assembly_has_a_reduced_quorum_and_the_proxies_of_the_first(
    app: Application, no_rules: MeetingSample
) -> None:
    record_answers(
        app,
        """
ordinary | 1 | quorum=3/4 ; quorum_is_strict=False ; quorum_plus_one=False ; quorum_base=roll
ordinary | 1 | quorum_counts_represented=True ; quorum_counts_advance=False
ordinary | 2 | second_gap_days=8 ; second_within_days=None ; second_without_quorum=False
ordinary | 2 | second_quorum=1/3
""",
    )
    record_answers(app, "ordinary | 3 | proxies_carry_over=True")
    first = no_rules.meeting_id
    members = no_rules.members
    app.proxies.record(RecordProxy(meeting_id=first, giver_id=members["Perdue"], holder_id=members["Abeille"]))
    with app.store.write("No quorum") as unit:
        unit.get(Meeting, first).state = MeetingState.QUORUM_FAILED

    second = app.planning.call_second_meeting(CallSecondMeeting(meeting_id=first, held_on=HELD_ON + timedelta(days=20)))
    assert [app.meetings.roll(meeting_id).quorum.threshold for meeting_id in (first, second)] == [4, 2]
    assert app.planning.plan(second).proxy_count == 1

    printed = read_convocation(app, second)
    assert "un tiers des membres inscrits, présents ou représentés (art. 2 des statuts), soit 2 sur 5" in printed


# One answer for each of the five tests below.
VARIOUS_RULES = """
ordinary | 1 | agenda_binds=False ; held_within_months=4
ordinary | 1 | notice_by_email=False
ordinary | 1 | one_vote_each=True
ordinary | 1 | standing_age=16
"""


def test_latest_date_of_the_assembly_follows_the_statutes(app: Application, no_rules: MeetingSample) -> None:
    record_answers(app, VARIOUS_RULES)
    assert app.meetings.detail(no_rules.meeting_id).latest_on == date(2027, 4, 30)


def test_one_vote_per_member_overrides_the_votes_of_a_category(app: Application, no_rules: MeetingSample) -> None:
    with app.store.write("Details") as unit:
        unit.get(Category, COMPANIES).votes = 3
    record_answers(app, VARIOUS_RULES)
    assert app.meetings.roll(no_rules.meeting_id).quorum.vote_count == 5


def test_nobody_is_convened_by_email_when_the_statutes_ask_for_a_letter(
    app: Application, no_rules: MeetingSample
) -> None:
    record_answers(app, VARIOUS_RULES)
    recipients = app.meetings.convocation_draft(no_rules.meeting_id).recipients
    assert recipients
    assert Channel.EMAIL not in {recipient.channel for recipient in recipients}


def test_candidate_under_the_age_of_the_statutes_gets_a_warning(app: Application, no_rules: MeetingSample) -> None:
    meeting = no_rules.meeting_id
    board = app.committees.save_committee(SaveCommittee(name="CA", kind=CommitteeKind.BOARD))
    person = app.committees.person_choices()[0].person_id
    with app.store.write("Details") as unit:
        unit.get(Party, person).born_on = date(2011, 6, 18)  # sixteen on the day after the assembly
    record_answers(app, VARIOUS_RULES)

    candidates = (StatedCandidate(person=person),)
    app.voting.record_election(
        RecordElection(meeting_id=meeting, committee_id=board, is_held=False, candidates=candidates)
    )
    assert "not yet {age} years old" in dict(app.voting.elections(meeting)[0].candidates[0].warnings)


def test_unannounced_item_is_not_late_when_the_statutes_allow_its_vote(
    app: Application, no_rules: MeetingSample
) -> None:
    meeting = no_rules.meeting_id
    record_answers(app, VARIOUS_RULES)
    app.meetings.convene(meeting)

    add_voted_item(app, meeting, "Achat d’un local")
    assert not any(row.is_late for row in (*app.meetings.detail(meeting).agenda, *app.voting.resolutions(meeting)))


def test_answer_is_undoable_and_applies_only_to_meetings_not_yet_convened(
    app: Application, no_rules: MeetingSample
) -> None:
    convened = app.meetings.save_meeting(build_assembly(held_on=date(2027, 6, 24)))
    for meeting in (no_rules.meeting_id, convened):
        add_voted_item(app, meeting, "Budget")
    app.meetings.convene(convened)

    command = SetStatuteSentence(key="majority", filled={"share": ("2/3", False), "base": ("expressed",)})
    assert_undoable(app, lambda: app.statutes.set_sentences(command))
    draft_rule, convened_rule = (
        app.voting.resolutions(meeting_id)[0].rule for meeting_id in (no_rules.meeting_id, convened)
    )
    assert str(draft_rule.fraction) == "2/3"
    assert convened_rule.fraction is None


def test_votes_in_advance_may_be_for_elections_only(app: Application, clock: FixedClock) -> None:
    evoting = prepare_evoting(app, clock, advance_for_elections_only=True)
    assert not evoting.polls


def test_scanned_statutes_are_kept_and_a_non_pdf_is_refused(app: Application, no_rules: MeetingSample) -> None:
    with pytest.raises(UnreadablePdfError, match=r"Statuts\.docx"):
        app.statutes.attach_pdf(b"PK\x03\x04", "Statuts.docx", SINCE)
    assert not app.statutes.page().file_name

    app.statutes.attach_pdf(statutes_pdf(is_scan=True), "Statuts.pdf", SINCE)
    assert app.statutes.page().file_name == "Statuts.pdf"
    assert app.association.statute_rows() == ()
