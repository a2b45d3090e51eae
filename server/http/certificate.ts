/**
 * Creates a certificate for https at home. Browsers warn once, because it is self-signed. It provides a secure context, without which a
 * tab cannot vote or store anything.
 */
import { X509Certificate } from 'node:crypto'
import { mkdir, readFile, rename, writeFile } from 'node:fs/promises'
import { join } from 'node:path'

/** Certificate and key as PEM, possibly in the same text. */
export interface Certificate {
  readonly cert: string
  readonly key: string
}

const FILE = 'https.pem'
const DAY = 24 * 60 * 60 * 1_000
/** In days. Apple's browsers accept at most 825. */
const DAYS = 800

/**
 * The certificate in this folder. A new one is created if it is missing or expired. It is kept when the computer's address changes,
 * because browsers warn again for each new certificate. Without a folder it is not stored.
 */
export async function ownCertificate(folder: string | null, names: readonly string[], now = Date.now()): Promise<Certificate> {
  if (folder === null) {
    const made = await make(names, now)
    return { cert: made, key: made }
  }
  const path = join(folder, FILE)
  const kept = await readFile(path, 'utf8').catch(() => null)
  if (kept !== null && isCurrent(kept, now)) return { cert: kept, key: kept }
  const made = await make(names, now)
  await mkdir(folder, { recursive: true, mode: 0o700 })
  // Write to a temporary file and rename it, because another server may start at the same time.
  const draft = `${path}.${process.pid}`
  await writeFile(draft, made, { mode: 0o600 })
  await rename(draft, path)
  return { cert: made, key: made }
}

function isCurrent(pem: string, now: number): boolean {
  try {
    return Date.parse(new X509Certificate(pem).validTo) > now
  } catch {
    return false
  }
}

async function make(names: readonly string[], now: number): Promise<string> {
  // Loaded only when a certificate is created.
  const { generate } = await import('selfsigned')
  const made = await generate([{ name: 'commonName', value: 'Flotilla' }], {
    keyType: 'ec',
    algorithm: 'sha256',
    notBeforeDate: new Date(now - DAY),
    notAfterDate: new Date(now + (DAYS - 1) * DAY),
    extensions: [
      { name: 'basicConstraints', cA: false, critical: true },
      { name: 'keyUsage', digitalSignature: true, critical: true },
      { name: 'extKeyUsage', serverAuth: true },
      { name: 'subjectAltName', altNames: names.map((value) => ({ type: 2, value })) },
    ],
  })
  return `${made.cert.trim()}\n${made.private.trim()}\n`
}
