"""Manage member categories and the voting colleges that group them."""

from __future__ import annotations

from datetime import date, timedelta
from fractions import Fraction

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_date
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.text_normalization import collapse_spaces, normalize
from secretariat.db.change_journal import load_insertion_times
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService
from secretariat.features.members.commands import SaveCategory, SaveCollege
from secretariat.features.members.models import Category, College, FormerVotingRight
from secretariat.features.members.queries.season_members import has_past_season, is_category_in_past_seasons
from secretariat.features.members.rules.errors import CollegeWeightsExceededError, NameTakenError
from secretariat.features.members.service.deletion import check_row_unreferenced

# A category this recent is still being set up, so a change is more likely to be a correction.
_SETUP_PERIOD = timedelta(days=30)


class CategoryAndCollegeActions(BaseService):
    """Add, change and remove categories and colleges."""

    def save_category(self, command: SaveCategory) -> int:
        """Add or change a category and return its id, asking before a new name reaches past seasons.

        Raises ``NameTakenError``.
        """
        with self._store.write() as unit:
            _check_name_free(unit, Category, command.name, command.id)
            name = _resolve_category_name(unit, command, self._today(unit))
            unit.label(N_("Category {name} recorded"), name=name)

            if command.id is None:
                category = Category()
            else:
                former_votes = _build_voting_history(unit, unit.get(Category, command.id), command, self._today(unit))
                category = unit.edit(Category, command.id, command.version)
                category.former_votes = former_votes

            category.name = name
            category.position = command.position
            category.is_voting = command.is_voting
            category.is_honorary = command.is_honorary
            category.votes = command.votes
            category.is_per_household = command.is_per_household
            return unit.add(category).id

    def remove_category(self, category_id: int) -> None:
        """Remove an unused category. Raises ``InUseError`` if it is in use."""
        with self._store.write() as unit:
            row = unit.load(Category, category_id)
            unit.label(N_("Category {name} removed"), name=row.name)
            check_row_unreferenced(unit, Category, row.id, row.name)
            unit.delete(row)

    def save_college(self, command: SaveCollege) -> int:
        """Add or change a college and return its id. Raises ``NameTakenError`` or ``CollegeWeightsExceededError``."""
        with self._store.write(N_("College {name} recorded"), name=command.name) as unit:
            _check_name_free(unit, College, command.name, command.id)
            _check_weights(unit, command)

            college = College() if command.id is None else unit.edit(College, command.id, command.version)
            college.name = collapse_spaces(command.name)
            college.position = command.position
            college.weight = collapse_spaces(command.weight)
            return unit.add(college).id

    def remove_college(self, college_id: int) -> None:
        """Remove an unused college. Raises ``InUseError`` if it is in use."""
        with self._store.write() as unit:
            row = unit.load(College, college_id)
            unit.label(N_("College {name} removed"), name=row.name)
            check_row_unreferenced(unit, College, row.id, row.name)
            unit.delete(row)


def _resolve_category_name(unit: WriteUnit, command: SaveCategory, today: date) -> str:
    """Return the name to save: the typed one, unless past seasons would show it and the user does not want that."""
    name = collapse_spaces(command.name)
    if command.id is None:
        return name
    former = unit.get(Category, command.id).name
    if normalize(name) == normalize(former):
        return name
    if not (
        has_past_season(unit.session, today, unit.now) and is_category_in_past_seasons(unit.session, command.id, today)
    ):
        return name

    question = ActionQuestion(
        title=_("Rename “{former}” in the other seasons too?", former=former),
        text=_(
            "The lists and reports of past years will also say “{name}”. To change only the future, add a category "
            "and move the members to it.",
            name=name,
        ),
        proposed=_("Keep the former name"),
        alternative=_("Rename everywhere"),
    )
    return name if chooses_alternative(question) else former


def _build_voting_history(
    unit: WriteUnit, category: Category, command: SaveCategory, today: date
) -> list[FormerVotingRight] | None:
    """Return a category's ``former_votes`` after a command. A correction reaches back to the last change only."""
    right = (command.is_voting, command.votes)
    if right == (category.is_voting, category.votes):
        return category.former_votes

    history = list(category.former_votes or ())
    is_correction = _ask_whether_correction(unit, category, today)
    if not is_correction:
        history.append(
            FormerVotingRight(changed_on=today.isoformat(), is_voting=category.is_voting, votes=category.votes)
        )
    elif history and right == (history[-1]["is_voting"], history[-1]["votes"]):  # the last change was the mistake
        history.pop()
    return history or None


def _ask_whether_correction(unit: WriteUnit, category: Category, today: date) -> bool:
    """Ask whether a category's current right to vote was a mistake. One entered the same day is taken to be."""
    if category.former_votes:
        changed_on = date.fromisoformat(category.former_votes[-1]["changed_on"])
        age = today - changed_on
        since = _("Since {date}", date=format_date(changed_on))
    else:
        created_at = load_insertion_times(unit.session, Category.__tablename__, [category.id]).get(category.id)
        age = timedelta.max if created_at is None else unit.now - created_at
        since = _("Since always")
    if age < timedelta(days=1):
        return True

    question = ActionQuestion(
        title=_("Since when does this right to vote apply?"),
        text=_("If it applies from today, past assemblies keep the former votes of “{name}”.", name=category.name),
        proposed=_("From today"),
        alternative=since,
        highlights_alternative=age < _SETUP_PERIOD,
    )
    return chooses_alternative(question)


def _check_weights(unit: WriteUnit, command: SaveCollege) -> None:
    """Raise ``CollegeWeightsExceededError`` if the weights would add up to more than 1.

    A smaller total is only reported on screen, because colleges are entered one by one.
    """
    if not command.weight:
        return

    others = unit.session.query(College.weight).filter(College.weight != "")
    if command.id is not None:
        others = others.filter(College.id != command.id)
    total = sum((Fraction(weight) for (weight,) in others), Fraction(command.weight))
    if total > 1:
        raise CollegeWeightsExceededError(
            N_("The college weights would total {total}, which is over 100 %. Lower another weight first."),
            total=total,
        )


def _check_name_free(unit: WriteUnit, kind: type[Category] | type[College], name: str, except_id: int | None) -> None:
    for row_id, existing_name in unit.session.query(kind.id, kind.name):
        if row_id != except_id and normalize(existing_name) == normalize(name):
            raise NameTakenError(N_("“{name}” exists already. Choose another name."), name=name)
