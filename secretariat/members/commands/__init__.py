"""Define the commands on members. Each validates and normalizes its own fields."""

from secretariat.members.commands.add_edit_member import AddMember, EditMember, NewMemberData, SetHeadcount
from secretariat.members.commands.contacts_and_categories import (
    AddConsent,
    AddContact,
    EditContact,
    SaveCategory,
    SaveCollege,
    SaveCustomField,
    SaveList,
)
from secretariat.members.commands.field_validation import NewAddress, NewConsent, NewContact
from secretariat.members.commands.state_changes import AdmitMembers, BulkChange, ChangeState, Readmit
