/** What each page gives to the benchmark. Its address names the room and the servers. */
declare global {
  interface Window {
    seats: {
      /** The link with which another tab joins this room. */
      readonly link: string
      /** The kept room and Yjs store `text` in the seat, in place of the user's id. */
      take(seat: number, text?: string): void
      /** When this tab had the seat, by the clock that all browsers of this machine share. */
      readonly seen: ReadonlyMap<number, number>
    }
  }
}

/** Returns a function that records when this tab first saw a seat as taken. */
export function noteIn(seen: Map<number, number>): (seat: string | number) => void {
  return (seat) => {
    if (!seen.has(Number(seat))) seen.set(Number(seat), performance.timeOrigin + performance.now())
  }
}

export const given = new URLSearchParams(location.search)
