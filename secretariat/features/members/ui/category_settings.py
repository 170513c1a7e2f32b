"""Edit the member categories and the voting colleges."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fractions import Fraction
from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtWidgets import QCheckBox, QLineEdit, QPushButton

from secretariat.core.i18n import _, ngettext
from secretariat.core.roles import Permission
from secretariat.features.members.commands import SaveCategory, SaveCollege
from secretariat.features.members.rows import CategoryRow, CollegeRow
from secretariat.features.members.rules.members import parse_exact_share
from secretariat.ui.context import UiContext
from secretariat.ui.kit.settings_card import CardList, RecordEditCard
from secretariat.ui.kit.settings_section import SettingsSection
from secretariat.ui.permissions import restrict
from secretariat.ui.widgets.basic_controls import button, column, label, row, wrap_layout
from secretariat.ui.widgets.validated_form_grid import make_field_validator
from secretariat.ui.widgets.value_edits import WholeNumberEdit

if TYPE_CHECKING:
    from secretariat.application import Application


class CategoriesSection(SettingsSection):
    """Show one card per category and college. Those in use cannot be removed.

    A club names its categories on the page of rates, and sets only their votes here. It sees colleges if it has any.
    """

    permission = Permission.COMMON

    def __init__(self, context: UiContext) -> None:
        self.is_club = not context.member_kind.has_organisations
        if self.is_club:
            title = _("Voting rights")
            text = _("The right to vote can depend on the rate. To add or change a rate, open Dues › Rates.")
        else:
            title = _("Categories and colleges")
            text = _("The category sets the rate and the right to vote. A college is a group of voters.")
        super().__init__(context, title, text)

        self.categories = CardList(
            context.drafts, "category", partial(MemberCategoryCard, self), empty=_("None yet."), spacing=8
        )
        self.colleges = CardList(context.drafts, "college", partial(CollegeCard, self), empty=_("None yet."), spacing=8)
        self.add_category = button(_("Add a category"), icon="plus", on=self.categories.add)
        self.add_college = button(_("Add a college"), icon="plus", on=self.colleges.add)
        restrict(Permission.SECRETARIAT, self.add_college, self.colleges)

        heading = wrap_layout(row(label(_("Categories"), "sub"), None, self.add_category))
        self.weights = label("", "muted", wrap=True)
        college_heading = row(label(_("Colleges"), "sub"), None, self.add_college)
        self._college_part = wrap_layout(column(8, college_heading, self.weights, self.colleges, spacing=12))

        self.body.add(heading, self.categories, self._college_part, None)
        if self.is_club:
            heading.hide()
            self._college_part.hide()

    def load(self) -> None:
        self.run_query(lambda app: (app.members.categories(), app.members.colleges()), self._show)

    def _show(self, result: tuple[Sequence[CategoryRow], Sequence[CollegeRow]]) -> None:
        categories, colleges = result
        self._college_part.setVisible(not self.is_club or bool(colleges))
        self.weights.setText(_describe_weights(colleges))
        self.categories.show_rows(categories)
        self.colleges.show_rows(colleges)


class _GroupCard(RecordEditCard):
    """Edit a category or a college on one line."""

    record: CategoryRow | CollegeRow | None

    def __init__(
        self,
        section: CategoriesSection,
        record: CategoryRow | CollegeRow | None,
        position: int,
        *,
        is_rate: bool = False,
    ) -> None:
        super().__init__(section, record, position, margins=(8, 8, 8, 10), spacing=6)
        name = QLineEdit(record.name if record else "")
        name.setEnabled(not is_rate)
        self.form.add("name", _("Rate") if is_rate else _("Name"), name, 8, required=not is_rate)

    def finish(self, draft: str, boxes: Mapping[str, QCheckBox]) -> QPushButton:
        """Add the footer with the member count, once the fields are filled, and return the remove button."""
        used_count = self.record.used_count if self.record is not None else 0
        remove_button = self.add_footer(draft, ngettext("{count} member", "{count} members", used_count), boxes)
        remove_button.setEnabled(used_count == 0)
        return remove_button


class MemberCategoryCard(_GroupCard):
    """Edit a member category and its voting rights."""

    def __init__(self, section: CategoriesSection, record: CategoryRow | None, position: int, draft: str) -> None:
        is_rate = section.is_club and record is not None  # a club names and removes its rates on the page of rates
        super().__init__(section, record, position, is_rate=is_rate)
        votes = WholeNumberEdit(may_be_none=False)
        votes.set_value(record.votes if record else 1)
        self.form.add("votes", _("Number of votes"), votes, 4)

        self.is_voting = QCheckBox(_("can vote"))
        self.is_honorary = QCheckBox(_("honorary, pays no dues"))
        self.is_voting.setChecked(record is None or record.is_voting)
        self.is_honorary.setChecked(record is not None and record.is_honorary)

        remove_button = self.finish(draft, {"is_voting": self.is_voting, "is_honorary": self.is_honorary})
        if is_rate:
            remove_button.hide()
            if record is not None and not record.is_honorary:  # a club has a free rate instead
                self.is_honorary.hide()

    def build_command(self, row_id: int | None, version: int | None) -> SaveCategory:
        return SaveCategory(
            id=row_id,
            version=version,
            position=self.position,
            is_voting=self.is_voting.isChecked(),
            is_honorary=self.is_honorary.isChecked(),
            is_per_household=isinstance(self.record, CategoryRow) and self.record.is_per_household,
            **self.form.values(),
        )

    def execute_command(self, app: Application, command: SaveCategory) -> None:
        app.members.save_category(command)

    def delete_record(self, app: Application, row_id: int) -> None:
        app.members.remove_category(row_id)


class CollegeCard(_GroupCard):
    """Edit a college and its voting weight."""

    def __init__(self, section: CategoriesSection, record: CollegeRow | None, position: int, draft: str) -> None:
        super().__init__(section, record, position)
        weight = QLineEdit(record.weight if record else "")
        weight.setPlaceholderText("3/5")
        self.form.add("weight", _("Voting weight"), weight, 4, check=make_field_validator(parse_exact_share))
        self.finish(draft, {})

    def build_command(self, row_id: int | None, version: int | None) -> SaveCollege:
        return SaveCollege(id=row_id, version=version, position=self.position, **self.form.values())

    def execute_command(self, app: Application, command: SaveCollege) -> None:
        app.members.save_college(command)

    def delete_record(self, app: Application, row_id: int) -> None:
        app.members.remove_college(row_id)


def _describe_weights(colleges: Sequence[CollegeRow]) -> str:
    """Return a sentence on whether the weights of the colleges add up to 1."""
    weights = [Fraction(college.weight) for college in colleges if college.weight]
    if not weights:
        return _("Enter a weight only if your statutes provide for voting by college.")
    if len(weights) < len(colleges):
        return _(
            "Give a weight to all colleges or to none. A college without a weight does not count in a vote by college."
        )
    missing = 1 - sum(weights)
    if missing:
        return _("The weights do not total 100 %. {missing} is missing.", missing=missing)
    return _("The weights total 100 %.")
