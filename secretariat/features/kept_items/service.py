"""Provide the service that reads the kept items."""

from secretariat.db.attachments import load_attachment_content
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.kept_items import queries


class KeptItemService(BaseService):
    """Read the items kept from an earlier version, and their files. No action changes one."""

    has_items = query_method(queries.has_kept_items)
    list_items = query_method(queries.load_kept_items)
    file_content = query_method(load_attachment_content)
