"""Test that a quorum counts late payers only when the statutes put them in its base."""

from __future__ import annotations

from datetime import UTC, datetime
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.questions import answering
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.commands import RecordPresence, SaveAgendaItem
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.proxies.service import InvalidProxyError, NoProxyToDistributeError
from secretariat.features.meetings.rules.presence import PresenceSnapshot
from secretariat.features.meetings.rules.states import AssemblyPart, AttendanceStatus
from tests.helpers.meetings import read_rendered_minutes
from tests.helpers.pdf.pdf_samples import texts
from tests.helpers.services.holding import record_stay, record_vote, tick
from tests.helpers.services.meetings_sample import MeetingSample, build_assembly, convoke, prepare
from tests.helpers.services.voting_sample import add_resolution, set_rule

pytestmark = [pytest.mark.gate, pytest.mark.both_databases]

VOTERS = ("Abeille", "Tramontane", "Perdue")


def prepare_two_thirds(app: Application) -> MeetingSample:
    """Require four members of five. Brume has not paid; Amie has no vote and is outside the base."""
    sample = prepare(app)
    set_rule(app, "quorum", "2/3", MeetingKind.ORDINARY)
    return sample


@pytest.fixture
def sample(app: Application) -> MeetingSample:
    return prepare_two_thirds(app)


def open_with(app: Application, clock: FixedClock, sample: MeetingSample, *names: str) -> None:
    clock.instant = datetime(2027, 6, 17, 16, 30, tzinfo=UTC)
    tick(app, sample.meeting_id, [sample.members[name] for name in names])


def give_proxy(app: Application, sample: MeetingSample, giver: str = "Brume", holder: str = "Abeille") -> None:
    """Record a proxy, which is blank if ``holder`` is empty."""
    app.proxies.record(
        RecordProxy(meeting_id=sample.meeting_id, giver_id=sample.members[giver], holder_id=sample.members.get(holder))
    )


def count_at_end(app: Application, sample: MeetingSample) -> PresenceSnapshot:
    return app.meetings.attendance_detail(sample.meeting_id).counting.at_end()


def read_quorum(app: Application, sample: MeetingSample) -> tuple[int, int, int | None]:
    """Return the number counted, the base and the threshold."""
    quorum = count_at_end(app, sample).quorum
    return quorum.counted, quorum.base, quorum.threshold


def read_minutes(app: Application, sample: MeetingSample) -> str:
    return " ".join(read_rendered_minutes(app, sample.meeting_id).split())


@pytest.mark.parametrize(
    ("base", "expected"), [("roll", (5, 5, 4)), ("roll_up_to_date", (4, 4, 3)), ("votes", (4, 4, 3))]
)
def test_a_full_room_counts_the_whole_base(
    app: Application, clock: FixedClock, sample: MeetingSample, base: str, expected: tuple[int, int, int]
) -> None:
    set_rule(app, "quorum_base", base, MeetingKind.ORDINARY)
    open_with(app, clock, sample, *VOTERS, "Doyenne", "Brume", "Amie")
    assert read_quorum(app, sample) == expected
    assert count_at_end(app, sample).votes == 4


def adopt(app: Application, sample: MeetingSample, resolution: int) -> None:
    """Adopt a resolution, checking that four members count for the quorum and three vote."""
    record_vote(app, sample.meeting_id, resolution, 2, 1)
    figures = app.voting.resolutions(sample.meeting_id)[-1].figures
    assert figures is not None
    assert figures.quorum.counted == 4
    assert figures.votes_present == 3
    assert figures.is_adopted


def assert_papers_count_brume_without_a_vote(app: Application, sample: MeetingSample) -> None:
    minutes = read_minutes(app, sample)
    assert "4 présents ou représentés sur 5, pour 4 requis" in minutes
    assert "Un des membres présents ou représentés n’a pas le droit de vote." in minutes

    sheet = app.meetings.attendance_sheet(sample.meeting_id)
    assert [(row.name, row.votes) for row in sheet.rows[:2]] == [("Abeille Data", "1"), ("Atelier Brume", "—")]


