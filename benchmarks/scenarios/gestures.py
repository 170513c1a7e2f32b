"""Play the main actions of the window, and measure each in processor time."""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Callable
from datetime import time as time_of_day
from datetime import timedelta
from decimal import Decimal
from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLineEdit
from sqlalchemy import Engine, event

from benchmarks.scenarios.driver import flush_painting, run_program, type_letter, wait_until, wait_until_idle
from secretariat.core.routes import EventRoute, MemberRoute, Route
from secretariat.features.association.rules import MeetingKind
from secretariat.features.classes.routes import ClassesRoute
from secretariat.features.committees.ui.shared.board_dialog import open_board_dialog
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.dues.ui.shared.payment_dialog import open_payment_form
from secretariat.features.events.commands.events import CreateEvent
from secretariat.features.events.rules.events import EventKind
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.mail.routes import WriteToMembersRoute
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.routes import MeetingRoute, MeetingStep, SendConvocationRoute
from secretariat.features.members.commands import BulkChange
from secretariat.hookspecs.window import PAGES
from secretariat.shell.ui.main_window import MainWindow

_IDLE_SECONDS = 0.4  # longer than the pauses after which a page follows the typing or the selection
_POLL_MS = 20


class _Player:
    """A window, and by title the fields of the ``Cost`` of each action played in it."""

    def __init__(self, window: MainWindow) -> None:
        self.window = window
        self.app = window.context.opened
        self.costs: dict[str, dict[str, float | None]] = {}
        self._counts = Counter[str]()
        event.listen(Engine, "before_cursor_execute", lambda _link, _cursor, text, *_more: self._counts.update([text]))

    def prepare(self, action: Callable[[], object]) -> None:
        action()
        wait_until_idle(self.window)

    def measure(self, title: str, action: Callable[[], object], shows: Callable[[], object] | None = None) -> None:
        """Measure an action and all the work that follows it. Only a gesture on one record has ``shows``.

        It has answered once ``shows`` holds, only the cards of Home are still being read, and the window is painted.
        """
        runner = self.window.context.runner
        self._counts.clear()
        start = time.process_time()
        turn_start = time.thread_time()
        last_busy = time.perf_counter()
        answer = None
        freeze = 0.0

        def is_over() -> bool:
            nonlocal turn_start, last_busy, answer, freeze
            if shows and answer is None and shows() and all(job.lane == "background" for job in runner.jobs()):
                flush_painting()
                answer = time.process_time() - start

            freeze = max(freeze, time.thread_time() - turn_start)
            turn_start = time.thread_time()
            if runner.pending() or (shows and answer is None):
                last_busy = time.perf_counter()
            return time.perf_counter() - last_busy > _IDLE_SECONDS

        action()
        last_busy = time.perf_counter()
        wait_until(is_over, poll_ms=_POLL_MS)
        self.costs[title] = {
            "seconds": time.process_time() - start,
            "statements": self._counts.total(),
            "repeats": max(self._counts.values(), default=0),
            "answer": answer,
            "freeze": freeze,
        }

    def measure_change(self, title: str, action: Callable[[], object], read: Callable[[], object]) -> None:
        """Measure a gesture on one record, which has answered when ``read`` gives something else."""
        before = read()
        self.measure(title, action, lambda: read() != before)


def play(file: str) -> dict[str, dict[str, float | None]]:
    def scenario(window: MainWindow) -> dict[str, dict[str, float | None]]:
        window.resize(1366, 768)
        wait_until_idle(window)
        for spec in PAGES.enabled(window.context.features):
            spec.load()  # the program does so between events, and the first action would be charged for it
        window.context.choose = lambda _parent, _question: True
        player = _Player(window)
        for play_part in (_visit_pages, _edit_members, _pay, _search, _register, _hold_assembly, _show_classes):
            play_part(player)
        return player.costs

    return run_program(["open", file], scenario)


def _press_enter(field: QLineEdit) -> None:
    QTest.keyClick(field, Qt.Key.Key_Return)


def _type(field: QLineEdit, text: str) -> None:
    field.selectAll()
    field.insert(text)


def _visit_pages(player: _Player) -> None:
    window = player.window
    for spec in PAGES.enabled(window.context.features):
        is_offered = window.context.member_kind.has_organisations or not spec.needs_organisations
        if is_offered and spec.key != "home" and spec.tab is not None:
            player.measure(f"visit {spec.key}", partial(window.show_page, spec.key))


