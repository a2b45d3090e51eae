version: 2
updates:
  - package-ecosystem: npm
    directories: [/, /examples/poker]
    schedule: { interval: monthly }
    groups:
      compatible: { update-types: [minor, patch] }
    # CONTRIBUTING.md says why these stay.
    ignore:
      - dependency-name: simple-peer
      - dependency-name: playwright-core
      - dependency-name: '@types/node'
        update-types: [version-update:semver-major]
  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: monthly }
