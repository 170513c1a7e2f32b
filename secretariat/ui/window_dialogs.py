"""What the main window opens over itself: the settings, the history, the help; and the choice of its look."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:  # loaded once the window is painted
    from secretariat.directory.places import Program


class WindowDialogs:
    """Mixed into the main window; each dialog is loaded at its first use."""

    def show_association(self: Any) -> None:
        self._settings("association")

    def show_statutes(self: Any) -> None:
        from secretariat.directory.places import YourStatutes

        if self.context.app is not None:
            self.open_place(YourStatutes())

    def show_settings(self: Any) -> None:
        self._settings("seat")

    def show_backups(self: Any) -> None:
        self._settings("backups")

    def show_history(self: Any) -> None:
        self._settings("history")

    def show_personal_data(self: Any) -> None:
        from secretariat.directory.places import PersonalData

        self.open_place(PersonalData())

    def open_place(self: Any, place: Program) -> None:
        """Open what lies over every page."""
        from secretariat.directory.places import (
            Backups,
            DataRequests,
            EventSettings,
            History,
            Identity,
            MembersImport,
            OwnFields,
            PageBefore,
            PeopleToErase,
            PersonalData,
            SameFile,
            SendingAccount,
            Signatories,
            YourStatutes,
        )

        match place:
            case MembersImport(file, payers):
                self.import_members(file, payers)
            case Identity():
                self.show_association()
            case Signatories():
                self._settings("signatories")
            case YourStatutes():
                from secretariat.ui.statutes.dialog import open_statutes

                open_statutes(self, self.context, place)
            case SendingAccount():
                from secretariat.ui.mailing.account import open_kept_account

                open_kept_account(self, self.context)
            case EventSettings():
                self._settings("events")
            case OwnFields():
                self._settings("own_fields")
            case Backups():
                self.show_backups()
            case History():
                self.show_history()
            case PersonalData() | DataRequests() | PeopleToErase():
                from secretariat.ui.privacy.dialog import open_privacy

                open_privacy(self, self.context, place)
            case PageBefore():
                self.show_before()
            case SameFile():
                self.open_target(self.context.app.store.target)

    def _settings(self: Any, section: str) -> None:
        if self.context.app is None and section != "seat":
            return
        from secretariat.ui.settings.dialog import open_settings

        open_settings(self, self.context, section)

    def show_help(self: Any) -> None:
        from secretariat.ui.home.help import open_help

        heading = getattr(self.current_page() if self._tab else None, "help_heading", "")
        open_help(self, self.context, self._tab or "welcome").reader.show_heading(heading)

    def show_about(self: Any) -> None:
        from secretariat.ui.home.help import open_about

        open_about(self, self.context)

    def choose_theme(self: Any, scheme: str) -> None:
        self.settings.theme = scheme
        self.theme.choose(scheme=scheme)
        self.settings.save()

    def choose_text_size(self: Any, size: int) -> None:
        self.settings.text_size = size
        self.theme.choose(text_size=size)
        self.settings.save()
