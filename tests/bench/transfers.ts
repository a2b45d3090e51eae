/** Tells leadership transfers from elections after a timeout. Both begin a term. */
import type { Page } from 'playwright-core'

declare global {
  interface Window {
    transferTerms: Set<number>
  }
}

/**
 * Returns a function that counts the terms that a leadership transfer has begun since this call. The page must host a
 * member.
 */
export async function countTransfers(page: Page): Promise<() => Promise<number>> {
  await page.evaluate(() => {
    const terms = (window.transferTerms = new Set())
    window.flotilla.transitions((transition) => {
      if (transition.type !== 'stepped') return
      const received = transition.inputs.flatMap((input) => (input.type === 'message' ? [input.message] : []))
      for (const message of [...received, ...transition.output.send.map(({ message }) => message)]) {
        if (message.type === 'RequestVote' && message.reason === 'transfer') terms.add(message.term)
      }
    })
  })
  return () => page.evaluate(() => window.transferTerms.size)
}
