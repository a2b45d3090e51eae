/**
 * Encrypts a list's secret for one other server, so that it cannot be read by listening to Redis. Each process has a
 * new key pair. The public keys cross Redis unsigned: a client that can publish there can pose as a server.
 */
import { createCipheriv, createDecipheriv, createECDH, createHash, randomBytes } from 'node:crypto'

const CIPHER = 'aes-256-gcm'
const NONCE_BYTES = 12
const TAG_BYTES = 16

export class ServerKey {
  readonly #pair = createECDH('prime256v1')
  readonly publicKey: string = this.#pair.generateKeys('base64')

  /** Returns null if `recipient` is not a valid public key. */
  encrypt(text: string, recipient: string): string | null {
    try {
      const nonce = randomBytes(NONCE_BYTES)
      const cipher = createCipheriv(CIPHER, this.#sharedKeyWith(recipient), nonce)
      const encrypted = Buffer.concat([cipher.update(text), cipher.final()])
      return Buffer.concat([nonce, cipher.getAuthTag(), encrypted]).toString('base64')
    } catch {
      return null
    }
  }

  /** Returns null unless `sender` encrypted the message for this server. */
  decrypt(message: string, sender: string): string | null {
    try {
      const bytes = Buffer.from(message, 'base64')
      const decipher = createDecipheriv(CIPHER, this.#sharedKeyWith(sender), bytes.subarray(0, NONCE_BYTES), {
        authTagLength: TAG_BYTES,
      })
      decipher.setAuthTag(bytes.subarray(NONCE_BYTES, NONCE_BYTES + TAG_BYTES))
      return Buffer.concat([decipher.update(bytes.subarray(NONCE_BYTES + TAG_BYTES)), decipher.final()]).toString()
    } catch {
      return null
    }
  }

  #sharedKeyWith(publicKey: string): Buffer {
    return createHash('sha256').update(this.#pair.computeSecret(publicKey, 'base64')).digest()
  }
}
