"""Run the commands and the window at several sizes, and print what each action costs. Needs ``fork``."""

from __future__ import annotations

import argparse
import os
import re
import sys
import tempfile
from collections import Counter
from collections.abc import Sequence
from datetime import date
from pathlib import Path
from random import Random

from benchmarks import club_files
from benchmarks.command_costs import FILE_NAME, Cost, MeasuredAssociation, load_program
from benchmarks.data import ensure_compiled_catalogue
from benchmarks.runner import ROOT
from benchmarks.window_sweep import sweep_window
from secretariat.bootstrap import open_association
from secretariat.core.workstation_settings import Settings
from secretariat.features.association.rows import CardDesign
from secretariat.features.members.commands import ChangeCardStyle
from secretariat.hookspecs.dashboard import KEY_FIGURES, TODO_ITEMS, UPCOMING_DATES

_USUAL_SIZE = 200
_SLOW_SECONDS = 2
_ANSWER_SECONDS = 0.1
_FREEZE_SECONDS = 0.2
_YEARS = (2024, 2025, 2026)
_PRICES = [f"{name}={price}" for name, price in club_files.PRICES.items()]
_MEMBER_NUMBER = r"^\W*(\d{4,5})\b"
_ASSEMBLY = r"\d{4}-AGO-\d+"
_CLUB_READINGS = (
    "history", "members list", "dues list", "debts", "payments list", "bank list", "accounts journal", "search anne",
    "merge", "privacy due", "check",
)  # fmt: skip


def main(argv: Sequence[str] | None = None) -> int:
    """Return 1 if a command failed, otherwise 0. Another flag is not an error."""
    parser = argparse.ArgumentParser(prog="python -m benchmarks.sweep", description=__doc__)
    parser.add_argument("--sizes", type=int, nargs="+", default=[_USUAL_SIZE, 10 * _USUAL_SIZE], metavar="MEMBERS")
    parser.add_argument("--seed", type=int, default=1901, help="of the club's people and payments")
    parser.add_argument("--only", choices=_SWEEPS)
    parser.add_argument("--no-window", action="store_true", help="run only the commands")
    arguments = parser.parse_args(argv)

    os.environ["SECRETARIAT_LANGUAGE"] = "en"
    ensure_compiled_catalogue(ROOT / "resources" / "locale" / "fr.po")
    load_program()

    sizes = sorted(set(arguments.sizes))
    flags = []
    headings = f"{'statements':>11}{'repeats':>8}{'answer':>7}{'freeze':>7}"
    print(f"{'':40}" + "".join(f"{f'{size}: seconds':>15}{headings}" for size in sizes))
    with tempfile.TemporaryDirectory(prefix="sweep-") as folder:
        for name in [arguments.only] if arguments.only else _SWEEPS:
            associations = [MeasuredAssociation(Path(folder, f"{name}-{size}"), size) for size in sizes]
            for association in associations:
                association.has_window = not arguments.no_window
                _SWEEPS[name](association, Random(arguments.seed))

            for title in dict.fromkeys(title for association in associations for title in association.costs):
                costs = {each.size: each.costs[title] for each in associations if title in each.costs}
                print(_format_line(f"{name}: {title}", costs), flush=True)
                flags += list_flags(costs)
    return int("FAILED" in flags)


def list_flags(costs: dict[int, Cost]) -> list[str]:
    """List the targets that an action misses, from its cost by number of members."""
    smallest = min(costs)
    largest = max(costs)
    is_raised = {
        "FAILED": any(cost.has_failed for cost in costs.values()),
        "SLOW": any(cost.seconds > _SLOW_SECONDS * max(size / _USUAL_SIZE, 1) for size, cost in costs.items()),
        "REPEATS": any(2 * cost.repeats >= size for size, cost in costs.items()),
        "GROWS": costs[largest].seconds * smallest > costs[smallest].seconds * largest,
        "LATE": any((cost.answer or 0) > _ANSWER_SECONDS for size, cost in costs.items() if size <= _USUAL_SIZE),
        "FREEZES": any((cost.freeze or 0) >= _FREEZE_SECONDS for cost in costs.values()),
    }
    return [flag for flag in is_raised if is_raised[flag]]


def _format_line(title: str, costs: dict[int, Cost]) -> str:
    columns = ""
    for cost in costs.values():
        columns += f"{cost.seconds:15.2f}{cost.statements:11}{cost.repeats:8}"
        columns += "".join(" " * 7 if wait is None else f"{wait:7.2f}" for wait in (cost.answer, cost.freeze))
    if len(costs) > 1:
        columns += f"  x{costs[max(costs)].seconds / costs[min(costs)].seconds:.1f}"
    return f"{title:40}{columns}  {' '.join(list_flags(costs))}".rstrip()


def _find_all(pattern: str, text: str) -> list[str]:
    return list(dict.fromkeys(re.findall(pattern, text, re.MULTILINE)))


