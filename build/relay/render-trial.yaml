# A Render blueprint for trying a sync server on the free plan. See docs/self-hosting.md.
# yaml-language-server: $schema=https://render.com/schema/render.yaml.json
services:
  - type: web
    name: quorum-trial
    runtime: docker
    dockerfilePath: ./build/relay/Dockerfile
    dockerContext: .
    plan: free
    autoDeployTrigger: "off"
    healthCheckPath: /ready
    envVars:
      - key: QUORUM_RELAY_TOKEN
        generateValue: true
      # The free plan loses its files whenever it sleeps. A relay in memory tells the apps not to rely on it.
      - key: QUORUM_RELAY_DATABASE
        value: ":memory:"
      # In MB. The plan has 512 MB of memory.
      - key: QUORUM_RELAY_MAX_STORAGE
        value: "128"
      - key: QUORUM_RELAY_PROXY_HEADER
        value: CF-Connecting-IP
