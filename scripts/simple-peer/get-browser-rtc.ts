/** The object that has the WebRTC classes, or null if the browser has none. */
const getBrowserRtc = (): object | null => (typeof RTCPeerConnection === 'function' ? globalThis : null)

export { getBrowserRtc as 'module.exports' }