def _read_home() -> int:
    """Open the association, and read every card of Home as the window does."""
    app = open_association(FILE_NAME, Settings())
    now = app.clock.now().astimezone(app.zone)
    figures = KEY_FIGURES.enabled(app.enabled_features)
    for figure in figures:
        figure.load(app, now)
    for load in (*TODO_ITEMS.enabled(app.enabled_features), *UPCOMING_DATES.enabled(app.enabled_features)):
        if not any(figure.todo_source is load for figure in figures):
            list(load(app, now))
    app.close_without_backup()
    return 0


def _choose_card_design() -> int:
    app = open_association(FILE_NAME, Settings())
    app.cards.change_style(ChangeCardStyle(design=CardDesign.BAND, back_text="Carte personnelle.", has_code=True))
    app.close_without_backup()
    return 0


def _print_name_without_namesake() -> int:
    app = open_association(FILE_NAME, Settings())
    names = {person.person_id: person.name for person in app.committees.person_choices()}
    print(next(name for name, count in Counter(names.values()).items() if count == 1))
    app.close_without_backup()
    return 0


def _create_club(club: MeasuredAssociation, *options: str) -> None:
    options += tuple(f"--rate={price}" for price in _PRICES)
    club.run("", "new", FILE_NAME, "--name", "Trois Saisons", "--members", "persons", "--year-starts", 9, *options)


