/** Shown to hosts and guests before their computer first joins the peer-to-peer network. */
export const PEER_NOTICE =
  'Computers find each other through HyperDHT, a public network run by third parties. It can see your IP address, ' +
  'when Quorum is running, and which computers you connect to. It can’t read your meetings. You can turn this off in Settings.';
