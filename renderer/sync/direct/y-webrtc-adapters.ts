// What y-webrtc gets in place of lib0's WebSocket client and of simple-peer (build/y-webrtc-transport.ts). Both only pass
// events between y-webrtc and discovery.ts.

import { ObservableV2 } from 'lib0/observable';
import type { Signal } from './signal.ts';
import type { SignalingMessage } from './signaling.ts';

interface Publication {
  readonly type: 'publish';
  readonly topic: string;
  readonly data: SignalingMessage;
}

export class WebsocketClient extends ObservableV2<
  Record<'message' | 'send', (message: Publication) => void>
> {
  readonly url: string;
  /** Keeps y-webrtc from subscribing and announcing by itself. It sends signals regardless. */
  readonly connected = false;

  constructor(url: string) {
    super();
    this.url = url;
  }

  send(message: Publication): void {
    this.emit('send', [message]);
  }
}

interface PeerEvents {
  /** To y-webrtc: send this to the peer. */
  signal(signal: Signal): void;
  /** To y-webrtc: forget the peer. */
  close(): void;
  /** From y-webrtc: the peer has sent this. */
  remoteSignal(signal: Signal): void;
}

export class SimplePeer extends ObservableV2<PeerEvents> {
  constructor({ onCreate }: { readonly onCreate: (peer: SimplePeer) => void }) {
    super();
    onCreate(this);
  }

  signal(signal: Signal): void {
    this.emit('remoteSignal', [signal]);
  }

  /** y-webrtc's own document is empty. */
  send(): void {}
}

// biome-ignore lint/style/noDefaultExport: y-webrtc imports it so.
export default SimplePeer;
