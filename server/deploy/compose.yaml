# See docs/running.md. DOMAIN and COMPOSE_PROJECT_NAME are in the file .env beside this one.
# Do not add a `name` here: existing installations would start with new, empty volumes.
services:
  flotilla:
    build:
      context: ../..
      dockerfile: server/deploy/Containerfile
    restart: unless-stopped
    # By default, Docker never rotates a log.
    logging: &logging
      driver: json-file
      options:
        max-size: 10m
        max-file: '3'
    environment:
      PUBLIC_URL: https://${DOMAIN:?the name that leads to this computer}/
      TRUST_PROXY: ${TRUST_PROXY:-1}
      FRAME_ANCESTORS: ${FRAME_ANCESTORS:-}
      PUSH_HOSTS: ${PUSH_HOSTS:-}
      PUSH_CONTACT: ${PUSH_CONTACT:-}
      KEEP: ${KEEP_DATABASE:-/data/lists}
      KEEP_ROOMS: ${KEEP_ROOMS:-}
      KEEP_ROOMS_DAYS: ${KEEP_ROOMS_DAYS:-}
      KEEP_MAX_LISTS: ${KEEP_MAX_LISTS:-}
      KEEP_MAX_ROOMS: ${KEEP_MAX_ROOMS:-}
      KEEP_MAX_MB: ${KEEP_MAX_MB:-}
      KEEP_CONNECTIONS: ${KEEP_CONNECTIONS:-}
    ports:
      # Browsers ask here for their own address.
      - 3000:3000/udp
    volumes:
      - lists:/data
  caddy:
    image: caddy:2
    restart: unless-stopped
    logging: *logging
    environment:
      DOMAIN: ${DOMAIN}
    ports:
      - 80:80
      - 443:443
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro,z
      - caddy:/data
  # Optional; see docs/scaling.md.
  postgres:
    image: postgres:17
    profiles: [postgres]
    restart: unless-stopped
    logging: *logging
    environment:
      POSTGRES_USER: flotilla
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:-}
    volumes:
      - postgres:/var/lib/postgresql/data
networks:
  default:
    # Otherwise Docker shows all IPv6 visitors as its gateway, and they share one rate limit.
    enable_ipv6: true
volumes:
  lists:
  caddy:
  postgres:
