// Checks Node's version. It is imported first, and uses only syntax that every Node with ES modules can parse.
const [major, minor] = process.versions.node.split('.').map(Number)
// Releases up to 1.1.6 ran on these, so an upgrade must not stop their servers.
const ranEarlierReleases = (major === 20 && minor >= 19) || (major === 22 && minor >= 12) || major > 22

if (major < 26) {
  console.error('Flotilla needs Node 26 or later. This is Node ' + process.versions.node + '.')
  console.error('Get it at https://nodejs.org, or with a version manager: nvm install 26')
  if (ranEarlierReleases) console.error('Continuing on this untested version.')
  else process.exit(1)
}
