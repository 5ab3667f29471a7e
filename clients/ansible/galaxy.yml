namespace: clustermgr
name: console
version: 1.8.0
description: Inventory and modules for the failover clusters of a clustermgr console
readme: README.md
repository: "" # there is no public one: each console serves the collection
authors:
  - The clustermgr project
license:
  - Apache-2.0
tags:
  - infrastructure
  - windows
  - linux
build_ignore:
  - "*.pyc"
  - ".ansible*"
