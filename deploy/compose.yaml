# Three storage nodes and two edges on one machine. See docs/operations/containers.md.
#
#   (umask 077; set -C; for name in JOIN_SECRET EDGE_SECRET APP_KEY MASTER_KEY; do echo "$name=$(openssl rand -hex 24)"; done > .env)
#   docker compose build && docker compose up --wait
name: quorate

x-node: &node
  image: quorate:0.7.0
  pull_policy: never
  restart: unless-stopped
  stop_grace_period: 30s
  read_only: true
  tmpfs: [&tmp "/tmp:uid=10001,gid=10001"] # otherwise it is root's, with the mode that it has in the image
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-edge: &edge
  <<: *node
  tmpfs: [*tmp, "/var/lib/quorate:uid=10001,gid=10001,mode=0700"]

x-settings: &settings
  QUORATE_SEEDS: storage1,storage2,storage3
  QUORATE_JOIN_EDGE_SECRET: ${EDGE_SECRET:?create .env as the top of compose.yaml shows}
  QUORATE_PROXY_TRUSTED: ${PROXY_TRUSTED:-}
  QUORATE_SHARED_MACHINE: "true"
  QUORATE_TLS_PLAIN_CLIENTS: "true"

x-storage-settings: &storage-settings
  <<: *settings
  QUORATE_JOIN_SECRET: ${JOIN_SECRET:?create .env as the top of compose.yaml shows}
  QUORATE_JOIN_REMOVE_EDGES_AFTER: 2m
  QUORATE_DISK_LOST: ${DISK_LOST:-false}
  QUORATE_BOOTSTRAP_APPS: '[{id = "operator-app", name = "operator", key = "${APP_KEY:?create .env as the top of compose.yaml shows}", master_key = "${MASTER_KEY}"}]'
  # For commands in "docker compose exec".
  QUORATE_SERVER: http://127.0.0.1:7400
  QUORATE_APP: operator-app
  QUORATE_MASTER_KEY: ${MASTER_KEY:?create .env as the top of compose.yaml shows}

services:
  storage1:
    <<: *node
    build: ..
    command: [serve, --name=storage1, --host=storage1]
    environment: *storage-settings
    volumes: ["storage1:/var/lib/quorate"]
    ports: ["127.0.0.1:7400:7400"] # the console and the admin API
    healthcheck: # of the whole cluster
      test: [CMD, quorate, cluster, status]
      interval: 10s
      start_period: 2m
  storage2:
    <<: *node
    command: [serve, --name=storage2, --host=storage2]
    environment: *storage-settings
    volumes: ["storage2:/var/lib/quorate"]
  storage3:
    <<: *node
    command: [serve, --name=storage3, --host=storage3]
    environment: *storage-settings
    volumes: ["storage3:/var/lib/quorate"]

  edge1:
    <<: *edge
    command: [serve, --role=edge, --name=edge1, --host=edge1, "--advertise-url=${PUBLIC_URL:-http://127.0.0.1:7410}"]
    environment: *settings
    ports: ["127.0.0.1:7410:7400"]
  edge2:
    <<: *edge
    command: [serve, --role=edge, --name=edge2, --host=edge2, "--advertise-url=${PUBLIC_URL:-http://127.0.0.1:7420}"]
    environment: *settings
    ports: ["127.0.0.1:7420:7400"]

volumes:
  storage1:
  storage2:
  storage3:
