// `net.request` with `redirect: 'manual'`, over plain HTTP.
import { EventEmitter } from 'node:events';
import { request } from 'node:http';

export const net = {
  request({ url, headers }: { readonly url: string; readonly headers: Record<string, string> }) {
    const events = new EventEmitter();
    const sent = request(url, { headers }, (response) => {
      const { location } = response.headers;
      if (!location) return void events.emit('response', response);
      events.emit('redirect', response.statusCode, 'GET', new URL(location, url).href);
      sent.destroy(new Error('Redirect was cancelled'));
    }).on('error', (error) => events.emit('error', error));
    return Object.assign(events, { end: () => sent.end(), abort: () => sent.destroy() });
  },
};
