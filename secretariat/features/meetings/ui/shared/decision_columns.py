"""Define the columns of a table of decisions."""

from secretariat.core.i18n import _
from secretariat.core.text_normalization import collapse_spaces
from secretariat.features.meetings.decisions.rows import DecisionRow
from secretariat.ui.kit.columns import Columns


def build_decision_columns() -> Columns[DecisionRow]:
    columns = Columns[DecisionRow]()
    columns.add_date("held_on", _("Date"), lambda row: row.held_on)
    columns.add_name("text", _("Decision"), lambda row: collapse_spaces(row.text))
    columns.add_text("meeting", _("Meeting"), lambda row: row.meeting, width=190, stretch=1)
    columns.add_text("responsible", _("In charge"), lambda row: row.responsible, width=140, stretch=1)
    return columns
