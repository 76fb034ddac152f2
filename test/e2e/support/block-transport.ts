export type BlockedTransport = 'webrtc' | 'relay-log';

/** An init script. Leaves a page one way to sync: as on a network that passes only HTTPS, or with the first release's relay. */
export function blockTransport(blocked: BlockedTransport): void {
  if (blocked === 'webrtc') {
    // TURN only, and no TURN server: ICE finds no candidates.
    const noPath: RTCConfiguration = { iceTransportPolicy: 'relay', iceServers: [] };
    window.RTCPeerConnection = class extends RTCPeerConnection {
      constructor(configuration?: RTCConfiguration) {
        super({ ...configuration, ...noPath });
      }
      override setConfiguration(): void {}
    };
  } else {
    window.WebSocket = class extends WebSocket {
      constructor(url: string | URL) {
        super(String(url).replace('/sync', '/no-such-route'));
      }
    };
  }
}
