version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    versioning-strategy: increase
    # A compromised release is usually withdrawn within days.
    cooldown:
      default-days: 7
    groups:
      minor-and-patch:
        update-types: [minor, patch]
    # Many packages (Ink, Commander, Vitest) drop Node.js 20 in a later major version, so upgrade majors by hand.
    # CI's `npm ci --engine-strict` rejects a smaller update that drops it.
    ignore:
      - dependency-name: '*'
        update-types: ['version-update:semver-major']

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
