"""Everything that runs the installation: web server, start, upgrades, backups, health and metrics."""
