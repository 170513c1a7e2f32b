"""Report the relations between voting members to the board before an assembly."""
