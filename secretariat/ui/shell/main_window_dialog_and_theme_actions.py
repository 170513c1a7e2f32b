"""Open the main window's dialogs (settings, history, help) and change its theme."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:  # loaded once the window is painted
    from secretariat.core.routes import WindowRoute


class WindowDialogsMixin:
    """Add the dialog actions to the main window. Each dialog is imported on first use."""

    def show_association(self: Any) -> None:
        """Open the settings at the association's identity."""
        self._open_settings("association")

    def show_statutes(self: Any) -> None:
        from secretariat.core.routes import StatutesRoute

        if self.context.app is not None:
            self.open_global_route(StatutesRoute())

    def show_settings(self: Any) -> None:
        self._open_settings("seat")

    def show_backups(self: Any) -> None:
        self._open_settings("backups")

    def show_history(self: Any) -> None:
        self._open_settings("history")

    def show_personal_data(self: Any) -> None:
        from secretariat.core.routes import PersonalDataRoute

        self.open_global_route(PersonalDataRoute())

    def open_global_route(self: Any, route: WindowRoute) -> None:
        """Handle a route that belongs to no page, such as a settings dialog or the member import."""
        from secretariat.core.routes import (
            BackupsRoute,
            CustomFieldsRoute,
            DataRequestsRoute,
            EventSettingsRoute,
            HistoryRoute,
            IdentitySettingsRoute,
            MailAccountRoute,
            MembersImportRoute,
            PeopleToEraseRoute,
            PersonalDataRoute,
            PreviousPageRoute,
            ReopenFileRoute,
            SignatoriesRoute,
            StatutesRoute,
        )

        match route:
            case MembersImportRoute(file, payers):
                self.import_members(file, payers)
            case IdentitySettingsRoute():
                self.show_association()
            case SignatoriesRoute():
                self._open_settings("signatories")
            case StatutesRoute():
                from secretariat.features.meetings.ui.statutes.questionnaire_dialog import open_statutes

                open_statutes(self, self.context, route)
            case MailAccountRoute():
                from secretariat.features.mail.ui.account_dialog import open_saved_account_dialog

                open_saved_account_dialog(self, self.context)
            case EventSettingsRoute():
                self._open_settings("events")
            case CustomFieldsRoute():
                self._open_settings("own_fields")
            case BackupsRoute():
                self.show_backups()
            case HistoryRoute():
                self.show_history()
            case PersonalDataRoute() | DataRequestsRoute() | PeopleToEraseRoute():
                from secretariat.features.privacy.ui.personal_data_main_dialog import open_privacy

                open_privacy(self, self.context, route)
            case PreviousPageRoute():
                self.show_previous_page()
            case ReopenFileRoute():
                self.open_target(self.context.app.store.target)

    def _open_settings(self: Any, section: str) -> None:
        if self.context.app is None and section != "seat":
            return
        from secretariat.ui.shell.settings.dialog import open_settings

        open_settings(self, self.context, section)

    def show_help(self: Any) -> None:
        """Open the help at the section about the current page."""
        from secretariat.ui.shell.help_and_about_dialogs import open_help

        heading = getattr(self.current_page() if self._tab else None, "help_heading", "")
        open_help(self, self.context, self._tab or "welcome").reader.scroll_to_heading(heading)

    def show_about(self: Any) -> None:
        from secretariat.ui.shell.help_and_about_dialogs import open_about

        open_about(self, self.context)

    def choose_theme(self: Any, scheme: str) -> None:
        """Apply a colour scheme and save it in the settings."""
        self.settings.theme = scheme
        self.theme.choose(scheme=scheme)
        self.settings.save()

    def choose_text_size(self: Any, size: int) -> None:
        """Apply a text size and save it in the settings."""
        self.settings.text_size = size
        self.theme.choose(text_size=size)
        self.settings.save()
