"""Store each fact of a meeting once, so that its papers agree."""

from alembic import op

revision = "0060"
down_revision = "0059"


def upgrade() -> None:
    _drop_recto_setting()
    _add_attendance_totals()
    _keep_voting_weights()
    _record_postponements()
    _describe_finished_minutes()
    _unify_term_limit()
    _name_company_groups()


def _drop_recto_setting() -> None:
    op.execute("ALTER TABLE association DROP COLUMN letters_on_recto")


def _add_attendance_totals() -> None:
    pass


def _keep_voting_weights() -> None:
    pass


def _record_postponements() -> None:
    pass


def _describe_finished_minutes() -> None:
    pass


def _unify_term_limit() -> None:
    pass


def _name_company_groups() -> None:
    pass
