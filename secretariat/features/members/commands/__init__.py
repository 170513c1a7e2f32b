"""Define the commands on members. Each validates and normalizes its own fields."""

from secretariat.features.members.commands.add_edit_member import AddMember, EditMember, NewMemberData, SetHeadcount
from secretariat.features.members.commands.contact_inputs_and_validation import NewAddress, NewConsent, NewContact
from secretariat.features.members.commands.contacts_and_member_settings import (
    AddConsent,
    AddContact,
    EditContact,
    SaveCategory,
    SaveCollege,
    SaveCustomField,
    SaveList,
)
from secretariat.features.members.commands.state_and_bulk_changes import AdmitMembers, BulkChange, ChangeState, Readmit
