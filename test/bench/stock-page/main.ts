// y-webrtc as it comes, with its own transport, in a page like that of our mesh: what this machine makes of it today is
// the measure for ours.
import { WebrtcProvider } from 'y-webrtc';
import * as Y from 'yjs';
import type { DocumentPeer } from '../../net/app/documents.ts';

const doc = new Y.Doc();
const text = doc.getText('text');
let provider: WebrtcProvider | null = null;

const peer: DocumentPeer = {
  join: (name, relay) => {
    provider = new WebrtcProvider('bench', doc, {
      signaling: [relay],
      maxConns: 64,
      // Without the agreed channel, some connections of simultaneous starts stay deaf, and cost nothing.
      peerOpts: { config: { iceServers: [] }, channelConfig: { negotiated: true, id: 0 } },
    });
    provider.awareness.setLocalState({ name });
  },
  type: (mark) => {
    text.insert(text.length, mark);
    provider?.awareness.setLocalStateField('caret', text.length);
  },
  // y-webrtc's `synced` is not re-evaluated when a peer joins, so count the links.
  meets: () => [...(provider?.room?.webrtcConns.values() ?? [])].filter(({ connected }) => connected).length,
};
window.documentPeer = peer;
