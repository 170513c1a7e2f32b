"""Test that templates follow a custom field that is renamed."""

from secretariat.application import Application
from secretariat.features.association.commands import SetTemplate
from secretariat.features.association.template_queries import load_template_body, load_template_subject
from secretariat.features.mail.text.template_types import encode_custom_field_name
from secretariat.features.members.commands import SaveCustomField
from secretariat.features.members_tab.service.member_letters import LETTER
from tests.helpers.tables import assert_undoable


def write_tags(*titles: str) -> str:
    return " ".join(f"{{{{ {encode_custom_field_name(title)} }}}}" for title in titles)


def test_a_template_follows_a_renamed_field_and_not_one_whose_name_starts_alike(app: Application) -> None:
    field_id = app.members.save_custom_field(SaveCustomField(name="Casier"))
    app.members.save_custom_field(SaveCustomField(name="Casier bis"))
    body = write_tags("Casier", "Casier bis")
    app.association.set_template(SetTemplate(name=LETTER.name, body=body, subject=write_tags("Casier")))

    assert_undoable(app, lambda: app.members.save_custom_field(SaveCustomField(id=field_id, name="Vestiaire")))

    with app.store.read() as unit:
        assert load_template_body(unit.session, LETTER.name) == write_tags("Vestiaire", "Casier bis")
        assert load_template_subject(unit.session, LETTER.name) == write_tags("Vestiaire")
