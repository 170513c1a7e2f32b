"""List the decisions of meetings, and the tasks that they leave."""
