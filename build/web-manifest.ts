import { readFileSync } from 'node:fs';
import { createCanvas, loadImage } from '@napi-rs/canvas';
import type { Plugin } from 'vite';

const MANIFEST = 'manifest.webmanifest';
const APPLE_ICON = { src: 'apple-touch-icon.png', size: 180, purpose: 'maskable' };
const ICONS = [
  { src: 'icon-192.png', size: 192, purpose: 'any' },
  { src: 'icon-512.png', size: 512, purpose: 'any' },
  { src: 'icon-maskable-512.png', size: 512, purpose: 'maskable' },
];

/** A maskable icon fills its square, because the system cuts its own shape out of it. */
async function drawIcon({ size, purpose }: (typeof ICONS)[number]): Promise<Uint8Array> {
  const svg = readFileSync(new URL('icons/icon.svg', import.meta.url), 'utf8');
  const whole = svg.replace(/<rect [^>]*(fill="[^"]*")/, '<rect width="100%" height="100%" $1');
  const image = await loadImage(Buffer.from(purpose === 'maskable' ? whole : svg));
  const canvas = createCanvas(size, size);
  const context = canvas.getContext('2d');
  context.imageSmoothingQuality = 'high';
  context.drawImage(image, 0, 0, size, size);
  return canvas.encode('png');
}

/** Makes the page installable to a home screen. All addresses are relative, so it may be served under any path. */
export function webManifest(): Plugin {
  return {
    name: 'quorum:web-manifest',
    apply: 'build',
    transformIndexHtml: (html) =>
      html.includes('id="root"')
        ? [
            // With credentials, so that it also passes a proxy that asks for a login.
            { rel: 'manifest', href: `./${MANIFEST}`, crossorigin: 'use-credentials' },
            { rel: 'apple-touch-icon', href: `./${APPLE_ICON.src}` },
          ].map((attrs) => ({ tag: 'link', attrs, injectTo: 'head' }))
        : [],
    async generateBundle() {
      for (const icon of [...ICONS, APPLE_ICON])
        this.emitFile({ type: 'asset', fileName: icon.src, source: await drawIcon(icon) });
      const manifest = {
        name: 'Quorum',
        short_name: 'Quorum',
        description: 'Plan meetings, run them and publish the minutes.',
        start_url: './',
        scope: './',
        display: 'standalone',
        background_color: '#f5f5f2',
        theme_color: '#ffffff',
        icons: ICONS.map(({ src, size, purpose }) => ({
          src,
          sizes: `${size}x${size}`,
          type: 'image/png',
          purpose,
        })),
      };
      this.emitFile({ type: 'asset', fileName: MANIFEST, source: JSON.stringify(manifest) });
    },
  };
}
