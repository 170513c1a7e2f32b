"""What a page shows is what it would show if it were read now, whoever changed something, and on every screen."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, time
from decimal import Decimal
from itertools import chain, cycle, islice

import psycopg
import pytest
from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QAbstractButton, QLabel, QLineEdit, QTextEdit, QWidget
from pytestqt.qtbot import QtBot

from secretariat import bootstrap
from secretariat.application import Application
from secretariat.association.commands import SetStatute
from secretariat.association.rules import MeetingKind
from secretariat.base.settings import Settings
from secretariat.bodies.commands import EndMandate
from secretariat.dues.commands import RecordPayment
from secretariat.dues.rules import PaymentMethod
from secretariat.events.commands import CreateEvent
from secretariat.meetings.decisions.commands import SaveDecision
from secretariat.members.commands import EditMember, SaveCategory
from secretariat.members.rules import Channel
from secretariat.subsidies.commands import SaveSubsidy
from secretariat.ui.live import Live
from secretariat.ui.main_window import MainWindow
from secretariat.ui.widgets.rows_view import RowsView
from tests.helpers.seats import elsewhere
from tests.ui.forms import close_dialogs
from tests.ui.screens import SCREENS, an_app, assembly, bring_statement, show
from tests.ui.test_mail_page import write_to
from tests.ui.windows import make_test_window, settle

pytestmark = pytest.mark.leaves_home
# What anybody may do meanwhile: each touches other tables.


def _pay(app: Application) -> None:
    due = next(row for row in app.dues.campaign_sheet(None).rows if row.balance > 0)
    app.dues.record_payment(
        RecordPayment(
            party_id=due.party_id,
            paid_on=_today(app),
            amount=Decimal("12.34"),
            method=PaymentMethod.CHEQUE,
            keep_credit=True,
            is_another=True,
        )
    )


def _rename(app: Application) -> None:
    row = next(row for row in app.directory.rows() if row.kind == "organisation" and row.state == "active")
    app.members.edit_member(EditMember(party_id=row.id, version=row.version, name=f"{row.name} et Fils"))


def _take_the_vote_away(app: Application) -> None:
    row = max(app.members.categories(), key=lambda each: each.used_count if each.is_voting else -1)
    app.members.save_category(
        SaveCategory(
            id=row.id, version=row.version, name=row.name, position=row.position, is_voting=False, votes=row.votes
        )
    )


def _change_the_statutes(app: Application) -> None:
    app.association.set_statute(
        SetStatute(
            meeting_kind=MeetingKind.ORDINARY,
            name="quorum",
            value="1/3",
            effective_on=date(2020, 1, 1),
            article="art. 99",
        ),
        SetStatute(meeting_kind=MeetingKind.ORDINARY, name="documents_days", value=21, effective_on=date(2020, 1, 1)),
    )


def _announce(app: Application) -> None:
    today = _today(app)
    app.events.create_event(
        CreateEvent(title="Café des adhérents", starts_on=today, starts=time(8), ends_on=today, ends=time(9))
    )


def _end_a_mandate(app: Application) -> None:
    mandate = next(each for each in app.bodies.mandates() if each.is_sitting)
    app.bodies.end_mandate(EndMandate(mandate_id=mandate.id, ended_on=max(_today(app), mandate.starts_on)))


def _decide(app: Application) -> None:
    app.decisions.save_decision(SaveDecision(meeting_id=assembly(app), text="Repeindre la salle", responsible="Léa"))


def _write(app: Application) -> None:
    write_to(app, Channel.PAPER)


def _ask_for_money(app: Application) -> None:
    app.subsidies.save_subsidy(
        SaveSubsidy(funder="Ville de Niort", action="Cafés du port", asked=Decimal(9_000), year_from=_today(app).year)
    )


ACTIONS = (
    _pay,
    _rename,
    _take_the_vote_away,
    _change_the_statutes,
    _announce,
    _end_a_mandate,
    _decide,
    _ask_for_money,
    _write,
)


def _today(app: Application) -> date:
    return app.clock.today(str(app.zone))


# No action above concerns them.
UNTOUCHED = {
    "projects",
    "objectives",  # test_projects_page.py
    "press releases",
    "press contacts",
    "press coverage",  # test_pledges_and_press.py
    "privacy people",
    "privacy requests",
    "privacy lapsed",
    "privacy years",
    "scales",
    "attend",
    "register",
    "seals",
    "minutes",
    "signed minutes",
    "backups",
    "hours",
    "club",
}


def shown(screen: QWidget) -> list[str]:
    """Everything that can be read on a screen, the lines of its lists included."""
    said = []
    for each in screen.findChildren(QWidget):
        if not each.isVisibleTo(screen):
            continue
        if isinstance(each, RowsView):
            model = each.rows_model()
            said += ["|".join(column.text(line) for column in model.columns) for line in model.shown_rows()]
        elif isinstance(each, QTextEdit):
            said.append(each.toPlainText())
        elif isinstance(each, (QLabel, QLineEdit, QAbstractButton)):
            said.append(f"{each.text()}{'' if each.isEnabled() else ' (off)'}")
    return said


def _read_again(screen: QWidget) -> None:
    for each in screen.findChildren(Live):
        each.refresh()


def _rest(window: MainWindow, qtbot: QtBot) -> None:
    """Until nothing is asked, and every short pause of a list is over."""

    def is_quiet() -> bool:
        pauses = [each for each in window.findChildren(QTimer) if each.isSingleShot() and each.interval() < 300]
        return not window.context.runner.pending() and not any(each.isActive() for each in pauses)

    settle(window)
    qtbot.waitUntil(is_quiet)
    settle(window)


@pytest.fixture
def beside(opened: MainWindow) -> Iterator[Application]:
    """A command, or a colleague."""
    with elsewhere(an_app(opened)) as other:
        yield other


@pytest.mark.parametrize("name", SCREENS)
def test_a_screen_shows_what_it_would_show_if_it_were_read_now(
    opened: MainWindow, beside: Application, name: str, qtbot: QtBot
) -> None:
    screen, app = show(opened, name), an_app(opened)
    seen = {tuple(shown(screen))}
    for at, change in enumerate((*ACTIONS, opened.undo)):
        if change == opened.undo:
            opened.undo()
        elif at % 2:
            change(app)
        else:
            change(beside)
            opened._look_around()
        _rest(opened, qtbot)
        found = shown(screen)
        _read_again(screen)
        _rest(opened, qtbot)
        assert found == shown(screen), change.__name__
        seen.add(tuple(found))
    close_dialogs(opened)
    assert len(seen) > 1 or name in UNTOUCHED, "nothing was followed"


@pytest.mark.postgresql
def test_every_screen_follows_a_colleague_on_a_server(window: MainWindow, server: str, qtbot: QtBot) -> None:
    """And after all of it, each shows what it shows in a window that was just opened."""
    settings, address = Settings(actor="Camille Morel"), server.format(name="postgres").replace("/postgres?", "/seats?")
    with psycopg.connect(server.format(name="postgres"), autocommit=True) as connection:
        connection.execute("CREATE DATABASE seats")
    made = bootstrap.new_association(address, settings)
    made.build_demonstration(members=40)
    bring_statement(made)  # the window writes nothing itself: it would say when it did
    made.store.close()
    window.open_target(address)
    settle(window)
    app = an_app(window)
    # Nothing is written once the mail was shown: it keeps the mailing looked at, a new window shows the latest.
    changes = chain(islice(cycle((_write, *ACTIONS[:-1])), list(SCREENS).index("mail")), cycle(ACTIONS[:-1]))
    for name, change in zip(SCREENS, changes, strict=False):
        screen = show(window, name)
        with elsewhere(app) as colleague:
            change(colleague)
        window._look_around()
        _rest(window, qtbot)
        found = shown(screen)
        _read_again(screen)
        _rest(window, qtbot)
        assert found == shown(screen), f"{name} after {change.__name__}"
        close_dialogs(window)
    fresh = make_test_window(settings)
    try:
        fresh.open_target(address)
        settle(fresh)
        for name in [each for each in SCREENS if each != "events"]:  # whose panel shows the event looked at last
            seen = []
            for each in (window, fresh):
                screen = show(each, name)
                _rest(each, qtbot)
                seen.append(shown(screen))
                close_dialogs(each)
            assert seen[0] == seen[1], name
    finally:
        fresh.close()
        qtbot.waitUntil(lambda: not fresh.isVisible())
        fresh.deleteLater()
