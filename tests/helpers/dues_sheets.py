"""Write small lists of members with their dues, and import them into a school."""

from collections.abc import Mapping
from decimal import Decimal
from pathlib import Path

from secretariat.application.facade import Application
from secretariat.features.dues.queries.open_charges import load_called_dues
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.member_import.rows import ImportAnswers, ImportReport, RateAnswer, RateQuestion
from tests.helpers import member_imports
from tests.helpers.club import create_club

NAMES = ("Roy;Anne", "Blin;Luc", "Sol;Eve", "Sol;Tom", "Faure;Léa")
RATES = (Rate(name="Adulte", amount=Decimal(60)), Rate(name="Enfant", amount=Decimal(40)))


def create_school(app: Application) -> None:
    create_club(app, RATES)
    prices = {"Piano": 150, "Danse": 90}
    app.dues.save_activities([PricedActivity(name=name, amount=Decimal(price)) for name, price in prices.items()])


def write_sheet(folder: Path, headers: str, lines: str) -> Path:
    """Write a CSV list of the first ``NAMES``; ``lines`` holds the other cells of each row, separated by « | »."""
    rows = [f"{name};{line}" for name, line in zip(NAMES, lines.split("|"), strict=False)]
    path = folder / "liste.csv"
    path.write_text("\n".join((f"Nom;Prénom;{headers}", *rows)), encoding="utf-8")
    return path


def import_as_proposed(
    app: Application,
    path: Path,
    columns: Mapping[str, str] | None = None,
    *,
    accepts_households: bool = False,
    sheet: str | None = None,
) -> ImportReport:
    """Import a list, answering each question about a rate or an activity with what the program proposes.

    ``columns`` gives the meanings of the columns that wait, by title.
    """

    def accept(questions: tuple[RateQuestion, ...]) -> dict[str, RateAnswer]:
        return {
            item.name: RateAnswer(name=item.name, amount=item.proposed_amount, is_per_household=item.is_per_household)
            for item in questions
        }

    preview = member_imports.import_file(app, path, columns, dry_run=True, sheet=sheet)
    answers = ImportAnswers(
        rates=accept(preview.rate_questions),
        activities=accept(preview.activity_questions),
        accepts_all=accepts_households,
    )
    return member_imports.import_file(app, path, columns, answers=answers, sheet=sheet)


def load_dues(app: Application) -> list[tuple[Decimal, Decimal]]:
    """Return ``(asked, received)`` for each due of the 2026-2027 season."""
    with app.store.read() as unit:
        return [(due.amount, due.received) for _key, due in sorted(load_called_dues(unit.session, [2026]).items())]


def format_dues(app: Application) -> str:
    """Format the dues of the 2026-2027 season as ``asked/received``, such as ``60/60 40/0``."""
    return " ".join(f"{float(asked):g}/{float(paid):g}" for asked, paid in load_dues(app))
