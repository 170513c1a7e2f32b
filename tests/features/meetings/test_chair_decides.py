"""Test the decisions left to the chair: the quorum, opening without it, late voters and irregular proxies."""

from __future__ import annotations

import io
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pypdfium2
import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.questions import answering
from secretariat.features.association.models import StatuteParameter
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.commands import RecordPresence
from secretariat.features.meetings.dashboard import load_assembly_figure
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.planning.commands import CallSecondMeeting
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.rules.proxies import ProxyStatus
from secretariat.features.meetings.rules.states import AttendanceStatus, MeetingState
from tests.helpers.meetings import read_rendered_minutes
from tests.helpers.pdf.pdf_samples import texts
from tests.helpers.services.holding import (
    go_to_meeting_day,
    list_issues,
    record_vote,
    tick,
)
from tests.helpers.services.meetings_sample import HELD_ON, MeetingSample, convoke, prepare
from tests.helpers.services.voting_sample import add_resolution, set_rule

EVENING = datetime(2027, 6, 17, 16, 30, tzinfo=UTC)


def read_pdf(file: io.BytesIO) -> str:
    """Return the text of all pages, with single ordinary spaces."""
    pages = [page.get_textpage().get_text_range() for page in pypdfium2.PdfDocument(file)]
    return " ".join(" ".join(pages).split())


class Assembly:
    """Run an assembly that needs three members of five. Brume has not paid."""

    def __init__(self, app: Application, clock: FixedClock, sample: MeetingSample) -> None:
        self.app = app
        self.clock = clock
        self.id = sample.meeting_id
        self.members = sample.members

    def set_rules(self, **rules: object) -> None:
        for name, value in rules.items():
            set_rule(self.app, name, value, MeetingKind.ORDINARY)

    def mark_attendance(
        self, name: str, presence: AttendanceStatus = AttendanceStatus.PRESENT, holder: str = ""
    ) -> None:
        self.clock.instant = max(self.clock.instant, EVENING + timedelta(days=7))
        party_id = self.members[name]
        self.app.meetings.record_presences(
            [party_id],
            RecordPresence(
                meeting_id=self.id, party_id=party_id, presence=presence, holder_id=self.members.get(holder)
            ),
        )

    def read_minutes(self) -> str:
        return " ".join(read_rendered_minutes(self.app, self.id).split())

    def describe_unmet_checks(self) -> str:
        return " ".join(list_issues(self.app, self.id))

    def give_proxy(self, giver: str, holder: str) -> None:
        self.app.proxies.record(
            RecordProxy(meeting_id=self.id, giver_id=self.members[giver], holder_id=self.members[holder])
        )

    def read_with_names(self) -> str:
        self.app.meetings.set_attendees_listed(self.id, True)
        file = io.BytesIO()
        self.app.minute_book.print_minutes(self.id, file)
        return read_pdf(file)

    def read_extract(self, *numbers: int) -> str:
        file = io.BytesIO()
        self.app.minute_book.print_extract(self.id, numbers, file)
        return read_pdf(file)


@pytest.fixture
def assembly(app: Application, clock: FixedClock) -> Assembly:
    assembly = Assembly(app, clock, prepare(app))
    assembly.set_rules(quorum="1/2")
    return assembly


def forget_rules(app: Application, *names: str) -> None:
    """Make the statutes silent on some rules."""
    with app.store.write("Silent statutes") as unit:
        for rule in unit.session.scalars(select(StatuteParameter).where(StatuteParameter.name.in_(names))):
            unit.delete(rule)


def test_proxy_does_not_count_for_the_quorum_when_its_remote_holder_does_not(assembly: Assembly) -> None:
    assembly.set_rules(remote_allowed=True, quorum_counts_remote=False)
    assembly.give_proxy("Perdue", "Abeille")
    assembly.mark_attendance("Abeille", AttendanceStatus.REMOTE)
    assembly.mark_attendance("Tramontane")

    assembly.clock.instant = EVENING
    figure_words = load_assembly_figure(assembly.app, HELD_ON).sentence.split()
    assert figure_words[2] == "1"  # the dashboard's sentence gives the same count

    assert "1 présent ou représenté sur 5" in assembly.read_minutes()
    assert assembly.app.meetings.quorum(assembly.id).counted == 1


