"""Test the half-days, attendance and certificates of a two-day training, and the badges of an event."""

from __future__ import annotations

import io
from collections.abc import Iterator
from datetime import date, datetime, time, timedelta
from itertools import pairwise
from pathlib import Path

import pytest
import zxingcpp
from hypothesis import given
from hypothesis import strategies as st

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import NotFoundError, ValidationError
from secretariat.core.i18n import get_language, set_language
from secretariat.core.signed_qr_codes import CodeRejectedError
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.events.commands.events import EditEvent, PostponeEvent, RegisterParticipant, SaveHalfDay
from secretariat.features.events.documents.badges import Badge, EventBadges, write_badges
from secretariat.features.events.rules.events import EventKind, RegistrationState
from secretariat.features.events.rules.half_days import (
    HalfDayHours,
    count_event_days,
    guess_half_days,
    sum_half_day_minutes,
)
from secretariat.features.events.service.attendance import (
    CertificateUnavailableError,
    HalfDayNotRemovableError,
    HalfDayNotStartedError,
)
from secretariat.features.events.service.registrations import ParticipantAlreadyPresentError, ParticipantNotPresentError
from secretariat.features.members.card_content import CardIssuer
from secretariat.features.members.card_sheets import CARD_PADDING
from secretariat.pdf.label_sheet_geometry import LABEL_SHEETS, locate_cell
from tests.helpers.document_text import english_screens, read_document_lines
from tests.helpers.pdf.pdf_samples import find_printed_bounds, render_grey_page, texts
from tests.helpers.pdf.tagged_pdf import read_tagged_elements
from tests.helpers.services.events import PARIS, TODAY, draft, edited
from tests.helpers.services.signers import add_signer
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases

TOMORROW = TODAY + timedelta(days=1)
MORNING, AFTERNOON, THIRD, LAST = ALL = tuple(
    HalfDayHours(day, *hours) for day in (0, 1) for hours in ((time(9), time(12, 30)), (time(13, 30), time(17)))
)
AFTERWARDS = datetime(2027, 6, 3, 10, tzinfo=PARIS)


@pytest.fixture
def training(app: Application) -> Iterator[int]:
    """Create a training for today and tomorrow from 9 to 17, and register two people. The clock says noon."""
    before = get_language()
    set_language("fr")

    app.association.create_association(CreateAssociation(name="Arvenne Numérique"))
    hours = {"starts": time(9), "ends_on": TOMORROW, "ends": time(17)}
    event_id = app.events.create_event(draft("Le RGPD en pratique", kind=EventKind.TRAINING, **hours))
    for name in ("Paul Martin", "Zoé Aubert"):
        app.events.register(RegisterParticipant(event_id=event_id, name=name, organisation_name="Quai Libre"))

    yield event_id
    set_language(before)


def list_registration_ids(app: Application, event_id: int) -> list[int]:
    return [row.id for row in app.events.registrations(event_id)]


def build_end_change(app: Application, event_id: int, on: date, at: time = time(17)) -> EditEvent:
    return edited(app, event_id, kind=EventKind.TRAINING, starts=time(9), ends_on=on, ends=at)


def read_page_texts(file: Path) -> list[str]:
    return [" ".join(page.split()) for page in texts(file.read_bytes())]


@pytest.mark.parametrize(
    ("starts", "ends", "count", "hours"),
    [
        ("06-01 09:00", "06-01 12:00", 1, 3),
        ("06-01 11:00", "06-01 14:00", 1, 3),
        ("06-01 09:00", "06-01 17:00", 2, 7),
        ("06-01 14:00", "06-02 12:00", 2, 6),
        ("06-01 00:00", "06-03 00:00", 4, 14),  # whole days
        ("06-04 09:00", "06-07 17:00", 4, 14),  # Friday and Monday
        ("06-01 09:00", "06-29 12:00", 2, 6),  # the days between are anybody's guess
    ],
)
def test_half_days_are_proposed_from_the_hours_of_the_event(starts: str, ends: str, count: int, hours: int) -> None:
    half_days = guess_half_days(datetime.fromisoformat(f"2027-{starts}"), datetime.fromisoformat(f"2027-{ends}"))
    assert (len(half_days), sum_half_day_minutes(half_days)) == (count, hours * 60)


