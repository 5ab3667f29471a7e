"""Corrects virtual machines that exist, such as those of earlier versions of the console, without a restart.

Each correction is a row in `table.CORRECTIONS`. Its texts are in `vms/words/repairs.py`.
"""
