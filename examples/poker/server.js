// The production server: the built page from dist/, and Flotilla's signaling. It stores nothing.
import { createServer } from 'node:http'
import { attachSignaling } from 'flotilla/server'
import sirv from 'sirv'

// `maxAge: 0` makes browsers check for a new version of the page at every visit.
const http = createServer(sirv('dist', { etag: true, maxAge: 0 }))
attachSignaling(http, { trustProxy: Number(process.env.TRUST_PROXY ?? 0) })
http.listen(process.env.PORT ?? 3000, () =>
  // oxlint-disable-next-line no-console -- the only output of this server
  console.log(`Planning poker is at http://localhost:${http.address().port}/`),
)
