/** Fake SDP session descriptions for in-memory connections. */

/** A plausible SDP description whose ICE ufrag holds the number of the connection's endpoint. */
export const fakeSdp = (end: number): string =>
  [
    'v=0',
    'o=- 1 2 IN IP4 127.0.0.1',
    's=-',
    't=0 0',
    'm=application 9 UDP/DTLS/SCTP webrtc-datachannel',
    'c=IN IP4 0.0.0.0',
    `a=ice-ufrag:${String(end).padStart(8, '0')}`,
    'a=ice-pwd:aaaaaaaaaaaaaaaaaaaaaaaa',
    `a=fingerprint:sha-256 ${Array.from({ length: 32 }, () => 'AA').join(':')}`,
    'a=setup:actpass',
    'a=mid:0',
    '',
  ].join('\r\n')

export const endpointOf = (sdp: string): number => Number(/a=ice-ufrag:(\d+)/.exec(sdp)![1])
