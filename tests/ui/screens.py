"""Every screen of the program that reads the association, and how to get there."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.directory.places import (
    Accountant,
    BankLines,
    Bodies,
    Convening,
    DataRequests,
    Decisions,
    Dues,
    Events,
    Headcounts,
    Home,
    LateDues,
    Mail,
    MeetingStep,
    Members,
    MinutesRegister,
    NewSlip,
    Objectives,
    OneGroup,
    OneMeeting,
    Pledges,
    Press,
    Projects,
    Scales,
    Sitting,
    Subsidies,
    WeeklyLetter,
    YearReport,
    YourStatutes,
)
from secretariat.meetings.voting.rules.questions import Question
from secretariat.meetings.voting.rules.words import ElectionKind
from secretariat.meetings.voting.rules.words import Way as Voted
from secretariat.ui.dues.page import DuesPage
from secretariat.ui.main_window import MainWindow
from secretariat.ui.privacy.dialog import PrivacyDialog
from secretariat.ui.settings.dialog import SettingsDialog, open_settings
from secretariat.ui.sitting.page import SittingPage
from secretariat.ui.statutes.dialog import StatutesDialog
from tests.services.bank_sample import arrive
from tests.ui.windows import settle

Way = Callable[[MainWindow], object]
SECTIONS = ("statutes", "categories", "history", "backups")
PRIVACY = {f"privacy {key}": key for key in ("people", "requests", "lapsed", "years")}


def an_app(window: MainWindow) -> Application:
    assert window.context.app is not None
    return window.context.app


def assembly(app: Application) -> int:
    """The general meeting that is being prepared."""
    return next(each.id for each in app.meetings.meetings() if "AGO" in each.reference and each.state == "draft")


def _payments(window: MainWindow) -> None:
    window.go_to(Dues())
    page = window.current_page()
    assert isinstance(page, DuesPage)
    page.tabs.choose("payments")


def bring_statement(app: Application) -> None:
    """A statement on which all who owe have paid, unless there is one."""
    if not app.bank.accounts():
        arrive(app, *(f"{app.today};VIR {due.name} {due.reference};;{due.balance:.0f}" for due in app.dues.debts()))


def _bank(window: MainWindow) -> None:
    bring_statement(an_app(window))
    window.go_to(BankLines())


def _signed_minutes(window: MainWindow) -> None:
    window.go_to(OneMeeting(an_app(window).register.entries()[0].meeting_id, MeetingStep.MINUTES))


def _record(window: MainWindow) -> None:
    window.go_to(Members())
    settle(window)
    window.current_page().arrangement.enlarge()  # type: ignore[attr-defined]


def _report(window: MainWindow) -> None:
    window.go_to(YearReport())
    settle(window)
    window.current_page().open("events")  # type: ignore[attr-defined]


def _privacy(window: MainWindow) -> PrivacyDialog:
    return next(each for each in window.findChildren(PrivacyDialog) if each.isVisible())


def _in_privacy(key: str) -> Way:
    return lambda window: (window.go_to(DataRequests()), _privacy(window).choose(key))


def _at(step: MeetingStep) -> Way:
    return lambda window: window.go_to(OneMeeting(assembly(an_app(window)), step))


SCREENS: dict[str, Way] = {
    "home": lambda window: window.go_to(Home()),
    "members": lambda window: window.go_to(Members()),
    "events": lambda window: window.go_to(Events()),
    "dues": lambda window: window.go_to(Dues()),
    "debts": lambda window: window.go_to(LateDues()),
    "payments": _payments,
    "pile": lambda window: window.go_to(NewSlip()),
    "subsidy": lambda window: window.go_to(Subsidies(1)),
    "subsidies": lambda window: window.go_to(Subsidies()),  # at the one that was shown last
    "accountant": lambda window: window.go_to(Accountant()),
    "headcounts": lambda window: window.go_to(Headcounts()),
    "bank": _bank,
    "scales": lambda window: window.go_to(Scales()),
    **{
        step.value: _at(step)
        for step in (
            MeetingStep.PREPARE,
            MeetingStep.ROLL,
            MeetingStep.PROXIES,
            MeetingStep.REGISTER,
            MeetingStep.ATTEND,
            MeetingStep.MINUTES,
            MeetingStep.DECISIONS,
        )
    },
    "desk": lambda window: window.go_to(Convening(assembly(an_app(window)))),
    "bodies": lambda window: window.go_to(Bodies()),
    "hours": lambda window: window.go_to(Bodies(hours=True)),
    "decisions of all": lambda window: window.go_to(Decisions()),
    "mail": lambda window: window.go_to(Mail()),
    "letter": lambda window: window.go_to(WeeklyLetter()),
    "pledges": lambda window: window.go_to(Pledges()),
    **{
        f"press {part}": lambda window, part=part: window.go_to(Press(part))
        for part in ("releases", "contacts", "coverage")
    },
    "seals": lambda window: window.go_to(MinutesRegister()),
    "signed minutes": _signed_minutes,
    "projects": lambda window: window.go_to(Projects()),
    "objectives": lambda window: window.go_to(Objectives()),
    "club": lambda window: window.go_to(OneGroup()),
    "record": _record,
    "report": _report,
    **{name: lambda window, name=name: open_settings(window, window.context, name) for name in SECTIONS},
    **{name: _in_privacy(key) for name, key in PRIVACY.items()},
    "your statutes": lambda window: window.go_to(YourStatutes()),
}


def show(window: MainWindow, name: str) -> QWidget:
    """Go to a screen, and wait until it is read."""
    SCREENS[name](window)
    settle(window)
    if name in SECTIONS:
        return next(each for each in window.findChildren(SettingsDialog) if each.isVisible()).section(name)
    if name in PRIVACY:
        return _privacy(window).section(PRIVACY[name])
    if name == "your statutes":
        return next(each for each in window.findChildren(StatutesDialog) if each.isVisible())
    return window.current_page()


def personal_data(window: MainWindow) -> Iterator[None]:
    """Each section, then all that is held on somebody."""
    window.go_to(DataRequests())
    dialog = _privacy(window)
    for key in PRIVACY.values():
        dialog.choose(key)
        yield
    dialog.show_person(an_app(window).privacy.people()[0].id)
    yield
    dialog.reject()


def search(window: MainWindow) -> Iterator[None]:
    """Ctrl+K with nothing, a word, a number and what is nowhere; not among the others: it is asked, not kept fresh."""
    for text in ("", "conseil", "05 36", "xyzzy"):
        window.find_everywhere(text)
        settle(window)
        assert window.search_sheet is not None
        window.search_sheet._read()  # the panel follows after a pause: it is looked at on a quick computer too
        yield
        window.search_sheet.leave()


def sitting(window: MainWindow) -> Iterator[None]:
    """Each way to vote in the coming assembly; not among the others, for its clock."""
    app = an_app(window)
    coming = assembly(app)
    app.voting.make_resolutions(coming)
    _first, versions, mentions, *_others = (each.id for each in app.voting.resolutions(coming))
    app.voting.set_question(versions, Question(way=Voted.VERSIONS, proposals=("Trois collèges.", "Deux collèges.")))
    app.voting.set_question(mentions, Question(way=Voted.MENTIONS, proposals=("Le jour", "Le soir", "Toujours")))
    window.go_to(Sitting(coming))
    yield
    page = window.current_page()
    assert isinstance(page, SittingPage)
    for resolution in (versions, mentions):
        page.choose_point(f"resolution:{resolution}")
        yield
    election = app.voting.elections(coming)[0].id
    for kind in (ElectionKind.APPROVAL, ElectionKind.TOGETHER):
        app.voting.set_election_kind(election, kind)
        page.choose_point(f"election:{election}")
        yield
