// Checks Node's version. It is imported first, and uses only syntax that every Node with ES modules can parse.
const [major, minor] = process.versions.node.split('.').map(Number)
const fits = (major === 20 && minor >= 19) || (major === 22 && minor >= 12) || major > 22

if (!fits) {
  console.error(
    'Flotilla needs Node 20.19 or later of its line, or 22.12 and newer. This is Node ' + process.versions.node + '.',
  )
  console.error('Get one at https://nodejs.org, or with a version manager: nvm install 24')
  process.exit(1)
}
