# How the app is packed. `npm run dist` makes the unpacked app for this machine; `npm run dist -- installers` also the
# installers listed in build/scripts/dist.ts. build/scripts/builder-config.ts adds the parts that are computed.
appId: app.quorum.desktop
productName: Quorum
copyright: MIT licensed

directories:
  output: dist/package
  buildResources: build

# Every dependency is bundled into dist/, so the package has no node_modules.
files:
  - package.json
  - LICENSE
  - dist/electron/**/*
  - dist/renderer/**/*
  - "!**/*.map"
  # The app hosts over plain HTTP, where no browser accepts Brotli.
  - "!**/*.br"
  # Only the addons of the system and processor that the package is for.
  - "!dist/electron/native/!(${platform}-${arch})/*"
  - "!**/.vite"
  - "!node_modules"
extraResources:
  - from: dist/THIRD-PARTY-LICENSES.txt
    to: THIRD-PARTY-LICENSES.txt
# Set from QUORUM_UPDATE_FEED. Left out, electron-builder would take the git remote for an update feed.
publish: null
# Every version reads latest*.yml. Otherwise 1.0.0-rc.1 would ask for rc*.yml, which no release has.
detectUpdateChannel: false
asar: true
asarUnpack: ["**/*.node", "dist/electron/icon.png"]
npmRebuild: false
icon: build/icons/icon.png
extraMetadata:
  author: The Quorum authors

# Fuses: what the binary of a released app can no longer be talked into.
electronFuses:
  runAsNode: false
  enableCookieEncryption: true
  enableNodeOptionsEnvironmentVariable: false
  enableNodeCliInspectArguments: false
  enableEmbeddedAsarIntegrityValidation: true
  onlyLoadAppFromAsar: true
  loadBrowserProcessSpecificV8Snapshot: false
  grantFileProtocolExtraPrivileges: false
  # Changing fuses breaks the signature, without which Apple Silicon refuses to start an unsigned build.
  resetAdHocDarwinSignature: true

protocols:
  - name: Quorum invite
    schemes: [quorum]

fileAssociations:
  - ext: quorum
    name: Quorum meeting
    description: A meeting with its agenda, minutes and files
    mimeType: application/vnd.quorum+zip
    role: Editor

linux:
  executableName: quorum
  # Names the AppImage's desktop entry after `desktopName` in package.json, by which portals identify the app.
  syncDesktopName: true
  category: Office
  synopsis: Plan, run, minute and publish meetings

appImage:
  # The default is --no-sandbox. The AppImage's launcher still adds that where the system allows no user namespaces.
  executableArgs: []

mac:
  category: public.app-category.productivity
  minimumSystemVersion: "13.0"
  hardenedRuntime: true
  darkModeSupport: true

nsis:
  # No spaces: some hosts rename such files, and the update feed would then miss them.
  artifactName: Quorum-Setup-${version}.${ext}
  oneClick: true
  perMachine: false
  deleteAppDataOnUninstall: false
