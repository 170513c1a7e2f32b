"""Show the settings section that lists the users and their roles."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict
from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtWidgets import QLineEdit

from secretariat.core.i18n import N_, _
from secretariat.core.roles import Permission, Role
from secretariat.features.association.user_accounts import SaveUserAccount, UserAccountRow
from secretariat.ui.context import UiContext
from secretariat.ui.kit.settings_card import CardList, RecordEditCard
from secretariat.ui.kit.settings_section import SettingsSection
from secretariat.ui.widgets.basic_controls import button, column, label
from secretariat.ui.widgets.combo_field import ComboField

if TYPE_CHECKING:
    from secretariat.application import Application

_ROLE_SUMMARIES = (
    N_("“Everything” may change everything, including the users and the features."),
    N_("“Treasury” manages the dues, payments, expenses and accounts."),
    N_("“Secretariat” manages the events, meetings, minutes and statutes."),
    N_("Both manage the members, notes and letters. “Read only” changes nothing."),
)


class UsersSection(SettingsSection):
    """Add and remove users, and choose their roles. Each change can be undone."""

    permission = Permission.ADMINISTRATION

    def __init__(self, context: UiContext) -> None:
        super().__init__(context, _("Users"), _("Everybody sees everything. The role says what a person may change."))
        self.has_users = bool(self.app.users.users)
        self.list = CardList(
            context.drafts,
            "user",
            partial(UserCard, self),
            empty=_("No user is listed, so whoever opens this association may change everything."),
            spacing=12,
        )

        self.add_button = button(_("Add a person"), icon="plus", on=self.list.add)
        self.head.addWidget(self.add_button)

        self.body.add(column(*(label(_(text), "small", wrap=True) for text in _ROLE_SUMMARIES), spacing=2))
        if not self.app.store.is_server:
            warning = _(
                "Roles help to avoid mistakes. They do not stop someone who has the file from choosing another name."
            )
            self.body.add(label(warning, "strong", wrap=True))
        self.body.add(self.list, None)

    def load(self) -> None:
        self.run_query(lambda app: app.users.list_users(), self._show)

    def _show(self, users: Sequence[UserAccountRow]) -> None:
        self.has_users = bool(users)
        self.list.show_rows(users)


class UserCard(RecordEditCard):
    """Edit a user's name and role. The very first card also asks for the name of the present person."""

    record: UserAccountRow | None

    def __init__(self, section: UsersSection, record: UserAccountRow | None, position: int, draft: str) -> None:
        super().__init__(section, record, position, margins=(16, 12, 16, 12), spacing=10)
        roles = ComboField([(role, _(role.label)) for role in Role])
        self.form.add_text("name", _("Name"), span=7, required=True)
        self.form.add("role", _("Role"), roles, 5)

        if section.app.store.is_server:
            password = QLineEdit()
            password.setEchoMode(QLineEdit.EchoMode.Password)
            hint = "" if record and record.login else _("Without it, this person cannot connect to the server.")
            self.form.add_text("login", _("Login"), span=7, help=hint)
            hint = _("Only for a new login, or to replace a forgotten password.")
            self.form.add("password", _("Password"), password, 5, help=hint)

        self.form.set_values(asdict(record) if record else {"role": Role.READ_ONLY})
        if record is None and not section.has_users:
            hint = _("You will be added too, with the role “Everything”.")
            self.form.add_text("own_name", _("Your name"), span=7, help=hint)
            self.form.set_values({"own_name": section.app.store.actor})

        you = section.app.users.current
        self._is_you = record is not None and you is not None and record.id == you.id
        self.add_footer(draft, _("you") if self._is_you else "", {})

    def save(self) -> None:
        if self.form.value("role") == Role.FULL or self._confirm_giving_up_full_role():
            super().save()

    def remove(self) -> None:
        if self._confirm_giving_up_full_role():
            super().remove()

    def _confirm_giving_up_full_role(self) -> bool:
        """Ask before the present user gives up the full role. Its last holder is refused later, so is not asked."""
        names = self.section.app.store.list_allowed_users(Permission.ADMINISTRATION)
        others = [name for name in names if self.record and name != self.record.name]
        if not self._is_you or not others:
            return True
        text = _("You will not be able to undo this yourself. You would have to ask {name}.", name=others[0])
        return self.section.context.ask(self, _("Give up the role “Everything”?"), text, verb=_("Give up the role"))

    def build_command(self, row_id: int | None, version: int | None) -> SaveUserAccount:
        values = {"login": self.record.login if self.record else "", **self.form.values()}
        return SaveUserAccount(id=row_id, version=version, **values)

    def execute_command(self, app: Application, command: SaveUserAccount) -> None:
        app.users.save(command)

    def delete_record(self, app: Application, row_id: int) -> None:
        app.users.remove(row_id)