def _sweep_club(club: MeasuredAssociation, random: Random) -> None:
    """Go through three seasons of a club, in each of which 15 % of the members are new."""
    turnover = club.size * 15 // 100
    people = club_files.invent_people(club.size + 2 * turnover, random)

    club.today = date(_YEARS[0], 9, 1)
    _create_club(club)
    club.run("", "features", "on", "bank")

    for rank, year in enumerate(_YEARS):
        members = people[rank * turnover :][: club.size]
        is_past = year != _YEARS[-1]
        club_files.write_member_list(club.folder / "list.csv", members, year, random, is_past=is_past)
        club.today = date(year, 9, 30)
        if rank:
            club.run("open a season", "dues", "rates", *_PRICES, "--year", year)
        if not is_past:
            numbers = _find_all(_MEMBER_NUMBER, club.run("", "members", "list", "--year", year - 1))
            club.run("renew half by number", "dues", "enrol", "--year", year, *numbers[: club.size // 2])

        title = "import the list again" if rank else "import a first list"
        club.run(title, "members", "import", "list.csv", "--doubtful", "--year", year, may_refuse=True)
        if not rank:
            club.run("undo that import", "undo")
            club.run("redo it", "redo")

    _sweep_autumn(club, members, random)
    _sweep_winter(club)
    _sweep_spring(club, people[: 2 * turnover], members)


def _sweep_autumn(club: MeasuredAssociation, members: Sequence[club_files.Person], random: Random) -> None:
    year = _YEARS[-1]
    club_files.write_orders(club.folder / "orders.csv", members, year, random)
    club.run("import HelloAsso", "members", "import", "orders.csv", "--doubtful", "--no-instalments", may_refuse=True)

    club_files.write_statement(club.folder / "bank.csv", members, year, club.run("", "dues", "list"), random)
    club.today = date(year, 11, 2)
    club.run("bank import", "bank", "import", "bank.csv")
    club.call("Home, with bank lines", _read_home)
    club.run("bank waiting", "bank", "waiting")
    club.run("bank accept", "bank", "accept")


def _sweep_winter(club: MeasuredAssociation) -> None:
    club.today = date(2027, 1, 5)
    club.call("Home", _read_home)
    sweep_window(club)
    for command in _CLUB_READINGS:
        club.run(command, *command.split())

    debtors = _find_all(_MEMBER_NUMBER, club.run("", "debts"))
    club.run("one payment", "dues", "pay", debtors[0], 50, "--cheque", 4410001)
    payment = _find_all(r"PAI-2027-\d+", club.run("", "payments", "list"))[0]
    club.run("correct that payment", "payments", "edit", payment, "--amount", 60)
    club.run("one account statement", "dues", "statement", debtors[0], "statement.pdf")
    club.run("deposit slip", "slips", "make")
    for command in ("calls", "reminders", "receipts", "cards"):
        club.run(command, command, f"{command}.pdf")
    club.call("", _choose_card_design)
    club.run("cards with a band and a back", "cards", "cards.pdf")
    for extension in ("xlsx", "ods"):
        club.run(f"members export, {extension}", "members", "export", f"members.{extension}")

    club.run("financial report", "finance", "report", "--year", 2025, "--pdf", "money.pdf", "--xlsx", "money.xlsx")
    club.run("accountant's file", "accounts", "file", "--year", 2025, "accountant.zip")
    club.run("lock the accounts", "accounts", "lock", "31/08/2026")
    club.run("activity report", "report", "--year", 2025, "--pdf", "report.pdf", "--docx", "report.docx")
    club.run("one person's data", "privacy", "export", "0001", "person.pdf")
    club.run("backup", "backup", "copy.secretariat")
    club.run("full export", "export", "all.zip")


def _sweep_spring(
    club: MeasuredAssociation, former: Sequence[club_files.Person], members: Sequence[club_files.Person]
) -> None:
    club.today = date(2027, 3, 5)
    club.run("", "dues", "activities", f"{club_files.CLASS_NAME}={club_files.CLASS_PRICE}")
    club_files.write_pupils(club.folder / "pupils.csv", members, paid_on=None)
    club.run("import a new class", "members", "import", "pupils.csv", "--year", _YEARS[-1], may_refuse=True)

    club_files.write_new_details(club.folder / "details.csv", members)
    club.run("import new details for all", "members", "import", "details.csv", "--no-dues", may_refuse=True)
    club_files.write_photos(club.folder / "photos", members)
    club.run("import photos", "members", "photos", "photos", may_refuse=True)

    club_files.write_departures(club.folder / "leavers.csv", [*former, *members[::2]], date(2027, 2, 28))
    club.run("import departures", "members", "import", "leavers.csv", "--no-dues", may_refuse=True)
    debtors = _find_all(_MEMBER_NUMBER, club.run("", "debts"))
    club.run("merge two records", "merge", debtors[-1], debtors[0])
    club.today = date(2033, 1, 5)
    club.run("erase those due", "privacy", "anonymise", "--due", "--yes")


def _sweep_school(school: MeasuredAssociation, random: Random) -> None:
    """Put everybody in one class, and stop it when most have paid."""
    name = club_files.CLASS_NAME
    school.today = date(2026, 9, 30)
    _create_club(school, f"--activity={name}={club_files.CLASS_PRICE}")
    school.run("", "classes", "schedule", name, "--slot", "Wednesday 14:00-15:30")
    pupils = club_files.invent_people(school.size, random)
    club_files.write_pupils(school.folder / "pupils.csv", pupils, paid_on=school.today)
    school.run("import pupils", "members", "import", "pupils.csv", "--doubtful")

    school.run("classes list", "classes", "list")
    school.run("teachers' lists", "classes", "print", "classes.pdf")
    school.run("timetable", "classes", "timetable", "timetable.pdf")
    school.run("enrolment forms", "dues", "form", "--all", "forms.pdf")

    school.today = date(2027, 1, 5)
    school.run("stop the class", "dues", "stop", name, "--all", "--lower", "weeks")
    school.run("undo that stop", "undo")
    options = ("--all", "--lower", "weeks", "--on", "01/12/2026", "--refund", "transfer")
    school.run("stop it in the past, and refund", "dues", "stop", name, *options)


def _sweep_cluster(cluster: MeasuredAssociation, _random: Random) -> None:
    """Use the demonstration, because no command creates a meeting or an event."""
    cluster.run("", "demo", FILE_NAME, "--no-window", "--members", cluster.size)
    cluster.call("Home", _read_home)
    sweep_window(cluster)

    assembly = _find_all(_ASSEMBLY, cluster.run("", "meetings", "planning"))[0]
    cluster.run("roll", "roll", assembly)
    cluster.run("convocations", "convocations", assembly, "convocations.pdf")
    cluster.run("attendance sheet", "attendance-sheet", assembly, "sheet.pdf")
    cluster.run("voters' list", "votes", assembly, "voters", "voters.csv")

    dues = _find_all(r"COT-[\d-]+", cluster.run("", "debts"))
    cluster.run("invoice one in ten", "invoices", "issue", "--tax", "outside", *dues[: cluster.size // 10])

    held = _find_all(_ASSEMBLY, cluster.run("", "register", "list"))[-1]
    cluster.run("print minutes", "minutes", held, "minutes.pdf")
    cluster.run("reopen minutes", "register", "correct", held)
    president = cluster.call("", _print_name_without_namesake).strip()  # the command refuses a namesake
    cluster.run("elect a president", "offices", held, "elect", "--president", president, "--unanimous")
    cluster.run("finish minutes", "register", "finish", held)
    cluster.run("activity report", "report", "--pdf", "report.pdf")
    cluster.run("duplicates", "merge")
    cluster.run("full export", "export", "all.zip")

    invoices = _find_all(r"FAC-[\d-]+", cluster.run("invoice all debts", "invoices", "issue", *dues))
    cluster.run("dues list, invoiced", "dues", "list")
    cluster.run("invoices list", "invoices", "list")
    cluster.run("undo those invoices", "undo")
    cluster.run("partial credit note", "invoices", "lower", invoices[0], "--amount", 10, "--reason", "Remise")
    cluster.run("credit note", "invoices", "credit", invoices[0], "--reason", "Erreur")


_SWEEPS = {"club": _sweep_club, "school": _sweep_school, "cluster": _sweep_cluster}

if __name__ == "__main__":
    sys.exit(main())