def read_presence(app: Application, sample: MeetingSample, name: str) -> AttendanceStatus:
    presences = {row.party_id: row.presence for row in app.meetings.attendance(sample.meeting_id)}
    return presences[sample.members[name]]


def test_a_late_payer_in_the_room_makes_the_quorum_without_voting(
    app: Application, clock: FixedClock, sample: MeetingSample
) -> None:
    resolution = add_resolution(app, sample.meeting_id)
    open_with(app, clock, sample, *VOTERS, "Brume")
    adopt(app, sample, resolution)

    assert_papers_count_brume_without_a_vote(app, sample)
    assert "4 membres présents" in read_minutes(app, sample)
    sheet = app.meetings.attendance_sheet(sample.meeting_id)
    assert "sans droit de vote" not in sheet.rows[0].proxies
    assert read_presence(app, sample, "Brume") is AttendanceStatus.PRESENT


def test_a_represented_late_payer_makes_the_quorum_without_voting(
    app: Application, clock: FixedClock, sample: MeetingSample
) -> None:
    resolution = add_resolution(app, sample.meeting_id)
    give_proxy(app, sample)
    open_with(app, clock, sample, *VOTERS)
    adopt(app, sample, resolution)

    assert_papers_count_brume_without_a_vote(app, sample)
    assert "3 membres présents" in read_minutes(app, sample)
    sheet = app.meetings.attendance_sheet(sample.meeting_id)
    assert "sans droit de vote" in sheet.rows[0].proxies
    assert read_presence(app, sample, "Brume") is AttendanceStatus.REPRESENTED


def test_the_quorum_is_lost_when_a_late_payer_leaves(
    app: Application, clock: FixedClock, sample: MeetingSample
) -> None:
    resolution = add_resolution(app, sample.meeting_id)
    open_with(app, clock, sample, *VOTERS, "Brume")
    assert read_quorum(app, sample) == (4, 5, 4)
    record_stay(app, sample.meeting_id, sample.members["Brume"], left_after=resolution)
    assert read_quorum(app, sample) == (3, 5, 4)


def test_a_holder_who_arrives_late_brings_a_late_payer_but_no_extra_vote(
    app: Application, clock: FixedClock, sample: MeetingSample
) -> None:
    give_proxy(app, sample)
    resolution = add_resolution(app, sample.meeting_id)
    open_with(app, clock, sample, *VOTERS)
    record_stay(app, sample.meeting_id, sample.members["Abeille"], arrived_after=resolution)
    assert app.meetings.quorum(sample.meeting_id).counted == 2
    assert read_quorum(app, sample) == (4, 5, 4)
    assert count_at_end(app, sample).votes == 3


@pytest.mark.parametrize(
    ("rule", "value"), [("quorum_base", "roll_up_to_date"), ("quorum", None), ("quorum_counts_represented", False)]
)
def test_a_late_payers_proxy_is_refused_when_no_quorum_counts_it(
    app: Application, sample: MeetingSample, rule: str, value: object
) -> None:
    set_rule(app, rule, value, MeetingKind.ORDINARY)
    with pytest.raises(InvalidProxyError):
        give_proxy(app, sample)


def test_a_late_payers_proxy_counts_towards_the_holders_limit(
    app: Application, clock: FixedClock, sample: MeetingSample
) -> None:
    set_rule(app, "max_proxies", 1, MeetingKind.ORDINARY)
    set_rule(app, "blank_proxies", "shared", MeetingKind.ORDINARY)
    give_proxy(app, sample)
    give_proxy(app, sample, "Perdue", holder="")

    # Abeille already holds Brume's proxy, so cannot take the blank one.
    open_with(app, clock, sample, "Abeille")
    with pytest.raises(NoProxyToDistributeError):
        app.proxies.distribute(sample.meeting_id)


