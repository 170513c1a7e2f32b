"""Track the objectives voted by general assemblies and the actions taken towards them."""
