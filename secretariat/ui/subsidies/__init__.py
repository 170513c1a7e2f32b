"""« Financements »: subsidies from the request to the last euro (picture 40)."""