@given(st.integers(0, 7 * 1440), st.integers(1, 20 * 1440))
def test_any_event_has_half_days_in_order_on_its_own_days(start: int, length: int) -> None:
    starts_at = datetime(2027, 6, 1) + timedelta(minutes=start)
    ends_at = starts_at + timedelta(minutes=length)
    half_days = guess_half_days(starts_at, ends_at)
    assert all(
        half_day.starts < half_day.ends and 0 <= half_day.day < count_event_days(starts_at, ends_at)
        for half_day in half_days
    )
    assert all(one < other and not one.overlaps(other) for one, other in pairwise(half_days))
    assert 0 < sum_half_day_minutes(half_days) <= length


def test_half_days_are_changed_added_and_removed_and_move_with_their_event(app: Application, training: int) -> None:
    service = app.attendance
    assert service.detail(training).half_days == ALL
    assert not service.detail(training).is_recorded

    early = SaveHalfDay(event_id=training, starts_on=TODAY, starts=time(8), ends=time(12), replaces=MORNING)
    assert_undoable(app, lambda: service.save_half_day(early))
    assert_undoable(app, lambda: service.remove_half_day(training, LAST))
    service.save_half_day(SaveHalfDay(event_id=training, starts_on=TOMORROW, starts=time(18), ends=time(20)))

    later = {"starts_on": date(2027, 6, 8), "starts": time(9), "ends_on": date(2027, 6, 9), "ends": time(17)}
    app.events.postpone(PostponeEvent(event_id=training, version=app.events.detail(training).row.version, **later))

    detail = service.detail(training)
    assert detail.half_days == (
        HalfDayHours(0, time(8), time(12)),
        AFTERNOON,
        THIRD,
        HalfDayHours(1, time(18), time(20)),
    )
    assert detail.half_days[-1].compute_date(detail.event.starts_on) == date(2027, 6, 9)


@pytest.mark.parametrize(
    ("field", "on", "start_hour"),
    [
        pytest.param("ends", TODAY, 19, id="ends before it starts"),
        pytest.param("starts_on", date(2027, 6, 3), 17, id="after the event"),
        pytest.param("starts", TODAY, 16, id="overlaps the afternoon"),
    ],
)
def test_an_invalid_half_day_is_refused_at_its_field_and_records_nothing(
    app: Application, training: int, field: str, on: date, start_hour: int
) -> None:
    with pytest.raises(ValidationError) as refused:
        app.attendance.save_half_day(
            SaveHalfDay(event_id=training, starts_on=on, starts=time(start_hour), ends=time(18))
        )
    assert set(refused.value.errors) == {field}
    assert not app.attendance.detail(training).is_recorded


def test_removing_an_unknown_half_day_is_refused_and_records_nothing(app: Application, training: int) -> None:
    with pytest.raises(NotFoundError):
        app.attendance.remove_half_day(training, HalfDayHours(0, time(7), time(8)))
    assert not app.attendance.detail(training).is_recorded


def test_attending_a_half_day_marks_the_participant_present_and_blocks_its_removal(
    app: Application, training: int
) -> None:
    service = app.attendance
    paul, zoe = list_registration_ids(app, training)
    assert_undoable(app, lambda: service.record_attendance(training, [paul, zoe], [MORNING], is_present=True))
    service.record_attendance(training, [zoe], [MORNING], is_present=False)
    assert service.detail(training).attended == {paul: (MORNING,), zoe: ()}
    assert [row.state for row in app.events.registrations(training)] == ["present", "registered"]

    with pytest.raises(HalfDayNotRemovableError):
        service.remove_half_day(training, MORNING)

    # It is noon: the afternoon cannot be ticked yet.
    with pytest.raises(HalfDayNotStartedError):
        service.record_attendance(training, [paul], [AFTERNOON], is_present=True)

    # Marking Paul absent clears his attendance, which frees the half-day.
    app.events.mark_registration(paul, RegistrationState.ABSENT)
    assert service.detail(training).attended[paul] == ()
    service.remove_half_day(training, MORNING)


