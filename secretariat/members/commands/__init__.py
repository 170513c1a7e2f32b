"""Define the commands on members. Each validates and normalizes its own fields."""

from secretariat.members.commands.add_edit_member import AddMember, EditMember, NewMemberData, SetHeadcount
from secretariat.members.commands.contact_inputs_and_validation import NewAddress, NewConsent, NewContact
from secretariat.members.commands.contacts_and_member_settings import (
    AddConsent,
    AddContact,
    EditContact,
    SaveCategory,
    SaveCollege,
    SaveCustomField,
    SaveList,
)
from secretariat.members.commands.state_and_bulk_changes import AdmitMembers, BulkChange, ChangeState, Readmit
