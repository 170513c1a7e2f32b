"""Give two changes of the default dues letters to the customised ones that kept those sentences.

A call says « dès réception » once its date is past, and a formal notice threatens only members with striking off.
"""

import re

import sqlalchemy as sa
from alembic import op

from secretariat.db.migration_keeping import read_rows

revision = "0104"
down_revision = "0103"

_REPLACEMENTS = {
    "dues_call": (r"(?<=\s)au plus tard le (\*\*)?\{\{ due_on \}\}", r"\1{{ deadline }}"),
    "formal_notice": (r"(?m)^À défaut.*radiation.*vos observations\.$", r"{% if is_still_member %}\g<0>{% endif %}"),
}
_UPDATE = sa.text("UPDATE customised_template SET body = :body WHERE id = :id")


def upgrade() -> None:
    for name, (pattern, replacement) in _REPLACEMENTS.items():
        for template in read_rows("SELECT id, body FROM customised_template WHERE name = :name", name=name):
            op.get_bind().execute(_UPDATE, {"id": template.id, "body": re.sub(pattern, replacement, template.body)})
