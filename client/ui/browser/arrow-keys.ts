/** The meaning of the left and right arrow keys, which depends on the text direction. */

export type Direction = 'ltr' | 'rtl'

/** Maps the left and right arrow keys to forward or back in the text direction. */
export function arrowOf(key: string, direction: Direction): 'forward' | 'back' | null {
  if (key !== 'ArrowLeft' && key !== 'ArrowRight') return null
  return (key === 'ArrowRight') === (direction === 'ltr') ? 'forward' : 'back'
}
