"""Write the changes of a merge, an unmerge, a change of employer or a death."""
