/**
 * Creates a self-signed certificate for https on a home network. Browsers warn about it once. It provides a secure
 * context, without which a tab cannot vote or store anything.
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
/** Validity in days. Apple's browsers accept at most 825. */
const VALID_DAYS = 800

/**
 * Returns the certificate stored in `folder`, creating one if it is missing or expired. It is reused when the
 * computer's address changes, because browsers warn again for each new certificate. Without a folder it is not stored.
 */
export async function ownCertificate(
  folder: string | null,
  names: readonly string[],
  now = Date.now(),
): Promise<Certificate> {
  if (folder === null) {
    const generated = await generatePem(names, now)
    return { cert: generated, key: generated }
  }
  const path = join(folder, FILE)
  const stored = await readFile(path, 'utf8').catch(() => null)
  if (stored !== null && isCurrent(stored, now)) return { cert: stored, key: stored }
  const generated = await generatePem(names, now)
  await mkdir(folder, { recursive: true, mode: 0o700 })
  // Write to a temporary file and rename it, because another server may start at the same time.
  const tempPath = `${path}.${process.pid}`
  await writeFile(tempPath, generated, { mode: 0o600 })
  await rename(tempPath, path)
  return { cert: generated, key: generated }
}

function isCurrent(pem: string, now: number): boolean {
  try {
    return Date.parse(new X509Certificate(pem).validTo) > now
  } catch {
    return false
  }
}

async function generatePem(names: readonly string[], now: number): Promise<string> {
  // Imported lazily, because only creating a certificate needs the package.
  const { generate } = await import('selfsigned')
  const generated = await generate([{ name: 'commonName', value: 'Flotilla' }], {
    keyType: 'ec',
    algorithm: 'sha256',
    notBeforeDate: new Date(now - DAY),
    notAfterDate: new Date(now + (VALID_DAYS - 1) * DAY),
    extensions: [
      { name: 'basicConstraints', cA: false, critical: true },
      { name: 'keyUsage', digitalSignature: true, critical: true },
      { name: 'extKeyUsage', serverAuth: true },
      { name: 'subjectAltName', altNames: names.map((value) => ({ type: 2, value })) },
    ],
  })
  return `${generated.cert.trim()}\n${generated.private.trim()}\n`
}
