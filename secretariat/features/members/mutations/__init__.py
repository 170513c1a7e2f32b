"""Change member records inside a unit of work, for the service, bulk changes and imports."""
