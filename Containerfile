# The images of the console and of the servers in compose.yaml (docs/run/container.md). The default target is the console.
# No line names a version of a package, so that Debian 12 still works as the base.
ARG BASE=docker.io/library/debian:13-slim
# Debian's Python is too old. A build for Debian 12 also runs on Debian 13.
ARG PYTHON_IMAGE=docker.io/library/python:3.15-slim-bookworm

FROM ${BASE} AS common
COPY --chmod=755 container/install-packages container/create-password /usr/local/bin/
# All images have the same user, because they share the files with the passwords.
RUN groupadd --gid 10001 console \
    && useradd --uid 10001 --gid console --home-dir /var/lib/console --shell /usr/sbin/nologin console \
    && install -d -o console -g console -m 700 /passwords/database /passwords/redis
ENV LANG=C.UTF-8


FROM common AS database
# Without the setting, Debian creates a database in the image. The package ssl-cert creates a key that is not needed.
RUN --mount=type=secret,id=apt.conf \
    mkdir -p /etc/postgresql-common/createcluster.d \
    && echo "create_main_cluster = false" >/etc/postgresql-common/createcluster.d/none.conf \
    && install-packages postgresql \
    && ln -s /usr/lib/postgresql/* /usr/lib/postgresql/current \
    && rm -f /etc/ssl/private/ssl-cert-snakeoil.key \
    && install -d -o console -g console -m 700 /var/lib/database
COPY --chmod=755 container/database/start container/database/discard /usr/local/bin/
ENV PATH=/usr/lib/postgresql/current/bin:/usr/local/bin:/usr/bin:/bin PGHOST=/tmp
USER 10001:10001
# After SIGTERM, PostgreSQL would wait for all clients.
STOPSIGNAL SIGINT
CMD ["start"]


FROM common AS redis
RUN --mount=type=secret,id=apt.conf install-packages redis-server
COPY --chmod=755 container/redis/start /usr/local/bin/
USER 10001:10001
CMD ["start"]


FROM common AS proxy
RUN --mount=type=secret,id=apt.conf \
    install-packages nginx openssl \
    && install -d -o console -g console -m 700 /var/lib/proxy
COPY --chmod=644 container/proxy/nginx.conf /etc/nginx/
COPY --chmod=755 container/proxy/start container/proxy/use-certificate /usr/local/bin/
USER 10001:10001
EXPOSE 8443
CMD ["start"]


FROM ${PYTHON_IMAGE} AS python


FROM common AS runtime
# ldap-utils brings the LDAP library, whose own package has the version in its name.
RUN --mount=type=secret,id=apt.conf \
    install-packages ca-certificates libffi8 libsqlite3-0 netbase tini tzdata \
        postgresql-client ldap-utils libldap-common libgssapi-krb5-2
COPY --from=python /usr/local /usr/local
# That image has no bytecode, which a read-only container would compile at each start.
RUN rm -rf /usr/local/bin/pip* /usr/local/lib/python3*/site-packages/pip* \
    && python3 -m compileall -q /usr/local/lib \
    && python3 -c 'import bz2, ctypes, lzma, sqlite3, ssl, zlib'


FROM runtime AS build
RUN --mount=type=secret,id=apt.conf \
    install-packages gcc libc6-dev libldap-dev libsasl2-dev libkrb5-dev \
    && python3 -m venv /opt/pip
COPY --chmod=755 container/console/pip-install /usr/local/bin/
WORKDIR /source
# First only the dependencies, so that a change of the console does not compile them again.
COPY pyproject.toml requirements.txt ./
COPY container/requirements.txt container/
COPY container/console/dependencies.py container/console/
RUN --mount=type=secret,id=pip.conf --mount=type=secret,id=ca.crt \
    python3 -m venv --without-pip /opt/console \
    && python3 container/console/dependencies.py >/tmp/dependencies.txt \
    && pip-install -r /tmp/dependencies.txt -c requirements.txt -c container/requirements.txt
COPY . .
ARG NPM_CONFIG_REGISTRY
RUN --mount=type=secret,id=pip.conf --mount=type=secret,id=ca.crt \
    pip-install --no-deps . \
    && if [ ! -f static/novnc/core/rfb.js ]; then \
        echo "noVNC could not be downloaded. Set NPM_CONFIG_REGISTRY (docs/run/container.md)." >&2; exit 1; \
    fi


FROM runtime AS console
COPY --from=build /opt/console /opt/console
COPY --chmod=755 container/console/clustermgr container/console/check-health container/console/prepare /usr/local/bin/
RUN install -d -o console -g console -m 700 /var/lib/console
ENV CLUSTERMGR_VAR_DIR=/var/lib/console HOST=0.0.0.0 PORT=8000 PYTHONUNBUFFERED=1 \
    KRB5_CONFIG=/var/lib/console/krb5.conf:/etc/krb5.conf
USER 10001:10001
WORKDIR /var/lib/console
VOLUME /var/lib/console
EXPOSE 8000
HEALTHCHECK --interval=30s --timeout=15s --start-period=120s CMD ["check-health"]
# The first process of a container ignores SIGTERM until it has a handler. With tini, the console is not the first.
ENTRYPOINT ["tini", "--", "clustermgr"]
CMD ["start"]