def test_check_in_records_attendance_for_the_current_half_day(
    app: Application, training: int, clock: FixedClock
) -> None:
    paul, zoe = list_registration_ids(app, training)
    assert_undoable(app, lambda: app.events.check_in(paul))
    with pytest.raises(ParticipantAlreadyPresentError):
        app.events.check_in(paul)

    # The next morning, Paul has to check in again.
    clock.instant = datetime(2027, 6, 2, 8, 45, tzinfo=PARIS)
    for registration_id in (paul, zoe):
        app.events.check_in(registration_id)
    luc = app.events.add_walk_in(RegisterParticipant(event_id=training, name="Luc Roy")).registration_id
    assert app.attendance.detail(training).attended == {paul: (MORNING, THIRD), zoe: (THIRD,), luc: (THIRD,)}

    # Undoing a check-in only affects the current half-day.
    for registration_id in (paul, zoe):
        app.events.undo_check_in(registration_id)
    assert app.attendance.detail(training).attended == {paul: (MORNING,), zoe: (), luc: (THIRD,)}
    with pytest.raises(ParticipantNotPresentError):
        app.events.undo_check_in(paul)


def test_check_in_at_an_event_of_one_half_day_counts_as_attendance(app: Application, training: int) -> None:
    app.events.edit_event(build_end_change(app, training, TODAY, time(12, 30)))
    paul, zoe = list_registration_ids(app, training)
    app.events.check_in(paul)
    assert app.attendance.detail(training).attended == {paul: (MORNING,), zoe: ()}
    with pytest.raises(HalfDayNotRemovableError):
        app.attendance.remove_half_day(training, MORNING)

    # Adding a second half-day keeps that attendance.
    app.attendance.save_half_day(SaveHalfDay(event_id=training, starts_on=TODAY, starts=time(14), ends=time(16)))
    assert app.attendance.detail(training).attended == {paul: (MORNING,), zoe: ()}


def test_a_certificate_states_the_hours_that_each_participant_attended(
    app: Application, training: int, clock: FixedClock, tmp_path: Path
) -> None:
    service = app.attendance
    paul, zoe = list_registration_ids(app, training)
    file = tmp_path / "certificats.pdf"

    service.record_attendance(training, [paul], [MORNING], is_present=True)
    clock.instant = AFTERWARDS

    service.record_attendance(training, [zoe], ALL, is_present=True)

    add_signer(app, "Diane Leroy", "Directrice")

    # The certificates are in French whatever the language of the screens.
    with english_screens():
        service.write_certificates(training, file)
    from_english = read_document_lines(file)
    assert service.write_certificates(training, file) == 2
    assert read_document_lines(file) == from_english

    of_zoe, of_paul = read_page_texts(file)
    assert read_tagged_elements(file.read_bytes())
    for phrase in ("Certificat de réalisation", "Zoé Aubert", "Quai Libre", "Le RGPD", "14 h (4 demi-journées)"):
        assert phrase in of_zoe
    assert "Diane Leroy, Directrice d’Arvenne Numérique" in of_zoe
    assert "3 h 30 de présence, sur 14 h au programme (1 demi-journée)" in of_paul


def test_certificates_are_refused_before_the_last_half_day(app: Application, training: int, tmp_path: Path) -> None:
    paul, _zoe = list_registration_ids(app, training)
    app.attendance.record_attendance(training, [paul], [MORNING], is_present=True)
    with pytest.raises(CertificateUnavailableError, match="dernière demi-journée"):
        app.attendance.write_certificates(training, tmp_path / "certificats.pdf")


