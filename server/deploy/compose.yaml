# See docs/running.md. DOMAIN stands in the file .env beside this one.
services:
  flotilla:
    build:
      context: ../..
      dockerfile: server/deploy/Containerfile
      args:
        NODE_MAJOR: ${NODE_MAJOR:-24}
    restart: unless-stopped
    environment:
      PUBLIC_URL: https://${DOMAIN:?the name that leads to this computer}/
      TRUST_PROXY: '1'
    ports:
      # Browsers ask here for their own address.
      - 3000:3000/udp
    volumes:
      - lists:/data
  caddy:
    image: caddy:2
    restart: unless-stopped
    environment:
      DOMAIN: ${DOMAIN}
    ports:
      - 80:80
      - 443:443
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro,z
      - caddy:/data
networks:
  default:
    # Otherwise Docker shows all IPv6 visitors as its gateway, and they share one rate limit.
    enable_ipv6: true
volumes:
  lists:
  caddy:
