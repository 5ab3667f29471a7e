"""Keeps the picture of a Windows cluster current.

`watch` receives the notifications of one node, and `notifications` says what to read after them. `reader` carries out
the reads of the `timetable`, on the node that `node_choice` finds. `interpreter` turns the replies into the state, and
`observer` connects them all.
"""