def test_a_certificate_is_refused_for_a_participant_without_attendance(
    app: Application, training: int, clock: FixedClock, tmp_path: Path
) -> None:
    paul, zoe = list_registration_ids(app, training)
    app.attendance.record_attendance(training, [paul], [MORNING], is_present=True)
    clock.instant = AFTERWARDS
    with pytest.raises(CertificateUnavailableError, match="Cochez d’abord les présences"):
        app.attendance.write_certificates(training, tmp_path / "certificats.pdf", only=zoe)


def test_certificates_are_refused_when_a_half_day_is_outside_the_shortened_event(
    app: Application, training: int, clock: FixedClock, tmp_path: Path
) -> None:
    _paul, zoe = list_registration_ids(app, training)
    clock.instant = AFTERWARDS
    app.attendance.record_attendance(training, [zoe], ALL, is_present=True)

    app.events.edit_event(build_end_change(app, training, TODAY))
    with pytest.raises(CertificateUnavailableError, match="L’événement n’a pas lieu le"):
        app.attendance.write_certificates(training, tmp_path / "certificats.pdf")


def test_a_long_training_has_one_attendance_page_for_every_two_days(
    app: Application, training: int, tmp_path: Path
) -> None:
    app.events.edit_event(build_end_change(app, training, date(2027, 6, 3)))
    assert app.events.write_attendance_sheet(training, tmp_path / "feuille.pdf") == 2
    page_texts = read_page_texts(tmp_path / "feuille.pdf")
    assert read_tagged_elements((tmp_path / "feuille.pdf").read_bytes())
    assert [page.count("13 h 30 – 17 h") for page in page_texts] == [2, 1]
    assert all("Zoé Aubert" in page and "Formateur" in page for page in page_texts)


def test_a_printed_badge_names_its_wearer_at_its_own_event_only(app: Application, training: int) -> None:
    pdf = io.BytesIO()
    paul, zoe = list_registration_ids(app, training)
    assert write_badges(pdf, app.attendance.build_badges(training, blank=7)) == 2
    assert read_tagged_elements(pdf.getvalue())
    codes = sorted(code.text for code in zxingcpp.read_barcodes(render_grey_page(pdf.getvalue())))
    assert [app.events.identify_card_holder(training, code).registration_ids for code in codes] == [(paul,), (zoe,)]

    with pytest.raises(CodeRejectedError, match="autre événement"):
        app.events.identify_card_holder(app.events.create_event(draft()), codes[0])

    # After a withdrawal the badge is no longer printed; the old one gives a name but no registration.
    app.events.cancel_registration(paul)
    assert [badge.first_name for badge in app.attendance.build_badges(training).badges] == ["Zoé"]
    withdrawn = app.events.identify_card_holder(training, codes[0])
    assert (withdrawn.name, withdrawn.registration_ids) == ("Paul Martin", ())


@pytest.mark.parametrize("sheet", ["L7418", "L4785", "PLAIN"])
def test_the_longest_names_stay_within_their_badge_and_off_its_code(sheet: str) -> None:
    long = "Marie-Gwenaëlle de Quérangal-Pigeot des Essarts "
    pdf = io.BytesIO()
    form = LABEL_SHEETS[sheet]
    badge = Badge(first_name=long, last_name=long, organisation=long * 3, role="Adhérent", token="ASSO1|B1|1|" * 3)
    issuer = CardIssuer(name=long, is_demonstration=True)

    write_badges(pdf, EventBadges(issuer=issuer, title=long * 2, day="1er juin 2027", badges=[badge]), sheet=sheet)
    page = render_grey_page(pdf.getvalue())

    # The search starts 1 mm inside the cell; the padding is checked to within 0.4 mm.
    _page, x, y = locate_cell(form, 1)
    left, top, right, bottom = find_printed_bounds(page, x + 1, y + 1, x + form.width - 1, y + form.height - 1)
    assert min(left - x, top - y, x + form.width - right, y + form.height - bottom) > CARD_PADDING - 0.4
    assert [code.text for code in zxingcpp.read_barcodes(page)] == [badge.token]
