// One peer in a page of its own: the mesh as the app joins it, over the relay that served the page.
import { Awareness } from 'y-protocols/awareness';
import * as Y from 'yjs';
import { joinMesh, type Mesh } from '../../../../../renderer/sync/direct/mesh.ts';
import { PROTOCOL } from '../../../../../renderer/sync/direct/messages.ts';
import type { TransportState } from '../../../../../renderer/sync/transport.ts';
import { deriveRoomKeys } from '../../../../../shared/invite/room-keys.ts';
import type {} from '../../../../net/app/documents.ts';

export interface MeshPage {
  join(name: string, room: number): void;
  /** Types one mark; all marks of all peers are numbered. */
  type(mark: string): void;
  text(): string;
  state(): TransportState;
  counters(): ReturnType<Mesh['counters']>;
  fill(bytes: number): void;
  presence(): string[];
  leave(): void;
}

declare global {
  interface Window {
    meshPeer: MeshPage;
  }
}

const doc = new Y.Doc();
const text = doc.getText('text');
let mesh: Mesh | null = null;
let awareness: Awareness | null = null;

const inRoom = () => {
  if (!mesh || !awareness) throw new Error('Not in a room');
  return { mesh, awareness };
};

window.meshPeer = {
  join: (name, room) => {
    awareness = new Awareness(doc);
    awareness.setLocalState({ name });
    mesh = joinMesh({
      doc,
      awareness,
      keys: deriveRoomKeys(new Uint8Array(32).fill(room)),
      relays: [`${location.origin.replace(/^http/, 'ws')}/signal`],
      hello: {
        protocol: PROTOCOL,
        schema: 1,
        user: `user-${name}`,
        device: `device-${name}`,
        session: `session-${name}-${doc.clientID}`,
        client: doc.clientID,
        name,
      },
      unsent: 0,
    });
  },
  type: (mark) => {
    text.insert(text.length, mark);
    inRoom().awareness.setLocalStateField('caret', text.length);
  },
  text: () => text.toString(),
  state: () => inRoom().mesh.state.getState(),
  counters: () => inRoom().mesh.counters(),
  fill: (bytes) => {
    const random = new Uint8Array(65_536);
    for (let written = 0; written < bytes; written += random.length)
      doc.getArray('bulk').push([crypto.getRandomValues(random.slice())]);
  },
  presence: () => {
    const { mesh, awareness } = inRoom();
    const states = [
      awareness.getLocalState(),
      ...mesh.state.getState().peers.map(({ presence }) => presence?.state),
    ];
    return states.map((state) => String(Object(state).name)).sort();
  },
  leave: () => inRoom().mesh.leave(),
};
window.documentPeer = {
  join: (name) => window.meshPeer.join(name, 1),
  type: window.meshPeer.type,
  meets: () =>
    inRoom()
      .mesh.state.getState()
      .peers.filter(({ equal }) => equal).length,
};