def type_attendance_with_a_remote_member(assembly: Assembly) -> None:
    assembly.mark_attendance("Abeille", AttendanceStatus.REMOTE)
    assembly.mark_attendance("Tramontane")
    assembly.app.meetings.settle_quorum(assembly.id)


def test_chair_may_count_remote_members_when_the_statutes_are_silent(app: Application, assembly: Assembly) -> None:
    forget_rules(app, "remote_allowed", "quorum_counts_remote")
    assembly.give_proxy("Perdue", "Abeille")

    with answering(lambda _question: True):
        type_attendance_with_a_remote_member(assembly)

    minutes = assembly.read_minutes()
    assert "de 3 avec les membres en visio et de 1 sans eux" in minutes
    assert "en visio comptent" in minutes
    assert "quorum est atteint : 3" in minutes


def test_chair_may_leave_remote_members_out_when_the_statutes_are_silent(app: Application, assembly: Assembly) -> None:
    forget_rules(app, "remote_allowed", "quorum_counts_remote")
    assembly.give_proxy("Perdue", "Abeille")

    with answering(lambda _question: False):
        type_attendance_with_a_remote_member(assembly)

    minutes = assembly.read_minutes()
    assert "de 3 avec les membres en visio et de 1 sans eux" in minutes
    assert "en visio comptent" not in minutes
    assert "pas atteint" in minutes


def test_void_proxies_count_only_once_overruled(app: Application, assembly: Assembly) -> None:
    assembly.set_rules(max_proxies=1, proxies_days=2)
    assembly.give_proxy("Perdue", "Abeille")
    assembly.mark_attendance("Abeille")
    assembly.mark_attendance("Tramontane", AttendanceStatus.REPRESENTED, "Abeille")
    assembly.mark_attendance("Doyenne", AttendanceStatus.REPRESENTED, "Perdue")

    # The last proxy must survive an undo and a redo.
    app.undo()
    app.redo()

    rows = app.proxies.detail(assembly.id).rows
    assert [row.standing for row in rows] == [ProxyStatus.COUNTS, ProxyStatus.UNUSED, ProxyStatus.HOLDER_ABSENT]
    assert app.meetings.quorum(assembly.id).counted == 2

    for row in rows[1:]:
        app.proxies.overrule(row.id)
    minutes = assembly.read_minutes()
    assert "quorum est atteint : 4" in minutes
    assert minutes.count("malgré une irrégularité") == 2


def test_overruled_proxy_counts_only_while_its_holder_is_present(app: Application, assembly: Assembly) -> None:
    assembly.set_rules(max_proxies=1)
    assembly.give_proxy("Perdue", "Abeille")
    assembly.give_proxy("Doyenne", "Abeille")
    app.proxies.overrule(app.proxies.detail(assembly.id).rows[1].id)

    assembly.mark_attendance("Abeille")
    assert app.meetings.quorum(assembly.id).counted == 3
    assert "malgré une irrégularité" in assembly.read_minutes()

    assembly.mark_attendance("Abeille", AttendanceStatus.ABSENT)
    assert app.meetings.quorum(assembly.id).counted == 0


def test_missed_quorum_needs_a_decision_and_typed_proxies_carry_over_to_the_second_meeting(
    app: Application, assembly: Assembly
) -> None:
    assembly.mark_attendance("Abeille")
    assembly.mark_attendance("Perdue", AttendanceStatus.REPRESENTED, "Abeille")
    assert "quand même" not in assembly.read_minutes()
    assert "Le quorum n’est pas atteint." in assembly.describe_unmet_checks()

    # The chair first holds the meeting anyway.
    with answering(lambda _question: True):
        assert not app.meetings.settle_quorum(assembly.id)
    assert "se tient quand même" in assembly.read_minutes()

    # Asked again, the chair postpones it; the second meeting counts Perdue's proxy.
    assert app.meetings.settle_quorum(assembly.id)
    assembly.id = app.planning.call_second_meeting(
        CallSecondMeeting(meeting_id=assembly.id, held_on=HELD_ON + timedelta(days=40))
    )
    assembly.clock.instant += timedelta(days=40)
    assembly.mark_attendance("Abeille")
    assert "on compte un membre présent et un représenté." in assembly.read_minutes()