def test_each_part_of_a_mixed_assembly_counts_its_own_base(
    app: Application, clock: FixedClock, sample: MeetingSample
) -> None:
    for kind, base in ((MeetingKind.MIXED, "roll_up_to_date"), (MeetingKind.EXTRAORDINARY, "roll")):
        set_rule(app, "quorum", "2/3", kind)
        set_rule(app, "quorum_base", base, kind)
    mixed = MeetingSample(
        members=sample.members, meeting_id=app.meetings.save_meeting(build_assembly(kind=MeetingKind.MIXED))
    )
    item = app.meetings.save_agenda_item(
        SaveAgendaItem(meeting_id=mixed.meeting_id, title="Fusion", part=AssemblyPart.EXTRAORDINARY)
    )
    resolution = add_resolution(app, mixed.meeting_id, agenda_item_id=item)

    give_proxy(app, mixed)
    open_with(app, clock, mixed, *VOTERS)
    assert read_quorum(app, mixed) == (3, 4, 3)
    record_vote(app, mixed.meeting_id, resolution, 3)
    quorum = app.voting.resolutions(mixed.meeting_id)[-1].figures.quorum
    assert (quorum.counted, quorum.base) == (4, 5)


def test_typed_up_attendance_counts_a_late_payer(app: Application, sample: MeetingSample) -> None:
    present = [sample.members[name] for name in (*VOTERS, "Brume", "Amie")]
    app.meetings.record_presences(
        present, RecordPresence(meeting_id=sample.meeting_id, party_id=present[0], presence=AttendanceStatus.PRESENT)
    )
    assert "4 présents ou représentés sur 5, pour 4 requis" in read_minutes(app, sample)
    assert app.meetings.quorum(sample.meeting_id).counted == 4


def read_convocation(app: Application, sample: MeetingSample, name: str, file: Path) -> str:
    convoke(app, sample.meeting_id, file, party_ids=[sample.members[name]])
    return " ".join(" ".join(texts(file.read_bytes())).split())


def test_the_convocation_tells_a_late_payer_that_he_counts(
    app: Application, sample: MeetingSample, tmp_path: Path
) -> None:
    letter = read_convocation(app, sample, "Brume", tmp_path / "letter.pdf")
    assert "vous comptez pour le quorum sans droit de vote" in letter


@pytest.mark.parametrize("name", ["Amie", "Abeille"], ids=["outside the base", "voter"])
def test_the_convocation_of_other_members_lacks_the_sentence_for_late_payers(
    app: Application, sample: MeetingSample, tmp_path: Path, name: str
) -> None:
    letter = read_convocation(app, sample, name, tmp_path / "letter.pdf")
    assert "vous comptez pour le quorum sans droit de vote" not in letter


@pytest.mark.parametrize(("has_paid", "expected"), [(False, (2, 4, 3)), (True, (3, 5, 4))])
def test_a_late_payer_who_may_vote_is_in_the_quorum_of_paid_members_only_if_stated_to_have_paid(
    app: Application, clock: FixedClock, sample: MeetingSample, has_paid: bool, expected: tuple[int, int, int]
) -> None:
    set_rule(app, "quorum_base", "roll_up_to_date", MeetingKind.ORDINARY)
    open_with(app, clock, sample, "Abeille", "Tramontane", "Brume")
    with answering(lambda _question: has_paid):
        app.meetings.admit_voters(sample.meeting_id, [sample.members["Brume"]])
    assert (read_quorum(app, sample), count_at_end(app, sample).votes) == (expected, 3)

    app.meetings.update_roll(sample.meeting_id)
    assert read_quorum(app, sample) == expected


def test_letting_everybody_vote_keeps_the_quorum_of_paid_members(
    app: Application, clock: FixedClock, sample: MeetingSample
) -> None:
    set_rule(app, "quorum_base", "roll_up_to_date", MeetingKind.ORDINARY)
    open_with(app, clock, sample, *VOTERS)
    app.meetings.admit_voters(sample.meeting_id, list(sample.members.values()))
    assert read_quorum(app, sample) == (3, 4, 3)
