"""Generate the weekly newsletter from the association's data, personalised for each reader."""