def test_a_proxy_typed_after_a_vote_counts_for_its_quorum(app: Application, assembly: Assembly) -> None:
    assembly.set_rules(proxies_days=2)
    resolution = add_resolution(app, assembly.id)
    assembly.mark_attendance("Abeille")
    assembly.mark_attendance("Tramontane")
    record_vote(app, assembly.id, resolution, 2)

    assembly.mark_attendance("Perdue", AttendanceStatus.REPRESENTED, "Abeille")
    assert "sans quorum" not in assembly.read_minutes()

    app.undo()
    assert "sans quorum" in assembly.read_minutes()


def test_minutes_and_extract_report_a_vote_taken_without_quorum(app: Application, assembly: Assembly) -> None:
    resolution = add_resolution(app, assembly.id)
    assembly.mark_attendance("Abeille")
    assembly.mark_attendance("Tramontane")
    record_vote(app, assembly.id, resolution, 2)

    for paper in (assembly.read_minutes(), assembly.read_extract(1)):
        assert "sans quorum (2 présents ou représentés sur 5, pour 3 requis)" in paper
        assert not any(words in paper for words in ("valablement", "quorum est atteint", "seconde assemblée"))


def read_proxy_form(assembly: Assembly, file: Path) -> str:
    """Convene the assembly and return the text of its letters, which hold the proxy form."""
    convoke(assembly.app, assembly.id, file)
    return " ".join(" ".join(texts(file)).split())


def adjourn_with_a_proxy(assembly: Assembly) -> int:
    """Close the assembly without its quorum after one proxy was given, and return the id of the second meeting."""
    app = assembly.app
    assembly.give_proxy("Perdue", "Abeille")
    go_to_meeting_day(app, assembly.clock, assembly.id)
    app.meetings.end_meeting(assembly.id, MeetingState.QUORUM_FAILED)

    window = app.planning.second_meeting_window(assembly.id)
    second = app.planning.call_second_meeting(CallSecondMeeting(meeting_id=assembly.id, held_on=window.proposed_on))
    assert app.meetings.detail(second).sending.days_left == 0
    return second


def test_proxy_carries_over_to_the_second_meeting_as_its_form_says_when_the_statutes_are_silent(
    app: Application, assembly: Assembly, tmp_path: Path
) -> None:
    assembly.set_rules(proxies_members_only=True, proxies_carry_over=False, second_gap_days=0)
    forget_rules(app, "proxies_carry_over")

    form = read_proxy_form(assembly, tmp_path / "letters.pdf")
    assert "assemblée ultérieure" in form
    assert "pouvoir à un autre membre" in form

    second = adjourn_with_a_proxy(assembly)
    assert app.proxies.detail(second).counting == 1


def test_proxy_does_not_carry_over_nor_does_its_form_say_so_when_the_statutes_forbid_it(
    app: Application, assembly: Assembly, tmp_path: Path
) -> None:
    assembly.set_rules(proxies_members_only=True, proxies_carry_over=False, second_gap_days=0)

    form = read_proxy_form(assembly, tmp_path / "letters.pdf")
    assert "assemblée ultérieure" not in form
    assert "pouvoir à un autre membre" in form

    second = adjourn_with_a_proxy(assembly)
    assert app.proxies.detail(second).counting == 0


def vote_with_a_guest_holding_a_proxy(assembly: Assembly, *, for_count: int) -> None:
    """Record Abeille as present, Perdue as represented by the guest Zoé Petit, and a vote."""
    app = assembly.app
    resolution = add_resolution(app, assembly.id)
    assembly.mark_attendance("Abeille")

    guest_id = app.meetings.record_presence(
        RecordPresence(meeting_id=assembly.id, name="Zoé Petit", presence=AttendanceStatus.PRESENT)
    )
    app.meetings.record_presence(
        RecordPresence(
            meeting_id=assembly.id,
            party_id=assembly.members["Perdue"],
            presence=AttendanceStatus.REPRESENTED,
            holder_attendance_id=guest_id,
        )
    )

    record_vote(app, assembly.id, resolution, for_count)


