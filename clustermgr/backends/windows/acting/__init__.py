"""Carries out commands on a Windows cluster, so that each ends with its real result, also after a failure.

A command has a procedure (`handlers`), which takes named steps with a `Run`. The steps are stored in a `Journal`. After
a restart of the console, the procedure runs again from its beginning, and the steps that are done are skipped.
"""
