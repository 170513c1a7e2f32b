"""Every day: what is searched, notes and tasks, the lives of members, seasons, tickets, the door, personal data."""

revision = "0025"
down_revision = "0024"
branch_labels = None
depends_on = None


def upgrade() -> None:
    _notes()
    _lives()
    _seasons()
    _tickets()
    _sessions()
    _personal_data()
    _passages()


def _notes() -> None:
    pass


def _lives() -> None:
    pass


def _seasons() -> None:
    pass


def _tickets() -> None:
    pass


def _sessions() -> None:
    pass


def _personal_data() -> None:
    pass


def _passages() -> None:
    pass
