# Three processes of the console, PostgreSQL, Redis, and nginx with HTTPS (docs/run/container.md).
# Start with `podman-compose up -d` or `docker compose up -d`. The variables come from the file .env.

x-build: &build
  context: .
  dockerfile: Containerfile
  args:
    BASE: ${CONSOLE_BASE:-docker.io/library/debian:13-slim}
    PYTHON_IMAGE: ${CONSOLE_PYTHON_IMAGE:-docker.io/library/python:3.15-slim-bookworm}

x-service: &service
  pull_policy: never  # the images are built here
  restart: unless-stopped
  read_only: true
  tmpfs: ["/tmp:mode=1777"]
  cap_drop: [ALL]
  security_opt: [no-new-privileges]
  stop_grace_period: 30s
  ulimits: {nofile: 16384, nproc: 16384}  # each open page takes a file

x-console: &console
  <<: *service
  image: localhost/clustermgr:${CONSOLE_TAG:-latest}
  depends_on: [database, redis]
  env_file: ${CONSOLE_SETTINGS:-/dev/null}
  environment:
    DATABASE_URL: postgres://console@database/console
    DATABASE_PASSWORD_FILE: /passwords/database/password
    REDIS_URL: redis://redis:6379/0
    REDIS_PASSWORD_FILE: /passwords/redis/password
    CLUSTERMGR_HTTPS: "yes"
    CLUSTERMGR_ALLOWED_HOSTS: ${CONSOLE_NAME:-localhost}
    CLUSTERMGR_URL: https://${CONSOLE_NAME:-localhost}:${CONSOLE_PORT:-8443}
  volumes:
    - console:/var/lib/console  # the keys, which are therefore the same for all processes
    - database-password:/passwords/database:ro
    - redis-password:/passwords/redis:ro
  healthcheck:
    test: check-health
    interval: 30s
    timeout: 15s
    start_period: 120s

services:
  database:
    <<: *service
    container_name: ${COMPOSE_PROJECT_NAME}-database
    image: localhost/clustermgr-database:${CONSOLE_TAG:-latest}
    build: {<<: *build, target: database}
    shm_size: 256m
    volumes:
      - database:/var/lib/database
      - database-password:/passwords/database

  redis:
    <<: *service
    container_name: ${COMPOSE_PROJECT_NAME}-redis
    image: localhost/clustermgr-redis:${CONSOLE_TAG:-latest}
    build: {<<: *build, target: redis}
    volumes:
      - redis-password:/passwords/redis

  console-1:
    <<: *console
    container_name: ${COMPOSE_PROJECT_NAME}-console-1
    build: {<<: *build, target: console}

  console-2:
    <<: *console
    container_name: ${COMPOSE_PROJECT_NAME}-console-2

  console-3:
    <<: *console
    container_name: ${COMPOSE_PROJECT_NAME}-console-3

  proxy:
    <<: *service
    container_name: ${COMPOSE_PROJECT_NAME}-proxy
    image: localhost/clustermgr-proxy:${CONSOLE_TAG:-latest}
    build: {<<: *build, target: proxy}
    environment:
      CONSOLE_NAME: ${CONSOLE_NAME:-localhost}
      CONSOLE_PROCESSES: console-1 console-2 console-3
    ports:
      - ${CONSOLE_LISTEN:-127.0.0.1}:${CONSOLE_PORT:-8443}:8443
    volumes:
      - certificate:/var/lib/proxy

volumes:
  console:
  database:
  database-password:
  redis-password:
  certificate:
