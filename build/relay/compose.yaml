# A sync server with HTTPS: the relay behind Caddy, which fetches and renews the certificate.
# Set QUORUM_DOMAIN and QUORUM_TOKEN in a file .env beside this one. See docs/self-hosting.md.
name: quorum

services:
  relay:
    build:
      context: ../..
      dockerfile: build/relay/Dockerfile
    command: ["--behind-proxy", "--token-file", "/run/secrets/token"]
    secrets: [token]
    volumes:
      - relay-data:/data
    restart: unless-stopped

  caddy:
    image: caddy:2
    environment:
      QUORUM_DOMAIN: ${QUORUM_DOMAIN:?Set it to the server's domain name}
      QUORUM_RELAY: relay:4718
    ports:
      - "80:80"
      - "443:443"
      - "443:443/udp"
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - caddy-data:/data
    depends_on: [relay]
    restart: unless-stopped

secrets:
  token:
    environment: QUORUM_TOKEN

volumes:
  relay-data:
  caddy-data:
