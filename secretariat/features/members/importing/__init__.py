"""Import members from other programs' files: map the columns, match the lines and apply them in one step."""
