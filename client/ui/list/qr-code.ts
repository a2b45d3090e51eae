/** Renders a link as a QR code. Only this module imports the library, and it loads only for sharing. */
import newCode from 'qrcode-generator'

export interface QrCode {
  /** Modules per side, including the four-module quiet zone. */
  readonly size: number
  /** The dark modules as an SVG path. */
  readonly path: string
}

const QUIET_ZONE = 4

export function qrCode(text: string): QrCode {
  // A screen scans cleanly, so the second lowest error correction level is enough.
  const code = newCode(0, 'M')
  code.addData(text)
  code.make()
  const count = code.getModuleCount()
  const places = Array.from({ length: count * count }, (_, at) => [Math.floor(at / count), at % count] as const)
  const dark = places.filter(([row, column]) => code.isDark(row, column))
  return {
    size: count + 2 * QUIET_ZONE,
    path: dark.map(([row, column]) => `M${column + QUIET_ZONE} ${row + QUIET_ZONE}h1v1h-1z`).join(''),
  }
}
