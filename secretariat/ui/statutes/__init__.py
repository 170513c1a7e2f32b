"""« Vos statuts »: the rules of the association, asked as twenty sentences and changed one by one."""
