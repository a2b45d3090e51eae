/** What a leader may send to one member over the server, in bytes per millisecond (N10). */
export const SERVER_RELAY_RATE = (48 * 1024) / 1_000