def test_a_guest_holds_a_proxy_if_the_statutes_allow_it(app: Application, assembly: Assembly) -> None:
    assembly.set_rules(proxies_members_only=False)
    vote_with_a_guest_holding_a_proxy(assembly, for_count=2)

    assert app.meetings.quorum(assembly.id).counted == 2
    assert "pouvoir à Zoé Petit" in assembly.read_with_names()
    assert any("Zoé Petit" in row.note for row in app.meetings.attendance_sheet(assembly.id).rows)


def test_a_guest_holds_no_proxy_if_the_statutes_keep_proxies_for_members(app: Application, assembly: Assembly) -> None:
    assembly.set_rules(proxies_members_only=True)
    vote_with_a_guest_holding_a_proxy(assembly, for_count=1)

    assert app.meetings.quorum(assembly.id).counted == 1
    assert "pouvoir à Zoé Petit" not in assembly.read_with_names()
    assert not any("Zoé Petit" in row.note for row in app.meetings.attendance_sheet(assembly.id).rows)


def test_proxies_can_be_corrected_after_a_vote(app: Application, assembly: Assembly) -> None:
    assembly.set_rules(max_proxies=1, proxies_days=2)
    resolution = add_resolution(app, assembly.id)
    assembly.give_proxy("Perdue", "Abeille")
    assembly.give_proxy("Doyenne", "Abeille")
    assembly.mark_attendance("Abeille")
    assembly.mark_attendance("Tramontane")
    record_vote(app, assembly.id, resolution, 3)

    # The proxy over the limit is counted after all.
    _used, void = app.proxies.detail(assembly.id).rows
    app.proxies.overrule(void.id)
    assert "quorum est atteint : 4" in assembly.read_minutes()
    assert "malgré une irrégularité" in assembly.read_minutes()

    # It can be removed.
    app.proxies.remove(void.id)

    # A forgotten proxy can be added.
    assembly.give_proxy("Doyenne", "Tramontane")
    assert "quorum est atteint : 4" in assembly.read_minutes()
    assert sum(row.presence is AttendanceStatus.REPRESENTED for row in app.meetings.attendance(assembly.id)) == 2


def test_minutes_of_a_second_meeting_cite_no_rule_that_was_not_entered(app: Application, assembly: Assembly) -> None:
    forget_rules(app, "quorum", "second_without_quorum")
    with app.store.write("Second convocation") as unit:
        unit.get(Meeting, assembly.id).rank = 2
    assembly.mark_attendance("Abeille")
    assert "valablement" not in assembly.read_minutes()


def test_the_question_on_video_is_asked_once_and_its_answer_can_be_corrected(assembly: Assembly) -> None:
    meetings = assembly.app.meetings
    forget_rules(assembly.app, "remote_allowed", "quorum_counts_remote")
    assembly.mark_attendance("Abeille", AttendanceStatus.REMOTE)
    assembly.mark_attendance("Tramontane")
    assembly.mark_attendance("Perdue")

    questions: list[object] = []
    with answering(lambda question: questions.append(question) is None):
        meetings.settle_quorum(assembly.id)
        meetings.settle_quorum(assembly.id)
        assert (len(questions), meetings.quorum(assembly.id).counted) == (1, 3)

        meetings.settle_quorum(assembly.id, counts_video=False)
        assert (len(questions), meetings.quorum(assembly.id).counted) == (1, 2)


def test_no_adjournment_is_proposed_on_the_night_once_a_vote_has_a_result(assembly: Assembly) -> None:
    app = assembly.app
    go_to_meeting_day(app, assembly.clock, assembly.id)
    tick(app, assembly.id, [assembly.members["Abeille"]])
    record_vote(app, assembly.id, add_resolution(app, assembly.id, "Budget"), 1)

    with answering(lambda question: pytest.fail(question.title)):
        assert not app.meetings.settle_quorum(assembly.id)