def _edit_members(player: _Player) -> None:
    window = player.window
    player.prepare(partial(window.show_page, "members"))
    page = window.current_page()
    member = page.model.shown_rows()[5]
    player.measure_change("open a record", partial(window.go_to, MemberRoute(member.id)), lambda: page.member.detail.id)

    player.measure("open its form", page.edit_record, lambda: page.editing.is_open)
    player.prepare(lambda: _type(page.editing.editor.form.get_control("email", QLineEdit), "new@example.org"))
    player.measure_change("save the record", page.editing.editor.submit, lambda: page.member.detail.version)

    player.measure("open a new member's form", page.new_record, lambda: page.editing.is_open)
    form = page.editing.editor.form
    for key in form.fields.keys() & {"name", "first_name", "last_name"}:
        player.prepare(partial(_type, form.get_control(key, QLineEdit), "Zéphyrine"))
    rate = page.editing.editor.member_form.enrolment.rate
    if not rate.value():
        player.prepare(partial(QTest.keyClick, rate, Qt.Key.Key_Down))
    player.measure_change("add the member", page.editing.editor.submit, lambda: page.member.detail.id)

    player.measure_change("a key in the list", partial(type_letter, page.toolbar.search, "z"), page.model.shown_count)
    player.prepare(page.toolbar.search.clear)

    everybody = tuple(row.id for row in page.model.shown_rows())
    for title, party_ids in (("write to one member", (member.id,)), ("write to everybody", everybody)):
        _open_composer(player, title, WriteToMembersRoute(party_ids))


def _open_composer(player: _Player, title: str, route: Route) -> None:
    player.measure(title, partial(player.window.go_to, route))
    if question := QApplication.activeModalWidget():  # the club is asked for its address
        player.prepare(question.reject)
    player.prepare(player.window.show_previous_page)


def _pay(player: _Player) -> None:
    window = player.window
    debtors = [row for row in player.app.dues.season_list(None).rows if row.balance > 0]
    for number, (key, debtor) in enumerate(zip(("dues", "members", "home"), debtors, strict=False), start=4420001):
        player.prepare(partial(window.show_page, key))
        options = {"party_ids": [debtor.id], "method": PaymentMethod.CHEQUE}
        open_form = partial(open_payment_form, window.current_page(), window.context, **options)
        player.measure("open the payment form", open_form, QApplication.activeModalWidget)

        dialog = QApplication.activeModalWidget()
        player.prepare(partial(_type, dialog.form.number, str(number)))
        player.measure_change(f"a cheque, on {key}", dialog.submit, QApplication.activeModalWidget)

    player.measure_change("undo it, on home", window.undo, window.overlay.notice.text.text)


def _search(player: _Player) -> None:
    window = player.window
    player.measure("open Ctrl+K", window.find_everywhere)
    palette = window.search_palette
    player.prepare(partial(type_letter, palette.field, "m"))
    player.measure_change(
        "a key in Ctrl+K", partial(type_letter, palette.field, "a"), lambda: tuple(palette.results_view.hits)
    )
    player.prepare(palette.hide)


def _register(player: _Player) -> None:
    window = player.window
    day = player.app.today + timedelta(days=10)
    times = {"starts_on": day, "starts": time_of_day(19), "ends_on": day, "ends": time_of_day(23)}
    player.prepare(partial(window.show_page, "events"))
    event_id = player.app.events.create_event(
        CreateEvent(title="Repas", kind=EventKind.PARTY, member_price=Decimal(15), **times)
    )
    wait_until_idle(window)
    player.measure("open an event", partial(window.go_to, EventRoute(event_id)), window.current_page().panel.isVisible)

    panel = window.current_page().panel.check_in
    search = player.app.events.search_people
    without_namesake = (person.name for person in search("ma", limit=1000) if len(search(person.name)) == 1)
    player.prepare(partial(_type, panel.field, next(without_namesake)))
    player.measure_change("register for it", partial(_press_enter, panel.field), lambda: len(panel.model.rows))


def _hold_assembly(player: _Player) -> None:
    window = player.window
    player.prepare(partial(window.show_page, "meetings"))
    page = window.current_page()
    player.measure("the board's table", partial(open_board_dialog, page), QApplication.activeModalWidget)
    player.prepare(QApplication.activeModalWidget().reject)

    player.prepare(partial(window.show_page, "mail"))  # or the page of meetings would open the new one by itself
    meeting_id = player.app.meetings.save_meeting(
        SaveMeeting(kind=MeetingKind.ORDINARY, held_on=player.app.today, room="Mairie", with_typical_agenda=True)
    )
    wait_until_idle(window)
    player.measure("open an assembly", partial(window.go_to, MeetingRoute(meeting_id)))
    _open_composer(player, "write its convocations", SendConvocationRoute(meeting_id))
    player.measure("open its attendance", partial(window.go_to, MeetingRoute(meeting_id, MeetingStep.ATTEND)))

    door = page.attendance
    for title, line in zip(("the first tick", "a tick at the door"), door.model.rows, strict=False):
        tick = partial(door.table.ticked.emit, [line], True)
        player.measure_change(title, tick, lambda: door.header.subtitle.text() + door.quorum_label.text())
    player.measure("open its minutes", partial(window.go_to, MeetingRoute(meeting_id, MeetingStep.MINUTES)))


def _show_classes(player: _Player) -> None:
    """Put one member in ten in a class, and show it."""
    app = player.app
    if app.member_kind.has_organisations:
        return
    app.dues.save_activities([PricedActivity(name="Judo", amount=Decimal(40))])
    (class_id,) = app.members.class_names()
    pupil_ids = tuple(row.id for row in app.dues.season_list(None).rows[::10])
    player.prepare(partial(app.members.bulk_change, BulkChange(party_ids=pupil_ids, add_activity_ids=(class_id,))))
    player.measure("open a class", partial(player.window.go_to, ClassesRoute(class_id)))
